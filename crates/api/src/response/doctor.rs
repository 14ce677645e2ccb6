//! `kreisnetz.doctor/1`: connectivity diagnostics.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Check;

/// Results of the outbound connectivity probes, together with any failed health checks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DoctorData {
    /// Version of the program.
    pub version: String,
    /// One check for each route that was probed, followed by the failing checks of `status`. If an
    /// unneeded route is blocked, its check is `ok` and has a hint.
    pub checks: Vec<Check>,
}

impl Document for DoctorData {
    const SCHEMA: &'static str = "kreisnetz.doctor/1";
}
