//! Decides which members to challenge for which assets, and when. Does no I/O.
//!
//! A member is challenged as soon as it is expected to hold an asset. A member that passes is not
//! challenged again until the daily renewal. A member that fails is retried until the asset has
//! enough copies.
//!
//! The rate of repeated challenges does not grow with the number of assets. All retries to a member
//! share one exponential back-off, and all renewals share one rate limit.
//!
//! A county behind a firewall never reaches some stewards. Retrying each asset separately would
//! cost its proxy about 200 requests a minute.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kreisnetz_catalog::STEWARDS;
use kreisnetz_identity::{Digest, PublisherId};
use tokio::time::Instant;

/// Maximum number of assets audited per round. This keeps the requests within the rate limit of
/// peers.
const ROUND_ASSETS_MAX: usize = 12;
/// Age in seconds at which the copies of an asset are checked again.
const RENEW_SECONDS: u64 = 24 * 60 * 60;
/// Average interval between rounds of rechecking asset copies. At this rate, up to 8,640 assets are
/// rechecked per day.
const RENEW_PAUSE: Duration = Duration::from_secs(2 * 60);
/// Number of recheck rounds that may run back to back, without waiting for `RENEW_PAUSE`.
const RENEW_BURST: u32 = 4;
/// Initial back-off after a failure. Doubles up to [`RETRY_MAX`].
const RETRY_MIN: Duration = Duration::from_secs(5);
const RETRY_MAX: Duration = Duration::from_secs(60 * 60);
/// How long a steward may be unreachable before it is replaced. This is long enough for a
/// restart.
const UNREACHABLE_GRACE: Duration = Duration::from_secs(60);
/// Time that a steward has to obtain the files before another holder is chosen.
const MISSING_FILES_GRACE: Duration = Duration::from_secs(15 * 60);

/// An asset's publisher and manifest digest.
pub(super) type AssetKey = (PublisherId, Digest);
pub(super) type Members = BTreeSet<PublisherId>;
/// For each member that was reached, whether it proved that it has the files.
pub(super) type ChallengeResults = BTreeMap<PublisherId, bool>;

/// An asset whose replicas this node checks daily.
#[derive(Clone, Debug)]
pub(super) struct WatchedAsset {
    pub(super) key: AssetKey,
    pub(super) is_own: bool,
    /// The members expected to hold the files.
    pub(super) targets: Members,
    pub(super) stewards: Vec<PublisherId>,
    /// The members that had the files at the last saved check.
    pub(super) holders: Members,
    /// Age of the last saved check in seconds, or `None` if the asset was never checked.
    pub(super) age: Option<u64>,
}

/// An audit that is due in the next round. Names the asset and the members to check.
#[derive(Clone, Debug)]
pub(super) struct DueAudit {
    pub(super) key: AssetKey,
    pub(super) members: Members,
    /// Whether this audit covers all copies of the asset. The result of a full audit replaces the
    /// saved result. Other results are merged into it.
    pub(super) is_full: bool,
}

#[derive(Debug, Default)]
pub(super) struct Schedule {
    assets: BTreeMap<AssetKey, AssetState>,
    peers: BTreeMap<PublisherId, PeerState>,
    connected: Members,
    /// Time at which the rate limiter for repeat audits will be fully replenished.
    renewals_until: Option<Instant>,
    retry_at: Option<Instant>,
}

#[derive(Debug, Default)]
struct AssetState {
    replicas: BTreeMap<PublisherId, Replica>,
    /// Whether all copies of the asset have been checked since startup.
    is_audited: bool,
}

/// One member's copy of one asset.
#[derive(Debug, Default)]
struct Replica {
    is_confirmed: bool,
    is_excluded: bool,
    missing_since: Option<Instant>,
    backoff: Backoff,
}

/// The retry state of a member that was unreachable or lacked the files of an asset.
#[derive(Debug)]
struct PeerState {
    failed_at: Instant,
    unreachable_since: Option<Instant>,
    backoff: Backoff,
}

#[derive(Debug, Default)]
struct Backoff {
    failures: u32,
    until: Option<Instant>,
}

/// What one round has shown about the members, over all its assets.
#[derive(Debug, Default)]
struct RoundOutcome {
    reached: Members,
    unreachable: Members,
    /// The members that responded, but lack the files of an asset.
    lacking: Members,
    /// The members with a copy that is newly confirmed or newly missing.
    changed: Members,
}

