//! Decides which file sets this node keeps, and to whom it serves them.
//!
//! | the entry is | a copy | adopted files | own files |
//! |---|---|---|---|
//! | live | kept by its keepers | kept | kept |
//! | a release other than the latest and the last two fine ones beside it | kept for 30 days | kept | kept while there is room |
//! | withdrawn or replaced | kept for 30 days | kept | kept for 30 days |
//! | a former member's | kept while its catalog is stored | kept | |
//! | erased | deleted | hidden | deleted |
//! | blocked | deleted | hidden | hidden |
//!
//! Copies are kept only while there is space, and while `assets.keep_copies` is set. Own files outlast any head that this machine did not
//! sign until it is acknowledged, since `recover` needs them.
//!
//! A user's request only stamps a set. For a week, such a set is neither evicted nor dropped, unless
//! its entry is erased or blocked.
//!
//! A request does not change why a set is kept. Otherwise downloading an adopted version would take
//! it out of the next backup.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::PoisonError;
use std::sync::atomic::Ordering;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Audience, FileSet, Kept, Purpose, RequestStamp, Retention};
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_entries::entry::{SanitisedEntry, Status};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::schema::{self, Schema};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_query::FilesStatus;
use kreisnetz_replica::derived::Derived;
use kreisnetz_replica::files::{AssetFiles, Demand, file_sets};
use kreisnetz_replica::storage::throttle;
use kreisnetz_replica::{Snapshot, load_revision};
use tokio::time::{Instant, sleep};

use super::Assets;

const DAY: u64 = 24 * 60 * 60;
const RETIRED_SECONDS: u64 = 30 * DAY;
/// How long the files that a user has downloaded stay in the store.
const REQUESTED_SECONDS: u64 = 7 * DAY;
/// How long own files wait for their entry to be signed.
const UNSIGNED_SECONDS: u64 = 60 * 60;
/// Minimum time between two checks for erased entries.
const PAUSE_MIN: Duration = Duration::from_millis(50);
/// The purpose of a copy that this node keeps without being a keeper. It ranks behind all keepers.
const EXTRA_COPY: Purpose = Purpose::Keeper { rank: u16::MAX };

/// Each member's assets, with the state of its catalog when they were read.
pub(super) type AssetCache = BTreeMap<PublisherId, (CatalogState, Vec<(AssetFiles, Demand)>)>;

/// A catalog's head and its blocked entries. A block begins and ends without a new head.
#[derive(Debug, Eq, PartialEq)]
pub(super) struct CatalogState {
    head: Rank,
    blocked: BTreeSet<Slug>,
}

/// The inputs of `Assets::decide`, read from the catalogs once per round.
struct Facts {
    listed: BTreeMap<Digest, Listing>,
    adoptions: OwnAdoptions,
    is_alarmed: bool,
}

/// What this node does with a set that a member's catalog lists.
#[derive(Clone, Copy)]
struct Listing {
    demand: Demand,
    /// The purpose for which this node should fetch it.
    wanted: Option<Purpose>,
    is_served: bool,
}

/// The files of the entries that this county has adopted, and of each folder's previous release.
#[derive(Default)]
struct OwnAdoptions {
    sets: BTreeSet<Digest>,
    /// The adopted entries of which we do not know the files.
    unknown: BTreeSet<EntryKey>,
    /// The entries of which we keep the adopted files.
    stored: BTreeSet<EntryKey>,
}

/// The standing of one kept file set in the current round.
struct Standing {
    now: Timestamp,
    listing: Option<Listing>,
    /// When a user requested the files, unless that has expired.
    requested_since: Option<u64>,
    is_own: bool,
    is_member: bool,
    /// Whether the set is in the stored catalog of a former member.
    is_former: bool,
    is_erased: bool,
    is_publisher_blocked: bool,
    /// Whether these are own files that wait for their entry to be signed.
    is_unsigned: bool,
}

impl Standing {
    fn wanted(&self) -> Option<Purpose> {
        self.listing?.wanted
    }

    fn audience(&self) -> Audience {
        if self.is_erased || self.is_publisher_blocked {
            Audience::Nobody
        } else if self.listing.is_some_and(|listing| listing.is_served) || self.is_unsigned {
            Audience::Everybody
        } else if self.is_former {
            // The county's new identity takes the files over with `publish --from`.
            Audience::Members
        } else {
            Audience::Nobody
        }
    }

