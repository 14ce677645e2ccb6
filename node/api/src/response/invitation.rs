//! `kreisnetz.invitation/1` and `kreisnetz.connect/1`: an invitation, and the result of using one.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;

/// An invitation to read the network's catalogs. It contains no secret.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct InvitationData {
    /// The argument for `kreisnetz connect`.
    pub invitation: String,
    /// Name of the network.
    pub network: String,
    /// Check digits of the charter.
    pub check_digits: String,
}

impl Document for InvitationData {
    const SCHEMA: &'static str = "kreisnetz.invitation/1";
}

/// Result of `connect`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConnectData {
    pub dry_run: bool,
    /// Name of the network.
    pub network: String,
    /// Check digits of the charter.
    pub check_digits: String,
    /// Number of stored or imported catalogs.
    pub catalogs: u64,
    /// Number of live entries in the stored or imported catalogs.
    pub entries: u64,
    /// IP address ranges that were added to the `network.private_ranges` setting.
    pub private_ranges: Vec<String>,
}

impl Document for ConnectData {
    const SCHEMA: &'static str = "kreisnetz.connect/1";
}
