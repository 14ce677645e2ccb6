//! Snapshot of all state derived from the stored catalogs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{ENTRIES_MAX, Head};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::{History, ReleaseId, Statements};
use kreisnetz_entries::vocabulary::{AssetType, Stage, State};
use kreisnetz_identity::{PublisherId, Timestamp, Verified};

use super::entry_map::EntryMap;
use super::resolver::Resolver;
use super::row::ListedRelease;
use super::{
    Adoption, KnownPublisher, LocalReleases, MembershipView, ReadModel, Recall, Recalls, Row,
    Vouches,
};

/// Age at which a catalog counts as stale. Active members re-sign theirs weekly.
const STALE_AFTER_SECONDS: u64 = 9 * 24 * 60 * 60;

/// Number of entries in all members' catalogs from which a node is full. Each takes up to 1 kB
/// of memory.
const TOTAL_ENTRIES_MAX: u64 = 120_000;
/// Size of all members' catalogs from which a node is full.
const TOTAL_BYTES_MAX: u64 = 256 << 20;

/// A consistent snapshot of the state derived from the store.
#[derive(Clone, Debug, Default)]
pub struct Derived {
    pub publishers: BTreeMap<PublisherId, KnownPublisher>,
    /// The publishers with a stored catalog that are no longer members, and since when. Their entries
    /// are neither loaded nor indexed.
    pub former: Arc<BTreeMap<PublisherId, Timestamp>>,
    /// The entries that the store omits: they are blocked, or have not returned since.
    pub omitted: Arc<BTreeSet<EntryKey>>,
    /// A row for each valid entry.
    pub model: ReadModel,
    pub recalls: Recalls,
    pub(super) releases: EntryMap<Arc<ListedRelease>>,
    /// The assets whose [`Row::release`] may be out of date until [`Self::relink`] is called.
    pub(super) unlinked: BTreeSet<EntryKey>,
    /// The releases that this home has saved or uses. They are loaded from a file rather
    /// than derived from the store.
    pub local_releases: Arc<LocalReleases>,
    pub vouches: Vouches,
    /// The entries that can only be read by a newer version of this program.
    pub unsupported: BTreeSet<EntryKey>,
    /// The membership by which references are redirected. `None` until [`Self::redirect`] is called.
    pub(super) membership: Option<Arc<MembershipView>>,
}

impl Derived {
    pub fn publisher(&self, id: &PublisherId) -> Option<&KnownPublisher> {
        self.publishers.get(id)
    }

    /// Returns the latest head of a publisher's catalog.
    pub fn head(&self, id: &PublisherId) -> Option<&Verified<Head>> {
        self.publishers.get(id)?.head.as_ref()
    }

    /// Returns a publisher's slug, or its id if it is unknown.
    pub fn slug_of(&self, id: &PublisherId) -> String {
        self.publisher(id)
            .map_or_else(|| id.to_string(), KnownPublisher::slug)
    }

    /// Returns the share of the node's total that each loaded catalog takes, as `(entries, bytes)`.
    pub fn catalog_sizes(&self) -> impl Iterator<Item = (&KnownPublisher, (u64, u64))> {
        let loaded = self
            .publishers
            .iter()
            .filter(|(id, _)| !self.former.contains_key(id));
        loaded.filter_map(|(_, known)| {
            let head = known.head.as_ref()?;
            // A head counts tombstones too.
            Some((known, (head.count.min(ENTRIES_MAX as u64), head.bytes)))
        })
    }

    /// Whether the catalogs have reached the total that a node can hold in memory.
    pub fn is_full(&self) -> bool {
        let mut entries = 0;
        let mut bytes = 0;
        for (_, (catalog_entries, catalog_bytes)) in self.catalog_sizes() {
            entries += catalog_entries;
            bytes += catalog_bytes;
        }
        entries >= TOTAL_ENTRIES_MAX || bytes >= TOTAL_BYTES_MAX
    }

    /// If the catalogs of all other members are stale, returns when the newest one was signed.
    ///
    /// In that case, this node has probably been offline and cannot tell which members are
    /// inactive.
    pub fn stale_since(&self, membership: &MembershipView, now: Timestamp) -> Option<Timestamp> {
        self.publishers
            .iter()
            .filter(|(id, _)| **id != membership.own && membership.is_member_or_own(id))
            .filter_map(|(_, known)| known.last_signed())
            .max()
            .filter(|newest| now.since(*newest) > STALE_AFTER_SECONDS)
    }

    /// Replaces or removes the row of `entry_key`.
    pub(super) fn set_row(&mut self, entry_key: &EntryKey, row: Option<Row>) {
        self.model.remove(entry_key);
        if let Some(row) = row {
            let targets = row.about.iter().map(|named| self.resolve(named)).collect();
            self.model.insert(row, targets);
        }
    }

