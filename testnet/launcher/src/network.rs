//! A running network: its nodes, and operations on one or all of them.

use std::fs::OpenOptions;
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::content::{self, Draft};
use crate::failure::Failure;
use crate::node::{CallError, Node};
use crate::process::ProcessId;
use crate::progress::Progress;
use crate::state::{Folder, Member, Testnet};
use crate::terminal::Terminal;
use crate::wait::{STALL_MAX, retry};
use crate::{binary, conditions, parallel, ports};

pub(crate) const PUBLISH_TIMEOUT: Duration = Duration::from_secs(120);
/// Extra timeout per node in the network.
const TIMEOUT_PER_NODE: Duration = Duration::from_secs(2);
/// Extra time that lets a command report its own timeout before the launcher kills it.
pub(crate) const TIMEOUT_MARGIN: Duration = Duration::from_secs(10);
/// Timeout for a graceful shutdown. The node's own limit is 30 s.
const STOP_TIMEOUT: Duration = Duration::from_secs(40);

/// The only setting that nodes inherit from the launcher's environment.
const LOG_LEVEL: &str = "KREISNETZ_LOG__LEVEL";

/// The environment variable that tells to which testnet a node belongs, should its folder be deleted.
const NODE_OF: &str = "TESTNET_NODE_OF";

/// Text that marks each start in a node's log.
const START_MARKER: &str = "testnet: start";

/// A running testnet and its directory.
#[derive(Debug)]
pub struct Network {
    pub folder: Folder,
    pub testnet: Testnet,
}

impl Network {
    /// Loads the current user's testnet.
    pub(crate) fn load() -> Result<Self, Failure> {
        let folder = Folder::locate();
        let testnet = folder.load()?;
        Ok(Self { folder, testnet })
    }

    /// Returns a handle for running commands on a node.
    pub fn node(&self, member: &Member) -> Node {
        Node::new(&self.testnet.binary, &member.home)
            .with_env(conditions::variables(&self.testnet, member))
    }

    /// Returns the index of the node with the given slug, AGS or name.
    ///
    /// # Errors
    ///
    /// Fails if no node matches. The error lists the known nodes.
    pub(crate) fn find(&self, name: &str) -> Result<usize, Failure> {
        self.testnet.find(name).ok_or_else(|| Failure::UnknownNode {
            name: name.to_owned(),
            known: self
                .testnet
                .nodes
                .iter()
                .map(|node| node.slug.clone())
                .collect(),
        })
    }

    /// Starts the nodes at `indices` and waits until they are ready. They log every head.
    ///
    /// # Errors
    ///
    /// Fails if a node does not start or is not ready in time. If it exited, the error includes the
    /// end of its log.
    pub fn start(&mut self, indices: &[usize]) -> Result<(), Failure> {
        self.start_with_env(indices, &[(LOG_LEVEL, "debug")])
    }

    /// Like [`Self::start`], with the default log level and additional environment variables.
    pub fn start_with_env(
        &mut self,
        indices: &[usize],
        variables: &[(&str, &str)],
    ) -> Result<(), Failure> {
        let spawned = indices
            .iter()
            .try_for_each(|index| self.spawn(*index, variables));
        // Also after an error, so that `down` finds the processes that did start.
        self.folder.save(&self.testnet)?;
        spawned?;
        self.for_each(indices, wait_until_ready).map(|_| ())
    }

    fn spawn(&mut self, index: usize, variables: &[(&str, &str)]) -> Result<(), Failure> {
        if let Ok(level) = std::env::var(LOG_LEVEL) {
            self.testnet.nodes[index].log_level = Some(level);
        }
        let member = &self.testnet.nodes[index];
        let mut variables = variables.to_vec();
        if let Some(level) = member.log_level.as_deref() {
            variables.retain(|(name, _)| *name != LOG_LEVEL);
            variables.push((LOG_LEVEL, level));
        }

        wait_for_port(member)?;
        let mut command = self.node(member).command(["run"]);
        command.envs(variables.iter().copied());
        command.env(NODE_OF, self.folder.path());

        log_start(&member.log(), &variables).map_err(Failure::at_file(member.log()))?;
        let process = ProcessId::spawn(command, &member.log())?;
        self.testnet.nodes[index].process = Some(process);
        self.testnet.nodes[index].is_killed = false;
        Ok(())
    }

