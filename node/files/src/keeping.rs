//! Carries out what the [policy](crate::retention) decides: hides and deletes file sets, and finds
//! those that are to be fetched.

mod facts;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::PoisonError;
use std::sync::atomic::Ordering;
use std::time::Duration;

use facts::OwnAdoptions;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Kept, Purpose, Retention};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_query::FilesStatus;
use kreisnetz_replica::files::{AssetFiles, Demand};
use kreisnetz_replica::storage::throttle;
use tokio::time::{Instant, sleep};

use super::Assets;
use super::listed::ListedSets;
use super::retention::{self, ForeignSet, Held, Listing, Policy, Settings};

/// Minimum time between two checks for erased entries.
const PAUSE_MIN: Duration = Duration::from_millis(50);

/// What is read from the catalogs once per round.
struct Round {
    policy: Policy,
    listings: BTreeMap<Digest, Listing>,
    adoptions: OwnAdoptions,
}

/// Stops serving files as soon as their entry is erased or blocked, or their publisher is blocked.
pub(super) async fn hide_removed(assets: Assets) {
    let mut changes = assets.store_view.changes();
    loop {
        let checking = assets.clone();
        let start = Instant::now();
        let hidden = spawn_blocking(move || checking.hide()).await;
        if hidden.is_err() {
            return;
        }

        sleep(throttle::pause_after(start.elapsed(), PAUSE_MIN)).await;
        tokio::select! {
            Ok(()) = changes.changed() => {}
            else => return,
        }
    }
}

impl Assets {
    /// Deletes the files that are no longer needed.
    pub async fn tidy(&self) {
        if let Err(error) = self.plan_round(true).await {
            tracing::error!(%error, "housekeeping failed");
        }
    }

    /// Whether any kept files belong to an erased or blocked entry.
    pub fn has_erased_files(&self) -> bool {
        let kept = self.store.kept();
        let snapshot = self.store_view.snapshot();
        kept.values()
            .any(|kept| snapshot.is_removed_everywhere(&kept.set))
    }

