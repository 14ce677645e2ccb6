//! The `status` command: prints one row per node.

use std::time::Duration;

use serde_json::Value;

use crate::failure::Failure;
use crate::network::Network;
use crate::state::Member;
use crate::terminal::Terminal;

/// Timeout for querying a node's status.
const QUERY_TIMEOUT: Duration = Duration::from_secs(10);
const HEADING: [&str; 8] = [
    "Node", "AGS", "Process", "Port", "State", "Peers", "Catalog", "Holds",
];

type Row = [String; HEADING.len()];

/// Prints the status of the current user's testnet.
///
/// # Errors
///
/// Fails if no network is running.
pub(crate) fn print(terminal: Terminal) -> Result<(), Failure> {
    let network = Network::load()?;
    print_table(terminal, &network)
}

/// Prints the status table of `network`.
///
/// # Errors
///
/// Fails if the launcher is interrupted.
pub(crate) fn print_table(terminal: Terminal, network: &Network) -> Result<(), Failure> {
    let all: Vec<usize> = (0..network.testnet.nodes.len()).collect();
    let rows = network.for_each(&all, |member, node| {
        // Unresponsive nodes still get a row.
        let status = member
            .running()
            .and_then(|_| node.json(&["status"], QUERY_TIMEOUT).ok());
        Ok(row(member, status.as_ref()))
    })?;
    terminal.table(&HEADING, &rows);
    Ok(())
}

fn row(member: &Member, status: Option<&Value>) -> Row {
    let none = Value::Null;
    let value = status.unwrap_or(&none);
    let number = |value: &Value| {
        value
            .as_u64()
            .map_or_else(|| "-".to_owned(), |number| number.to_string())
    };
    let state = match (member.running(), status) {
        (None, _) => "ended".to_owned(),
        (Some(_), None) => "no answer".to_owned(),
        (Some(_), Some(status)) => status["state"].as_str().unwrap_or("-").to_owned(),
    };
    [
        member.slug.clone(),
        member.ags.clone(),
        member
            .running()
            .map_or_else(|| "-".to_owned(), |process| process.pid().to_string()),
        member.port.to_string(),
        state,
        number(&value["peers"]["connected"]),
        format!("seq {}", number(&value["catalog"]["seq"])),
        format!(
            "{} entries of {}",
            number(&value["replica"]["entries"]),
            number(&value["replica"]["publishers"])
        ),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stopped_node_appears_in_table() {
        let member = Member {
            slug: "uelzen".into(),
            ags: "03360".into(),
            name: "Uelzen".into(),
            home: "/net/uelzen".into(),
            port: 48001,
            publisher: String::new(),
            peer_id: String::new(),
            process: None,
        };
        let row = row(&member, None);
        assert_eq!(row[..5], ["uelzen", "03360", "-", "48001", "ended"]);
    }
}
