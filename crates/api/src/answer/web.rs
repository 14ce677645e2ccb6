//! `kreisnetz.web/1`: where the pages for the staff are served.

use serde::{Deserialize, Serialize};

use super::Document;

/// Where the pages for the staff are served.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct WebData {
    /// The address for a browser on the node's machine, if the port is switched on.
    pub url: Option<String>,
    /// The path of the socket for the county's web server, if one is set.
    pub socket: Option<String>,
}

impl Document for WebData {
    const SCHEMA: &'static str = "kreisnetz.web/1";
}
