//! Takes all reachable nodes away and brings one back, which must then carry a recall to everyone.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::checks::Checks;
use super::ledger::arrival_ms;
use super::scenario::{Scenario, now_ms};
use crate::failure::Failure;
use crate::measure::propagation::{sleep, sleep_with_progress};
use crate::measure::samples::Samples;
use crate::measurement::Measurement;
use crate::progress::Progress;
use crate::wait::STALL_MAX;
use crate::{assets, parallel};

/// The reachable node that comes back.
const SURVIVOR: usize = 0;
/// Time limit for all nodes to be connected again, from the moment at which the first one is killed.
const RETURN_MAX: Duration = Duration::from_secs(180);
/// Time limit for a recall to be stored everywhere, from the start of the command.
const RECALL_MAX: Duration = Duration::from_secs(20);
const POLL_INTERVAL: Duration = Duration::from_secs(2);

pub(super) fn run(scenario: &mut Scenario, checks: &mut Checks) -> Result<(), Failure> {
    let started = Instant::now();
    for node in scenario.roles.reachable().filter(|node| *node != SURVIVOR) {
        scenario.log(&format!("{} is killed", scenario.slug(node)));
        scenario.kill(node)?;
    }
    scenario.log(&format!("{} restarts", scenario.slug(SURVIVOR)));
    scenario.network.stop(&[SURVIVOR])?;
    scenario.start_nodes(&[SURVIVOR])?;

    let back = wait_until_back(scenario, started)?;
    checks.report(Measurement::time("all nodes back", back, RETURN_MAX));
    let recalled = recall(scenario, scenario.roles.proxied().end - 1)?;
    checks.report(Measurement::time(
        "recall after the outage",
        recalled,
        RECALL_MAX,
    ));
    Ok(())
}

/// Has another county recall its file, once the network has been idle.
pub(super) fn recall_when_settled(scenario: &Scenario, checks: &mut Checks) -> Result<(), Failure> {
    let Some(author) = scenario.roles.unreachable().rev().nth(1) else {
        return Ok(());
    };
    let recalled = recall(scenario, author)?;
    checks.report(Measurement::time(
        "recall when settled",
        recalled,
        RECALL_MAX,
    ));
    Ok(())
}

/// Returns the time until all nodes are connected to the survivor at once, or `None` if that takes
/// far too long.
fn wait_until_back(scenario: &Scenario, started: Instant) -> Result<Option<Duration>, Failure> {
    let expected = scenario.roles.unreachable().len() as u64;
    let progress = Progress::start(scenario.terminal, "Returning", expected);

    while started.elapsed() < STALL_MAX {
        scenario.check_running()?;
        let status = scenario.run(SURVIVOR, &["status"])?;
        let connected = status["peers"]["connected"].as_u64().unwrap_or_default();
        if connected == expected {
            progress.finish();
            return Ok(Some(started.elapsed()));
        }
        progress.set(connected);
        sleep(POLL_INTERVAL)?;
    }
    Ok(None)
}

/// Recalls the file of `author`. Returns the time until the last running node has
/// stored the recall, or `None` if that takes far too long.
fn recall(scenario: &Scenario, author: usize) -> Result<Option<Duration>, Failure> {
    scenario.log(&format!("{} recalls its file", scenario.slug(author)));
    let deadline = Instant::now() + STALL_MAX;
    let started_ms = now_ms();
    let command = [
        "recall",
        assets::SLUG,
        "--all",
        "--reason",
        "Der Film ist fehlerhaft",
        "--yes",
    ];
    let response = scenario.run(author, &command)?;
    let seq = response["seq_after"]
        .as_u64()
        .ok_or(Failure::MissingField {
            command: "recall",
            field: "seq_after",
        })?;

    let mut lacking = scenario.network.running();
    let mut delays = BTreeMap::new();
    while Instant::now() < deadline {
        // The nodes note the time themselves. Asking them earlier would slow the recall down.
        sleep_with_progress(scenario.terminal, "Recalling", RECALL_MAX)?;
        let arrivals = parallel::for_all(&lacking, |node| {
            let heads = scenario.heads(*node, author)?;
            Ok((*node, arrival_ms(&heads, seq)))
        })?;

        lacking.clear();
        for (node, arrival) in arrivals {
            match arrival {
                Some(stored_ms) => drop(delays.insert(node, stored_ms.saturating_sub(started_ms))),
                None => lacking.push(node),
            }
        }
        let Some(first) = lacking.first() else {
            return Ok(Some(report_delays(scenario, author, &delays)));
        };
        scenario.log(&format!(
            "{} nodes lack the recall, such as {}",
            lacking.len(),
            scenario.slug(*first)
        ));
    }
    Ok(None)
}

/// Logs when the nodes have stored a recall, from their `delays` in milliseconds. Returns the longest.
fn report_delays(scenario: &Scenario, author: usize, delays: &BTreeMap<usize, u64>) -> Duration {
    let samples: Samples = delays.values().copied().collect();
    let slowest = delays.iter().max_by_key(|(_, delay)| **delay);
    scenario.log(&format!(
        "stored by its author after {} ms, by the reachable node after {} ms, by half of all after {} ms, last by {}",
        delays[&author],
        delays[&SURVIVOR],
        samples.percentile(50),
        scenario.slug(slowest.map_or(author, |(node, _)| *node))
    ));
    Duration::from_millis(samples.max())
}
