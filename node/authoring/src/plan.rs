//! The changes of one command, from their validation until they are signed.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    ContactInfo, Difference, OfferChange, Operation, PlannedFile, Problem, Warning,
};
use kreisnetz_catalog::{Change, Leaf, LeafTree, Position, Revision};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::{EntryKind, Kind};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{EntryKey, Slug, schema};
use kreisnetz_home::store::{read_failure, revision_failure};
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::LocalRelease;
use kreisnetz_replica::{Snapshot, offer_change};

use crate::PlanSources;

/// The change to one signed entry.
pub(crate) struct EntryChange {
    pub(crate) change: Change,
    pub(crate) kind: EntryKind,
    pub(crate) before: Option<Entry>,
    /// `None` for a withdrawal.
    pub(crate) after: Option<Entry>,
}

impl EntryChange {
    pub(crate) const fn slug(&self) -> &Slug {
        self.change.slug()
    }

    /// Returns the slug of the asset that a release belongs to, or that a recall is about.
    pub(crate) fn asset(&self) -> Option<Slug> {
        if self.kind == Kind::Release {
            return Some(self.slug().asset());
        }
        recalled_asset(self.after.as_ref().or(self.before.as_ref())?)
    }

    /// Returns the reason of a withdrawal.
    pub(crate) fn reason(&self) -> Option<&str> {
        match &self.change {
            Change::Withdraw { reason, .. } | Change::Tombstone { reason, .. } => Some(reason),
            Change::Put { .. } => None,
        }
    }
}

fn recalled_asset(entry: &Entry) -> Option<Slug> {
    Some(entry.recall()?.about()?.slug().clone())
}

/// The changes that concern the history of each asset.
pub(crate) struct ByAsset<'a>(BTreeMap<Slug, Vec<&'a EntryChange>>);

impl<'a> ByAsset<'a> {
    pub(crate) fn of(&self, asset: &Slug) -> &[&'a EntryChange] {
        self.0.get(asset).map_or(&[], Vec::as_slice)
    }
}

/// A change as its author sees it. An asset and its latest release are one entry.
pub(crate) struct ShownChange {
    pub(crate) slug: Slug,
    kind: EntryKind,
    reason: Option<String>,
    pub(crate) before: Option<Entry>,
    /// `None` for a withdrawal.
    pub(crate) after: Option<Entry>,
}

impl ShownChange {
    pub(crate) const fn op(&self) -> Operation {
        match (&self.before, &self.after) {
            (_, None) => Operation::Withdraw,
            (None, Some(_)) => Operation::Add,
            (Some(_), Some(_)) => Operation::Change,
        }
    }
}

/// A version that the county uses. It is recorded locally and not published.
#[derive(Clone, Debug)]
pub(crate) struct VersionInUse {
    pub(crate) entry_key: EntryKey,
    pub(crate) local_release: LocalRelease,
    /// Whether the county may also have another release, of which there is no record.
    pub(crate) is_assumed: bool,
}

/// What has made a plan.
#[derive(Default, Eq, PartialEq)]
pub(crate) enum Origin {
    #[default]
    Command,
    Undo,
    /// `publish --from`.
    Inherit,
    /// `withdraw` for legal reasons or because of personal data.
    Erasure,
}

#[derive(Default)]
pub(crate) struct ChangeSet {
    pub(crate) origin: Origin,
    pub(crate) changes: Vec<EntryChange>,
    /// The files of the signed entries, each with the folder that holds those not stored yet.
    pub(crate) files: BTreeMap<Slug, (Manifest, Option<PathBuf>)>,
    pub(crate) versions: Vec<VersionInUse>,
    pub(crate) problems: Vec<Problem>,
    pub(crate) warnings: Vec<Warning>,
    pub(crate) leftovers: Option<kreisnetz_api::Leftovers>,
}

impl ChangeSet {
    pub(crate) fn put(&mut self, entry: &Entry, before: Option<&Entry>) {
        let kind = entry.kind_name().to_owned();
        self.changes.push(EntryChange {
            change: Change::Put {
                slug: entry.slug().clone(),
                kind: kind.clone(),
                entry: entry.bytes().to_vec(),
            },
            kind: kind.into(),
            before: before.cloned(),
            after: Some(entry.clone()),
        });
    }

