//! Fetches the files that this node should keep, in rounds.
//!
//! A round runs after changes, but at most once every few seconds, and less often if it is slow. It
//! begins by deciding what is kept (see `retention`).

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{FileSet, Purpose};
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::{Link, NetworkEvent};
use kreisnetz_net::translate::Direction;
use kreisnetz_replica::Snapshot;
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::Assets;
use super::fetch::{FetchCause, FileSelection};
use super::holders::{Dials, Search};
use kreisnetz_replica::derived::{Derived, MembershipView};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::throttle;

/// Maximum interval between rounds, so that failed fetches are retried.
const ROUND_INTERVAL_MAX: Duration = Duration::from_secs(120);
/// Maximum number of failed downloads retried in an idle round.
const IDLE_RETRIES_MAX: usize = 12;
/// Maximum back-off for retrying failed downloads, in idle rounds.
const IDLE_BACKOFF_MAX: u64 = 8;
/// Maximum number of rounds between two garbage collections.
const GC_EVERY_ROUNDS: u64 = 30;
/// Maximum time per round for one publisher.
const TURN_TIMEOUT: Duration = Duration::from_secs(120);
/// New files usually reach a neighbour within this time, so their absence is no reason to dial.
const SPREAD_TIME: Duration = Duration::from_secs(60);
/// Minimum time between two searches for one set that dial other nodes.
const DIAL_PAUSE: Duration = Duration::from_hours(1);

/// A file set that this node should keep, and has failed to fetch.
#[derive(Clone, Debug)]
pub(super) struct Lacking {
    pub(super) set: FileSet,
    pub(super) purpose: Purpose,
    /// Otherwise nobody has supplied the files.
    pub(super) has_no_room: bool,
    since: Instant,
    /// Until then, only the neighbours are asked.
    dials_from: Instant,
}

impl Lacking {
    pub(super) fn is_new(&self) -> bool {
        self.since.elapsed() < SPREAD_TIME
    }
}

/// The members with an inbound connection to this node, and their heads.
///
/// Their files are fetched first, because we may be unable to dial these members later.
type Callers = BTreeMap<PublisherId, Option<Rank>>;

/// The epoch of each stored catalog. A round can take minutes, and with a whole [`Derived`] it would
/// keep the rows of blocked or replaced catalogs in memory for that long.
type Epochs = BTreeMap<PublisherId, u64>;

/// Backoff state for retrying failed asset downloads.
#[derive(Debug, Default)]
struct Retries {
    /// Whether nothing has changed since the previous round.
    is_idle: bool,
    idle_rounds: u64,
    /// Number of missing assets in the last round.
    missing: usize,
    next_batch: usize,
}

impl Retries {
    /// Returns the part of `missing` to download in this round.
    fn due<'a, T>(&mut self, missing: &'a [T]) -> &'a [T] {
        let before = std::mem::replace(&mut self.missing, missing.len());
        if !std::mem::take(&mut self.is_idle) || missing.len() != before {
            self.idle_rounds = 0;
            return missing;
        }

        self.idle_rounds += 1;
        let rounds = self.idle_rounds;
        if !rounds.is_power_of_two() && !rounds.is_multiple_of(IDLE_BACKOFF_MAX) {
            return &[];
        }

        let mut batches = missing.chunks(IDLE_RETRIES_MAX);
        self.next_batch = (self.next_batch + 1) % batches.len().max(1);
        batches.nth(self.next_batch).unwrap_or_default()
    }
}

