//! Loads an entry by its digest.

use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::Digest;
use kreisnetz_store::{ReadError, StoreReader};

/// Loads a revision of an entry as it was signed. Returns `None` if it is not stored, or if its
/// publisher has signed something that is no entry.
///
/// For the current revision as users see it, use [`Snapshot::entry`](crate::Snapshot::entry).
pub fn load_revision(db: &StoreReader, digest: &Digest) -> Result<Option<Entry>, ReadError> {
    Ok(db
        .entry(digest)?
        .and_then(|bytes| Entry::parse(&bytes).ok()))
}
