//! The adoptions in all catalogs.
//!
//! Every valid adoption is kept, regardless of its publisher. Whether and how it counts is decided by
//! [`Solution`](super::Solution).

use jiff::civil::Date;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::PublisherId;
use serde::{Deserialize, Serialize};

/// A county's statement about its use of an entry.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Adoption {
    pub adopter: PublisherId,
    /// Slug of the adoption entry itself.
    pub slug: Slug,
    /// Sequence number of the head that last changed the adoption.
    pub rev: u64,
    /// The modification date stated in the entry.
    pub modified: Option<Date>,
    /// The adopted entry, as named in the adoption. For the use of a product, the adoption itself.
    pub target: EntryKey,
    pub stage: Stage,
    /// Start date of the current stage.
    pub since: Option<Date>,
    pub amounts: Amounts,
}

/// The costs that an entry states, in cents.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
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

impl Adoption {
    /// Returns the key of the adoption entry itself.
    pub fn key(&self) -> EntryKey {
        EntryKey::new(self.adopter, self.slug.clone())
    }

    /// Returns `None` if `entry` is not an adoption, or if `adopter` adopts one of its own entries.
    pub fn from_entry(adopter: PublisherId, rev: u64, entry: &Entry) -> Option<Self> {
        let view = entry.adoption()?;
        let about = view.about();
        if about.is_some_and(|about| about.publisher() == adopter) {
            return None;
        }

        let target = match about {
            Some(about) => EntryKey::new(about.publisher(), about.slug().clone()),
            None => EntryKey::new(adopter, entry.slug().clone()),
        };
        Some(Self {
            adopter,
            slug: entry.slug().clone(),
            rev,
            modified: entry.modified(),
            target,
            stage: view.stage(),
            since: view.since(),
            amounts: Amounts::stated_in(entry),
        })
    }

    /// Whether the adoption names an outside product, and not another publisher's entry.
    pub fn names_product(&self) -> bool {
        self.target.publisher == self.adopter
    }
}
