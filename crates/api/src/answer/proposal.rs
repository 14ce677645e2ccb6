//! `kreisnetz.proposal/1`: an entry that staff proposed by form.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Document;
use crate::{Day, Foreign, Problem};

/// A proposal as it is listed.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProposalItem {
    /// The name by which it is taken or discarded.
    pub slug: String,
    /// Its kind; `null` if it cannot be read.
    pub kind: Option<String>,
    /// Title of the entry.
    pub title: Option<Foreign>,
    /// The login name of its author; empty if unknown.
    pub author: Foreign,
    /// The day on which it was sent.
    pub proposed: Day,
    /// The day on which it is deleted unless somebody takes it.
    pub expires: Day,
}

/// A proposal that was taken or discarded.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProposalData {
    /// The proposal as in lists.
    #[serde(flatten)]
    pub proposal: ProposalItem,
    /// What it says, by the keys of a draft. The texts are not to be trusted.
    pub answers: Map<String, Value>,
    /// Keys that a person has to fill in before it can be published.
    pub open: Vec<String>,
    /// The file of the new draft, relative to the home; `null` if the proposal was discarded.
    pub path: Option<String>,
    /// The problems of that draft, those of the open keys included.
    pub problems: Vec<Problem>,
}

impl Document for ProposalData {
    const SCHEMA: &'static str = "kreisnetz.proposal/1";
}
