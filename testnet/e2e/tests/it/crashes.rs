//! Repeatedly kills nodes in the middle of writes. Every node must restart, keep all acknowledged
//! data and never reuse a sequence number.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::process::ExitStatusExt;
use std::thread::sleep;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    DraftText, NodeState, PublishData, PublishRequest, PublisherRequest, SearchRequest,
    ShowRequest, StatusRequest,
};
use kreisnetz_cli::client::Client;
use tokio::runtime::Runtime;
use tokio::task::JoinHandle;

use crate::town::{COUNTIES, Node, STALL_TIMEOUT, Town, random_below, service, wait_for};

/// Default number of kills.
///
/// For a long run: `TEST_KILLS=1000 cargo test -p kreisnetz-e2e --test it crashes -- --nocapture`.
const KILLS: usize = 22;
/// Number of nodes in the test.
const NODES: usize = 3;
/// Number of entries that each county republishes.
const ENTRIES: usize = 6;

/// Point at which a process is killed.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
enum KillPoint {
    /// While signing and storing its own head.
    Publication,
    /// While committing the search index.
    IndexCommit,
    /// While storing another county's update.
    Replication,
    /// At a random time after a publish request.
    Anytime,
    /// During startup.
    Start,
}

/// The points at which nodes are killed, in order. The length must be coprime to `NODES`, so that
/// every node is killed at every kind of point.
const KILL_SCHEDULE: [KillPoint; 11] = {
    use KillPoint::{Anytime, IndexCommit, Publication, Replication, Start};
    [
        Publication,
        IndexCommit,
        Replication,
        Publication,
        IndexCommit,
        Anytime,
        Publication,
        IndexCommit,
        Start,
        Publication,
        IndexCommit,
    ]
};

impl KillPoint {
    /// Name of the failpoint in `node/home/src/failpoint.rs`.
    fn failpoint(self) -> &'static str {
        match self {
            Self::Publication => "publication",
            Self::IndexCommit => "index-commit",
            Self::Replication => "replication",
            Self::Anytime | Self::Start => unreachable!("no write"),
        }
    }
}

/// The nodes under test, and a record of the writes that they acknowledged.
struct Harness {
    town: Town,
    runtime: Runtime,
    rng: u64,
    /// Number of publish requests sent.
    requests_sent: usize,
    /// Digest of every head seen, by county, epoch and sequence number.
    heads: BTreeMap<(usize, u64, u64), String>,
    /// Last acknowledged sequence number, by county and entry.
    acknowledged: BTreeMap<(usize, usize), u64>,
    /// The newest stored head, by node and county.
    held: BTreeMap<(usize, usize), (u64, u64)>,
    /// Maximum delay between the start of a write and the kill, in microseconds.
    delays: BTreeMap<KillPoint, usize>,
    kills: BTreeMap<KillPoint, usize>,
    /// Nodes that have not been checked since their last start.
    starting: BTreeSet<usize>,
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn acknowledged_writes_survive_kills() {
    let wanted = std::env::var("TEST_KILLS")
        .ok()
        .and_then(|count| count.parse().ok())
        .unwrap_or(KILLS);
    let mut harness = Harness::new();
    let started = Instant::now();
    for count in 0..wanted {
        harness.kill(count % NODES, KILL_SCHEDULE[count % KILL_SCHEDULE.len()]);
        if count % 50 == 49 {
            println!(
                "{:.0} s: {}",
                started.elapsed().as_secs_f64(),
                harness.summary()
            );
        }
    }
    harness.assert_converged();
    println!(
        "{:.0} s: {}",
        started.elapsed().as_secs_f64(),
        harness.summary()
    );
    for point in [KillPoint::Publication, KillPoint::IndexCommit] {
        assert!(
            harness.kills[&point] * 10 >= wanted * 3,
            "too few kills in {point:?}: {}",
            harness.summary()
        );
    }
}

impl Harness {
    fn new() -> Self {
        let mut town = Town::founded(NODES);
        town.nodes.iter_mut().for_each(start);
        Self {
            town,
            runtime: Runtime::new().unwrap(),
            rng: 0x9e37_79b9_7f4a_7c15,
            requests_sent: 0,
            heads: BTreeMap::new(),
            acknowledged: BTreeMap::new(),
            held: BTreeMap::new(),
            delays: BTreeMap::new(),
            kills: BTreeMap::new(),
            starting: (0..NODES).collect(),
        }
    }

