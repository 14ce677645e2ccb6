//! Measures the impact of an attack on honest users: publish latency, propagation time, newcomer
//! connections and resource usage.

use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{fs, thread};

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::interrupt;
use kreisnetz_testnet::measure::memory::resident_kib;
use kreisnetz_testnet::measure::propagation;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::{sleep, timeout};

use super::foreign::{Connection, Target, Visitor, sync};
use super::stage::Stage;
use super::victims::Victims;

/// Memory limit per node, in MiB.
const MEMORY_MAX: u64 = 128;
const PUBLISH_MAX: Duration = Duration::from_secs(2);
pub(super) const PROPAGATION_MAX: Duration = Duration::from_secs(2);
/// Maximum memory growth during the second half of a long attack, in MiB.
const GROWTH_MAX: u64 = 4;
/// Minimum attack duration for checking memory growth. In shorter attacks, gossipsub's caches are
/// still filling up.
const LONG_ATTACK: Duration = Duration::from_secs(300);
/// Timeout for publishing, replication and handshakes.
const TIMEOUT: Duration = Duration::from_secs(30);
const NEWCOMERS: u8 = 20;
const GREETING_MAX: Duration = Duration::from_secs(5);
/// Minimum interval between two publications. It keeps the counties within the nodes' rate limit.
const PUBLISH_EVERY: Duration = Duration::from_secs(2);
const PUBLICATIONS_MAX: u32 = 24;
/// Memory sampling interval.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);

/// Measures how the nodes perform during an attack.
pub(crate) fn observe(stage: &Stage, victims: &Victims) -> Result<Vec<Measurement>, Failure> {
    observe_within(stage, victims, MEMORY_MAX)
}

/// Like [`observe`], for a node with hundreds of connections, which may use `memory_max` MiB.
pub(crate) fn observe_within(
    stage: &Stage,
    victims: &Victims,
    memory_max: u64,
) -> Result<Vec<Measurement>, Failure> {
    let (greeted, greetings) = mpsc::channel();
    let newcomers = stage.attack([connect_newcomers(victims.target(0), stage.length, greeted)]);
    let is_over = AtomicBool::new(false);
    let (published, samples) = thread::scope(|scope| {
        let sampler = scope.spawn(|| {
            let mut samples = vec![memory(victims)];
            while !is_over.load(Ordering::Relaxed) {
                thread::sleep(SAMPLE_INTERVAL);
                samples.push(memory(victims));
            }
            samples
        });
        let published = publish_in_turn(stage, victims);
        stage.finish(newcomers);
        is_over.store(true, Ordering::Relaxed);
        (published, sampler.join())
    });
    let samples = samples.unwrap_or_else(|panic| std::panic::resume_unwind(panic));

    let nodes = &victims.network.testnet.nodes;
    if let Some(gone) = nodes.iter().find(|node| node.running().is_none()) {
        return Err(Failure::NotRunning(gone.slug.clone()));
    }

    let (publishing, spreading) = published?;
    let peak = samples.iter().copied().max().unwrap_or_default();
    let greetings: Vec<Duration> = greetings.try_iter().collect();
    let slowest_greeting = greetings.iter().copied().max();

    let mut figures = vec![
        Measurement::memory("memory of a node", peak, memory_max),
        Measurement::time("publishing", publishing, PUBLISH_MAX),
        Measurement::time("propagation of a new head", spreading, PROPAGATION_MAX),
        Measurement::succeeded("newcomers connected", greetings.len(), NEWCOMERS.into()),
        Measurement::time("a newcomer is greeted", slowest_greeting, GREETING_MAX),
    ];
    if stage.length >= LONG_ATTACK {
        let grown = growth(&samples);
        figures.push(Measurement::memory(
            "growth in the second half",
            grown,
            GROWTH_MAX,
        ));
    }
    Ok(figures)
}

/// Returns how much the values grew during the second half of `samples`.
fn growth(samples: &[u64]) -> u64 {
    let median_of_tenth = |tenth: usize| {
        let mut part =
            samples[samples.len() * tenth / 10..samples.len() * (tenth + 1) / 10].to_vec();
        part.sort_unstable();
        part.get(part.len() / 2).copied().unwrap_or_default()
    };
    median_of_tenth(9).saturating_sub(median_of_tenth(5))
}

/// Has each county publish a change in turn. Returns the maximum publish time and the maximum
/// propagation time. A value is `None` if that step ever failed.
fn publish_in_turn(
    stage: &Stage,
    victims: &Victims,
) -> Result<(Option<Duration>, Option<Duration>), Failure> {
    let nodes = &victims.network.testnet.nodes;
    let end = Instant::now() + stage.length;
    let mut publishing = Duration::ZERO;
    let mut spreading = Duration::ZERO;
    let interval = PUBLISH_EVERY.max(stage.length / PUBLICATIONS_MAX);

    for round in 0..PUBLICATIONS_MAX as usize {
        let node = &nodes[round % nodes.len()];
        let (change, took) =
            match propagation::publish_timed(&victims.network, node, round, TIMEOUT) {
                Ok(published) => published,
                Err(failure) => return report_failure(stage, failure, (None, None)),
            };
        publishing = publishing.max(took);

        let times = match propagation::latencies(&victims.network, &change, TIMEOUT) {
            Ok(times) => times,
            Err(failure) => return report_failure(stage, failure, (Some(publishing), None)),
        };
        let slowest = times.iter().map(|(_, stored)| *stored).max();
        spreading = spreading.max(Duration::from_millis(slowest.unwrap_or_default()));

        thread::sleep(interval.min(end.saturating_duration_since(Instant::now())));
        if Instant::now() >= end {
            break;
        }
    }
    Ok((Some(publishing), Some(spreading)))
}

