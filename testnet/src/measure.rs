//! The `measure` command: measures resource usage and propagation latency of a running network.
//!
//! It publishes a few small changes and otherwise leaves the network untouched. All data comes from
//! the nodes' own reports and from `/proc`.

mod figures;
pub(crate) mod memory;
pub(crate) mod propagation;
mod spread;
mod traffic;

use std::time::Duration;

use clap::Args;

use crate::failure::Failure;
use crate::network::Network;
use crate::terminal::Terminal;
use figures::{Figures, Idle};
use memory::Memory;
use propagation::Propagation;
use traffic::Traffic;

/// Time for the network to settle before idle traffic is measured.
const SETTLE: Duration = Duration::from_secs(15);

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
///
/// # Errors
///
/// Fails if no network is running, a node does not respond, or a change does not reach every node
/// in time.
pub(crate) fn measure(terminal: Terminal, given: &Measure) -> Result<(), Failure> {
    let network = Network::load()?;
    let propagation = Propagation::measure(&network, terminal, usize::from(given.rounds))?;
    let memory = Memory::of(&network)?;
    let idle = if given.idle == 0 {
        None
    } else {
        Some(idle(&network, terminal, given.idle)?)
    };
    let figures = Figures::new(&network.testnet, &propagation, memory, idle);
    if given.json {
        terminal.line(&figures.document().to_string());
    } else {
        figures.lines().iter().for_each(|line| terminal.line(line));
    }
    Ok(())
}

/// Measures the traffic of the idle network.
fn idle(network: &Network, terminal: Terminal, seconds: u64) -> Result<Idle, Failure> {
    let length = Duration::from_secs(seconds);
    propagation::rest(terminal, "Settling", SETTLE)?;
    let before = Traffic::of(network)?;
    propagation::rest(terminal, "Idle", length)?;
    Ok(Idle {
        seconds,
        traffic: Traffic::of(network)?.since(&before),
    })
}
