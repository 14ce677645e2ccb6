//! `kreisnetz.overview/1`: the network at a glance.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{InboxItem, Moment, Publisher};

/// Who takes part, how current the data are, and what is new for this county.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct OverviewData {
    /// This node's publisher.
    pub own: Publisher,
    /// The publishers whose catalogs are searched, the own one included, by slug.
    pub members: Vec<Publisher>,
    /// Number of their catalogs that are held.
    pub catalogs: u64,
    /// Number of members, including founders of whom nothing has arrived.
    pub expected_catalogs: u64,
    /// Whether catalogs are missing because the node has only just started, or has met nobody yet.
    pub is_starting: bool,
    /// Number of entries that are held.
    pub entries: u64,
    /// The last comparison with another node. Before the first one since the start, the time of
    /// the newest catalog of another publisher.
    pub compared_at: Option<Moment>,
    /// Open decisions and the other messages of the last 90 days, read or not, the most urgent first.
    pub news: Vec<InboxItem>,
}

impl Document for OverviewData {
    const SCHEMA: &'static str = "kreisnetz.overview/1";
}
