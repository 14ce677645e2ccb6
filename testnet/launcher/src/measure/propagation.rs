//! Measures the time from signing a change until every node has it. The nodes' timestamps are
//! comparable because they share one machine's clock.

use std::time::{Duration, Instant, SystemTime};
use std::{fs, thread};

use serde_json::Value;

use super::samples::Samples;
use super::traffic::Traffic;
use crate::failure::Failure;
use crate::interrupt;
use crate::network::{Network, PUBLISH_TIMEOUT, TIMEOUT_MARGIN};
use crate::progress::Progress;
use crate::state::Member;
use crate::terminal::Terminal;

/// Time to wait between publishing and querying the nodes. Earlier queries would slow down
/// propagation.
const PROPAGATION_WAIT: Duration = Duration::from_secs(5);
/// Timeout for a change to reach a node.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Slug of the entry published for the measurement.
const SLUG: &str = "messung";

/// Description of the test entry, at least 150 characters long.
const EXPLANATION: &str = "Dieser Eintrag steht in einem Testnetz, das auf einem einzigen Rechner läuft. Er wird bei jeder Messung neu veröffentlicht, \
                   damit sich ablesen lässt, wann welcher Knoten die Änderung hatte.";

/// Latency and traffic of a series of changes.
#[derive(Clone, Debug)]
pub(crate) struct Propagation {
    /// Number of changes published.
    pub(crate) rounds: usize,
    /// Milliseconds until a node received the announcement of a change. There is one sample per
    /// node and change.
    pub(crate) head: Samples,
    /// Milliseconds until a node stored a change. There is one sample per node and change.
    pub(crate) entry: Samples,
    /// Milliseconds until all nodes had stored a change. There is one sample per change.
    pub(crate) everywhere: Samples,
    /// Total traffic of all nodes during the changes.
    pub(crate) traffic: Traffic,
}

/// A published change, identified by county and sequence number.
pub struct Change {
    county: String,
    pub(crate) seq: u64,
}

impl Propagation {
    /// Publishes `rounds` changes in sequence, then queries when each node received them.
    pub(crate) fn measure(
        network: &Network,
        terminal: Terminal,
        rounds: usize,
    ) -> Result<Self, Failure> {
        let count = network.testnet.nodes.len();
        let before = Traffic::sample(network)?;

        let progress = Progress::start(terminal, "Changes", rounds as u64);
        let mut changes = Vec::new();
        for round in 0..rounds {
            // Vary the publisher so that results do not depend on one node's position in the
            // network.
            let member = &network.testnet.nodes[round * count / rounds];
            changes.push(publish(network, member, round, PUBLISH_TIMEOUT)?);
            sleep(PROPAGATION_WAIT)?;
            progress.advance(&member.slug);
        }
        progress.finish();
        let traffic = Traffic::sample(network)?.since(&before);

        let progress = Progress::start(terminal, "Querying", rounds as u64);
        let mut head = Vec::new();
        let mut entry = Vec::new();
        let mut everywhere = Vec::new();
        for change in &changes {
            let latencies = latencies(network, change, TIMEOUT)?;
            let slowest = latencies.iter().map(|(_, entry)| *entry).max();
            everywhere.push(slowest.unwrap_or_default());
            head.extend(latencies.iter().map(|(head, _)| *head));
            entry.extend(latencies.iter().map(|(_, entry)| *entry));
            progress.advance(&change.county);
        }
        progress.finish();

        Ok(Self {
            rounds,
            head: head.into_iter().collect(),
            entry: entry.into_iter().collect(),
            everywhere: everywhere.into_iter().collect(),
            traffic,
        })
    }
}

/// Publishes a change on one node. `timeout` must be more than ten seconds.
///
/// # Errors
///
/// Fails if the change is rejected or takes longer than `timeout`.
pub fn publish(
    network: &Network,
    member: &Member,
    round: usize,
    timeout: Duration,
) -> Result<Change, Failure> {
    // Make the text unique per run. Republishing the same text would be a no-op and yield the old
    // timings.
    let run = std::process::id();
    let text =
        format!("Eine kleine Änderung, um zu messen, wie sie sich verbreitet: {run:x}/{round}.");
    let draft = format!(
        "kind = \"service\"\ntitle = \"Messung\"\nsummary = {{ de = \"{text}\" }}\ndescription = {{ de = \"{text} {EXPLANATION}\" }}\n\
         tasks = [\"ehrenamt\"]\nkeywords = [\"Messung\"]\nstate = \"operation\"\naudience = [\"associations\"]\n"
    );
    let path = member
        .home
        .join(crate::node::DRAFTS)
        .join(format!("{SLUG}.toml"));
    fs::write(&path, draft).map_err(|source| crate::home::HomeError::Io { path, source })?;

    let timeout_arg = format!("{}s", timeout.saturating_sub(TIMEOUT_MARGIN).as_secs());
    let response = network.node(member).json(
        &[
            "publish",
            &network.node(member).drafts(Some(SLUG)),
            "--yes",
            "--no-input",
            "--timeout",
            &timeout_arg,
        ],
        timeout,
    );
    let response = response.map_err(|error| Failure::from(error).at_node(&member.slug))?;

    let seq = response["seq_after"]
        .as_u64()
        .ok_or(Failure::MissingField {
            command: "publish",
            field: "seq_after",
        })?;
    Ok(Change {
        county: member.slug.clone(),
        seq,
    })
}

