//! The file sets that this node should keep, and has failed to fetch.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{FileSet, Purpose};
use kreisnetz_identity::Digest;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::holders::Dials;

/// New files usually reach a neighbour within this time, so their absence is no reason to dial.
const SPREAD_TIME: Duration = Duration::from_secs(60);
/// Minimum time between two searches for one set that dial other nodes.
const DIAL_PAUSE: Duration = Duration::from_hours(1);

/// Clones share the sets.
#[derive(Clone, Debug, Default)]
pub(super) struct LackingSets(watch::Sender<BTreeMap<Digest, Lacking>>);

#[derive(Clone, Debug)]
struct Lacking {
    set: FileSet,
    purpose: Purpose,
    /// Otherwise nobody has supplied the files.
    has_no_room: bool,
    since: Instant,
    /// Until then, only the neighbours are asked.
    dials_from: Instant,
}

impl LackingSets {
    /// Notes and logs that a fetch of `set`, which belongs to `entry`, has failed.
    pub(super) fn record(
        &self,
        set: FileSet,
        entry: &str,
        purpose: Purpose,
        dials: Dials,
        failure: &Failure,
    ) {
        let id = set.id();
        let now = Instant::now();
        let has_no_room = matches!(failure.code(), ErrorCode::Quota | ErrorCode::DiskFull);
        let before = self.0.borrow().get(&id).cloned();

        let is_still_refused =
            has_no_room && before.as_ref().is_some_and(|before| before.has_no_room);
        if is_still_refused || failure.code() == ErrorCode::NoHolder {
            tracing::debug!(%entry, %failure, "the files are still missing");
        } else {
            tracing::info!(event = "files_not_kept", %entry, ?purpose, %failure, "failed to fetch files; will retry");
        }

        let (since, dials_from) = match before {
            None => (now, now + SPREAD_TIME),
            Some(before) if dials == Dials::Nobody || has_no_room => {
                (before.since, before.dials_from)
            }
            Some(before) => (before.since, now + DIAL_PAUSE),
        };
        let lacking = Lacking {
            set,
            purpose,
            has_no_room,
            since,
            dials_from,
        };
        self.0.send_modify(|all| drop(all.insert(id, lacking)));
    }

    /// Notes that there is room for the set now.
    pub(super) fn admit(&self, id: Digest) {
        self.0.send_modify(|all| {
            all.entry(id).and_modify(|set| set.has_no_room = false);
        });
    }

    pub(super) fn remove(&self, id: &Digest) {
        self.0.send_if_modified(|all| all.remove(id).is_some());
    }

    pub(super) fn retain(&self, ids: &BTreeSet<Digest>) {
        self.0
            .send_modify(|all| all.retain(|id, _| ids.contains(id)));
    }

    /// Returns whom the next search for the set may dial.
    pub(super) fn dials(&self, id: &Digest) -> Dials {
        match self.0.borrow().get(id) {
            Some(lacking) if lacking.dials_from <= Instant::now() => Dials::Few,
            _ => Dials::Nobody,
        }
    }

    /// Whether the set is a copy for which this node has no room.
    pub(super) fn is_refused_copy(&self, id: &Digest) -> bool {
        let all = self.0.borrow();
        all.get(id)
            .is_some_and(|lacking| lacking.has_no_room && lacking.purpose.is_copy())
    }

    /// Returns the sets for which this node has no room.
    pub(super) fn refused(&self) -> Vec<(FileSet, Purpose)> {
        let all = self.0.borrow();
        let refused = all.values().filter(|lacking| lacking.has_no_room);
        refused
            .map(|lacking| (lacking.set.clone(), lacking.purpose))
            .collect()
    }

    /// Returns the sets that nobody has supplied, although they have had time to spread.
    pub(super) fn unsupplied(&self) -> Vec<FileSet> {
        let all = self.0.borrow();
        let unsupplied = all
            .values()
            .filter(|lacking| !lacking.has_no_room && lacking.since.elapsed() >= SPREAD_TIME);
        unsupplied.map(|lacking| lacking.set.clone()).collect()
    }

    /// Waits until failed fetches are to be retried. Returns whether that took the longest pause.
    pub(super) async fn wait_for_retry(&self, pause_min: Duration, pause_max: Duration) -> bool {
        let mut changes = self.0.subscribe();
        let latest = Instant::now() + pause_max;
        let mut deadline = latest;
        loop {
            let pause = self.retry_pause(pause_max).max(pause_min);
            deadline = deadline.min(Instant::now() + pause);
            tokio::select! {
                () = sleep_until(deadline) => return deadline == latest,
                Ok(()) = changes.changed() => {}
            }
        }
    }

    /// Nobody tells this node when a neighbour has got new files, so it asks again at intervals that
    /// double.
    fn retry_pause(&self, pause_max: Duration) -> Duration {
        let all = self.0.borrow();
        let awaited = all.values().filter(|lacking| !lacking.has_no_room);
        awaited
            .map(|lacking| lacking.since.elapsed())
            .fold(pause_max, Duration::min)
    }
}
