//! Fetches the files that this node should keep, in rounds.
//!
//! A round runs after changes, but on average at most once every few seconds, and less often if it is slow. It
//! decides what is kept (see `retention`), and what is missing. The publishers then get turns to supply
//! their files. A turn can outlast many rounds, so each class of size has turns of its own.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use futures::future::join_all;
use futures::stream::FuturesUnordered;
use kreisnetz_blobs::Purpose;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::{NetworkEvent, NetworkHandle};
use kreisnetz_net::translate::Direction;
use kreisnetz_replica::Snapshot;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, mpsc};
use tokio::time::{Instant, sleep_until, timeout};
use tokio_util::sync::CancellationToken;

use super::fetch::{FetchCause, Fetcher, FileSelection};
use super::handles::Handles;
use super::keeping::FileKeeper;
use super::lacking::LackingSets;
use super::listed::entry_name;
use kreisnetz_replica::derived::{Derived, MembershipView};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::{StoreView, throttle};

/// Maximum interval between rounds, so that failed fetches are retried.
const ROUND_INTERVAL_MAX: Duration = Duration::from_secs(120);
/// Number of rounds that may follow each other without a pause.
const BURST_ROUNDS: u32 = 8;
/// Maximum number of failed downloads retried in an idle round.
const IDLE_RETRIES_MAX: usize = 12;
/// Maximum back-off for retrying failed downloads, in idle rounds.
const IDLE_BACKOFF_MAX: u64 = 8;
/// Maximum number of rounds between two garbage collections.
const GC_EVERY_ROUNDS: u64 = 30;
/// Maximum number of publishers whose sets of one class are fetched at the same time.
const TURNS_MAX: usize = 8;
/// The largest set of each class. The author of a small one may be waiting until we have it.
const CLASS_BYTES_MAX: [u64; 3] = [512 << 10, 8 << 20, u64::MAX];
/// Maximum duration of one publisher's turn.
const TURN_TIMEOUT: Duration = Duration::from_secs(120);
/// The file sets to fetch, for each of their publishers.
type Due = BTreeMap<PublisherId, Vec<(AssetFiles, Purpose)>>;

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

/// Lets a node put off the pauses after a few rounds, because a publisher waits until we have its files.
struct Pauses {
    /// How far the pauses may be overdue.
    credit: Duration,
    /// When all pauses so far would be over.
    end: Instant,
}

impl Pauses {
    fn new(round_pause: Duration) -> Self {
        Self {
            credit: round_pause * BURST_ROUNDS,
            end: Instant::now(),
        }
    }

    /// Adds the `pause` after a round that has ended `now`. Returns when the next round may begin.
    fn next_round(&mut self, now: Instant, pause: Duration) -> Instant {
        self.end = self.end.max(now) + pause;
        now + (self.end - now).saturating_sub(self.credit)
    }
}

/// Lets the fetcher supply what the keeper lacks.
#[derive(Debug)]
pub(super) struct Housekeeping {
    keeper: Arc<FileKeeper>,
    fetcher: Arc<Fetcher>,
    lacking: LackingSets,
    net: NetworkHandle,
    store_view: StoreView,
    round_pause: Duration,
}

impl Housekeeping {
    pub(super) fn new(
        handles: &Handles,
        keeper: Arc<FileKeeper>,
        fetcher: Arc<Fetcher>,
        lacking: LackingSets,
    ) -> Self {
        Self {
            keeper,
            fetcher,
            lacking,
            net: handles.net.clone(),
            store_view: handles.store_view.clone(),
            round_pause: handles.timing.round_pause,
        }
    }

    /// Runs housekeeping until `stop` is cancelled.
    pub(super) async fn run(&self, stop: CancellationToken) {
        let channels = CLASS_BYTES_MAX.iter().map(|_| mpsc::channel(1));
        let (senders, receivers): (Vec<_>, Vec<_>) = channels.unzip();
        let turns = receivers.into_iter().map(|rounds| self.run_turns(rounds));
        tokio::select! {
            () = stop.cancelled() => {}
            () = self.run_rounds(&senders) => {}
            _ = join_all(turns) => {}
        }
    }

