//! Read access to the store that does not involve the storage thread.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use kreisnetz_store::StoreReader;
use tokio::sync::watch;

use super::OpenFiles;
use crate::Snapshot;
use crate::derived::MembershipView;
use crate::index::IndexView;

/// Read access to the store and everything derived from it; cheap to clone.
#[derive(Clone, Debug)]
pub struct StoreView {
    pub db: StoreReader,
    pub blobs: Arc<Path>,
    pub index: watch::Receiver<IndexView>,
    pub(super) snapshots: watch::Receiver<Snapshot>,
    pub admission: watch::Receiver<u64>,
    pub forks: watch::Receiver<()>,
    pub files: OpenFiles,
    pub(super) is_erasure_overdue: Arc<AtomicBool>,
}

impl StoreView {
    /// Whether the store file still contains bytes that should have been purged.
    pub fn is_erasure_overdue(&self) -> bool {
        self.is_erasure_overdue.load(Ordering::Relaxed)
    }

    /// Returns the current search index.
    pub fn index(&self) -> IndexView {
        self.index.borrow().clone()
    }

    /// Returns the current snapshot. Take it once for each decision, so that its parts fit together.
    pub fn snapshot(&self) -> Snapshot {
        self.snapshots.borrow().clone()
    }

    /// Waits until the membership has been computed again since `seen`.
    pub async fn membership_after(&self, seen: &Arc<MembershipView>) {
        let mut snapshots = self.changes();
        let is_newer = |now: &Snapshot| !Arc::ptr_eq(&now.membership, seen);
        let has_stopped = snapshots.wait_for(is_newer).await.is_err();
        if has_stopped {
            std::future::pending().await
        }
    }

    /// Returns a receiver that is notified when an identity or a vouch changes.
    pub fn admission_changes(&self) -> watch::Receiver<u64> {
        self.admission.clone()
    }

    /// Subscribes to changes in the state of catalog forks.
    pub fn fork_changes(&self) -> watch::Receiver<()> {
        self.forks.clone()
    }

    /// Subscribes to changes of the catalogs and of the membership.
    pub fn changes(&self) -> watch::Receiver<Snapshot> {
        self.snapshots.clone()
    }
}
