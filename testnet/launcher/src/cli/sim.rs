//! Command-line arguments of `cargo testnet sim`.

use std::ops::Range;

use clap::Args;
use kreisnetz_protocol::limits::PUBLISHERS_MAX;

/// Arguments of `sim`.
#[derive(Args, Debug)]
#[command(after_help = "\
Scenarios: join, quick-join, bursts, no-gossip, refusals, stalling, islands, partition, churn, crash,
restored-backup, clone, thief, old-keys, replay, equivocation, split-view, freeze, flood, recall, recall-orphaned,
admission, sybil, decade, country, firewalls, firewalls-hostile, besieged, siege, siege-random; `all` runs each of them.

Runs are deterministic: the same seed gives the same state and trace digests. A failed run exits with code 50 and prints the seed,
the revision, the step and the command that replays it.

  cargo testnet sim partition                        one run, with statistics
  cargo testnet sim country --seed 7 --json          400 counties with 40,000 entries
  cargo testnet sim decade --publishers 30 --seeds 0..100      ten years, with fewer nodes
  cargo testnet sim all --seeds 0..500               five hundred seeds of every scenario
  cargo run --release -p kreisnetz-testnet -- sim churn --seeds 0..100000      the long form, on all cores")]
pub struct Sim {
    /// Name of a scenario in testnet/sim/scenarios, path to a scenario file, or `all`.
    pub scenario: String,
    /// Override the number of publishers. Each runs one node.
    #[arg(long, value_parser = publishers)]
    pub publishers: Option<usize>,
    /// Override the total number of entries across all catalogs.
    #[arg(long)]
    pub entries: Option<usize>,
    /// Seed for a single run.
    #[arg(long, default_value_t = 42, conflicts_with = "seeds")]
    pub seed: u64,
    /// Range of seeds, excluding the end: `0..500`.
    #[arg(long, value_parser = seeds)]
    pub seeds: Option<Range<u64>>,
    /// Print one JSON document (kreisnetz.sim/1) per scenario.
    #[arg(long)]
    pub json: bool,
}

impl Sim {
    /// Returns the seeds to run.
    pub fn seeds(&self) -> Range<u64> {
        self.seeds.clone().unwrap_or(self.seed..self.seed + 1)
    }
}

fn publishers(text: &str) -> Result<usize, String> {
    let number: usize = text.parse().map_err(|_| "not a number".to_owned())?;
    if (2..=PUBLISHERS_MAX).contains(&number) {
        Ok(number)
    } else {
        Err(format!("2 to {PUBLISHERS_MAX} publishers"))
    }
}

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let range = text
        .split_once("..")
        .and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    range
        .filter(|range: &Range<u64>| !range.is_empty())
        .ok_or_else(|| "expected a non-empty range such as 0..500".to_owned())
}