    /// Kills a node at `point` and restarts it.
    fn kill(&mut self, node: usize, point: KillPoint) {
        self.await_restart(node);
        match point {
            KillPoint::Publication | KillPoint::IndexCommit => {
                while !self.try_kill_publishing(node, point) {}
            }
            KillPoint::Replication => while !self.try_kill_replicating(node) {},
            KillPoint::Anytime => {
                let (entry, publishing) = self.begin_publishing(node);
                self.kill_within(node, 100);
                self.finish_publishing(node, entry, publishing);
            }
            KillPoint::Start => {
                self.town.nodes[node].kill();
                start(&mut self.town.nodes[node]);
                self.kill_within(node, 400);
            }
        }
        *self.kills.entry(point).or_default() += 1;
        start(&mut self.town.nodes[node]);
        self.starting.insert(node);
    }

    fn kill_within(&mut self, node: usize, millis: usize) {
        sleep(Duration::from_millis(
            random_below(&mut self.rng, millis) as u64
        ));
        self.town.nodes[node].kill();
    }

    /// Tries to kill `node` while it publishes. Returns whether it was killed.
    fn try_kill_publishing(&mut self, node: usize, point: KillPoint) -> bool {
        self.arm(node, point);
        let (entry, publishing) = self.begin_publishing(node);
        let is_killed = !self.finish_publishing(node, entry, publishing);
        if is_killed {
            assert!(
                self.killed_within(node, STALL_TIMEOUT),
                "{} did not respond but is still running",
                COUNTIES[node].1
            );
        }
        self.disarm(node, point, is_killed);
        is_killed
    }

    /// Tries to kill `node` while it stores another county's update. Returns whether it was killed.
    fn try_kill_replicating(&mut self, node: usize) -> bool {
        self.town.nodes[node].kill();
        let author = (node + 1) % NODES;
        self.await_restart(author);
        let (entry, publishing) = self.begin_publishing(author);
        assert!(
            self.finish_publishing(author, entry, publishing),
            "{} failed to publish without being killed",
            COUNTIES[author].1
        );
        self.arm(node, KillPoint::Replication);
        start(&mut self.town.nodes[node]);
        let wanted = Some(self.newest(author, author));
        let mut is_killed = false;
        wait_for("the head or the kill", || {
            is_killed = self.killed_within(node, Duration::from_millis(10));
            is_killed || self.try_newest(node, author) >= wanted
        });
        self.disarm(node, KillPoint::Replication, is_killed);
        is_killed
    }

    /// Returns whether the process exits within `time`. Panics if the cause is not SIGKILL.
    fn killed_within(&mut self, node: usize, time: Duration) -> bool {
        let node = &mut self.town.nodes[node];
        let Some(status) = node.exited_within(time) else {
            return false;
        };
        assert_eq!(
            status.signal(),
            Some(9),
            "{} exited unexpectedly: {status}",
            node.slug
        );
        true
    }

    /// Arms the failpoint for the next write.
    fn arm(&mut self, node: usize, point: KillPoint) {
        let longest = *self.delays.entry(point).or_insert(2_000);
        let delay = random_below(&mut self.rng, longest.max(1));
        fs::write(
            failpoint(&self.town.nodes[node]),
            format!("{} {delay}", point.failpoint()),
        )
        .unwrap();
    }

    /// Disarms the failpoint. Raises the maximum kill delay for `point` if the failpoint was hit,
    /// and lowers it otherwise.
    fn disarm(&mut self, node: usize, point: KillPoint, was_hit: bool) {
        fs::remove_file(failpoint(&self.town.nodes[node])).unwrap();
        self.delays.entry(point).and_modify(|longest| {
            *longest = if was_hit {
                *longest * 21 / 20 + 1
            } else {
                *longest * 4 / 5
            }
        });
    }

