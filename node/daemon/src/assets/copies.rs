//! Audits the copies of assets. Audits also help files reach their stewards.
//!
//! An audit requests a random chunk group from the stewards, the adopters and the publisher, and
//! verifies the responses. The stewards use the resulting connection to fetch missing files. This
//! lets files spread even from a holder that cannot be dialled. A steward that keeps failing is
//! replaced by the next county on the shortlist.
//!
//! A node *watches* an asset if it publishes or holds the files, or is on the asset's shortlist. It
//! audits these assets daily, and keeps no results for any other. Reading an entry never triggers
//! an audit, so peers cannot learn what users view.

mod schedule;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::ops::Range;
use std::time::Duration;

use futures::{StreamExt, stream};
use kreisnetz_address::Contact;
use kreisnetz_blobs::{Blob, Purpose};
use kreisnetz_entries::manifest::{Manifest, group_count};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::handle::Link;
use tokio::time::{Instant, sleep, timeout};

use self::schedule::{AssetKey, ChallengeResults, DueAudit, Members, Schedule, WatchedAsset};
use super::holders::Holder;
use super::retention::AssetCache;
use super::{Assets, session};
use kreisnetz_replica::derived::copies::{self, Audit, Audits};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::{StorageHandle, throttle};

/// Maximum pause between two audit rounds.
const ROUND_PAUSE_MAX: Duration = Duration::from_secs(60);
/// Maximum number of nodes audited concurrently.
const CONCURRENT_MAX: usize = 8;
/// Maximum number of adopters to audit per asset and round.
const ADOPTERS_MAX: usize = 8;
/// Timeout for auditing one peer or fetching one manifest.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(30);

/// The assets to audit in one round. The two vectors are parallel.
#[derive(Debug, Default)]
struct Round {
    assets: Vec<AssetFiles>,
    due: Vec<DueAudit>,
}

/// The published assets. If several entries of a publisher have the same files, they share one
/// audit.
type LiveAssets<'a> = BTreeMap<AssetKey, &'a AssetFiles>;

/// The task that checks whether other nodes still have their copies of assets.
#[derive(Debug, Default)]
struct Auditor {
    known: AssetCache,
    audits: BTreeMap<PublisherId, Audits>,
    /// The publishers with unsaved audit results.
    unsaved: BTreeSet<PublisherId>,
    schedule: Schedule,
    /// Whether the last round changed the set of excluded members for any asset. Other members keep
    /// the replicas in their place.
    has_substitutes: bool,
}

/// Periodically checks which nodes have a copy of each asset. Runs until the node stops.
pub(super) async fn run(assets: Assets) {
    let mut changes = assets.store_view.changes();
    let mut auditor = Auditor::default();

    sleep(assets.timing.audit_delay).await;
    loop {
        let connected = assets.connected_members().await;
        auditor.schedule.set_connected(connected);
        let planning = assets.clone();
        let start = Instant::now();
        let planned = spawn_blocking(move || (auditor.plan(&planning), auditor));
        let Ok((round, returned)) = planned.await else {
            return;
        };
        auditor = returned;
        let pause = throttle::pause_after(start.elapsed(), assets.timing.round_pause);

        let results = assets.challenge_all(&round).await;
        auditor.record(&assets, &round.due, &results);
        auditor.save(&assets.storage).await;

        if round.due.is_empty() && !auditor.has_substitutes {
            tokio::select! {
                changed = changes.changed() => if changed.is_err() { return },
                () = tokio::time::sleep_until(auditor.next_round()) => {}
            }
        }
        sleep(pause).await;
    }
}

impl Auditor {
    /// Plans the next audit round and replaces failing stewards. Blocking.
    fn plan(&mut self, assets: &Assets) -> Round {
        assets.refresh_cache(&mut self.known);
        self.load(assets);

        let held = assets.held_sets();
        let mut files: Vec<_> = self.known.values().flat_map(|(_, files)| files).collect();
        // Of several entries with the same files, the last is audited. It must be one that we hold.
        files.sort_by_cached_key(|asset| held.contains(&asset.id()));
        let live: LiveAssets<'_> = files
            .into_iter()
            .map(|asset| (asset.key(), asset))
            .collect();
        let watched = assets.watched_assets(&live, &held, &self.audits);

        let due = self.schedule.plan(&watched, Instant::now());
        self.has_substitutes = assets.replace_stewards(&self.schedule, &watched, &live);
        if self.has_substitutes {
            assets.needs_round.notify_one();
        }

        let round = Round {
            assets: due.iter().map(|due| live[&due.key].clone()).collect(),
            due,
        };
        self.forget_unwatched(&watched);
        round
    }

