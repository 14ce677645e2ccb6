//! Measures what the nodes cost while nothing changes.

use std::fs;
use std::ops::Range;
use std::time::{Duration, Instant};

use super::checks::Checks;
use super::scenario::Scenario;
use crate::assets;
use crate::failure::Failure;
use crate::measure::memory;
use crate::measure::propagation::{sleep, sleep_with_progress};
use crate::measure::samples::Samples;
use crate::measurement::{IDLE_REQUESTS_PER_MINUTE_MAX, Measurement};
use crate::process::ProcessId;
use crate::progress::Progress;
use crate::wait::STALL_MAX;

/// Time for the nodes to reconnect and become quiet.
const SETTLE_TIME: Duration = Duration::from_secs(30);
/// Interval for checking that no node has received a file.
const CHECK_EVERY_SECONDS: u64 = 10;

/// What a node has used.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
struct Usage {
    bytes: u64,
    requests: u64,
    processor_ms: u64,
}

impl Usage {
    fn so_far(scenario: &Scenario, node: usize) -> Self {
        let line = scenario.links.line(node);
        let process = scenario.network.testnet.nodes[node].running();
        let processor_time = process.and_then(ProcessId::processor_time);
        Self {
            bytes: line.bytes(),
            requests: line.requests(),
            processor_ms: processor_time.unwrap_or_default().as_millis() as u64,
        }
    }

    fn per_minute_since(self, before: Self, elapsed: Duration) -> Self {
        let rate = |after: u64, before: u64| {
            let used = after.saturating_sub(before);
            (used * 60_000).div_ceil(elapsed.as_millis() as u64)
        };
        Self {
            bytes: rate(self.bytes, before.bytes),
            requests: rate(self.requests, before.requests),
            processor_ms: rate(self.processor_ms, before.processor_ms),
        }
    }
}

/// Watches the nodes for `duration`, without sending them a command.
pub(super) fn measure(
    scenario: &Scenario,
    duration: Duration,
    checks: &mut Checks,
) -> Result<(), Failure> {
    let Scenario {
        terminal, roles, ..
    } = *scenario;
    let rates = idle_rates(scenario, duration)?;
    // A node that has exited would lower the figures.
    scenario.check_running()?;

    terminal.line("Idle, per minute, as median and maximum. Traffic is that of the connections which a node has");
    terminal.line("opened, in both directions, without TCP/IP and the TLS of HTTPS.");
    print_rates(scenario, "behind a proxy", roles.proxied(), &rates);
    print_rates(scenario, "hidden", roles.hidden(), &rates);
    print_rates(scenario, "reachable", roles.reachable(), &rates);
    print_reachable_nodes(scenario);

    let requests = rates.iter().map(|rate| rate.requests);
    checks.report(Measurement::at_most(
        "idle requests of a node",
        requests.max().unwrap_or_default(),
        IDLE_REQUESTS_PER_MINUTE_MAX,
    ));
    Ok(())
}

/// Returns each node's usage per minute, in a period in which no node receives a file.
///
/// Keepers go on copying for minutes after a publication, with pauses in between. If they have not
/// finished after [`STALL_MAX`], their work counts as idle.
fn idle_rates(scenario: &Scenario, duration: Duration) -> Result<Vec<Usage>, Failure> {
    let sample = || (0..scenario.roles.count()).map(|node| Usage::so_far(scenario, node));
    let deadline = Instant::now() + STALL_MAX;
    loop {
        sleep_with_progress(scenario.terminal, "Settling", SETTLE_TIME)?;
        let before: Vec<Usage> = sample().collect();
        let started = Instant::now();
        if stays_idle(scenario, duration, deadline)? {
            let elapsed = started.elapsed();
            let rates = sample()
                .zip(before)
                .map(|(after, before)| after.per_minute_since(before, elapsed));
            return Ok(rates.collect());
        }
    }
}

/// Sleeps for `duration`. Returns `false` early if a node receives a file before `deadline`.
fn stays_idle(scenario: &Scenario, duration: Duration, deadline: Instant) -> Result<bool, Failure> {
    let mut stored = assets::stored_bytes(&scenario.network)?;
    let progress = Progress::start(scenario.terminal, "Idle", duration.as_secs());
    let requests = || {
        scenario
            .roles
            .proxied()
            .map(|node| scenario.links.line(node).requests())
    };
    let requests_before: Vec<u64> = requests().collect();

    for seconds_left in (0..duration.as_secs()).rev() {
        sleep(Duration::from_secs(1))?;
        // The running count tells a burst from a steady rate.
        let made = requests()
            .zip(&requests_before)
            .map(|(after, before)| after - before);
        let most = made.max().unwrap_or_default();
        progress.advance(&format!("up to {most} requests behind a proxy so far"));
        if !seconds_left.is_multiple_of(CHECK_EVERY_SECONDS) {
            continue;
        }

        let before = stored;
        stored = assets::stored_bytes(&scenario.network)?;
        if stored != before {
            scenario.log(&format!(
                "files are still being copied: {} MB",
                stored / 1_000_000
            ));
            if Instant::now() < deadline {
                return Ok(false);
            }
        }
    }
    progress.finish();
    Ok(true)
}

fn print_rates(scenario: &Scenario, role: &str, nodes: Range<usize>, rates: &[Usage]) {
    let mut running = scenario.network.running();
    running.retain(|node| nodes.contains(node));
    if running.is_empty() {
        return;
    }

    let spread = |figure: fn(&Usage) -> u64| {
        let samples: Samples = running.iter().map(|node| figure(&rates[*node])).collect();
        format!("{} and {}", samples.percentile(50), samples.max())
    };
    scenario.terminal.line(&format!(
        "  {} {role}: {} requests, {} bytes, {} ms of processor time",
        running.len(),
        spread(|rate| rate.requests),
        spread(|rate| rate.bytes),
        spread(|rate| rate.processor_ms)
    ));
}

/// Prints the memory of each running reachable node, and its processor time since its start.
pub(super) fn print_reachable_nodes(scenario: &Scenario) {
    for member in &scenario.network.testnet.nodes[scenario.roles.reachable()] {
        if let Some(resources) = member.running().and_then(resources) {
            scenario
                .terminal
                .line(&format!("  {}: {resources}", member.slug));
        }
    }
}

fn resources(process: ProcessId) -> Option<String> {
    let status = fs::read_to_string(format!("/proc/{}/status", process.pid())).ok()?;
    Some(format!(
        "{} MiB, peak {} MiB with mapped files, {:.1} s of processor time so far",
        memory::resident_kib(&status)?.div_ceil(1024),
        memory::peak_kib(&status)?.div_ceil(1024),
        process.processor_time()?.as_secs_f64()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_are_rounded_up() {
        let usage = |count| Usage {
            bytes: count,
            requests: count,
            processor_ms: count,
        };
        let rate = usage(131).per_minute_since(usage(10), Duration::from_secs(120));
        assert_eq!(rate, usage(61));
    }
}
