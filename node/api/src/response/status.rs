//! `kreisnetz.status/1`: the state of a node.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::health::{CheckId, CheckName};
use crate::i18n::Message;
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
    /// The local publisher; `null` on a read-only node.
    pub publisher: Option<Publisher>,
    /// State of a read-only node; `null` if the node has a publisher.
    pub reader: Option<ReaderStatus>,
    pub network: Network,
    pub peers: PeerCounts,
    /// Network traffic since startup; `null` if the node is not running.
    pub traffic: Option<TrafficStatus>,
    /// State of the local publisher's catalog.
    pub catalog: CatalogStatus,
    pub replica: Replica,
    pub members: Members,
    pub files: KeptFiles,
    pub inbox: Inbox,
    /// Number of proposals that wait for approval; `null` if their directory is unreadable.
    pub proposals: Option<u64>,
    pub keys: KeysStatus,
    pub store: StoreStatus,
    pub backup: BackupStatus,
    /// Health check results.
    pub checks: Vec<Check>,
}

/// The state of a read-only node.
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
    /// The node works, but at least one check reports a warning.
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
    /// Check digits of the charter, to compare by telephone.
    pub check_digits: String,
    /// Number of trustees; 0 until the network is founded.
    pub trustees: u64,
    /// The number of trustees that the network should have; `null` if it has enough.
    ///
    /// It is three in place of two counties, or of one once there are three member counties. It is five, from
    /// three federal states, once there are five member counties from three states.
    pub trustees_advised: Option<u64>,
    /// The only county among the trustees. It can admit members alone, and end the membership of
    /// those that only it vouches for.
    pub sole_trustee: Option<Publisher>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct PeerCounts {
    /// Number of connected nodes.
    pub connected: u64,
    /// Number of nodes in the address book.
    pub known: u64,
    /// Whether the network has other members, and none of their nodes is connected.
    pub cut_off: bool,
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
    /// Number of catalogs that were fetched and stored.
    pub pulls: u64,
    /// Number of messages that were rejected as invalid.
    pub rejections: u64,
    /// Number of times that a peer was banned.
    pub bans: u64,
    /// Number of times that a member was refused or disconnected for lack of slots.
    pub turned_away: u64,
}

/// State of the local publisher's catalog.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CatalogStatus {
    /// Epoch of the newest catalog version.
    pub epoch: u64,
    /// Sequence number of the newest catalog version; 0 before the first publication.
    pub seq: u64,
    /// Number of the network's entries that this catalog describes, without mirrors.
    pub entries: u64,
    /// Number of signed records. See [`Replica::records`].
    pub records: u64,
    /// Time at which the catalog was last signed; `null` before the first publication.
    pub issued: Option<Moment>,
    /// Number of peers known to have the newest catalog version; `null` if the node is stopped. The
    /// count restarts with each new version and at startup.
    pub held_by: Option<u64>,
}

/// Statistics over all stored catalogs.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Replica {
    /// The revision of each stored catalog, by the id of its publisher.
    pub revisions: std::collections::BTreeMap<String, CatalogRevision>,
    /// Number of publishers with a verified catalog.
    pub publishers: u64,
    /// Number of entries, as a list without filters shows them. A product counts once.
    pub entries: u64,
    /// Number of signed records, including addresses, vouches, releases and each use of a product.
    pub records: u64,
    /// Size of all live entries in bytes.
    pub bytes: u64,
    /// Time of the last catalog comparison with a peer.
    pub reconciled_at: Option<Moment>,
    /// Seconds since `reconciled_at`.
    pub lag_s: Option<u64>,
}

/// A version of a catalog. The higher epoch is the later one, and then the higher sequence number.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
pub struct CatalogRevision {
    pub epoch: u64,
    pub seq: u64,
}

