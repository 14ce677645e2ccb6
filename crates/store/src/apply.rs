//! Writes a verified catalog to the tables. The caller commits the transaction.
//!
//! An update is rejected before its first write, so other updates in the same transaction are
//! unaffected. The `difference` module computes the changes.

use std::collections::BTreeSet;
use std::ops::Bound;

use kreisnetz_catalog::{Head, Position, Ranked, VerifiedUpdate, is_fork, verify_head};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{PublisherId, Signed, Verified};
use redb::{ReadableTable, WriteTransaction};

use crate::difference::Difference;
use crate::rows::{blocked_slugs, decode_leaf, read_leaves, stored_head};
use crate::tables::{
    BLOCKED, CONFLICTS, ENTRY_PLACES, HEAD_HISTORY, HEADS, HISTORY_HEADS_MAX, IDENTITIES, LEAVES,
    LOSERS, META, META_OWN,
};
use crate::{Base, LOSERS_MAX, StorageError, entries, erasure, identities, record, superseded};

/// Outcome of an accepted update.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum ApplyOutcome {
    /// The update was stored and is now the publisher's current catalog.
    Stored {
        /// Number of changed or removed leaves.
        changed: usize,
        /// Whether the update won a fork and the losing catalog was kept.
        has_loser: bool,
    },
    /// This head was already stored. Nothing was written.
    AlreadyStored,
}

/// Reason for rejecting an update. Nothing was written.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum Rejection {
    /// The store already has a newer version of this catalog.
    #[error("superseded by the stored head (epoch {}, seq {})", .current.epoch, .current.seq)]
    Superseded {
        /// Epoch and sequence number of the stored catalog.
        current: Position,
    },
    /// An entry that the update needs has been deleted. The catalog should be requested again.
    #[error("entry {0} is no longer stored")]
    EntryMissing(Slug),
    /// The publisher's identity is not stored.
    #[error("the identity of the publisher is not stored")]
    IdentityMissing,
}

/// What to do with the stored catalog if an update forks from it.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum OnFork {
    KeepLoser,
    Replace,
}

/// Writes an update, or returns the reason for rejecting it.
pub(crate) fn apply(
    transaction: &WriteTransaction,
    update: &VerifiedUpdate,
    base: Base,
    on_fork: OnFork,
) -> Result<Result<ApplyOutcome, Rejection>, StorageError> {
    let head = update.head();
    let previous = stored_head(transaction, &head.publisher)?;
    match previous.as_ref().map(Ranked::rank) {
        Some(current) if current == head.rank() => return Ok(Ok(ApplyOutcome::AlreadyStored)),
        Some(current) if current > head.rank() => {
            return Ok(Err(Rejection::Superseded {
                current: current.position(),
            }));
        }
        _ => {}
    }
    if !identities::contains(transaction, &head.publisher)? {
        return Ok(Err(Rejection::IdentityMissing));
    }

    let mut blocked = blocked_slugs(&transaction.open_table(BLOCKED)?, &head.publisher)?;
    let mut lost = update.lost() - &blocked;
    blocked.extend(lost.iter().cloned());
    // Verification has dropped the releases of omitted assets too.
    for leaf in update.changed() {
        if leaf.slug().is_covered_by(&blocked) && blocked.insert(leaf.slug().clone()) {
            lost.insert(leaf.slug().clone());
        }
    }

    let difference = match &previous {
        None => Difference::initial(update, &blocked),
        Some(previous) if base == Base::from_head(previous.bytes()) => {
            Difference::from_update(transaction, update, &blocked)?
        }
        Some(_) => Difference::by_comparison(transaction, update, &blocked)?,
    };
    if let Some(slug) = find_missing_entry(transaction, update, &difference, &blocked)? {
        return Ok(Err(Rejection::EntryMissing(slug)));
    }

    omit(transaction, &head.publisher, &lost)?;
    let outcome = write_update(transaction, update, previous, &difference, on_fork)?;
    Ok(Ok(outcome))
}

/// Marks the `lost` entries as omitted until a peer sends them, and releases their earlier versions.
fn omit(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    lost: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    for slug in lost {
        let key = (publisher.as_bytes(), slug.as_str());
        transaction.open_table(BLOCKED)?.insert(key, ())?;
        let leaves = transaction.open_table(LEAVES)?;
        let earlier = leaves
            .get(key)?
            .map(|bytes| decode_leaf(bytes.value()))
            .transpose()?;
        entries::release(transaction, earlier.as_slice())?;
    }
    Ok(())
}

