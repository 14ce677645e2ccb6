//! `kreisnetz.web/1`: addresses of the staff web interface.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;

/// Addresses of the staff web interface.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct WebData {
    /// URL for a browser on the node's machine; `null` if the web port is disabled.
    pub url: Option<String>,
    /// Socket path for the county's web server, if configured.
    pub socket: Option<String>,
}

impl Document for WebData {
    const SCHEMA: &'static str = "kreisnetz.web/1";
}
