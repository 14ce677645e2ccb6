//! Which of an asset's releases is the latest, and which is on offer.

use std::collections::{BTreeMap, BTreeSet};

use super::{Release, ReleaseId};
use crate::Slug;
use crate::entry::Entry;
use crate::kind::Kind;

/// What one catalog says about the releases of an asset. It knows nothing of blocks.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The listed releases, in the order of publication.
    releases: Vec<Release>,
    /// The releases that an open recall names.
    recalled: BTreeSet<ReleaseId>,
}

impl History {
    pub fn new(mut releases: Vec<Release>, recalled: BTreeSet<ReleaseId>) -> Self {
        releases.sort_by_key(Release::order);
        Self { releases, recalled }
    }

    /// Returns the history of each asset among the `entries` of one catalog. A mirror has none.
    pub fn of_catalog<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> BTreeMap<Slug, Self> {
        let mut assets = Vec::new();
        let mut releases: BTreeMap<Slug, Vec<Release>> = BTreeMap::new();
        let mut recalled: BTreeMap<Slug, BTreeSet<ReleaseId>> = BTreeMap::new();
        for entry in entries {
            if entry.kind() == Some(Kind::Asset) && entry.mirror().is_none() {
                assets.push(entry.slug().clone());
            } else if let Some(release) = Release::from_entry(entry) {
                releases
                    .entry(entry.slug().asset())
                    .or_default()
                    .push(release);
            } else if let Some(recall) = entry.recall()
                && recall.all_clear().is_none()
                && let Some(about) = recall.about()
            {
                let of_asset = recalled.entry(about.slug().clone()).or_default();
                of_asset.extend(recall.release_ids());
            }
        }

        let histories = assets.into_iter().map(|slug| {
            let releases = releases.remove(&slug).unwrap_or_default();
            let recalled = recalled.remove(&slug).unwrap_or_default();
            (slug, Self::new(releases, recalled))
        });
        histories.collect()
    }

    /// Returns the listed releases, in the order of publication.
    pub fn releases(&self) -> &[Release] {
        &self.releases
    }

    pub fn is_recalled(&self, release: &Release) -> bool {
        self.recalled.contains(&release.id())
    }

    /// Returns the release that pages and drafts show: the latest, or the last if all are set aside.
    pub fn shown(&self) -> Option<&Release> {
        self.releases
            .iter()
            .max_by_key(|release| release.prominence())
    }

    /// Returns the last release that is not set aside.
    pub fn latest(&self) -> Option<&Release> {
        self.shown().filter(|release| !release.is_aside)
    }

    /// Returns the latest release, unless it is recalled. No other release takes its place.
    pub fn offer(&self) -> Option<&Release> {
        self.latest().filter(|release| !self.is_recalled(release))
    }
}
