//! Superseded catalogs that are retained temporarily: those that lost a fork, and the own one
//! during an alarm or until a recovery.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Leaf;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_identity::{Digest, PublisherId};
use redb::{ReadTransaction, ReadableTable, TableDefinition, WriteTransaction};

use crate::rows::{blocked_slugs, decode_leaf, decode_slug, id_range, read_entry};
use crate::tables::{BLOCKED, ENTRIES, ENTRY_PLACES, Id, SupersededRow};
use crate::{ReadError, StorageError, entries};

/// A table of replaced catalogs that are kept for a limited time.
pub(crate) type SupersededTable = TableDefinition<'static, (Id, Id), SupersededRow<'static>>;

/// Key of a replaced catalog: its publisher and the digest of its head.
pub(crate) type Key = (PublisherId, Digest);

pub(crate) struct SupersededCatalog {
    /// Start of the retention period, in Unix time.
    pub(crate) since: Option<u64>,
    pub(crate) head: Vec<u8>,
    pub(crate) leaves: Vec<Leaf>,
    /// Slugs of the blocked or erased entries.
    pub(crate) omitted: BTreeSet<Slug>,
}

impl SupersededCatalog {
    fn decode((since, head, leaves, omitted): SupersededRow<'_>) -> Result<Self, StorageError> {
        Ok(Self {
            since,
            head: head.to_vec(),
            leaves: leaves
                .into_iter()
                .map(decode_leaf)
                .collect::<Result<_, _>>()?,
            omitted: omitted
                .into_iter()
                .map(decode_slug)
                .collect::<Result<_, _>>()?,
        })
    }

    /// Returns the leaves that are neither blocked nor erased.
    fn retained(&self) -> Vec<Leaf> {
        let leaves = self.leaves.iter();
        let retained = leaves.filter(|leaf| !self.omitted.contains(leaf.slug()));
        retained.cloned().collect()
    }

