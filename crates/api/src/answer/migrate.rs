//! `kreisnetz.migrate/1`: how the format of the store changed.

use serde::{Deserialize, Serialize};

use super::Document;

/// How the format of the store changed. Equal formats mean that there was nothing to do.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct MigrateData {
    /// The format that was found; `null` for a damaged store that its copy replaces.
    pub format_before: Option<u64>,
    /// The format afterwards.
    pub format_after: u64,
    /// Whether the change was only planned.
    pub dry_run: bool,
}

impl Document for MigrateData {
    const SCHEMA: &'static str = "kreisnetz.migrate/1";
}
