//! Command-line options of the benchmarks.

use std::path::PathBuf;

use clap::Args;
use serde::Serialize;

use crate::catalogs::Sizes;

/// Options for `sync`.
#[derive(Args, Debug)]
pub(crate) struct Sync {
    /// Comma-separated entry counts to benchmark.
    #[arg(long, value_delimiter = ',', default_values_t = [1_000, 10_000, 42_000, 100_000])]
    pub(crate) entries: Vec<usize>,
    /// Number of catalogs to spread the entries over. Defaults to as few as possible, with up to
    /// 2,500 entries each.
    #[arg(long)]
    pub(crate) catalogs: Option<usize>,
    /// Number of runs per implementation. The median rate is reported.
    ///
    /// Use more than one run only with `--only-kreisnetz`: iroh-docs has been seen to hang on a
    /// second run against the same source node.
    #[arg(long, default_value_t = 1)]
    pub(crate) runs: usize,
    /// Repeats each run with search indexing paused on the receiving node.
    ///
    /// The difference shows how much indexing slows down the initial sync.
    #[arg(long)]
    pub(crate) beside_index: bool,
    /// Skips iroh-docs.
    #[arg(long)]
    pub(crate) only_kreisnetz: bool,
    #[command(flatten)]
    pub(crate) common: Common,
}

/// Number of single-entry changes measured after the initial sync. The median is reported.
pub(crate) const CHANGES: u64 = 9;

/// Options for `blobs`.
#[derive(Args, Debug)]
pub(crate) struct Blobs {
    /// Total size of all files, in bytes.
    #[arg(long, default_value_t = 1 << 30)]
    pub(crate) bytes: u64,
    /// Comma-separated file counts to benchmark.
    #[arg(long, value_delimiter = ',', default_values_t = [1, 2_000])]
    pub(crate) files: Vec<usize>,
    /// Number of runs per implementation. The implementations alternate, and medians are reported.
    #[arg(long, default_value_t = 3)]
    pub(crate) runs: usize,
    #[command(flatten)]
    pub(crate) common: Common,
}

/// Options for `connect` and `delay`.
#[derive(Args, Debug)]
pub(crate) struct Country {
    #[arg(long, default_value_t = 400)]
    pub(crate) catalogs: usize,
    /// Total number of entries.
    #[arg(long, default_value_t = 42_000)]
    entries: usize,
    /// Gives each county 20 documents, five assets or services, and 15 uses.
    #[arg(long, conflicts_with = "entries")]
    mission: bool,
    /// Number of runs per implementation. The implementations alternate.
    #[arg(long, default_value_t = 3)]
    pub(crate) runs: usize,
    #[command(flatten)]
    pub(crate) common: Common,
}

impl Country {
    pub(crate) fn sizes(&self) -> anyhow::Result<Sizes> {
        let mut sizes = Sizes::of_others(self.entries(), self.catalogs)?;
        sizes.is_mission = self.mission;
        Ok(sizes)
    }

    pub(crate) const fn entries(&self) -> usize {
        if self.mission {
            self.catalogs * crate::mission::ENTRIES
        } else {
            self.entries
        }
    }

    /// Prints one line for each run, or JSON.
    pub(crate) fn print<T: Serialize>(
        &self,
        rows: &[T],
        line: impl Fn(&T) -> String,
    ) -> anyhow::Result<()> {
        if self.common.json {
            println!("{}", serde_json::to_string_pretty(rows)?);
        } else {
            println!("{} catalogs, {} entries", self.catalogs, self.entries());
            rows.iter().for_each(|row| println!("{}", line(row)));
        }
        Ok(())
    }
}

/// Options shared by the benchmarks.
#[derive(Args, Debug)]
pub(crate) struct Common {
    /// Prints one JSON document instead of a table.
    #[arg(long)]
    pub(crate) json: bool,
    /// Directory for the stores, on the disk that you want to measure. Defaults to a temporary
    /// directory.
    #[arg(long)]
    pub(crate) folder: Option<PathBuf>,
}

impl Common {
    /// Creates a temporary directory that is removed on drop.
    pub(crate) fn folder(&self) -> anyhow::Result<tempfile::TempDir> {
        let mut builder = tempfile::Builder::new();
        builder.prefix("kreisnetz-compare-");
        Ok(match &self.folder {
            Some(folder) => builder.tempdir_in(folder)?,
            None => builder.tempdir()?,
        })
    }
}
