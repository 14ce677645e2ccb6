//! Index of the `recall` entries in all catalogs.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_identity::PublisherId;

use super::Subject;
use super::version_names::{covers_precisely, may_cover};

/// A publisher's warning not to use some versions of an entry.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Recall {
    /// Key of the `recall` entry.
    pub entry: Subject,
    pub about: EntryRef,
    /// The recalled versions. An empty list means all versions.
    pub versions: Vec<String>,
    /// Narrows `versions` by notations that 0.10.0 does not know, unless it is empty.
    pub only: Vec<String>,
    /// The date on which the recall was issued or lifted.
    pub modified: Option<Date>,
    pub is_cleared: bool,
}

impl Recall {
    pub fn from_entry(author: PublisherId, entry: &Entry) -> Option<Self> {
        let view = entry.recall()?;
        Some(Self {
            entry: (author, entry.slug().clone()),
            about: view.about()?,
            versions: view.versions().into_iter().map(str::to_owned).collect(),
            only: entry.body()?.texts("only").map(str::to_owned).collect(),
            modified: entry.modified(),
            is_cleared: view.all_clear().is_some(),
        })
    }

    /// Returns the versions as the author has named them.
    pub fn names(&self) -> &[String] {
        if self.only.is_empty() || self.versions.is_empty() {
            &self.versions
        } else {
            &self.only
        }
    }

    /// Whether the recall is in force for `version`. An unknown version counts as affected.
    pub fn affects(&self, version: Option<&str>) -> bool {
        let is_named = |version| {
            let is_spared = !self.only.is_empty()
                && !self.only.iter().any(|name| covers_precisely(name, version));
            self.versions.iter().any(|name| may_cover(name, version)) && !is_spared
        };
        !self.is_cleared && (self.versions.is_empty() || version.is_none_or(is_named))
    }
}

/// An index of the live recalls from all publishers.
#[derive(Clone, Debug, Default)]
pub struct Recalls {
    by_entry: BTreeMap<Subject, Arc<Recall>>,
    by_subject: BTreeMap<Subject, Vec<Arc<Recall>>>,
}

impl Recalls {
    /// Sets or removes a recall. Call [`Self::linked`] afterwards to update the lookups.
    pub(super) fn set(&mut self, entry: &Subject, recall: Option<Recall>) {
        match recall {
            Some(recall) => self.by_entry.insert(entry.clone(), Arc::new(recall)),
            None => self.by_entry.remove(entry),
        };
    }

    /// Returns a copy of the index with its lookup tables rebuilt.
    pub(super) fn linked(&self, resolve: impl Fn(&EntryRef) -> Subject) -> Self {
        let mut by_subject: BTreeMap<Subject, Vec<Arc<Recall>>> = BTreeMap::new();
        for recall in self.by_entry.values() {
            let subject = resolve(&recall.about);
            by_subject.entry(subject).or_default().push(recall.clone());
        }
        Self {
            by_entry: self.by_entry.clone(),
            by_subject,
        }
    }

    pub(super) fn for_subject(&self, subject: &Subject) -> &[Arc<Recall>] {
        self.by_subject.get(subject).map_or(&[], Vec::as_slice)
    }
}