    fn write(
        &self,
        transaction: &WriteTransaction,
        table: SupersededTable,
        (publisher, head): Key,
    ) -> Result<(), StorageError> {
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
    table: &impl ReadableTable<(Id, Id), SupersededRow<'static>>,
    (publisher, head): Key,
) -> Result<Option<SupersededCatalog>, StorageError> {
    let row = table.get((publisher.as_bytes(), head.as_bytes()))?;
    row.map(|row| SupersededCatalog::decode(row.value()))
        .transpose()
}

/// Saves a superseded catalog in `table` and protects its entries from deletion. Must be
/// called while those entries are still in the store.
pub(crate) fn insert(
    transaction: &WriteTransaction,
    table: SupersededTable,
    key: Key,
    (head, leaves): (&[u8], Vec<Leaf>),
) -> Result<(), StorageError> {
    let catalog = SupersededCatalog {
        since: None,
        head: head.to_vec(),
        leaves,
        omitted: blocked_slugs(&transaction.open_table(BLOCKED)?, &key.0)?,
    };
    entries::retain(transaction, &catalog.retained(), &BTreeMap::new())?;
    catalog.write(transaction, table, key)
}

/// Lists the retained catalogs as pairs of key and retention start time.
pub(crate) fn list(
    table: &impl ReadableTable<(Id, Id), SupersededRow<'static>>,
    publisher: Option<&PublisherId>,
) -> Result<Vec<(Key, Option<u64>)>, StorageError> {
    let rows = match publisher {
        Some(publisher) => table.range(id_range(publisher))?,
        None => table.iter()?,
    };
    let mut catalogs = Vec::new();
    for row in rows {
        let (key, value) = row?;
        let (publisher, head) = key.value();
        let key = (
            PublisherId::from_bytes(*publisher),
            Digest::from_bytes(*head),
        );
        let (since, ..) = value.value();
        catalogs.push((key, since));
    }
    Ok(catalogs)
}

pub(crate) fn set_since(
    transaction: &WriteTransaction,
    table: SupersededTable,
    key: Key,
    since: u64,
) -> Result<(), StorageError> {
    let Some(mut catalog) = read(&transaction.open_table(table)?, key)? else {
        return Ok(());
    };
    catalog.since = Some(since);
    catalog.write(transaction, table, key)
}

/// Omits the entries in `slugs` from all superseded catalogs of `publisher`.
pub(crate) fn omit(
    transaction: &WriteTransaction,
    table: SupersededTable,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    let catalogs = list(&transaction.open_table(table)?, Some(publisher))?;
    let mut released = Vec::new();
    for (key, _) in catalogs {
        let Some(mut catalog) = read(&transaction.open_table(table)?, key)? else {
            continue;
        };
        let mut leaves = catalog.retained();
        leaves.retain(|leaf| leaf.entry().is_some() && slugs.contains(leaf.slug()));
        if !leaves.is_empty() {
            catalog
                .omitted
                .extend(leaves.iter().map(Leaf::slug).cloned());
            catalog.write(transaction, table, key)?;
            released.append(&mut leaves);
        }
    }
    entries::release(transaction, &released)
}

/// Removes the search words from the entries that `is_affected` selects in the superseded catalogs of `publisher`.
pub(crate) fn drop_words(
    transaction: &WriteTransaction,
    table: SupersededTable,
    publisher: &PublisherId,
    is_affected: impl Fn(&Leaf) -> bool,
) -> Result<(), ReadError> {
    let catalogs = list(&transaction.open_table(table)?, Some(publisher))?;
    for (key, _) in catalogs {
        let Some(mut catalog) = read(&transaction.open_table(table)?, key)? else {
            continue;
        };
        let mut released = Vec::new();
        for leaf in &mut catalog.leaves {
            if is_affected(leaf)
                && !catalog.omitted.contains(leaf.slug())
                && let Some(bytes) = without_words(transaction, leaf)?
            {
                let kind = leaf.kind().to_owned();
                let shorter = Leaf::live(leaf.slug().clone(), kind, leaf.rev(), &bytes);
                let received = BTreeMap::from([(Digest::of(&bytes), bytes)]);
                entries::retain(transaction, std::slice::from_ref(&shorter), &received)?;
                released.push(std::mem::replace(leaf, shorter));
            }
        }
        if !released.is_empty() {
            catalog.write(transaction, table, key)?;
            entries::release(transaction, &released)?;
        }
    }
    Ok(())
}

/// Returns the encoded entry of `leaf` without its search words, or `None` if it has none.
fn without_words(
    transaction: &WriteTransaction,
    leaf: &Leaf,
) -> Result<Option<Vec<u8>>, ReadError> {
    let Some((digest, _)) = leaf.entry() else {
        return Ok(None);
    };
    let places = transaction.open_table(ENTRY_PLACES)?;
    let bytes = read_entry(&places, &transaction.open_table(ENTRIES)?, &digest)?;
    let entry = bytes.and_then(|bytes| Entry::parse(&bytes).ok());
    let shorter = entry.and_then(|entry| entry.without(FieldName::Words));
    Ok(shorter.map(|entry| entry.bytes().to_vec()))
}

pub(crate) fn remove(
    transaction: &WriteTransaction,
    table: SupersededTable,
    (publisher, head): Key,
) -> Result<(), StorageError> {
    let mut table = transaction.open_table(table)?;
    match table.remove((publisher.as_bytes(), head.as_bytes()))? {
        Some(row) => entries::release(
            transaction,
            &SupersededCatalog::decode(row.value())?.retained(),
        ),
        None => Ok(()),
    }
}

/// Removes all but the newest `count` catalogs of a publisher.
pub(crate) fn trim(
    transaction: &WriteTransaction,
    table: SupersededTable,
    publisher: &PublisherId,
    count: usize,
) -> Result<(), StorageError> {
    let mut catalogs = list(&transaction.open_table(table)?, Some(publisher))?;
    catalogs.sort_by_key(|(_, since)| since.unwrap_or(u64::MAX));
    catalogs
        .iter()
        .rev()
        .skip(count)
        .try_for_each(|(key, _)| remove(transaction, table, *key))
}

/// Returns the leaves of all heads in `table`, except those of blocked or erased
/// entries.
pub(crate) fn retained(
    transaction: &ReadTransaction,
    table: SupersededTable,
) -> Result<Vec<Leaf>, StorageError> {
    let mut leaves = Vec::new();
    for row in transaction.open_table(table)?.iter()? {
        leaves.extend(SupersededCatalog::decode(row?.1.value())?.retained());
    }
    Ok(leaves)
}
