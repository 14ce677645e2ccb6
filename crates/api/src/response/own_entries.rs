//! This county's entries and their reception, for the page "Our entries" and its report.

use std::collections::BTreeSet;

use crate::{Adopter, AdoptionCounts, AdoptionItem, Entry, ProposalItem, ReportInfo};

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
    pub inhabitants: Option<u64>,
    /// Changes that staff have proposed, oldest first.
    pub proposals: Vec<ProposalItem>,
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
    /// Whether a document is reused, which is no application.
    pub is_document: bool,
    /// Last day of the contract.
    pub contract_until: Option<crate::Day>,
    /// What other counties pay for the same solution.
    pub others_pay: Option<PerInhabitant>,
    /// Whether the yearly confirmation of use is due.
    pub is_due: bool,
    /// Whether the adoption of a product names no task.
    pub lacks_task: bool,
}

/// The range of yearly prices for each inhabitant, rounded to cents.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct PerInhabitant {
    pub lowest_cents: u64,
    pub highest_cents: u64,
    pub counties: u64,
}

/// Something that a publisher introduces or operates, for its page.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct UsedSoftware {
    /// The reference of the solution.
    pub reference: String,
    pub title: crate::UntrustedText,
    pub task: Option<&'static kreisnetz_entries::task::Task>,
    pub origin: SoftwareOrigin,
    /// Whether the reader's county, if it is another one, uses it too.
    pub is_also_ours: bool,
}

#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum SoftwareOrigin {
    OwnService,
    /// The work of another member.
    Reused,
    Product,
}
