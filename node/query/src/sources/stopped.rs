//! Read-only access to the catalogs of a stopped node.

use std::path::Path;
use std::sync::Arc;
use std::time::UNIX_EPOCH;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AnswerSource, Moment, moment_of};
use kreisnetz_catalog::Chain;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_replica::Snapshot;
use kreisnetz_search::{Index, Searcher};

use crate::QueryView;
use kreisnetz_home::reader::last_sync;
use kreisnetz_home::store::{open_reader, read_failure, read_own_identity};
use kreisnetz_home::{Home, HomeLock, charter_file};
use kreisnetz_replica::derived::{Derived, NOBODY, derive_cached};
use kreisnetz_replica::index::{
    IndexView, index_in_memory, index_on_disk, load_synonyms, watermark,
};

/// Opens the store of a stopped node for reading, repairing it after a crash.
///
/// The search index is opened on first use, and updated if it is outdated.
///
/// # Errors
///
/// `not_initialised`, `network_mismatch`, `home_in_use` if a node starts concurrently,
/// `store_damaged`, `store_incompatible`, `permission_denied`.
pub fn open_stopped(
    home: &Home,
    charter: Arc<Chain>,
    policy: Policy,
    now: Timestamp,
) -> Result<QueryView, Failure> {
    HomeLock::require_no_writer(home)?;
    let reader = open_reader(home)?;
    charter_file::require_network(&charter, reader.network())?;
    let own = if home.is_reader() {
        NOBODY
    } else {
        read_own_identity(&reader)?.publisher()
    };

    let reader = reader.with_hidden(charter.blocked_entries.clone());
    let reader = reader.map_err(read_failure)?;
    let derived = derive_cached(&reader, home)?;
    let snapshot =
        Snapshot::new(reader, derived, own, charter, policy).with_local_releases(home, now)?;
    let index = index_on_demand(home.clone(), snapshot.clone());

    // The age of the store's file says nothing, because a failed sync also writes to it.
    let as_of = last_sync(home)
        .max(newest_head(&snapshot.derived, now, |id| *id != own))
        .or_else(|| newest_head(&snapshot.derived, now, |id| *id == own));
    let as_of = moment_of(as_of.unwrap_or(now));

    Ok(QueryView {
        as_of,
        source: AnswerSource::Store,
        ..QueryView::new(snapshot, index, home.blobs().into(), now)
    })
}

/// Returns an index that is opened, and if necessary updated, on first use.
fn index_on_demand(home: Home, snapshot: Snapshot) -> IndexView {
    IndexView::on_demand(move |progress| {
        if let Some(searcher) = open_current_index(&home.index(), &snapshot.derived) {
            return Ok(searcher);
        }
        // A node that is starting must not wait for this command.
        let on_progress = |reached| {
            progress.send_replace(reached);
            HomeLock::require_no_writer(&home).map_err(|_| Failure::from(ErrorCode::NodeStarting))
        };

        // The open store keeps a node away from the index, and this lock keeps other commands away.
        if let Ok(Some(_lock)) = HomeLock::try_acquire_for_command(&home)
            && let Ok(searcher) = index_on_disk(&home.index(), &snapshot, on_progress)
        {
            return Ok(searcher);
        }
        // The home may be read-only, or its disk full.
        let searcher = index_in_memory(&snapshot, on_progress)?;
        Ok(searcher.with_synonyms(load_synonyms(&home.index())))
    })
}

/// Returns when the newest head of the chosen publishers was issued, ignoring those dated after
/// `now`.
fn newest_head(
    derived: &Derived,
    now: Timestamp,
    is_chosen: impl Fn(&PublisherId) -> bool,
) -> Option<Timestamp> {
    derived
        .publishers
        .iter()
        .filter(|(id, _)| is_chosen(id))
        .filter_map(|(_, known)| Some(known.head.as_ref()?.issued))
        .filter(|issued| *issued <= now)
        .max()
}

/// Opens the on-disk index if it is up to date with the store.
fn open_current_index(folder: &Path, derived: &Derived) -> Option<Searcher> {
    let index = Index::open_read_only(folder).ok()?;
    if index.watermark().ok()? != watermark(derived) {
        return None;
    }
    Some(index.searcher().with_synonyms(load_synonyms(folder)))
}

pub(crate) fn modified_time(file: &Path) -> Option<Moment> {
    let written = std::fs::metadata(file)
        .ok()?
        .modified()
        .ok()?
        .duration_since(UNIX_EPOCH)
        .ok()?;
    Moment::from_unix(written.as_secs()).ok()
}
