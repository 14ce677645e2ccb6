//! Index of the adoptions in all catalogs.
//!
//! Every valid adoption is kept, regardless of its publisher. Whether and how it counts is computed
//! for a given day and membership view.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::task::{self, TASKS_MAX, Task};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{ProductKey, Slug};
use kreisnetz_identity::{Ags, Digest, PublisherId};
use serde::{Deserialize, Serialize};

use super::entry_map::{EntryMap, Subject};

/// Number of months for which a confirmation of use stays valid.
const CONFIRMED_MONTHS: i32 = 12;

/// A county's statement about its use of an entry.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Adoption {
    pub adopter: PublisherId,
    /// Slug of the adoption entry itself.
    pub slug: Slug,
    /// Sequence number of the head that last changed the adoption.
    pub rev: u64,
    /// The modification date stated in the entry.
    pub modified: Option<Date>,
    /// The adopted entry, as named in the adoption.
    pub target: Subject,
    /// AGS of the adopted entry's publisher, as stated in the adoption.
    pub target_ags: Option<Ags>,
    /// See [`EntryRef::product`].
    pub(super) target_product: Option<Box<ProductKey>>,
    /// The version in use, if the adopter published it. Few do.
    version: Option<Box<VersionInUse>>,
    pub stage: Stage,
    /// Start date of the current stage.
    pub since: Option<Date>,
    /// Date on which the adopter last confirmed the adoption, or else changed it.
    pub confirmed_on: Option<Date>,
    pub amounts: Amounts,
    pub contract_until: Option<Date>,
    /// The tasks that this version knows.
    tasks: [Option<&'static Task>; TASKS_MAX],
}

/// The adopted version, as far as it is known.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct VersionInUse {
    /// Sequence number and digest of the entry at the time of adoption.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pin: Option<(u64, Digest)>,
    /// Name of the version that the county runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// The costs that an entry states, in cents.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Amounts {
    pub once: Option<u64>,
    pub yearly: Option<u64>,
    pub is_estimate: bool,
}

impl Amounts {
    fn stated_in(entry: &Entry) -> Self {
        let Some(costs) = entry.costs() else {
            return Self::default();
        };
        Self {
            once: costs.once(),
            yearly: costs.yearly(),
            is_estimate: costs.is_estimate(),
        }
    }
}

/// The status of an adoption. The variants are ordered from strongest to weakest evidence of use.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum AdoptionClass {
    /// In operation, confirmed within 12 months.
    Confirmed,
    /// In operation, but not confirmed within 12 months.
    Unconfirmed,
    /// Interest or introduction.
    InProgress,
    /// No longer in use.
    Ended,
}

impl Adoption {
    /// Parses an adoption entry and returns it with the key of the adopted entry.
    ///
    /// Returns `None` if `entry` is not an adoption, or if `adopter` adopts one of its own entries.
    pub fn from_entry(adopter: PublisherId, rev: u64, entry: &Entry) -> Option<(Subject, Self)> {
        let view = entry.adoption()?;
        let about = view.about();
        if about.is_some_and(|about| about.publisher() == adopter) {
            return None;
        }

        let target = match about {
            Some(about) => (about.publisher(), about.slug().clone()),
            None => (adopter, entry.slug().clone()),
        };
        let mut tasks = entry.tasks().filter_map(task::by_id);
        let version = VersionInUse {
            pin: about.and_then(EntryRef::pin),
            name: view.version().map(str::to_owned),
        };
        let is_version_stated = version != VersionInUse::default();

        let adoption = Self {
            adopter,
            slug: entry.slug().clone(),
            rev,
            modified: entry.modified(),
            target: target.clone(),
            target_ags: about.and_then(EntryRef::ags),
            target_product: about.and_then(EntryRef::product).cloned().map(Box::new),
            version: is_version_stated.then(|| Box::new(version)),
            stage: view.stage(),
            since: view.since(),
            contract_until: view.contract_until(),
            confirmed_on: view.confirmed_on().or(entry.modified()),
            amounts: Amounts::stated_in(entry),
            tasks: std::array::from_fn(|_| tasks.next()),
        };
        Some((target, adoption))
    }

