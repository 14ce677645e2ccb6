//! `kreisnetz.sync/1`: the progress or the result of a sync.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;

/// The progress or the result of a sync.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct SyncData {
    /// Number of peers with which this node has compared catalogs.
    pub peers: u64,
    /// Number of members' catalogs stored.
    pub catalogs: u64,
    /// Number of entries, as a list without filters shows them.
    pub entries: u64,
    /// Number of catalogs that this sync has added or changed.
    pub updated: u64,
    /// Number of catalogs that peers have announced but not delivered yet.
    pub missing: u64,
}

impl Document for SyncData {
    const SCHEMA: &'static str = "kreisnetz.sync/1";
}
