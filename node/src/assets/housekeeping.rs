//! Fetches the files that this node should keep and removes those it no longer needs.
//!
//! A file is kept if this county published or adopted the asset, or if it is a current or former
//! steward of the asset. The check runs after changes, but at most once every few seconds. A slow
//! check runs even less often. The node does not fetch or serve files if their entry is invalid, or
//! if their publisher is blocked or not admitted.
//!
//! None of our own files are deleted while a foreign head is unacknowledged. A foreign head is a
//! head in our name that this machine did not sign. The files are needed if `recover` restores the
//! earlier catalog, and for entries that lost a merge.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{RetainedAsset, RetentionReason};
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_entries::entry::{Entry, SanitisedEntry, Status};
use kreisnetz_entries::schema::{self, Schema};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::handle::{Link, NetworkEvent};
use kreisnetz_net::translate::Direction;
use tokio::runtime::Handle;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, watch};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::Assets;
use super::erasure::entry_of;
use super::fetch::{FileSelection, collect_garbage};
use super::withheld::Withheld;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Derived, MembershipView, Subject};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::files::sightings::{Sighting, record, unconfirmed};
use kreisnetz_replica::storage::throttle;

/// Maximum interval between rounds, so that failed fetches are retried.
const ROUND_INTERVAL_MAX: Duration = Duration::from_secs(120);
/// Maximum number of failed downloads retried in an idle round.
const IDLE_RETRIES_MAX: usize = 12;
/// Maximum back-off for retrying failed downloads, in idle rounds.
const IDLE_BACKOFF_MAX: u64 = 8;
/// Maximum number of rounds between two garbage collections.
const GC_EVERY_ROUNDS: u64 = 30;
/// Maximum time spent on one publisher per round.
const PUBLISHER_TIMEOUT: Duration = Duration::from_secs(120);

/// Cache of each member's assets, with the head that they were read from.
pub(super) type AssetCache = BTreeMap<PublisherId, (Rank, Vec<AssetFiles>)>;

/// The members with an inbound connection to this node, and their heads.
///
/// Their files are fetched first, because we may be unable to dial these members later.
type Callers = BTreeMap<PublisherId, Option<Rank>>;

/// State kept across housekeeping rounds.
#[derive(Debug, Default)]
pub(super) struct State {
    known: AssetCache,
    /// Manifests that had a checksum mismatch. Their files have already been deleted.
    rejected: BTreeSet<Digest>,
}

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
pub(super) async fn run(assets: Assets, is_steward: bool, stop: CancellationToken) {
    let mut changes = assets.store_view.changes();
    let mut fork_changes = assets.store_view.fork_changes();
    let mut state = State::default();
    let mut retries = Retries::default();
    for round_number in 0_u64.. {
        let Ok(mut events) = assets.net.events() else {
            return;
        };
        let mut memberships = assets.store_view.membership_changes();
        let membership = memberships.borrow_and_update().clone();
        let mut catalogs = assets.store_view.changes();
        let before = catalogs.borrow_and_update().clone();
        let callers = assets.callers().await;
        let (planner, start) = (assets.clone(), Instant::now());
        let planned = tokio::task::spawn_blocking(move || {
            let missing = planner.plan_round(
                &mut state,
                is_steward,
                round_number.is_multiple_of(GC_EVERY_ROUNDS),
            );
            (state, missing)
        });
        let Ok((returned, missing)) = planned.await else {
            return;
        };
        state = returned;
        let pause = throttle::pause_after(start.elapsed(), assets.timing.round_pause);
        let due = retries.due(&missing);
        let round = async {
            if assets.fetch_all(due, round_number, &callers).await {
                tokio::select! {
                    () = inbound_connection(&mut events), if !missing.is_empty() => {}
                    () = assets.substituted.notified() => {}
                    Ok(()) = changes.changed() => {}
                    Ok(()) = fork_changes.changed() => {}
                    () = assets.rejected.notified() => {}
                    () = sleep(ROUND_INTERVAL_MAX) => retries.is_idle = true,
                }
            }
            sleep(pause).await;
        };
        // Blocking a publisher takes effect immediately, even during a fetch. A new member
        // waits for the next round, unless its catalog was already stored when this round began.
        let has_changed = |now: &Arc<MembershipView>| {
            let mut stored = before
                .publishers
                .keys()
                .filter(|id| before.head(id).is_some());
            !now.only_adds_members(&membership)
                || stored.any(|id| now.is_member_or_own(id) != membership.is_member_or_own(id))
        };
        // A recovery also interrupts the round, but only after a delay. Otherwise a member could
        // starve fetches by constantly starting new epochs.
        let recovery = async {
            sleep(pause).await;
            let changed = catalogs.wait_for(|now| has_new_epoch(&before, now));
            changed.await.is_ok()
        };
        tokio::select! {
            () = stop.cancelled() => return,
            true = recovery => {}
            () = async { sleep(pause).await; assets.blocked.notified().await } => {}
            is_closed = async { memberships.wait_for(has_changed).await.is_err() } => if is_closed { return },
            () = round => {}
        }
    }
}

