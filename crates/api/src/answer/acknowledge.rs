//! `kreisnetz.acknowledge/1`: the foreign heads that a person has acknowledged.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::ForeignHeads;

/// The answer of `acknowledge`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AcknowledgeData {
    /// Whether the alarm was left as it is.
    pub dry_run: bool,
    /// The heads that were acknowledged, or would be.
    pub foreign_heads: ForeignHeads,
}

impl Document for AcknowledgeData {
    const SCHEMA: &'static str = "kreisnetz.acknowledge/1";
}
