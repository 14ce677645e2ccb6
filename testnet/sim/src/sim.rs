//! Deterministic network simulator. Runs thousands of real replication engines, some of them
//! hostile, in virtual time.
//!
//! Stores, links and the driver are modelled, so there are no sockets, clocks or sleeps. Engines,
//! wire messages, signatures and catalogs are real. Traffic accounting uses a nominal entry size.

mod acknowledged;
mod cast;
mod catalog_cache;
mod check;
mod clock;
mod control_run;
mod convergence;
mod entries;
mod event;
mod firewalls;
mod hostile;
mod invariants;
mod messages;
mod node;
mod partition;
mod propagation;
mod queue;
mod recall;
mod report;
mod reputation;
mod requirements;
mod rng;
mod run;
mod scenario;
mod screen;
mod seeds;
mod signed_catalog;
mod store;
#[cfg(test)]
mod tests;
mod trace;
mod traffic;
mod trust;
mod vouch_schedule;
mod vouches;
mod world;

use std::io;
use std::time::Instant;

use kreisnetz_testnet::cli::Sim;
use kreisnetz_testnet::interrupt;
use kreisnetz_testnet::progress::Progress;
use kreisnetz_testnet::terminal::Terminal;

use self::run::{Setup, SetupError};
use self::scenario::{Scenario, ScenarioError};

/// Scenario name that selects all built-in scenarios.
const ALL: &str = "all";

#[derive(Debug, thiserror::Error)]
pub(crate) enum SimError {
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    #[error(transparent)]
    Setup(#[from] SetupError),
    #[error("scenario_failed: {name} failed with seed {seed}")]
    Violated { name: String, seed: u64 },
    #[error("interrupted")]
    Interrupted,
    #[error("failed to install signal handlers: {0}")]
    Signals(io::Error),
}

impl SimError {
    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::Setup(_) | Self::Signals(_) => 1,
            Self::Scenario(_) => 2,
            Self::Violated { .. } => 50,
            Self::Interrupted => interrupt::EXIT_CODE,
        }
    }
}

/// Runs the selected scenarios with the selected seeds.
pub(crate) fn run(terminal: Terminal, sim: &Sim) -> Result<(), SimError> {
    // A simulation cannot stop in the middle of a seed, and has nothing to clean up.
    interrupt::install_handlers(false).map_err(SimError::Signals)?;

    let names: Vec<&str> = if sim.scenario == ALL {
        Scenario::names().collect()
    } else {
        vec![&sim.scenario]
    };
    for name in names {
        run_scenario(terminal, sim, scaled(Scenario::load(name)?, sim))?;
    }
    Ok(())
}

fn run_scenario(terminal: Terminal, sim: &Sim, scenario: Scenario) -> Result<(), SimError> {
    let started = Instant::now();
    let setup = Setup::new(scenario)?;
    let seeds = sim.seeds();

    let progress = Progress::start(terminal, "sim", (seeds.end - seeds.start) * setup.parts());
    let outcome = seeds::run_all(&setup, seeds, |seed| {
        progress.advance(&format!("{} seed {seed}", setup.scenario.name));
        !interrupt::is_pending()
    });
    progress.finish();

    screen::print(terminal, sim, &setup, &outcome, started.elapsed());
    match outcome.failed {
        Some(failed) => Err(SimError::Violated {
            name: setup.scenario.name.clone(),
            seed: failed.seed,
        }),
        None if interrupt::is_pending() => Err(SimError::Interrupted),
        None => Ok(()),
    }
}

/// Applies the size overrides from the command line.
fn scaled(mut scenario: Scenario, sim: &Sim) -> Scenario {
    if let Some(publishers) = sim.publishers {
        scenario.publishers = publishers;
    }
    if let Some(entries) = sim.entries {
        scenario.entries = (entries / scenario.publishers).min(kreisnetz_catalog::ENTRIES_MAX);
    }
    scenario
}