    /// Returns when the next round is due if nothing changes.
    fn next_round(&self) -> Instant {
        let latest = Instant::now() + ROUND_PAUSE_MAX;
        self.schedule.retry_at().map_or(latest, |at| at.min(latest))
    }

    /// Reads the saved results of the publishers that are new to this task.
    fn load(&mut self, assets: &Assets) {
        for (id, _) in self.known.iter().filter(|(_, (_, live))| !live.is_empty()) {
            let stored = || copies::read(&assets.store_view.reader, id);
            self.audits.entry(*id).or_insert_with(stored);
        }
    }

    /// Drops the results that no audit will renew, so that no query reports them.
    fn forget_unwatched(&mut self, watched: &[WatchedAsset]) {
        let watched: BTreeSet<AssetKey> = watched.iter().map(|asset| asset.key).collect();
        for (id, audits) in &mut self.audits {
            let before = audits.len();
            audits.retain(|digest, _| watched.contains(&(*id, *digest)));
            if audits.len() < before {
                self.unsaved.insert(*id);
            }
        }
    }

    fn record(&mut self, assets: &Assets, round: &[DueAudit], results: &[ChallengeResults]) {
        self.schedule.record(round, results, Instant::now());
        for due in round {
            let (publisher, digest) = due.key;
            let audits = self.audits.entry(publisher).or_default();
            let previous = audits.get(&digest);
            let holders = self.schedule.holders(&due.key);

            // The files that this node lacks may just have come within reach.
            let own = assets.store_view.membership().own;
            if !holders.contains(&own)
                && previous.is_some_and(|previous| !holders.is_subset(&previous.holders))
            {
                assets.needs_round.notify_one();
            }
            let mut audit = Audit::new(previous, holders, assets.clock.now());
            audit.unknown = self.schedule.unknown(&due.key);
            // A retry must not make the earlier confirmations look fresh.
            if !due.is_full
                && let Some(previous) = previous
            {
                audit.at = previous.at;
            }

            if previous != Some(&audit) {
                audits.insert(digest, audit);
                self.unsaved.insert(publisher);
            }
        }
    }

    async fn save(&mut self, storage: &StorageHandle) {
        for id in std::mem::take(&mut self.unsaved) {
            let bytes = self.audits.get(&id).map(copies::encode).unwrap_or_default();
            if let Err(failure) = storage.put_record(&copies::key(&id), bytes).await {
                tracing::warn!(event = "audit_not_stored", publisher = %id, %failure, "failed to store audit results");
                self.unsaved.insert(id);
            }
        }
    }
}

impl Assets {
    pub(crate) async fn connected_members(&self) -> Members {
        let reports = self.net.peers().await.unwrap_or_default();
        let connected: BTreeSet<_> = reports
            .into_iter()
            .filter(|report| matches!(report.link, Link::Connected { .. }))
            .map(|report| report.peer)
            .collect();

        let mut nodes = self.nodes();
        nodes.retain(|_, nodes| {
            nodes
                .iter()
                .any(|node| connected.contains(&node.contact.peer()))
        });
        nodes.into_keys().collect()
    }

    /// Returns the ids of the file sets that this node has published, or has received in full.
    fn held_sets(&self) -> BTreeSet<Digest> {
        let mut sets = self.store.kept();
        sets.retain(|_, kept| kept.valid == Some(true) || kept.retention.purpose == Purpose::Own);
        sets.into_keys().collect()
    }

