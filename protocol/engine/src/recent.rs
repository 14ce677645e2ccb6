//! A bounded map that forgets its oldest keys.

use std::collections::{BTreeMap, VecDeque};

use crate::limits::PUBLISHERS_MAX;

/// Up to `MAX` keys with their values, with FIFO eviction. Without values, it is a set.
#[derive(Debug)]
pub(crate) struct Recent<K, V = (), const MAX: usize = PUBLISHERS_MAX> {
    values: BTreeMap<K, V>,
    order: VecDeque<K>,
}

impl<K, V, const MAX: usize> Default for Recent<K, V, MAX> {
    fn default() -> Self {
        Self {
            values: BTreeMap::new(),
            order: VecDeque::new(),
        }
    }
}

impl<K: Copy + Ord, V, const MAX: usize> Recent<K, V, MAX> {
    pub(crate) fn set(&mut self, key: K, value: V) {
        if self.values.insert(key, value).is_none() {
            self.order.push_back(key);
        }
        if self.order.len() > MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.values.remove(&oldest);
        }
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        self.values.get(key)
    }
}

impl<K: Copy + Ord> Recent<K> {
    pub(crate) fn insert(&mut self, key: K) {
        self.set(key, ());
    }

    pub(crate) fn contains(&self, key: &K) -> bool {
        self.values.contains_key(key)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &K> {
        self.values.keys()
    }
}
