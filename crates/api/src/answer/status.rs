//! `kreisnetz.status/1`: the state of a node.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, Publisher};

/// The state of a node.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct StatusData {
    /// Overall state of the node.
    pub state: NodeState,
    /// Version of the program.
    pub version: String,
    /// Revision of its source, where known.
    pub revision: Option<String>,
    /// Seconds since its start; `null` when no node runs.
    pub uptime_s: Option<u64>,
    /// Whose node it is.
    pub publisher: Publisher,
    /// The network that the node belongs to.
    pub network: Network,
    /// Connections to other nodes.
    pub peers: PeerCounts,
    /// What went over the wire since the start; `null` when no node runs.
    pub traffic: Option<TrafficStatus>,
    /// State of the own catalog.
    pub catalog: CatalogStatus,
    /// What is held of all catalogs.
    pub replica: Replica,
    /// Number of publishers by membership.
    pub members: Members,
    /// Number of messages.
    pub inbox: Inbox,
    /// Number of proposals of the staff that wait to be taken; `null` if their folder is unreadable.
    pub proposals: Option<u64>,
    /// State of the own keys.
    pub keys: KeysStatus,
    /// The store on disk.
    pub store: StoreStatus,
    /// Time of the last backup.
    pub backup: BackupStatus,
    /// What is not as it should be, and what is.
    pub checks: Vec<Check>,
}

/// The overall state of a node.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeState {
    /// Answers, and nothing is wrong.
    Ready,
    /// It works, but at least one check warns.
    Degraded,
    /// Cannot do its work, or does not run.
    NotReady,
}

/// The network that a node belongs to.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Network {
    /// Id of the network, 64 hex digits.
    pub id: String,
    /// Name of the network.
    pub name: String,
    /// The charter in force.
    pub charter: CharterStatus,
}

/// The charter in force.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterStatus {
    /// Number of the version.
    pub version: u64,
    /// 8 groups of 4 digits, to compare by telephone.
    pub check_digits: String,
    /// Number of trustees; 0 until the network is founded.
    pub trustees: u64,
    /// Whether the network has five counties of three Länder, but not as many trustees.
    pub needs_trustees: bool,
}

/// The numbers of other nodes.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct PeerCounts {
    /// Number of connected nodes.
    pub connected: u64,
    /// In the address book.
    pub known: u64,
}

/// The bytes that the node sent and received since its start, without the overhead of packets,
/// keep-alives and encryption.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct TrafficStatus {
    /// Requests sent, each on a stream of its own.
    pub requests: u64,
    /// Bytes of requests and answers that went.
    pub stream_sent_bytes: u64,
    /// Bytes of requests and answers that came.
    pub stream_received_bytes: u64,
    /// Bytes of messages that this node was the first to gossip.
    pub gossip_sent_bytes: u64,
    /// Bytes of gossiped messages that came, doubles left out.
    pub gossip_received_bytes: u64,
}

/// The state of the own catalog.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CatalogStatus {
    /// Epoch of the newest head.
    pub epoch: u64,
    /// Number of the newest head; 0 before the first.
    pub seq: u64,
    /// Number of live entries.
    pub entries: u64,
    /// When the newest head was signed; `null` before the first.
    pub issued: Option<Moment>,
    /// Other nodes that were seen to hold the newest head, since it was signed or this node
    /// started; `null` when no node runs.
    pub held_by: Option<u64>,
}

/// The stored catalogs in numbers.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Replica {
    /// Publishers with a verified catalog.
    pub publishers: u64,
    /// Number of live entries in all catalogs.
    pub entries: u64,
    /// Size of these entries in bytes.
    pub bytes: u64,
    /// Last time the frontier was compared with a peer.
    pub reconciled_at: Option<Moment>,
    /// Seconds since `reconciled_at`.
    pub lag_s: Option<u64>,
}

/// The numbers of publishers by membership, and what the own membership rests on.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Members {
    /// Members, counting those with one AGS once.
    pub admitted: u64,
    /// Known publishers with too few vouches.
    pub pending: u64,
    /// AGS that several members have.
    pub disputed: u64,
    /// Former members that lack vouches and whose AGS has no member. They may be silent, and
    /// unable to ask for vouches themselves.
    pub lapsed: Vec<Publisher>,
    /// Members that vouch for the own publisher.
    pub vouches: u64,
    /// The advised number; `null` unless the own membership rests on a quorum of vouches.
    pub vouches_advised: Option<u64>,
    /// Members whose loss alone would end the own membership.
    pub sole_supports: Vec<Publisher>,
}

/// The numbers of messages.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Inbox {
    /// Unread ones; `null` where there is no inbox.
    pub unread: Option<u64>,
}

/// The state of the own keys.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct KeysStatus {
    /// Digits of the own identity, which two people compare by telephone.
    pub check_digits: String,
    /// Epoch of this machine's signing key; `null` if it has none.
    pub epoch: Option<u64>,
    /// Whether the catalog is now signed under another delegation. This machine then signs nothing.
    pub moved: bool,
    /// Unacknowledged heads that this machine did not sign.
    pub foreign_heads: ForeignHeads,
}

/// Heads of the own catalog that were signed elsewhere and are not acknowledged yet.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct ForeignHeads {
    /// Number of such heads, including those that are not listed.
    pub count: u64,
    /// The first 16 and the last 16, oldest first.
    pub listed: Vec<ForeignHead>,
    /// Number of entries that lost a merge and are not saved under `conflicts/` yet.
    pub unsaved: u64,
}

/// A head of the own catalog that this machine did not sign.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ForeignHead {
    /// Epoch of the head.
    pub epoch: u64,
    /// Number of the head within its epoch.
    pub seq: u64,
    /// SHA-256 of its bytes, 64 hex digits.
    pub digest: String,
    /// Time of signing, by the signer's clock.
    pub issued: Moment,
    /// When this node first saw it.
    pub seen: Moment,
    /// Whether its catalog arrived and was merged. Until then its changes are unknown.
    pub merged: bool,
    /// Number of heads before it that this machine never saw. What they changed is unknown.
    pub skipped: u64,
    /// Slugs of the first 100 entries that it changed.
    pub changed: Vec<String>,
    /// Number of entries that it changed.
    pub changed_count: u64,
    /// Those of `changed` that are now withdrawn, other than by a recall.
    pub withdrawn: Vec<String>,
    /// Those of `changed` that are now recalled.
    pub recalled: Vec<String>,
    /// Slugs of the first 100 entries and withdrawals that lost the merge.
    pub lost: Vec<String>,
    /// Number of entries and withdrawals that lost the merge.
    pub lost_count: u64,
}

/// The store on disk.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct StoreStatus {
    /// Version of its tables.
    pub format: u64,
    /// Bytes of its file.
    pub bytes: u64,
    /// Bytes left on the disk.
    pub free_bytes: Option<u64>,
}

/// The time and age of the last backup.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct BackupStatus {
    /// When it was made.
    pub last_at: Option<Moment>,
    /// Seconds since the last backup.
    pub age_s: Option<u64>,
}

/// The severity of a check.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    /// As it should be.
    Ok,
    /// Something needs attention, but the node works.
    Warning,
    /// The node does not do its work.
    Error,
}

/// The result of one health check; [`crate::health::CheckId`] lists them all.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Check {
    /// Its name, such as `no_peers`.
    pub id: String,
    /// How much it weighs.
    pub level: Level,
    /// What was found, in the language that was asked for.
    pub message: String,
    /// What helps: a command or an act, in the same language.
    pub hint: Option<String>,
}

impl Document for StatusData {
    const SCHEMA: &'static str = "kreisnetz.status/1";
}
