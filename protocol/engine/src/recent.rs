//! A bounded set that forgets its oldest items.

use std::collections::{BTreeSet, VecDeque};

use crate::limits::PUBLISHERS_MAX;

/// A set of up to [`PUBLISHERS_MAX`] items with FIFO eviction.
#[derive(Debug)]
pub(crate) struct Recent<T> {
    items: BTreeSet<T>,
    order: VecDeque<T>,
}

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self {
            items: BTreeSet::new(),
            order: VecDeque::new(),
        }
    }
}

impl<T: Copy + Ord> Recent<T> {
    pub(crate) fn insert(&mut self, item: T) {
        if self.items.insert(item) {
            self.order.push_back(item);
        }
        if self.order.len() > PUBLISHERS_MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.items.remove(&oldest);
        }
    }

    pub(crate) fn contains(&self, item: &T) -> bool {
        self.items.contains(item)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &T> {
        self.items.iter()
    }
}
