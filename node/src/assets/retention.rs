//! Decides which file sets this node keeps, and to whom it serves them.
//!
//! | the entry is | a copy | adopted files | own files |
//! |---|---|---|---|
//! | live | kept by its stewards | kept | kept |
//! | withdrawn or replaced | kept for 30 days | kept | kept for 30 days |
//! | a former member's | kept while its catalog is stored | kept | |
//! | erased | deleted | hidden | deleted |
//! | blocked | deleted | hidden | hidden |
//!
//! Copies are kept only while there is space. Own files outlast any head that this machine did not
//! sign until it is acknowledged, since `recover` needs them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::PoisonError;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Audience, FileSet, Kept, Purpose, Retention};
use kreisnetz_catalog::Leaf;
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_entries::entry::{Entry, SanitisedEntry, Status};
use kreisnetz_entries::schema::{self, Schema};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_query::FilesStatus;
use kreisnetz_replica::derived::Subject;
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::throttle;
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

/// Each member's assets, with the head that they were read from.
pub(super) type AssetCache = BTreeMap<PublisherId, (Rank, Vec<AssetFiles>)>;

/// The inputs of `Assets::decide`, read from the catalogs once per round.
struct Facts {
    /// The sets of live entries, each with the purpose for which this node should fetch it.
    live: BTreeMap<Digest, Option<Purpose>>,
    /// The adopted versions, each with whether it is public that we use it.
    adopted: BTreeMap<Digest, bool>,
    /// The adopted entries whose version is unknown or no longer stored.
    unreadable: BTreeSet<Subject>,
    is_alarmed: bool,
}

/// Stops serving files as soon as their entry is erased or blocked, or their publisher is blocked.
pub(super) async fn hide_removed(assets: Assets) {
    let mut changes = assets.store_view.changes();
    let mut memberships = assets.store_view.membership_changes();
    loop {
        let checking = assets.clone();
        let start = Instant::now();
        let hidden = tokio::task::spawn_blocking(move || checking.hide()).await;
        if hidden.is_err() {
            return;
        }

        sleep(throttle::pause_after(start.elapsed(), PAUSE_MIN)).await;
        tokio::select! {
            Ok(()) = changes.changed() => {}
            Ok(()) = memberships.changed() => {}
            else => return,
        }
    }
}

impl Assets {
    /// Deletes the files that are no longer needed.
    pub(crate) async fn tidy(&self, is_steward: bool) {
        if let Err(error) = self.plan_round(is_steward, true).await {
            tracing::error!(%error, "housekeeping failed");
        }
    }

