//! `kreisnetz.adopters/1`: the counties that use an entry.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{
    AdoptionCost, AdoptionCounts, CostSummary, Day, Experience, Foreign, Publisher, Stated,
};

/// The counts of [`AdoptersData`].
pub type AdopterCounts = AdoptionCounts;

/// The counties that use an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AdoptersData {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// One item a county.
    pub items: Vec<AdopterItem>,
    /// Distinct counties by class; all classes, also those not listed.
    pub counts: AdopterCounts,
    /// What it takes, as those say who use it; `null` where nobody says.
    #[serde(default)]
    pub stated: Option<Stated>,
    /// What it would cost this county.
    #[serde(default)]
    pub costs: CostSummary,
}

/// One county that uses an entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AdopterItem {
    /// The publisher.
    pub publisher: Publisher,
    /// Stage of the adoption, such as `operation`.
    pub stage: String,
    /// Since when at this stage.
    pub since: Option<Day>,
    /// Version in use, as its publisher calls it.
    pub version: Option<Foreign>,
    /// When the operation was last confirmed.
    pub confirmed: Option<Day>,
    /// What it costs this county, as stated; `null` where it says nothing.
    #[serde(default)]
    pub cost: Option<AdoptionCost>,
    /// What it reports.
    #[serde(flatten)]
    pub experience: Experience,
}

impl Document for AdoptersData {
    const SCHEMA: &'static str = "kreisnetz.adopters/1";
}
