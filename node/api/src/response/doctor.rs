//! `kreisnetz.doctor/1`: connectivity diagnostics.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Check;

/// Results of the `doctor` command.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DoctorData {
    /// Version of the program.
    pub version: String,
    /// The results of the connection tests, followed by the failed health checks. If a route is
    /// blocked but the node does not need it, it is reported as `ok` with a hint.
    pub checks: Vec<Check>,
}

impl Document for DoctorData {
    const SCHEMA: &'static str = "kreisnetz.doctor/1";
}
