//! `kreisnetz.handover/1`: which members hold this publisher's catalog and files.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;

/// Progress of copying the local catalog and its files to other members.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HandoverData {
    /// Sequence number of the local catalog; 0 before the first publication, and while the network has
    /// no other member.
    pub seq: u64,
    /// Whether the local publisher is a member of the network.
    pub is_member: bool,
    /// Number of connected peers.
    pub connected: u64,
    /// Members whose nodes have confirmed that they store the current local catalog.
    pub held_by: Vec<Publisher>,
    /// Handover progress for each local asset that had no confirmed copy on another node.
    pub assets: Vec<HandoverAsset>,
}

/// Progress of handing over the files of one asset.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HandoverAsset {
    pub slug: String,
    pub total_bytes: u64,
    /// Upload progress in bytes: the largest amount that any one member reports having stored.
    pub sent_bytes: u64,
    /// Members that claim to store all files and have sent a sample as evidence.
    pub held_by: Vec<Publisher>,
    /// Number of connected storage nodes that still lack the files.
    pub waiting: u64,
}

impl Document for HandoverData {
    const SCHEMA: &'static str = "kreisnetz.handover/1";
}
