//! `kreisnetz.peers/1`: known peers.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, Publisher};

/// The known peers.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeersData {
    pub items: Vec<PeerItem>,
    #[serde(default)]
    pub silent: Vec<crate::SilentMember>,
}

/// A peer and its connection state.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeerItem {
    /// The peer's publisher; `null` until the peer has identified itself.
    pub publisher: Option<Publisher>,
    /// libp2p peer id of the node.
    pub peer_id: String,
    /// Self-reported software version; `null` if disconnected or not reported.
    pub version: Option<String>,
    pub state: PeerState,
    pub path: Option<PeerPath>,
    pub transport: Option<PeerTransport>,
    /// The address in use, or the last one tried.
    pub address: Option<String>,
    /// Whether this node opened the connection.
    pub outbound: bool,
    /// Time of the last state change.
    pub since: Option<Moment>,
    /// Round-trip time in milliseconds.
    pub rtt_ms: Option<u64>,
    /// Number of catalogs for which the peer had a newer version than this node at the last
    /// comparison.
    pub heads_behind: Option<u64>,
    /// Number of catalogs for which this node had a newer version than the peer at the last
    /// comparison.
    pub heads_ahead: Option<u64>,
    /// Time of the last catalog comparison with the peer.
    pub reconciled_at: Option<Moment>,
    /// Penalty points for protocol violations.
    pub offence_points: u64,
    /// Time of the next dial attempt.
    pub retry_at: Option<Moment>,
    /// Why the peer is unreachable, if known.
    #[serde(default)]
    pub unreached: Option<UnreachablePeer>,
}

/// A node that could not be reached, and the reason.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct UnreachablePeer {
    /// The address at which the connection failed, if known.
    pub address: Option<String>,
    /// The reason why the peer could not be reached. The localised message has the Fluent key
    /// `unreached-<reason>`.
    ///
    /// One of `other_peer`, `ourselves`, `proxy_password`, `certificate`, `certificate_date`,
    /// `certificate_name`, `no_node`, `proxy_refused`, `proxy_unreachable`, `unknown_name`,
    /// `refused`, `broken`, `unreachable`, `timed_out`, `no_ipv6`, `own_limit`, `not_allowed` and
    /// `no_address`.
    pub reason: String,
}

/// The state of the connection to a node.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PeerState {
    Connected,
    Dialling,
    /// No connection is needed at present.
    Idle,
    /// Waiting to retry after a failure.
    Backoff,
    /// The peer has no address that this node could dial.
    Unreachable,
    /// Banned for protocol violations.
    Banned,
}

/// Whether a connection is direct or goes through a proxy.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PeerPath {
    Direct,
    Proxy,
}

/// The transport protocol of a connection.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PeerTransport {
    /// TLS over TCP.
    Tcp,
    /// TLS tunnelled through HTTPS requests.
    Https,
}

impl Document for PeersData {
    const SCHEMA: &'static str = "kreisnetz.peers/1";
}
