//! The running pilot: performs the actions of the schedule, and keeps the ledger up to date.

use std::time::{Duration, Instant};

use jiff::Timestamp;
use serde_json::Value;

use super::ledger::{Ledger, StoredHead};
use super::links::Links;
use super::roles::Roles;
use super::schedule::{Action, Fault};
use super::setup;
use crate::failure::Failure;
use crate::measure::propagation;
use crate::network::{Network, PUBLISH_TIMEOUT, log_tail};
use crate::progress::Progress;
use crate::state::{Folder, Testnet};
use crate::terminal::Terminal;
use crate::wait::STALL_MAX;
use crate::{assets, binary, counties, logs, parallel, up};

/// Seed for the keys and the network id.
const SEED: u64 = 78;
const QUERY_TIMEOUT: Duration = Duration::from_secs(60);
/// Pause between queries while the last changes are on their way.
const QUERY_PAUSE: Duration = Duration::from_secs(5);
/// Number of open changes of one author at which the nodes are queried. A node remembers the times
/// of only 64 heads, and more frequent queries would slow down what is being measured.
const OPEN_CHANGES_MAX: usize = 24;
/// Number of nodes that join together. Each is a guest until its catalog names it, and a reachable
/// node admits few guests.
const JOINING_MAX: usize = 16;
/// Number of nodes that publish a file.
const FILES: usize = 10;
const FILE_BYTES: u64 = 1_000_000;

/// A running scenario. Dropping it stops the nodes and removes their homes.
#[derive(Debug)]
pub(super) struct Scenario {
    pub(super) links: Links,
    pub(super) ledger: Ledger,
    pub(super) roles: Roles,
    pub(super) network: Network,
    pub(super) terminal: Terminal,
    /// When each node was last restarted, in Unix milliseconds.
    restarted_ms: Vec<Option<u64>>,
    keep_logs: bool,
}

impl Scenario {
    /// Starts the nodes, and waits until each has the catalogs of all others.
    pub(super) fn start(terminal: Terminal, roles: Roles) -> Result<Self, Failure> {
        let counties = counties::first(roles.count());
        if counties.len() < roles.count() {
            return Err(Failure::TooManyNodes(counties.len()));
        }
        let testnet = Testnet::new(SEED, binary::find_or_build()?);
        let links = Links::new(roles.count()).map_err(Failure::Relays)?;

        // The usual folder lets `status` and `logs` watch the run, and `down` clean up after a
        // launcher that was killed.
        let folder = Folder::locate();
        folder.create(&testnet, counties.iter().map(|county| county.slug.as_str()))?;
        let mut scenario = Self {
            links,
            ledger: Ledger::new(roles.count()),
            roles,
            network: Network { folder, testnet },
            terminal,
            restarted_ms: vec![None; roles.count()],
            keep_logs: true,
        };

        let progress = Progress::start(terminal, "Homes", roles.count() as u64);
        let network = &mut scenario.network;
        for county in &counties {
            let member = up::placeholder_member(&network.folder, county);
            network.testnet.nodes.push(member);
        }
        network.folder.save(&network.testnet)?;
        setup::found_network(network, roles, &counties, &progress)?;
        setup::connect(network, roles, &scenario.links)?;
        progress.finish();

        let counts = scenario.publish_first_catalogs()?;
        scenario.start_unreachable_nodes()?;
        let all = scenario.network.all();
        scenario.network.wait_for_entries(terminal, &all, &counts)?;
        Ok(scenario)
    }

    /// Gives the reachable nodes a catalog of every county. Returns the entry counts.
    ///
    /// Only the reachable nodes keep running. Every other node would receive each catalog by itself,
    /// which costs far more than to fetch them in batches later.
    fn publish_first_catalogs(&mut self) -> Result<Vec<u64>, Failure> {
        let all = self.network.all();
        let (reachable, unreachable) = all.split_at(self.roles.reachable().end);
        let progress = Progress::start(self.terminal, "Joining", unreachable.len() as u64);
        let quiet = self.terminal.without_progress();

        self.start_nodes(reachable)?;
        let mut counts = self.network.publish(quiet, reachable, |_| false)?;
        for group in unreachable.chunks(JOINING_MAX) {
            self.start_nodes(group)?;
            counts.extend(self.network.publish(quiet, group, |_| false)?);
            self.network.wait_for_entries(quiet, reachable, &counts)?;
            self.network.stop(group)?;
            for node in group {
                progress.advance(self.slug(*node));
            }
        }
        progress.finish();
        Ok(counts)
    }

