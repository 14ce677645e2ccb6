//! Tracks the file sets that were complete, and now lack something.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};

use kreisnetz_blobs::{BlobStore, Purpose};
use kreisnetz_identity::Digest;
use kreisnetz_replica::storage::StoreView;
use tokio::sync::watch;

use crate::listed::entry_name;
use crate::stored::is_stored;

#[derive(Debug, Default)]
pub(super) struct Damage {
    sets: watch::Sender<BTreeSet<Digest>>,
    repairs: AtomicU64,
}

impl Damage {
    /// Finds the sets that were complete and now lack something, and logs what has changed.
    pub(super) fn update(&self, store: &BlobStore, store_view: &StoreView) {
        let before = self.sets.borrow().clone();
        let mut damaged = store.lost_records();
        for id in damaged.difference(&before) {
            tracing::warn!(event = "record_damaged", set = %id, "the record of some files is unreadable; will rebuild it");
        }

        for (id, kept) in store.kept() {
            let was_complete = kept.valid == Some(true) || kept.retention.purpose == Purpose::Own;
            if !was_complete || kept.retention.is_erased {
                continue;
            }
            let entry = entry_name(store_view, &kept.set);
            if !is_stored(store, &id) {
                damaged.insert(id);
                if !before.contains(&id) {
                    tracing::warn!(event = "files_damaged", %entry, "files are damaged or missing on this disk");
                }
            } else if before.contains(&id) {
                tracing::info!(event = "files_repaired", %entry, "replaced the damaged pieces");
                self.repairs.fetch_add(1, Ordering::Relaxed);
            }
        }
        self.sets.send_replace(damaged);
    }

    pub(super) fn sets(&self) -> BTreeSet<Digest> {
        self.sets.borrow().clone()
    }

    pub(super) fn contains(&self, id: &Digest) -> bool {
        self.sets.borrow().contains(id)
    }

    /// Returns the number of file sets that were repaired since the start.
    pub(super) fn repairs(&self) -> u64 {
        self.repairs.load(Ordering::Relaxed)
    }
}
