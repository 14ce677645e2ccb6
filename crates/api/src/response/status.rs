//! `kreisnetz.status/1`: the state of a node.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, Publisher};

/// The state of a node.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct StatusData {
    pub state: NodeState,
    /// Version of the program.
    pub version: String,
    /// Source revision, if known.
    pub revision: Option<String>,
    /// Seconds since startup; `null` if the node is not running.
    pub uptime_s: Option<u64>,
    /// The local publisher; `null` for a reader, whose `catalog` and `keys` are empty.
    pub publisher: Option<Publisher>,
    /// `null` for a publisher.
    pub reader: Option<ReaderStatus>,
    pub network: Network,
    pub peers: PeerCounts,
    /// `null` if the node is not running.
    pub traffic: Option<TrafficStatus>,
    /// State of the local publisher's catalog.
    pub catalog: CatalogStatus,
    pub replica: Replica,
    pub members: Members,
    pub inbox: Inbox,
    /// Number of proposals that wait for approval; `null` if their directory is unreadable.
    pub proposals: Option<u64>,
    pub keys: KeysStatus,
    pub store: StoreStatus,
    pub backup: BackupStatus,
    /// Health check results.
    pub checks: Vec<Check>,
}

/// The state of a home without an identity.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ReaderStatus {
    /// Time of the last successful sync; `null` before the first.
    pub synced: Option<Moment>,
}

/// The overall state of a node.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeState {
    /// Running, and all checks pass.
    Ready,
    /// It works, but at least one check warns.
    Degraded,
    /// Stopped, or at least one check reports an error.
    NotReady,
}

/// The network that a node belongs to.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Network {
    /// Id of the network, 64 hex digits.
    pub id: String,
    pub name: String,
    pub charter: CharterStatus,
}

/// The current charter.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterStatus {
    pub version: u64,
    /// 8 groups of 4 digits, to compare by telephone.
    pub check_digits: String,
    /// Number of trustees; 0 until the network is founded.
    pub trustees: u64,
    /// Whether the network needs more trustees. The target is five trustees from three Länder. It
    /// applies once the network has five counties from three Länder.
    pub needs_trustees: bool,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct PeerCounts {
    /// Number of connected nodes.
    pub connected: u64,
    /// Number of nodes in the address book.
    pub known: u64,
}

/// Traffic since startup, excluding packet, keep-alive and encryption overhead.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct TrafficStatus {
    /// Number of requests sent. Each uses its own stream.
    pub requests: u64,
    /// Request and response bytes sent.
    pub stream_sent_bytes: u64,
    /// Request and response bytes received.
    pub stream_received_bytes: u64,
    /// Bytes of gossip messages originated by this node.
    pub gossip_sent_bytes: u64,
    /// Bytes of gossip messages received, excluding duplicates.
    pub gossip_received_bytes: u64,
}

/// State of the local publisher's catalog.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CatalogStatus {
    /// Epoch of the newest head.
    pub epoch: u64,
    /// Sequence number of the newest head; 0 before the first publication.
    pub seq: u64,
    /// Number of live entries.
    pub entries: u64,
    /// When the newest head was signed; `null` before the first.
    pub issued: Option<Moment>,
    /// Number of peers known to have the newest head. Counting restarts with each new head and at
    /// startup. `null` if the node is not running.
    pub held_by: Option<u64>,
}

/// Statistics over all stored catalogs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Replica {
    /// Number of publishers with a verified catalog.
    pub publishers: u64,
    /// Number of live entries in all catalogs.
    pub entries: u64,
    /// Number of these that describe nodes and admission. `sync` and the pages do not count them.
    #[serde(default)]
    pub technical: u64,
    /// Size of all live entries in bytes.
    pub bytes: u64,
    /// Last time the stored catalog versions were compared with a peer's.
    pub reconciled_at: Option<Moment>,
    /// Seconds since `reconciled_at`.
    pub lag_s: Option<u64>,
}

