//! How a county can obtain a solution: contracts, offers to operate it, and papers to copy.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Day, Publisher, UntrustedText};

/// How an adopter obtained a solution.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(default)]
pub struct Contract {
    /// The organisation that operates or supplies the solution.
    pub provider: Option<UntrustedText>,
    /// Procurement procedure, such as `framework-contract`.
    pub procurement: Option<String>,
    /// Last day of the contract.
    pub contract_until: Option<Day>,
}

/// Offers and documents from members that help a county to obtain a solution.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(default)]
pub struct Sourcing {
    /// Open offers to operate the solution for others, one per county.
    pub operators_list: Vec<OperationOffer>,
    /// Assets with documents about the solution, such as tenders. At most four per county.
    pub papers_list: Vec<PaperSource>,
}

/// A county's offer to operate a solution for other counties.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct OperationOffer {
    /// `county/slug` of the offer.
    #[serde(rename = "ref")]
    pub reference: String,
    pub publisher: Publisher,
    /// What the offer costs: `free`, `expenses` or `paid`.
    pub cost: Option<String>,
    /// Codes of the federal states in which the offer is available. An empty list means all states.
    pub laender: Vec<String>,
    /// Last day on which the offer is valid.
    pub until: Option<Day>,
}

/// An asset with documents that help a county buy or roll out a solution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PaperSource {
    /// `county/slug` of the asset.
    #[serde(rename = "ref")]
    pub reference: String,
    pub title: UntrustedText,
    pub publisher: Publisher,
    /// The types of document in the asset: any of `impact-assessment`, `tender`, `contract` and
    /// `accessibility-report`. Empty for other material, such as a guide.
    pub roles: Vec<String>,
    /// The licence under which the files may be copied.
    pub licence: Option<UntrustedText>,
}
