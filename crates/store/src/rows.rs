//! Decodes rows of the tables and checks them: heads by their signature, entries by their digest.

use std::ops::RangeInclusive;

use kreisnetz_catalog::{Head, Leaf, parse_head, verify_head};
use kreisnetz_identity::{Digest, Identity, PublisherId, Verified};
use redb::ReadableTable;

use crate::tables::Id;
use crate::{ReadError, StorageFault};

/// Bytes of one leaf at most: slug 64, kind and reason 32 each, digest and numbers.
const LEAF_BYTES_MAX: usize = 256;

/// Sorts after every slug.
const AFTER_SLUGS: &str = "~";

/// Returns the keys of all leaves of a publisher.
pub(crate) fn leaf_range(publisher: &PublisherId) -> RangeInclusive<(&[u8; 32], &'static str)> {
    (publisher.as_bytes(), "")..=(publisher.as_bytes(), AFTER_SLUGS)
}

/// Reads a leaf that this crate wrote.
pub(crate) fn decode_leaf(bytes: &[u8]) -> Result<Leaf, StorageFault> {
    kreisnetz_canonical::decode(bytes, LEAF_BYTES_MAX).map_err(|_| StorageFault::damaged("a leaf"))
}

/// Returns all leaves of a publisher, sorted by slug.
pub(crate) fn leaves_of(
    table: &impl ReadableTable<(Id, &'static str), &'static [u8]>,
    publisher: &PublisherId,
) -> Result<Vec<Leaf>, StorageFault> {
    let rows = table.range(leaf_range(publisher))?;
    rows.map(|row| decode_leaf(row?.1.value())).collect()
}

/// Verifies a stored head again.
pub(crate) fn verified_head(
    bytes: &[u8],
    identity: &Identity,
) -> Result<Verified<Head>, ReadError> {
    let head = parse_head(bytes).map_err(|error| ReadError::Damaged(format!("a head: {error}")))?;
    verify_head(head, identity).map_err(|error| ReadError::Damaged(format!("a head: {error}")))
}

/// Returns the bytes of an entry, checked against the digest.
pub(crate) fn read_entry(
    places: &impl ReadableTable<Id, (u64, u64)>,
    entries: &impl ReadableTable<u64, &'static [u8]>,
    digest: &Digest,
) -> Result<Option<Vec<u8>>, ReadError> {
    let Some(place) = places.get(digest.as_bytes())? else {
        return Ok(None);
    };
    match entries.get(place.value().0)? {
        Some(bytes) => checked_entry(digest, bytes.value()).map(Some),
        None => Err(ReadError::Damaged(format!(
            "the entry {digest} is not at its place"
        ))),
    }
}

/// Returns the bytes if they have the digest.
pub(crate) fn checked_entry(digest: &Digest, bytes: &[u8]) -> Result<Vec<u8>, ReadError> {
    if Digest::of(bytes) == *digest {
        Ok(bytes.to_vec())
    } else {
        Err(ReadError::Damaged(format!("the entry {digest}")))
    }
}
