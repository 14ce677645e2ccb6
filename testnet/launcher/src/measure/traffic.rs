//! Traffic counters: payload as reported by the nodes, and total loopback traffic as reported by
//! the kernel.

use std::fs;
use std::time::Duration;

use serde_json::Value;

use crate::failure::Failure;
use crate::network::Network;

/// Timeout for querying a node's counters.
const QUERY_TIMEOUT: Duration = Duration::from_secs(30);

/// Traffic counters, summed over all nodes. Loopback traffic is counted from system boot, and all
/// other traffic from each node's start.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(crate) struct Traffic {
    /// Number of nodes queried.
    pub(crate) nodes: u64,
    /// Bytes received in requests, responses and gossip messages.
    pub(crate) payload: u64,
    /// Number of requests sent.
    pub(crate) requests: u64,
    /// Bytes on loopback, with all headers, acknowledgements and keep-alives.
    pub(crate) loopback: u64,
    /// Packets on loopback.
    pub(crate) packets: u64,
}

impl Traffic {
    /// Reads the current counters.
    pub(crate) fn sample(network: &Network) -> Result<Self, Failure> {
        let all: Vec<usize> = (0..network.testnet.nodes.len()).collect();
        let counts = network.for_each(&all, |_, node| {
            payload(&node.json(&["status"], QUERY_TIMEOUT)?)
        })?;
        let (loopback, packets) = fs::read_to_string("/proc/net/dev")
            .ok()
            .and_then(|text| loopback(&text))
            .unwrap_or_default();
        Ok(Self {
            nodes: counts.len() as u64,
            payload: counts.iter().map(|(bytes, _)| bytes).sum(),
            requests: counts.iter().map(|(_, requests)| requests).sum(),
            loopback,
            packets,
        })
    }

    /// Returns the difference from an earlier reading.
    pub(crate) fn since(&self, before: &Self) -> Self {
        Self {
            nodes: self.nodes,
            payload: self.payload.saturating_sub(before.payload),
            requests: self.requests.saturating_sub(before.requests),
            loopback: self.loopback.saturating_sub(before.loopback),
            packets: self.packets.saturating_sub(before.packets),
        }
    }
}

fn payload(status: &Value) -> Result<(u64, u64), Failure> {
    let count = |key: &str| {
        status["traffic"][key]
            .as_u64()
            .ok_or(Failure::MissingField {
                command: "status",
                field: "traffic",
            })
    };
    Ok((
        count("stream_received_bytes")? + count("gossip_received_bytes")?,
        count("requests")?,
    ))
}

/// Parses the loopback bytes and packets from `/proc/net/dev`.
fn loopback(text: &str) -> Option<(u64, u64)> {
    let line = text
        .lines()
        .find_map(|line| line.trim_start().strip_prefix("lo:"))?;
    let mut fields = line.split_whitespace().map(str::parse::<u64>);
    Some((fields.next()?.ok()?, fields.next()?.ok()?))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn parses_loopback_counters() {
        let text = "Inter-|   Receive\n face |bytes    packets errs\n    lo: 123456     789    0    0\n  eth0: 1 2 3\n";
        assert_eq!(loopback(text), Some((123_456, 789)));
    }

    #[test]
    fn missing_counters_are_an_error() {
        assert!(payload(&json!({"traffic": null})).is_err());
        let counted = json!({"traffic": {"stream_received_bytes": 5, "gossip_received_bytes": 7, "requests": 2}});
        assert_eq!(payload(&counted).unwrap(), (12, 2));
    }
}
