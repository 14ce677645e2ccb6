//! Relates a mirrored entry to the entries that members publish for the same software.

use kreisnetz_api::SolutionRole;
use kreisnetz_entries::entry::Entry;

use super::{Derived, Subject};

/// Returns the original (not mirrored) assets for the same software as `subject`, most adopted
/// first.
///
/// "Original" does not prove that the asset's publisher made the software.
pub fn originals<'a>(subject: &'a Subject, derived: &'a Derived) -> Vec<&'a Subject> {
    let mut entries = derived.solutions.entries(subject);
    entries.retain(|entry| derived.solutions.role(entry) == Some(SolutionRole::Asset));
    entries
}

/// Whether `entry` mirrors software that has been removed from its public directory and that nobody
/// uses. Such entries are left out of searches and exports.
pub fn is_retired(subject: &Subject, entry: &Entry, derived: &Derived) -> bool {
    entry.mirror().is_some_and(|mirror| mirror.is_delisted())
        && (derived.adoptions.for_subject(subject).iter()).all(|it| it.stage == "ended")
}
