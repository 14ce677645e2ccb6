//! Content-addressed, reference-counted storage for entries.

use std::collections::BTreeMap;
use std::ops::Bound;

use kreisnetz_catalog::Leaf;
use kreisnetz_identity::Digest;
use redb::{ReadableTable, Table, WriteTransaction};

use crate::tables::{ENTRIES, ENTRY_PLACES, Id, META, META_REFERENCES};
use crate::{StorageError, record};

/// Updates the reference counts of entries, inserting and deleting entries as needed.
///
/// New entries are taken from `received` and written in the order given by `leaf_order`.
pub(crate) fn update_refcounts<'a>(
    transaction: &WriteTransaction,
    leaf_order: impl IntoIterator<Item = &'a Leaf>,
    received: &BTreeMap<Digest, Vec<u8>>,
    changes: &BTreeMap<Digest, i64>,
) -> Result<(), StorageError> {
    let mut index = transaction.open_table(ENTRY_PLACES)?;
    let mut entries = transaction.open_table(ENTRIES)?;

    let change: i64 = changes.values().sum();
    if change != 0 {
        let mut meta = transaction.open_table(META)?;
        let total = total_references(&meta)?.saturating_add_signed(change);
        record::write(&mut meta, META_REFERENCES, &total.to_be_bytes())?;
    }

    // Iterate in digest order, which is the fastest insertion order for `ENTRY_PLACES`.
    let mut new = Vec::new();
    for (digest, delta) in changes.iter().filter(|(_, delta)| **delta != 0) {
        let key = digest.as_bytes();
        let existing = index.get(key)?.map(|existing| existing.value());
        let refcount = existing
            .map_or(0, |(_, refcount)| refcount)
            .checked_add_signed(*delta)
            .ok_or_else(corrupt_index)?;
        match (existing, refcount) {
            (Some((position, _)), 0) => {
                index.remove(key)?;
                entries.remove(position)?;
            }
            (Some((position, _)), refcount) => {
                index.insert(key, (position, refcount))?;
            }
            (None, refcount) => {
                new.push(NewEntry {
                    digest: *digest,
                    bytes: received.get(digest).ok_or_else(corrupt_index)?,
                    refcount,
                    position: None,
                });
            }
        }
    }

    append_entries(&mut entries, &mut new, leaf_order)?;
    for entry in new {
        let position = entry.position.ok_or_else(corrupt_index)?;
        index.insert(entry.digest.as_bytes(), (position, entry.refcount))?;
    }
    Ok(())
}

/// Appends the entries in `new` to the table in `leaf_order`, and sets their positions. `new` must
/// be sorted by digest.
fn append_entries<'a>(
    entries: &mut Table<'_, u64, &'static [u8]>,
    new: &mut [NewEntry<'_>],
    leaf_order: impl IntoIterator<Item = &'a Leaf>,
) -> Result<(), StorageError> {
    let mut next = entries
        .last()?
        .map_or(0, |(position, _)| position.value() + 1);

    // Assign all positions before writing, because writing evicts `new` from the CPU cache.
    let mut positioned = Vec::with_capacity(new.len());
    for (digest, _) in leaf_order.into_iter().filter_map(Leaf::entry) {
        if let Ok(at) = new.binary_search_by(|entry| entry.digest.cmp(&digest))
            && new[at].position.is_none()
        {
            positioned.push((next, new[at].bytes));
            new[at].position = Some(next);
            next += 1;
        }
    }

    let mut cursor = entries.upper_bound_mut(Bound::<u64>::Unbounded)?;
    for (position, bytes) in positioned {
        cursor.insert_before(position, bytes)?;
    }
    Ok(cursor.close()?)
}

/// Returns the sum of the reference counts of all entries.
pub(crate) fn total_references(
    meta: &impl ReadableTable<&'static str, &'static [u8]>,
) -> Result<u64, StorageError> {
    Ok(record::read(meta, META_REFERENCES)?.map_or(0, u64::from_be_bytes))
}

/// Increments the reference counts of the entries in `leaves`. Entries that are not stored yet are
/// inserted from `received`.
pub(crate) fn retain(
    transaction: &WriteTransaction,
    leaves: &[Leaf],
    received: &BTreeMap<Digest, Vec<u8>>,
) -> Result<(), StorageError> {
    update_refcounts(transaction, leaves, received, &references(leaves, 1))
}

/// Decrements the reference counts of the entries in `leaves`, undoing [`retain`].
pub(crate) fn release(transaction: &WriteTransaction, leaves: &[Leaf]) -> Result<(), StorageError> {
    update_refcounts(transaction, [], &BTreeMap::new(), &references(leaves, -1))
}

/// Returns the change in each entry's reference count. Every leaf adds `delta` to the entry that it
/// points to.
fn references(leaves: &[Leaf], delta: i64) -> BTreeMap<Digest, i64> {
    let mut references = BTreeMap::new();
    for (digest, _) in leaves.iter().filter_map(Leaf::entry) {
        *references.entry(digest).or_default() += delta;
    }
    references
}

struct NewEntry<'a> {
    digest: Digest,
    bytes: &'a [u8],
    refcount: u64,
    position: Option<u64>,
}

/// Returns whether an entry is stored.
pub(crate) fn contains(
    index: &impl ReadableTable<Id, (u64, u64)>,
    digest: &Digest,
) -> Result<bool, StorageError> {
    Ok(index.get(digest.as_bytes())?.is_some())
}

fn corrupt_index() -> StorageError {
    StorageError::corrupt("inconsistent entry index")
}
