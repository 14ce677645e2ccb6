//! `kreisnetz.adopters/1`: the counties that use an entry.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{AdoptionCost, AdoptionCounts, CostSummary, Day, Experience, Publisher, UntrustedText};

/// The counts of [`AdoptersData`].
pub type AdopterCounts = AdoptionCounts;

/// The counties that use an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdoptersData {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// One item per county.
    pub items: Vec<AdopterItem>,
    /// Number of counties in each state of adoption, including those not listed in `items`.
    pub counts: AdopterCounts,
    /// Reported costs.
    #[serde(default)]
    pub costs: CostSummary,
}

/// One county that uses an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdopterItem {
    pub publisher: Publisher,
    /// Stage of the adoption, such as `operation`.
    pub stage: String,
    /// Day on which this stage began.
    pub since: Option<Day>,
    /// The publisher's version string for the version in use.
    pub version: Option<UntrustedText>,
    /// Day on which the county last confirmed that it operates the solution.
    pub confirmed: Option<Day>,
    /// Whether the county may be using a recalled version. If its version is unknown, a recall of
    /// any version counts.
    #[serde(default)]
    pub recalled: bool,
    /// Cost reported by the adopter, if any.
    #[serde(default)]
    pub cost: Option<AdoptionCost>,
    #[serde(flatten)]
    pub experience: Experience,
}

impl Document for AdoptersData {
    const SCHEMA: &'static str = "kreisnetz.adopters/1";
}
