//! Recalls, as shown with an entry and in the inbox.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Day, UntrustedText};

/// A publisher's warning against versions of its entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RecallInfo {
    /// `county/slug` of the recalled entry. For a service, this may be the software that it runs.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Title of the recalled entry, unless it has been withdrawn.
    pub title: Option<UntrustedText>,
    /// Name of the publisher that signed the recall.
    pub by: UntrustedText,
    pub day: Day,
    /// The affected versions; empty for all. A name may be a series or a range.
    pub versions: Vec<UntrustedText>,
    /// `null` if the entry was withdrawn as recalled without an explanation.
    pub reason: Option<UntrustedText>,
    /// `null` while the recall is in force.
    pub all_clear: Option<AllClear>,
    /// Whether it concerns another entry that claims to be the same product. Nothing proves that
    /// its publisher speaks for the maker.
    #[serde(default)]
    pub unverified: bool,
}

/// The statement that lifts a recall.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AllClear {
    pub day: Day,
    pub text: UntrustedText,
}
