//! Opens the store, signing key and index, and checks that they are consistent.

use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Chain;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_identity::Signer;
use kreisnetz_store::StoreReader;
use tokio::sync::watch;

use super::erasure_state::ErasureState;
use super::open_files::OpenFiles;
use super::{Storage, StoreView};
use crate::Snapshot;
use crate::derived::NOBODY;
use crate::derived::update::derive_cached;
use crate::index::IndexView;
use crate::index::backlog::Backlog;
use crate::index::indexer::Indexer;
use crate::index::updater::{IndexError, IndexUpdater, catch_panic};
use crate::storage::admission::AdmissionTracker;
use crate::storage::pinned_entries::pinned_versions;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::disk_space::{DiskSpace, is_full};
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store::{self};
use kreisnetz_home::{Home, charter_file, identity_file};

/// Maximum number of changes indexed synchronously at startup. A larger backlog is indexed in the
/// background.
const LAG_MAX: usize = 1_024;

/// Opens the node's storage and recovers from any crash. The caller must hold the home lock.
///
/// # Errors
///
/// Returns `network_mismatch` if the home belongs to another network, and `key_missing` or
/// `permission_denied` if the signing key is unusable. May also return `not_initialised`,
/// `store_damaged`, `store_incompatible` or `disk_full`.
pub fn open(
    home: &Home,
    charter: Arc<Chain>,
    policy: Policy,
    clock: Clock,
) -> Result<(Storage, StoreView), Failure> {
    open_with_lag(home, charter, policy, clock, LAG_MAX)
}

/// Like [`open`], but leaves updating the search index to the index thread if it is more than
/// `lag_max` changes behind.
pub fn open_with_lag(
    home: &Home,
    charter: Arc<Chain>,
    policy: Policy,
    clock: Clock,
    lag_max: usize,
) -> Result<(Storage, StoreView), Failure> {
    home.require_initialised()?;
    let mut store = store::open(home)?;
    charter_file::require_network(&charter, store.reader().network())?;
    let signer = read_signer(home, store.reader())?;
    let own = signer.as_ref().map_or(NOBODY, Signer::publisher);

    let db = store.reader().clone();
    let derived = derive_cached(&db, home)?;
    let snapshot = Snapshot::new(db.clone(), derived, own, charter, policy)
        .with_local_releases(home, clock.now())?;
    let admission = AdmissionTracker::new(&snapshot.membership);

    // Restore any missing pins. A pin can be missing after a crash between signing and pinning, or
    // if the adoption was recovered from the network.
    store
        .set_pinned(&pinned_versions(&snapshot.derived, own))
        .map_err(|fault| store::storage_failure(&fault))?;

    let backlog = Backlog::default();
    let updater = open_index_if_possible(&home.index(), &snapshot, lag_max)?;
    let pending = updater.as_ref().map_or(0, IndexUpdater::pending);
    // The local policy may have changed while the node was off. One extra change makes the index
    // thread run even if nothing is pending.
    backlog.record(1 + pending as u64);

    let (view, index) = watch::channel(IndexView::new(updater.as_ref(), backlog.clone()));
    let (forks, forks_rx) = watch::channel(());
    let (snapshot, snapshots) = watch::channel(snapshot);
    let indexer = Indexer {
        folder: home.index(),
        // An index that could not be opened above counts as the first failure.
        failures: if updater.is_some() { 0 } else { 1 },
        updater,
        view,
        backlog: backlog.clone(),
        snapshots: snapshots.clone(),
        clock,
    };

    let admission_rx = admission.subscribe();
    let mut storage = Storage {
        store,
        signer,
        forks,
        indexer: Some(indexer),
        backlog,
        snapshot,
        admission,
        clock,
        tidied_on: jiff::civil::Date::MIN,
        disk_space: DiskSpace::new(home),
        erasure: ErasureState::new(home),
        received_parts: None,
        charter_file: home.charter(),
        home: home.clone(),
        saved_local_releases: Arc::default(),
        files: OpenFiles::new([home.store()]),
    };
    storage.expire_losers()?;
    // Membership is not stable yet at the start, so the catalogs of former members stay for now.
    let is_settled = false;
    storage.sweep(is_settled)?;
    storage.warn_at_start()?;

    let store_view = StoreView {
        db,
        blobs: home.blobs().into(),
        index,
        snapshots,
        admission: admission_rx,
        forks: forks_rx,
        files: storage.files.clone(),
        is_erasure_overdue: storage.erasure.is_overdue.clone(),
    };
    Ok((storage, store_view))
}

/// Returns the signer for our catalog, or `None` on a reader.
fn read_signer(home: &Home, db: &StoreReader) -> Result<Option<Signer>, Failure> {
    if home.is_reader() {
        return Ok(None);
    }
    let identity = store::read_own_identity(db)?;
    identity_file::repair(home, &identity);
    Ok(Some(home.read_signer(Arc::new(identity))?))
}

/// Like [`open_index`], but returns `None` if the index fails. Only an unreadable store is an error.
fn open_index_if_possible(
    folder: &Path,
    snapshot: &Snapshot,
    lag_max: usize,
) -> Result<Option<IndexUpdater>, Failure> {
    match catch_panic(|| open_index(folder, snapshot, lag_max)) {
        Ok(updater) => Ok(Some(updater)),
        Err(IndexError::Store(failure)) => Err(failure),
        Err(error @ IndexError::Index(_)) => {
            tracing::error!(event = "index_failed", %error, "starting without a search index; will retry");
            Ok(None)
        }
    }
}

/// Opens the index and brings it up to date. If it is more than `lag_max` changes behind the store,
/// updating is left to the index thread.
fn open_index(
    folder: &Path,
    snapshot: &Snapshot,
    lag_max: usize,
) -> Result<IndexUpdater, IndexError> {
    if is_full(folder) {
        // Fail early if the disk is full. Otherwise the index would be discarded as unusable, and
        // its replacement could not be written either.
        return Err(IndexError::Index("the disk is full".to_owned()));
    }

    let mut updater = IndexUpdater::open(folder)?;
    if !updater.is_current(snapshot) {
        updater.compare(snapshot)?;
    }

    let pending = updater.pending();
    if pending > lag_max || (pending > 0 && Failpoint::IndexCommit.is_paused()) {
        tracing::info!(
            event = "index_lags",
            entries = pending,
            "index is behind; catching up in the background"
        );
    } else {
        while updater.step(snapshot)? {}
        updater.finish()?;
    }
    Ok(updater)
}
