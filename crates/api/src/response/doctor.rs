//! `kreisnetz.doctor/1`: connectivity diagnostics.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Check;

/// Results of the `doctor` command.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DoctorData {
    /// Version of the program.
    pub version: String,
    /// The results of the connection tests, followed by the failed health checks. A blocked route
    /// is reported as `ok` with a hint if the node does not need it.
    pub checks: Vec<Check>,
}

impl Document for DoctorData {
    const SCHEMA: &'static str = "kreisnetz.doctor/1";
}
