//! Keeps the leaves of the large catalogs that were stored last, so that the next change of one need
//! not read, decode and hash them all again.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use kreisnetz_catalog::{LEAVES_MAX, VerifiedUpdate};
use kreisnetz_identity::PublisherId;

use crate::base::{Base, HeldCatalog};

/// Fewer leaves are read in less time than a commit takes.
const LEAVES_MIN: usize = 256;

/// At most [`LEAVES_MAX`] leaves in all, about 5 MiB. Clones share them.
///
/// Leaves are looked up by their head, whose root they were verified against. They cannot become
/// stale, even if the transaction that brought them is never committed.
#[derive(Clone, Debug, Default)]
pub(crate) struct LeafCache(Arc<Mutex<Catalogs>>);

/// The oldest first.
type Catalogs = VecDeque<(PublisherId, HeldCatalog)>;

impl LeafCache {
    pub(crate) fn get(&self, base: Base) -> Option<HeldCatalog> {
        self.lock()
            .iter()
            .map(|(_, held)| held)
            .find(|held| held.base() == base)
            .cloned()
    }

    pub(crate) fn insert(&self, update: &VerifiedUpdate) {
        let (head, mut catalogs) = (update.head(), self.lock());
        catalogs.retain(|(publisher, _)| *publisher != head.publisher);
        if update.tree().count() < LEAVES_MIN {
            return;
        }
        catalogs.push_back((
            head.publisher,
            HeldCatalog::new(Base::on(head.bytes()), update.tree().clone()),
        ));
        while catalogs
            .iter()
            .map(|(_, held)| held.tree().count())
            .sum::<usize>()
            > LEAVES_MAX
        {
            catalogs.pop_front();
        }
    }

    fn lock(&self) -> MutexGuard<'_, Catalogs> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
