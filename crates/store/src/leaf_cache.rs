//! Caches the leaves of large catalogs that were stored recently. The next update then does not
//! have to read, decode and hash these leaves again.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use kreisnetz_catalog::{LEAVES_MAX, VerifiedUpdate};
use kreisnetz_identity::PublisherId;

use crate::base::{Base, StoredCatalog};

/// Minimum number of leaves for a catalog to be cached.
const LEAVES_MIN: usize = 256;

/// A shared cache for the leaves of recently stored catalogs.
///
/// It holds up to [`LEAVES_MAX`] leaves (about 5 MiB). Catalogs are keyed by head digest, so an
/// aborted transaction cannot cause a wrong result.
#[derive(Clone, Debug, Default)]
pub(crate) struct LeafCache(Arc<Mutex<Catalogs>>);

/// Cached catalogs, oldest first.
type Catalogs = VecDeque<(PublisherId, StoredCatalog)>;

impl LeafCache {
    pub(crate) fn get(&self, base: Base) -> Option<StoredCatalog> {
        self.lock()
            .iter()
            .map(|(_, catalog)| catalog)
            .find(|catalog| catalog.base() == base)
            .cloned()
    }

    pub(crate) fn insert(&self, update: &VerifiedUpdate) {
        let head = update.head();
        let mut catalogs = self.lock();
        catalogs.retain(|(publisher, _)| *publisher != head.publisher);
        if update.tree().count() < LEAVES_MIN {
            return;
        }

        let catalog = StoredCatalog::new(Base::from_head(head.bytes()), update.tree().clone());
        catalogs.push_back((head.publisher, catalog));
        while leaf_count(&catalogs) > LEAVES_MAX {
            catalogs.pop_front();
        }
    }

    fn lock(&self) -> MutexGuard<'_, Catalogs> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn leaf_count(catalogs: &Catalogs) -> usize {
    catalogs
        .iter()
        .map(|(_, catalog)| catalog.tree().count())
        .sum()
}
