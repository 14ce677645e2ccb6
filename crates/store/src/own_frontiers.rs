//! Stores the frontiers of this node's recent heads, so that the node can act as a witness for
//! other publishers. Each head commits to its frontier through `seen_root`.
//!
//! Only the oldest frontier is stored in full. Each later one is a diff against its predecessor.
//! Diffs are usually small, so 64 frontiers of 400 publishers take little more space than one.

use std::collections::BTreeMap;

use kreisnetz_catalog::{FrontierItem, Head, Position, VerifiedWitness, seen_root};
use kreisnetz_identity::{PublisherId, Verified};
use redb::{ReadTransaction, ReadableTable, ReadableTableMetadata, WriteTransaction};

use crate::tables::{
    Id, OWN_FRONTIER_BASE, OWN_FRONTIER_CHANGES, OWN_FRONTIERS, OWN_FRONTIERS_MAX,
};
use crate::{ReadError, Reader, StorageError, rows};

/// Maximum encoded size of a `FrontierItem`.
const ITEM_BYTES_MAX: usize = 128;
/// Lowest and highest possible publisher IDs.
const BOUNDS: [[u8; 32]; 2] = [[0; 32], [0xff; 32]];

/// The history of one publisher's catalog heads. Each head is paired with our own catalog's
/// `(epoch, seq)` at the time that we saw it.
type ItemHistory = Vec<((u64, u64), FrontierItem)>;

/// A version vector: the newest known catalog head of each publisher.
type Frontier = BTreeMap<[u8; 32], Vec<u8>>;

/// Creates the tables so that readers can open them.
pub(crate) fn create_tables(transaction: &WriteTransaction) -> Result<(), StorageError> {
    transaction.open_table(OWN_FRONTIERS)?;
    transaction.open_table(OWN_FRONTIER_BASE)?;
    transaction.open_table(OWN_FRONTIER_CHANGES)?;
    Ok(())
}

/// Stores the version vector of a newly signed catalog head.
pub(crate) fn insert(
    transaction: &WriteTransaction,
    head: &Verified<Head>,
    items: &[FrontierItem],
) -> Result<(), StorageError> {
    let position = head.position();
    let mut heads = transaction.open_table(OWN_FRONTIERS)?;
    let after: Frontier = items
        .iter()
        .map(|item| {
            (
                *item.publisher.as_bytes(),
                kreisnetz_canonical::encode(item),
            )
        })
        .collect();
    if heads.is_empty()? {
        let mut base = transaction.open_table(OWN_FRONTIER_BASE)?;
        for (publisher, item) in &after {
            base.insert(publisher, item.as_slice())?;
        }
    } else {
        write_changes(transaction, position, &after)?;
    }
    heads.insert((position.epoch, position.seq), head.bytes())?;
    while heads.len()? > OWN_FRONTIERS_MAX {
        heads.pop_first()?;
        let Some(oldest) = heads.first()?.map(|(key, _)| key.value()) else {
            break;
        };
        merge_into_base(transaction, oldest)?;
    }
    Ok(())
}

fn write_changes(
    transaction: &WriteTransaction,
    position: Position,
    after: &Frontier,
) -> Result<(), StorageError> {
    let mut changes = transaction.open_table(OWN_FRONTIER_CHANGES)?;
    let before = frontier_at(
        &transaction.open_table(OWN_FRONTIER_BASE)?,
        &changes,
        (u64::MAX, u64::MAX),
    )?;
    for (publisher, item) in after {
        if before.get(publisher) != Some(item) {
            changes.insert((position.epoch, position.seq, publisher), item.as_slice())?;
        }
    }
    for publisher in before
        .keys()
        .filter(|publisher| !after.contains_key(*publisher))
    {
        changes.insert((position.epoch, position.seq, publisher), [].as_slice())?;
    }
    Ok(())
}

/// Applies the diff stored for our head `(epoch, seq)` to the base frontier, then deletes the diff.
fn merge_into_base(
    transaction: &WriteTransaction,
    (epoch, seq): (u64, u64),
) -> Result<(), StorageError> {
    let mut base = transaction.open_table(OWN_FRONTIER_BASE)?;
    let mut changes = transaction.open_table(OWN_FRONTIER_CHANGES)?;
    let [first, last] = &BOUNDS;
    let mut merged = Vec::new();
    for row in changes.range((epoch, seq, first)..=(epoch, seq, last))? {
        let (key, item) = row?;
        let publisher = *key.value().2;
        if item.value().is_empty() {
            base.remove(&publisher)?;
        } else {
            base.insert(&publisher, item.value())?;
        }
        merged.push(publisher);
    }
    for publisher in &merged {
        changes.remove((epoch, seq, publisher))?;
    }
    Ok(())
}

