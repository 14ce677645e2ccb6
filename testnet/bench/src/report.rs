//! JSON reports of the benchmark results.

use std::time::Duration;

use serde::Serialize;

use crate::baseline::Baseline;
use crate::iroh_docs;
use crate::machine::Machine;
use crate::metering::Cost;
use crate::statistics::median;
use crate::sync_runs::{Outcome, Runs};

/// Schema of the `sync` report.
const SYNC: &str = "kreisnetz.compare.sync/1";
/// Schema of the `blobs` report.
const BLOBS: &str = "kreisnetz.compare.blobs/1";

/// Report of the `sync` benchmark.
#[derive(Debug, Serialize)]
pub(crate) struct Document {
    pub(crate) schema: &'static str,
    pub(crate) machine: Machine,
    pub(crate) rows: Vec<Row>,
}

impl Document {
    pub(crate) const fn sync(machine: Machine, rows: Vec<Row>) -> Self {
        Self {
            schema: SYNC,
            machine,
            rows,
        }
    }
}

/// Report of the `blobs` benchmark.
#[derive(Debug, Serialize)]
pub(crate) struct BlobsDocument {
    pub(crate) schema: &'static str,
    pub(crate) machine: Machine,
    pub(crate) rows: Vec<BlobsRow>,
}

impl BlobsDocument {
    pub(crate) const fn new(machine: Machine, rows: Vec<BlobsRow>) -> Self {
        Self {
            schema: BLOBS,
            machine,
            rows,
        }
    }
}

/// Time and resources used by one transfer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Carried {
    pub(crate) time: Duration,
    /// Combined CPU time of both processes.
    pub(crate) cpu: Duration,
    /// Memory usage of the sender and the receiver, in that order.
    pub(crate) memory: [Memory; 2],
}

/// Results of the file transfer benchmark for one number of files.
///
/// Rates and CPU times are medians over all runs. Memory usage comes from the run in which it grew
/// most.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct BlobsRow {
    pub(crate) bytes: u64,
    pub(crate) files: usize,
    pub(crate) runs: usize,
    pub(crate) kreisnetz_bytes_per_s: f64,
    pub(crate) kreisnetz_seconds: Vec<f64>,
    /// Combined CPU time of both nodes.
    pub(crate) kreisnetz_cpu_seconds: f64,
    pub(crate) kreisnetz_giving: Memory,
    pub(crate) kreisnetz_taking: Memory,
    pub(crate) iroh_blobs_bytes_per_s: f64,
    pub(crate) iroh_blobs_seconds: Vec<f64>,
    pub(crate) iroh_blobs_cpu_seconds: f64,
    pub(crate) iroh_blobs_giving: Memory,
    pub(crate) iroh_blobs_taking: Memory,
    pub(crate) ratio_to_iroh_blobs: f64,
}

/// Resident memory of a process in bytes, excluding file-backed pages.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Memory {
    /// Usage before the transfer.
    pub(crate) idle: u64,
    /// Peak usage during the transfer.
    pub(crate) most: u64,
}

impl Memory {
    /// Returns the increase from idle to peak usage, in bytes.
    pub(crate) const fn over_idle(self) -> u64 {
        self.most.saturating_sub(self.idle)
    }
}

