//! Opens the store, signing key and index, and checks that they are consistent.

use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Chain;
use kreisnetz_catalog::admission::Policy;
use tokio::sync::watch;

use super::erasure_state::Erasure;
use super::open_files::OpenFiles;
use super::{Storage, StoreView};
use crate::derived::Subject;
use crate::derived::follow::derive;
use crate::index::IndexView;
use crate::index::backlog::Backlog;
use crate::index::indexer::Indexer;
use crate::index::indexing::{Indexing, IndexingError, Round, guarded};
use crate::storage::admission::Admitting;
use crate::storage::pinned_entries::kept;
use kreisnetz_home::Home;
use kreisnetz_home::disk_space::{Room, is_full};
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store::{self, read_failure};
use kreisnetz_home::system::clock::Clock;

/// Maximum number of changes indexed synchronously at startup. A larger backlog is processed in the
/// background.
const LAG_MAX: u64 = 1_024;

/// Opens a home's storage, recovers from any crash, and updates the index if it is only slightly
/// behind. The caller must hold the home lock.
///
/// # Errors
///
/// Returns `network_mismatch` if the home belongs to another network, and `key_missing` or
/// `permission_denied` if the signing key is unusable. May also return `not_initialised`,
/// `store_damaged`, `store_newer`, `migration_needed` or `disk_full`.
pub fn open(
    home: &Home,
    charter: Arc<Chain>,
    policy: Policy,
    clock: Clock,
) -> Result<(Storage, StoreView), Failure> {
    open_lagging(home, charter, policy, clock, LAG_MAX)
}

/// Like [`open`], but updates the index synchronously only if it is no more than `lag_max` changes
/// behind.
pub fn open_lagging(
    home: &Home,
    charter: Arc<Chain>,
    policy: Policy,
    clock: Clock,
    lag_max: u64,
) -> Result<(Storage, StoreView), Failure> {
    home.require_initialised()?;
    let mut store = store::open(home)?;
    let identity = store::own_identity_of(store.reader())?;
    if identity.network() != charter.network() {
        let failure = Failure::new(ErrorCode::NetworkMismatch)
            .with("expected", identity.network())
            .with("found", charter.network());
        return Err(failure.with("name", &charter.name));
    }
    let own = identity.publisher();
    let signer = home.read_signer(Arc::new(identity))?;
    let mut derived = derive(store.reader())?;
    let admitting = Admitting::new(charter, policy, &derived);
    let membership = Arc::new(admitting.view(own));
    derived.mark_disputes(&membership.admission);
    let redirected = derived.redirect(&membership);
    // Restore pins that may be missing after a crash between signing and pinning, or for adoptions
    // recovered from the network.
    store
        .keep_entries(&kept(&derived, own))
        .map_err(|fault| store::fault_failure(&fault))?;
    let reader = store.reader().clone();
    let round = Round {
        reader: &reader,
        derived: &derived,
        membership: &membership,
        today: clock.today(),
    };
    let backlog = backlog(&round, redirected)?;
    let indexing = match guarded(|| open_index(&home.index(), &round, lag_max)) {
        Ok(indexing) => Some(indexing),
        Err(IndexingError::Store(failure)) => return Err(failure),
        Err(error @ IndexingError::Index(_)) => {
            tracing::error!(event = "index_failed", %error, "the node starts without a search index and goes on trying");
            None
        }
    };
    let (view, index) = watch::channel(IndexView::new(indexing.as_ref(), backlog.clone()));
    let (forks, forks_seen) = watch::channel(());
    let (derived, derived_seen) = watch::channel(Arc::new(derived));
    let (membership, standpoint_seen) = watch::channel(membership);
    let indexer = Indexer {
        folder: home.index(),
        failures: u32::from(indexing.is_none()),
        indexing,
        view,
        backlog: backlog.clone(),
        reader: reader.clone(),
        derived: derived_seen.clone(),
        membership: standpoint_seen.clone(),
        clock,
    };
    // The date of the last adopter count is unknown, so force a recount.
    let (counted_on, due) = (jiff::civil::Date::MIN, admitting.due());
    let mut storage = Storage {
        store,
        signer,
        forks,
        indexer: Some(indexer),
        backlog,
        derived,
        membership,
        admitting,
        clock,
        counted_on,
        room: Room::of(home),
        erasure: Erasure::new(home, &reader)?,
        charter_file: home.charter(),
        files: OpenFiles::at([home.store()]),
    };
    storage.expire_losers()?;
    storage.sweep(false)?;
    let (files, is_erasure_overdue) = (storage.files.clone(), storage.erasure.is_overdue.clone());
    storage.warn_at_start()?;
    let blobs = home.blobs().into();
    Ok((
        storage,
        StoreView {
            reader,
            blobs,
            index,
            derived: derived_seen,
            membership: standpoint_seen,
            due,
            forks: forks_seen,
            files,
            is_erasure_overdue,
        },
    ))
}

/// Opens the index and applies a small backlog. A larger one is left to the index thread.
fn open_index(folder: &Path, round: &Round<'_>, lag_max: u64) -> Result<Indexing, IndexingError> {
    if is_full(folder) {
        // Fail early if the disk is full. Otherwise the index would be considered unusable and be
        // replaced, and the new one could not be written either.
        return Err(IndexingError::Index(
            "there is no room on the disk".to_owned(),
        ));
    }
    let sequence = round.reader.sequence().map_err(read_failure)?;
    let mut indexing = Indexing::open(folder, sequence)?;
    if sequence - indexing.seen() <= lag_max && !Failpoint::IndexCommit.is_held() {
        while indexing.step(sequence, round)? {}
        indexing.commit()?;
    }
    if indexing.seen() != sequence {
        tracing::info!(
            event = "index_lags",
            seen = indexing.seen(),
            sequence,
            "the index follows while the node runs"
        );
    }
    Ok(indexing)
}

/// Returns the entries to reindex at startup, regardless of the index's position.
fn backlog(round: &Round<'_>, mut touched: Vec<Subject>) -> Result<Backlog, Failure> {
    let backlog = Backlog::default();
    // The change log does not show which mirrors lost their originals.
    touched.extend(round.derived.mirrors.subjects());
    // It also does not show which entries are no longer continued.
    let succession = &round.derived.succession;
    touched.extend(round.derived.claimed());
    for old in succession
        .publishers()
        .filter(|id| !succession.successors(id).is_empty())
    {
        let leaves = round.reader.leaves(old).map_err(read_failure)?;
        touched.extend(leaves.iter().map(|leaf| (*old, leaf.slug().clone())));
    }
    backlog.stored(round.reader.sequence().map_err(read_failure)?, touched);
    Ok(backlog)
}
