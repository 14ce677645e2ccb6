//! The releases that catalogs list or this home has recorded.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{HeldRelease, OfferChange, ReleaseLabel};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::reference::{EntryName, Reference};
use kreisnetz_entries::release::{History, Release, ReleaseId};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, PublisherId};

use super::{Scope, Snapshot};
use crate::derived::update::readable_entry;
use crate::derived::{ListedRelease, LocalRelease, in_use};
use crate::load_revision;

/// The releases among which one is named or looked for.
#[derive(Debug)]
pub struct KnownReleases {
    /// The name of their asset.
    pub asset: String,
    pub all: Vec<Release>,
}

impl KnownReleases {
    /// Returns the release with the version or the ID `name`.
    ///
    /// # Errors
    ///
    /// `not_found`, or `ambiguous` with the IDs.
    pub fn select(&self, name: &str) -> Result<&Release, Failure> {
        let asset = &self.asset;
        match Release::named(&self.all, name)[..] {
            [only] => Ok(only),
            [] => Err(self.not_found(name)),
            ref several => {
                let label = self.labeller();
                let candidates = several.iter().map(|release| {
                    msg!(
                        "check-item",
                        name = format!("{asset}@{}", release.id()),
                        detail = label(release).name()
                    )
                });
                Err(failure!(
                    "error-ambiguous-candidates",
                    name = format!("{asset}@{name}"),
                    candidates = Value::list(candidates)
                )
                .hint(msg!("hint-not_found-version", ref = asset)))
            }
        }
    }

    pub fn not_found(&self, name: &str) -> Failure {
        failure!("error-not_found-version", ref = self.asset, version = name)
            .hint(msg!("hint-not_found-version", ref = self.asset))
    }

    pub fn label(&self, release: &Release) -> ReleaseLabel {
        self.labeller()(release)
    }

    /// Returns a function that names any number of releases. Those that have the same version, or no
    /// version and the same date, also get their numbers.
    pub fn labeller(&self) -> impl Fn(&Release) -> ReleaseLabel + use<> {
        let name = |release: &Release| release.version.clone().ok_or(release.date);
        let mut namesakes: BTreeMap<_, Vec<(Digest, u64)>> = BTreeMap::new();
        for release in &self.all {
            namesakes
                .entry(name(release))
                .or_default()
                .push((release.manifest, release.number));
        }

        move |release| {
            let same_name = namesakes.get(&name(release)).into_iter().flatten();
            let others = same_name.filter(|(other, _)| *other != release.manifest);
            let numbers: Vec<u64> = others.map(|(_, number)| *number).collect();
            ReleaseLabel {
                release_id: Some(release.id().to_string()),
                version: release.version.as_deref().map(Into::into),
                released: Some(release.date.into()),
                number: (!numbers.is_empty()).then_some(release.number),
                // The number of a withdrawn release can be given out again.
                needs_id: numbers.contains(&release.number),
            }
        }
    }

    /// Like [`Self::labels`], as a list inside a sentence.
    pub fn names(&self, ids: &BTreeSet<ReleaseId>) -> Value {
        Value::list(self.labels(ids).iter().map(ReleaseLabel::name))
    }

    /// Names the releases `ids` in their order, and the unknown ones last.
    pub fn labels(&self, ids: &BTreeSet<ReleaseId>) -> Vec<ReleaseLabel> {
        let mut unknown = ids.clone();
        let known = self
            .all
            .iter()
            .filter(|release| unknown.remove(&release.id()));
        let mut labels: Vec<_> = known.map(self.labeller()).collect();
        labels.extend(unknown.iter().map(|id| ReleaseLabel {
            release_id: Some(id.to_string()),
            ..ReleaseLabel::default()
        }));
        labels
    }
}

/// Describes what our asset `slug` offers in the histories `before` and `after` a change.
pub fn offer_change(slug: &Slug, before: &History, after: &History) -> OfferChange {
    let known = KnownReleases {
        asset: slug.to_string(),
        all: [before.releases(), after.releases()].concat(),
    };
    let label = known.labeller();
    OfferChange {
        slug: slug.to_string(),
        before: before.offer().map(&label),
        after: after.offer().map(&label),
    }
}

