//! `kreisnetz.version/1`: the version of the program and of its formats.

use kreisnetz_entries::county;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::endpoint::VERSION;

/// The version of the program and of its formats.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VersionData {
    /// Version of the program.
    pub version: String,
    /// Source revision, if known.
    pub revision: Option<String>,
    /// Target architecture and operating system.
    pub target: String,
    /// Version of the signed formats.
    pub format: u64,
    /// Date of the built-in list of counties: either a full date or just a year.
    pub counties: String,
    /// SPDX identifier of the program's licence.
    pub licence: String,
}

impl Document for VersionData {
    const SCHEMA: &'static str = "kreisnetz.version/1";
}

/// Version of the signed formats that this program writes.
const FORMAT: u64 = 2;

impl VersionData {
    /// Returns the version information of this build.
    pub fn current() -> Self {
        Self {
            version: VERSION.to_owned(),
            revision: option_env!("KREISNETZ_REVISION").map(str::to_owned),
            target: format!("{}-{}", std::env::consts::ARCH, std::env::consts::OS),
            format: FORMAT,
            counties: county::list_date().to_owned(),
            licence: env!("CARGO_PKG_LICENSE").to_owned(),
        }
    }
}
