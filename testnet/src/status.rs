//! The status of all nodes, as a table or as JSON.

use std::time::Duration;

use serde::Serialize;
use serde_json::{Value, json};

use crate::failure::Failure;
use crate::network::Network;
use crate::state::Member;
use crate::terminal::Terminal;

/// Timeout for querying a node's status.
const QUERY_TIMEOUT: Duration = Duration::from_secs(10);
const HEADING: [&str; 7] = [
    "Node", "Process", "State", "Peers", "Catalog", "Holds", "Page",
];

/// The status of one node. Fields that the node itself reports are `None` if it does not respond.
#[derive(Debug, Serialize)]
struct NodeStatus {
    slug: String,
    ags: String,
    home: String,
    port: u16,
    pid: Option<i32>,
    page: Option<String>,
    cut_off: bool,
    /// The state that the node reports, or else `ended` or `no answer`.
    state: String,
    admitted: Option<bool>,
    peers: Option<u64>,
    seq: Option<u64>,
    entries: Option<u64>,
    publishers: Option<u64>,
}

/// Returns the output of `status --json`.
pub(crate) fn document(network: &Network) -> Result<Value, Failure> {
    Ok(json!({
        "seed": network.testnet.seed,
        "days_ahead": network.testnet.days_ahead,
        "nodes": query(network)?,
    }))
}

/// Prints one row per node.
pub(crate) fn print_table(terminal: Terminal, network: &Network) -> Result<(), Failure> {
    let rows: Vec<_> = query(network)?.iter().map(NodeStatus::row).collect();
    terminal.table(&HEADING, &rows);
    let days = network.testnet.days_ahead;
    if days > 0 {
        terminal.stderr_line(&format!("All clocks are {days} days ahead."));
    }
    if network.testnet.is_partitioned() {
        terminal.stderr_line("The network is partitioned. End that with: cargo testnet heal");
    }
    Ok(())
}

fn query(network: &Network) -> Result<Vec<NodeStatus>, Failure> {
    network.for_each(&network.all(), |member, node| {
        let status = member
            .running()
            .and_then(|_| node.json(&["status"], QUERY_TIMEOUT).ok());
        Ok(NodeStatus::new(member, &status.unwrap_or_default()))
    })
}

/// Whether the county considers itself a member, according to the output of `kreisnetz status`.
pub(crate) fn is_admitted(status: &Value) -> Option<bool> {
    let objects = |check: &Value| check["id"] == "not_admitted" && check["level"] != "ok";
    Some(!status["checks"].as_array()?.iter().any(objects))
}

impl NodeStatus {
    fn new(member: &Member, status: &Value) -> Self {
        let pid = member.running().map(|process| process.pid());
        let state = match pid {
            Some(_) => status["state"].as_str().unwrap_or("no answer"),
            None => "ended",
        };
        Self {
            slug: member.slug.clone(),
            ags: member.ags.clone(),
            home: member.home.to_string_lossy().into_owned(),
            port: member.port,
            pid,
            page: pid.and(member.page()),
            cut_off: member.cut_off,
            state: state.to_owned(),
            admitted: is_admitted(status),
            peers: status["peers"]["connected"].as_u64(),
            seq: status["catalog"]["seq"].as_u64(),
            entries: status["replica"]["entries"].as_u64(),
            publishers: status["replica"]["publishers"].as_u64(),
        }
    }

    fn row(&self) -> [String; HEADING.len()] {
        let mut state = self.state.clone();
        if self.admitted == Some(false) {
            state.push_str(", not admitted");
        }
        if self.cut_off {
            state.push_str(", cut off");
        }
        [
            self.slug.clone(),
            cell(self.pid),
            state,
            cell(self.peers),
            format!("revision {}", cell(self.seq)),
            format!(
                "{} entries of {}",
                cell(self.entries),
                cell(self.publishers)
            ),
            cell(self.page.as_ref()),
        ]
    }
}

fn cell(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stopped_node_is_listed_without_web_address() {
        let member = Member {
            slug: "uelzen".into(),
            page_port: Some(48001),
            ..Member::default()
        };
        let row = NodeStatus::new(&member, &Value::Null).row();
        assert_eq!(row[..3], ["uelzen", "-", "ended"]);
        assert_eq!(row[6], "-");
    }
}