    fn watched_assets(
        &self,
        live: &LiveAssets<'_>,
        held: &BTreeSet<Digest>,
        audits: &BTreeMap<PublisherId, Audits>,
    ) -> Vec<WatchedAsset> {
        let own = self.store_view.membership().own;
        self.update_candidates();
        let can_rank = !self.is_ranking_incomplete();

        let mut watched = Vec::new();
        for ((publisher, digest), asset) in live {
            let is_held = held.contains(&asset.id());
            let is_shortlisted = can_rank && self.stewardship().is_shortlisted(asset, own);
            if *publisher == own || is_held || is_shortlisted {
                let last_audit = audits.get(publisher).and_then(|all| all.get(digest));
                watched.push(self.watched_asset(asset, last_audit, is_held));
            }
        }
        watched
    }

    /// Excludes the members that keep failing from the stewards. Returns whether that changed
    /// anything.
    fn replace_stewards(
        &self,
        schedule: &Schedule,
        watched: &[WatchedAsset],
        live: &LiveAssets<'_>,
    ) -> bool {
        let own = self.store_view.membership().own;
        let mut has_changed = false;
        for WatchedAsset { key, .. } in watched {
            let mut excluded = schedule.excluded(key);
            excluded.remove(&own);
            has_changed |= self.stewardship().set_excluded(live[key], excluded);
        }
        has_changed
    }

    /// Determines who should have a copy of `asset`. This node is among them only if it `is_held`
    /// here.
    fn watched_asset(
        &self,
        asset: &AssetFiles,
        last: Option<&Audit>,
        is_held: bool,
    ) -> WatchedAsset {
        let derived = self.store_view.derived();
        let membership = self.store_view.membership();
        let now = self.clock.now();
        let is_live = |id: &PublisherId| {
            let known = derived.publisher(id);
            membership.is_member_or_own(id) && known.is_none_or(|known| !known.is_silent(now))
        };

        let mut stewardship = self.stewardship();
        let stewards = stewardship.stewards(asset);
        let adopters = self.adopters(asset).into_iter().filter(is_live);
        let holders = last.map(|audit| audit.holders.clone()).unwrap_or_default();
        let mut targets: Members = adopters
            .take(ADOPTERS_MAX)
            .chain(holders.iter().copied())
            .chain([asset.subject.0])
            .chain(stewardship.excluded(asset))
            .filter(is_live)
            .collect();
        targets.extend(&stewards);
        if is_held {
            targets.insert(membership.own);
        } else {
            targets.remove(&membership.own);
        }

        let stewards = stewards.into_iter().filter(|id| *id != membership.own);
        WatchedAsset {
            key: asset.key(),
            is_own: asset.subject.0 == membership.own,
            targets,
            stewards: stewards.collect(),
            holders,
            age: last.map(|audit| audit.age(now)),
        }
    }

    /// Asks the members in `round` to prove that they have their copies.
    async fn challenge_all(&self, round: &Round) -> Vec<ChallengeResults> {
        let mut outcomes = vec![ChallengeResults::new(); round.due.len()];
        if round.due.is_empty() {
            return outcomes;
        }

        let own = self.store_view.membership().own;
        let members = round.due.iter().flat_map(|due| &due.members);
        let nodes = self
            .reachable_nodes(members.copied().collect(), false)
            .await;
        let within_reach: Members = nodes
            .iter()
            .map(|node| node.publisher)
            .chain([own])
            .collect();

        // A sample may cost a download of the manifest. Most retries are for members that accept no
        // connections, and need none.
        let mut sampling = Vec::new();
        for (index, (due, asset)) in round.due.iter().zip(&round.assets).enumerate() {
            if !due.members.is_disjoint(&within_reach) {
                sampling.push(async move { (index, self.sample(asset).await) });
            }
        }
        let samples = futures::future::join_all(sampling).await;

        let mut challenges: BTreeMap<PublisherId, Vec<(usize, &Sample)>> = BTreeMap::new();
        for (index, sample) in &samples {
            for id in &round.due[*index].members {
                if *id == own {
                    outcomes[*index].insert(own, self.verify_local_copy(sample).await);
                } else {
                    challenges.entry(*id).or_default().push((*index, sample));
                }
            }
        }

        let mut probes = Vec::new();
        for Holder { publisher, contact } in &nodes {
            if let Some(challenges) = challenges.get(publisher) {
                probes.push(
                    async move { (*publisher, self.challenge_node(contact, challenges).await) },
                );
            }
        }

        // A member passes if any of its nodes does.
        let mut probes = stream::iter(probes).buffer_unordered(CONCURRENT_MAX);
        while let Some((id, results)) = probes.next().await {
            for (index, has_passed) in results {
                *outcomes[index].entry(id).or_default() |= has_passed;
            }
        }
        outcomes
    }

