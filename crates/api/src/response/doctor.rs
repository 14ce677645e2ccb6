//! `kreisnetz.doctor/1`: connectivity diagnostics.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Check;

/// Results of the outbound connectivity probes, together with any failed health checks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DoctorData {
    /// Version of the program.
    pub version: String,
    /// One check for each network route that was probed, followed by the failed health checks. A
    /// blocked route that the node does not need is reported as `ok`, with a hint.
    pub checks: Vec<Check>,
}

impl Document for DoctorData {
    const SCHEMA: &'static str = "kreisnetz.doctor/1";
}
