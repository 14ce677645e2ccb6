//! Index of the reports, offers, services and assets that refer to other entries.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::vocabulary::ReportType;
use kreisnetz_identity::PublisherId;

use super::Subject;

/// An entry that is about other entries, or a service that uses them.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Referrer {
    pub entry: Subject,
    /// The modification date stated in the entry.
    pub modified: Option<Date>,
    /// `None` unless the entry is a report.
    pub report_type: Option<ReportType>,
    /// The entries that it refers to, following mergers and identity changes.
    pub about: Vec<Subject>,
    /// The same entries as the entry names them.
    pub(super) named: Vec<EntryRef>,
}

impl Referrer {
    /// Returns [`EntryRef::product`] of the reference to `subject`.
    pub(super) fn product_of(&self, subject: &Subject) -> Option<&ProductKey> {
        let index = self.about.iter().position(|about| about == subject)?;
        self.named[index].product()
    }

    /// Returns `None` if `entry` refers to nothing.
    pub(super) fn from_entry(subject: &Subject, entry: &Entry) -> Option<Self> {
        let named = entry.about();
        (!named.is_empty()).then(|| Self {
            entry: subject.clone(),
            modified: entry.modified(),
            report_type: entry.report().and_then(|report| report.report_type()),
            about: named
                .iter()
                .map(|to| (to.publisher(), to.slug().clone()))
                .collect(),
            named,
        })
    }
}

#[derive(Clone, Debug, Default)]
pub struct Referrers {
    by_entry: BTreeMap<Subject, Arc<Referrer>>,
    by_subject: BTreeMap<Subject, Vec<Arc<Referrer>>>,
}

impl Referrers {
    /// Sets or removes what `entry` refers to.
    pub(super) fn set(&mut self, entry: &Subject, referrer: Option<Referrer>) {
        if let Some(previous) = self.by_entry.remove(entry) {
            for subject in &previous.about {
                let referrers = self.by_subject.entry(subject.clone()).or_default();
                referrers.retain(|other| other.entry != *entry);
                if referrers.is_empty() {
                    self.by_subject.remove(subject);
                }
            }
        }

        if let Some(referrer) = referrer.map(Arc::new) {
            let subjects: BTreeSet<_> = referrer.about.iter().collect();
            for subject in subjects {
                self.by_subject
                    .entry(subject.clone())
                    .or_default()
                    .push(Arc::clone(&referrer));
            }
            self.by_entry.insert(entry.clone(), referrer);
        }
    }

    pub(super) fn for_subject(
        &self,
        subject: &Subject,
    ) -> impl Iterator<Item = &Referrer> + use<'_> {
        self.by_subject
            .get(subject)
            .into_iter()
            .flatten()
            .map(Arc::as_ref)
    }

    pub fn by_entry(&self, entry: &Subject) -> Option<&Referrer> {
        self.by_entry.get(entry).map(Arc::as_ref)
    }

    /// Returns the references in the reports of `author`.
    pub fn named_by(&self, author: PublisherId) -> impl Iterator<Item = &EntryRef> {
        let own = self
            .all()
            .filter(move |referrer| referrer.entry.0 == author && referrer.report_type.is_some());
        own.flat_map(|referrer| &referrer.named)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Referrer> {
        self.by_entry.values().map(Arc::as_ref)
    }

    pub fn subjects(&self) -> impl Iterator<Item = &Subject> {
        self.by_subject.keys()
    }
}