/// Prints `failure` and returns `Ok(figures)`. If the launcher was interrupted, fails without
/// printing anything.
fn report_failure<T>(stage: &Stage, failure: Failure, figures: T) -> Result<T, Failure> {
    if interrupt::is_pending() {
        return Err(Failure::Interrupted);
    }
    stage.terminal.stderr_line(&format!("  {failure}"));
    Ok(figures)
}

/// Connects honest peers to `target` and reports the duration of each handshake.
async fn connect_newcomers(target: Target, length: Duration, greeted: mpsc::Sender<Duration>) {
    for number in 0..NEWCOMERS {
        let pause = sleep(length / u32::from(NEWCOMERS));
        let start = Instant::now();
        let response = timeout(TIMEOUT, call(target, number)).await;
        if let Ok(Ok((sync::HELLO, _))) = response
            && greeted.send(start.elapsed()).is_err()
        {
            return;
        }
        pause.await;
    }
}

async fn call(target: Target, number: u8) -> std::io::Result<(u64, ciborium::Value)> {
    let connection = Connection::open(
        &target,
        &Visitor::newcomer(number),
        sync::empty_node(&target),
    )
    .await?;
    connection.ask(&sync::greeting(&target.network)).await
}

/// Returns the disk usage of the first node's home, in KiB.
pub(crate) fn disk(victims: &Victims) -> u64 {
    fn below(folder: &Path) -> u64 {
        let entries = fs::read_dir(folder)
            .into_iter()
            .flatten()
            .filter_map(Result::ok);
        let size = |entry: fs::DirEntry| match entry.metadata() {
            Ok(found) if found.is_dir() => below(&entry.path()),
            Ok(found) => found.blocks() / 2,
            // The file was removed in the meantime.
            Err(_) => 0,
        };
        entries.map(size).sum()
    }
    below(&victims.network.testnet.nodes[0].home)
}

/// Returns the largest resident set size among the nodes, in KiB.
pub(super) fn memory(victims: &Victims) -> u64 {
    largest_resident(&process_ids(victims))
}

/// Whether some node has its search index open for writing, judging by the names of its threads.
pub(super) fn is_indexing(victims: &Victims) -> bool {
    let nodes = process_ids(victims);
    let mut threads = nodes.iter().flat_map(|node| threads_of(node));
    threads.any(|thread| {
        fs::read_to_string(thread.path().join("comm"))
            .is_ok_and(|name| name.starts_with("merge_thread"))
    })
}

fn threads_of(node: &str) -> impl Iterator<Item = fs::DirEntry> {
    fs::read_dir(format!("/proc/{node}/task"))
        .into_iter()
        .flatten()
        .flatten()
}

fn process_ids(victims: &Victims) -> Vec<String> {
    let processes = victims.network.testnet.running().into_iter();
    processes.map(|process| process.pid().to_string()).collect()
}

fn largest_resident(nodes: &[String]) -> u64 {
    nodes
        .iter()
        .map(|node| resident_with_readers(node))
        .max()
        .unwrap_or_default()
}

/// Includes the processes that read documents, as the unit's limit does.
fn resident_with_readers(node: &str) -> u64 {
    let read = |path: String| fs::read_to_string(path).unwrap_or_default();
    let resident = |id: &str| resident_kib(&read(format!("/proc/{id}/status"))).unwrap_or_default();

    let children: String = threads_of(node)
        .map(|thread| read(format!("{}/children", thread.path().display())))
        .collect();
    // Until it has called `exec`, a child reports the memory of its parent.
    let readers = children
        .split_whitespace()
        .filter(|id| read(format!("/proc/{id}/cmdline")).contains("read-document"));
    resident(node) + readers.map(resident).sum::<u64>()
}

/// Samples [`memory`] on a thread, so that it sees a peak while the attack waits for a command.
pub(super) struct PeakMemory {
    stop: mpsc::Sender<()>,
    sampler: std::thread::JoinHandle<u64>,
}

impl PeakMemory {
    const INTERVAL: Duration = Duration::from_millis(20);

    pub(super) fn watch(victims: &Victims) -> Self {
        let nodes = process_ids(victims);
        let (stop, stopped) = mpsc::channel();
        let sampler = std::thread::spawn(move || {
            let mut peak = 0;
            while stopped.recv_timeout(Self::INTERVAL) == Err(mpsc::RecvTimeoutError::Timeout) {
                peak = peak.max(largest_resident(&nodes));
            }
            peak
        });
        Self { stop, sampler }
    }

    /// Returns the highest sample in KiB.
    pub(super) fn finish(self) -> u64 {
        drop(self.stop);
        self.sampler
            .join()
            .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    }
}

#[cfg(test)]
mod tests {
    use super::growth;

    #[test]
    fn growth_measurement_ignores_warmup_samples() {
        let filling: Vec<u64> = (0..1_000).map(|sample| sample.min(500)).collect();
        let leaking: Vec<u64> = (0..1_000).collect();
        assert_eq!((growth(&filling), growth(&leaking)), (0, 400));
    }
}
