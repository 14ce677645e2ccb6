//! Decides the state of each release of an asset, which one is the latest, and which is on offer.
//!
//! Readers, authors, keepers and a recovery differ only in where they get the [`Statements`].

use std::collections::{BTreeMap, BTreeSet};

use super::{Release, ReleaseId, is_pre_release};
use crate::Slug;
use crate::entry::Entry;
use crate::kind::Kind;

/// What the publisher and the trustees have said about the releases of one asset.
#[derive(Clone, Debug, Default)]
pub struct Statements {
    /// The releases that the catalog lists, in any order.
    pub listed: Vec<Release>,
    /// The releases that an open recall names.
    pub recalled: BTreeSet<ReleaseId>,
    pub erased: BTreeSet<ReleaseId>,
    pub blocked: BTreeSet<ReleaseId>,
}

impl Statements {
    /// Adds what `entry` says, if it is a release or a recall. It must concern this asset.
    pub fn add(&mut self, entry: &Entry) {
        self.listed.extend(Release::from_entry(entry));
        if let Some(recall) = entry.recall() {
            self.recalled.extend(recall.open_release_ids());
        }
    }
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum State {
    /// The latest release, unless it is recalled.
    Offered,
    Earlier,
    /// Its publisher does not want it to be the latest.
    Aside,
    Recalled,
    Blocked,
    Erased,
    /// Withdrawn without an erasure, or never listed.
    Unlisted,
}

/// The releases of an asset. It knows nothing of what a county has saved, or was warned of.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// Its releases are in the order of publication.
    statements: Statements,
    /// The index of [`Self::shown`].
    shown: Option<usize>,
}

impl History {
    pub fn new(mut statements: Statements) -> Self {
        statements.listed.sort_by_key(Release::order);
        // A blocked release counts only if there is no other, because the charter deletes it on all nodes.
        let shown = (0..statements.listed.len()).max_by_key(|&index| {
            let release = &statements.listed[index];
            let is_blocked = statements.blocked.contains(&release.id());
            (!is_blocked, !release.is_aside, index)
        });
        Self { statements, shown }
    }

    /// Returns the history of `listed` if nothing else is known about them.
    pub fn of_releases(listed: Vec<Release>) -> Self {
        Self::new(Statements {
            listed,
            ..Statements::default()
        })
    }

    /// Returns the history of each asset among the live `entries` of one catalog. A mirror has none.
    pub fn of_catalog<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> BTreeMap<Slug, Self> {
        let mut assets = Vec::new();
        let mut statements: BTreeMap<Slug, Statements> = BTreeMap::new();
        for entry in entries {
            if entry.kind() == Some(Kind::Asset) && entry.mirror().is_none() {
                assets.push(entry.slug().clone());
            } else if entry.kind() == Some(Kind::Release) {
                let asset = entry.slug().asset();
                statements.entry(asset).or_default().add(entry);
            } else if let Some(about) = entry.recall().and_then(|recall| recall.about()) {
                let asset = about.slug().clone();
                statements.entry(asset).or_default().add(entry);
            }
        }

        let histories = assets.into_iter().map(|slug| {
            let history = Self::new(statements.remove(&slug).unwrap_or_default());
            (slug, history)
        });
        histories.collect()
    }

    /// Returns the listed releases, in the order of publication.
    pub fn releases(&self) -> &[Release] {
        &self.statements.listed
    }

    /// Returns the state of `release`, which need not be listed.
    pub fn state(&self, release: &Release) -> State {
        let id = release.id();
        if self.statements.erased.contains(&id) {
            return State::Erased;
        }
        if self.statements.blocked.contains(&id) {
            return State::Blocked;
        }
        let Some(listed) = self.find(release) else {
            return State::Unlisted;
        };

        if self.is_recalled(id) {
            State::Recalled
        } else if listed.is_aside {
            State::Aside
        } else if self.shown() == Some(listed) {
            State::Offered
        } else {
            State::Earlier
        }
    }

