//! The `pilot` command: runs a network like that of a pilot, disturbs it, and checks that every
//! change reaches every node in time.
//!
//! Everything runs on loopback and needs no root. The launcher itself is the network between the
//! nodes: see [`links`].

mod ledger;
mod links;
mod proxy;
mod roles;
mod scenario;
mod schedule;
mod setup;

use std::ops::Range;
use std::time::{Duration, Instant};

use clap::Args;

use self::links::Line;
use self::roles::{HIDDEN, NODES, PROXIED, REACHABLE};
use self::scenario::Scenario;
use self::schedule::Schedule;
use crate::failure::Failure;
use crate::measure::propagation::{sleep, sleep_with_progress};
use crate::measure::samples::Samples;
use crate::measurement::Measurement;
use crate::terminal::{Terminal, Tone};

/// Time limit for a change to reach a node that has a path to its author.
const LATENCY_MAX: Duration = Duration::from_secs(60);
/// Time for the nodes to reconnect and become quiet before idle traffic is measured.
const SETTLE_TIME: Duration = Duration::from_secs(30);
/// Maximum number of late arrivals that are listed.
const LISTED_MAX: usize = 10;

/// Arguments of the `pilot` command.
#[derive(Args, Debug)]
pub(crate) struct Arguments {
    /// How long to make changes and cause faults.
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..=1440))]
    minutes: u64,
    /// Seed for the sequence of changes and faults.
    #[arg(long, default_value_t = 42)]
    seed: u64,
    /// How long to measure idle traffic at the end.
    #[arg(long, default_value_t = 60, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=3600))]
    idle: u64,
}

/// Runs the scenario and prints the measurements.
///
/// # Errors
///
/// Fails if a testnet is already up, if a node fails, or if a change arrives late or not at all
/// (exit code 50).
pub(crate) fn run(terminal: Terminal, arguments: &Arguments) -> Result<(), Failure> {
    let title = format!(
        "{NODES} counties for {} minutes: {} reachable, {} hidden, {} behind a proxy; seed {}",
        arguments.minutes,
        REACHABLE.len(),
        HIDDEN.len(),
        PROXIED.len(),
        arguments.seed
    );
    terminal.line(&terminal.paint(Tone::Strong, &title));
    let mut scenario = Scenario::start(terminal)?;

    // An episode is always completed, so that no fault outlasts the run.
    let mut schedule = Schedule::new(arguments.seed);
    let end = Instant::now() + Duration::from_secs(60 * arguments.minutes);
    while Instant::now() < end {
        for step in schedule.next_episode() {
            sleep(step.pause)?;
            scenario.perform(step.action)?;
        }
    }
    scenario.wait_for_arrivals()?;

    let failed = report_latencies(terminal, &scenario);
    report_idle_traffic(terminal, &scenario, arguments.idle)?;
    if !failed.is_empty() {
        return Err(Failure::StepsFailed(failed.join(", ")));
    }
    scenario.finish();
    Ok(())
}

/// Prints how long the changes took. Returns the labels of the measurements that failed.
fn report_latencies(terminal: Terminal, scenario: &Scenario) -> Vec<&'static str> {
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

    let expected = scenario.ledger.change_count() * (NODES - 1);
    let slowest = Duration::from_millis(samples.max());
    let mut failed = Vec::new();
    for measurement in [
        Measurement::succeeded("arrivals", arrivals.len(), expected),
        Measurement::time("slowest arrival", Some(slowest), LATENCY_MAX),
    ] {
        let mark = if measurement.passes() {
            terminal.paint(Tone::Good, "✓")
        } else {
            failed.push(measurement.label());
            terminal.paint(Tone::Bad, "✗")
        };
        terminal.line(&format!("{mark} {measurement}"));
    }
    failed
}

/// Measures and prints the average traffic of a node while nothing changes.
fn report_idle_traffic(
    terminal: Terminal,
    scenario: &Scenario,
    idle_seconds: u64,
) -> Result<(), Failure> {
    let total = |nodes: Range<usize>, counter: fn(&Line) -> u64| -> u64 {
        nodes.map(|node| counter(scenario.links.line(node))).sum()
    };

    sleep_with_progress(terminal, "Settling", SETTLE_TIME)?;
    let bytes_before = total(HIDDEN, Line::bytes);
    let requests_before = total(PROXIED, Line::requests);
    let started = Instant::now();
    sleep_with_progress(terminal, "Idle", Duration::from_secs(idle_seconds))?;
    let minutes = started.elapsed().as_secs_f64() / 60.0;
    let bytes = total(HIDDEN, Line::bytes) - bytes_before;
    let requests = total(PROXIED, Line::requests) - requests_before;

    // A node that has exited would lower the averages.
    scenario.check_running()?;
    terminal.line(&format!(
        "An idle hidden node: {:.0} bytes per minute, sent and received, without TCP/IP headers",
        bytes as f64 / HIDDEN.len() as f64 / minutes
    ));
    terminal.line(&format!(
        "An idle node behind a proxy: {:.1} requests per minute",
        requests as f64 / PROXIED.len() as f64 / minutes
    ));
    Ok(())
}

fn seconds(milliseconds: u64) -> f64 {
    Duration::from_millis(milliseconds).as_secs_f64()
}