impl AssetState {
    /// Applies the results of one audit to the replicas, and adds them to `outcome`.
    fn record(
        &mut self,
        due: &DueAudit,
        results: &ChallengeResults,
        outcome: &mut RoundOutcome,
        now: Instant,
    ) {
        self.is_audited |= due.is_full;
        outcome.reached.extend(results.keys());

        for (id, replica) in &mut self.replicas {
            match results.get(id) {
                Some(true) => {
                    if !replica.is_confirmed {
                        outcome.changed.insert(*id);
                    }
                    replica.mark_confirmed();
                }
                Some(false) => {
                    if replica.missing_since.is_none() {
                        outcome.changed.insert(*id);
                    }
                    outcome.lacking.insert(*id);
                    replica.mark_missing(now);
                }
                None if due.members.contains(id) => {
                    outcome.unreachable.insert(*id);
                    replica.is_confirmed = false;
                }
                None if due.is_full => replica.is_confirmed = false,
                None => {}
            }
        }
    }
}

impl Replica {
    fn mark_confirmed(&mut self) {
        *self = Self {
            is_confirmed: true,
            ..Self::default()
        };
    }

    fn mark_missing(&mut self, now: Instant) {
        self.is_confirmed = false;
        self.missing_since.get_or_insert(now);
        self.backoff.fail(now);
    }
}

impl Backoff {
    fn fail(&mut self, now: Instant) {
        let pause = RETRY_MIN.saturating_mul(1 << self.failures.min(16));
        self.until = Some(now + pause.min(RETRY_MAX));
        self.failures = self.failures.saturating_add(1);
    }
}

impl PeerState {
    fn is_unreachable(&self) -> bool {
        self.unreachable_since.is_some()
    }

    fn has_exceeded_grace(&self, replica: &Replica) -> bool {
        let exceeds = |since: Option<Instant>, grace| {
            since.is_some_and(|since| self.failed_at >= since + grace)
        };
        exceeds(self.unreachable_since, UNREACHABLE_GRACE)
            || exceeds(replica.missing_since, MISSING_FILES_GRACE)
    }
}

impl Schedule {
    /// Sets the connected members. A new connection ends a member's back-off.
    pub(super) fn set_connected(&mut self, connected: Members) {
        // Failures while this node was offline do not count.
        let is_back_online = self.connected.is_empty() && !connected.is_empty();
        self.peers.retain(|id, peer| {
            let is_new = connected.contains(id) && !self.connected.contains(id);
            !(peer.is_unreachable() && (is_back_online || is_new))
        });
        self.connected = connected;
    }

    /// Returns the audits for the next round, and forgets assets that are not in `watched`.
    pub(super) fn plan(&mut self, watched: &[WatchedAsset], now: Instant) -> Vec<DueAudit> {
        self.synchronize(watched);
        let renewals = self.renewals(watched, now);
        let candidates = self.candidates(watched, &renewals, now);
        let round = self.fill_round(candidates);

        if round.iter().any(|due| renewals.contains(&due.key)) {
            let start = self.renewals_until.map_or(now, |until| until.max(now));
            self.renewals_until = Some(start + RENEW_PAUSE);
        }
        round
    }

    /// Returns an audit for each asset: those with the fewest failures first, and among them our
    /// own. Also updates `retry_at`.
    fn candidates(
        &mut self,
        watched: &[WatchedAsset],
        renewals: &BTreeSet<AssetKey>,
        now: Instant,
    ) -> Vec<DueAudit> {
        let mut candidates = Vec::new();
        self.retry_at = None;
        for asset in watched {
            let is_full = asset.age.is_none() || renewals.contains(&asset.key);
            let (failures, members) = if is_full {
                (0, self.all_reachable(asset, now))
            } else {
                self.unconfirmed(asset, now)
            };
            let due = DueAudit {
                key: asset.key,
                members,
                is_full,
            };
            candidates.push(((failures, !asset.is_own), due));
        }

        candidates.sort_by_key(|(order, _)| *order);
        candidates.into_iter().map(|(_, due)| due).collect()
    }

    /// Returns the first [`ROUND_ASSETS_MAX`] candidates that are full audits or have a member to ask.
    fn fill_round(&self, candidates: Vec<DueAudit>) -> Vec<DueAudit> {
        // One asset is enough to find out whether a member is still unreachable.
        let mut probed = Members::new();
        let mut round = Vec::new();
        for mut due in candidates {
            if !due.is_full {
                due.members.retain(|id| !probed.contains(id));
            }
            probed.extend(due.members.iter().filter(|id| self.is_unreachable(id)));

            if due.is_full || !due.members.is_empty() {
                round.push(due);
            }
            if round.len() == ROUND_ASSETS_MAX {
                break;
            }
        }
        round
    }

