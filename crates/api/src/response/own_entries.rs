//! This county's entries and their reception, for the page "Our entries" and its report.

use crate::{
    AdopterItem, AdoptionCounts, AdoptionItem, Entry, JudgementInfo, ProposalItem, UntrustedText,
};

/// The entries of this node's publisher.
#[derive(Clone, Debug, Default)]
pub struct OwnEntries {
    /// Entries that others can adopt, the most used first.
    pub offers: Vec<OwnEntry>,
    /// Adoptions, sorted by title. Ended ones come last.
    pub uses: Vec<OwnUse>,
    /// All other listed entries, sorted by title.
    pub others: Vec<OwnEntry>,
    /// Number of mirrored entries. They are not listed, because the county did not make them.
    pub mirrors: u64,
    /// Other counties that adopted any offer. Each counts once, by its most advanced adoption.
    pub counties: AdoptionCounts,
    /// Submitted proposals, oldest first.
    pub proposals: Vec<ProposalItem>,
}

/// An own entry other than an adoption.
#[derive(Clone, Debug)]
pub struct OwnEntry {
    pub entry: Entry,
    /// Whether it was neither changed nor confirmed for a year.
    pub is_stale: bool,
    /// One item per other county, including ended adoptions.
    pub adopters: Vec<AdopterItem>,
    /// Evaluations, pilots and feedback from outside this county, newest first.
    pub judgements: Vec<JudgementInfo>,
}

/// An own adoption.
#[derive(Clone, Debug)]
pub struct OwnUse {
    /// Title of the adopted entry, or name of the product.
    pub title: UntrustedText,
    /// Maker of the product, if the adoption names one.
    pub vendor: Option<UntrustedText>,
    /// Its `version` is the published one, never the private record.
    pub adoption: AdoptionItem,
    /// Whether the yearly confirmation is due.
    pub is_due: bool,
}