    fn start_unreachable_nodes(&mut self) -> Result<(), Failure> {
        let nodes: Vec<usize> = self.roles.unreachable().collect();
        let progress = Progress::start(self.terminal, "Starting", nodes.len() as u64);
        for group in nodes.chunks(parallel::WORKERS) {
            self.start_nodes(group)?;
            for node in group {
                progress.advance(self.slug(*node));
            }
        }
        progress.finish();
        Ok(())
    }

    /// Lets the last nodes publish a file each, so that keepers have something to keep.
    pub(super) fn publish_files(&self) -> Result<(), Failure> {
        let authors = self.roles.unreachable().rev().take(FILES);
        self.log(&format!(
            "{} nodes publish a file of {FILE_BYTES} bytes",
            authors.len()
        ));
        for author in authors {
            assets::publish(&self.network, author, FILE_BYTES)?;
        }
        Ok(())
    }

    /// Tears down a successful scenario without saving its logs.
    pub(super) fn finish(mut self) {
        self.keep_logs = false;
    }

    pub(super) fn slug(&self, node: usize) -> &str {
        &self.network.testnet.nodes[node].slug
    }

    pub(super) fn perform(&mut self, action: Action) -> Result<(), Failure> {
        match action {
            Action::Publish { author, changes } => self.publish(author, changes),
            Action::Cause { fault, node } => self.cause(fault, node),
            Action::Repair { fault, node } => self.repair(fault, node),
        }
    }

    /// Waits until every node has every change, but no longer than [`STALL_MAX`]. That is far more
    /// than a change may take, so that the report can show how late it was.
    pub(super) fn wait_for_arrivals(&mut self) -> Result<(), Failure> {
        self.log("waiting for the last changes");
        let deadline = Instant::now() + STALL_MAX;
        loop {
            propagation::sleep(QUERY_PAUSE)?;
            self.check_running()?;
            for node in 0..self.roles.count() {
                self.query_awaited(node)?;
            }

            let is_complete =
                (0..self.roles.count()).all(|author| self.ledger.open_changes(author) == 0);
            if is_complete || Instant::now() >= deadline {
                return Ok(());
            }
        }
    }

    /// Fails if a node has exited that the scenario has not killed.
    pub(super) fn check_running(&self) -> Result<(), Failure> {
        for member in &self.network.testnet.nodes {
            if member.process.is_some() && member.running().is_none() {
                let log = log_tail(&member.log());
                return Err(Failure::NodeExited { log }.at_node(&member.slug));
            }
        }
        Ok(())
    }

    fn publish(&mut self, author: usize, changes: usize) -> Result<(), Failure> {
        if self.ledger.open_changes(author) >= OPEN_CHANGES_MAX {
            for node in self.network.running() {
                self.query(node, author)?;
            }
        }

        if changes > 1 {
            self.log(&format!("{} makes {changes} changes", self.slug(author)));
        }
        for _ in 0..changes {
            let member = &self.network.testnet.nodes[author];
            let round = self.ledger.change_count();
            let change = propagation::publish(&self.network, member, round, PUBLISH_TIMEOUT)?;
            self.ledger.add_change(author, change.seq);
        }
        Ok(())
    }