/// Membership statistics, and the vouches for the local publisher.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Members {
    /// Number of members, counting each AGS once.
    pub admitted: u64,
    /// Number of known publishers that have too few vouches to be members.
    pub pending: u64,
    /// Number of official codes (AGS) that more than one member claims.
    pub disputed: u64,
    /// Former members that no longer have enough vouches.
    pub lapsed: Vec<Publisher>,
    /// Empty if the node is not running.
    pub silent: Vec<SilentMember>,
    /// Number of members that vouch for the local publisher.
    pub vouches: u64,
    /// Recommended number of vouches for the local publisher; `null` if more would not help.
    pub vouches_advised: Option<u64>,
}

/// A member that has neither signed nor been connected for nine days.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SilentMember {
    pub publisher: Publisher,
    /// Its last connection or signature.
    pub last_heard: Moment,
}

/// The file sets that this node keeps. A set is the files of one version of an entry.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KeptFiles {
    /// Number of sets, without retired and hidden ones.
    pub sets: u64,
    /// Number of sets that this node should keep, and that nobody supplies.
    pub no_copy: u64,
    /// Number of sets that are damaged on this disk.
    pub damaged: u64,
    /// Number of sets that were repaired since startup.
    pub repairs: u64,
    /// Ids of the adopted sets. A backup takes them.
    pub adopted: Vec<String>,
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
    /// Epoch of this machine's signing key, if it has one.
    pub epoch: Option<u64>,
    /// Whether another signing key has taken over the catalog. If so, this machine no longer signs.
    pub moved: bool,
    /// Catalog heads that another machine has signed for this county and that the operator has not
    /// acknowledged yet.
    pub foreign_heads: ForeignHeads,
}

/// Heads of this county's catalog that were signed by another machine and have not been
/// acknowledged yet.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ForeignHeads {
    /// Total number of heads that another machine signed.
    pub count: u64,
    /// The first 16 and the last 16 heads, oldest first.
    pub listed: Vec<ForeignHead>,
    /// Number of entries that a merge discarded and that are not yet saved in `conflicts/`.
    pub unsaved: u64,
}

/// A head of the local catalog that another machine signed.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ForeignHead {
    pub epoch: u64,
    pub seq: u64,
    /// SHA-256 of the head, 64 hex digits.
    pub digest: String,
    /// Time of signing, by the signer's clock.
    pub issued: Moment,
    /// Time at which this node first saw the head.
    pub seen: Moment,
    /// Whether this head's changes have been merged into the local catalog.
    pub merged: bool,
    /// Number of heads that this machine missed immediately before this one.
    pub skipped: u64,
    /// Slugs of the first 100 entries that this head changed.
    pub changed: Vec<String>,
    /// Number of entries that this head changed.
    pub changed_count: u64,
    /// Slugs of the changed entries that are now withdrawn.
    pub withdrawn: Vec<String>,
    /// Slugs of the first 100 changes that the merge discarded.
    pub lost: Vec<String>,
    /// Number of changes that the merge discarded. At most 1,000 are counted per alarm, across all
    /// its heads.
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
    /// Worth knowing, but only another county can fix it. The node counts as ready.
    Notice,
    /// Something needs attention, but the node works.
    Warning,
    /// The node cannot operate.
    Error,
}

/// The result of a health check, or of one of `doctor`'s tests.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Check {
    /// Check name, such as `no_peers`.
    #[schemars(with = "String")]
    pub id: CheckName,
    pub level: Level,
    #[serde(flatten)]
    pub message: Message,
    /// Suggested command or action.
    pub hint: Option<Message>,
}

impl Check {
    pub fn passed(id: impl Into<CheckName>, message: Message) -> Self {
        Self {
            id: id.into(),
            level: Level::Ok,
            message,
            hint: None,
        }
    }

    /// Returns a failed health check, with the severity that belongs to `id`.
    pub fn failed(id: CheckId, message: Message, hint: Message) -> Self {
        Self {
            id: id.into(),
            level: id.level(),
            message,
            hint: Some(hint),
        }
    }
}

impl StatusData {
    /// Whether the node is unexpectedly stopped.
    pub fn is_stopped(&self) -> bool {
        self.checks
            .iter()
            .any(|check| check.id == CheckId::Stopped && check.level != Level::Ok)
    }
}

impl Document for StatusData {
    const SCHEMA: &'static str = "kreisnetz.status/1";
}