    pub(crate) fn withdraw(&mut self, leaf: &Leaf, before: Option<Entry>, reason: &str) {
        self.changes.push(EntryChange {
            change: Change::Withdraw {
                slug: leaf.slug().clone(),
                reason: reason.to_owned(),
            },
            kind: leaf.kind().into(),
            before,
            after: None,
        });
    }

    fn by_slug(&self) -> BTreeMap<&Slug, &EntryChange> {
        let changes = self.changes.iter();
        changes.map(|change| (change.slug(), change)).collect()
    }

    /// Groups the changes of releases and recalls by their asset.
    pub(crate) fn by_asset(&self) -> ByAsset<'_> {
        let mut groups: BTreeMap<Slug, Vec<_>> = BTreeMap::new();
        for change in &self.changes {
            // A recall may have been about another asset before.
            let before = change.before.as_ref().and_then(recalled_asset);
            let assets: BTreeSet<_> = change.asset().into_iter().chain(before).collect();
            for asset in assets {
                groups.entry(asset).or_default().push(change);
            }
        }
        ByAsset(groups)
    }

    /// Returns the manifests that come with the entry `slug` and its releases.
    pub(crate) fn manifests_of(&self, slug: &Slug) -> impl Iterator<Item = &Manifest> {
        let of_releases = self.files.range(slug.releases()).map(|(_, files)| files);
        self.files
            .get(slug)
            .into_iter()
            .chain(of_releases)
            .map(|(manifest, _)| manifest)
    }

    /// Joins the changes of each asset and its latest release. Other releases are listed separately.
    fn shown(&self, sources: &PlanSources) -> Result<Vec<ShownChange>, Failure> {
        let planned = self.by_slug();
        let after = |slug: &Slug| match planned.get(slug) {
            Some(change) => Ok(change.after.clone()),
            None => sources.signed(slug),
        };

        let by_asset = self.by_asset();
        let mut shown = Vec::new();
        let mut seen = BTreeSet::new();
        let mut shown_releases: BTreeMap<Slug, Option<Slug>> = BTreeMap::new();
        for change in &self.changes {
            let slug = change.slug().asset();
            let entry = after(&slug)?;
            // One change can concern all releases of an asset.
            if !shown_releases.contains_key(&slug) {
                let history = sources.history(&slug, by_asset.of(&slug))?;
                let release = history.shown().map(|release| slug.of_release(release.id()));
                shown_releases.insert(slug.clone(), release);
            }
            let release = shown_releases[&slug].clone();

            let goes_with_asset = match &entry {
                Some(_) => release.as_ref() == Some(change.slug()),
                None => planned.contains_key(&slug),
            };
            if change.kind == Kind::Release && !goes_with_asset {
                shown.push(ShownChange {
                    slug: change.slug().clone(),
                    kind: change.kind.clone(),
                    reason: change.reason().map(str::to_owned),
                    before: change.before.clone(),
                    after: change.after.clone(),
                });
                continue;
            }
            if !seen.insert(slug.clone()) {
                continue;
            }

            let release = release
                .map(|release| after(&release))
                .transpose()?
                .flatten();
            shown.push(ShownChange {
                kind: planned
                    .get(&slug)
                    .map_or(EntryKind::Known(Kind::Asset), |change| change.kind.clone()),
                reason: planned
                    .get(&slug)
                    .and_then(|change| change.reason())
                    .map(str::to_owned),
                before: sources.published(&slug)?,
                after: entry.map(|entry| joined(entry, release.as_ref())),
                slug,
            });
        }
        Ok(shown)
    }

    /// Says what is on offer afterwards for each asset that has a draft, or whose releases or recalls change.
    fn offers(&self, sources: &PlanSources) -> Result<Vec<OfferChange>, Failure> {
        let mut assets: BTreeSet<_> = self.changes.iter().filter_map(EntryChange::asset).collect();
        assets.extend(self.files.keys().map(Slug::asset));

        let by_asset = self.by_asset();
        let planned = self.by_slug();
        let mut offers = Vec::new();
        for slug in assets {
            let is_live = match planned.get(&slug) {
                Some(change) => change.after.is_some(),
                None => sources.signed(&slug)?.is_some(),
            };
            let before = sources.history(&slug, &[])?;
            let after = sources.history(&slug, by_asset.of(&slug))?;
            let has_releases = !before.releases().is_empty() || !after.releases().is_empty();
            if is_live && has_releases {
                offers.push(offer_change(&slug, &before, &after));
            }
        }
        Ok(offers)
    }

    pub(crate) fn catalog_changes(&self) -> Vec<Change> {
        self.changes
            .iter()
            .map(|planned| planned.change.clone())
            .collect()
    }
}

