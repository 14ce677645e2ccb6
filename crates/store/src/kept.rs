//! Keeps the bytes of entries of others that this publisher's adoptions and evaluations refer to,
//! even if their publisher changes or removes them.
//!
//! A catalog contains only the current version of an entry. Whoever adopted or evaluated an earlier
//! version keeps its bytes, to show what changed since or what was recalled, and to publish the own
//! entry again. Keeping an entry counts as one more use in [`ENTRY_PLACES`], so nothing is stored
//! twice, and readers find it by its digest.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::Digest;
use redb::{ReadTransaction, ReadableTable, WriteTransaction};

use crate::tables::{ENTRY_PLACES, KEPT};
use crate::{StorageFault, entries};

/// Entries that are kept at most: one for each entry that a catalog can have.
pub const KEPT_MAX: usize = kreisnetz_catalog::ENTRIES_MAX;

pub(crate) fn make_table(transaction: &WriteTransaction) -> Result<(), StorageFault> {
    transaction.open_table(KEPT)?;
    Ok(())
}

pub(crate) fn digests(transaction: &ReadTransaction) -> Result<Vec<Digest>, StorageFault> {
    let kept = transaction.open_table(KEPT)?;
    kept.iter()?
        .map(|row| Ok(Digest::from_bytes(*row?.0.value())))
        .collect()
}

/// Keeps exactly these, as far as they are held; says whether anything changed. Beyond [`KEPT_MAX`]
/// the largest digests are let go.
pub(crate) fn keep(
    transaction: &WriteTransaction,
    wanted: &BTreeSet<Digest>,
) -> Result<bool, StorageFault> {
    let mut kept = transaction.open_table(KEPT)?;
    let mut changes: BTreeMap<Digest, i64> = BTreeMap::new();
    let mut held = BTreeSet::new();
    for row in kept.iter()? {
        held.insert(Digest::from_bytes(*row?.0.value()));
    }
    {
        let places = transaction.open_table(ENTRY_PLACES)?;
        for digest in wanted
            .iter()
            .take(KEPT_MAX)
            .filter(|digest| !held.contains(digest))
        {
            if entries::is_held(&places, digest)? {
                changes.insert(*digest, 1);
            }
        }
    }
    let wanted: BTreeSet<&Digest> = wanted.iter().take(KEPT_MAX).collect();
    changes.extend(
        held.iter()
            .filter(|digest| !wanted.contains(digest))
            .map(|digest| (*digest, -1)),
    );
    for (digest, by) in &changes {
        if *by > 0 {
            kept.insert(digest.as_bytes(), ())?;
        } else {
            kept.remove(digest.as_bytes())?;
        }
    }
    entries::count(transaction, [], &BTreeMap::new(), &changes)?;
    Ok(!changes.is_empty())
}
