//! Reads which file sets the catalogs list.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_blobs::FileSet;
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_entries::entry::{SanitisedEntry, Status};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_entries::schema::{self, Schema};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::files::{AssetFiles, Demand, file_sets};
use kreisnetz_replica::storage::StoreView;
use kreisnetz_replica::{Snapshot, load_revision};

/// Each member's assets, with the state of its catalog when they were read.
#[derive(Debug, Default)]
pub(super) struct ListedSets(BTreeMap<PublisherId, (CatalogState, Vec<(AssetFiles, Demand)>)>);

/// A catalog's head and its blocked entries. A block begins and ends without a new head.
#[derive(Debug, Eq, PartialEq)]
struct CatalogState {
    head: Rank,
    blocked: BTreeSet<Slug>,
}

impl ListedSets {
    pub(super) fn all(&self) -> impl Iterator<Item = &(AssetFiles, Demand)> {
        self.by_publisher().flat_map(|(_, assets)| assets)
    }

    pub(super) fn by_publisher(
        &self,
    ) -> impl Iterator<Item = (PublisherId, &[(AssetFiles, Demand)])> {
        self.0.iter().map(|(id, (_, assets))| (*id, &assets[..]))
    }

    /// Rereads the assets of the publishers whose catalog has changed.
    pub(super) fn refresh(&mut self, store_view: &StoreView) {
        let known = &mut self.0;
        let Snapshot {
            derived,
            membership,
            ..
        } = store_view.snapshot();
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

            let Some(assets) = assets_of(&store_view.snapshot(), id) else {
                tracing::warn!(publisher = %id, "the assets of a publisher could not be read");
                continue;
            };
            known.insert(*id, (state, assets));
        }
    }
}

/// Returns a publisher's file sets. Skips invalid entries unless they are our own.
pub(super) fn assets_of(
    snapshot: &Snapshot,
    publisher: &PublisherId,
) -> Option<Vec<(AssetFiles, Demand)>> {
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

fn concerns_files(kind: &str) -> bool {
    kind == Kind::Recall.name() || schema::by_name(kind).is_none_or(Schema::has_files)
}

/// Whether the stored catalog of its publisher lists the set, and its entry is live.
pub(super) fn is_current(snapshot: &Snapshot, set: &FileSet) -> bool {
    // Other users of the store report read errors.
    let digest_of = |slug: &Slug| Some(snapshot.db.leaf(&set.publisher, slug).ok()??.entry()?.0);
    let Some(entry) = digest_of(&set.slug) else {
        return false;
    };
    let release = digest_of(&set.slug.of_release(ReleaseId::of(&set.manifest)));
    files_of(snapshot, set.publisher, &release.unwrap_or(entry))
        .is_some_and(|files| files.set() == *set)
}

pub(super) fn files_of(
    snapshot: &Snapshot,
    publisher: PublisherId,
    entry: &Digest,
) -> Option<AssetFiles> {
    let entry = load_revision(&snapshot.db, entry).ok()??;
    AssetFiles::attached_to(publisher, &entry)
}

/// Returns the reference of a set's entry.
pub(super) fn entry_name(store_view: &StoreView, set: &FileSet) -> String {
    store_view.snapshot().name(&set.key()).to_string()
}
