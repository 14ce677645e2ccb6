//! `kreisnetz.proposal/1`: an entry proposed by staff through a web form.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Document;
use crate::{Day, Problem, UntrustedText};

/// Summary of a proposal.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProposalItem {
    /// Identifies the proposal when accepting or discarding it.
    pub slug: String,
    /// Entry kind; `null` if the proposal cannot be parsed.
    pub kind: Option<String>,
    pub title: Option<UntrustedText>,
    /// The login name of its author; empty if unknown.
    pub author: UntrustedText,
    /// Submission day.
    pub proposed: Day,
    /// Day on which the proposal is deleted unless accepted.
    pub expires: Day,
}

/// A proposal that was accepted or discarded.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProposalData {
    #[serde(flatten)]
    pub proposal: ProposalItem,
    /// The submitted values, keyed like a draft. Untrusted.
    pub answers: Map<String, Value>,
    /// Keys that must be filled in before publishing.
    pub open: Vec<String>,
    /// Path of the new draft relative to the home directory; `null` if the proposal was discarded.
    pub path: Option<String>,
    /// Problems in the new draft, including the keys in `open`.
    pub problems: Vec<Problem>,
}

impl Document for ProposalData {
    const SCHEMA: &'static str = "kreisnetz.proposal/1";
}
