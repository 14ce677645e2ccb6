//! `kreisnetz.migrate/1`: result of a store migration.

use serde::{Deserialize, Serialize};

use super::Document;

/// Result of a store migration. Equal formats mean that there was nothing to do.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct MigrateData {
    /// `null` if the store was damaged and is replaced by its copy.
    pub format_before: Option<u64>,
    pub format_after: u64,
    pub dry_run: bool,
}

impl Document for MigrateData {
    const SCHEMA: &'static str = "kreisnetz.migrate/1";
}
