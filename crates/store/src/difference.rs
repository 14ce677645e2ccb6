//! Computes how an update changes the leaves and the reference counts of entries.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Leaf, VerifiedUpdate};
use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;
use redb::{ReadableTable, WriteTransaction};

use crate::StorageError;
use crate::rows::{decode_leaf, leaf_range};
use crate::tables::LEAVES;

/// The differences between an updated catalog and the stored version.
pub(crate) struct Difference<'a> {
    /// New or changed leaves, sorted by slug.
    pub(crate) put: Vec<&'a Leaf>,
    pub(crate) removed: Vec<Slug>,
    /// Slugs with a new revision number but unchanged content.
    pub(crate) renumbered: BTreeSet<Slug>,
    /// Change in the reference count of each entry.
    pub(crate) refcount_deltas: BTreeMap<Digest, i64>,
}

impl<'a> Difference<'a> {
    /// Computes the difference for a publisher's first catalog, in which every leaf is new.
    pub(crate) fn initial(update: &'a VerifiedUpdate, blocked: &BTreeSet<Slug>) -> Self {
        let put: Vec<&Leaf> = update.leaves().iter().collect();
        Self {
            refcount_deltas: refcount_changes(&put, &[], blocked),
            put,
            removed: Vec::new(),
            renumbered: BTreeSet::new(),
        }
    }

    /// Computes the difference between the stored catalog and its new version, using the changes
    /// listed in `update`.
    ///
    /// The update must have been verified against the stored catalog.
    pub(crate) fn from_update(
        transaction: &WriteTransaction,
        update: &'a VerifiedUpdate,
        blocked: &BTreeSet<Slug>,
    ) -> Result<Self, StorageError> {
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
        let refcount_deltas = refcount_changes(&put, &old, blocked);
        Ok(Self {
            renumbered: renumbered(&put, &old),
            put,
            removed: update.removed().to_vec(),
            refcount_deltas,
        })
    }

    /// Computes the difference by comparing every leaf in `update` with the stored catalog.
    pub(crate) fn by_comparison(
        transaction: &WriteTransaction,
        update: &'a VerifiedUpdate,
        blocked: &BTreeSet<Slug>,
    ) -> Result<Self, StorageError> {
        let table = transaction.open_table(LEAVES)?;
        let mut before: BTreeMap<Slug, Leaf> = BTreeMap::new();
        for row in table.range(leaf_range(&update.head().publisher))? {
            let leaf = decode_leaf(row?.1.value())?;
            before.insert(leaf.slug().clone(), leaf);
        }

        let mut put = Vec::new();
        let mut old = Vec::new();
        for leaf in update.leaves() {
            match before.remove(leaf.slug()) {
                Some(stored) if stored == *leaf => {}
                stored => {
                    put.push(leaf);
                    old.extend(stored);
                }
            }
        }

        let removed = before.keys().cloned().collect();
        old.extend(before.into_values());
        let refcount_deltas = refcount_changes(&put, &old, blocked);
        Ok(Self {
            renumbered: renumbered(&put, &old),
            put,
            removed,
            refcount_deltas,
        })
    }
}

/// Returns the slugs of the leaves that were only renumbered: their content is the same in `new`
/// and `old`. `new` must be sorted by slug.
fn renumbered(new: &[&Leaf], old: &[Leaf]) -> BTreeSet<Slug> {
    let is_unchanged = |old: &&Leaf| {
        let found = new.binary_search_by_key(&old.slug(), |leaf| leaf.slug());
        found.is_ok_and(|index| new[index].content() == old.content())
    };
    old.iter()
        .filter(is_unchanged)
        .map(|leaf| leaf.slug().clone())
        .collect()
}

fn refcount_changes(
    new: &[&Leaf],
    old: &[Leaf],
    blocked: &BTreeSet<Slug>,
) -> BTreeMap<Digest, i64> {
    let stored = |leaf: &Leaf| {
        if blocked.contains(leaf.slug()) {
            None
        } else {
            leaf.entry()
        }
    };

    // A map is built faster from sorted keys.
    let mut referenced: Vec<Digest> = new
        .iter()
        .filter_map(|leaf| Some(stored(leaf)?.0))
        .collect();
    referenced.sort_unstable();
    let mut refcount_deltas: BTreeMap<Digest, i64> = referenced
        .chunk_by(Digest::eq)
        .map(|same| (same[0], same.len() as i64))
        .collect();

    for (digest, _) in old.iter().filter_map(stored) {
        *refcount_deltas.entry(digest).or_default() -= 1;
    }
    refcount_deltas
}