impl BlobsRow {
    /// Aggregates the runs of kreisnetz (`ours`) and iroh-blobs (`theirs`).
    pub(crate) fn of(bytes: u64, files: usize, ours: &[Carried], theirs: &[Carried]) -> Self {
        let seconds = |side: &[Carried]| {
            side.iter()
                .map(|run| run.time.as_secs_f64())
                .collect::<Vec<_>>()
        };
        let cpu = |side: &[Carried]| median(side.iter().map(|run| run.cpu.as_secs_f64()));
        let most = |side: &[Carried], which: usize| {
            let memory = side
                .iter()
                .map(|run| run.memory[which])
                .max_by_key(|memory| memory.over_idle());
            memory.unwrap_or(Memory { idle: 0, most: 0 })
        };
        let rate = |side: &[Carried]| bytes as f64 / median(seconds(side).into_iter());
        Self {
            bytes,
            files,
            runs: ours.len(),
            kreisnetz_bytes_per_s: rate(ours),
            kreisnetz_seconds: seconds(ours),
            kreisnetz_cpu_seconds: cpu(ours),
            kreisnetz_giving: most(ours, 0),
            kreisnetz_taking: most(ours, 1),
            iroh_blobs_bytes_per_s: rate(theirs),
            iroh_blobs_seconds: seconds(theirs),
            iroh_blobs_cpu_seconds: cpu(theirs),
            iroh_blobs_giving: most(theirs, 0),
            iroh_blobs_taking: most(theirs, 1),
            ratio_to_iroh_blobs: rate(ours) / rate(theirs),
        }
    }
}

/// Results of the sync benchmark for one number of entries. The values are medians over all runs.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Row {
    pub(crate) entries: usize,
    pub(crate) catalogs: usize,
    pub(crate) runs: usize,
    /// Entries per second during the initial sync. The time runs from dialing until the receiver
    /// has durably stored every catalog.
    pub(crate) kreisnetz_entries_per_s: f64,
    pub(crate) kreisnetz_seconds: Vec<f64>,
    /// Combined CPU time of both nodes.
    pub(crate) kreisnetz_cpu_seconds: f64,
    pub(crate) kreisnetz_wire_bytes: u64,
    pub(crate) kreisnetz_payload_bytes: u64,
    #[serde(flatten)]
    pub(crate) baseline: Baseline,
    /// Sync throughput relative to a baseline. The baseline bulk-inserts the same entries into redb
    /// in random order.
    pub(crate) share_of_redb_bulk: f64,
    pub(crate) one_change_kreisnetz_ms: f64,
    /// Milliseconds until a stored change becomes searchable.
    pub(crate) one_change_kreisnetz_found_ms: f64,
    pub(crate) one_change_kreisnetz_wire_bytes: u64,
    /// Bytes of requests and responses on kreisnetz streams.
    pub(crate) one_change_kreisnetz_payload_bytes: u64,
    pub(crate) one_change_kreisnetz_gossip_bytes: u64,
    pub(crate) one_change_kreisnetz_pulls: u64,
    /// Number of network round trips per change. The announcement counts as 0.5, and each request
    /// as 1.
    pub(crate) one_change_kreisnetz_round_trips: f64,
    #[serde(flatten)]
    pub(crate) unindexed: Option<Unindexed>,
    #[serde(flatten)]
    pub(crate) iroh_docs: Option<IrohDocs>,
}

/// Results of the initial sync with indexing paused.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Unindexed {
    pub(crate) unindexed_entries_per_s: f64,
    pub(crate) unindexed_seconds: Vec<f64>,
    pub(crate) unindexed_cpu_seconds: f64,
    /// Sync time with indexing, divided by sync time without indexing.
    pub(crate) indexed_of_unindexed_seconds: f64,
}

/// Results of iroh-docs for the same entries.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct IrohDocs {
    pub(crate) iroh_docs_entries_per_s: f64,
    pub(crate) iroh_docs_seconds: Vec<f64>,
    pub(crate) iroh_docs_cpu_seconds: f64,
    pub(crate) iroh_docs_wire_bytes: u64,
    pub(crate) ratio_to_iroh_docs: f64,
    pub(crate) wire_bytes_of_iroh_docs: f64,
    pub(crate) one_change_iroh_docs_ms: f64,
    /// Time until both iroh-docs nodes have also flushed the change to disk.
    pub(crate) one_change_iroh_docs_flushed_ms: f64,
    pub(crate) one_change_iroh_docs_wire_bytes: u64,
}

