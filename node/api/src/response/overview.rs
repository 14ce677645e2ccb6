//! `kreisnetz.overview/1`: the network at a glance.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{InboxItem, Moment, Publisher};

/// An overview of the network: its members, how current the local data is, and news for this
/// county.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct OverviewData {
    /// This node's publisher; `null` on a read-only node.
    pub own: Option<Publisher>,
    /// Publishers included in searches, including the local one, sorted by slug.
    pub members: Vec<Publisher>,
    /// Number of member catalogs stored.
    pub catalogs: u64,
    /// Number of catalogs expected, one for each member.
    pub expected_catalogs: u64,
    /// Whether catalogs are missing because the node has just started or has not connected to a
    /// peer yet.
    pub is_starting: bool,
    /// Time of the last sync with a peer. If the node has not synced since startup, the time of the
    /// newest remote catalog is used instead.
    pub compared_at: Option<Moment>,
    /// Pending decisions and the messages of the last 90 days, most urgent first. Messages that
    /// were already read are included.
    pub news: Vec<InboxItem>,
    /// Whether this node has a publisher, and no member has published more than its profile.
    pub needs_first_entry: bool,
    /// Whether the network is named `testnet`, and so holds example data.
    pub is_testnet: bool,
}

impl Document for OverviewData {
    const SCHEMA: &'static str = "kreisnetz.overview/1";
}
