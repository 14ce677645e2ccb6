//! A change that staff proposed in the browser.

use serde::{Deserialize, Serialize};

use crate::{Day, UntrustedText};

/// A proposed change that waits for approval.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProposalItem {
    /// Id of the proposal.
    pub id: String,
    /// Kind of the proposed entry; `null` if the proposal concerns no single entry.
    pub kind: Option<String>,
    pub title: Option<UntrustedText>,
    /// Login name of the proposal's author.
    pub author: UntrustedText,
    /// Submission day.
    pub proposed: Day,
}