/// Membership statistics, and the vouches for the local publisher.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Members {
    /// Number of members. Members that share an AGS count once.
    pub admitted: u64,
    /// Known publishers with too few vouches.
    pub pending: u64,
    /// Number of AGS claimed by more than one member.
    pub disputed: u64,
    /// Former members that no longer have enough vouches. They may be inactive and unable to ask
    /// for vouches themselves. Omits those whose AGS now belongs to another member.
    pub lapsed: Vec<Publisher>,
    /// Number of members that vouch for the local publisher.
    pub vouches: u64,
    /// Recommended number of vouches; `null` if the local publisher's membership does not depend on
    /// a quorum of vouches.
    pub vouches_advised: Option<u64>,
    /// Members that the local publisher depends on: losing any one of them would end its
    /// membership.
    pub sole_supports: Vec<Publisher>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Inbox {
    /// Number of unread messages; `null` if there is no inbox.
    pub unread: Option<u64>,
}

/// State of the local keys.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KeysStatus {
    /// Check digits of the local identity.
    pub check_digits: String,
    /// Epoch of this machine's signing key; `null` if it has none.
    pub epoch: Option<u64>,
    /// Whether another signing key has taken over the catalog. If so, this machine no longer signs.
    pub moved: bool,
    /// Unacknowledged heads that this machine did not sign.
    pub foreign_heads: ForeignHeads,
}

/// Unacknowledged heads of the local catalog that were signed on another machine.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ForeignHeads {
    /// Number of such heads, including those that are not listed.
    pub count: u64,
    /// The first 16 and the last 16 of these heads, oldest first.
    pub listed: Vec<ForeignHead>,
    /// Number of entries that were overridden in a merge and still have to be saved under
    /// `conflicts/`.
    pub unsaved: u64,
}

/// A head of the local catalog that this machine did not sign.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ForeignHead {
    pub epoch: u64,
    pub seq: u64,
    /// SHA-256 of the head, 64 hex digits.
    pub digest: String,
    /// Time of signing, by the signer's clock.
    pub issued: Moment,
    /// When this node first saw it.
    pub seen: Moment,
    /// Whether this head's catalog has been received and merged. Until then, its changes are
    /// unknown.
    pub merged: bool,
    /// Number of preceding heads that this machine never received. Their changes are unknown.
    pub skipped: u64,
    /// Slugs of the first 100 entries that this head changed.
    pub changed: Vec<String>,
    /// Number of entries that this head changed.
    pub changed_count: u64,
    /// Subset of `changed` that is now withdrawn, excluding recalls.
    pub withdrawn: Vec<String>,
    /// Subset of `changed` that is now recalled.
    pub recalled: Vec<String>,
    /// Slugs of the first 100 entries and withdrawals that were overridden in the merge.
    pub lost: Vec<String>,
    /// Number of entries and withdrawals that were overridden in the merge.
    pub lost_count: u64,
}

/// The store on disk.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct StoreStatus {
    /// Schema version.
    pub format: u64,
    /// Size of the database file.
    pub bytes: u64,
    /// Free disk space.
    pub free_bytes: Option<u64>,
}

/// The time and age of the last backup.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct BackupStatus {
    pub last_at: Option<Moment>,
    /// Seconds since the last backup.
    pub age_s: Option<u64>,
}

/// The severity of a check.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    Ok,
    /// Something needs attention, but the node works.
    Warning,
    /// The node cannot operate.
    Error,
}

/// The result of one health check; [`crate::health::CheckId`] lists them all.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Check {
    /// Check name, such as `no_peers`.
    pub id: String,
    pub level: Level,
    /// The finding, in the requested language.
    pub message: String,
    /// Suggested command or action, in the requested language.
    pub hint: Option<String>,
}

impl StatusData {
    /// Whether a permanent node should be running but is not.
    #[must_use]
    pub fn is_stopped(&self) -> bool {
        let id = crate::health::CheckId::Stopped.as_str();
        (self.checks.iter()).any(|check| check.id == id && check.level != Level::Ok)
    }
}

impl Document for StatusData {
    const SCHEMA: &'static str = "kreisnetz.status/1";
}
