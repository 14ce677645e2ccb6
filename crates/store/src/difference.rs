//! Computes the leaf changes and entry reference count changes of an update.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Leaf, VerifiedUpdate};
use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;
use redb::{ReadableTable, WriteTransaction};

use crate::StorageFault;
use crate::rows::{decode_leaf, leaf_range};
use crate::tables::LEAVES;

/// The changes to write for an update.
#[derive(Default)]
pub(crate) struct Difference<'a> {
    /// New or changed leaves, sorted by slug.
    pub(crate) put: Vec<&'a Leaf>,
    /// Slugs removed from the catalog.
    pub(crate) gone: Vec<Slug>,
    /// Slugs whose live entry is replaced or removed.
    pub(crate) replaced: BTreeSet<Slug>,
    /// Slugs whose `rev` changes but whose content does not, e.g. at the start of an epoch.
    pub(crate) renumbered: BTreeSet<Slug>,
    /// Change in the reference count of each entry.
    pub(crate) uses: BTreeMap<Digest, i64>,
}

impl<'a> Difference<'a> {
    /// Treats all leaves as new. Used for a publisher's first catalog.
    pub(crate) fn of_first(update: &'a VerifiedUpdate, blocked: &BTreeSet<Slug>) -> Self {
        let put: Vec<&Leaf> = update.leaves().iter().collect();
        Self {
            uses: uses(&put, &[], blocked),
            put,
            gone: Vec::new(),
            replaced: BTreeSet::new(),
            renumbered: BTreeSet::new(),
        }
    }

    /// Uses the update's list of changes, in time proportional to its length. Only correct if the
    /// update was verified against the currently stored leaves.
    pub(crate) fn as_verified(
        transaction: &WriteTransaction,
        update: &'a VerifiedUpdate,
        blocked: &BTreeSet<Slug>,
    ) -> Result<Self, StorageFault> {
        let table = transaction.open_table(LEAVES)?;
        let mut old: Vec<Leaf> = Vec::new();
        for slug in update
            .changed()
            .iter()
            .map(Leaf::slug)
            .chain(update.removed())
        {
            if let Some(bytes) = table.get((update.head().publisher.as_bytes(), slug.as_str()))? {
                old.push(decode_leaf(bytes.value())?);
            }
        }
        let put: Vec<&Leaf> = update.changed().iter().collect();
        let uses = uses(&put, &old, blocked);
        Ok(Self {
            renumbered: renumbered(&put, &old),
            put,
            gone: update.removed().to_vec(),
            replaced: live_slugs(&old),
            uses,
        })
    }

    /// Compares all leaves of the update with the stored ones. Needed if the stored catalog has
    /// changed since verification.
    pub(crate) fn found(
        transaction: &WriteTransaction,
        update: &'a VerifiedUpdate,
        blocked: &BTreeSet<Slug>,
    ) -> Result<Self, StorageFault> {
        let table = transaction.open_table(LEAVES)?;
        let mut before: BTreeMap<Slug, Leaf> = BTreeMap::new();
        for row in table.range(leaf_range(&update.head().publisher))? {
            let leaf = decode_leaf(row?.1.value())?;
            before.insert(leaf.slug().clone(), leaf);
        }
        let (mut put, mut old) = (Vec::new(), Vec::new());
        for leaf in update.leaves() {
            match before.remove(leaf.slug()) {
                Some(held) if held == *leaf => {}
                held => {
                    put.push(leaf);
                    old.extend(held);
                }
            }
        }
        let gone = before.keys().cloned().collect();
        old.extend(before.into_values());
        let uses = uses(&put, &old, blocked);
        Ok(Self {
            renumbered: renumbered(&put, &old),
            put,
            gone,
            replaced: live_slugs(&old),
            uses,
        })
    }
}

fn live_slugs(leaves: &[Leaf]) -> BTreeSet<Slug> {
    let live = leaves.iter().filter(|leaf| leaf.entry().is_some());
    live.map(|leaf| leaf.slug().clone()).collect()
}

/// `new` must be sorted by slug.
fn renumbered(new: &[&Leaf], old: &[Leaf]) -> BTreeSet<Slug> {
    let is_kept = |old: &&Leaf| {
        let found = new.binary_search_by_key(&old.slug(), |leaf| leaf.slug());
        found.is_ok_and(|index| new[index].content() == old.content())
    };
    old.iter()
        .filter(is_kept)
        .map(|leaf| leaf.slug().clone())
        .collect()
}

fn uses(new: &[&Leaf], old: &[Leaf], blocked: &BTreeSet<Slug>) -> BTreeMap<Digest, i64> {
    let stored = |leaf: &Leaf| leaf.entry().filter(|_| !blocked.contains(leaf.slug()));
    // A map is built faster from sorted keys.
    let mut named: Vec<Digest> = new
        .iter()
        .filter_map(|leaf| Some(stored(leaf)?.0))
        .collect();
    named.sort_unstable();
    let mut uses: BTreeMap<Digest, i64> = named
        .chunk_by(Digest::eq)
        .map(|same| (same[0], same.len() as i64))
        .collect();
    for (digest, _) in old.iter().filter_map(stored) {
        *uses.entry(digest).or_default() -= 1;
    }
    uses
}
