//! The `measure` command: measures resource usage and propagation latency of a running network.
//!
//! It publishes a few small changes and otherwise leaves the network untouched. All data comes from
//! the nodes' own reports and from `/proc`.

pub mod memory;
pub mod propagation;
mod report;
pub(crate) mod samples;
mod traffic;

use std::time::Duration;

use clap::Args;

use crate::failure::Failure;
use crate::network::Network;
use crate::terminal::Terminal;
use memory::Memory;
use propagation::Propagation;
use report::{Idle, Report};
use traffic::Traffic;

/// Time for the network to settle before idle traffic is measured.
const SETTLE_TIME: Duration = Duration::from_secs(15);

/// Arguments of the `measure` command.
#[derive(Args, Debug)]
pub(crate) struct Measure {
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
    /// Number of changes to publish, each on a different node.
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u16).range(1..=100))]
    rounds: u16,
    /// How long to measure idle traffic, or 0 to skip it.
    #[arg(long, default_value_t = 60, value_name = "SECONDS")]
    idle: u64,
}

/// Measures the current user's testnet and prints the results.
pub(crate) fn run(terminal: Terminal, arguments: &Measure) -> Result<(), Failure> {
    let network = Network::load()?;
    let propagation = Propagation::measure(&network, terminal, usize::from(arguments.rounds))?;
    let memory = Memory::sample(&network)?;
    let idle = if arguments.idle == 0 {
        None
    } else {
        Some(measure_idle(&network, terminal, arguments.idle)?)
    };

    let report = Report::new(&network.testnet, &propagation, memory, idle);
    if arguments.json {
        terminal.line(&report.to_json().to_string());
    } else {
        for line in report.lines() {
            terminal.line(&line);
        }
    }
    Ok(())
}

fn measure_idle(network: &Network, terminal: Terminal, seconds: u64) -> Result<Idle, Failure> {
    let duration = Duration::from_secs(seconds);
    propagation::sleep_with_progress(terminal, "Settling", SETTLE_TIME)?;
    let before = Traffic::sample(network)?;
    propagation::sleep_with_progress(terminal, "Idle", duration)?;
    Ok(Idle {
        seconds,
        traffic: Traffic::sample(network)?.since(&before),
    })
}
