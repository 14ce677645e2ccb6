//! Pins versions of other publishers' entries while this node's adoptions or evaluations refer to
//! them.
//!
//! A catalog only contains the current version of an entry. A node that adopted or evaluated an
//! earlier version still needs that version to show later changes or recalls, and to republish its
//! own entry. A pin is an extra reference in [`ENTRY_PLACES`], so the entry is stored only once and
//! can be looked up by digest as usual.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::{decode_leaf, decode_slug, version_range};
use crate::tables::{BLOCKED, ENTRY_PLACES, KEPT, LEAVES, Version};
use crate::{StorageFault, entries};

/// One version of an entry: its publisher, slug and digest.
pub type KeptVersion = (PublisherId, Slug, Digest);

/// Maximum number of pinned versions, equal to the maximum number of entries in a catalog.
pub const KEPT_MAX: usize = kreisnetz_catalog::ENTRIES_MAX;

pub(crate) fn make_table(transaction: &WriteTransaction) -> Result<(), StorageFault> {
    transaction.open_table(KEPT)?;
    Ok(())
}

pub(crate) fn versions(
    table: &impl ReadableTable<Version, ()>,
) -> Result<BTreeSet<KeptVersion>, StorageFault> {
    table.iter()?.map(|row| decode(row?.0.value())).collect()
}

/// Replaces the pinned set with the first [`KEPT_MAX`] versions in `wanted`, skipping any that are
/// not stored. Returns whether anything changed.
pub(crate) fn keep(
    transaction: &WriteTransaction,
    wanted: &BTreeSet<KeptVersion>,
) -> Result<bool, StorageFault> {
    let mut kept = transaction.open_table(KEPT)?;
    let held = versions(&kept)?;
    let wanted: BTreeSet<KeptVersion> = wanted.iter().take(KEPT_MAX).cloned().collect();
    let mut changes: BTreeMap<Digest, i64> = BTreeMap::new();
    for version in wanted.difference(&held) {
        if can_keep(transaction, version)? {
            kept.insert(key(version), ())?;
            *changes.entry(version.2).or_default() += 1;
        }
    }
    for version in held.difference(&wanted) {
        kept.remove(key(version))?;
        *changes.entry(version.2).or_default() -= 1;
    }
    entries::count(transaction, [], &BTreeMap::new(), &changes)?;
    Ok(!changes.is_empty())
}

/// Unpins the versions of a publisher's entries whose slug matches `is_affected`.
pub(crate) fn release(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    is_affected: impl Fn(&Slug) -> bool,
) -> Result<(), StorageFault> {
    let mut kept = transaction.open_table(KEPT)?;
    let mut versions = Vec::new();
    for row in kept.range(version_range(publisher))? {
        versions.push(decode(row?.0.value())?);
    }
    let mut changes: BTreeMap<Digest, i64> = BTreeMap::new();
    for version in versions.iter().filter(|(_, slug, _)| is_affected(slug)) {
        kept.remove(key(version))?;
        *changes.entry(version.2).or_default() -= 1;
    }
    entries::count(transaction, [], &BTreeMap::new(), &changes)
}

/// Whether a version can be pinned. Erasure and blocking need explicit checks, because the same
/// bytes may still be stored for another publisher.
fn can_keep(transaction: &WriteTransaction, version: &KeptVersion) -> Result<bool, StorageFault> {
    let entry = (version.0.as_bytes(), version.1.as_str());
    let leaves = transaction.open_table(LEAVES)?;
    let leaf = leaves.get(entry)?.map(|leaf| decode_leaf(leaf.value()));
    Ok(!leaf.transpose()?.is_some_and(|leaf| leaf.is_erased())
        && transaction.open_table(BLOCKED)?.get(entry)?.is_none()
        && entries::is_held(&transaction.open_table(ENTRY_PLACES)?, &version.2)?)
}

fn key((publisher, slug, digest): &KeptVersion) -> (&[u8; 32], &str, &[u8; 32]) {
    (publisher.as_bytes(), slug.as_str(), digest.as_bytes())
}

fn decode(
    (publisher, slug, digest): (&[u8; 32], &str, &[u8; 32]),
) -> Result<KeptVersion, StorageFault> {
    Ok((
        PublisherId::from_bytes(*publisher),
        decode_slug(slug)?,
        Digest::from_bytes(*digest),
    ))
}
