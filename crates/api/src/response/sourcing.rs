//! How a county can obtain a solution: contracts, services, offers and papers to copy.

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

/// A service, an offer or an entry with files that belongs to the shown entry, or a result of the
/// shown programme.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Related {
    /// `county/slug` of the entry.
    #[serde(rename = "ref")]
    pub reference: String,
    pub kind: String,
    /// Whether it is software, which then builds on the shown entry.
    #[serde(default)]
    pub is_software: bool,
    /// Whether it is a service that other counties can join.
    #[serde(default)]
    pub is_joinable: bool,
    pub title: UntrustedText,
    pub summary: Option<UntrustedText>,
    pub publisher: Publisher,
    /// The types of document among its files: any of `impact-assessment`, `tender`, `contract` and
    /// `accessibility-report`.
    pub roles: Vec<String>,
    /// The licence under which the files may be copied.
    pub licence: Option<UntrustedText>,
    /// The form of an offer, such as `operation`.
    pub form: Option<String>,
    /// Whether an offer is paid; `null` if it does not say.
    pub paid: Option<bool>,
    /// The text of an answer, in Markdown.
    pub text: Option<UntrustedText>,
}
