//! This county's entries and their reception, for the page "Our entries" and its report.

use std::collections::BTreeSet;

use crate::{Adopter, AdoptionCounts, AdoptionItem, Entry, ReportInfo};

/// The entries of this node's publisher.
#[derive(Clone, Debug, Default)]
pub struct OwnEntries {
    /// Entries that other counties can adopt, the most widely used first.
    pub offers: Vec<OwnEntry>,
    /// This county's adoptions, sorted by title. Ended adoptions come last.
    pub uses: Vec<OwnUse>,
    /// This county's other entries, sorted by title.
    pub others: Vec<OwnEntry>,
    /// References of the recalled entries whose recalls are limited to certain versions.
    pub partly_recalled: BTreeSet<String>,
    /// Number of other counties that adopted any of this county's entries, by adoption stage. Each
    /// county is counted once, under the stage of its most advanced adoption.
    pub counties: AdoptionCounts,
}

/// An entry that this county publishes.
#[derive(Clone, Debug)]
pub struct OwnEntry {
    pub entry: Entry,
    /// Whether the entry has been neither changed nor confirmed for a year.
    pub is_stale: bool,
    /// The other counties that adopted the entry, including those that no longer use it.
    pub adopters: Vec<Adopter>,
    /// Reports from outside this county, newest first.
    pub reports: Vec<ReportInfo>,
}

/// A solution that this county uses or has used.
#[derive(Clone, Debug)]
pub struct OwnUse {
    /// The county's adoption of the solution. Its `version` is set only if the county has made the
    /// version public.
    pub adoption: AdoptionItem,
    /// Whether the yearly confirmation of use is due.
    pub is_due: bool,
    /// Whether the adoption of a product names no task.
    pub lacks_task: bool,
}