/// Runs housekeeping until `stop` is cancelled.
pub(super) async fn run(assets: Assets, stop: CancellationToken) {
    let mut changes = assets.store_view.changes();
    let mut fork_changes = assets.store_view.fork_changes();
    let mut retries = Retries::default();
    let mut turns = Turns::default();

    for round_number in 0_u64.. {
        let Ok(mut events) = assets.net.events() else {
            return;
        };
        let mut memberships = assets.store_view.changes();
        let membership = memberships.borrow_and_update().membership.clone();
        let mut catalogs = assets.store_view.changes();
        let before = epochs(&catalogs.borrow_and_update().derived);
        let callers = assets.callers().await;

        let start = Instant::now();
        let planned = assets.plan_round(round_number.is_multiple_of(GC_EVERY_ROUNDS));
        let missing = planned.await.unwrap_or_else(|failure| {
            tracing::error!(event = "files_not_settled", %failure, "failed to decide which files are kept");
            Vec::new()
        });
        let pause = throttle::pause_after(start.elapsed(), assets.timing.round_pause);

        let due = retries.due(&missing);
        let round = async {
            if assets.fetch_all(due, &mut turns, &callers).await {
                let retry_pause = assets.retry_pause();
                tokio::select! {
                    () = inbound_connection(&mut events), if !missing.is_empty() => {}
                    () = assets.needs_round.notified() => {}
                    Ok(()) = changes.changed() => {}
                    Ok(()) = fork_changes.changed() => {}
                    () = sleep(retry_pause) => retries.is_idle = retry_pause == ROUND_INTERVAL_MAX,
                }
            }
            sleep(pause).await;
        };

        let membership_change = async {
            let is_urgent = |now: &Snapshot| {
                !Arc::ptr_eq(&now.membership, &membership)
                    && is_urgent_change(&membership, &now.membership, &before)
            };
            memberships.wait_for(is_urgent).await.is_ok()
        };

        // A recovery also interrupts the round, but only after a delay. Otherwise a member could
        // starve fetches by constantly starting new epochs.
        let recovery = async {
            sleep(pause).await;
            let changed = catalogs.wait_for(|now| has_new_epoch(&before, &now.derived));
            changed.await.is_ok()
        };
        let erasure = async {
            sleep(pause).await;
            assets.erased.notified().await;
        };

        tokio::select! {
            () = stop.cancelled() => return,
            true = recovery => {}
            () = erasure => {}
            is_open = membership_change => if !is_open { return },
            () = round => {}
        }
    }
}

/// The latest turn of each publisher. A member can interrupt rounds at will, so the order of the
/// turns must outlast a round.
#[derive(Debug, Default)]
struct Turns {
    latest: BTreeMap<PublisherId, Turn>,
}

#[derive(Debug)]
struct Turn {
    began: Instant,
    /// Number of turns that the publisher had before this one.
    earlier: usize,
}

impl Turns {
    /// Returns a sort key that puts first who has waited longest. Callers get a head start.
    fn rank(&self, publisher: PublisherId, is_caller: bool) -> (Option<Instant>, bool) {
        let delay = if is_caller {
            Duration::ZERO
        } else {
            TURN_TIMEOUT
        };
        let waiting_since = self.latest.get(&publisher).map(|turn| turn.began + delay);
        (waiting_since, !is_caller)
    }

    /// Records a turn, and returns the number of earlier ones.
    fn begin(&mut self, publisher: PublisherId, now: Instant) -> usize {
        let earlier = self
            .latest
            .get(&publisher)
            .map_or(0, |turn| turn.earlier + 1);
        self.latest.insert(
            publisher,
            Turn {
                began: now,
                earlier,
            },
        );
        earlier
    }
}

/// Whether a change of membership interrupts the round that began with `catalogs`.
///
/// Blocking a publisher takes effect immediately, even during a fetch. A new member waits for the
/// next round, unless its catalog was already stored when this round began.
fn is_urgent_change(before: &MembershipView, now: &MembershipView, catalogs: &Epochs) -> bool {
    let mut stored = catalogs.keys();
    !now.only_adds_members(before)
        || stored.any(|id| now.is_member_or_own(id) != before.is_member_or_own(id))
}

fn epochs(derived: &Derived) -> Epochs {
    let ids = derived.publishers.keys();
    ids.filter_map(|id| Some((*id, derived.head(id)?.epoch)))
        .collect()
}

fn has_new_epoch(before: &Epochs, now: &Derived) -> bool {
    before
        .iter()
        .any(|(id, epoch)| now.head(id).is_some_and(|head| head.epoch > *epoch))
}

/// Waits until a peer connects to us.
async fn inbound_connection(events: &mut broadcast::Receiver<NetworkEvent>) {
    loop {
        match events.recv().await {
            Ok(NetworkEvent::Connected {
                direction: Direction::Inbound,
                ..
            }) => return,
            Ok(_) | Err(RecvError::Lagged(_)) => {}
            Err(RecvError::Closed) => return std::future::pending().await,
        }
    }
}

impl Assets {
    /// Returns the time until the next round if nothing happens. Nobody tells this node when a
    /// neighbour has got new files, so it asks again at intervals that double.
    fn retry_pause(&self) -> Duration {
        let lacking = self.lacking.borrow();
        let awaited = lacking.values().filter(|lacking| !lacking.has_no_room);
        awaited
            .map(|lacking| lacking.since.elapsed())
            .fold(ROUND_INTERVAL_MAX, Duration::min)
    }

    async fn callers(&self) -> Callers {
        let reports = self.net.peers().await.unwrap_or_default();
        let inbound = reports.into_iter().filter_map(|report| match report.link {
            Link::Connected {
                direction: Direction::Inbound,
                ..
            } => Some(report.peer),
            _ => None,
        });
        let members = self.book.members(&inbound.collect());
        let derived = self.store_view.derived();
        let with_rank = |id: PublisherId| (id, derived.head(&id).map(Ranked::rank));
        members.into_iter().map(with_rank).collect()
    }

