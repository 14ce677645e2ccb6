//! Audits the copies of assets. Audits also help files reach their stewards.
//!
//! An audit requests a random chunk group from the stewards, adopters and publisher, and verifies
//! it. The stewards use the resulting connection to fetch missing files, so files spread even from
//! a holder that cannot be dialled. A steward that keeps failing is replaced by the next county on
//! the shortlist.
//!
//! A node audits an asset daily if it stores the asset or is on its shortlist. All other assets are
//! audited at a slow, fixed rate. Reading an entry never triggers an audit, so peers cannot learn
//! what users view.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::time::Duration;

use futures::{AsyncReadExt, StreamExt, stream};
use kreisnetz_blobs::{Blob, Reason};
use kreisnetz_catalog::STEWARDS;
use kreisnetz_catalog::groups::{Groups, group_count};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::peer_address::Contact;
use kreisnetz_net::streams::SyncStream;
use kreisnetz_protocol::{TransferAnswer, TransferRequest};
use tokio::time::{Instant, sleep, timeout};

use super::housekeeping::Known;
use super::{Assets, session};
use kreisnetz_replica::derived::copies::{self, Audit, Audits};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::{StorageHandle, throttle};

/// Initial delay, to let the node connect and catch up.
const FIRST_AFTER: Duration = Duration::from_secs(15);
/// Minimum pause between two rounds.
const ROUND_PAUSE_MIN: Duration = Duration::from_secs(3);
/// Maximum pause between two rounds.
const ROUND_PAUSE_MAX: Duration = Duration::from_secs(60);
/// Maximum number of assets per round. Keeps a guest below the rate limit for `Have` and `Manifest`
/// requests.
const ROUND_ASSETS_MAX: usize = 12;
/// Minimum interval between audits of assets that this node neither stores nor is shortlisted for.
const OTHERS_EVERY: Duration = Duration::from_secs(5 * 60);
/// Maximum number of members challenged concurrently.
const CONCURRENT_MAX: usize = 8;
/// Maximum number of adopters challenged per audit.
const ADOPTERS_MAX: usize = 8;
/// Timeout for all challenges to one peer in a round, and for fetching one manifest.
const ANSWER_WITHIN: Duration = Duration::from_secs(30);
/// Initial back-off after an incomplete audit. Doubles up to [`RETRY_MAX`].
const RETRY_MIN: Duration = Duration::from_secs(5);
const RETRY_MAX: Duration = Duration::from_secs(60 * 60);
/// Audit interval for assets that this node stores or is shortlisted for.
const RENEW_SECONDS: u64 = 24 * 60 * 60;
const RENEW_OTHERS_SECONDS: u64 = 21 * RENEW_SECONDS;
/// Grace period before an unreachable steward is replaced. Long enough to cover a restart.
const UNREACHABLE_GRACE: Duration = Duration::from_secs(60);
/// Grace period before a reachable steward that lacks the files is replaced.
const LACKING_GRACE: Duration = Duration::from_secs(15 * 60);

/// An asset to audit and the members to challenge.
#[derive(Debug)]
struct Job {
    asset: AssetFiles,
    targets: BTreeSet<PublisherId>,
    stewards: Vec<PublisherId>,
}

/// Audit schedule of an asset that this node stores or is shortlisted for.
#[derive(Debug, Default)]
struct Progress {
    /// Members challenged since startup. An audit is due if a member to be challenged is not in
    /// this set.
    asked: BTreeSet<PublisherId>,
    failures: u32,
    retry_at: Option<Instant>,
    failing_since: BTreeMap<PublisherId, Instant>,
    passed_over: BTreeSet<PublisherId>,
}

