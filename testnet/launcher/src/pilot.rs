//! The `pilot` command: runs a network like that of a pilot, disturbs it, and checks that every
//! change reaches every node in time. It then measures the idle network, before and after the loss
//! of all reachable nodes but one.
//!
//! Everything runs on loopback and needs no root. The launcher itself is the network between the
//! nodes: see [`links`].

mod blackout;
mod checks;
mod idle;
mod ledger;
mod links;
mod proxy;
mod roles;
mod scenario;
mod schedule;
mod setup;

use std::time::{Duration, Instant};

use clap::Args;

use self::checks::Checks;
use self::roles::Roles;
use self::scenario::Scenario;
use self::schedule::Schedule;
use crate::failure::Failure;
use crate::measure::propagation::sleep;
use crate::measure::samples::Samples;
use crate::measurement::Measurement;
use crate::terminal::{Terminal, Tone};

/// Time limit for a change to reach a node that has a path to its author.
const LATENCY_MAX: Duration = Duration::from_secs(60);
/// Maximum number of late arrivals that are listed.
const LISTED_MAX: usize = 10;

/// Arguments of the `pilot` command.
#[derive(Args, Debug)]
pub(crate) struct Arguments {
    #[command(flatten)]
    roles: Roles,
    /// How long to make changes and cause random faults, or 0 to skip that.
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u64).range(0..=1440))]
    minutes: u64,
    /// Seed for the sequence of changes and faults.
    #[arg(long, default_value_t = 42)]
    seed: u64,
    /// How long to measure the idle network, each of the two times.
    #[arg(long, default_value_t = 300, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=3600))]
    idle: u64,
}

/// Runs the scenario and prints the measurements.
///
/// # Errors
///
/// Fails if a testnet is already up, if a node fails, or if a measurement misses its limit
/// (exit code 50).
pub(crate) fn run(terminal: Terminal, arguments: &Arguments) -> Result<(), Failure> {
    let roles = arguments.roles;
    let title = format!(
        "{} counties: {} reachable, {} hidden, {} behind a proxy; {} minutes of faults, seed {}",
        roles.count(),
        roles.reachable().len(),
        roles.hidden().len(),
        roles.proxied().len(),
        arguments.minutes,
        arguments.seed
    );
    terminal.line(&terminal.paint(Tone::Strong, &title));
    let mut scenario = Scenario::start(terminal, roles)?;
    scenario.publish_files()?;

    let mut checks = Checks::new(terminal);
    if arguments.minutes > 0 {
        disturb(&mut scenario, arguments)?;
        report_latencies(terminal, &scenario, &mut checks);
    }

    let idle_time = Duration::from_secs(arguments.idle);
    idle::measure(&scenario, idle_time, &mut checks)?;

    terminal.line(&terminal.paint(Tone::Strong, "With one reachable node left"));
    blackout::run(&mut scenario, &mut checks)?;
    idle::print_reachable_nodes(&scenario);
    idle::measure(&scenario, idle_time, &mut checks)?;
    blackout::recall_when_settled(&scenario, &mut checks)?;

    checks.finish()?;
    scenario.finish();
    Ok(())
}

/// Makes changes and causes faults, then waits for the last changes to arrive.
fn disturb(scenario: &mut Scenario, arguments: &Arguments) -> Result<(), Failure> {
    // An episode is always completed, so that no fault outlasts the run.
    let mut schedule = Schedule::new(arguments.roles, arguments.seed);
    let end = Instant::now() + Duration::from_secs(60 * arguments.minutes);
    while Instant::now() < end {
        for step in schedule.next_episode() {
            sleep(step.pause)?;
            scenario.perform(step.action)?;
        }
    }
    scenario.wait_for_arrivals()
}

/// Prints how long the changes took.
fn report_latencies(terminal: Terminal, scenario: &Scenario, checks: &mut Checks) {
    let arrivals = scenario.ledger.arrivals();
    let samples: Samples = arrivals.iter().map(|arrival| arrival.latency_ms).collect();
    terminal.line(&format!(
        "{} changes, {} arrivals: median {:.2} s, p99 {:.2} s, maximum {:.2} s",
        scenario.ledger.change_count(),
        arrivals.len(),
        seconds(samples.percentile(50)),
        seconds(samples.percentile(99)),
        seconds(samples.max())
    ));

    let late = arrivals
        .iter()
        .filter(|arrival| Duration::from_millis(arrival.latency_ms) > LATENCY_MAX);
    for arrival in late.take(LISTED_MAX) {
        terminal.line(&format!(
            "  version {} of {} reached {} after {:.2} s",
            arrival.seq,
            scenario.slug(arrival.author),
            scenario.slug(arrival.node),
            seconds(arrival.latency_ms)
        ));
    }

    let expected = scenario.ledger.change_count() * (scenario.roles.count() - 1);
    let slowest = Duration::from_millis(samples.max());
    checks.report(Measurement::succeeded("arrivals", arrivals.len(), expected));
    checks.report(Measurement::time(
        "slowest arrival",
        Some(slowest),
        LATENCY_MAX,
    ));
}

fn seconds(milliseconds: u64) -> f64 {
    Duration::from_millis(milliseconds).as_secs_f64()
}
