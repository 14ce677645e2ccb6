//! `kreisnetz.adopters/1`: the counties that use an entry.

use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Adopter;
use crate::{AdoptionCounts, CostSummary};

/// The counties that use an entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdoptersData {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// One item for each county.
    pub items: Vec<Adopter>,
    /// Number of counties in each state of adoption, including those not listed in `items`.
    pub counts: AdoptionCounts,
    /// Reported costs.
    pub costs: CostSummary,
}

impl Document for AdoptersData {
    const SCHEMA: &'static str = "kreisnetz.adopters/1";
}