impl Snapshot {
    /// Returns the releases that the catalog lists for `asset`, the oldest first.
    pub fn releases(&self, asset: &EntryKey) -> Result<Vec<Arc<ListedRelease>>, Failure> {
        if self.is_mirror(asset)? {
            return Ok(Vec::new());
        }
        let mut releases = if self.has_loaded(asset) {
            self.derived.releases_of(asset)
        } else {
            let leaves = self.db.release_leaves(asset).map_err(read_failure)?;
            let keys = leaves
                .iter()
                .map(|leaf| EntryKey::new(asset.publisher, leaf.slug().clone()));
            keys.filter_map(|key| self.read_release(&key).transpose())
                .collect::<Result<_, _>>()?
        };
        releases.sort_by_key(|listed| listed.release.order());
        Ok(releases)
    }

    pub fn listed_release(
        &self,
        asset: &EntryKey,
        manifest: &Digest,
    ) -> Result<Option<Arc<ListedRelease>>, Failure> {
        if self.is_mirror(asset)? {
            return Ok(None);
        }
        let key = asset.of_release(ReleaseId::of(manifest));
        let listed = if self.has_loaded(asset) {
            self.derived.release(&key)
        } else {
            self.read_release(&key)?
        };
        Ok(listed.filter(|listed| listed.release.manifest == *manifest))
    }

    /// Returns the latest release of `asset`, or its last if all are set aside.
    pub fn shown_release(&self, asset: &EntryKey) -> Result<Option<Arc<ListedRelease>>, Failure> {
        Ok(match self.derived.model.row(asset) {
            Some(row) => row.release.clone(),
            None => self.derived.shown_among(asset, self.releases(asset)?),
        })
    }

    /// Whether the entry `key` is known and has no releases, so that a recall concerns all of it.
    pub(super) fn has_no_releases(&self, key: &EntryKey) -> bool {
        let row = self.derived.model.row(key);
        row.is_some_and(|row| row.release.is_none())
    }

    /// The releases of a mirror are ignored, because they would pass for the work of the maker that it
    /// names.
    fn is_mirror(&self, asset: &EntryKey) -> Result<bool, Failure> {
        if let Some(row) = self.derived.model.row(asset) {
            return Ok(row.mirror.is_some());
        }
        let entry = self.read_entry(asset)?;
        Ok(entry.is_some_and(|(_, entry)| entry.mirror().is_some()))
    }

    /// A former member's asset, or one that is newer than this snapshot, is only in the store.
    fn has_loaded(&self, asset: &EntryKey) -> bool {
        self.derived.model.row(asset).is_some()
    }

    pub(super) fn read_entry(&self, key: &EntryKey) -> Result<Option<(Leaf, Entry)>, Failure> {
        match self.derived.publisher(&key.publisher) {
            Some(known) => readable_entry(known, key, &self.db),
            None => Ok(None),
        }
    }

    fn read_release(&self, key: &EntryKey) -> Result<Option<Arc<ListedRelease>>, Failure> {
        Ok(self
            .read_entry(key)?
            .and_then(|(leaf, entry)| ListedRelease::new(leaf.rev(), &entry))
            .map(Arc::new))
    }

    /// Returns the releases of `asset` that are listed or recorded here, the oldest first.
    pub fn known_releases(&self, asset: &EntryKey) -> Result<KnownReleases, Failure> {
        let mut known = self.listed_releases(&self.deciding_key(asset)?)?;
        let recorded = self.derived.local_releases.of_entry(asset, &self.derived);
        let mut manifests: BTreeSet<_> = known.all.iter().map(|release| release.manifest).collect();
        for release in recorded
            .into_iter()
            .filter_map(|held| held.release.as_ref())
        {
            // It comes before a listed release that has got its number since.
            if manifests.insert(release.manifest) {
                known.all.insert(0, release.clone());
            }
        }
        known.all.sort_by_key(|release| release.number);
        Ok(known)
    }

    /// Like [`Self::known_releases`], without those that are no longer listed.
    pub fn listed_releases(&self, asset: &EntryKey) -> Result<KnownReleases, Failure> {
        Ok(KnownReleases {
            asset: self.current_name(asset).into(),
            all: self
                .releases(asset)?
                .iter()
                .map(|listed| listed.release.clone())
                .collect(),
        })
    }

    pub fn label(&self, asset: &EntryKey, local: &LocalRelease) -> Result<ReleaseLabel, Failure> {
        Ok(match &local.release {
            Some(release) => self.known_releases(asset)?.label(release),
            None => ReleaseLabel {
                version: local.version().map(Into::into),
                ..ReleaseLabel::default()
            },
        })
    }