    /// Starts publishing a new version of a random entry. The task yields `None` if the node is
    /// killed before it responds.
    fn begin_publishing(&mut self, county: usize) -> (usize, JoinHandle<Option<PublishData>>) {
        self.requests_sent += 1;
        let entry = random_below(&mut self.rng, ENTRIES);
        let slug = slug(entry);
        let text = service(&format!("Dienst {}", self.requests_sent));
        let draft = DraftText {
            path: format!("drafts/{slug}.toml"),
            slug: Some(slug),
            text,
            ..DraftText::default()
        };
        let request = PublishRequest {
            drafts: vec![draft],

            ..PublishRequest::default()
        };
        let client = client(&self.town.nodes[county]);
        let publishing = async move {
            match client.call(&request).await {
                Ok(response) => Some(response.data),
                Err(failure) if is_down(&failure) => None,
                Err(failure) => panic!("{failure:?}"),
            }
        };
        (entry, self.runtime.spawn(publishing))
    }

    /// Waits for the publish request and records its result. Returns whether it was acknowledged.
    fn finish_publishing(
        &mut self,
        county: usize,
        entry: usize,
        publishing: JoinHandle<Option<PublishData>>,
    ) -> bool {
        let Some(published) = self.runtime.block_on(publishing).unwrap() else {
            return false;
        };
        let position = (county, published.epoch, published.seq_after);
        assert_eq!(
            self.heads.insert(position, published.head.unwrap()),
            None,
            "sequence number reused: {position:?}"
        );
        self.acknowledged
            .insert((county, entry), published.seq_after);
        true
    }

    /// Waits until a restarted node is ready, then checks its state.
    fn await_restart(&mut self, node: usize) {
        if !self.starting.remove(&node) {
            return;
        }
        let client = client(&self.town.nodes[node]);
        let end = Instant::now() + STALL_TIMEOUT;
        loop {
            let status = self
                .runtime
                .block_on(client.call(&StatusRequest::default()));
            if let Ok(status) = &status
                && matches!(status.data.state, NodeState::Ready | NodeState::Degraded)
            {
                let keys = &status.data.keys;
                assert_eq!(keys.foreign_heads.count, 0, "false alarm: {keys:?}");
                break;
            }
            assert_eq!(
                self.town.nodes[node].exited_within(Duration::from_millis(20)),
                None,
                "{} failed to start",
                COUNTIES[node].1
            );
            assert!(
                Instant::now() < end,
                "{} failed to start: {status:?}",
                COUNTIES[node].1
            );
        }
        self.check_invariants(node);
    }

    /// Asserts that no acknowledged write was lost and no catalog was reverted or forked.
    fn check_invariants(&mut self, node: usize) {
        for ((_, entry), seq) in self.acknowledged.range((node, 0)..(node + 1, 0)) {
            assert!(
                self.seq_of(node, node, *entry) >= Some(*seq),
                "{}: {} of {seq} is lost",
                COUNTIES[node].1,
                slug(*entry)
            );
        }
        for (county, (_, name)) in COUNTIES.iter().enumerate().take(NODES) {
            let position = self.newest(node, county);
            let before = self
                .held
                .insert((node, county), position)
                .unwrap_or_default();
            assert!(
                position >= before,
                "{} went from {before:?} to {position:?} with {name}",
                COUNTIES[node].1
            );
        }
    }

    /// Returns the sequence number at which an entry last changed, according to `node`.
    fn seq_of(&self, node: usize, county: usize, entry: usize) -> Option<u64> {
        let reference = format!("{}/{}", COUNTIES[county].1, slug(entry));
        let api = client(&self.town.nodes[node]);
        let shown = self.runtime.block_on(api.call(&ShowRequest {
            reference,
            ..ShowRequest::default()
        }));
        Some(shown.ok()?.data.entry.seq)
    }

    /// Returns the newest version of the county's catalog on `node`, as epoch and sequence number.
    fn newest(&mut self, node: usize, county: usize) -> (u64, u64) {
        self.try_newest(node, county)
            .expect("node should be running")
    }

