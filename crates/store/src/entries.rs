//! Content-addressed, reference-counted storage for entries.

use std::collections::BTreeMap;
use std::ops::Bound;

use kreisnetz_catalog::Leaf;
use kreisnetz_identity::Digest;
use redb::{ReadableTable, WriteTransaction};

use crate::tables::{ENTRIES, ENTRY_PLACES, Id, META, META_REFERENCES};
use crate::{StorageFault, record};

/// Applies reference count changes, inserting new entries from `came` and deleting unreferenced
/// ones.
///
/// New entries are written in the order of `named_by`, so that serving a catalog is a sequential
/// read.
pub(crate) fn count<'a>(
    transaction: &WriteTransaction,
    named_by: impl IntoIterator<Item = &'a Leaf>,
    came: &BTreeMap<Digest, Vec<u8>>,
    changes: &BTreeMap<Digest, i64>,
) -> Result<(), StorageFault> {
    let (mut places, mut entries) = (
        transaction.open_table(ENTRY_PLACES)?,
        transaction.open_table(ENTRIES)?,
    );
    let change: i64 = changes.values().sum();
    if change != 0 {
        let mut meta = transaction.open_table(META)?;
        let total = total_references(&meta, &places)?.saturating_add_signed(change);
        record::write(&mut meta, META_REFERENCES, &total.to_be_bytes())?;
    }
    // Iterate in digest order, which is the fastest insertion order for `ENTRY_PLACES`.
    let mut new = Vec::new();
    for (digest, by) in changes.iter().filter(|(_, by)| **by != 0) {
        let key = digest.as_bytes();
        let held = places.get(key)?.map(|held| held.value());
        let uses = held
            .map_or(0, |(_, uses)| uses)
            .checked_add_signed(*by)
            .ok_or_else(damaged)?;
        match (held, uses) {
            (Some((place, _)), 0) => {
                places.remove(key)?;
                entries.remove(place)?;
            }
            (Some((place, _)), uses) => {
                places.insert(key, (place, uses))?;
            }
            (None, uses) => {
                new.push(NewEntry {
                    digest: *digest,
                    bytes: came.get(digest).ok_or_else(damaged)?,
                    uses,
                    place: None,
                });
            }
        }
    }
    let mut next = entries.last()?.map_or(0, |(place, _)| place.value() + 1);
    // Assign all positions before writing, because writing evicts `new` from the CPU cache.
    let mut placed = Vec::with_capacity(new.len());
    for (digest, _) in named_by.into_iter().filter_map(Leaf::entry) {
        if let Ok(at) = new.binary_search_by(|entry| entry.digest.cmp(&digest))
            && new[at].place.is_none()
        {
            placed.push((next, new[at].bytes));
            new[at].place = Some(next);
            next += 1;
        }
    }
    let mut end = entries.upper_bound_mut(Bound::<u64>::Unbounded)?;
    for (place, bytes) in placed {
        end.insert_before(place, bytes)?;
    }
    end.close()?;
    for entry in new {
        places.insert(
            entry.digest.as_bytes(),
            (entry.place.ok_or_else(damaged)?, entry.uses),
        )?;
    }
    Ok(())
}

/// Returns the sum of all reference counts. Scans `places` only if the sum is not stored yet.
pub(crate) fn total_references(
    meta: &impl ReadableTable<&'static str, &'static [u8]>,
    places: &impl ReadableTable<Id, (u64, u64)>,
) -> Result<u64, StorageFault> {
    match record::read(meta, META_REFERENCES)? {
        Some(total) => Ok(u64::from_be_bytes(total)),
        None => places.iter()?.map(|row| Ok(row?.1.value().1)).sum(),
    }
}

/// Adds a reference to the entry of each live leaf. `came` must contain any entries that are not
/// stored yet.
pub(crate) fn retain(
    transaction: &WriteTransaction,
    leaves: &[Leaf],
    came: &BTreeMap<Digest, Vec<u8>>,
) -> Result<(), StorageFault> {
    count(transaction, leaves, came, &references(leaves, 1))
}

/// Removes the references that [`retain`] added.
pub(crate) fn release(transaction: &WriteTransaction, leaves: &[Leaf]) -> Result<(), StorageFault> {
    count(transaction, [], &BTreeMap::new(), &references(leaves, -1))
}

/// Sums references per entry, counting `each` for every live leaf.
fn references(leaves: &[Leaf], each: i64) -> BTreeMap<Digest, i64> {
    let mut references = BTreeMap::new();
    for (digest, _) in leaves.iter().filter_map(Leaf::entry) {
        *references.entry(digest).or_default() += each;
    }
    references
}

struct NewEntry<'a> {
    digest: Digest,
    bytes: &'a [u8],
    uses: u64,
    place: Option<u64>,
}

/// Returns whether an entry is stored.
pub(crate) fn is_held(
    places: &impl ReadableTable<Id, (u64, u64)>,
    digest: &Digest,
) -> Result<bool, StorageFault> {
    Ok(places.get(digest.as_bytes())?.is_some())
}

fn damaged() -> StorageFault {
    StorageFault::damaged("the places of entries")
}
