//! Decodes table rows, verifying head signatures and entry digests.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use kreisnetz_catalog::{BLOCKED_REASON, Head, Leaf, parse_head, verify_head};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, Identity, PublisherId, Signed, Verified};
use redb::{ReadableTable, WriteTransaction};

use crate::tables::{HEADS, Id};
use crate::{ReadError, StorageError};

/// Maximum encoded size of a leaf.
const LEAF_BYTES_MAX: usize = 256;

/// A string that sorts after every slug, used as the upper end of key ranges.
const SLUG_UPPER_BOUND: &str = "~";

/// Returns the keys of all leaves of a publisher.
pub(crate) fn leaf_range(publisher: &PublisherId) -> RangeInclusive<(&[u8; 32], &'static str)> {
    (publisher.as_bytes(), "")..=(publisher.as_bytes(), SLUG_UPPER_BOUND)
}

/// Returns the keys of all versions of a publisher's entries.
pub(crate) fn version_range(
    publisher: &PublisherId,
) -> RangeInclusive<(&[u8; 32], &'static str, &'static [u8; 32])> {
    (publisher.as_bytes(), "", &[0; 32])..=(publisher.as_bytes(), SLUG_UPPER_BOUND, &[0; 32])
}

/// Returns the range of `(publisher, id)` keys for one publisher.
pub(crate) fn id_range(publisher: &PublisherId) -> RangeInclusive<(&[u8; 32], &'static [u8; 32])> {
    (publisher.as_bytes(), &[0; 32])..=(publisher.as_bytes(), &[u8::MAX; 32])
}

pub(crate) fn decode_slug(text: &str) -> Result<Slug, StorageError> {
    text.parse()
        .map_err(|_| StorageError::corrupt("invalid slug"))
}

pub(crate) fn blocked_slugs(
    table: &impl ReadableTable<(Id, &'static str), ()>,
    publisher: &PublisherId,
) -> Result<BTreeSet<Slug>, StorageError> {
    let rows = table.range(leaf_range(publisher))?;
    rows.map(|row| decode_slug(row?.0.value().1)).collect()
}

/// Replaces `leaf` with a tombstone if its entry is blocked.
pub(crate) fn mask_blocked(leaf: Leaf, blocked: &BTreeSet<Slug>) -> Leaf {
    if leaf.entry().is_none() || !blocked.contains(leaf.slug()) {
        return leaf;
    }
    let slug = leaf.slug().clone();
    let kind = leaf.kind().to_owned();
    Leaf::withdrawn(slug, kind, leaf.rev(), BLOCKED_REASON.to_owned())
}

pub(crate) fn stored_head(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<Option<Signed<Head>>, StorageError> {
    let heads = transaction.open_table(HEADS)?;
    let stored = heads
        .get(publisher.as_bytes())?
        .map(|bytes| parse_head(bytes.value()));
    stored
        .transpose()
        .map_err(|_| StorageError::corrupt("invalid head"))
}

pub(crate) fn decode_leaf(bytes: &[u8]) -> Result<Leaf, StorageError> {
    kreisnetz_cbor::decode(bytes, LEAF_BYTES_MAX).map_err(|_| StorageError::corrupt("invalid leaf"))
}

/// Returns all leaves of a publisher, sorted by slug.
pub(crate) fn read_leaves(
    table: &impl ReadableTable<(Id, &'static str), &'static [u8]>,
    publisher: &PublisherId,
) -> Result<Vec<Leaf>, StorageError> {
    let rows = table.range(leaf_range(publisher))?;
    rows.map(|row| decode_leaf(row?.1.value())).collect()
}

/// Returns the leaves of the releases of `asset`, sorted by slug.
pub(crate) fn release_leaves(
    table: &impl ReadableTable<(Id, &'static str), &'static [u8]>,
    asset: &EntryKey,
) -> Result<Vec<Leaf>, StorageError> {
    let publisher = asset.publisher.as_bytes();
    let slugs = asset.slug.releases();
    let rows =
        table.range((publisher, slugs.start().as_str())..=(publisher, slugs.end().as_str()))?;
    rows.map(|row| decode_leaf(row?.1.value())).collect()
}

/// Returns `entries` together with their releases.
pub(crate) fn with_releases(
    table: &impl ReadableTable<(Id, &'static str), &'static [u8]>,
    entries: &BTreeSet<EntryKey>,
) -> Result<BTreeSet<EntryKey>, StorageError> {
    let mut all = entries.clone();
    for asset in entries.iter().filter(|key| key.slug.release_id().is_none()) {
        for leaf in release_leaves(table, asset)? {
            all.insert(EntryKey::new(asset.publisher, leaf.slug().clone()));
        }
    }
    Ok(all)
}

/// Parses and verifies a stored head.
pub(crate) fn verified_head(
    bytes: &[u8],
    identity: &Identity,
) -> Result<Verified<Head>, ReadError> {
    let head =
        parse_head(bytes).map_err(|error| ReadError::Corrupt(format!("invalid head: {error}")))?;
    verify_head(head, identity)
        .map_err(|error| ReadError::Corrupt(format!("invalid head: {error}")))
}

/// Returns the bytes of an entry, checked against the digest.
pub(crate) fn read_entry(
    index: &impl ReadableTable<Id, (u64, u64)>,
    entries: &impl ReadableTable<u64, &'static [u8]>,
    digest: &Digest,
) -> Result<Option<Vec<u8>>, ReadError> {
    let Some(row) = index.get(digest.as_bytes())? else {
        return Ok(None);
    };
    match entries.get(row.value().0)? {
        Some(bytes) => verify_entry(digest, bytes.value()).map(Some),
        None => Err(ReadError::Corrupt(format!(
            "entry {digest} is indexed but missing"
        ))),
    }
}

/// Verifies an entry against its digest and returns a copy.
pub(crate) fn verify_entry(digest: &Digest, bytes: &[u8]) -> Result<Vec<u8>, ReadError> {
    if Digest::of(bytes) == *digest {
        Ok(bytes.to_vec())
    } else {
        Err(ReadError::Corrupt(format!(
            "entry {digest} does not match its digest"
        )))
    }
}
