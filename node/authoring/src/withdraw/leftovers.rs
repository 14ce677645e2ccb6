//! Finds what still has the files of an erasure, so that its author can decide about that too.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{LeftoverCopy, Leftovers, Warning};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::release::{Release, ReleaseId};
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_home::store::read_failure;

use crate::PlanSources;
use crate::plan::ChangeSet;

/// A release or an entry that an erasure does not name, although it has some of the erased files.
pub(super) struct Holder {
    pub(super) leaf: Leaf,
    /// Its name for `withdraw`.
    name: String,
    description: LeftoverCopy,
}

/// The files among which the data of an erasure must be.
#[derive(Default)]
struct Suspects {
    /// The SHA-256 of each file, with the slugs of its entries.
    files: BTreeMap<[u8; 32], BTreeSet<Slug>>,
    /// The entries that are known to be no software.
    documents: BTreeSet<Slug>,
    releases: BTreeSet<ReleaseId>,
}

impl Suspects {
    /// Returns the files of the `erased` leaves, except those that an earlier release has which stays.
    fn of(sources: &PlanSources, erased: &BTreeMap<Slug, Leaf>) -> Result<Self, Failure> {
        let mut suspects = Self::default();
        let assets: BTreeSet<_> = erased.keys().map(Slug::asset).collect();
        for asset in assets {
            if sources
                .signed(&asset)?
                .is_some_and(|entry| !is_software(&entry))
            {
                suspects.documents.insert(asset.clone());
            }

            let mut harmless = BTreeSet::new();
            for slug in in_order(sources, &asset, erased)? {
                let files = files_of(sources, &slug)?;
                let digests = files.iter().map(|file| *file.sha256());
                if !erased.contains_key(&slug) {
                    harmless.extend(digests);
                    continue;
                }
                suspects.releases.extend(slug.release_id());
                for digest in digests.filter(|digest| !harmless.contains(digest)) {
                    suspects
                        .files
                        .entry(digest)
                        .or_default()
                        .insert(asset.clone());
                }
            }
        }
        Ok(suspects)
    }

    /// Returns the paths of the suspected files that `leaf` offers, or `None` if it never had any.
    fn found_in(&self, sources: &PlanSources, leaf: &Leaf) -> Result<Option<Vec<String>>, Failure> {
        let slug = leaf.slug();
        let is_same_release = slug
            .release_id()
            .is_some_and(|id| self.releases.contains(&id));
        let mut files = files_of(sources, slug)?;
        files.retain(|file| is_same_release || self.files.contains_key(file.sha256()));

        // Unrelated programs share licence texts and libraries.
        let asset = slug.asset();
        if !is_same_release
            && !files.is_empty()
            && sources
                .signed(&asset)?
                .is_some_and(|entry| is_software(&entry))
        {
            files.retain(|file| {
                let origins = &self.files[file.sha256()];
                origins.contains(&asset) || !origins.is_disjoint(&self.documents)
            });
        }

        if files.is_empty() && !is_same_release {
            return Ok(None);
        }
        if leaf.entry().is_none() {
            files.clear();
        }
        Ok(Some(
            files.iter().map(|file| file.path().to_string()).collect(),
        ))
    }
}

fn is_software(entry: &Entry) -> bool {
    entry.asset().and_then(|asset| asset.asset_type()) == Some(AssetType::Software)
}

/// Returns the listed and the `erased` releases of `asset` in the order of publication, and then the asset.
///
/// A withdrawn release no longer has its number, so it gets the earliest place that it can have had: the first
/// gap in the numbers, or that of a release which was signed after its withdrawal.
fn in_order(
    sources: &PlanSources,
    asset: &Slug,
    erased: &BTreeMap<Slug, Leaf>,
) -> Result<Vec<Slug>, Failure> {
    let leaves = erased.range(asset.releases()).map(|(_, leaf)| leaf);
    let mut withdrawn: Vec<_> = leaves.filter(|leaf| leaf.entry().is_none()).collect();

    let mut slugs = Vec::new();
    for (release, number) in sources.releases(asset)?.all.iter().zip(1..) {
        let slug = asset.of_release(release.id());
        let signed_in = sources.leaf(&slug)?.map_or(0, |leaf| leaf.rev());
        let earlier = withdrawn.extract_if(.., |leaf| {
            release.number != number || leaf.rev() <= signed_in
        });
        slugs.extend(earlier.map(|leaf| leaf.slug().clone()));
        slugs.push(slug);
    }
    slugs.extend(withdrawn.iter().map(|leaf| leaf.slug().clone()));
    slugs.push(asset.clone());
    Ok(slugs)
}