/// Validated changes that are ready to be signed.
pub(crate) struct Plan {
    pub(crate) snapshot: Snapshot,
    pub(crate) next: Position,
    pub(crate) set: ChangeSet,
    pub(crate) shown: Vec<ShownChange>,
    pub(crate) offers: Vec<OfferChange>,
    /// Binds a confirmation to the changes that the user saw.
    pub(crate) digest: String,
    /// Merkle root of the resulting catalog.
    pub(crate) root: String,
    pub(crate) count: u64,
}

impl Plan {
    /// Creates the plan for applying `set` to the stored catalog.
    pub(crate) fn new(
        sources: &PlanSources,
        snapshot: Snapshot,
        next: Position,
        set: ChangeSet,
    ) -> Result<Self, Failure> {
        let leaves = sources
            .store_view
            .db
            .leaves(&snapshot.own_id())
            .map_err(read_failure)?;
        let head = snapshot.derived.head(&snapshot.own_id());
        let floor = head.map_or(0, |head| head.purge_floor);

        // Refuse an entry that is too large before the preview. Signing also checks the total size.
        let revision = Revision::next(head, &LeafTree::new(&leaves), set.catalog_changes(), floor);
        let revision = revision.map_err(revision_failure)?;

        Ok(Self {
            digest: digest(&set),
            shown: set.shown(sources)?,
            offers: set.offers(sources)?,
            root: revision.root().to_string(),
            count: revision.count() as u64,
            snapshot,
            next,
            set,
        })
    }

    /// Describes the changes with every value that becomes public.
    pub(crate) fn describe(
        &self,
        sources: &PlanSources,
    ) -> Result<Vec<kreisnetz_api::Change>, Failure> {
        let county = self.snapshot.own_publisher()?.slug;
        let query = sources.query();
        let changes = self.shown.iter().map(|change| {
            let files = self.files_of(change, sources);
            let entry = change.after.as_ref().or(change.before.as_ref());
            let fields = change.after.as_ref().map(|after| {
                let before = change
                    .before
                    .as_ref()
                    .map(|entry| query.diffed_fields(entry));
                let mut fields =
                    Difference::between(&before.unwrap_or_default(), &query.diffed_fields(after));
                fields.retain(|difference| {
                    !["kind", "slug", "issued", "number"].contains(&difference.field.as_str())
                });
                fields
            });

            let asset = change.after.as_ref().and_then(Entry::asset);
            let asset_type = entry.and_then(|entry| entry.asset()?.asset_type());
            let release = entry.and_then(Entry::release);
            let version = asset.and_then(|asset| asset.version());
            let version = version.or(release.and_then(|release| release.version()));
            kreisnetz_api::Change {
                op: change.op(),
                reference: EntryName::new(&county, &change.slug),
                kind: change.kind.clone(),
                subtype: asset_type.map(|asset_type| asset_type.value().to_owned()),
                bytes: entry.map_or(0, |entry| entry.bytes().len() as u64)
                    + files.iter().map(ManifestFile::size).sum::<u64>(),
                digest: change
                    .after
                    .as_ref()
                    .map(|entry| entry.digest().to_string()),
                reason: change.reason.clone(),
                fields: fields.unwrap_or_default(),
                licence: asset.and_then(|asset| asset.licence()).map(str::to_owned),
                version: version.map(str::to_owned),
                files: files
                    .iter()
                    .map(|file| PlannedFile {
                        path: file.path().to_string(),
                        size_bytes: file.size(),
                    })
                    .collect(),
                files_held_by: None,
                adopts_document: change
                    .after
                    .as_ref()
                    .is_some_and(|after| self.snapshot.adopts_document(after)),
            }
        });
        Ok(changes.collect())
    }