    /// Updates the retention of all file sets, and returns the assets to fetch.
    pub(super) async fn plan_round(
        &self,
        is_steward: bool,
        is_gc_due: bool,
    ) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        let assets = self.clone();
        let round = move || {
            let mut known = assets.cache.lock().unwrap_or_else(PoisonError::into_inner);
            assets.settle(&mut known, is_steward, is_gc_due)
        };
        tokio::task::spawn_blocking(round)
            .await
            .map_err(Failure::internal)?
    }

    /// Returns the data for the checks `copies_full` and `files_to_delete`.
    pub(crate) fn status(&self) -> FilesStatus {
        let mut status = FilesStatus::default();
        let is_full = !self.refused.borrow().is_empty();
        for kept in self.store.kept().into_values() {
            let size = kept.size();
            let Kept { set, retention, .. } = kept;
            if retention.purpose == Purpose::Adopted && retention.is_erased {
                status.to_delete.insert((set.publisher, set.slug));
            } else if retention.purpose.is_copy() && is_full {
                *status.copies.entry(set.publisher).or_default() += size;
            }
        }
        FilesStatus { is_full, ..status }
    }

    fn hide(&self) {
        let membership = self.store_view.membership();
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
                self.erased.notify_one();
            }
        }
    }

    fn settle(
        &self,
        known: &mut AssetCache,
        is_steward: bool,
        mut is_gc_due: bool,
    ) -> Result<Vec<(AssetFiles, Purpose)>, Failure> {
        // Read the records before the catalogs, so that no record is newer than they are.
        let kept = self.store.kept();
        self.refresh_cache(known);
        let facts = self.facts(known, &kept, is_steward)?;

        for (id, kept) in &kept {
            let next = self.decide(id, kept, &facts);
            is_gc_due |= next.is_none();
            self.set_retention(id, kept.retention, next);
        }
        self.is_serving.send_replace(true);

        if is_gc_due {
            self.collect_garbage();
        }
        // Gives up old and spare copies if the disk's reserve is used up.
        if let Err(error) = self
            .store
            .make_room(Purpose::Stewarded { position: u8::MAX }, 0)
        {
            tracing::debug!(%error, "failed to make room");
        }

        let is_missing = |id: &Digest, purpose| match self.store.is_valid(id) {
            Some(false) => false,
            None if purpose != Purpose::Own => true,
            _ => !self.is_stored(id),
        };
        let mut missing = Vec::new();
        for asset in known.values().flat_map(|(_, assets)| assets) {
            let id = asset.id();
            if let Some(&Some(purpose)) = facts.live.get(&id)
                && is_missing(&id, purpose)
            {
                missing.push((asset.clone(), purpose));
            }
        }

        let ids: BTreeSet<Digest> = missing.iter().map(|(asset, _)| asset.id()).collect();
        self.refused
            .send_modify(|refused| refused.retain(|id| ids.contains(id)));
        Ok(missing)
    }

    fn facts(
        &self,
        known: &AssetCache,
        kept: &BTreeMap<Digest, Kept>,
        is_steward: bool,
    ) -> Result<Facts, Failure> {
        let reader = &self.store_view.reader;
        let derived = self.store_view.derived();
        let own = self.store_view.membership().own;

        // A foreign head is stored together with its alarm, so the alarm is read after the catalogs.
        let trusted = reader
            .trusted_leaves()
            .map_err(read_failure)?
            .map(|leaves| {
                let assets = leaves
                    .iter()
                    .filter_map(|leaf| self.files_of(own, &leaf.entry()?.0));
                assets.map(|asset| asset.id()).collect::<BTreeSet<_>>()
            });

        let mut adopted = BTreeMap::new();
        let mut unreadable = BTreeSet::new();
        let mut private = BTreeSet::new();
        let adoptions = derived
            .adoptions
            .by_adopter(own)
            .map(|(_, adoption)| adoption);
        for adoption in adoptions.filter(|adoption| adoption.stage != Stage::Ended) {
            let version = derived.versions.digest(adoption);
            let asset = version.and_then(|entry| self.files_of(adoption.target.0, &entry));
            let Some(asset) = asset else {
                unreadable.insert(adoption.target.clone());
                continue;
            };
            adopted.insert(asset.id(), adoption.pin().is_some());
            if adoption.pin().is_none() && kept.contains_key(&asset.id()) {
                private.insert(asset.subject);
            }
        }

        self.update_candidates();
        let accepts_new_duties = !self.is_ranking_incomplete();
        let purpose = |asset: &AssetFiles| {
            let id = asset.id();
            if asset.subject.0 == own {
                // What another machine has signed may come from a thief, so the quota applies.
                let is_trusted = trusted.as_ref().is_none_or(|trusted| trusted.contains(&id));
                return Some(if is_trusted {
                    Purpose::Own
                } else {
                    Purpose::Stewarded { position: 0 }
                });
            }

            let may_be_steward = is_steward && (accepts_new_duties || kept.contains_key(&id));
            if may_be_steward && let Some(position) = self.stewardship().position(asset, own) {
                return Some(Purpose::Stewarded { position });
            }

            // A node that runs a private version also keeps the current one. Otherwise peers could
            // tell from its answers that it has not updated.
            let hides_version =
                may_be_steward && private.contains(&asset.subject) && !adopted.contains_key(&id);
            let is_extra = hides_version || (self.offers_files && asset.is_free);
            is_extra.then_some(Purpose::Stewarded { position: u8::MAX })
        };

        let assets = known.values().flat_map(|(_, assets)| assets);
        Ok(Facts {
            live: assets.map(|asset| (asset.id(), purpose(asset))).collect(),
            is_alarmed: trusted.is_some(),
            adopted,
            unreadable,
        })
    }

    /// Returns the next retention of a file set, or `None` to delete it.
    fn decide(&self, id: &Digest, kept: &Kept, facts: &Facts) -> Option<Retention> {
        let Kept { set, retention, .. } = kept;
        let membership = self.store_view.membership();
        let before = retention.purpose;
        let live = facts.live.get(id);
        let now = self.clock.now();
        let age = |since: u64| now.as_seconds().saturating_sub(since);

        let is_own = set.publisher == membership.own;
        let is_member = membership.is_member_or_own(&set.publisher);
        let is_erased = live.is_none() && (retention.is_erased || self.is_erased(set));
        let is_former = !is_member && self.is_current(set);
        let requested = match before {
            Purpose::Requested { since } => Some(since.unwrap_or(now.as_seconds())),
            _ => None,
        };
        let is_unsigned = is_own && requested.is_some_and(|since| age(since) < UNSIGNED_SECONDS);
        let wanted = live.copied().flatten();
        let is_adopted = || {
            facts.adopted.contains_key(id)
                || (before == Purpose::Adopted
                    && facts
                        .unreadable
                        .contains(&(set.publisher, set.slug.clone())))
        };

        let purpose = if wanted == Some(Purpose::Own) {
            Purpose::Own
        } else if is_own && facts.is_alarmed && !before.is_copy() {
            before
        } else if is_own && before == Purpose::Own && self.is_blocked_but_live(set) {
            Purpose::Own
        } else if is_adopted() {
            Purpose::Adopted
        } else if is_erased && !is_unsigned {
            return None;
        } else if requested.is_some_and(|since| age(since) < REQUESTED_SECONDS) {
            Purpose::Requested { since: requested }
        } else if let Some(purpose) = wanted {
            purpose
        } else if requested.is_some() {
            return None;
        } else if live.is_some() {
            let derived = self.store_view.derived();
            let known = derived.publisher(&set.publisher);
            Purpose::Spare {
                is_publisher_silent: known.is_some_and(|known| known.is_silent(now)),
            }
        } else if let Purpose::Retired { since } = before {
            let is_kept = is_former || (is_member && age(since) < RETIRED_SECONDS);
            if !is_kept {
                return None;
            }
            before
        } else {
            Purpose::Retired {
                since: now.as_seconds(),
            }
        };

        let is_publicly_adopted = is_member && facts.adopted.get(id) == Some(&true);
        let audience = if is_erased || membership.blocks_catalog(&set.publisher) {
            Audience::Nobody
        } else if live.is_some() || is_unsigned || is_publicly_adopted {
            Audience::Everybody
        } else if is_former {
            // A successor takes the files over with `publish --from`.
            Audience::Members
        } else {
            Audience::Nobody
        };

        Some(Retention {
            purpose,
            is_erased,
            audience,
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
            Ok(files) => tracing::info!(
                event = "files_collected",
                files,
                "deleted unreferenced files"
            ),
            Err(error) => {
                tracing::error!(event = "files_not_collected", %error, "failed to delete unreferenced files")
            }
        }
    }

    /// Returns the leaf of a set's entry. Other users of the store report read errors.
    fn leaf_of(&self, set: &FileSet) -> Option<Leaf> {
        self.store_view
            .reader
            .leaf(&set.publisher, &set.slug)
            .ok()?
    }

    fn is_erased(&self, set: &FileSet) -> bool {
        let membership = self.store_view.membership();
        membership.charter.blocks_entry(&set.publisher, &set.slug)
            || self.leaf_of(set).is_some_and(|leaf| leaf.is_erased())
    }

    /// Whether the charter blocks the set's entry, and its publisher has not withdrawn it.
    fn is_blocked_but_live(&self, set: &FileSet) -> bool {
        let view = &self.store_view;
        let FileSet {
            publisher, slug, ..
        } = set;

        // A charter is in force before the store has applied its blocks.
        if view.membership().charter.blocks_entry(publisher, slug) && self.is_current(set) {
            return true;
        }
        view.reader
            .is_blocked_but_live(publisher, slug)
            .unwrap_or(true)
    }

    /// Whether the stored catalog of its publisher names the set.
    fn is_current(&self, set: &FileSet) -> bool {
        let current = self
            .leaf_of(set)
            .and_then(|leaf| self.files_of(set.publisher, &leaf.entry()?.0));
        current.is_some_and(|asset| asset.set() == *set)
    }

    fn files_of(&self, publisher: PublisherId, entry: &Digest) -> Option<AssetFiles> {
        let entry = Entry::parse(&self.store_view.reader.entry(entry).ok()??).ok()?;
        AssetFiles::from_entry(publisher, &entry)
    }

    pub(crate) fn is_stored(&self, id: &Digest) -> bool {
        let manifest = self.store.manifest(id).ok().flatten();
        manifest.is_some_and(|manifest| {
            manifest
                .files()
                .iter()
                .all(|file| self.store.holds(id, &file.into()))
        })
    }

    /// Updates `known` with the assets of the publishers whose catalog has changed.
    pub(super) fn refresh_cache(&self, known: &mut AssetCache) {
        let derived = self.store_view.derived();
        let membership = self.store_view.membership();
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
                Some(assets) => {
                    known.insert(*id, (head, assets));
                }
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
                // Validation costs more than parsing, and few entries have files.
                entry.manifest()?;
                let SanitisedEntry { entry, status } = entry.read(&writer);
                let files = AssetFiles::from_entry(*publisher, &entry)?;
                // Stewards are chosen regardless of software version, so they also keep files of
                // entries they cannot interpret.
                let is_valid = is_own || !matches!(status, Status::Invalid(_));
                is_valid.then_some(files)
            });
        Some(assets.collect())
    }
}

fn may_have_files(kind: &str) -> bool {
    schema::by_name(kind).is_none_or(Schema::has_files)
}