/// Reconstructs the version vector that was recorded for our catalog head at `(epoch, seq)`.
fn frontier_at(
    base: &impl ReadableTable<Id, &'static [u8]>,
    changes: &impl ReadableTable<(u64, u64, Id), &'static [u8]>,
    (epoch, seq): (u64, u64),
) -> Result<Frontier, StorageError> {
    let mut frontier = Frontier::new();
    for row in base.iter()? {
        let (publisher, item) = row?;
        frontier.insert(*publisher.value(), item.value().to_vec());
    }
    for row in changes.range(..=(epoch, seq, &BOUNDS[1]))? {
        let (key, item) = row?;
        let publisher = *key.value().2;
        if item.value().is_empty() {
            frontier.remove(&publisher);
        } else {
            frontier.insert(publisher, item.value().to_vec());
        }
    }
    Ok(frontier)
}

impl Reader {
    /// Returns the version vector that this node signed as part of the given catalog head, or
    /// `None` if it is not stored.
    ///
    /// # Errors
    ///
    /// [`ReadError::Corrupt`] if the version vector does not match the head's `seen_root`.
    pub fn own_frontier(&self, head: Position) -> Result<Option<Vec<FrontierItem>>, ReadError> {
        let (transaction, key) = (self.begin()?, (head.epoch, head.seq));
        if transaction.open_table(OWN_FRONTIERS)?.get(key)?.is_none() {
            return Ok(None);
        }
        Ok(Some(self.read_frontier(&transaction, key)?.1))
    }

    /// Returns this node's newest signed statement that it has seen the catalog of `publisher`.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn witness(&self, publisher: &PublisherId) -> Result<Option<VerifiedWitness>, ReadError> {
        let transaction = self.begin()?;
        let history = item_history(&transaction, publisher)?;
        // On a tie, `max_by_key` returns the last element.
        let newest = history
            .iter()
            .max_by_key(|(_, item)| item.rank)
            .map(|(position, _)| *position);
        self.witness_at(&transaction, newest, publisher)
    }

    /// Returns the first statement in which this node confirms having seen the catalog version
    /// `head`. A later version counts too, if it has the same signing key.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn witness_since(
        &self,
        publisher: &PublisherId,
        head: Position,
    ) -> Result<Option<VerifiedWitness>, ReadError> {
        let transaction = self.begin()?;
        let is_match =
            |item: &FrontierItem| item.rank.epoch == head.epoch && item.rank.seq >= head.seq;
        let first = item_history(&transaction, publisher)?
            .into_iter()
            .find(|(_, item)| is_match(item))
            .map(|(position, _)| position);
        self.witness_at(&transaction, first, publisher)
    }

    fn witness_at(
        &self,
        transaction: &ReadTransaction,
        position: Option<(u64, u64)>,
        publisher: &PublisherId,
    ) -> Result<Option<VerifiedWitness>, ReadError> {
        let Some(position) = position else {
            return Ok(None);
        };
        let (head, frontier) = self.read_frontier(transaction, position)?;
        Ok(VerifiedWitness::from_frontier(head, &frontier, publisher))
    }

    /// Reads and verifies one of this node's heads and its version vector.
    fn read_frontier(
        &self,
        transaction: &ReadTransaction,
        (epoch, seq): (u64, u64),
    ) -> Result<(Verified<Head>, Vec<FrontierItem>), ReadError> {
        let corrupt = || ReadError::Corrupt("invalid frontier of an own head".to_owned());
        let own = self.own_publisher_in(transaction)?.ok_or_else(corrupt)?;
        let identity = self.identity(&own)?.ok_or_else(corrupt)?;
        let heads = transaction.open_table(OWN_FRONTIERS)?;
        let bytes = heads.get((epoch, seq))?.ok_or_else(corrupt)?;
        let head = rows::verified_head(bytes.value(), &identity)?;
        let (base, changes) = (
            transaction.open_table(OWN_FRONTIER_BASE)?,
            transaction.open_table(OWN_FRONTIER_CHANGES)?,
        );
        let frontier: Vec<FrontierItem> = frontier_at(&base, &changes, (epoch, seq))?
            .values()
            .map(|item| decode(item))
            .collect::<Result<_, _>>()?;
        if seen_root(&frontier) == head.seen_root {
            Ok((head, frontier))
        } else {
            Err(corrupt())
        }
    }
}

/// Returns the catalog heads of `publisher` that this node has seen, oldest first.
fn item_history(
    transaction: &ReadTransaction,
    publisher: &PublisherId,
) -> Result<ItemHistory, ReadError> {
    let changes = transaction.open_table(OWN_FRONTIER_CHANGES)?;
    let base = transaction
        .open_table(OWN_FRONTIER_BASE)?
        .get(publisher.as_bytes())?
        .map(|item| item.value().to_vec());
    let mut seen = base.unwrap_or_default();
    let mut history = Vec::new();
    for row in transaction.open_table(OWN_FRONTIERS)?.iter()? {
        let position = row?.0.value();
        if let Some(changed) = changes.get((position.0, position.1, publisher.as_bytes()))? {
            seen = changed.value().to_vec();
        }
        if !seen.is_empty() {
            history.push((position, decode(&seen)?));
        }
    }
    Ok(history)
}

fn decode(item: &[u8]) -> Result<FrontierItem, StorageError> {
    kreisnetz_canonical::decode(item, ITEM_BYTES_MAX)
        .map_err(|_| StorageError::corrupt("invalid frontier of an own head"))
}
