//! Recalls, as shown with an entry and in the inbox.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Day, UntrustedText};

/// A recall: a publisher's warning not to use certain versions of its entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RecallInfo {
    /// The recalled entry, as `county/slug`. For a service, this may be the underlying software
    /// rather than the service itself.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Title of the recalled entry, unless it has been withdrawn.
    pub title: Option<UntrustedText>,
    /// Name of the publisher that signed the recall.
    pub by: UntrustedText,
    pub day: Day,
    /// The recalled versions or version ranges. An empty list means all versions.
    pub versions: Vec<UntrustedText>,
    /// The reason for the recall; `null` if the publisher gave no explanation.
    pub reason: Option<UntrustedText>,
    /// The statement that lifted the recall; `null` while the recall is in force.
    pub all_clear: Option<AllClear>,
}

/// The statement that lifts a recall.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AllClear {
    pub day: Day,
    pub text: UntrustedText,
}