    /// Plans the rounds, and sends what each of them is to fetch.
    async fn run_rounds(&self, classes: &[mpsc::Sender<Due>]) {
        let mut changes = self.store_view.changes();
        let mut fork_changes = self.store_view.fork_changes();
        let mut retries = Retries::default();
        let mut pauses = Pauses::new(self.round_pause);

        for round_number in 0_u64.. {
            let Ok(mut events) = self.net.events() else {
                return;
            };
            let mut memberships = self.store_view.changes();
            let membership = memberships.borrow_and_update().membership.clone();
            let catalogs = stored_catalogs(&self.store_view.snapshot().derived);

            let start = Instant::now();
            let planned = self
                .keeper
                .plan_round(round_number.is_multiple_of(GC_EVERY_ROUNDS));
            let missing = planned.await.unwrap_or_else(|failure| {
                tracing::error!(event = "files_not_settled", %failure, "failed to decide which files are kept");
                Vec::new()
            });
            let pause = throttle::pause_after(start.elapsed(), self.round_pause);
            let earliest = pauses.next_round(Instant::now(), pause);

            let mut due = retries.due(&missing).to_vec();
            for (turns, limit) in classes.iter().zip(CLASS_BYTES_MAX) {
                let sets = due
                    .extract_if(.., |(asset, _)| asset.summary.bytes <= limit)
                    .collect();
                if turns.send(self.by_publisher(sets)).await.is_err() {
                    return;
                }
            }

            let next_round = async {
                tokio::select! {
                    () = inbound_connection(&mut events), if !missing.is_empty() => {}
                    () = self.keeper.round_requested() => {}
                    Ok(()) = changes.changed() => {}
                    Ok(()) = fork_changes.changed() => {}
                    is_idle = self.lacking.wait_for_retry(self.round_pause, ROUND_INTERVAL_MAX) => retries.is_idle = is_idle,
                }
                sleep_until(earliest).await;
            };
            let membership_change = async {
                let is_urgent = |now: &Snapshot| {
                    !Arc::ptr_eq(&now.membership, &membership)
                        && is_urgent_change(&membership, &now.membership, &catalogs)
                };
                memberships.wait_for(is_urgent).await.is_ok()
            };
            tokio::select! {
                is_open = membership_change => if !is_open { return },
                () = next_round => {}
            }
        }
    }

    /// Fetches what the latest round has found to be missing.
    async fn run_turns(&self, mut rounds: mpsc::Receiver<Due>) {
        let mut turns = Turns::default();
        let mut waiting = Due::new();
        let mut fetching = FuturesUnordered::new();

        loop {
            while let Some((publisher, earlier)) = turns.begin(waiting.keys().copied()) {
                let sets = waiting.remove(&publisher).unwrap_or_default();
                fetching.push(async move {
                    self.take_turn(sets, earlier).await;
                    publisher
                });
            }
            tokio::select! {
                Some(due) = rounds.recv() => waiting = due,
                Some(publisher) = fetching.next() => turns.end(publisher),
                else => return,
            }
        }
    }

    /// Groups assets by their publisher, and omits those of unknown publishers.
    fn by_publisher(&self, missing: Vec<(AssetFiles, Purpose)>) -> Due {
        let derived = self.store_view.snapshot().derived;
        let mut groups = Due::new();
        for (asset, purpose) in missing {
            let publisher = asset.entry_key.publisher;
            if derived.publisher(&publisher).is_some() {
                groups.entry(publisher).or_default().push((asset, purpose));
            }
        }
        groups
    }

    /// Fetches the `assets` of a publisher that has had `earlier` turns, for a limited time.
    async fn take_turn(&self, mut assets: Vec<(AssetFiles, Purpose)>, earlier: usize) {
        // Rotate the order, so that a slow asset does not starve the rest.
        let first = earlier % assets.len();
        assets.rotate_left(first);
        // The publisher's daily limit goes to the sets that this node would drop last.
        assets.sort_by_key(|(_, purpose)| Reverse(purpose.priority()));

        let fetching = timeout(TURN_TIMEOUT, self.fetch_each(&assets));
        if fetching.await.is_err() {
            self.keeper.request_round();
        }
    }