/// Returns the files of a release, or the attachments and pictures of an entry. Empty files hold no data.
fn files_of(sources: &PlanSources, slug: &Slug) -> Result<Vec<ManifestFile>, Failure> {
    let mut files = match (sources.signed(slug)?, slug.release_id()) {
        (None, Some(id)) => sources.files.of_withdrawn(sources.own(), &slug.asset(), id),
        (entry, _) => sources.published_files(entry.as_ref()),
    };
    files.retain(|file| file.size() > 0);
    Ok(files)
}

/// Returns our releases and entries that still have files of the `erased` leaves.
pub(super) fn copies(
    sources: &PlanSources,
    erased: &BTreeMap<Slug, Leaf>,
) -> Result<Vec<Holder>, Failure> {
    let suspects = Suspects::of(sources, erased)?;
    if suspects.files.is_empty() && suspects.releases.is_empty() {
        return Ok(Vec::new());
    }
    let named: BTreeSet<_> = erased.keys().map(Slug::asset).collect();

    let mut by_asset: BTreeMap<Slug, Vec<(Leaf, Vec<String>)>> = BTreeMap::new();
    let leaves = sources.store_view.db.leaves(&sources.own());
    for leaf in leaves.map_err(read_failure)? {
        // The pictures of an asset that loses a release are a question of their own.
        let is_decided = erased.contains_key(leaf.slug()) || named.contains(leaf.slug());
        if !is_decided
            && !leaf.is_erased()
            && let Some(files) = suspects.found_in(sources, &leaf)?
        {
            let found = by_asset.entry(leaf.slug().asset()).or_default();
            found.push((leaf, files));
        }
    }

    let mut holders = Vec::new();
    for (asset, found) in by_asset {
        holders.extend(describe(sources, &asset, found, !named.contains(&asset))?);
    }
    Ok(holders)
}

/// Names the leaves that were `found` of `asset`. Another entry that would be left without a release is
/// named as a whole, because its texts come from the same files.
fn describe(
    sources: &PlanSources,
    asset: &Slug,
    mut found: Vec<(Leaf, Vec<String>)>,
    is_other: bool,
) -> Result<Vec<Holder>, Failure> {
    let listed = sources.releases(asset)?;
    let is_found = |slug: &Slug| found.iter().any(|(leaf, _)| leaf.slug() == slug);
    let has_no_other = listed
        .all
        .iter()
        .all(|release| is_found(&asset.of_release(release.id())));
    if is_other
        && (has_no_other || is_found(asset))
        && let Some(leaf) = sources.leaf(asset)?
        && !leaf.is_erased()
    {
        let files: BTreeSet<_> = found.into_iter().flat_map(|(_, files)| files).collect();
        let description = LeftoverCopy {
            slug: asset.to_string(),
            release: None,
            files: files.into_iter().collect(),
        };
        return Ok(vec![Holder {
            leaf,
            name: asset.to_string(),
            description,
        }]);
    }

    let release_of = |leaf: &Leaf| {
        let mut all = listed.all.iter();
        all.find(|release| leaf.slug().release_id() == Some(release.id()))
    };
    found.sort_by_key(|(leaf, _)| release_of(leaf).map(Release::order));
    // An erasure refuses a version that a withdrawn release may have had too.
    let needs_id = sources.last_withdrawn(asset)?.is_some();
    let holders = found.into_iter().map(|(leaf, files)| {
        let id = leaf.slug().release_id();
        let release = listed.labels(&id.into_iter().collect()).pop();
        let name = match (&release, id) {
            (_, Some(id)) if needs_id => format!("{asset}@{id}"),
            (Some(release), _) => format!("{asset}@{}", release.pin()),
            (None, _) => asset.to_string(),
        };
        let description = LeftoverCopy {
            slug: asset.to_string(),
            release,
            files,
        };
        Holder {
            leaf,
            name,
            description,
        }
    });
    Ok(holders.collect())
}

/// Warns of the `copies` and `pictures` that stay, and records those about which the author has yet to decide.
pub(super) fn report(
    mut copies: Vec<Holder>,
    pictures: Vec<String>,
    are_copies_decided: bool,
    reason: &str,
    set: &mut ChangeSet,
) {
    let messages = copies.iter().map(|copy| copy.description.message()).chain(
        pictures
            .iter()
            .map(|slug| msg!("warning-erasure_pictures", where = slug)),
    );
    set.warnings.extend(messages.map(Warning::new));
    if are_copies_decided {
        copies.clear();
    }
    if copies.is_empty() && pictures.is_empty() {
        return;
    }

    let mut words = vec!["withdraw"];
    words.extend(copies.iter().map(|copy| copy.name.as_str()));
    words.extend(pictures.iter().flat_map(|slug| ["--pictures", slug]));
    words.extend(["--reason", reason]);
    set.leftovers = Some(Leftovers {
        command: SuggestedCommand::new(words),
        copies: copies.into_iter().map(|copy| copy.description).collect(),
        pictures,
    });
}