    /// Downloads the missing assets, one county or partner at a time. Returns `false` if work remains.
    async fn fetch_all(
        &self,
        missing: &[(AssetFiles, Purpose)],
        turns: &mut Turns,
        callers: &Callers,
    ) -> bool {
        let mut groups: Vec<_> = self.by_publisher(missing).into_iter().collect();
        groups.sort_by_cached_key(|(publisher, _)| {
            turns.rank(*publisher, callers.contains_key(publisher))
        });

        let mut is_done = true;
        let started = Instant::now();
        for (publisher, mut assets) in groups {
            if started.elapsed() > self.timing.round_pause && self.has_new_caller(callers).await {
                return false;
            }

            // Rotate the order, so that a slow asset does not starve the rest.
            let turn = turns.begin(publisher, Instant::now());
            let first = turn % assets.len();
            assets.rotate_left(first);
            // The publisher's daily limit goes to the sets that this node would drop last.
            assets.sort_by_key(|(_, purpose)| Reverse(purpose.priority()));
            is_done &= timeout(TURN_TIMEOUT, self.fetch_each(&assets))
                .await
                .is_ok();
        }
        is_done
    }

    /// Groups assets by their publisher, and omits those of unknown publishers.
    fn by_publisher<'a>(
        &self,
        missing: &'a [(AssetFiles, Purpose)],
    ) -> BTreeMap<PublisherId, Vec<&'a (AssetFiles, Purpose)>> {
        let derived = self.store_view.derived();
        let mut groups: BTreeMap<PublisherId, Vec<_>> = BTreeMap::new();
        for item in missing {
            let (asset, _) = item;
            let publisher = asset.entry_key.publisher;
            if derived.publisher(&publisher).is_some() {
                groups.entry(publisher).or_default().push(item);
            }
        }
        groups
    }

    /// Whether a current caller is not among the `known` ones, or has a different head.
    async fn has_new_caller(&self, known: &Callers) -> bool {
        let callers = self.callers().await;
        callers.iter().any(|(id, rank)| known.get(id) != Some(rank))
    }

    async fn fetch_each(&self, assets: &[&(AssetFiles, Purpose)]) {
        for (asset, purpose) in assets {
            let set = asset.set();
            let dials = match self.lacking.borrow().get(&set.id()) {
                Some(lacking) if lacking.dials_from <= Instant::now() => Dials::Few,
                _ => Dials::Nobody,
            };

            let search = Search::new(self, asset, dials);
            let fetching = self.fetch(&search, &FileSelection::All, FetchCause::Keep(*purpose));
            match self.unless_changed(&set, fetching).await {
                Ok(fetched) => {
                    tracing::info!(event = "files_kept", entry = %self.name(&set), ?purpose, bytes = fetched.fetched, "fetched files to retain");
                    self.needs_round.notify_one();
                }
                Err(failure) => self.record_lacking(set, *purpose, dials, &failure),
            }
        }
    }

    fn record_lacking(&self, set: FileSet, purpose: Purpose, dials: Dials, failure: &Failure) {
        let id = set.id();
        let now = Instant::now();
        let has_no_room = matches!(failure.code(), ErrorCode::Quota | ErrorCode::DiskFull);
        let before = self.lacking.borrow().get(&id).cloned();

        let entry = self.name(&set);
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
        self.lacking
            .send_modify(|all| drop(all.insert(id, lacking)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn caller_cannot_starve_others_by_interrupting_rounds() {
        let [caller, other] = [1, 2].map(|byte| PublisherId::from_bytes([byte; 32]));
        let mut turns = Turns::default();
        let start = Instant::now();
        // Each round is interrupted after a minute, during its first turn.
        let firsts: Vec<_> = (0..6)
            .map(|minute| {
                let is_callers = turns.rank(caller, true) < turns.rank(other, false);
                let first = if is_callers { caller } else { other };
                turns.begin(first, start + Duration::from_mins(minute));
                first
            })
            .collect();
        assert_eq!(firsts, [caller, other, caller, caller, caller, other]);
    }

    #[test]
    fn idle_node_retries_all_downloads_in_batches() {
        let mut retries = Retries::default();
        let missing: Vec<_> = (0..60).collect();
        assert_eq!(retries.due(&missing), missing);
        let mut retried = Vec::<i32>::new();
        for _ in 0..20 {
            retries.is_idle = true;
            retried.extend(retries.due(&missing));
        }
        retried.sort_unstable();
        assert_eq!(retried, missing);
        assert_eq!(retries.due(&missing), missing, "an event retries all");
    }
}
