//! Pins versions of other publishers' entries while this node holds files that they name.
//!
//! A catalog only contains the current version of an entry. A node that has adopted or saved files
//! still needs the version that names them, in order to verify them.
//! A pin is an extra reference in [`ENTRY_PLACES`], so the entry is stored only once and
//! can be looked up by digest as usual.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::{decode_leaf, decode_slug, version_range};
use crate::tables::{BLOCKED, ENTRY_PLACES, KEPT, LEAVES, Version};
use crate::{StorageError, entries};

/// One version of an entry: its publisher, slug and digest.
pub type PinnedVersion = (PublisherId, Slug, Digest);

/// Maximum number of pinned entry versions. It equals a catalog's entry limit.
pub const PINNED_MAX: usize = kreisnetz_catalog::ENTRIES_MAX;

pub(crate) fn create_table(transaction: &WriteTransaction) -> Result<(), StorageError> {
    transaction.open_table(KEPT)?;
    Ok(())
}

pub(crate) fn versions(
    table: &impl ReadableTable<Version, ()>,
) -> Result<BTreeSet<PinnedVersion>, StorageError> {
    table.iter()?.map(|row| decode(row?.0.value())).collect()
}

/// Replaces the pinned entry versions with `wanted`. Returns whether anything changed.
pub(crate) fn replace(
    transaction: &WriteTransaction,
    wanted: &BTreeSet<PinnedVersion>,
) -> Result<bool, StorageError> {
    let mut table = transaction.open_table(KEPT)?;
    let pinned = versions(&table)?;
    let wanted: BTreeSet<PinnedVersion> = wanted.iter().take(PINNED_MAX).cloned().collect();

    let mut changes: BTreeMap<Digest, i64> = BTreeMap::new();
    for version in wanted.difference(&pinned) {
        let (_, _, digest) = version;
        if can_pin(transaction, version)? {
            table.insert(key(version), ())?;
            *changes.entry(*digest).or_default() += 1;
        }
    }
    for version in pinned.difference(&wanted) {
        let (_, _, digest) = version;
        table.remove(key(version))?;
        *changes.entry(*digest).or_default() -= 1;
    }

    entries::update_refcounts(transaction, [], &BTreeMap::new(), &changes)?;
    Ok(!changes.is_empty())
}

/// Unpins all versions of the given entries.
pub(crate) fn release(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    let mut table = transaction.open_table(KEPT)?;
    let mut versions = Vec::new();
    for row in table.range(version_range(publisher))? {
        versions.push(decode(row?.0.value())?);
    }
    let mut changes: BTreeMap<Digest, i64> = BTreeMap::new();
    for version in &versions {
        let (_, slug, digest) = version;
        if slugs.contains(slug) {
            table.remove(key(version))?;
            *changes.entry(*digest).or_default() -= 1;
        }
    }
    entries::update_refcounts(transaction, [], &BTreeMap::new(), &changes)
}

/// Whether an entry version is stored and neither erased nor blocked.
fn can_pin(transaction: &WriteTransaction, version: &PinnedVersion) -> Result<bool, StorageError> {
    let (publisher, slug, digest) = version;
    let entry = (publisher.as_bytes(), slug.as_str());
    let leaves = transaction.open_table(LEAVES)?;
    let leaf = leaves.get(entry)?.map(|leaf| decode_leaf(leaf.value()));
    Ok(!leaf.transpose()?.is_some_and(|leaf| leaf.is_erased())
        && transaction.open_table(BLOCKED)?.get(entry)?.is_none()
        && entries::contains(&transaction.open_table(ENTRY_PLACES)?, digest)?)
}

fn key((publisher, slug, digest): &PinnedVersion) -> (&[u8; 32], &str, &[u8; 32]) {
    (publisher.as_bytes(), slug.as_str(), digest.as_bytes())
}

fn decode(
    (publisher, slug, digest): (&[u8; 32], &str, &[u8; 32]),
) -> Result<PinnedVersion, StorageError> {
    Ok((
        PublisherId::from_bytes(*publisher),
        decode_slug(slug)?,
        Digest::from_bytes(*digest),
    ))
}
