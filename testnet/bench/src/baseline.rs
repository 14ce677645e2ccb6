//! Baseline throughput of plain redb and SHA-256 on the benchmark entries.
//!
//! Here redb uses its default page cache of one gigabyte, whereas a node's store uses 2 MiB.

use std::path::Path;
use std::time::Instant;

use redb::{Builder, Durability, TableDefinition};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::catalogs::Sizes;
use crate::entries;
use crate::statistics::median;

const TABLE: TableDefinition<'_, &[u8; 32], &[u8]> = TableDefinition::new("entries");

/// Baseline throughput of plain redb and SHA-256, in entries per second.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub(crate) struct Baseline {
    /// Rate of inserting into redb in one transaction, with keys in random order.
    pub(crate) redb_bulk_entries_per_s: f64,
    /// Rate of inserting into redb in one transaction, with sorted keys.
    pub(crate) redb_bulk_sorted_entries_per_s: f64,
    /// Rate of hashing with SHA-256 on one core.
    pub(crate) sha256_entries_per_s: f64,
}

impl Baseline {
    /// Returns the median of each rate.
    pub(crate) fn median(baselines: &[Self]) -> Self {
        let of = |rate: fn(&Self) -> f64| median(baselines.iter().map(rate));
        Self {
            redb_bulk_entries_per_s: of(|baseline| baseline.redb_bulk_entries_per_s),
            redb_bulk_sorted_entries_per_s: of(|baseline| baseline.redb_bulk_sorted_entries_per_s),
            sha256_entries_per_s: of(|baseline| baseline.sha256_entries_per_s),
        }
    }
}

/// Measures the throughput of redb and SHA-256. Like the node's store, redb uses two-phase commits
/// that are flushed to disk.
pub(crate) fn measure(folder: &Path, sizes: &Sizes) -> anyhow::Result<Baseline> {
    let all: Vec<Vec<u8>> = sizes
        .iter()
        .flat_map(|(catalog, size)| (0..size).map(move |number| entries::entry(catalog, number, 0)))
        .collect();
    let begun = Instant::now();
    let mut rows: Vec<([u8; 32], &[u8])> = all
        .iter()
        .map(|entry| (Sha256::digest(entry).into(), entry.as_slice()))
        .collect();
    let sha256_entries_per_s = rate(rows.len(), begun);
    let redb_bulk_entries_per_s = bulk(&folder.join("random.redb"), &rows)?;
    rows.sort_unstable_by_key(|(digest, _)| *digest);
    let redb_bulk_sorted_entries_per_s = bulk(&folder.join("sorted.redb"), &rows)?;
    Ok(Baseline {
        redb_bulk_entries_per_s,
        redb_bulk_sorted_entries_per_s,
        sha256_entries_per_s,
    })
}

fn bulk(path: &Path, rows: &[([u8; 32], &[u8])]) -> anyhow::Result<f64> {
    let database = Builder::new().create(path)?;
    let begun = Instant::now();
    let mut transaction = database.begin_write()?;
    transaction.set_durability(Durability::Immediate)?;
    transaction.set_two_phase_commit(true);
    let mut table = transaction.open_table(TABLE)?;
    for (digest, entry) in rows {
        table.insert(digest, *entry)?;
    }
    drop(table);
    transaction.commit()?;
    let rate = rate(rows.len(), begun);
    drop(database);
    std::fs::remove_file(path)?;
    Ok(rate)
}

fn rate(entries: usize, begun: Instant) -> f64 {
    entries as f64 / begun.elapsed().as_secs_f64()
}
