//! A change that staff proposed in the browser.

use serde::{Deserialize, Serialize};

use crate::{Day, UntrustedText};

/// A proposal that waits for approval.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProposalItem {
    /// Its page is `/edit/proposals/ID`.
    pub id: String,
    /// Entry kind; `null` for a table.
    pub kind: Option<String>,
    pub title: Option<UntrustedText>,
    /// The login name of its author.
    pub author: UntrustedText,
    /// Submission day.
    pub proposed: Day,
}