    /// Returns the sequence number and digest of the adopted entry, if the adopter published them.
    pub fn pin(&self) -> Option<(u64, Digest)> {
        self.version.as_ref()?.pin
    }

    /// Returns the version in use, if the adopter published it.
    pub fn version(&self) -> Option<&str> {
        self.version.as_ref()?.name.as_deref()
    }

    pub fn tasks(&self) -> impl Iterator<Item = &'static Task> + use<> {
        self.tasks.into_iter().flatten()
    }

    /// Whether the adoption is about a third-party product.
    pub fn is_product(&self) -> bool {
        self.target.0 == self.adopter
    }

    pub fn class(&self, today: Date) -> AdoptionClass {
        let is_fresh = |confirmed: Date| {
            confirmed
                .checked_add(CONFIRMED_MONTHS.months())
                .is_ok_and(|until| until >= today)
        };
        match self.stage {
            Stage::Operation if self.confirmed_on.is_some_and(is_fresh) => AdoptionClass::Confirmed,
            Stage::Operation => AdoptionClass::Unconfirmed,
            Stage::Ended => AdoptionClass::Ended,
            Stage::Interest | Stage::Introduction => AdoptionClass::InProgress,
        }
    }
}

/// All live adoptions, indexed by adopted entry.
#[derive(Clone, Debug, Default)]
pub struct AdoptionIndex {
    /// The keys of the adoptions of each adopted entry. The adoption of a product is its own
    /// subject, and is not listed here.
    by_subject: BTreeMap<Subject, Vec<Subject>>,
    /// Each adoption by its own key, with the key of the adopted entry.
    by_entry: EntryMap<Arc<(Subject, Adoption)>>,
}

impl AdoptionIndex {
    /// Inserts or replaces an adoption of `subject`.
    pub fn insert(&mut self, subject: Subject, adoption: Adoption) {
        let entry = (adoption.adopter, adoption.slug.clone());
        self.remove(&entry);
        if subject != entry {
            self.by_subject
                .entry(subject.clone())
                .or_default()
                .push(entry.clone());
        }
        self.by_entry.insert(entry, Arc::new((subject, adoption)));
    }

    pub fn remove(&mut self, entry: &Subject) {
        if let Some(removed) = self.by_entry.remove(entry)
            && let Some(adoptions) = self.by_subject.get_mut(&removed.0)
        {
            adoptions.retain(|other| other != entry);
            if adoptions.is_empty() {
                self.by_subject.remove(&removed.0);
            }
        }
    }

    /// Returns all adoptions, each with the key of the adopted entry.
    pub fn all(&self) -> impl Iterator<Item = (&Subject, &Adoption)> {
        self.by_entry.iter().map(|(.., it)| (&it.0, &it.1))
    }

    /// Returns each publisher's latest adoption of `subject`.
    pub fn for_subject(&self, subject: &Subject) -> Vec<&Adoption> {
        let mut newest: BTreeMap<PublisherId, &Adoption> = BTreeMap::new();
        let entries = self.by_subject.get(subject).into_iter().flatten();
        let indexed = entries
            .chain([subject])
            .filter_map(|entry| self.by_entry.get(entry));
        for (_, adoption) in indexed.map(Arc::as_ref).filter(|it| it.0 == *subject) {
            let known = newest.entry(adoption.adopter).or_insert(adoption);
            if (adoption.rev, adoption.modified, &known.slug)
                > (known.rev, known.modified, &adoption.slug)
            {
                *known = adoption;
            }
        }
        newest.into_values().collect()
    }

    /// Returns the publisher and slug of the adopted entry for the given adoption.
    pub fn subject_of(&self, adoption: &Subject) -> Option<&Subject> {
        self.by_entry.get(adoption).map(|it| &it.0)
    }