/// Like [`publish`], but also returns how long publishing took. The time does not include
/// replication to other nodes.
pub fn publish_timed(
    network: &Network,
    member: &Member,
    round: usize,
    timeout: Duration,
) -> Result<(Change, Duration), Failure> {
    let started = SystemTime::now();
    let change = publish(network, member, round, timeout)?;
    let node = network.node(member);
    let show = ["show", "--versions", "self"];
    let (_, stored) =
        node.poll_until(&show, timeout, |response| timestamps(response, change.seq))?;
    let stored = SystemTime::UNIX_EPOCH + Duration::from_millis(stored);
    Ok((change, stored.duration_since(started).unwrap_or_default()))
}

/// Returns how long a change took to reach each node other than its publisher, in milliseconds.
/// Each pair is `(head received, entry stored)`.
///
/// # Errors
///
/// Fails if the change does not reach a node within `timeout`.
pub fn latencies(
    network: &Network,
    change: &Change,
    timeout: Duration,
) -> Result<Vec<(u64, u64)>, Failure> {
    let all: Vec<usize> = (0..network.testnet.nodes.len()).collect();
    let timestamps = network.for_each(&all, |member, node| {
        let arguments = ["show", "--versions", &format!("{}/", change.county)];
        let timestamps = node.poll_until(&arguments, timeout, |response| {
            timestamps(response, change.seq)
        })?;
        Ok((member.slug == change.county, timestamps))
    })?;

    let signed = timestamps
        .iter()
        .find(|(is_own, _)| *is_own)
        .map(|(_, (_, stored))| *stored)
        .unwrap_or_default();
    let since = |timestamp: u64| timestamp.saturating_sub(signed);
    Ok(timestamps
        .into_iter()
        .filter(|(is_own, _)| !is_own)
        .map(|(_, (heard, stored))| (since(heard), since(stored)))
        .collect())
}

/// Returns when a node first saw a head and when it stored it, in Unix milliseconds. The times are
/// equal if the head did not arrive by gossip.
fn timestamps(response: &Value, seq: u64) -> Result<(u64, u64), String> {
    let heads = response["heads"].as_array().map_or(&[][..], Vec::as_slice);
    // A node may skip to a later head, which also contains the change.
    let head = heads
        .iter()
        .filter(|head| head["seq"].as_u64() >= Some(seq))
        .min_by_key(|head| head["seq"].as_u64())
        .ok_or_else(|| format!("head {seq} not found"))?;
    let stored = head["received_unix_ms"]
        .as_u64()
        .ok_or_else(|| format!("head {seq} has no timestamp"))?;
    Ok((
        head["heard_unix_ms"].as_u64().unwrap_or(stored).min(stored),
        stored,
    ))
}

/// Sleeps while showing a progress bar.
pub(crate) fn sleep_with_progress(
    terminal: Terminal,
    phase: &'static str,
    duration: Duration,
) -> Result<(), Failure> {
    let progress = Progress::start(terminal, phase, duration.as_secs());
    for _ in 0..duration.as_secs() {
        sleep(Duration::from_secs(1))?;
        progress.advance("");
    }
    progress.finish();
    Ok(())
}

/// Sleeps, but fails as soon as Ctrl-C is pressed.
pub(crate) fn sleep(duration: Duration) -> Result<(), Failure> {
    let end = Instant::now() + duration;
    while Instant::now() < end {
        if interrupt::is_pending() {
            return Err(Failure::Interrupted);
        }
        thread::sleep(Duration::from_millis(20));
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn first_seen_time_defaults_to_storage_time() {
        let response = json!({"heads": [{"seq": 3, "received_unix_ms": 900, "heard_unix_ms": null}, {"seq": 2, "received_unix_ms": 1}]});
        assert_eq!(timestamps(&response, 3).unwrap(), (900, 900));
        let response =
            json!({"heads": [{"seq": 3, "received_unix_ms": 900, "heard_unix_ms": 850}]});
        assert_eq!(timestamps(&response, 3).unwrap(), (850, 900));
        assert_eq!(timestamps(&response, 2).unwrap(), (850, 900));
        assert!(timestamps(&response, 4).is_err());
    }
}