impl Progress {
    /// Records an audit. `answers` maps each member that was reached to whether it passed.
    fn note(&mut self, job: &Job, answers: &BTreeMap<PublisherId, bool>, now: Instant) {
        let has_passed = |id: &PublisherId| answers.get(id) == Some(&true);
        self.asked.extend(&job.targets);
        for id in &job.targets {
            let grace = match answers.get(id) {
                Some(true) => {
                    self.failing_since.remove(id);
                    self.passed_over.remove(id);
                    continue;
                }
                Some(false) => LACKING_GRACE,
                None => UNREACHABLE_GRACE,
            };
            if now - *self.failing_since.entry(*id).or_insert(now) >= grace
                && self.passed_over.insert(*id)
                && job.stewards.contains(id)
            {
                // Reset the back-off for the substitute.
                self.failures = 0;
            }
        }
        let passed = answers.values().filter(|has_passed| **has_passed).count();
        let is_complete =
            job.stewards.iter().all(has_passed) && passed >= job.targets.len().min(STEWARDS);
        let pause = RETRY_MIN.saturating_mul(1 << self.failures.min(16));
        self.retry_at = (!is_complete).then(|| now + pause.min(RETRY_MAX));
        self.failures = if is_complete { 0 } else { self.failures + 1 };
    }

    /// Records an audit attempted while offline. It does not count against the stewards.
    fn note_offline(&mut self, job: &Job, now: Instant) {
        self.asked.extend(&job.targets);
        self.failing_since.clear();
        (self.failures, self.retry_at) = (0, Some(now + ROUND_PAUSE_MAX));
    }
}

/// State kept across audit rounds.
#[derive(Debug, Default)]
struct Auditor {
    known: Known,
    audits: BTreeMap<PublisherId, Audits>,
    /// Publishers with unsaved audit results.
    unsaved: BTreeSet<PublisherId>,
    progress: BTreeMap<(PublisherId, Digest), Progress>,
    others_at: Option<Instant>,
}

/// Runs until the node stops.
pub(super) async fn audit(assets: Assets) {
    let mut changes = assets.store_view.changes();
    let mut auditor = Auditor::default();
    sleep(FIRST_AFTER).await;
    loop {
        let (planning, began) = (assets.clone(), Instant::now());
        let planned = tokio::task::spawn_blocking(move || (auditor.plan(&planning), auditor));
        let Ok((jobs, returned)) = planned.await else {
            return;
        };
        auditor = returned;
        let rest = throttle::rest_after(began.elapsed(), ROUND_PAUSE_MIN);
        let answers = assets.challenge_all(&jobs).await;
        let is_online = assets.net.status().await.is_ok_and(|net| net.connected > 0);
        for (job, answers) in jobs.iter().zip(answers) {
            auditor.record(&assets, job, &answers, is_online);
        }
        auditor.save(&assets.storage).await;
        if jobs.is_empty() {
            let retries = auditor.progress.values().filter_map(|one| one.retry_at);
            let next = retries.fold(Instant::now() + ROUND_PAUSE_MAX, Instant::min);
            tokio::select! {
                changed = changes.changed() => if changed.is_err() { return },
                () = tokio::time::sleep_until(next) => {}
            }
        }
        sleep(rest).await;
    }
}