    pub(super) fn record(
        &mut self,
        round: &[DueAudit],
        results: &[ChallengeResults],
        now: Instant,
    ) {
        let mut outcome = RoundOutcome::default();
        for (due, results) in round.iter().zip(results) {
            if let Some(asset) = self.assets.get_mut(&due.key) {
                asset.record(due, results, &mut outcome, now);
            }
        }
        self.update_peers(&outcome, now);
    }

    /// Updates the retry state of the members after a round.
    fn update_peers(&mut self, outcome: &RoundOutcome, now: Instant) {
        // Reset the back-off only after a change. While the network is idle, the back-off keeps
        // growing.
        self.peers.retain(|id, _| !outcome.changed.contains(id));
        for (id, peer) in &mut self.peers {
            if outcome.reached.contains(id) {
                peer.unreachable_since = None;
            }
        }

        for id in outcome.unreachable.union(&outcome.lacking) {
            let peer = self.peers.entry(*id).or_insert(PeerState {
                failed_at: now,
                unreachable_since: None,
                backoff: Backoff::default(),
            });
            peer.failed_at = now;
            peer.backoff.fail(now);
            if outcome.unreachable.contains(id) {
                peer.unreachable_since.get_or_insert(now);
            }
        }
    }

    /// Returns when the next retry is due, as of the last [`Self::plan`].
    pub(super) const fn retry_at(&self) -> Option<Instant> {
        self.retry_at
    }

    /// Returns the members that are confirmed to have a copy of the asset.
    pub(super) fn holders(&self, key: &AssetKey) -> Members {
        self.members(key, |replica| replica.is_confirmed)
    }

    /// Returns the members that should have a copy of the asset, but have not answered.
    pub(super) fn unknown(&self, key: &AssetKey) -> Members {
        let lacking = self.members(key, |replica| replica.missing_since.is_some());
        let mut unconfirmed = self.members(key, |replica| !replica.is_confirmed);
        // A member that lacked the files may have fetched them since it was last reached.
        unconfirmed.retain(|id| !lacking.contains(id) || self.is_unreachable(id));
        unconfirmed
    }

    /// Returns the members that are excluded from storing an asset because they have failed its
    /// audits for too long.
    pub(super) fn excluded(&self, key: &AssetKey) -> Members {
        self.members(key, |replica| replica.is_excluded)
    }

    fn members(&self, key: &AssetKey, filter: impl Fn(&Replica) -> bool) -> Members {
        let replicas = self
            .assets
            .get(key)
            .into_iter()
            .flat_map(|asset| &asset.replicas);
        let chosen = replicas.filter(|(_, replica)| filter(replica));
        chosen.map(|(id, _)| *id).collect()
    }

    fn is_unreachable(&self, id: &PublisherId) -> bool {
        self.peers.get(id).is_some_and(PeerState::is_unreachable)
    }

    /// Updates the set of tracked replicas to match the assets in `watched`.
    fn synchronize(&mut self, watched: &[WatchedAsset]) {
        let mut before = std::mem::take(&mut self.assets);
        for WatchedAsset {
            key,
            targets,
            holders,
            ..
        } in watched
        {
            let mut asset = before.remove(key).unwrap_or_default();
            asset.replicas.retain(|id, _| targets.contains(id));
            for id in targets {
                let replica = asset.replicas.entry(*id).or_insert_with(|| Replica {
                    is_confirmed: holders.contains(id),
                    ..Replica::default()
                });

                // Failures while this node is offline do not count.
                if !self.connected.is_empty()
                    && !replica.is_confirmed
                    && let Some(peer) = self.peers.get(id)
                    && peer.has_exceeded_grace(replica)
                {
                    replica.is_excluded = true;
                }
            }
            self.assets.insert(*key, asset);
        }
    }

    /// Returns the assets that are due for a repeat audit.
    fn renewals(&self, watched: &[WatchedAsset], now: Instant) -> BTreeSet<AssetKey> {
        if self.renewals_until > Some(now + RENEW_BURST * RENEW_PAUSE) {
            return BTreeSet::new();
        }

        let is_due = |asset: &&WatchedAsset| {
            let is_audited = self.assets[&asset.key].is_audited;
            asset
                .age
                .is_some_and(|age| age > RENEW_SECONDS || !is_audited)
        };
        let mut due: Vec<&WatchedAsset> = watched.iter().filter(is_due).collect();
        due.sort_by_key(|asset| Reverse(asset.age));
        let oldest = due.into_iter().take(ROUND_ASSETS_MAX);
        oldest.map(|asset| asset.key).collect()
    }