fn has_new_epoch(before: &Derived, now: &Derived) -> bool {
    before.publishers.keys().any(|id| {
        let heads = before.head(id).zip(now.head(id));
        heads.is_some_and(|(before, now)| now.epoch > before.epoch)
    })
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
    /// Deletes the files that are no longer needed.
    pub(crate) async fn tidy(&self, is_steward: bool) {
        let assets = self.clone();
        let round = tokio::task::spawn_blocking(move || {
            let state = assets.rounds.lock();
            let mut state = state.unwrap_or_else(std::sync::PoisonError::into_inner);
            assets.plan_round(&mut state, is_steward, true);
        });
        if let Err(error) = round.await {
            tracing::error!(%error, "housekeeping failed");
        }
    }

    /// Deletes unneeded files and returns the assets to fetch.
    fn plan_round(
        &self,
        state: &mut State,
        is_steward: bool,
        is_gc_due: bool,
    ) -> Vec<(AssetFiles, RetentionReason)> {
        let State { known, rejected } = state;
        // Read the stored manifests before the catalogs, so that no manifest is newer than the
        // catalogs.
        let kept = self.store.retained();
        let epochs_before = known
            .iter()
            .map(|(id, (rank, _))| (*id, rank.epoch))
            .collect();
        self.refresh_cache(known);
        // Read the alarm after the catalogs. A foreign head is stored together with its alarm, so
        // we cannot see the head and miss the alarm.
        let trusted = self.trusted_manifests().unwrap_or_else(|failure| {
            tracing::warn!(%failure, "the trusted catalog could not be read");
            Some(BTreeSet::new())
        });
        let (derived, membership) = (self.store_view.derived(), self.store_view.membership());
        let own = membership.own;
        self.update_candidates();
        let accepts_new_duties = !self.is_ranking_incomplete();
        let mut spare = Vec::new();
        let mut wanted: BTreeMap<Digest, BTreeSet<RetentionReason>> = BTreeMap::new();
        let mut missing = Vec::new();
        for asset in known.values().flat_map(|(_, assets)| assets) {
            let digest = asset.summary.digest;
            let was_steward = (kept.get(&digest))
                .is_some_and(|kept| kept.reasons.contains(&RetentionReason::Stewarded));
            let reason = if asset.subject.0 != own {
                let mut stewardship = self.stewardship();
                let is_chosen = is_steward
                    && (was_steward || accepts_new_duties)
                    && stewardship.is_shortlisted(asset, own)
                    && stewardship.stewards(asset).contains(&own);
                is_chosen.then_some(RetentionReason::Stewarded)
            } else if trusted
                .as_ref()
                .is_none_or(|trusted| trusted.contains(&digest))
            {
                Some(RetentionReason::Own)
            } else {
                // The asset may have been published with a stolen key, so the quota applies.
                Some(RetentionReason::Stewarded)
            };
            wanted.entry(digest).or_default().extend(reason);
            missing.extend(reason.map(|reason| (asset.clone(), reason)));
            if reason.is_none() && was_steward {
                let known = derived.publisher(&asset.subject.0);
                let is_silent = known.is_some_and(|known| known.is_silent(self.clock.now()));
                spare.push((is_silent, digest));
            }
        }
        // Another entry may reference the same files.
        spare.retain(|(_, digest)| wanted.get(digest).is_none_or(BTreeSet::is_empty));
        for (_, digest) in &spare {
            wanted
                .entry(*digest)
                .or_default()
                .insert(RetentionReason::Stewarded);
        }
        self.spare.set(spare);
        if let Err(error) = self.spare.make_space(&self.store, 0) {
            tracing::debug!(%error, "failed to free the disk reserve");
        }
        let live: BTreeSet<Digest> = wanted.keys().copied().collect();
        let mut offered = live.clone();
        let mut adopted = Vec::new();
        let (readable, unreadable) = self.adopted_assets();
        // A restore or a lapsed publisher can remove the adopted version from the store. Its files
        // may be the last copy of that version.
        for (digest, kept) in &kept {
            if kept.reasons.contains(&RetentionReason::Adopted)
                && entry_of(kept).is_some_and(|entry| unreadable.contains(&entry))
                && !self.record_erasure(digest, kept)
            {
                wanted
                    .entry(*digest)
                    .or_default()
                    .insert(RetentionReason::Adopted);
            }
        }
        for (asset, is_public) in readable {
            let digest = asset.summary.digest;
            wanted
                .entry(digest)
                .or_default()
                .insert(RetentionReason::Adopted);
            // Any peer can ask which files a node has. To hide a private version, the node serves
            // only the current files, and keeps those even if it runs an older version.
            if is_public {
                offered.extend(
                    membership
                        .is_member_or_own(&asset.subject.0)
                        .then_some(digest),
                );
            } else if is_steward
                && kept.contains_key(&digest)
                && let Some((_, assets)) = known.get(&asset.subject.0)
                && let Some(current) = assets.iter().find(|it| it.subject == asset.subject)
                && current.summary.digest != digest
            {
                let reasons = wanted.entry(current.summary.digest).or_default();
                if reasons.is_empty() {
                    missing.push((current.clone(), RetentionReason::Adopted));
                }
                reasons.insert(RetentionReason::Adopted);
            }
            adopted.push(asset);
        }
        if let Some(trusted) = &trusted {
            let held = kept.iter().filter(|(digest, kept)| {
                kept.reasons.contains(&RetentionReason::Own) || trusted.contains(digest)
            });
            for (digest, _) in held {
                wanted
                    .entry(*digest)
                    .or_default()
                    .insert(RetentionReason::Own);
            }
        }
        let suspect = self
            .record_sightings(known, &epochs_before, &kept, &adopted)
            .and_then(|()| unconfirmed(&self.store_view.reader, &derived))
            .map(|found| BTreeSet::from_iter(found.iter().map(|sighting| sighting.manifest)))
            .unwrap_or_else(|failure| {
                tracing::warn!(%failure, "only the files of current entries are served");
                kept.keys().copied().collect()
            });
        let withheld = kept.iter().filter(|(digest, kept)| {
            // Our own files are stored before their entry is signed.
            let is_new = kept.publisher == own && kept.retired.is_none() && !kept.is_erased;
            let is_offered = is_new || offered.contains(digest);
            !is_offered || (suspect.contains(digest) && !live.contains(digest))
        });
        let withheld = Withheld::new(&self.store, withheld.map(|(digest, _)| *digest).collect());
        self.withheld.send_replace(Some(Arc::new(withheld)));
        let invalid = kept.iter().filter(|(_, kept)| kept.valid == Some(false));
        let before = std::mem::replace(rejected, invalid.map(|(digest, _)| *digest).collect());
        let referenced = known.values().flat_map(|(_, assets)| assets);
        let is_discarded = self.reconcile(&kept, referenced.chain(&adopted), &wanted);
        if self.update_reasons(&wanted) || is_discarded || is_gc_due || *rejected != before {
            collect_garbage(&self.store);
        }
        missing.retain(|(asset, reason)| {
            let digest = &asset.summary.digest;
            match self.store.is_valid(digest) {
                Some(false) => false,
                None if *reason != RetentionReason::Own => true,
                _ => !self.is_stored(digest),
            }
        });
        missing
    }

    /// Returns the manifest digests in the trusted copy of our catalog. That copy omits the changes
    /// that another machine signed with our key.
    ///
    /// Returns `None` if there are no such changes, or if the operator has acknowledged them.
    fn trusted_manifests(&self) -> Result<Option<BTreeSet<Digest>>, Failure> {
        let reader = &self.store_view.reader;
        let Some(leaves) = reader.trusted_leaves().map_err(read_failure)? else {
            return Ok(None);
        };
        let assets = leaves.iter().filter(|leaf| may_have_files(leaf.kind()));
        let manifests = assets.filter_map(|leaf| {
            let entry = Entry::parse(&reader.entry(&leaf.entry()?.0).ok()??).ok()?;
            Some(entry.manifest()?.digest())
        });
        Ok(Some(manifests.collect()))
    }

    /// Records under which key epoch each manifest in use was seen. This call blocks.
    ///
    /// If a publisher's signing key turns out to be stolen, these records show which files are
    /// suspect.
    fn record_sightings(
        &self,
        known: &AssetCache,
        epochs_before: &BTreeMap<PublisherId, u64>,
        kept: &BTreeMap<Digest, RetainedAsset>,
        adopted: &[AssetFiles],
    ) -> Result<(), Failure> {
        let derived = self.store_view.derived();
        let is_used = |kept: &RetainedAsset| {
            kept.reasons
                .iter()
                .any(|reason| *reason != RetentionReason::Stewarded)
        };
        let used: BTreeSet<Digest> = kept
            .iter()
            .filter_map(|(digest, kept)| is_used(kept).then_some(*digest))
            .chain(adopted.iter().map(|asset| asset.summary.digest))
            .collect();
        Handle::current().block_on(self.sightings.update(|table| {
            table.retain(|_, sighting| sighting.is_fetched || used.contains(&sighting.manifest));
            for asset in adopted {
                // The adoption may predate a recovery seen in this round, so prefer the earlier
                // epoch.
                let publisher = &asset.subject.0;
                let epoch = epochs_before.get(publisher).copied();
                if let Some(epoch) = epoch.or_else(|| Some(derived.head(publisher)?.epoch)) {
                    let sighting = Sighting::new(asset, epoch);
                    table.entry(sighting.key()).or_insert(sighting);
                }
            }
            for (rank, assets) in known.values() {
                for asset in assets {
                    let digest = asset.summary.digest;
                    if used.contains(&digest) || table.contains_key(&(asset.subject.0, digest)) {
                        record(table, Sighting::new(asset, rank.epoch));
                    }
                }
            }
        }))
    }

    /// Updates `known` with the assets of the publishers whose catalog has changed.
    pub(super) fn refresh_cache(&self, known: &mut AssetCache) {
        let (derived, membership) = (self.store_view.derived(), self.store_view.membership());
        known
            .retain(|id, _| derived.publishers.contains_key(id) && membership.is_member_or_own(id));
        for (id, publisher) in &derived.publishers {
            let Some(head) = publisher.head.as_ref().map(Ranked::rank) else {
                continue;
            };
            if !membership.is_member_or_own(id)
                || known.get(id).is_some_and(|(held, _)| *held == head)
            {
                continue;
            }
            match self.assets_of(id) {
                Some(assets) => drop(known.insert(*id, (head, assets))),
                None => {
                    tracing::warn!(publisher = %id, "the assets of a publisher could not be read")
                }
            }
        }
        // The charter can block an entry without a change of head.
        for (_, assets) in known.values_mut() {
            assets.retain(|asset| !membership.blocks(&asset.subject));
        }
    }

    /// Returns a publisher's assets that have files. Skips invalid entries unless they are our own.
    pub(super) fn assets_of(&self, publisher: &PublisherId) -> Option<Vec<AssetFiles>> {
        let reader = &self.store_view.reader;
        let writer = self.store_view.derived().publisher(publisher)?.writer();
        let is_own = *publisher == self.store_view.membership().own;
        let leaves = reader.leaves(publisher).ok()?;
        let assets = leaves
            .iter()
            .filter(|leaf| may_have_files(leaf.kind()))
            .filter_map(|leaf| {
                let entry = Entry::parse(&reader.entry(&leaf.entry()?.0).ok()??).ok()?;
                let SanitisedEntry { entry, status } = entry.read(&writer);
                let files = AssetFiles::from_entry(*publisher, &entry)?;
                // Stewards are chosen regardless of software version, so they also keep files of
                // entries they cannot interpret.
                let is_valid = is_own || !matches!(status, Status::Invalid(_));
                is_valid.then_some(files)
            });
        Some(assets.collect())
    }

    /// Returns the assets that we have adopted, each with `true` if our adoption publicly pins its
    /// version. Also returns the adopted entries whose version is not stored.
    fn adopted_assets(&self) -> (Vec<(AssetFiles, bool)>, BTreeSet<Subject>) {
        let (derived, own) = (self.store_view.derived(), self.store_view.membership().own);
        let live = derived
            .adoptions
            .by_adopter(own)
            .filter(|(_, adoption)| adoption.stage != "ended");
        let read =
            |digest: Digest| Entry::parse(&self.store_view.reader.entry(&digest).ok()??).ok();
        let (mut readable, mut unreadable) = (Vec::new(), BTreeSet::new());
        for (_, adoption) in live {
            if let Some(entry) = derived.versions.digest(adoption).and_then(read) {
                let files = AssetFiles::from_entry(adoption.target.0, &entry);
                readable.extend(files.map(|files| (files, adoption.pin.is_some())));
            } else {
                unreadable.insert(adoption.target.clone());
            }
        }
        (readable, unreadable)
    }

    /// Updates each manifest's retention reasons to match `wanted`, leaving user-requested reasons
    /// unchanged. Returns whether any reason was removed.
    fn update_reasons(&self, wanted: &BTreeMap<Digest, BTreeSet<RetentionReason>>) -> bool {
        let mut is_released = false;
        for (digest, kept) in self.store.retained() {
            let wanted = wanted.get(&digest).cloned().unwrap_or_default();
            for reason in [
                RetentionReason::Own,
                RetentionReason::Adopted,
                RetentionReason::Stewarded,
            ] {
                let result = match (wanted.contains(&reason), kept.reasons.contains(&reason)) {
                    (true, false) if kept.valid != Some(false) => {
                        match self.store.manifest(&digest) {
                            Ok(Some(manifest)) => self
                                .store
                                .retain(kept.publisher, &manifest, reason)
                                .map_err(|error| error.to_string()),
                            Ok(None) => Err("the manifest is corrupt".to_owned()),
                            Err(error) => Err(error.to_string()),
                        }
                    }
                    // The entry may return, and its files are then a spare copy again.
                    (false, true)
                        if reason == RetentionReason::Stewarded && kept.retired.is_some() =>
                    {
                        Ok(())
                    }
                    (false, true) => {
                        is_released = true;
                        self.store
                            .release(&digest, reason)
                            .map_err(|error| error.to_string())
                    }
                    _ => Ok(()),
                };
                if let Err(error) = result {
                    tracing::warn!(manifest = %digest, %error, "failed to update retention reasons");
                }
            }
        }
        is_released
    }

    pub(super) fn is_stored(&self, digest: &Digest) -> bool {
        let Ok(Some(manifest)) = self.store.manifest(digest) else {
            return false;
        };
        manifest
            .files()
            .iter()
            .all(|file| self.store.is_complete(&file.into()))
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

    /// Downloads the missing assets, one publisher at a time. Returns `false` if work remains.
    async fn fetch_all(
        &self,
        missing: &[(AssetFiles, RetentionReason)],
        round: u64,
        callers: &Callers,
    ) -> bool {
        // Rotate the order each round, so that a slow publisher or asset does not starve the rest.
        let turn = usize::try_from(round).unwrap_or_default();
        let (mut first, mut others): (Vec<_>, Vec<_>) = missing
            .chunk_by(|(a, _), (b, _)| a.subject.0 == b.subject.0)
            .partition(|assets| callers.contains_key(&assets[0].0.subject.0));
        for publishers in [&mut first, &mut others] {
            let start = turn.checked_rem(publishers.len()).unwrap_or_default();
            publishers.rotate_left(start);
        }
        let (mut is_done, started) = (true, Instant::now());
        for (position, assets) in first.iter().chain(&others).enumerate() {
            // At least one of the others gets its turn, so that callers cannot starve them.
            if position > first.len() && started.elapsed() > self.timing.round_pause {
                let now = self.callers().await;
                if now.iter().any(|(id, rank)| callers.get(id) != Some(rank)) {
                    return false;
                }
            }
            let (back, front) = assets.split_at(turn % assets.len());
            is_done &= timeout(PUBLISHER_TIMEOUT, self.fetch_each(front.iter().chain(back)))
                .await
                .is_ok();
        }
        is_done
    }

    async fn fetch_each(&self, assets: impl Iterator<Item = &(AssetFiles, RetentionReason)>) {
        for (asset, reason) in assets {
            let (progress, _) = watch::channel(FetchProgress::default());
            let slug = &asset.subject.1;
            match self
                .fetch(asset, &FileSelection::All, *reason, &progress)
                .await
            {
                Ok(fetched) => {
                    tracing::info!(event = "files_kept", %slug, ?reason, bytes = fetched.fetched, "fetched files to retain")
                }
                Err(failure) if failure.code() == ErrorCode::NoHolder => {
                    tracing::debug!(%slug, "no holder yet")
                }
                Err(failure) => {
                    tracing::info!(event = "files_not_kept", %slug, ?reason, %failure, "failed to fetch files; will retry")
                }
            }
        }
    }
}

fn may_have_files(kind: &str) -> bool {
    schema::by_name(kind).is_none_or(Schema::has_files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn idle_node_retries_all_downloads_in_batches() {
        let (mut retries, missing) = (Retries::default(), Vec::from_iter(0..60));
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
