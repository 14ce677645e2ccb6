//! Superseded catalogs that are retained temporarily: fork losers and pre-erasure snapshots.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};
use redb::{ReadTransaction, ReadableTable, TableDefinition, WriteTransaction};

use crate::rows::{blocked_slugs, decode_leaf, decode_slug, id_range};
use crate::tables::{BLOCKED, Id, PastRow};
use crate::{StorageFault, entries};

/// `LOSERS` or `SNAPSHOTS`.
pub(crate) type PastTable = TableDefinition<'static, (Id, Id), PastRow<'static>>;

/// Publisher and digest of the head.
pub(crate) type Key = (PublisherId, Digest);

pub(crate) struct Past {
    /// Start of the retention period, in Unix time.
    pub(crate) since: Option<u64>,
    pub(crate) head: Vec<u8>,
    pub(crate) leaves: Vec<Leaf>,
    /// Slugs whose bytes are blocked or erased.
    pub(crate) omitted: BTreeSet<Slug>,
}

impl Past {
    fn decode((since, head, leaves, omitted): PastRow<'_>) -> Result<Self, StorageFault> {
        let (leaves, omitted) = (leaves.into_iter(), omitted.into_iter());
        Ok(Self {
            since,
            head: head.to_vec(),
            leaves: leaves.map(decode_leaf).collect::<Result<_, _>>()?,
            omitted: omitted.map(decode_slug).collect::<Result<_, _>>()?,
        })
    }

    /// Returns the leaves that hold a reference to their entry.
    fn retained(&self) -> Vec<Leaf> {
        let leaves = self.leaves.iter();
        let retained = leaves.filter(|leaf| !self.omitted.contains(leaf.slug()));
        retained.cloned().collect()
    }

    fn write(
        &self,
        transaction: &WriteTransaction,
        table: PastTable,
        (publisher, head): Key,
    ) -> Result<(), StorageFault> {
        let leaves: Vec<Vec<u8>> = self.leaves.iter().map(Leaf::encode).collect();
        let row = (
            self.since,
            self.head.as_slice(),
            leaves.iter().map(Vec::as_slice).collect(),
            self.omitted.iter().map(Slug::as_str).collect(),
        );
        let mut table = transaction.open_table(table)?;
        table.insert((publisher.as_bytes(), head.as_bytes()), row)?;
        Ok(())
    }
}

pub(crate) fn read(
    table: &impl ReadableTable<(Id, Id), PastRow<'static>>,
    (publisher, head): Key,
) -> Result<Option<Past>, StorageFault> {
    let row = table.get((publisher.as_bytes(), head.as_bytes()))?;
    row.map(|row| Past::decode(row.value())).transpose()
}

/// Retains a catalog. Its entries must still be stored.
pub(crate) fn keep(
    transaction: &WriteTransaction,
    table: PastTable,
    key: Key,
    (head, leaves): (&[u8], Vec<Leaf>),
    since: Option<u64>,
) -> Result<(), StorageFault> {
    let past = Past {
        since,
        head: head.to_vec(),
        leaves,
        omitted: blocked_slugs(&transaction.open_table(BLOCKED)?, &key.0)?,
    };
    entries::retain(transaction, &past.retained(), &BTreeMap::new())?;
    past.write(transaction, table, key)
}

/// Lists the catalogs of one or all publishers, each with the start of its retention period.
pub(crate) fn list(
    table: &impl ReadableTable<(Id, Id), PastRow<'static>>,
    publisher: Option<&PublisherId>,
) -> Result<Vec<(Key, Option<u64>)>, StorageFault> {
    let rows = match publisher {
        Some(publisher) => table.range(id_range(publisher))?,
        None => table.iter()?,
    };
    let mut kept = Vec::new();
    for row in rows {
        let (key, value) = row?;
        let (publisher, head) = key.value();
        let key = (
            PublisherId::from_bytes(*publisher),
            Digest::from_bytes(*head),
        );
        kept.push((key, value.value().0));
    }
    Ok(kept)
}

pub(crate) fn set_since(
    transaction: &WriteTransaction,
    table: PastTable,
    key: Key,
    since: u64,
) -> Result<(), StorageFault> {
    let Some(mut past) = read(&transaction.open_table(table)?, key)? else {
        return Ok(());
    };
    past.since = Some(since);
    past.write(transaction, table, key)
}

/// Marks slugs as omitted in all retained catalogs of a publisher. Returns the leaves whose
/// references the caller must release.
pub(crate) fn omit(
    transaction: &WriteTransaction,
    table: PastTable,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<Vec<Leaf>, StorageFault> {
    let kept = list(&transaction.open_table(table)?, Some(publisher))?;
    let mut released = Vec::new();
    for (key, _) in kept {
        let Some(mut past) = read(&transaction.open_table(table)?, key)? else {
            continue;
        };
        let mut leaves = past.retained();
        leaves.retain(|leaf| leaf.entry().is_some() && slugs.contains(leaf.slug()));
        if !leaves.is_empty() {
            past.omitted.extend(leaves.iter().map(Leaf::slug).cloned());
            past.write(transaction, table, key)?;
            released.append(&mut leaves);
        }
    }
    Ok(released)
}

pub(crate) fn remove(
    transaction: &WriteTransaction,
    table: PastTable,
    (publisher, head): Key,
) -> Result<(), StorageFault> {
    let mut table = transaction.open_table(table)?;
    match table.remove((publisher.as_bytes(), head.as_bytes()))? {
        Some(row) => entries::release(transaction, &Past::decode(row.value())?.retained()),
        None => Ok(()),
    }
}

/// Removes all but the newest `count` catalogs of a publisher.
pub(crate) fn trim(
    transaction: &WriteTransaction,
    table: PastTable,
    publisher: &PublisherId,
    count: usize,
) -> Result<(), StorageFault> {
    let mut kept = list(&transaction.open_table(table)?, Some(publisher))?;
    kept.sort_by_key(|(_, since)| since.unwrap_or(u64::MAX));
    kept.iter()
        .rev()
        .skip(count)
        .try_for_each(|(key, _)| remove(transaction, table, *key))
}

/// Returns all leaves in the table that hold a reference to their entry.
pub(crate) fn retained(
    transaction: &ReadTransaction,
    table: PastTable,
) -> Result<Vec<Leaf>, StorageFault> {
    let mut leaves = Vec::new();
    for row in transaction.open_table(table)?.iter()? {
        leaves.extend(Past::decode(row?.1.value())?.retained());
    }
    Ok(leaves)
}