    /// Restarts the nodes at `indices` with a fresh build. They keep running if the build fails.
    pub(crate) fn rebuild_and_restart(&mut self, indices: &[usize]) -> Result<(), Failure> {
        self.testnet.renew_binary()?;
        self.stop(indices)?;
        for group in indices.chunks(parallel::WORKERS) {
            self.start(group)?;
        }
        Ok(())
    }

    /// Applies `change` to the testnet and restarts the running nodes.
    fn restart_with(&mut self, change: impl FnOnce(&mut Testnet)) -> Result<(), Failure> {
        let running = self.running();
        self.stop(&running)?;
        change(&mut self.testnet);
        self.folder.save(&self.testnet)?;
        for group in running.chunks(parallel::WORKERS) {
            self.start(group)?;
        }
        Ok(())
    }

    /// Separates the nodes at `indices` from the others. An empty list heals the partition.
    pub(crate) fn partition(&mut self, indices: &[usize]) -> Result<(), Failure> {
        self.restart_with(|testnet| {
            for (index, member) in testnet.nodes.iter_mut().enumerate() {
                member.cut_off = indices.contains(&index);
            }
        })
    }

    /// Moves all clocks forward.
    ///
    /// # Errors
    ///
    /// Fails if the nodes run a release build, or a node does not restart.
    pub(crate) fn advance_days(&mut self, days: u16) -> Result<(), Failure> {
        if binary::is_release_build(&self.testnet.binary, self.folder.path()) {
            return Err(Failure::FixedClock);
        }
        self.restart_with(|testnet| testnet.days_ahead += u32::from(days))
    }

    /// Returns the indices of all nodes.
    pub(crate) fn all(&self) -> Vec<usize> {
        (0..self.testnet.nodes.len()).collect()
    }

    /// Returns the indices of the running nodes.
    pub(crate) fn running(&self) -> Vec<usize> {
        let mut indices = self.all();
        indices.retain(|index| self.testnet.nodes[*index].running().is_some());
        indices
    }

    /// Fails if a node has ended that `kill` has not stopped.
    pub(crate) fn require_none_died(&self) -> Result<(), Failure> {
        let mut nodes = self.testnet.nodes.iter();
        match nodes.find(|member| member.running().is_none() && !member.is_killed) {
            Some(member) => Err(Failure::Died {
                node: member.slug.clone(),
                log: log_tail(&member.log()),
            }),
            None => Ok(()),
        }
    }

    /// Publishes the example content, except for the entries that `skipped` names as `county/slug`.
    /// Drafts that refer to other counties come last.
    pub(crate) fn publish_content(
        &self,
        terminal: Terminal,
        skipped: &[&str],
    ) -> Result<(), Failure> {
        if let Some(first) = self.testnet.nodes.first() {
            self.node(first)
                .json_retrying(&["publish", "--starter", "--yes"], STALL_MAX)?;
        }

        let is_wanted = |draft: &Draft| !skipped.contains(&draft.reference().as_str());
        let mut counts = self.publish(terminal, &self.all(), |draft| {
            is_wanted(draft) && !draft.has_foreign_references()
        })?;
        self.wait_for_entries(terminal, &self.all(), &counts)?;

        let mut referring = Vec::new();
        for (index, member) in self.testnet.nodes.iter().enumerate() {
            let drafts = content::load_drafts(&member.slug)?;
            if drafts.iter().any(Draft::has_foreign_references) {
                referring.push(index);
            }
        }
        let updated = self.publish(terminal, &referring, |draft| {
            is_wanted(draft) && draft.has_foreign_references()
        })?;
        for (index, count) in referring.into_iter().zip(updated) {
            counts[index] = count;
        }
        self.wait_for_entries(terminal, &self.all(), &counts)
    }