    fn try_newest(&mut self, node: usize, county: usize) -> Option<(u64, u64)> {
        let api = client(&self.town.nodes[node]);
        let request = PublisherRequest {
            county: COUNTIES[county].1.to_owned(),
        };
        let known = match self.runtime.block_on(api.call(&request)) {
            Ok(known) => known.data,
            // The node has not received this county's catalog yet.
            Err(failure) if failure.code() == ErrorCode::NotFound => return Some((0, 0)),
            Err(failure) if is_down(&failure) => return None,
            Err(failure) => panic!("{failure:?}"),
        };
        assert!(known.conflict.is_none(), "{known:?}");
        for head in &known.heads {
            let digest = self
                .heads
                .entry((county, head.epoch, head.seq))
                .or_insert_with(|| head.digest.clone());
            assert_eq!(
                *digest, head.digest,
                "two heads of {} have sequence number {}",
                COUNTIES[county].1, head.seq
            );
        }
        let newest = known.heads.first();
        Some(newest.map_or((0, 0), |head| (head.epoch, head.seq)))
    }

    /// Waits until every node has stored and indexed all entries.
    fn assert_converged(&mut self) {
        // Restarting resets the rate limit for heads and triggers reconciliation.
        for node in 0..NODES {
            self.await_restart(node);
            self.town.nodes[node].kill();
            start(&mut self.town.nodes[node]);
            self.starting.insert(node);
        }
        (0..NODES).for_each(|node| self.await_restart(node));
        for (node, (_, name)) in COUNTIES.iter().enumerate().take(NODES) {
            wait_for(&format!("all catalogs at {name}"), || {
                // A node automatically publishes its addresses a few seconds after startup, so the
                // newest head can still change.
                (0..NODES).all(|county| self.newest(node, county) == self.newest(county, county))
            });
            for ((county, entry), seq) in &self.acknowledged {
                assert!(
                    self.seq_of(node, *county, *entry) >= Some(*seq),
                    "{name} lacks {} of {seq}",
                    slug(*entry)
                );
            }
            let held: usize = (0..NODES)
                .map(|county| {
                    (0..ENTRIES)
                        .filter(|entry| self.seq_of(node, county, *entry).is_some())
                        .count()
                })
                .sum();
            wait_for(&format!("the index at {name}"), || {
                self.indexed_services(node) == held as u64
            });
            let log = self.town.nodes[node].log();
            assert!(!log.contains("panicked at"), "a thread of {name} panicked");
        }
    }

    fn indexed_services(&self, node: usize) -> u64 {
        let request = SearchRequest {
            kind: vec!["service".to_owned()],
            all: true,
            ..SearchRequest::default()
        };
        self.runtime
            .block_on(client(&self.town.nodes[node]).call(&request))
            .unwrap()
            .data
            .total
    }

    fn summary(&self) -> String {
        let count: usize = self.kills.values().sum();
        let indexes: usize = self
            .town
            .nodes
            .iter()
            .map(|node| node.log().matches("index_rebuild").count())
            .sum();
        format!(
            "{count} kills {:?}; {} publications, {} heads; index rebuilt {indexes} times",
            self.kills,
            self.requests_sent,
            self.heads.len()
        )
    }
}

fn is_down(failure: &Failure) -> bool {
    matches!(
        failure.code(),
        ErrorCode::OutcomeUnknown | ErrorCode::NodeNotRunning
    )
}

fn slug(entry: usize) -> String {
    format!("dienst-{entry}")
}

fn client(node: &Node) -> Client {
    Client::new(
        node.home.join("run/read.sock"),
        node.home.join("run/control.sock"),
        None,
    )
}

/// Returns the path of the node's failpoint control file.
fn failpoint(node: &Node) -> std::path::PathBuf {
    node.home.join("kill")
}

fn start(node: &mut Node) {
    let failpoint = failpoint(node);
    node.spawn_with(&[("KREISNETZ_TEST_KILL", failpoint.to_str().unwrap())]);
}