    fn cause(&mut self, fault: Fault, node: usize) -> Result<(), Failure> {
        // The previous fault has been repaired, so a node that is not running has crashed.
        self.check_running()?;
        if matches!(fault, Fault::Stop | Fault::Kill) {
            // The node keeps its arrival times only in memory.
            self.query_awaited(node)?;
        }

        self.ledger.interrupt(node, now_ms());
        let event = match fault {
            Fault::Stop => "stops",
            Fault::Kill => "is killed",
            Fault::Outage => "loses its line",
            Fault::Drop => "loses its connections",
        };
        self.log(&format!("{} {event}", self.slug(node)));

        match fault {
            Fault::Stop => self.network.stop(&[node])?,
            Fault::Kill => self.kill(node)?,
            Fault::Outage => self.links.line(node).fail(),
            Fault::Drop => self.links.line(node).drop_connections(),
        }
        Ok(())
    }

    fn repair(&mut self, fault: Fault, node: usize) -> Result<(), Failure> {
        // Starting and reconnecting are the node's job, so they count towards the latency.
        self.ledger.resume(now_ms());
        self.log(&format!("{} is back", self.slug(node)));

        match fault {
            Fault::Stop | Fault::Kill => {
                self.restarted_ms[node] = Some(now_ms());
                self.start_nodes(&[node])?;
            }
            Fault::Outage | Fault::Drop => self.links.line(node).restore(),
        }
        Ok(())
    }

    pub(super) fn kill(&mut self, node: usize) -> Result<(), Failure> {
        if let Some(process) = self.network.testnet.nodes[node].process.take() {
            process.kill()?;
        }
        Ok(())
    }

    pub(super) fn start_nodes(&mut self, nodes: &[usize]) -> Result<(), Failure> {
        let authority = setup::authority_file(&self.network).display().to_string();
        let variables = [("SSL_CERT_FILE", authority.as_str())];
        self.network.start_with_env(nodes, &variables)
    }

    /// Asks `node` about all changes that have not been observed there.
    fn query_awaited(&mut self, node: usize) -> Result<(), Failure> {
        for author in self.ledger.awaited_authors(node) {
            self.query(node, author)?;
        }
        Ok(())
    }

    fn query(&mut self, node: usize, author: usize) -> Result<(), Failure> {
        let heads = self.heads(node, author)?;
        self.ledger.observe(node, author, &heads);
        Ok(())
    }

    /// Asks `node` when it stored the heads of `author`.
    pub(super) fn heads(&self, node: usize, author: usize) -> Result<Vec<StoredHead>, Failure> {
        let catalog = format!("{}/", self.slug(author));
        let response = self.run(node, &["show", "--versions", &catalog])?;

        // A head has no time if it arrived between the last query and the node's restart.
        let latest_ms = self.restarted_ms[node].unwrap_or_else(now_ms);
        Ok(stored_heads(&response, latest_ms))
    }

    /// Runs a command at `node`, and returns its data.
    pub(super) fn run(&self, node: usize, arguments: &[&str]) -> Result<Value, Failure> {
        let member = &self.network.testnet.nodes[node];
        let response = self
            .network
            .node(member)
            .json_retrying(arguments, QUERY_TIMEOUT);
        response.map_err(|error| Failure::from(error).at_node(&member.slug))
    }

    /// Reports an event with the time in UTC, as in the nodes' logs.
    pub(super) fn log(&self, event: &str) {
        let now = Timestamp::now();
        self.terminal.stderr_line(&format!("{now:.0} {event}"));
    }
}

impl Drop for Scenario {
    fn drop(&mut self) {
        if self.keep_logs {
            logs::preserve(self.terminal, self.network.folder.path());
        }
        if let Err(failure) = self.network.down() {
            self.terminal.stderr_line(&format!("note: {failure}"));
        }
    }
}

/// Parses the output of `show --versions`. A head without a time counts as stored at `latest_ms`.
fn stored_heads(response: &Value, latest_ms: u64) -> Vec<StoredHead> {
    let heads = response["heads"].as_array().into_iter().flatten();
    heads
        .filter_map(|head| {
            Some(StoredHead {
                seq: head["seq"].as_u64()?,
                stored_ms: head["received_unix_ms"].as_u64().unwrap_or(latest_ms),
            })
        })
        .collect()
}

pub(super) fn now_ms() -> u64 {
    u64::try_from(Timestamp::now().as_millisecond()).unwrap_or_default()
}