    /// Waits until every node has the entries of all others. Returns the number of entries.
    pub(crate) fn wait_until_equal(&self) -> Result<u64, Failure> {
        let compare = || {
            let statuses =
                self.for_each(
                    &self.all(),
                    |_, node| Ok(node.json(&["status"], STALL_MAX)?),
                )?;
            let own = |status: &Value| status["catalog"]["records"].as_u64();
            let total = statuses.iter().filter_map(own).sum();
            statuses
                .iter()
                .try_for_each(|status| check_entry_count(status, total))
                .map_err(|reason| Failure::StepsFailed(format!("a node {reason}; convergence")))?;
            Ok(total)
        };
        retry(STALL_MAX, |_| true, compare)
    }

    /// Publishes the drafts matching `filter` on the nodes at `indices`, concurrently. Returns each
    /// catalog's entry count.
    pub(crate) fn publish(
        &self,
        terminal: Terminal,
        indices: &[usize],
        filter: impl Fn(&Draft) -> bool + Sync,
    ) -> Result<Vec<u64>, Failure> {
        // With hundreds of nodes, publishing competes for CPU with the other nodes' pulls.
        let timeout = STALL_MAX + self.testnet.nodes.len() as u32 * TIMEOUT_PER_NODE;
        let progress = Progress::start(terminal, "Publishing", indices.len() as u64);
        let publish = |member: &Member| {
            for draft in content::load_drafts(&member.slug)?
                .iter()
                .filter(|draft| filter(draft))
            {
                draft.copy_to(&member.home.join(crate::node::DRAFTS))?;
            }

            // A node that waits for a first holder greets all its peers every second.
            let node = self.node(member);
            let drafts = node.drafts(None);
            let arguments = ["publish", &drafts, "--wait", "0", "--yes", "--no-input"];
            let response = node.json_retrying(&arguments, timeout)?;
            progress.advance(&member.slug);
            response["count"].as_u64().ok_or(Failure::MissingField {
                command: "publish",
                field: "count",
            })
        };

        // Use one worker per node. With fewer, the measured convergence time would be dominated by
        // our own queue.
        let counts = parallel::with_workers(indices.len(), indices, |index| {
            let member = &self.testnet.nodes[*index];
            publish(member).map_err(|failure| failure.at_node(&member.slug))
        })?;
        progress.finish();
        Ok(counts)
    }

    /// Waits until the entry count of each node at `indices` equals the sum of `counts`.
    pub(crate) fn wait_for_entries(
        &self,
        terminal: Terminal,
        indices: &[usize],
        counts: &[u64],
    ) -> Result<(), Failure> {
        let total: u64 = counts.iter().sum();
        // Every node pulls from every other, so the time grows with the number of nodes.
        let timeout = STALL_MAX + self.testnet.nodes.len() as u32 * TIMEOUT_PER_NODE;
        let progress = Progress::start(terminal, "Syncing", indices.len() as u64);
        let wait = |member: &Member, node: &Node| {
            node.poll_until(&["status"], timeout, |status| {
                check_entry_count(status, total)
                    .inspect_err(|state| progress.show(&format!("{} {state}", member.slug)))
            })?;
            progress.advance(&member.slug);
            Ok(())
        };

        // For each `status`, a node counts all its entries. The nodes finish at about the same
        // time, so only one is polled until then.
        if let Some((first, others)) = indices.split_first() {
            self.for_each(&[*first], wait)?;
            self.for_each(others, wait)?;
        }
        progress.finish();
        Ok(())
    }

    /// Stops all nodes and removes the directory. Returns the number of nodes stopped.
    pub fn down(&self) -> Result<usize, Failure> {
        let running = self.testnet.running();
        ProcessId::stop_all(&running, STOP_TIMEOUT)?;
        self.folder.remove(&self.testnet)?;
        Ok(running.len())
    }

    /// Gracefully stops the nodes at `indices`, keeping their homes.
    pub fn stop(&self, indices: &[usize]) -> Result<(), Failure> {
        let running: Vec<ProcessId> = indices
            .iter()
            .filter_map(|index| self.testnet.nodes[*index].running())
            .collect();
        Ok(ProcessId::stop_all(&running, STOP_TIMEOUT)?)
    }

