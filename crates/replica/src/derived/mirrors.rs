//! Relates a mirrored entry to the entries that members publish for the same software.

use kreisnetz_api::SolutionRole;
use kreisnetz_entries::entry::Entry;

use super::{Derived, Subject};

/// Returns the assets in the solution of `subject` that are not mirrors, the most adopted first.
/// Their publishers claim to be the maker, which cannot be verified offline.
#[must_use]
pub fn originals<'a>(subject: &'a Subject, derived: &'a Derived) -> Vec<&'a Subject> {
    let mut entries = derived.solutions.entries(subject);
    entries.retain(|entry| derived.solutions.role(entry) == Some(SolutionRole::Asset));
    entries
}

/// Whether an entry is a mirror that its source no longer lists and that nobody has adopted.
/// Searches and exports omit such mirrors.
#[must_use]
pub fn is_retired(subject: &Subject, entry: &Entry, derived: &Derived) -> bool {
    entry.mirror().is_some_and(|mirror| mirror.is_delisted())
        && (derived.adoptions.for_subject(subject).iter()).all(|it| it.stage == "ended")
}