    /// Returns the listed release with the files of `release`.
    fn find(&self, release: &Release) -> Option<&Release> {
        let listed = self.releases();
        let has_same_files = |other: &&Release| other.manifest == release.manifest;
        match listed.binary_search_by_key(&release.order(), Release::order) {
            Ok(index) => listed.get(index).filter(has_same_files),
            // A release that was withdrawn and published again has a new number.
            Err(_) => listed.iter().find(has_same_files),
        }
    }

    /// Whether an open recall names the release `id`, even if that is not listed.
    pub fn is_recalled(&self, id: ReleaseId) -> bool {
        self.statements.recalled.contains(&id)
    }

    /// Returns the release that pages and drafts show: the latest, or the last if all are set aside.
    pub fn shown(&self) -> Option<&Release> {
        self.releases().get(self.shown?)
    }

    /// Returns the last release that is not set aside.
    pub fn latest(&self) -> Option<&Release> {
        self.shown().filter(|release| !release.is_aside)
    }

    /// Whether there are releases, but no latest one.
    pub fn are_all_aside(&self) -> bool {
        self.shown.is_some() && self.latest().is_none()
    }

    /// Returns the latest release, unless something speaks against it. No other release takes its place.
    pub fn offer(&self) -> Option<&Release> {
        self.latest()
            .filter(|release| self.state(release) == State::Offered)
    }

    /// Returns the release that a new one has to beat in order to become the latest. While all are set
    /// aside, that is the highest final version, or else the highest of all. Otherwise any alpha would take the offer.
    pub fn benchmark<'a>(&'a self) -> Option<&'a Release> {
        if let Some(latest) = self.latest() {
            return Some(latest);
        }
        let is_final = |release: &&Release| !release.version.as_deref().is_some_and(is_pre_release);
        let highest = |highest: &'a Release, next: &'a Release| {
            if next.precedes(highest) {
                highest
            } else {
                next
            }
        };
        let all = self.releases().iter();
        all.clone()
            .filter(is_final)
            .reduce(highest)
            .or_else(|| all.reduce(highest))
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::Date;
    use kreisnetz_identity::Digest;

    use super::*;

    /// Returns releases with the `versions`. A leading `~` sets one aside.
    fn releases(versions: &[&str]) -> Vec<Release> {
        let release = |(number, version): (u8, &&str)| Release {
            date: Date::default(),
            number: number.into(),
            version: Some(version.trim_start_matches('~').to_owned()),
            is_aside: version.starts_with('~'),
            manifest: Digest::from_bytes([number; 32]),
        };
        (1..).zip(versions).map(release).collect()
    }

    #[test]
    fn each_release_has_one_state() {
        use State::{Aside, Blocked, Earlier, Erased, Offered, Recalled, Unlisted};
        let all = releases(&["1", "2", "3", "~4", "5", "6", "7"]);
        let history = History::new(Statements {
            listed: all[..5].to_vec(),
            recalled: [all[0].id(), all[6].id()].into(),
            erased: [all[5].id()].into(),
            blocked: [all[4].id()].into(),
        });

        let states: Vec<_> = all.iter().map(|release| history.state(release)).collect();
        assert_eq!(
            states,
            [Recalled, Earlier, Offered, Aside, Blocked, Erased, Unlisted]
        );
        assert_eq!(history.offer(), Some(&all[2]));
    }

    #[test]
    fn recalled_latest_release_has_no_substitute() {
        let all = releases(&["1", "2"]);
        let history = History::new(Statements {
            listed: all.clone(),
            recalled: [all[1].id()].into(),
            ..Statements::default()
        });
        assert_eq!(history.latest(), Some(&all[1]));
        assert_eq!(history.offer(), None);
        assert_eq!(history.state(&all[0]), State::Earlier);
    }

    #[test]
    fn highest_final_version_stands_in_for_the_latest() {
        let all = releases(&["~2.0", "~3.0-rc1", "~1.9.1"]);
        let history = History::of_releases(all.clone());
        assert!(history.are_all_aside());
        assert_eq!(history.benchmark(), Some(&all[0]));
        let only_beta = History::of_releases(all[1..2].to_vec());
        assert_eq!(only_beta.benchmark(), Some(&all[1]));
    }
}
