//! `kreisnetz.migrate/1`: result of a store migration.

use serde::{Deserialize, Serialize};

use super::Document;

/// Result of a store migration.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct MigrateData {
    /// Format version before the migration; `null` if the store was damaged and had to be restored
    /// from its copy.
    pub format_before: Option<u64>,
    pub format_after: u64,
    pub dry_run: bool,
}

impl Document for MigrateData {
    const SCHEMA: &'static str = "kreisnetz.migrate/1";
}