    /// Returns the purpose of a set that no live entry names, or `None` once its time is up.
    fn retired_purpose(&self, before: Purpose) -> Option<Purpose> {
        let Purpose::Retired { since } = before else {
            return Some(Purpose::Retired {
                since: self.now.as_seconds(),
            });
        };
        let is_kept = self.is_former
            || self.requested_since.is_some()
            || (self.is_member && age(since, self.now) < RETIRED_SECONDS);
        is_kept.then_some(before)
    }
}

/// Returns the number of seconds from `since` to `now`.
fn age(since: u64, now: Timestamp) -> u64 {
    now.as_seconds().saturating_sub(since)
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
        kept.values().any(|kept| self.is_erased(&kept.set))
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
        let membership = self.store_view.snapshot().membership;
        for (id, Kept { set, retention, .. }) in self.store.kept() {
            let is_erased = retention.is_erased || self.is_erased(&set);
            if is_erased || membership.blocks_catalog(&set.publisher) {
                let hidden = Retention {
                    is_erased,
                    audience: Audience::Nobody,
                    ..retention
                };
                self.set_retention(&id, retention, Some(hidden));
            }
            if is_erased && !retention.is_erased {
                self.needs_round.notify_one();
            }
        }
    }

    fn settle(
        &self,
        known: &mut AssetCache,
        mut is_gc_due: bool,
    ) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        // Read the records before the catalogs, so that no record is newer than they are.
        let kept = self.store.kept();
        self.refresh_cache(known);
        if self.offers_files {
            self.update_unoffered(known);
        }
        let facts = self.facts(known, &kept)?;

        for (id, kept) in &kept {
            let next = self.decide(id, kept, &facts);
            if next.is_none() {
                is_gc_due = true;
                // The name of an erased entry may be the reason for its erasure.
                let county = self
                    .store_view
                    .snapshot()
                    .derived
                    .slug_of(&kept.set.publisher);
                tracing::info!(event = "files_dropped", %county, set = %id, "dropped files that are no longer needed");
            }
            self.set_retention(id, kept.retention, next);
        }
        for id in self.store.lost_records() {
            if !facts.listed.contains_key(&id) && !facts.adoptions.sets.contains(&id) {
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
        let missing = self.missing_assets(known, &facts);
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
    fn missing_assets(&self, known: &AssetCache, facts: &Facts) -> Vec<(AssetFiles, Purpose)> {
        let damaged = self.damaged.borrow().clone();
        let purpose = |id: &Digest| {
            let listing = facts.listed.get(id)?;
            if listing.demand == Demand::Past && !facts.adoptions.sets.contains(id) {
                return None;
            }
            let wanted = listing.wanted;
            let Some(kept) = self.store.get(id) else {
                let lost = if facts.adoptions.sets.contains(id) {
                    Purpose::Adopted
                } else {
                    EXTRA_COPY
                };
                return if damaged.contains(id) {
                    wanted.or(Some(lost))
                } else {
                    wanted
                };
            };
            match kept.retention.purpose {
                purpose if damaged.contains(id) => Some(purpose),
                _ if kept.valid.is_some() => None,
                Purpose::Own => None,
                Purpose::Adopted => Some(Purpose::Adopted),
                _ => wanted,
            }
        };

        let assets = known.values().flat_map(|(_, assets)| assets);
        assets
            .filter_map(|(asset, _)| Some((asset.clone(), purpose(&asset.id())?)))
            .collect()
    }

    fn facts(&self, known: &AssetCache, kept: &BTreeMap<Digest, Kept>) -> Result<Facts, Failure> {
        let snapshot = self.store_view.snapshot();
        let own = snapshot.own_id();
        // A foreign head is stored together with its alarm, so the alarm is read after the catalogs.
        let trusted = self.trusted_sets(own)?;
        let adoptions = self.own_adoptions(&snapshot.derived, own, kept);

        let mut ranks = self.ranks.lock().unwrap_or_else(PoisonError::into_inner);
        ranks.set_candidates(self.candidates());
        let accepts_new_duties = !self.is_ranking_incomplete();
        let mut listing = |asset: &AssetFiles, demand: Demand| {
            let id = asset.id();
            if asset.entry_key.publisher == own {
                // What another machine has signed may come from a thief, so the quota applies.
                let is_trusted = trusted.as_ref().is_none_or(|trusted| trusted.contains(&id));
                let purpose = if is_trusted {
                    Purpose::Own
                } else {
                    Purpose::Keeper { rank: 0 }
                };
                return Listing {
                    demand,
                    wanted: (demand > Demand::Past).then_some(purpose),
                    is_served: true,
                };
            }

            let is_willing = self.keeps_copies && (accepts_new_duties || kept.contains_key(&id));
            let rank = if is_willing && demand > Demand::Past {
                ranks.of(asset, own)
            } else {
                None
            };
            // An adopter that is no keeper has and serves the current files only. Otherwise peers could tell
            // from its answers which release it runs.
            let hides_release = is_willing
                && adoptions.stored.contains(&asset.entry_key)
                && !adoptions.sets.contains(&id);
            let is_extra = hides_release || (self.offers_files && asset.is_free);
            let wanted = match (demand, rank) {
                (Demand::Current, Some(rank)) => Some(Purpose::Keeper { rank }),
                (Demand::Aside | Demand::Earlier, Some(rank)) => Some(Purpose::Earlier { rank }),
                (Demand::Current, None) if is_extra => Some(EXTRA_COPY),
                _ => None,
            };
            Listing {
                demand,
                wanted,
                is_served: demand == Demand::Current || rank.is_some(),
            }
        };

        let assets = known.values().flat_map(|(_, assets)| assets);
        let listed = assets
            .map(|(asset, demand)| (asset.id(), listing(asset, *demand)))
            .collect();
        Ok(Facts {
            listed,
            adoptions,
            is_alarmed: trusted.is_some(),
        })
    }

    /// During an alarm, returns the own sets that are still trusted. Otherwise returns `None`.
    fn trusted_sets(&self, own: PublisherId) -> Result<Option<BTreeSet<Digest>>, Failure> {
        let db = &self.store_view.db;
        let Some(leaves) = db.trusted_leaves().map_err(read_failure)? else {
            return Ok(None);
        };
        let assets = leaves
            .iter()
            .filter_map(|leaf| self.files_of(own, &leaf.entry()?.0));
        Ok(Some(assets.map(|asset| asset.id()).collect()))
    }

    fn own_adoptions(
        &self,
        derived: &Derived,
        own: PublisherId,
        kept: &BTreeMap<Digest, Kept>,
    ) -> OwnAdoptions {
        let mut found = OwnAdoptions::default();
        for (_, adoption) in derived.adoptions_by(own) {
            if adoption.stage == Stage::Ended {
                continue;
            }
            let Some(set) = derived.local_releases.adopted_files(adoption) else {
                found.unknown.insert(adoption.target.clone());
                continue;
            };

            found.sets.insert(set.id());
            if kept.contains_key(&set.id()) {
                found.stored.insert(adoption.target.clone());
            }
        }
        // The way back is worth no copy of what must no longer be passed on.
        let previous = derived.local_releases.previous_files();
        let previous = previous.filter(|set| set.publisher != own && !self.is_erased(set));
        found.sets.extend(previous.map(|set| set.id()));
        found
    }

    /// Returns the next retention of a file set, or `None` to delete it.
    fn decide(&self, id: &Digest, kept: &Kept, facts: &Facts) -> Option<Retention> {
        let standing = self.standing(id, kept, facts);
        let purpose = self
            .lasting_purpose(id, kept, facts, &standing)
            .or_else(|| self.temporary_purpose(kept, &standing))?;
        let requested_since = match purpose {
            // The signature or the adoption that the files were waiting for has come.
            Purpose::Own | Purpose::Adopted => None,
            _ if standing.is_own && standing.listing.is_some() => None,
            _ => standing.requested_since,
        };
        Some(Retention {
            purpose,
            requested: requested_since.map(|since| RequestStamp { since: Some(since) }),
            is_erased: standing.is_erased,
            audience: standing.audience(),
        })
    }

    fn standing(&self, id: &Digest, kept: &Kept, facts: &Facts) -> Standing {
        let Kept { set, retention, .. } = kept;
        let membership = self.store_view.snapshot().membership;
        let listing = facts.listed.get(id).copied();
        let now = self.clock.now();

        let is_own = set.publisher == membership.own;
        let is_member = membership.is_member_or_own(&set.publisher);
        let requested_since = retention
            .requested
            .map(|stamp| stamp.since.unwrap_or(now.as_seconds()))
            .filter(|since| age(*since, now) < REQUESTED_SECONDS);
        let is_fresh = requested_since.is_some_and(|since| age(since, now) < UNSIGNED_SECONDS);

        Standing {
            now,
            listing,
            requested_since,
            is_own,
            is_member,
            is_erased: listing.is_none() && (retention.is_erased || self.is_erased(set)),
            is_former: !is_member
                && self.is_current(set)
                && (retention.purpose.is_copy() || !self.is_superseded(set)),
            is_publisher_blocked: membership.blocks_catalog(&set.publisher),
            is_unsigned: is_own && is_fresh,
        }
    }

    /// Returns the purpose of own or adopted files that must be kept even if their entry is erased.
    fn lasting_purpose(
        &self,
        id: &Digest,
        kept: &Kept,
        facts: &Facts,
        standing: &Standing,
    ) -> Option<Purpose> {
        let set = &kept.set;
        let before = kept.retention.purpose;
        if standing.wanted() == Some(Purpose::Own) {
            return Some(Purpose::Own);
        }
        // Newly published files have only their stamp until their first round.
        if standing.is_own && !kept.retention.is_evictable() {
            // `recover` needs the own files until the alarm is acknowledged.
            if facts.is_alarmed {
                return Some(before);
            }
            if standing.listing.is_none() && self.is_signed(set) {
                return Some(Purpose::Own);
            }
        }

        let OwnAdoptions { sets, unknown, .. } = &facts.adoptions;
        let entry_key = set.key();
        let is_adopted =
            sets.contains(id) || (before == Purpose::Adopted && unknown.contains(&entry_key));
        is_adopted.then_some(Purpose::Adopted)
    }

    /// Returns the purpose of any other files, or `None` to delete them.
    fn temporary_purpose(&self, kept: &Kept, standing: &Standing) -> Option<Purpose> {
        if standing.is_erased && !standing.is_unsigned {
            return None;
        }
        if standing.wanted().is_some() {
            return standing.wanted();
        }
        // Nobody else keeps our past releases, as if we were silent.
        if standing.is_own && standing.listing.is_some() {
            return Some(Purpose::Spare {
                is_publisher_silent: true,
            });
        }
        if kept.retention.purpose == Purpose::Unassigned {
            return standing.requested_since.map(|_| Purpose::Unassigned);
        }
        if !self.keeps_copies
            && standing.requested_since.is_none()
            && !self.is_our_countys(&kept.set)
        {
            return None;
        }
        if standing.listing.is_none() && !standing.is_unsigned && self.went_with_erasure(&kept.set)
        {
            return None;
        }
        if standing
            .listing
            .is_none_or(|listing| listing.demand == Demand::Past)
        {
            return standing.retired_purpose(kept.retention.purpose);
        }

        let derived = self.store_view.snapshot().derived;
        let known = derived.publisher(&kept.set.publisher);
        Some(Purpose::Spare {
            is_publisher_silent: known.is_some_and(|known| known.is_silent(standing.now)),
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

    /// Whether our county has published `set`, perhaps under an earlier identity.
    fn is_our_countys(&self, set: &FileSet) -> bool {
        let snapshot = self.store_view.snapshot();
        // A new identity starts with an empty store, so the earlier one may not be known yet.
        let known = snapshot.derived.publisher(&set.publisher);
        set.publisher == snapshot.own_id()
            || known.is_none_or(|known| snapshot.is_of_own_county(known))
    }

    fn is_erased(&self, set: &FileSet) -> bool {
        self.store_view.snapshot().is_removed_everywhere(set)
    }

    /// Whether `set`, which is no longer listed, had pictures that an erasure has removed.
    fn went_with_erasure(&self, set: &FileSet) -> bool {
        let snapshot = self.store_view.snapshot();
        let release = set.slug.of_release(ReleaseId::of(&set.manifest));
        // Other users of the store report read errors.
        matches!(snapshot.db.leaf(&set.publisher, &release), Ok(None))
            && snapshot.has_erased_pictures(&set.key()).unwrap_or(false)
    }

    /// Whether the signed catalog still has the set's entry, even if it is blocked.
    fn is_signed(&self, set: &FileSet) -> bool {
        let is_omitted = || {
            let slugs = [
                set.slug.clone(),
                set.slug.of_release(ReleaseId::of(&set.manifest)),
            ];
            slugs.iter().any(|slug| {
                self.store_view
                    .db
                    .omitted_leaf(&set.publisher, slug)
                    .map_or(true, |leaf| leaf.is_some())
            })
        };
        // A block may begin or end between two reads.
        self.is_current(set) || is_omitted() || self.is_current(set)
    }

    /// Whether the stored catalog of its publisher lists the set, and its entry is live.
    pub(super) fn is_current(&self, set: &FileSet) -> bool {
        // Other users of the store report read errors.
        let digest_of = |slug: &Slug| {
            Some(
                self.store_view
                    .db
                    .leaf(&set.publisher, slug)
                    .ok()??
                    .entry()?
                    .0,
            )
        };
        let Some(entry) = digest_of(&set.slug) else {
            return false;
        };
        let release = digest_of(&set.slug.of_release(ReleaseId::of(&set.manifest)));
        self.files_of(set.publisher, &release.unwrap_or(entry))
            .is_some_and(|files| files.set() == *set)
    }

    /// Whether the asset of `set` offers other files.
    fn is_superseded(&self, set: &FileSet) -> bool {
        let shown = self
            .store_view
            .snapshot()
            .shown_release(&set.key())
            .ok()
            .flatten();
        shown.is_some_and(|listed| listed.release.manifest != set.manifest)
    }

    fn files_of(&self, publisher: PublisherId, entry: &Digest) -> Option<AssetFiles> {
        let entry = load_revision(&self.store_view.db, entry).ok()??;
        AssetFiles::attached_to(publisher, &entry)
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
    fn update_unoffered(&self, known: &AssetCache) {
        let own = self.store_view.snapshot().own_id();
        let others = known.iter().filter(|(id, _)| **id != own);
        let by_publisher = others.map(|(_, (_, assets))| {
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

    /// Updates `known` with the assets of the publishers whose catalog has changed.
    fn refresh_cache(&self, known: &mut AssetCache) {
        let Snapshot {
            derived,
            membership,
            ..
        } = self.store_view.snapshot();
        known
            .retain(|id, _| derived.publishers.contains_key(id) && membership.is_member_or_own(id));

        let mut blocked: BTreeMap<_, BTreeSet<Slug>> = BTreeMap::new();
        for EntryKey {
            publisher: id,
            slug,
        } in derived.omitted.union(&membership.charter.blocked_entries)
        {
            blocked.entry(id).or_default().insert(slug.clone());
        }

        for (id, publisher) in &derived.publishers {
            let Some(head) = publisher.head.as_ref().map(Ranked::rank) else {
                continue;
            };
            let state = CatalogState {
                head,
                blocked: blocked.remove(id).unwrap_or_default(),
            };
            let is_current = known.get(id).is_some_and(|(held, _)| *held == state);
            if is_current || !membership.is_member_or_own(id) {
                continue;
            }

            let Some(assets) = self.assets_of(id) else {
                tracing::warn!(publisher = %id, "the assets of a publisher could not be read");
                continue;
            };
            known.insert(*id, (state, assets));
        }
    }

    /// Returns a publisher's file sets. Skips invalid entries unless they are our own.
    pub(super) fn assets_of(&self, publisher: &PublisherId) -> Option<Vec<(AssetFiles, Demand)>> {
        let snapshot = self.store_view.snapshot();
        let db = &snapshot.db;
        let writer = snapshot.derived.publisher(publisher)?.writer();
        let is_own = *publisher == snapshot.own_id();
        let leaves = db.leaves(publisher).ok()?;

        // The store deletes a blocked entry only a moment after the charter has changed.
        let is_blocked = |slug: &Slug| {
            let key = EntryKey::new(*publisher, slug.clone());
            key.is_covered_by(&snapshot.membership.charter.blocked_entries)
                || key.is_covered_by(&snapshot.derived.omitted)
        };
        let with_releases: BTreeSet<Slug> = leaves
            .iter()
            .filter(|leaf| leaf.kind() == Kind::Release.name())
            .map(|leaf| leaf.slug().asset())
            .collect();
        let entries = leaves
            .iter()
            .filter(|leaf| concerns_files(leaf.kind()) && !is_blocked(leaf.slug()))
            .filter_map(|leaf| {
                let entry = load_revision(db, &leaf.entry()?.0).ok()??;
                // Validation costs more than parsing, and few entries have files.
                let has_files = entry.manifest().or(entry.pictures()).is_some()
                    || with_releases.contains(leaf.slug());
                if !has_files && entry.recall().is_none() {
                    return None;
                }
                let SanitisedEntry { entry, status } = entry.read(&writer);

                // Keepers are chosen regardless of software version, so they also keep files of
                // entries they cannot interpret.
                let is_valid = is_own || !matches!(status, Status::Invalid(_));
                is_valid.then_some(entry)
            });
        Some(file_sets(*publisher, entries))
    }
}

fn concerns_files(kind: &str) -> bool {
    kind == Kind::Recall.name() || schema::by_name(kind).is_none_or(Schema::has_files)
}