    fn resolver(&self) -> Resolver<'_> {
        Resolver {
            membership: self.membership.as_deref(),
            publishers: &self.publishers,
        }
    }

    /// Returns the entry that `reference` points to, under its publisher's current identity.
    pub fn resolve(&self, reference: &EntryRef) -> EntryKey {
        self.resolver().resolve(reference)
    }

    /// Returns `entry_key` under its publisher's current identity.
    pub fn current_key(&self, EntryKey { publisher, slug }: &EntryKey) -> EntryKey {
        EntryKey::new(
            self.resolver().current_identity(*publisher, None),
            slug.clone(),
        )
    }

    /// Re-resolves all references after a membership change.
    pub fn redirect(&mut self, membership: &MembershipView) {
        let before = self.membership.replace(Arc::new(membership.clone()));
        let resolver = Resolver {
            membership: Some(membership),
            publishers: &self.publishers,
        };
        self.model.redirect(resolver);

        // The block of a single release may have begun or ended.
        for view in before.as_deref().into_iter().chain([membership]) {
            self.unlinked.extend(
                view.charter
                    .blocked_entries
                    .union(view.hidden())
                    .map(EntryKey::asset),
            );
        }
        self.relink();
    }

    /// Links the recalls to the entries that they concern, and the assets to the release that is shown.
    pub(crate) fn relink(&mut self) {
        self.recalls = self.recalls.linked(|about| self.resolve(about));

        for asset in std::mem::take(&mut self.unlinked) {
            let release = self.shown_among(&asset, self.releases_of(&asset));
            if let Some(row) = self.model.row(&asset)
                && row.kind == Some(Kind::Asset)
                && row.mirror.is_none()
                && row.release != release
            {
                let mut row = row.clone();
                row.release = release;
                self.set_row(&asset, Some(row));
            }
        }
    }

    /// Returns the one of `releases` that their [`History::shown`] names.
    pub(crate) fn shown_among(
        &self,
        asset: &EntryKey,
        releases: Vec<Arc<ListedRelease>>,
    ) -> Option<Arc<ListedRelease>> {
        let mut statements = Statements::default();
        for listed in &releases {
            statements.listed.push(listed.release.clone());
        }
        if let Some(membership) = &self.membership {
            statements
                .blocked
                .extend(membership.blocked_releases(asset));
        }

        let shown = History::new(statements).shown()?.manifest;
        releases
            .into_iter()
            .find(|listed| listed.release.manifest == shown)
    }

    pub(crate) fn releases_of(&self, asset: &EntryKey) -> Vec<Arc<ListedRelease>> {
        self.releases.releases_of(asset).cloned().collect()
    }

    pub(crate) fn release(&self, key: &EntryKey) -> Option<Arc<ListedRelease>> {
        self.releases.get(key).cloned()
    }

    /// Returns the entry that `row` adopts, following a change of identity.
    pub fn adopted_by<'a>(&'a self, row: &'a Row) -> Option<&'a EntryKey> {
        let adoption = row.adoption.as_ref()?;
        let redirected = self.model.redirected_targets(row).and_then(<[_]>::first);
        Some(redirected.unwrap_or(&adoption.target))
    }

    /// Returns the entries that `row` builds on: what a service runs on, or the originals of a
    /// variant. A document about software is no variant of it.
    pub fn bases_of(&self, row: &Row) -> Vec<EntryKey> {
        if row.state == Some(State::Discontinued) {
            return Vec::new();
        }
        self.named_bases(row)
    }

    /// Like [`Self::bases_of`], for somebody who uses `row`. A discontinued variant still runs there.
    pub fn bases_for_users(&self, row: &Row) -> Vec<EntryKey> {
        match row.kind {
            Some(Kind::Asset) => self.named_bases(row),
            _ => self.bases_of(row),
        }
    }

    fn named_bases(&self, row: &Row) -> Vec<EntryKey> {
        let is_base = |base: &EntryKey| match row.asset_type {
            None => row.kind == Some(Kind::Service),
            Some(AssetType::Software) => true,
            other => self
                .model
                .row(base)
                .is_some_and(|base| base.asset_type == other),
        };
        let targets = row.about.iter().map(|named| self.resolve(named));
        targets.filter(is_base).collect()
    }

    /// Returns a publisher's adoptions, sorted by slug, each with the entry that it adopts.
    pub fn adoptions_by(
        &self,
        adopter: PublisherId,
    ) -> impl Iterator<Item = (&EntryKey, &Adoption)> {
        let rows = self.model.catalog(adopter);
        rows.filter_map(|row| self.adopted_by(row).zip(row.adoption.as_deref()))
    }

    /// Returns each publisher's latest adoption of the entry `entry_key`.
    pub fn adoptions_of(&self, entry_key: &EntryKey) -> Vec<&Adoption> {
        let referring = self.model.referring_to(entry_key).iter();
        let adoptions = referring
            .chain(self.model.row(entry_key))
            .filter(|row| self.adopted_by(row) == Some(entry_key))
            .filter_map(|row| row.adoption.as_deref());

        let mut newest: BTreeMap<PublisherId, &Adoption> = BTreeMap::new();
        for adoption in adoptions {
            let known = newest.entry(adoption.adopter).or_insert(adoption);
            if (adoption.rev, adoption.modified) > (known.rev, known.modified) {
                *known = adoption;
            }
        }
        newest.into_values().collect()
    }

    /// Whether a recall in force covers `release` of an entry. See [`Recall::concerns`].
    pub fn is_recalled(
        &self,
        entry_key: &EntryKey,
        release: Option<ReleaseId>,
        membership: &MembershipView,
    ) -> bool {
        self.recalls_of(entry_key, membership)
            .any(|recall| recall.covers(release))
    }

    /// Returns the recalls of `entry_key`, including lifted ones.
    pub fn recalls_of<'a>(
        &'a self,
        entry_key: &EntryKey,
        membership: &'a MembershipView,
    ) -> impl Iterator<Item = &'a Recall> + use<'a> {
        let publisher = entry_key.publisher;
        let recalls = self.recalls.for_entry_key(entry_key);
        recalls.iter().map(Arc::as_ref).filter(move |recall| {
            let entry = &recall.entry;
            !membership.blocks(entry)
                && (entry.publisher == publisher || membership.is_member_or_own(&entry.publisher))
        })
    }
}

/// Returns our adoption of `entry_key`, unless it has ended.
pub fn in_use<'d>(
    derived: &'d Derived,
    own: PublisherId,
    entry_key: &EntryKey,
) -> Option<&'d Adoption> {
    derived
        .adoptions_of(entry_key)
        .into_iter()
        .find(|adoption| adoption.adopter == own && adoption.stage != Stage::Ended)
}