    /// Returns the members to include in a full audit of `asset`.
    ///
    /// Unreachable members are skipped during their back-off. If we have just published the asset,
    /// none are skipped, because they may be unable to fetch it unless we dial them.
    fn all_reachable(&self, asset: &WatchedAsset, now: Instant) -> Members {
        let is_new = asset.is_own && asset.age.is_none();
        let is_skipped = |peer: &PeerState| peer.is_unreachable() && peer.backoff.until > Some(now);
        let targets = asset.targets.iter().copied();
        targets
            .filter(|id| is_new || !self.peers.get(id).is_some_and(is_skipped))
            .collect()
    }

    /// Returns `(failures, members)`. `members` are those whose copy of `asset` needs an audit, and
    /// `failures` is the lowest failure count among their copies.
    fn unconfirmed(&mut self, asset: &WatchedAsset, now: Instant) -> (u32, Members) {
        let holders = self.holders(&asset.key);
        let is_complete = asset.stewards.iter().all(|id| holders.contains(id))
            && holders.len() >= asset.targets.len().min(STEWARDS);

        let mut failures = u32::MAX;
        let mut members = Members::new();
        for (id, replica) in &self.assets[&asset.key].replicas {
            let is_retry = replica.missing_since.is_some() || self.is_unreachable(id);
            if replica.is_confirmed || (is_retry && is_complete) {
                continue;
            }

            let peer_until = self.peers.get(id).and_then(|peer| peer.backoff.until);
            match peer_until.max(replica.backoff.until) {
                Some(at) if is_retry && at > now => {
                    self.retry_at = Some(self.retry_at.unwrap_or(at).min(at));
                }
                _ => {
                    members.insert(*id);
                    failures = failures.min(replica.backoff.failures);
                }
            }
        }
        (failures, members)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const GOOD: PublisherId = PublisherId::from_bytes([1; 32]);
    const LACKING: PublisherId = PublisherId::from_bytes([2; 32]);
    const DEAD: PublisherId = PublisherId::from_bytes([3; 32]);
    const MINUTE: Duration = Duration::from_secs(60);
    const HOUR: Duration = Duration::from_secs(60 * 60);

    /// Runs a `Schedule` in simulated time with three members.
    struct Auditor {
        schedule: Schedule,
        watched: Vec<WatchedAsset>,
        /// How each reachable member responds.
        responses: ChallengeResults,
        now: Instant,
    }

    impl Auditor {
        fn with_assets(count: usize) -> Self {
            let mut auditor = Self {
                schedule: Schedule::default(),
                watched: Vec::new(),
                responses: [(GOOD, true), (LACKING, false)].into(),
                now: Instant::now(),
            };
            auditor.schedule.set_connected([GOOD].into());
            for _ in 0..count {
                auditor.publish();
            }
            auditor
        }

        fn publish(&mut self) -> AssetKey {
            let key = (GOOD, Digest::of(&self.watched.len().to_be_bytes()));
            self.watched.push(WatchedAsset {
                key,
                is_own: true,
                targets: [GOOD, LACKING, DEAD].into(),
                stewards: vec![GOOD, LACKING, DEAD],
                holders: Members::new(),
                age: None,
            });
            key
        }

        /// Runs the schedule for `duration`. Returns the number of checks per member.
        fn run(&mut self, duration: Duration) -> [usize; 3] {
            let end = self.now + duration;
            let mut challenged = Vec::<PublisherId>::new();
            while self.now < end {
                let round = self.schedule.plan(&self.watched, self.now);
                let respond = |due: &DueAudit| {
                    let mut results = self.responses.clone();
                    results.retain(|id, _| due.members.contains(id));
                    results
                };
                let results: Vec<ChallengeResults> = round.iter().map(respond).collect();
                self.schedule.record(&round, &results, self.now);
                for due in &round {
                    challenged.extend(&due.members);
                    let asset = self.watched.iter_mut().find(|asset| asset.key == due.key);
                    let asset = asset.unwrap();
                    asset.holders = self.schedule.holders(&due.key);
                    asset.age = if due.is_full { Some(0) } else { asset.age };
                }
                self.now = if round.is_empty() {
                    self.schedule
                        .retry_at()
                        .unwrap_or(end)
                        .min(end)
                        .min(self.now + MINUTE)
                } else {
                    self.now + Duration::from_secs(3)
                };
            }
            [GOOD, LACKING, DEAD]
                .map(|id| challenged.iter().filter(|member| **member == id).count())
        }
    }

    #[test]
    fn verified_replicas_are_not_checked_again() {
        let [good, lacking, _] = Auditor::with_assets(20).run(HOUR);
        assert_eq!(good, 20);
        assert!(lacking > 20);
    }

    #[test]
    fn retry_rate_is_independent_of_asset_count() {
        for count in [ROUND_ASSETS_MAX, 200] {
            let mut auditor = Auditor::with_assets(count);
            auditor.run(2 * MINUTE);
            let [_, lacking, _] = auditor.run(2 * HOUR);
            assert!(lacking <= 7 * ROUND_ASSETS_MAX, "{lacking} challenges");
            assert_eq!(auditor.run(HOUR), [0, ROUND_ASSETS_MAX, 1]);
        }
    }

    #[test]
    fn new_asset_is_checked_immediately_despite_backoff() {
        let mut auditor = Auditor::with_assets(30);
        auditor.run(2 * HOUR);
        let key = auditor.publish();
        assert_eq!(auditor.run(Duration::from_secs(1))[2], 1);
        auditor.responses.insert(LACKING, true);
        auditor.run(RETRY_MIN);
        assert_eq!(auditor.schedule.holders(&key), [GOOD, LACKING].into());
    }

    #[test]
    fn copy_is_unknown_only_while_its_holder_does_not_answer() {
        let mut auditor = Auditor::with_assets(0);
        let key = auditor.publish();
        auditor.run(MINUTE);
        assert_eq!(auditor.schedule.unknown(&key), [DEAD].into());

        auditor.responses = [(GOOD, true), (DEAD, false)].into();
        auditor.run(HOUR);
        assert_eq!(auditor.schedule.unknown(&key), [LACKING].into());
    }

    #[test]
    fn new_connection_ends_backoff() {
        let mut auditor = Auditor::with_assets(30);
        auditor.run(2 * HOUR);
        auditor.responses.insert(DEAD, true);
        auditor.schedule.set_connected([GOOD, DEAD].into());
        assert_eq!(auditor.run(MINUTE)[2], 30);
    }

    #[test]
    fn daily_checks_are_rate_limited() {
        let mut auditor = Auditor::with_assets(200);
        auditor.run(2 * MINUTE);
        for asset in &mut auditor.watched {
            asset.age = Some(RENEW_SECONDS + 1);
        }
        assert_eq!(auditor.run(MINUTE)[0], 5 * ROUND_ASSETS_MAX);
        assert_eq!(auditor.run(2 * RENEW_PAUSE)[0], 2 * ROUND_ASSETS_MAX);
        assert_eq!(auditor.run(HOUR)[0], 200 - 7 * ROUND_ASSETS_MAX);
    }

    #[test]
    fn lost_copies_are_noticed_after_a_restart() {
        let mut auditor = Auditor::with_assets(1);
        auditor.run(MINUTE);
        auditor.schedule = Schedule::default();
        auditor.responses.clear();
        auditor.run(MINUTE);
        assert_eq!(auditor.watched[0].holders, Members::new());
    }

    #[test]
    fn faulty_peers_are_excluded_after_grace_period() {
        let mut auditor = Auditor::with_assets(0);
        let key = auditor.publish();
        for (duration, expected) in [
            (UNREACHABLE_GRACE, vec![]),
            (MISSING_FILES_GRACE - UNREACHABLE_GRACE, vec![DEAD]),
            (MISSING_FILES_GRACE, vec![LACKING, DEAD]),
        ] {
            auditor.run(duration);
            let excluded: Vec<_> = auditor.schedule.excluded(&key).into_iter().collect();
            assert_eq!(excluded, expected);
        }
        auditor.responses.extend([(LACKING, true), (DEAD, true)]);
        auditor.run(HOUR);
        assert_eq!(auditor.schedule.excluded(&key), Members::new());
        assert_eq!(auditor.schedule.retry_at(), None);
    }

    #[test]
    fn local_outage_is_not_blamed_on_peers() {
        let mut auditor = Auditor::with_assets(0);
        let key = auditor.publish();
        auditor.schedule.set_connected(Members::new());
        auditor.responses.clear();
        auditor.run(HOUR);
        auditor.schedule.set_connected([GOOD].into());
        auditor.run(UNREACHABLE_GRACE);
        assert_eq!(auditor.schedule.excluded(&key), Members::new());
    }
}
