//! `kreisnetz.sync/1`: the progress or the result of a sync.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;

/// The progress or the result of a sync.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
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
    /// The ids of the other publishers whose files were saved here.
    pub providers: BTreeSet<String>,
    /// Those of them whose catalog the source has not delivered. It may hold a recall.
    pub withheld: BTreeSet<String>,
}

impl SyncData {
    /// Notes the ids of the publishers whose catalogs have not arrived.
    pub fn set_missing(&mut self, missing: &BTreeSet<String>) {
        self.missing = missing.len() as u64;
        self.withheld = missing & &self.providers;
    }
}

impl Document for SyncData {
    const SCHEMA: &'static str = "kreisnetz.sync/1";
}
