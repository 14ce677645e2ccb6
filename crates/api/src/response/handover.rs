//! `kreisnetz.handover/1`: which members hold this publisher's catalog and files.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;

/// Progress of handing the own catalog and its files over to other members.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HandoverData {
    /// Sequence number of the own head; 0 before the first publication.
    pub seq: u64,
    /// Other nodes store only the catalogs of members.
    pub is_member: bool,
    /// Number of connected peers.
    pub connected: u64,
    /// Members whose nodes have confirmed the head.
    pub held_by: Vec<Publisher>,
    /// The own assets of which no other copy was known.
    pub assets: Vec<HandoverAsset>,
}

/// Progress of handing over the files of one asset.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HandoverAsset {
    pub slug: String,
    pub total_bytes: u64,
    /// The most bytes that any one member has reported to store.
    pub sent_bytes: u64,
    /// Members that list all files and have returned a verified piece.
    pub held_by: Vec<Publisher>,
    /// Number of connected stewards that lack the files.
    pub waiting: u64,
}

impl Document for HandoverData {
    const SCHEMA: &'static str = "kreisnetz.handover/1";
}
