//! Decides whether a mirrored entry has given way to its maker's own.
//!
//! Nobody can prove offline who owns a repository. The maker is therefore any member that publishes
//! an asset with the same repository in its own name.

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::entry::Entry;
use kreisnetz_store::Reader;

use super::follow::conforming;
use super::{Derived, MembershipView, Repository, SILENT_AFTER_SECONDS, Subject};
use crate::system::clock::day_of;

/// Returns the entry that takes the place of a mirrored one; of several, the one that was issued
/// first. An invalid one, or one whose publisher is silent by the end of today, supersedes nothing.
pub(crate) fn superseded_by(
    mirror: &Entry,
    reader: &Reader,
    derived: &Derived,
    membership: &MembershipView,
    today: Date,
) -> Result<Option<Subject>, Failure> {
    let Some(repository) = Repository::of(mirror) else {
        return Ok(None);
    };
    let mut originals = Vec::new();
    for subject in derived.originals.naming(repository) {
        if membership.is_searched(&subject.0)
            && let Some(known) = derived.publisher(&subject.0)
            && known
                .last_signed()
                .is_some_and(|signed| day_of(signed.plus(SILENT_AFTER_SECONDS)) > today)
            && let Some((_, entry)) = conforming(known, &subject, reader)?
        {
            originals.push((entry.issued(), subject));
        }
    }
    Ok(originals.into_iter().min().map(|(_, subject)| subject))
}

/// Says whether an entry is a mirror that searches and exports leave out: it is superseded, or its
/// source no longer lists it.
pub(crate) fn is_retired(
    entry: &Entry,
    reader: &Reader,
    derived: &Derived,
    membership: &MembershipView,
    today: Date,
) -> Result<bool, Failure> {
    let Some(mirror) = entry.mirror() else {
        return Ok(false);
    };
    Ok(mirror.is_delisted() || superseded_by(entry, reader, derived, membership, today)?.is_some())
}
