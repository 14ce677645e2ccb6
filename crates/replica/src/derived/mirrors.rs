//! Decides whether a mirrored entry is superseded by its maintainer's own entry.
//!
//! Repository ownership cannot be proved offline, so any member that publishes a non-mirrored asset
//! with the same repository counts as the maintainer.

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::SILENT_AFTER_SECONDS;
use kreisnetz_entries::entry::Entry;
use kreisnetz_store::Reader;

use super::update::readable_entry;
use super::{Derived, MembershipView, Repository, Subject};
use kreisnetz_home::system::clock::day_of;

/// Returns the maintainer's own entry that supersedes `mirror`. If there are several, returns the
/// one issued first.
///
/// Ignores invalid entries, and entries of publishers that count as inactive by the end of `today`.
pub fn superseded_by(
    mirror: &Entry,
    reader: &Reader,
    derived: &Derived,
    membership: &MembershipView,
    today: Date,
) -> Result<Option<Subject>, Failure> {
    let Some(repository) = Repository::from_entry(mirror) else {
        return Ok(None);
    };
    let mut originals = Vec::new();
    for subject in derived.originals.entries_for(repository) {
        if membership.is_member_or_own(&subject.0)
            && let Some(known) = derived.publisher(&subject.0)
            && known
                .last_signed()
                .is_some_and(|signed| day_of(signed.plus(SILENT_AFTER_SECONDS)) > today)
            && let Some((_, entry)) = readable_entry(known, &subject, reader)?
        {
            originals.push((entry.issued(), subject));
        }
    }
    Ok(originals.into_iter().min().map(|(_, subject)| subject))
}

/// Whether an entry is a retired mirror, which searches and exports omit. A mirror is retired once
/// it is superseded or its source no longer lists it.
pub fn is_retired(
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
