//! `kreisnetz.reach/1`: inbound reachability of this node.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::UnreachablePeer;

/// Reachability of this node's addresses, as reported by peers.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ReachData {
    /// Number of peers that were asked and responded.
    pub asked: u64,
    /// Addresses that at least one peer reached.
    pub reached: Vec<String>,
    /// Published addresses that no peer reached.
    pub unreached: Vec<UnreachablePeer>,
    /// Addresses that no peer could test, for example because no peer has IPv6.
    pub untested: Vec<UnreachablePeer>,
}

impl Document for ReachData {
    const SCHEMA: &'static str = "kreisnetz.reach/1";
}
