//! Store statistics.

use kreisnetz_catalog::{Leaf, parse_head};
use redb::{ReadTransaction, ReadableTable, ReadableTableMetadata};

use crate::tables::{HEADS, KEPT, LAST_OWN, LEAVES, LOSERS, META};
use crate::{ReadError, StorageError, StoreReader, alarm, entries, superseded};

/// Statistics about the contents of the store.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct StoreStats {
    /// Number of publishers with a stored head.
    pub catalogs: u64,
    /// Number of leaves in all catalogs, including tombstones.
    pub leaves: u64,
    /// Number of live entries in current catalogs, excluding retained old versions.
    pub entries: u64,
    /// Total size of all entries in bytes, as stated in the signed heads.
    pub entry_bytes: u64,
}

impl StoreReader {
    /// Returns statistics about the store.
    pub fn stats(&self) -> Result<StoreStats, ReadError> {
        let transaction = self.begin()?;
        let heads = transaction.open_table(HEADS)?;
        let mut entry_bytes = 0;
        for row in heads.iter()? {
            entry_bytes += parse_head(row?.1.value())
                .map_err(|_| StorageError::corrupt("invalid head"))?
                .claims()
                .bytes;
        }
        Ok(StoreStats {
            catalogs: heads.len()?,
            leaves: transaction.open_table(LEAVES)?.len()?,
            entries: count_entries(&transaction)?,
            entry_bytes,
        })
    }

    /// Returns [`StoreStats::entries`] without reading every head.
    pub fn entry_count(&self) -> Result<u64, ReadError> {
        count_entries(&self.begin()?)
    }
}

/// Counts the live entries in the current catalogs.
fn count_entries(transaction: &ReadTransaction) -> Result<u64, ReadError> {
    let retained = [
        superseded::retained(transaction, LOSERS)?,
        superseded::retained(transaction, LAST_OWN)?,
        alarm::retained(transaction)?,
    ]
    .concat();
    let retained = retained.iter().filter_map(Leaf::entry).count() as u64;
    let pinned = transaction.open_table(KEPT)?.len()?;
    let total = entries::total_references(&transaction.open_table(META)?)?;
    Ok(total.saturating_sub(retained + pinned))
}