    /// Whether `entry` is the key of a known adoption.
    pub fn contains(&self, entry: &Subject) -> bool {
        self.by_entry.get(entry).is_some()
    }

    /// Returns a publisher's adoptions, each with the key of the adopted entry.
    pub fn by_adopter(&self, adopter: PublisherId) -> impl Iterator<Item = (&Subject, &Adoption)> {
        self.by_entry.of(adopter).map(|it| (&it.0, &it.1))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use jiff::civil::date;

    use super::*;

    const UELZEN: PublisherId = PublisherId::from_bytes([1; 32]);
    const COESFELD: PublisherId = PublisherId::from_bytes([2; 32]);

    fn kuubu() -> Subject {
        (UELZEN, "kuubu".parse().unwrap())
    }

    fn adoption(slug: &str, rev: u64, stage: Stage) -> Adoption {
        Adoption {
            adopter: COESFELD,
            slug: slug.parse().unwrap(),
            rev,
            modified: None,
            version: None,
            target: kuubu(),
            target_ags: None,
            target_product: None,

            stage,
            since: None,
            contract_until: None,
            confirmed_on: Some(date(2025, 11, 23)),
            amounts: Amounts::default(),
            tasks: [None; TASKS_MAX],
        }
    }

    #[test]
    fn newest_usage_report_supersedes_older_ones() {
        let mut index = AdoptionIndex::default();
        index.insert(kuubu(), adoption("a", 3, Stage::Introduction));
        index.insert(kuubu(), adoption("b", 5, Stage::Ended));
        let stages: Vec<_> = index
            .for_subject(&kuubu())
            .iter()
            .map(|adoption| adoption.stage)
            .collect();
        assert_eq!(stages, [Stage::Ended]);
        index.remove(&(COESFELD, "b".parse().unwrap()));
        assert_eq!(index.for_subject(&kuubu())[0].stage, Stage::Introduction);
    }

    #[test]
    fn most_recently_modified_record_wins_a_tie() {
        let mut index = AdoptionIndex::default();
        for (slug, day) in [("a", 1), ("b", 3), ("c", 2)] {
            let mut adoption = adoption(slug, 1, Stage::Introduction);
            adoption.modified = Some(date(2026, 1, day));
            index.insert(kuubu(), adoption);
        }
        assert_eq!(index.for_subject(&kuubu())[0].slug.as_str(), "b");
    }

    #[test]
    fn changing_the_referenced_entry_updates_the_index() {
        let mut index = AdoptionIndex::default();
        let other = (UELZEN, "marktplatz".parse().unwrap());
        index.insert(kuubu(), adoption("a", 3, Stage::Introduction));
        index.insert(other.clone(), adoption("a", 4, Stage::Introduction));
        assert!(index.for_subject(&kuubu()).is_empty());
        assert_eq!(
            index
                .by_adopter(COESFELD)
                .map(|(subject, _)| subject.clone())
                .collect::<Vec<_>>(),
            [other]
        );
    }

    #[test]
    fn adoptions_are_ordered_by_key() {
        let mut index = AdoptionIndex::default();
        for slug in ["c", "a", "b"] {
            index.insert(kuubu(), adoption(slug, 1, Stage::Introduction));
        }
        index.remove(&(COESFELD, "b".parse().unwrap()));
        let slugs = Vec::from_iter(index.all().map(|(_, adoption)| adoption.slug.as_str()));
        assert_eq!(slugs, ["a", "c"]);
    }

    #[test]
    fn confirmation_expires_after_twelve_months() {
        let operation = adoption("a", 1, Stage::Operation);
        assert_eq!(
            operation.class(date(2026, 11, 23)),
            AdoptionClass::Confirmed
        );
        assert_eq!(
            operation.class(date(2026, 11, 24)),
            AdoptionClass::Unconfirmed
        );
        assert_eq!(
            adoption("a", 1, Stage::Interest).class(date(2026, 11, 23)),
            AdoptionClass::InProgress
        );
    }
}