    async fn sample(&self, asset: &AssetFiles) -> Sample {
        let holders = self.likely_holders(asset).await;
        let found = timeout(RESPONSE_TIMEOUT, self.manifest(asset, holders)).await;
        let manifest = found
            .ok()
            .and_then(Result::ok)
            .flatten()
            .map(|(manifest, _)| manifest);
        Sample::new(asset.id(), manifest.as_ref())
    }

    /// Returns whether all files of the asset are stored locally and the sampled chunk is intact.
    async fn verify_local_copy(&self, sample: &Sample) -> bool {
        let assets = self.clone();
        let sample = sample.clone();
        let check = move || {
            let is_intact =
                |(blob, group): &(Blob, Range<u64>)| assets.store.slice(blob, group).is_ok();
            assets.is_stored(&sample.set) && sample.piece.as_ref().is_none_or(is_intact)
        };
        spawn_blocking(check).await.unwrap_or(false)
    }

    /// Asks one node to prove that it has the given assets. Returns each asset's index and result.
    /// The list is empty if the node is unreachable.
    async fn challenge_node(
        &self,
        node: &Contact,
        challenges: &[(usize, &Sample)],
    ) -> Vec<(usize, bool)> {
        let Some(mut stream) = session::open(self, node).await else {
            return Vec::new();
        };

        let mut results: Vec<_> = challenges
            .iter()
            .map(|(index, _)| (*index, false))
            .collect();
        let exchange = async {
            for ((_, sample), (_, has_passed)) in challenges.iter().zip(&mut results) {
                *has_passed = challenge(&mut stream, sample).await?;
            }
            Some(())
        };

        // Results collected before a timeout are kept.
        let _ = timeout(RESPONSE_TIMEOUT, exchange).await;
        results
    }
}

/// A random chunk of an asset, which a node must send to prove that it has a copy.
#[derive(Clone, Debug)]
pub(super) struct Sample {
    set: Digest,
    /// Number of files in the asset. `None` if the manifest is unavailable, in which case the audit
    /// fails for every node.
    files: Option<u64>,
    /// The file and the chunk group to request. `None` if the manifest is unavailable or all files
    /// are empty.
    piece: Option<(Blob, Range<u64>)>,
}

impl Sample {
    pub(super) fn new(set: Digest, manifest: Option<&Manifest>) -> Self {
        // The keys of `RandomState` come from the operating system, so peers cannot predict this.
        let random = RandomState::new().hash_one(set);
        Self {
            set,
            files: manifest.map(|manifest| manifest.files().len() as u64),
            piece: manifest.and_then(|manifest| random_group(manifest, random)),
        }
    }
}

/// Picks a chunk group uniformly at random from all files.
fn random_group(manifest: &Manifest, random: u64) -> Option<(Blob, Range<u64>)> {
    let blobs = manifest.files().iter().map(Blob::from);
    let blobs = blobs.filter(|blob| blob.size() > 0);
    let total: u64 = blobs.clone().map(|blob| group_count(blob.size())).sum();

    let mut group = random.checked_rem(total)?;
    for blob in blobs {
        let count = group_count(blob.size());
        if group < count {
            return Some((blob, group..group + 1));
        }
        group -= count;
    }
    None
}

/// Returns whether the peer can prove that it has an asset's files, or `None` if the stream fails.
pub(super) async fn challenge(stream: &mut session::FileStream, sample: &Sample) -> Option<bool> {
    let have = session::have(stream, sample.set).await?;
    if Some(have.files) != sample.files {
        return Some(false);
    }
    let Some((blob, groups)) = &sample.piece else {
        return Some(true);
    };

    session::request_slice(stream, sample.set, blob, groups)
        .await
        .ok()?;
    let slice = session::read_slice(stream, blob, groups, session::IDLE_TIMEOUT)
        .await
        .ok()?;
    Some(slice.is_some_and(|slice| blob.is_valid_slice(groups, &slice)))
}
