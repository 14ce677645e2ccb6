//! The status of all nodes, as tables or as JSON.

mod catalogs;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Serialize;
use serde_json::{Value, json};

pub(crate) use self::catalogs::Catalogs;
use self::catalogs::Revision;
use crate::failure::Failure;
use crate::network::Network;
use crate::state::{Member, SOCKET};
use crate::terminal::Terminal;

/// Timeout for querying a node's status.
const QUERY_TIMEOUT: Duration = Duration::from_secs(10);
const HEADING: [&str; 5] = ["Node", "Process", "State", "Page", "Neighbours"];
/// Maximum number of neighbours that a row names.
const NEIGHBOURS_MAX: usize = 8;

/// The status of one node. Fields that the node itself reports are `None` or empty if it does not respond.
#[derive(Debug, Default, Serialize)]
pub(crate) struct NodeStatus {
    slug: String,
    ags: String,
    publisher: String,
    home: String,
    /// The control socket, see `docs/api.md`.
    socket: String,
    invitation: Option<String>,
    port: u16,
    pid: Option<i32>,
    page: Option<String>,
    cut_off: bool,
    /// The state that the node reports, or else `ended` or `no answer`.
    state: String,
    /// The health checks that cause this state.
    failing: Vec<String>,
    admitted: Option<bool>,
    peers: Option<u64>,
    neighbours: Vec<String>,
    /// The revision of each catalog that the node has, by the slug of its county.
    catalogs: Option<BTreeMap<String, Revision>>,
}

/// Returns the output of `status --json`.
pub(crate) fn document(network: &Network) -> Result<Value, Failure> {
    let mut nodes = query(network, &network.all())?;
    let invitations = network.for_each(&network.all(), |_, node| {
        Ok(node.json(&["invite"], QUERY_TIMEOUT).ok())
    })?;
    for (node, invited) in nodes.iter_mut().zip(invitations) {
        node.invitation =
            invited.and_then(|invited| Some(invited["invitation"].as_str()?.to_owned()));
    }
    Ok(json!({
        "seed": network.testnet.seed,
        "days_ahead": network.testnet.days_ahead,
        "nodes": nodes,
    }))
}

/// Renders one row per node, and below it which catalogs each node has.
pub(crate) fn render(terminal: Terminal, network: &Network) -> Result<String, Failure> {
    let nodes = query(network, &network.all())?;
    let rows: Vec<_> = nodes.iter().map(NodeStatus::row).collect();
    let table = terminal.render_table(&HEADING, &rows);
    Ok(format!("{table}\n\n{}", Catalogs::of(&nodes)))
}

/// Prints the tables, and the conditions that explain them.
pub(crate) fn print_table(terminal: Terminal, network: &Network) -> Result<(), Failure> {
    terminal.line(&render(terminal, network)?);
    let days = network.testnet.days_ahead;
    if days > 0 {
        terminal.stderr_line(&format!("All clocks are {days} days ahead."));
    }
    if network.testnet.is_partitioned() {
        terminal.stderr_line("The network is partitioned. End that with: cargo testnet heal");
    }
    Ok(())
}

/// Asks the nodes at `indices` for their status.
pub(crate) fn query(network: &Network, indices: &[usize]) -> Result<Vec<NodeStatus>, Failure> {
    network.for_each(indices, |member, node| {
        let ask = |command| match member.running() {
            Some(_) => node.json(&[command], QUERY_TIMEOUT).unwrap_or_default(),
            None => Value::Null,
        };
        Ok(NodeStatus::new(
            member,
            &ask("status"),
            &ask("peers"),
            &network.testnet.nodes,
        ))
    })
}

/// Whether the county considers itself a member, according to the output of `kreisnetz status`.
pub(crate) fn is_admitted(status: &Value) -> Option<bool> {
    let objects = |check: &Value| check["id"] == "not_admitted" && check["level"] != "ok";
    Some(!status["checks"].as_array()?.iter().any(objects))
}

impl NodeStatus {
    /// Reads the output of `kreisnetz status` and `kreisnetz peers`. `all` gives the names of the others.
    fn new(member: &Member, status: &Value, peers: &Value, all: &[Member]) -> Self {
        let pid = member.running().map(|process| process.pid());
        let state = match pid {
            Some(_) => status["state"].as_str().unwrap_or("no answer"),
            None => "ended",
        };
        let failing = items(&status["checks"])
            .filter(|check| check["level"] == "warning" || check["level"] == "error")
            .filter_map(|check| check["id"].as_str());

        let mut neighbours: Vec<String> = items(&peers["items"])
            .filter(|peer| peer["state"] == "connected")
            .map(|peer| {
                let known = all.iter().find(|other| peer["peer_id"] == other.peer_id);
                let slug = known
                    .map(|other| other.slug.as_str())
                    .or(peer["publisher"]["slug"].as_str());
                slug.unwrap_or("guest").to_owned()
            })
            .collect();
        neighbours.sort();

        let catalogs = status["replica"]["revisions"].as_object().map(|revisions| {
            let held = |other: &Member| {
                let revision =
                    serde_json::from_value(revisions.get(&other.publisher)?.clone()).ok()?;
                Some((other.slug.clone(), revision))
            };
            all.iter().filter_map(held).collect()
        });

        Self {
            slug: member.slug.clone(),
            ags: member.ags.clone(),
            publisher: member.publisher.clone(),
            home: member.home.to_string_lossy().into_owned(),
            socket: member.home.join(SOCKET).to_string_lossy().into_owned(),
            invitation: None,
            port: member.port,
            pid,
            page: pid.and(member.page()),
            cut_off: member.cut_off,
            state: state.to_owned(),
            failing: failing.map(str::to_owned).collect(),
            admitted: is_admitted(status),
            peers: status["peers"]["connected"].as_u64(),
            neighbours,
            catalogs,
        }
    }

    fn row(&self) -> [String; HEADING.len()] {
        let mut state = self.state.clone();
        if !self.failing.is_empty() {
            state += &format!(" ({})", self.failing.join(", "));
        }
        if self.cut_off {
            state.push_str(", cut off");
        }

        let (named, others) = self
            .neighbours
            .split_at(self.neighbours.len().min(NEIGHBOURS_MAX));
        let neighbours = match (named.len(), others.len()) {
            (0, _) => "-".to_owned(),
            (_, 0) => named.join(" "),
            (_, more) => format!("{} and {more} more", named.join(" ")),
        };
        [
            self.slug.clone(),
            cell(self.pid),
            state,
            cell(self.page.as_ref()),
            neighbours,
        ]
    }
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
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
        let row = NodeStatus::new(&member, &Value::Null, &Value::Null, &[]).row();
        assert_eq!(row, ["uelzen", "-", "ended", "-", "-"]);
    }

    #[test]
    fn row_names_the_failing_checks_and_the_neighbours() {
        let celle = Member {
            slug: "celle".into(),
            peer_id: "C".into(),
            ..Member::default()
        };
        let status =
            json!({"checks": [{"id": "lag", "level": "warning"}, {"id": "mail", "level": "ok"}]});
        let peers = json!({"items": [{"peer_id": "C", "state": "connected"}, {"peer_id": "D", "state": "idle"}]});
        let row = NodeStatus::new(&Member::default(), &status, &peers, &[celle]).row();
        assert!(row[2].ends_with(" (lag)"), "{row:?}");
        assert_eq!(row[4], "celle");
    }
}