/// Writes an accepted update over the catalog whose head is `previous`.
fn write_update(
    transaction: &WriteTransaction,
    update: &VerifiedUpdate,
    previous: Option<Signed<Head>>,
    difference: &Difference<'_>,
    on_fork: OnFork,
) -> Result<ApplyOutcome, StorageError> {
    let head = update.head();
    let is_first = previous.is_none();
    let is_new_epoch = previous
        .as_ref()
        .is_some_and(|previous| previous.claims().epoch < head.epoch);
    let has_loser = match previous {
        Some(previous) if on_fork == OnFork::KeepLoser && !is_new_epoch => {
            keep_if_forked(transaction, previous, update)?
        }
        _ => false,
    };

    if is_first {
        append_leaves(transaction, update)?;
    } else {
        erasure::erase(transaction, &head.publisher, difference)?;
        erasure::drop_replaced_blocked(transaction, &head.publisher, difference)?;
        write_leaves(transaction, head, difference)?;
    }
    entries::update_refcounts(
        transaction,
        difference.put.iter().copied(),
        update.entries(),
        &difference.refcount_deltas,
    )?;

    // Drop old losing catalogs last. The update may refer to entries that are retained only by
    // those catalogs.
    if has_loser {
        superseded::trim(transaction, LOSERS, &head.publisher, LOSERS_MAX)?;
    } else if is_new_epoch {
        transaction
            .open_table(CONFLICTS)?
            .remove(head.publisher.as_bytes())?;
        superseded::trim(transaction, LOSERS, &head.publisher, 0)?;
    }

    write_head(transaction, head)?;
    Ok(ApplyOutcome::Stored {
        changed: difference.put.len() + difference.removed.len(),
        has_loser,
    })
}

/// Keeps a copy of the stored catalog if the update forks from it. Returns whether a copy was kept.
fn keep_if_forked(
    transaction: &WriteTransaction,
    stored: Signed<Head>,
    update: &VerifiedUpdate,
) -> Result<bool, StorageError> {
    let head = update.head();
    // Fast path: a direct successor cannot be a fork, so skip reading the leaves.
    if head.prev == Some(stored.digest()) {
        return Ok(false);
    }
    let stored = identities::read(&transaction.open_table(IDENTITIES)?, &head.publisher)?
        .and_then(|identity| verify_head(stored, &identity).ok())
        .ok_or_else(|| StorageError::corrupt("invalid head"))?;
    let leaves = read_leaves(&transaction.open_table(LEAVES)?, &head.publisher)?;
    let is_loser = is_fork((&stored, &leaves), (head, update.leaves()));
    if is_loser {
        let key = (head.publisher, stored.digest());
        superseded::insert(transaction, LOSERS, key, (stored.bytes(), leaves))?;
    }
    Ok(is_loser)
}

/// Returns the slug of an entry that is missing from both the update and the store.
fn find_missing_entry(
    transaction: &WriteTransaction,
    update: &VerifiedUpdate,
    difference: &Difference<'_>,
    blocked: &BTreeSet<Slug>,
) -> Result<Option<Slug>, StorageError> {
    let index = transaction.open_table(ENTRY_PLACES)?;
    for leaf in &difference.put {
        if let Some((digest, _)) = leaf.entry()
            && !blocked.contains(leaf.slug())
            && !update.entries().contains_key(&digest)
            && !entries::contains(&index, &digest)?
        {
            return Ok(Some(leaf.slug().clone()));
        }
    }
    Ok(None)
}

/// Writes the leaves of a publisher's first catalog.
fn append_leaves(
    transaction: &WriteTransaction,
    update: &VerifiedUpdate,
) -> Result<(), StorageError> {
    let publisher = update.head().publisher.as_bytes();
    let mut leaves = transaction.open_table(LEAVES)?;
    let mut cursor = leaves.lower_bound_mut(Bound::Included((publisher, "")))?;
    for leaf in update.leaves() {
        cursor.insert_before((publisher, leaf.slug().as_str()), leaf.encode().as_slice())?;
    }
    Ok(cursor.close()?)
}

fn write_leaves(
    transaction: &WriteTransaction,
    head: &Head,
    difference: &Difference<'_>,
) -> Result<(), StorageError> {
    let mut leaves = transaction.open_table(LEAVES)?;
    for leaf in &difference.put {
        leaves.insert(
            (head.publisher.as_bytes(), leaf.slug().as_str()),
            leaf.encode().as_slice(),
        )?;
    }
    for slug in &difference.removed {
        leaves.remove((head.publisher.as_bytes(), slug.as_str()))?;
    }
    Ok(())
}

fn write_head(transaction: &WriteTransaction, head: &Verified<Head>) -> Result<(), StorageError> {
    let publisher = head.publisher.as_bytes();
    transaction
        .open_table(HEADS)?
        .insert(publisher, head.bytes())?;
    let mut history = transaction.open_table(HEAD_HISTORY)?;
    history.insert((publisher, head.epoch, head.seq), head.bytes())?;

    if record::read(&transaction.open_table(META)?, META_OWN)? == Some(*publisher) {
        return Ok(());
    }
    let mut old = Vec::new();
    for row in history
        .range((publisher, 0, 0)..=(publisher, u64::MAX, u64::MAX))?
        .rev()
        .skip(HISTORY_HEADS_MAX)
    {
        let (key, _) = row?;
        let (_, epoch, seq) = key.value();
        old.push((epoch, seq));
    }
    for (epoch, seq) in old {
        history.remove((publisher, epoch, seq))?;
    }
    Ok(())
}
