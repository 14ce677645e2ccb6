//! Other solutions, as they are listed beside an entry.

use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::UntrustedText;

/// An asset or a service, with its users.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownSolution {
    /// `county/slug` of the entry.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    pub title: UntrustedText,
    /// The publisher. For a mirror that is not contested, the vendor.
    pub maker: Option<UntrustedText>,
    /// Names of the counties that use the solution.
    pub used_by: Vec<UntrustedText>,
    /// Whether its publisher has recalled the current version.
    pub recalled: bool,
}

/// A task of an entry, and what else there is for it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskInfo {
    pub id: String,
    /// The other solutions, the most widely used first. Empty for a catch-all task.
    pub solutions: Vec<KnownSolution>,
    /// Names of the other counties whose strategy plans the task.
    pub planned_by: Vec<UntrustedText>,
}