    async fn fetch_each(&self, assets: &[(AssetFiles, Purpose)]) {
        for (asset, purpose) in assets {
            let set = asset.set();
            // The publisher's previous turn may have fetched it since the round was planned.
            if self.keeper.is_checked(&set.id()) {
                continue;
            }

            let dials = self.lacking.dials(&set.id());
            let search = self.fetcher.search(asset, dials);
            let fetching =
                self.fetcher
                    .fetch(&search, &FileSelection::All, FetchCause::Keep(*purpose));
            let result = self.fetcher.unless_changed(&set, fetching).await;

            let entry = entry_name(&self.store_view, &set);
            match result {
                Ok(fetched) => {
                    tracing::info!(event = "files_kept", %entry, ?purpose, bytes = fetched.fetched, "fetched files to retain");
                    self.keeper.request_round();
                }
                Err(failure) => self.lacking.record(set, &entry, *purpose, dials, &failure),
            }
        }
    }
}

/// Decides whose turn it is.
#[derive(Debug, Default)]
struct Turns {
    running: BTreeSet<PublisherId>,
    latest: BTreeMap<PublisherId, Turn>,
    count: u64,
}

#[derive(Debug)]
struct Turn {
    /// Its place among the turns of all publishers.
    number: u64,
    /// Number of turns that the publisher had before this one.
    earlier: usize,
}

impl Turns {
    /// Begins a turn for the publisher in `waiting` whose last turn is longest ago, if there is room.
    /// Returns that publisher, and the number of its earlier turns.
    fn begin(
        &mut self,
        waiting: impl Iterator<Item = PublisherId>,
    ) -> Option<(PublisherId, usize)> {
        if self.running.len() >= TURNS_MAX {
            return None;
        }
        let publisher = waiting
            .filter(|id| !self.running.contains(id))
            .min_by_key(|id| self.latest.get(id).map(|turn| turn.number))?;

        let earlier = self
            .latest
            .get(&publisher)
            .map_or(0, |turn| turn.earlier + 1);
        self.count += 1;
        let number = self.count;
        self.latest.insert(publisher, Turn { number, earlier });
        self.running.insert(publisher);
        Some((publisher, earlier))
    }

    fn end(&mut self, publisher: PublisherId) {
        self.running.remove(&publisher);
    }
}

/// Whether a change of membership ends the pause after a round that began with `catalogs`.
///
/// Blocking a publisher takes effect immediately. A new member waits for the next round, unless its
/// catalog was already stored when this round began.
fn is_urgent_change(
    before: &MembershipView,
    now: &MembershipView,
    catalogs: &[PublisherId],
) -> bool {
    let mut stored = catalogs.iter();
    !now.only_adds_members(before)
        || stored.any(|id| now.is_member_or_own(id) != before.is_member_or_own(id))
}

fn stored_catalogs(derived: &Derived) -> Vec<PublisherId> {
    let ids = derived.publishers.keys().copied();
    ids.filter(|id| derived.head(id).is_some()).collect()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_publishers_take_turns_with_all_others() {
        let all: Vec<_> = (0..10)
            .map(|byte| PublisherId::from_bytes([byte; 32]))
            .collect();
        let mut turns = Turns::default();
        let begun = std::iter::from_fn(|| turns.begin(all.iter().copied()));
        assert_eq!(begun.count(), TURNS_MAX);

        for (ended, next) in [(0, (8, 0)), (1, (9, 0)), (8, (0, 1))] {
            turns.end(all[ended]);
            assert_eq!(
                turns.begin(all.iter().copied()),
                Some((all[next.0], next.1))
            );
        }
    }

    #[test]
    fn only_a_few_rounds_follow_each_other_at_once() {
        let pause = Duration::from_secs(3);
        let mut pauses = Pauses::new(pause);
        let start = Instant::now();
        let mut now = start;
        for round in 1..=20_u32 {
            now = pauses.next_round(now, pause);
            assert_eq!(now - start, pause * round.saturating_sub(BURST_ROUNDS));
        }
        let later = now + pause * 100;
        assert_eq!(pauses.next_round(later, pause), later);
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