impl Row {
    pub(crate) fn of(
        entries: usize,
        catalogs: usize,
        baseline: Baseline,
        runs: &Runs,
        theirs: Option<&[iroh_docs::Outcome]>,
    ) -> Self {
        let ours = &runs.indexed;
        let first: Vec<&Cost> = ours.iter().map(|run| &run.first).collect();
        let rate = entries as f64 / median(first.iter().map(|cost| cost.time.as_secs_f64()));
        let of = |read: fn(&Outcome) -> u64| {
            median(ours.iter().map(|run| read(run) as f64)).round() as u64
        };
        let pulls = of(|run| run.change_traffic.asked);

        Self {
            entries,
            catalogs,
            runs: ours.len(),
            kreisnetz_entries_per_s: rate,
            kreisnetz_seconds: first.iter().map(|cost| cost.time.as_secs_f64()).collect(),
            kreisnetz_cpu_seconds: median(first.iter().map(|cost| cost.cpu.as_secs_f64())),
            kreisnetz_wire_bytes: of(|run| run.first.wire.bytes),
            kreisnetz_payload_bytes: of(|run| run.first_traffic.stream_bytes),
            baseline,
            share_of_redb_bulk: rate / baseline.redb_bulk_entries_per_s,
            one_change_kreisnetz_ms: median(
                ours.iter().map(|run| run.change.time.as_secs_f64() * 1e3),
            ),
            one_change_kreisnetz_found_ms: median(
                ours.iter().map(|run| run.found.as_secs_f64() * 1e3),
            ),
            one_change_kreisnetz_wire_bytes: of(|run| run.change.wire.bytes),
            one_change_kreisnetz_payload_bytes: of(|run| run.change_traffic.stream_bytes),
            one_change_kreisnetz_gossip_bytes: of(|run| run.change_traffic.gossip_bytes),
            one_change_kreisnetz_pulls: pulls,
            one_change_kreisnetz_round_trips: 0.5 + pulls as f64,
            unindexed: (!runs.unindexed.is_empty())
                .then(|| Unindexed::of(entries, &runs.unindexed, rate)),
            iroh_docs: theirs
                .map(|theirs| IrohDocs::of(entries, theirs, rate, of(|run| run.first.wire.bytes))),
        }
    }
}

impl Unindexed {
    fn of(entries: usize, runs: &[Outcome], indexed_rate: f64) -> Self {
        let seconds: Vec<f64> = runs
            .iter()
            .map(|run| run.first.time.as_secs_f64())
            .collect();
        let rate = entries as f64 / median(seconds.iter().copied());
        Self {
            unindexed_entries_per_s: rate,
            unindexed_seconds: seconds,
            unindexed_cpu_seconds: median(runs.iter().map(|run| run.first.cpu.as_secs_f64())),
            indexed_of_unindexed_seconds: rate / indexed_rate,
        }
    }
}

impl IrohDocs {
    fn of(entries: usize, runs: &[iroh_docs::Outcome], our_rate: f64, our_bytes: u64) -> Self {
        let rate = entries as f64 / median(runs.iter().map(|run| run.first.time.as_secs_f64()));
        let bytes = median(runs.iter().map(|run| run.first.wire.bytes as f64)).round();
        Self {
            iroh_docs_entries_per_s: rate,
            iroh_docs_seconds: runs
                .iter()
                .map(|run| run.first.time.as_secs_f64())
                .collect(),
            iroh_docs_cpu_seconds: median(runs.iter().map(|run| run.first.cpu.as_secs_f64())),
            iroh_docs_wire_bytes: bytes as u64,
            ratio_to_iroh_docs: our_rate / rate,
            wire_bytes_of_iroh_docs: our_bytes as f64 / bytes,
            one_change_iroh_docs_ms: median(
                runs.iter().map(|run| run.change.time.as_secs_f64() * 1e3),
            ),
            one_change_iroh_docs_flushed_ms: median(
                runs.iter()
                    .map(|run| run.flushed_change.as_secs_f64() * 1e3),
            ),
            one_change_iroh_docs_wire_bytes: median(
                runs.iter().map(|run| run.change.wire.bytes as f64),
            )
            .round() as u64,
        }
    }
}
