//! `kreisnetz.doctor/1`: connectivity diagnostics.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Check;

/// Results of the outbound connectivity probes, together with any failed health checks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DoctorData {
    /// Version of the program.
    pub version: String,
    /// One check per probed route, followed by the failing checks of `status`. A route that is
    /// blocked but not needed is `ok` with a hint.
    pub checks: Vec<Check>,
}

impl Document for DoctorData {
    const SCHEMA: &'static str = "kreisnetz.doctor/1";
}
