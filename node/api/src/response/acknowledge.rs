//! `kreisnetz.acknowledge/1`: foreign heads acknowledged by the operator.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::ForeignHeads;

/// Response to `acknowledge`.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AcknowledgeData {
    pub dry_run: bool,
    /// The catalog versions that were signed by another machine and are now acknowledged.
    pub foreign_heads: ForeignHeads,
}

impl Document for AcknowledgeData {
    const SCHEMA: &'static str = "kreisnetz.acknowledge/1";
}