    /// Whether any pictures that `asset` once had count as erased. They have no leaf that could say so, so
    /// this holds if the asset has an erased release and no pictures.
    pub fn has_erased_pictures(&self, asset: &EntryKey) -> Result<bool, Failure> {
        let releases = self.db.release_leaves(asset).map_err(read_failure)?;
        Ok(releases.iter().any(|leaf| leaf.is_erased())
            && self
                .revision_or_current(asset, None)?
                .is_some_and(|entry| entry.pictures().is_none()))
    }

    /// Returns the signed entry that names the files of `local`: its release, or the entry with its
    /// attachments. A restored home lacks that revision, and gets the current one if it has the same files.
    pub fn signed_files(
        &self,
        entry_key: &EntryKey,
        local: &LocalRelease,
    ) -> Result<Option<Entry>, Failure> {
        let Some((key, revision)) = local.signed_files(entry_key) else {
            return Ok(None);
        };
        let entry = self.revision_or_current(&key, revision)?;
        Ok(entry.filter(|entry| entry.manifest().map(|files| files.digest()) == local.manifest()))
    }

    /// Records the facts of an adopted entry while its revision is still stored. Only their digest is kept.
    pub(super) fn record_facts(
        &self,
        entry_key: &EntryKey,
        local: &mut LocalRelease,
    ) -> Result<(), Failure> {
        if local.is_adopted && local.facts.is_none() && local.revision.is_some() {
            let release = self.signed_files(entry_key, local)?;
            let entry = self.revision_or_current(entry_key, local.revision)?;
            local.facts = entry.map(|entry| entry.with_release(release.as_ref()).facts());
        }
        Ok(())
    }

    fn revision_or_current(
        &self,
        key: &EntryKey,
        revision: Option<Digest>,
    ) -> Result<Option<Entry>, Failure> {
        let Some(known) = self.derived.publisher(&key.publisher) else {
            return Ok(None);
        };
        if let Some(revision) = revision
            && let Some(entry) = load_revision(&self.db, &revision).map_err(read_failure)?
            && *entry.slug() == key.slug
        {
            return Ok(Some(entry.read(&known.writer()).entry));
        }
        Ok(readable_entry(known, key, &self.db)?.map(|(_, entry)| entry))
    }

    /// Returns the other publishers whose files were saved here, or whose entries we use, under their
    /// current identities.
    pub fn providers(&self) -> BTreeSet<PublisherId> {
        let recorded = self.derived.local_releases.iter();
        recorded
            .filter(|(entry_key, held)| {
                held.is_saved() || in_use(&self.derived, self.own_id(), entry_key).is_some()
            })
            .map(|(entry_key, _)| self.derived.current_key(entry_key).publisher)
            .filter(|publisher| *publisher != self.own_id())
            .collect()
    }

    /// Returns all local releases of the entry or the publisher `name`. Both may be blocked or gone.
    pub fn local_releases_named(&self, name: &str) -> Vec<(EntryKey, LocalRelease)> {
        let entry = Reference::qualified(name);
        let county = entry
            .as_ref()
            .and_then(Reference::publisher)
            .unwrap_or(name);
        let slug = entry.as_ref().map(|entry| entry.slug().asset());

        // A warning must be resolvable under the name that it shows, whatever became of its publisher.
        let named = self.resolve_publisher(county, Scope::Exact).ok();
        let is_named = |id: &PublisherId| {
            named.is_some_and(|known| known.identity.publisher() == *id)
                || self.derived.slug_of(id) == county
        };
        self.derived
            .local_releases
            .iter()
            .filter(|(held, _)| slug.as_ref().is_none_or(|slug| *slug == held.slug))
            .filter(|(held, _)| {
                is_named(&held.publisher) || is_named(&self.derived.current_key(held).publisher)
            })
            .map(|(entry_key, local_release)| (entry_key.clone(), local_release.clone()))
            .collect()
    }

    /// Describes `local_releases`, each release once.
    pub fn describe_local_releases(
        &self,
        local_releases: &[(EntryKey, LocalRelease)],
    ) -> Result<Vec<HeldRelease>, Failure> {
        let mut releases = Vec::new();
        for (entry_key, local_release) in local_releases {
            let release = HeldRelease {
                reference: self.current_name(entry_key),
                label: self.label(entry_key, local_release)?,
                has_warning: local_release.warning.is_some(),
                folders: local_release.folder_paths().collect(),
            };
            if !releases.contains(&release) {
                releases.push(release);
            }
        }
        Ok(releases)
    }

    /// Returns the name of an entry under its county's current identity.
    pub fn current_name(&self, entry_key: &EntryKey) -> EntryName {
        self.name(&self.derived.current_key(entry_key))
    }
}