impl Auditor {
    /// Returns the audits that are due, our own assets first. Blocking.
    fn plan(&mut self, assets: &Assets) -> Vec<Job> {
        assets.learn(&mut self.known);
        self.forget_removed(assets);
        let (own, now) = (assets.store_view.membership().own, assets.clock.now());
        let (derived, kept) = (assets.store_view.derived(), assets.store.kept());
        assets.update_candidates();
        let (mut due, mut others, mut progress) = (Vec::new(), Vec::new(), BTreeMap::new());
        for asset in self.known.values().flat_map(|(_, assets)| assets) {
            let key = asset.key();
            let audit = self.audits.get(&key.0).and_then(|all| all.get(&key.1));
            let age = audit.map_or(u64::MAX, |audit| audit.age(now));
            let kept = kept.get(&key.1);
            if key.0 != own && kept.is_none() && !assets.stewardship().is_shortlisted(asset, own) {
                if age > RENEW_OTHERS_SECONDS {
                    let adopters = derived.ledger.of(&asset.subject).len();
                    others.push((Reverse((age, adopters)), asset, audit));
                }
                continue;
            }
            let state = self.progress.remove(&key).unwrap_or_default();
            let state: &Progress = progress.entry(key).or_insert(state);
            let is_held = kept.is_some_and(|kept| {
                kept.valid == Some(true) || kept.reasons.contains(&Reason::Own)
            });
            let job = assets.job(asset, audit, is_held);
            let is_retried = state.retry_at.is_some_and(|at| at <= Instant::now());
            if age > RENEW_SECONDS || is_retried || !job.targets.is_subset(&state.asked) {
                due.push((state.failures, key.0 != own, job));
            }
        }
        self.progress = progress;
        due.sort_by_key(|(failures, is_foreign, _)| (*failures, *is_foreign));
        let mut jobs: Vec<Job> = due.into_iter().map(|(.., job)| job).collect();
        jobs.truncate(ROUND_ASSETS_MAX);
        let is_turn = (self.others_at).is_none_or(|at| at.elapsed() >= OTHERS_EVERY);
        if is_turn && !others.is_empty() {
            self.others_at = Some(Instant::now());
            others.sort_by_key(|(order, ..)| *order);
            let chosen = others.into_iter().take(ROUND_ASSETS_MAX);
            jobs.extend(chosen.map(|(_, asset, audit)| assets.job(asset, audit, false)));
        }
        jobs
    }

    /// Loads stored audits, and drops those of assets that are no longer live.
    fn forget_removed(&mut self, assets: &Assets) {
        for (id, _) in self.known.iter().filter(|(_, (_, live))| !live.is_empty()) {
            let stored = || copies::read(&assets.store_view.reader, id);
            self.audits.entry(*id).or_insert_with(stored);
        }
        for (id, audits) in &mut self.audits {
            let live = self.known.get(id).into_iter().flat_map(|(_, live)| live);
            let live: BTreeSet<Digest> = live.map(|asset| asset.promised.digest).collect();
            let before = audits.len();
            audits.retain(|digest, _| live.contains(digest));
            self.unsaved.extend((audits.len() < before).then_some(*id));
        }
    }

    fn record(
        &mut self,
        assets: &Assets,
        job: &Job,
        answers: &BTreeMap<PublisherId, bool>,
        is_online: bool,
    ) {
        let (own, key) = (assets.store_view.membership().own, job.asset.key());
        if let Some(progress) = self.progress.get_mut(&key) {
            if is_online {
                progress.note(job, answers, Instant::now());
            } else {
                progress.note_offline(job, Instant::now());
            }
            let mut passed_over = progress.passed_over.clone();
            passed_over.remove(&own);
            if assets.stewardship().pass_over(&job.asset, passed_over) {
                assets.substituted.notify_one();
            }
        }
        let passed = answers.iter().filter(|(_, has_passed)| **has_passed);
        let holders = passed.map(|(id, _)| *id).collect();
        let audits = self.audits.entry(key.0).or_default();
        let audit = Audit::after(audits.get(&key.1), holders, assets.clock.now());
        audits.insert(key.1, audit);
        self.unsaved.insert(key.0);
    }

    async fn save(&mut self, storage: &StorageHandle) {
        for id in std::mem::take(&mut self.unsaved) {
            let bytes = self.audits.get(&id).map(copies::encode).unwrap_or_default();
            if let Err(failure) = storage.remember(&copies::key(&id), bytes).await {
                tracing::warn!(event = "audit_not_stored", publisher = %id, %failure, "the confirmed copies were not stored");
                self.unsaved.insert(id);
            }
        }
    }
}

