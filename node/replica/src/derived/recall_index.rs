//! Index of the `recall` entries in all catalogs.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::release::{Release, THEFT_REASON};
use kreisnetz_identity::{Digest, PublisherId};

use super::version_names::covers;

/// A publisher's warning not to use some versions of an entry.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Recall {
    /// Key of the `recall` entry.
    pub entry: EntryKey,
    pub about: EntryRef,
    /// The recalled versions. An empty list means all versions.
    pub versions: Vec<String>,
    /// The main files that are recalled under any name.
    pub digests: Vec<Digest>,
    /// The date on which the recall was issued or lifted.
    pub modified: Option<Date>,
    pub is_cleared: bool,
    /// Whether a recovery has signed it.
    is_about_theft: bool,
}

impl Recall {
    pub fn from_entry(author: PublisherId, entry: &Entry) -> Option<Self> {
        let view = entry.recall()?;
        Some(Self {
            entry: EntryKey::new(author, entry.slug().clone()),
            about: view.about()?,
            versions: view.versions().into_iter().map(str::to_owned).collect(),
            digests: view.digests(),
            modified: entry.modified(),
            is_about_theft: view.reason()?.get("de") == Some(THEFT_REASON),
            is_cleared: view.all_clear().is_some(),
        })
    }

    /// Whether the recall is about the files of `release`. After a theft, it may cover an honest
    /// release only because the thief has used the same name.
    pub fn condemns_files_of(&self, release: &Release) -> bool {
        let has_digest = release
            .digest
            .is_some_and(|digest| self.digests.contains(&digest));
        self.covers(release) && (has_digest || !self.is_about_theft)
    }

    /// Whether the recall is in force for `release`.
    pub fn covers(&self, release: &Release) -> bool {
        !self.is_cleared && self.names_release(release)
    }

    /// Whether the recall has the name or the digest of `release`, even if it has been lifted. An
    /// unknown release could be any, so every recall names it.
    pub fn names_release(&self, release: &Release) -> bool {
        let has_digest = release
            .digest
            .is_some_and(|digest| self.digests.contains(&digest));
        has_digest || release.name().is_none_or(|name| self.names_version(name))
    }

    fn names_version(&self, version: &str) -> bool {
        self.versions.is_empty() || self.versions.iter().any(|name| covers(name, version))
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

    pub(super) fn for_entry_key(&self, entry_key: &EntryKey) -> &[Arc<Recall>] {
        self.by_entry_key.get(entry_key).map_or(&[], Vec::as_slice)
    }
}
