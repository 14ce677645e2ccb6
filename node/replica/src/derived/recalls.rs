//! Finds recalled entries that this county still uses.

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{Content, Leaf};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::StoreReader;

use super::{Adoption, Derived, Subject};
use kreisnetz_home::store::read_failure;

/// Withdrawal reason for an entry that must no longer be used.
pub const RECALL: &str = "recall";

/// Returns our adoption of `subject`, unless it has ended.
pub fn in_use<'d>(
    derived: &'d Derived,
    own: PublisherId,
    subject: &Subject,
) -> Option<&'d Adoption> {
    derived
        .adoptions_of(subject)
        .into_iter()
        .find(|adoption| adoption.adopter == own && adoption.stage != Stage::Ended)
}

/// Returns the tombstone of a recalled entry and the version of it that we adopted. Returns `None`
/// if we do not use the entry or it was not withdrawn by a recall.
pub fn recalled(
    reader: &StoreReader,
    derived: &Derived,
    own: PublisherId,
    subject: &Subject,
) -> Result<Option<(Leaf, Entry)>, Failure> {
    let Some(adoption) = in_use(derived, own, subject) else {
        return Ok(None);
    };
    let Some(leaf) = reader.leaf(&subject.0, &subject.1).map_err(read_failure)? else {
        return Ok(None);
    };
    if !matches!(leaf.content(), Content::Withdrawn { reason } if reason == RECALL) {
        return Ok(None);
    }
    let Some(digest) = derived.holdings.adopted_digest(adoption) else {
        return Ok(None);
    };
    let bytes = reader.entry(&digest).map_err(read_failure)?;
    Ok(bytes
        .and_then(|bytes| Entry::parse(&bytes).ok())
        .map(|entry| (leaf, entry)))
}