    /// Returns the files that the entry has after `change`, or none for a release that is public already.
    pub(crate) fn files_of(
        &self,
        change: &ShownChange,
        sources: &PlanSources,
    ) -> Vec<ManifestFile> {
        let mut files = Vec::new();
        if change.kind == Kind::Release && change.before.is_some() {
            return files;
        }
        for summary in change
            .after
            .iter()
            .flat_map(|entry| [entry.pictures(), entry.manifest()])
            .flatten()
        {
            match self
                .set
                .manifests_of(&change.slug)
                .find(|manifest| manifest.digest() == summary.digest())
            {
                Some(manifest) => files.extend_from_slice(manifest.files()),
                None => files.extend(sources.files.of(sources.own(), &change.slug, Some(summary))),
            }
        }
        distinct_files(files.into_iter())
    }

    /// Returns each email address and phone number in the new and changed entries once.
    pub(crate) fn contact_details(&self) -> Vec<String> {
        let changes = self.set.changes.iter();
        let entries = changes.filter_map(|change| change.after.as_ref());
        let details: BTreeSet<_> = entries.flat_map(Entry::contact_details).collect();
        details.into_iter().collect()
    }

    /// Returns the contact in our profile, if it will be shown with one of the changed entries.
    pub(crate) fn profile_contact(&self, sources: &PlanSources) -> Option<ContactInfo> {
        let inherits_contact = |entry: &Entry| {
            has_form(entry.kind_name()) && entry.contact().is_none() && entry.mirror().is_none()
        };
        let changes = &self.set.changes;
        changes
            .iter()
            .filter_map(|change| change.after.as_ref())
            .find(|entry| inherits_contact(entry))?;

        let slug: Slug = Kind::County.name().parse().ok()?;
        let profile = match changes.iter().find(|change| *change.slug() == slug) {
            Some(change) => change.after.clone()?,
            None => sources.published(&slug).ok()??,
        };
        let contact = profile.contact()?;
        Some(ContactInfo {
            reference: EntryName::new(&self.snapshot.own_publisher().ok()?.slug, &slug),
            role: contact.role()?.best("de")?.1.into(),
            email: contact.email()?.into(),
            phone: contact.phone().map(Into::into),
            url: contact.url().map(Into::into),
        })
    }
}

/// Returns an asset together with `release`. Its digest covers both, so that a draft can name its base.
pub(crate) fn joined(entry: Entry, release: Option<&Entry>) -> Entry {
    if release.is_none() {
        return entry;
    }
    let joined = entry.with_release(release);
    // The two may be too large for one entry. The next draft then has to be shorter.
    Entry::from_root(joined.root().clone()).unwrap_or(joined)
}

/// Sorts `files` by path. A picture inside a published folder is in two manifests.
pub(crate) fn distinct_files(files: impl Iterator<Item = ManifestFile>) -> Vec<ManifestFile> {
    let by_path: BTreeMap<_, _> = files.map(|file| (file.path().clone(), file)).collect();
    by_path.into_values().collect()
}

/// Whether people write the entries of `kind`. The others are technical.
pub(crate) fn has_form(kind: &str) -> bool {
    kind == Kind::Adoption.name()
        || schema::by_name(kind).is_some_and(|schema| schema.origin == schema::Origin::Draft)
}

/// Returns a digest of the changes and of the entries that they replace.
///
/// It leaves out what can change while the user reads the preview: the date and the node's addresses.
fn digest(set: &ChangeSet) -> String {
    let content = |entry: &Option<Entry>| {
        entry
            .as_ref()
            .map(|entry| Digest::of(&stable(&Tree::Map(entry.root().clone())).encode()))
    };
    let changes = set.changes.iter().map(|planned| {
        (
            planned.slug(),
            planned.reason(),
            content(&planned.before),
            content(&planned.after),
        )
    });
    let changes: Vec<_> = changes.collect();
    let versions: Vec<_> = set
        .versions
        .iter()
        .map(|version| {
            (
                version.local_release.revision,
                version.local_release.manifest(),
            )
        })
        .collect();

    let text = format!("{:?}", (changes, versions));
    Digest::of(text.as_bytes()).to_string()
}

fn stable(tree: &Tree) -> Tree {
    match tree {
        Tree::List(items) => Tree::List(items.iter().map(stable).collect()),
        Tree::Map(map) => {
            let kept = map.iter().filter(|(key, _)| {
                !["issued", "modified", "addresses", "proof", "keeps_copies"].contains(key)
            });
            let fields: TreeMap = kept.map(|(key, value)| (key, stable(value))).collect();
            Tree::Map(fields)
        }
        other => other.clone(),
    }
}
