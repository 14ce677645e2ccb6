//! Index of the `recall` entries in all catalogs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_identity::PublisherId;

/// A publisher's warning not to use an entry, or some of its releases.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Recall {
    /// Key of the `recall` entry.
    pub entry: EntryKey,
    pub about: EntryRef,
    pub releases: BTreeSet<ReleaseId>,
    /// The date on which the recall was issued or lifted.
    pub modified: Option<Date>,
    pub is_cleared: bool,
}

impl Recall {
    pub fn from_entry(author: PublisherId, entry: &Entry) -> Option<Self> {
        let view = entry.recall()?;
        Some(Self {
            entry: EntryKey::new(author, entry.slug().clone()),
            about: view.about()?,
            releases: view.release_ids(),
            modified: entry.modified(),
            is_cleared: view.all_clear().is_some(),
        })
    }

    /// Returns the releases that it names, unless it was lifted.
    pub fn open_releases(&self) -> impl Iterator<Item = ReleaseId> {
        let open = (!self.is_cleared).then_some(&self.releases);
        open.into_iter().flatten().copied()
    }

    /// Whether the recall is in force for `release`.
    pub fn covers(&self, release: Option<ReleaseId>) -> bool {
        !self.is_cleared && self.concerns(release)
    }

    /// Like [`Self::covers`], even after an all-clear. `None` is a release that is unknown or no longer
    /// listed. Its publisher cannot name it, so every recall concerns it.
    pub fn concerns(&self, release: Option<ReleaseId>) -> bool {
        release.is_none_or(|id| self.releases.contains(&id))
    }
}

/// An index of the live recalls from all publishers.
#[derive(Clone, Debug, Default)]
pub struct Recalls {
    by_entry: BTreeMap<EntryKey, Arc<Recall>>,
    by_entry_key: BTreeMap<EntryKey, Vec<Arc<Recall>>>,
}

impl Recalls {
    /// Sets or removes a recall. Call [`Self::linked`] afterwards to update the lookups.
    pub(super) fn set(&mut self, entry: &EntryKey, recall: Option<Recall>) {
        match recall {
            Some(recall) => self.by_entry.insert(entry.clone(), Arc::new(recall)),
            None => self.by_entry.remove(entry),
        };
    }

    /// Returns a copy of the index with its lookup tables rebuilt.
    pub(super) fn linked(&self, resolve: impl Fn(&EntryRef) -> EntryKey) -> Self {
        let mut by_entry_key: BTreeMap<EntryKey, Vec<Arc<Recall>>> = BTreeMap::new();
        for recall in self.by_entry.values() {
            let entry_key = resolve(&recall.about);
            by_entry_key
                .entry(entry_key)
                .or_default()
                .push(recall.clone());
        }
        Self {
            by_entry: self.by_entry.clone(),
            by_entry_key,
        }
    }

    /// Returns the entries that have a recall, even a lifted one.
    pub fn entries(&self) -> impl Iterator<Item = &EntryKey> {
        self.by_entry_key.keys()
    }

    pub(super) fn for_entry_key(&self, entry_key: &EntryKey) -> &[Arc<Recall>] {
        self.by_entry_key.get(entry_key).map_or(&[], Vec::as_slice)
    }
}
