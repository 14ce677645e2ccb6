//! Keeps the bytes of entries of others that this publisher's adoptions and evaluations refer to,
//! even if their publisher changes or removes them.
//!
//! A catalog contains only the current version of an entry. Whoever adopted or evaluated an earlier
//! version keeps its bytes, to show what changed since or what was recalled, and to publish the own
//! entry again. Keeping an entry counts as one more use in [`ENTRY_PLACES`], so nothing is stored
//! twice, and readers find it by its digest.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::{decode_leaf, decode_slug, version_range};
use crate::tables::{BLOCKED, ENTRY_PLACES, KEPT, LEAVES, Version};
use crate::{StorageFault, entries};

/// One version of an entry: its publisher, slug and digest.
pub type KeptVersion = (PublisherId, Slug, Digest);

/// Entries that are kept at most: one for each entry that a catalog can have.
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

/// Keeps exactly the first [`KEPT_MAX`] of these, as far as they are held. Returns whether anything
/// changed.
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

/// Releases the kept versions of a publisher's entries whose slug passes a test.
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

/// The bytes of an erased or blocked entry can still be held, if another publisher lists them too.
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