impl Assets {
    fn job(&self, asset: &AssetFiles, last: Option<&Audit>, is_held: bool) -> Job {
        let (derived, membership) = (self.store_view.derived(), self.store_view.membership());
        let now = self.clock.now();
        let is_live = |id: &PublisherId| {
            let known = derived.publisher(id);
            membership.is_searched(id) && known.is_none_or(|known| !known.is_silent(now))
        };
        let mut stewardship = self.stewardship();
        let stewards = stewardship.stewards(asset);
        let adopters = self.adopters(asset).into_iter().filter(is_live);
        let holders = last.into_iter().flat_map(|audit| &audit.holders).copied();
        let mut targets: BTreeSet<PublisherId> = adopters
            .take(ADOPTERS_MAX)
            .chain(holders)
            .chain([asset.subject.0])
            .chain(stewardship.passed_over(asset))
            .filter(is_live)
            .chain(stewards.iter().copied())
            .filter(|id| *id != membership.own)
            .collect();
        targets.extend(is_held.then_some(membership.own));
        let stewards = stewards.into_iter().filter(|id| *id != membership.own);
        Job {
            asset: asset.clone(),
            targets,
            stewards: stewards.collect(),
        }
    }

    /// Runs the jobs. Returns one map per job, from each member reached to whether it passed.
    async fn challenge_all(&self, jobs: &[Job]) -> Vec<BTreeMap<PublisherId, bool>> {
        let mut answers = vec![BTreeMap::new(); jobs.len()];
        if jobs.is_empty() {
            return answers;
        }
        let finding = jobs.iter().map(|job| self.sample(&job.asset));
        let samples = futures::future::join_all(finding).await;
        let mut asks: BTreeMap<PublisherId, Vec<(usize, &Sample)>> = BTreeMap::new();
        let own = self.store_view.membership().own;
        for (index, (job, sample)) in jobs.iter().zip(&samples).enumerate() {
            for id in &job.targets {
                if *id == own {
                    answers[index].insert(own, self.holds(sample).await);
                } else {
                    asks.entry(*id).or_default().push((index, sample));
                }
            }
        }
        let nodes = self.nodes();
        let mut visits = Vec::new();
        for (id, asks) in &asks {
            for node in nodes.get(id).into_iter().flatten() {
                visits.push(async move { (*id, self.visit(&node.contact, asks).await) });
            }
        }
        let mut visits = stream::iter(visits).buffer_unordered(CONCURRENT_MAX);
        while let Some((id, results)) = visits.next().await {
            for (index, has_passed) in results {
                *answers[index].entry(id).or_default() |= has_passed;
            }
        }
        answers
    }

    async fn sample(&self, asset: &AssetFiles) -> Sample {
        let holders = self.holders_in_reach(asset).await;
        let found = timeout(ANSWER_WITHIN, self.manifest(asset, &holders)).await;
        let manifest = found
            .ok()
            .and_then(Result::ok)
            .map(|(manifest, _)| manifest);
        let digest = asset.promised.digest;
        // The keys of `RandomState` come from the operating system, so peers cannot predict this.
        let random = RandomState::new().hash_one(digest);
        Sample {
            digest,
            files: manifest.as_ref().map(|found| found.files().len() as u64),
            piece: manifest.and_then(|manifest| piece(&manifest, random)),
        }
    }

    /// Verifies the local copy.
    async fn holds(&self, sample: &Sample) -> bool {
        let (assets, sample) = (self.clone(), sample.clone());
        let check = move || {
            let is_intact =
                |(blob, group): &(Blob, Groups)| assets.store.slice(blob, group).is_ok();
            assets.is_here(&sample.digest) && sample.piece.as_ref().is_none_or(is_intact)
        };
        tokio::task::spawn_blocking(check).await.unwrap_or(false)
    }

