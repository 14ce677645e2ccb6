//! Finds what still has the files of an erasure, so that its author can decide about that too.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{LeftoverCopy, Leftovers, Warning};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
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
    /// The SHA-256 of each file, with the slug of its entry.
    own: BTreeSet<(Slug, [u8; 32])>,
    /// The files that count in any other entry. Unrelated programs share licence texts and libraries, so
    /// theirs do not.
    anywhere: BTreeSet<[u8; 32]>,
    releases: BTreeSet<ReleaseId>,
}

impl Suspects {
    /// Returns the files of the `erased` leaves, except those that an earlier release has which stays.
    fn of(sources: &PlanSources, erased: &BTreeMap<Slug, Leaf>) -> Result<Self, Failure> {
        let mut suspects = Self::default();
        let assets: BTreeSet<_> = erased.keys().map(Slug::asset).collect();
        for asset in assets {
            let entry = sources.signed(&asset)?;
            let asset_type = entry.as_ref().and_then(|entry| entry.asset()?.asset_type());
            // The type of a withdrawn asset is no longer known.
            let is_shareable = entry.is_none() || asset_type == Some(AssetType::Software);

            // The place of a withdrawn release in the order is not known either, so it comes first.
            let listed = sources.releases(&asset)?.all;
            let listed = listed.iter().map(|release| asset.of_release(release.id()));
            let withdrawn = erased.range(asset.releases());
            let withdrawn = withdrawn.filter(|(_, leaf)| leaf.entry().is_none());
            let in_order = withdrawn.map(|(slug, _)| slug.clone()).chain(listed);

            let mut harmless = BTreeSet::new();
            for slug in in_order.chain([asset.clone()]) {
                let files = files_of(sources, &slug)?;
                let digests = files.iter().map(|file| *file.sha256());
                if !erased.contains_key(&slug) {
                    harmless.extend(digests);
                    continue;
                }
                suspects.releases.extend(slug.release_id());
                for digest in digests.filter(|digest| !harmless.contains(digest)) {
                    suspects.own.insert((asset.clone(), digest));
                    if !is_shareable {
                        suspects.anywhere.insert(digest);
                    }
                }
            }
        }
        Ok(suspects)
    }

    /// Returns the paths of the suspected files that `leaf` has, or `None` if it is not concerned.
    fn found_in(&self, sources: &PlanSources, leaf: &Leaf) -> Result<Option<Vec<String>>, Failure> {
        let slug = leaf.slug();
        let is_same_release = slug
            .release_id()
            .is_some_and(|id| self.releases.contains(&id));
        if leaf.entry().is_none() && !is_same_release {
            return Ok(None);
        }

        let asset = slug.asset();
        let mut files = files_of(sources, slug)?;
        files.retain(|file| {
            is_same_release
                || self.anywhere.contains(file.sha256())
                || self.own.contains(&(asset.clone(), *file.sha256()))
        });
        let paths: Vec<_> = files.iter().map(|file| file.path().to_string()).collect();
        Ok((is_same_release || !paths.is_empty()).then_some(paths))
    }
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
    if suspects.own.is_empty() && suspects.releases.is_empty() {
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
        return Ok(vec![Holder { leaf, name: asset.to_string(), description }]);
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
        let description = LeftoverCopy { slug: asset.to_string(), release, files };
        Holder { leaf, name, description }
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
