//! `kreisnetz.peers/1`: known peers.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::i18n::{Label, Message, msg};
use crate::{Moment, Publisher};

/// The known peers.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeersData {
    pub items: Vec<PeerItem>,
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
    /// An address at which the peer accepts connections, if one is known.
    pub listens_at: Option<String>,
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
    pub unreached: Option<UnreachablePeer>,
}

/// A node that could not be reached, and the reason.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct UnreachablePeer {
    /// The address at which the connection failed, if known.
    pub address: Option<String>,
    pub reason: UnreachedReason,
    /// The status with which a web server answered in place of the node.
    pub http_status: Option<u16>,
}

impl UnreachablePeer {
    pub fn why(&self) -> Message {
        let reason = self.reason.label();
        match self.http_status {
            Some(status) => msg!("unreached-with-status", reason, %status),
            None => reason,
        }
    }

    /// Returns what to do if this is an address of our own node.
    pub fn inbound_hint(&self) -> Message {
        let address = self.address.as_deref().unwrap_or_default();
        match self.reason {
            UnreachedReason::Certificate => msg!("doctor-reached-certificate-hint"),
            UnreachedReason::CertificateDate => msg!("doctor-reached-certificate_date-hint"),
            UnreachedReason::CertificateName => msg!("doctor-reached-certificate_name-hint"),
            UnreachedReason::UnknownName => msg!("doctor-reached-unknown_name-hint"),
            UnreachedReason::NoNode => msg!("doctor-reached-no_node-hint"),
            UnreachedReason::OtherPeer => msg!("doctor-reached-other_peer-hint"),
            UnreachedReason::Broken => msg!("doctor-reached-broken-hint"),
            _ if address.starts_with("https://") => msg!("doctor-reached-web-hint"),
            _ => msg!("doctor-reached-port-hint"),
        }
    }

    /// Returns the address, if there is one, followed by the reason.
    pub fn describe(&self) -> Message {
        let reason = self.why();
        match &self.address {
            Some(address) => msg!("unreached-at-address", address, reason),
            None => reason,
        }
    }
}

/// Why an address could not be reached. The most informative reasons come first.
// `kreisnetz_lifecycle::unreachable_peer` converts the network's `DialFailure`.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Label, Ord, PartialEq, PartialOrd, Serialize,
)]
#[label(label = "unreached-{}")]
#[serde(rename_all = "snake_case")]
pub enum UnreachedReason {
    /// A node with a different key responded.
    OtherPeer,
    /// The address leads to this node itself.
    Ourselves,
    /// Proxy credentials are missing or wrong.
    ProxyPassword,
    /// The proxy demands a login other than Basic, such as NTLM.
    ProxyScheme,
    /// The certificate of a web address is not trusted.
    Certificate,
    /// The certificate has expired or is not valid yet.
    CertificateDate,
    /// The certificate was issued for another name.
    CertificateName,
    /// A web server responded, but there is no node behind it.
    NoNode,
    /// The proxy denied access to the address.
    ProxyRefused,
    ProxyUnreachable,
    /// The host name could not be resolved.
    UnknownName,
    /// The connection was refused: the port is closed.
    Refused,
    /// The remote side aborted the connection or spoke a different protocol.
    Broken,
    /// There is no route to the address, or outbound traffic is blocked locally.
    Unreachable,
    TimedOut,
    /// The address is IPv6, and this machine has no route to it.
    NoIpv6,
    /// This node has reached its connection limit.
    OwnLimit,
    /// The address is private and in no configured range, or its port is reserved for the system.
    NotAllowed,
    /// No usable address is known for the peer.
    NoAddress,
}

impl fmt::Display for UnreachedReason {
    /// Writes the reason as JSON spells it.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(formatter)
    }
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
