//! Carries out what the [policy](crate::retention) decides: hides and deletes file sets, and finds
//! those that are to be fetched.

mod damage;
mod facts;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use damage::Damage;
use facts::OwnAdoptions;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{BlobStore, Kept, Purpose, Retention};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::Clock;
use kreisnetz_identity::Digest;
use kreisnetz_query::FilesStatus;
use kreisnetz_replica::files::{AssetFiles, Demand};
use kreisnetz_replica::storage::{StoreView, throttle};
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep};

use super::handles::Handles;
use super::keepers::OwnRanks;
use super::lacking::LackingSets;
use super::listed::ListedSets;
use super::peers::Peers;
use super::retention::{self, ForeignSet, Held, Listing, Policy, Settings};
use super::run_blocking;
use super::serving::FileServer;
use super::stored::collect_garbage;

/// Minimum time between two checks for erased entries.
const PAUSE_MIN: Duration = Duration::from_millis(50);

/// What is read from the catalogs once per round.
struct Round {
    policy: Policy,
    listings: BTreeMap<Digest, Listing>,
    adoptions: OwnAdoptions,
}

/// Decides in rounds which files stay in the store, and who gets them. It downloads nothing.
#[derive(Debug)]
pub struct FileKeeper {
    store: Arc<BlobStore>,
    peers: Arc<Peers>,
    store_view: StoreView,
    clock: Clock,
    settings: Settings,
    /// Locked for a whole round, so that only one runs at a time.
    caches: Mutex<Caches>,
    /// Notified when a file is damaged or erased, or a fetch may have displaced or repaired something.
    needs_round: Notify,
    /// Set once it is decided which files are served.
    is_serving: watch::Sender<bool>,
    lacking: LackingSets,
    damage: Damage,
    /// The file sets that are not offered, because the node cannot fetch them all in advance.
    unoffered: watch::Sender<BTreeSet<Digest>>,
}

/// What one round leaves for the next.
#[derive(Debug, Default)]
struct Caches {
    known: ListedSets,
    ranks: OwnRanks,
}

impl FileKeeper {
    pub(super) fn new(
        handles: &Handles,
        server: &FileServer,
        peers: Arc<Peers>,
        settings: Settings,
    ) -> Self {
        Self {
            store: Arc::clone(&server.store),
            peers,
            store_view: handles.store_view.clone(),
            clock: handles.clock,
            settings,
            caches: Mutex::default(),
            needs_round: Notify::new(),
            is_serving: server.is_serving.clone(),
            lacking: server.lacking.clone(),
            damage: Damage::default(),
            unoffered: watch::Sender::default(),
        }
    }

    /// Stops serving files as soon as their entry is erased or blocked, or their publisher is blocked.
    pub(super) async fn hide_removed(self: &Arc<Self>) {
        let mut changes = self.store_view.changes();
        loop {
            let keeper = Arc::clone(self);
            let start = Instant::now();
            let hidden = spawn_blocking(move || keeper.hide()).await;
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

    /// Deletes the files that are no longer needed.
    pub async fn tidy(self: &Arc<Self>) {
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
        self: &Arc<Self>,
        is_gc_due: bool,
    ) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        run_blocking(self, move |keeper| keeper.settle(is_gc_due)).await
    }

    pub(super) fn request_round(&self) {
        self.needs_round.notify_one();
    }

    pub(super) async fn round_requested(&self) {
        self.needs_round.notified().await;
    }

    /// Whether all files of a set have arrived and were checked, and no damage has been found since.
    pub(super) fn is_checked(&self, id: &Digest) -> bool {
        let kept = self.store.get(id);
        kept.is_some_and(|kept| kept.valid.is_some()) && !self.damage.contains(id)
    }

    /// Whether this node fetches the files of another member in advance, to offer them in public.
    pub(super) fn offers(&self, asset: &AssetFiles) -> bool {
        self.settings.offers_files
            && asset.is_free
            && !self.unoffered.borrow().contains(&asset.id())
    }

    /// Returns the data for the checks on files.
    pub fn status(&self) -> FilesStatus {
        FilesStatus {
            kept: self.store.kept(),
            refused: self.lacking.refused(),
            unsupplied: self.lacking.unsupplied(),
            // Only a hint prints this, which is no reason to let the whole status fail.
            quota: self.store.quota().unwrap_or_default(),
            damaged: self.damage.sets(),
            repairs: self.damage.repairs(),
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
                self.request_round();
            }
        }
    }

    fn settle(&self, mut is_gc_due: bool) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        let mut caches = self.caches.lock().unwrap_or_else(PoisonError::into_inner);
        let Caches { known, ranks } = &mut *caches;

        // Read the records before the catalogs, so that no record is newer than they are.
        let kept = self.store.kept();
        known.refresh(&self.store_view);
        if self.settings.offers_files {
            self.update_unoffered(known);
        }
        let round = self.read_round(known, ranks, &kept)?;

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
            collect_garbage(&self.store);
        }
        if let Err(error) = self.store.fit_total() {
            tracing::warn!(event = "copies_not_dropped", %error, "failed to drop the copies that exceed assets.total");
        }

        self.damage.update(&self.store, &self.store_view);
        let missing = self.missing_assets(known, &round);
        let ids: BTreeSet<Digest> = missing.iter().map(|(asset, _)| asset.id()).collect();
        self.lacking.retain(&ids);
        Ok(missing)
    }

    /// Returns the live assets that this node should keep but does not have in full.
    fn missing_assets(&self, known: &ListedSets, round: &Round) -> Vec<(AssetFiles, Purpose)> {
        let damaged = self.damage.sets();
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
        ranks: &mut OwnRanks,
        kept: &BTreeMap<Digest, Kept>,
    ) -> Result<Round, Failure> {
        let snapshot = self.store_view.snapshot();
        let own = snapshot.own_id();
        // A foreign head is stored together with its alarm, so the alarm is read after the catalogs.
        let trusted = facts::trusted_sets(&snapshot)?;
        let adoptions = OwnAdoptions::of(&snapshot, |id| kept.contains_key(id));

        ranks.set_candidates(self.peers.candidates());
        let policy = Policy {
            now: self.clock.now(),
            settings: self.settings,
            accepts_new_duties: !self.peers.is_ranking_incomplete(),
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