    /// Runs `work` concurrently on the nodes at `indices` and returns the results in that order.
    ///
    /// # Errors
    ///
    /// Returns the first error in that order.
    pub fn for_each<T: Send>(
        &self,
        indices: &[usize],
        work: impl Fn(&Member, &Node) -> Result<T, Failure> + Sync,
    ) -> Result<Vec<T>, Failure> {
        parallel::for_all(indices, |index| {
            let member = &self.testnet.nodes[*index];
            let result = work(member, &self.node(member));
            result.map_err(|failure| failure.at_node(&member.slug))
        })
    }
}

/// Stops the nodes of a testnet whose state has been deleted, and removes what they have written since.
/// Returns their number.
pub(crate) fn stop_orphans(folder: &Folder) -> Result<usize, Failure> {
    let orphans = ProcessId::with_variable(NODE_OF, folder.path());
    let homes: Vec<_> = orphans
        .iter()
        .filter_map(|orphan| orphan.variable("KREISNETZ_HOME"))
        .collect();
    ProcessId::stop_all(&orphans, STOP_TIMEOUT)?;

    for slug in homes.iter().filter_map(|home| home.file_name()?.to_str()) {
        folder.remove_home(slug)?;
    }
    Ok(orphans.len())
}

fn log_start(log: &Path, variables: &[(&str, &str)]) -> io::Result<()> {
    let variables: Vec<String> = variables
        .iter()
        .map(|(name, value)| format!("{name}={value}"))
        .collect();
    let mut log = OpenOptions::new()
        .create(true)
        .append(true)
        .mode(0o600)
        .open(log)?;
    writeln!(log, "{START_MARKER} {}", variables.join(" "))
}

/// Waits until the node's port is free.
fn wait_for_port(member: &Member) -> Result<(), Failure> {
    let deadline = Instant::now() + STOP_TIMEOUT;
    while !ports::is_free(member.port) {
        if Instant::now() >= deadline {
            return Err(Failure::PortTaken {
                node: member.slug.clone(),
                port: member.port,
            });
        }
        thread::sleep(Duration::from_millis(50));
    }
    Ok(())
}

/// Waits until the node responds to queries.
///
/// # Errors
///
/// Fails if the node exits or is not ready in time. If it exited, the error includes the end of its
/// log.
pub(crate) fn wait_until_ready(member: &Member, node: &Node) -> Result<(), Failure> {
    let ready = retry(
        STALL_MAX,
        |_| member.running().is_some(),
        || {
            let status = node.json(&["status"], STALL_MAX)?;
            // A node without peers reports `degraded` but still serves queries.
            match status["state"].as_str().unwrap_or_default() {
                "ready" | "degraded" if status["uptime_s"].is_u64() => Ok(()),
                state => Err(CallError::Failed {
                    command: "status".to_owned(),
                    exit: 0,
                    message: format!("node state is {state:?}"),
                }),
            }
        },
    );

    if member.running().is_none() {
        return Err(Failure::NodeExited {
            log: log_tail(&member.log()),
        });
    }
    Ok(ready?)
}

/// Returns the last five lines of a log.
pub(crate) fn log_tail(log: &Path) -> String {
    let text = std::fs::read(log).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(5)..].join("\n  ")
}

/// Checks that a node's `status` reports `total` records, including its own.
fn check_entry_count(status: &Value, total: u64) -> Result<(), String> {
    let replica = status["replica"]["records"].as_u64().unwrap_or_default();
    if replica == total {
        return Ok(());
    }
    Err(format!("holds {replica} of {total} records"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn entry_count_must_match_expected_total() {
        let status =
            |replica: u64| json!({"catalog": {"records": 3}, "replica": {"records": replica}});
        assert_eq!(check_entry_count(&status(10), 10), Ok(()));
        assert!(check_entry_count(&status(7), 10).is_err());
        assert!(check_entry_count(&status(9), 10).is_err_and(|error| error.contains("10 records")));
    }
}