    /// Challenges one node. Returns one result per job, or an empty list if the node is
    /// unreachable.
    async fn visit(&self, node: &Contact, asks: &[(usize, &Sample)]) -> Vec<(usize, bool)> {
        let Some(mut stream) = session::open(&self.net, node).await else {
            return Vec::new();
        };
        let mut results: Vec<_> = asks.iter().map(|(index, _)| (*index, false)).collect();
        let asking = async {
            for ((_, sample), (_, has_passed)) in asks.iter().zip(&mut results) {
                *has_passed = challenge(&mut stream, sample).await?;
            }
            Some(())
        };
        // Results collected before a timeout are kept.
        let _ = timeout(ANSWER_WITHIN, asking).await;
        results
    }
}

/// The challenge that the holders of an asset must pass.
#[derive(Clone, Debug)]
struct Sample {
    digest: Digest,
    /// Number of files. `None` if the manifest is unavailable, in which case verification is
    /// impossible.
    files: Option<u64>,
    /// `None` if all files are empty.
    piece: Option<(Blob, Groups)>,
}

/// Picks a chunk group uniformly at random from all files.
fn piece(manifest: &Manifest, random: u64) -> Option<(Blob, Groups)> {
    let blobs = manifest.files().iter().map(Blob::from);
    let mut blobs = blobs.filter(|blob| blob.size() > 0);
    let total: u64 = blobs.clone().map(|blob| group_count(blob.size())).sum();
    let mut group = random.checked_rem(total)?;
    let blob = blobs.find(|blob| {
        let rest = group.checked_sub(group_count(blob.size()));
        group = rest.unwrap_or(group);
        rest.is_none()
    })?;
    Some((blob, std::iter::once(group..group + 1).collect()))
}

/// Returns whether the peer holds the files, or `None` if the stream is unusable.
async fn challenge(stream: &mut SyncStream, sample: &Sample) -> Option<bool> {
    let digest = sample.digest;
    let TransferAnswer::Have(have) =
        session::ask(stream, &TransferRequest::Have { digest }).await?
    else {
        return None;
    };
    if Some(have.whole.count()) != sample.files {
        return Some(false);
    }
    let Some((blob, groups)) = &sample.piece else {
        return Some(true);
    };
    let request = TransferRequest::Groups {
        root: *blob.root(),
        size: blob.size(),
        groups: groups.clone(),
    };
    match session::ask(stream, &request).await? {
        TransferAnswer::Follows(bytes) if bytes == blob.slice_bytes(groups) => {
            let mut slice = vec![0; usize::try_from(bytes).ok()?];
            stream.read_exact(&mut slice).await.ok()?;
            Some(blob.verifies(groups, &slice))
        }
        TransferAnswer::Absent => Some(false),
        _ => None,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_blobs::Promised;

    use super::*;

    #[test]
    fn replaces_failing_stewards_after_grace() {
        let [good, lacking, dead] = [1, 2, 3].map(|byte| PublisherId::from_bytes([byte; 32]));
        let promised = Promised {
            digest: Digest::of(b"manifest"),
            bytes: 1,
            files: 1,
        };
        let job = Job {
            asset: AssetFiles {
                subject: (good, "kuubu".parse().unwrap()),
                promised,
            },
            targets: [good, lacking, dead].into(),
            stewards: vec![good, lacking, dead],
        };
        let (mut progress, start) = (Progress::default(), Instant::now());
        let answers = [(good, true), (lacking, false)].into();
        for (after, passed_over) in [
            (Duration::ZERO, vec![]),
            (UNREACHABLE_GRACE, vec![dead]),
            (LACKING_GRACE, vec![lacking, dead]),
        ] {
            progress.note(&job, &answers, start + after);
            assert_eq!(Vec::from_iter(progress.passed_over.clone()), passed_over);
            assert!(progress.retry_at.is_some());
        }
        let all = job.targets.iter().map(|id| (*id, true)).collect();
        progress.note(&job, &all, start + LACKING_GRACE);
        assert!(progress.passed_over.is_empty() && progress.retry_at.is_none());
    }
}
