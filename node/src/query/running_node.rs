//! Data that only a running node has: its connections, its peers and its downloads.

use std::fmt;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::Part;
use kreisnetz_api::{File, PeerItem, TrafficStatus, Unreached};
use kreisnetz_catalog::Position;
use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_protocol::ClockDifference;

use crate::assets::NamedAsset;
use crate::home::Space;

/// Data that only a running node has.
///
/// The methods block until the network has answered, and fail while the node is stopping.
#[allow(clippy::missing_errors_doc)]
pub trait RunningNode: fmt::Debug + Sync {
    /// Returns how the node and its connections are.
    fn status(&self) -> Result<NetworkView, Failure>;
    /// Returns the nodes that it knows.
    fn peers(&self) -> Result<Vec<PeerItem>, Failure>;
    /// Returns which heads of a publisher came since the start, and when.
    fn heard(&self, publisher: PublisherId) -> Result<Vec<(Position, Duration)>, Failure>;
    /// Returns the files of an asset, with how much of each is here.
    fn files(&self, asset: NamedAsset) -> Result<Vec<File>, Failure>;
}

/// The state of a running node and its connections.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct NetworkView {
    /// Seconds since its start.
    pub uptime_seconds: u64,
    /// Number of connected nodes.
    pub connected: u64,
    /// Those of `connected` that belong to other members.
    pub connected_members: u64,
    /// Nodes in the address book.
    pub known: u64,
    /// Seconds since there were last as many members' nodes as the settings want; 0 while there are.
    pub lonely_seconds: u64,
    /// Why others were not reached, the last tries first.
    pub unreached: Vec<Unreached>,
    /// Host and port of the proxy between this node and the others, where there is one.
    pub proxy: Option<String>,
    /// Catalogs and charters that need a newer version of the program.
    pub left_out: usize,
    /// Connected nodes of other members that hold the newest own head, where they were asked.
    pub held_by: Option<u64>,
    /// Last time the frontier was compared with a peer.
    pub reconciled_at: Option<Timestamp>,
    /// How far the own clock is from those of other members.
    pub clock: Option<ClockDifference>,
    /// What went over the wire.
    pub traffic: TrafficStatus,
    /// Parts that do not work at the moment, besides the index.
    pub failed: Vec<Part>,
    /// Files that the next start needs and will not find.
    pub lost_files: Vec<String>,
    /// Whether bytes that should have been destroyed are still in the store's file.
    pub is_erasure_overdue: bool,
    /// How much room there is on the disk.
    pub space: Space,
    /// Settings that are not in force yet; nothing where the files hold something that is not
    /// accepted.
    pub changed_settings: Option<ChangedSettings>,
}

/// Settings whose value in the files differs from the one that the running node uses.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct ChangedSettings {
    /// Those that it takes over when it reads them again.
    pub to_reload: Vec<&'static str>,
    /// Those that its next start takes over.
    pub to_restart: Vec<&'static str>,
}