    /// Updates the retention of all file sets, and returns the assets to fetch.
    pub(super) async fn plan_round(
        &self,
        is_gc_due: bool,
    ) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        let assets = self.clone();
        let round = move || {
            let mut known = assets.cache.lock().unwrap_or_else(PoisonError::into_inner);
            assets.settle(&mut known, is_gc_due)
        };
        spawn_blocking(round).await.map_err(Failure::internal)?
    }

    /// Returns the data for the checks on files.
    pub fn status(&self) -> FilesStatus {
        let lacking = self.lacking.borrow().clone();
        let refused = lacking.values().filter(|lacking| lacking.has_no_room);
        let unsupplied = lacking
            .values()
            .filter(|lacking| !lacking.has_no_room && !lacking.is_new());
        FilesStatus {
            kept: self.store.kept(),
            refused: refused
                .map(|lacking| (lacking.set.clone(), lacking.purpose))
                .collect(),
            unsupplied: unsupplied.map(|lacking| lacking.set.clone()).collect(),
            // Only a hint prints this, which is no reason to let the whole status fail.
            quota: self.store.quota().unwrap_or_default(),
            damaged: self.damaged.borrow().clone(),
            repairs: self.repairs.load(Ordering::Relaxed),
        }
    }

    fn hide(&self) {
        let snapshot = self.store_view.snapshot();
        for (id, Kept { set, retention, .. }) in self.store.kept() {
            let is_erased = snapshot.is_removed_everywhere(&set);
            let is_blocked = snapshot.membership.blocks_catalog(&set.publisher);
            let Some(hidden) = retention::hidden(retention, is_erased, is_blocked) else {
                continue;
            };
            self.set_retention(&id, retention, Some(hidden));
            if hidden.is_erased && !retention.is_erased {
                self.needs_round.notify_one();
            }
        }
    }

    fn settle(
        &self,
        known: &mut ListedSets,
        mut is_gc_due: bool,
    ) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        // Read the records before the catalogs, so that no record is newer than they are.
        let kept = self.store.kept();
        known.refresh(&self.store_view);
        if self.offers_files {
            self.update_unoffered(known);
        }
        let round = self.read_round(known, &kept)?;

        for (id, Kept { set, retention, .. }) in &kept {
            // A block that comes during the round must not be undone by it.
            let snapshot = self.store_view.snapshot();
            let listing = round.listings.get(id).copied();
            let adoption = round.adoptions.adoption(id, set);
            let standing = facts::standing(&snapshot, set, listing, adoption, round.policy.now);

            let next = round.policy.decide(*retention, standing);
            if next.is_none() {
                is_gc_due = true;
                // The name of an erased entry may be the reason for its erasure.
                let county = snapshot.derived.slug_of(&set.publisher);
                tracing::info!(event = "files_dropped", %county, set = %id, "dropped files that are no longer needed");
            }
            self.set_retention(id, *retention, next);
        }
        for id in self.store.lost_records() {
            if !round.listings.contains_key(&id) && !round.adoptions.contains(&id) {
                self.store.abandon_record(&id);
            }
        }
        self.is_serving.send_replace(true);

        if is_gc_due {
            self.collect_garbage();
        }
        if let Err(error) = self.store.fit_total() {
            tracing::warn!(event = "copies_not_dropped", %error, "failed to drop the copies that exceed assets.total");
        }

        self.update_damaged();
        let missing = self.missing_assets(known, &round);
        let ids: BTreeSet<Digest> = missing.iter().map(|(asset, _)| asset.id()).collect();
        self.lacking
            .send_modify(|lacking| lacking.retain(|id, _| ids.contains(id)));
        Ok(missing)
    }

    /// Finds the sets that were complete and now lack something, and logs what has changed.
    fn update_damaged(&self) {
        let before = self.damaged.borrow().clone();
        let mut damaged = self.store.lost_records();
        for id in damaged.difference(&before) {
            tracing::warn!(event = "record_damaged", set = %id, "the record of some files is unreadable; will rebuild it");
        }

        for (id, kept) in self.store.kept() {
            let was_complete = kept.valid == Some(true) || kept.retention.purpose == Purpose::Own;
            if !was_complete || kept.retention.is_erased {
                continue;
            }
            let entry = self.name(&kept.set);
            if !self.is_stored(&id) {
                damaged.insert(id);
                if !before.contains(&id) {
                    tracing::warn!(event = "files_damaged", %entry, "files are damaged or missing on this disk");
                }
            } else if before.contains(&id) {
                tracing::info!(event = "files_repaired", %entry, "replaced the damaged pieces");
                self.repairs.fetch_add(1, Ordering::Relaxed);
            }
        }
        self.damaged.send_replace(damaged);
    }

    /// Returns the live assets that this node should keep but does not have in full.
    fn missing_assets(&self, known: &ListedSets, round: &Round) -> Vec<(AssetFiles, Purpose)> {
        let damaged = self.damaged.borrow().clone();
        let held = |id: &Digest| match self.store.get(id) {
            None if damaged.contains(id) => Held::Lost,
            None => Held::Nothing,
            Some(kept) if damaged.contains(id) => Held::Damaged(kept.retention.purpose),
            Some(kept) if kept.valid.is_none() => Held::Unchecked(kept.retention.purpose),
            Some(_) => Held::Checked,
        };
        let due = |asset: &AssetFiles| {
            let id = asset.id();
            let listing = round.listings.get(&id)?;
            let purpose = listing.due(held(&id), round.adoptions.contains(&id))?;
            Some((asset.clone(), purpose))
        };
        known.all().filter_map(|(asset, _)| due(asset)).collect()
    }

    fn read_round(
        &self,
        known: &ListedSets,
        kept: &BTreeMap<Digest, Kept>,
    ) -> Result<Round, Failure> {
        let snapshot = self.store_view.snapshot();
        let own = snapshot.own_id();
        // A foreign head is stored together with its alarm, so the alarm is read after the catalogs.
        let trusted = facts::trusted_sets(&snapshot)?;
        let adoptions = OwnAdoptions::of(&snapshot, |id| kept.contains_key(id));

        let mut ranks = self.ranks.lock().unwrap_or_else(PoisonError::into_inner);
        ranks.set_candidates(self.candidates());
        let policy = Policy {
            now: self.clock.now(),
            settings: Settings {
                keeps_copies: self.keeps_copies,
                offers_files: self.offers_files,
            },
            accepts_new_duties: !self.is_ranking_incomplete(),
            is_alarmed: trusted.is_some(),
        };

        let listings = known.all().map(|(asset, demand)| {
            let id = asset.id();
            let listing = if asset.entry_key.publisher == own {
                let is_trusted = trusted.as_ref().is_none_or(|trusted| trusted.contains(&id));
                Listing::own(*demand, is_trusted)
            } else {
                let set = ForeignSet {
                    demand: *demand,
                    is_free: asset.is_free,
                    is_kept: kept.contains_key(&id),
                    is_other_release_adopted: adoptions.has_other_release(&asset.entry_key, &id),
                };
                policy.listing(set, || ranks.of(asset, own))
            };
            (id, listing)
        });
        Ok(Round {
            policy,
            listings: listings.collect(),
            adoptions,
        })
    }

    fn set_retention(&self, id: &Digest, seen: Retention, next: Option<Retention>) {
        if let Err(error) = self.store.set_retention(id, seen, next) {
            tracing::error!(event = "files_not_settled", set = %id, %error, "failed to retire or delete files");
        }
    }

    pub(super) fn collect_garbage(&self) {
        match self.store.collect_garbage() {
            Ok(0) => {}
            Ok(files) => tracing::debug!(
                event = "files_collected",
                files,
                "deleted unreferenced files"
            ),
            Err(error) => {
                tracing::error!(event = "files_not_collected", %error, "failed to delete unreferenced files")
            }
        }
    }

    pub fn is_stored(&self, id: &Digest) -> bool {
        let manifest = self.store.manifest(id).ok().flatten();
        manifest.is_some_and(|manifest| {
            manifest
                .files()
                .iter()
                .all(|file| self.store.holds(id, &file.into()))
        })
    }

    /// Notes the files that may not all fit. Which of those are stored would show what the staff have
    /// downloaded, so this goes by the catalogs alone.
    fn update_unoffered(&self, known: &ListedSets) {
        let own = self.store_view.snapshot().own_id();
        let others = known.by_publisher().filter(|(id, _)| *id != own);
        let by_publisher = others.map(|(_, assets)| {
            let current = assets
                .iter()
                .filter(|(asset, demand)| *demand == Demand::Current && asset.is_free);
            current
                .map(|(asset, _)| (asset.id(), &asset.summary))
                .collect()
        });
        // Other users of the store report a disk that cannot be measured.
        if let Ok(sets) = self.store.unfitting(by_publisher) {
            self.unoffered.send_replace(sets);
        }
    }
}
