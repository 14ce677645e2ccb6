//! Recalls, as shown with an entry and in the inbox, and the warnings that they raise.

use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Day, UntrustedText};

/// A recall: a publisher's warning not to use certain versions of its entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RecallInfo {
    /// The recalled entry, as `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Title of the recalled entry, unless it has been withdrawn.
    pub title: Option<UntrustedText>,
    /// Name of the publisher that signed the recall.
    pub by: UntrustedText,
    pub day: Day,
    /// The recalled versions or version ranges. An empty list means all versions.
    pub versions: Vec<UntrustedText>,
    pub reason: UntrustedText,
    /// The statement that lifted the recall; `null` while the recall is in force.
    pub all_clear: Option<AllClear>,
}

/// The statement that lifts a recall.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AllClear {
    pub day: Day,
    pub text: UntrustedText,
}

/// A warning about releases that this home has saved or uses. Only `resolve` ends it.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Unresolved {
    /// The affected versions; `null` stands for an unknown one.
    pub versions: Vec<Option<UntrustedText>>,
    /// Whether the recall, erasure or block that raised the warning is still known to apply.
    pub is_in_force: bool,
    /// The version on offer, if it is neither recalled nor the subject of a warning.
    #[serde(default)]
    pub unaffected: Option<UntrustedText>,
}

/// The version by which `resolve` selects an unknown release.
pub const UNKNOWN_VERSION: &str = "unknown";

/// The user's answer to a warning.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Resolution {
    /// The release is no longer installed or stored anywhere.
    Gone,
    /// The release stays in use. A further objection warns again.
    Keep,
}

/// A release that this home has saved or uses.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HeldRelease {
    /// The entry, as `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// `null` if the version is unknown.
    pub version: Option<UntrustedText>,
    pub has_warning: bool,
}

impl HeldRelease {
    /// Returns the name by which `resolve` selects this release. It contains foreign text.
    pub fn selector(&self) -> String {
        let version = self.version.as_ref();
        let version = version.map_or(UNKNOWN_VERSION, UntrustedText::as_untrusted);
        format!("{}@{version}", self.reference)
    }
}

/// Response to `resolve`.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ResolveData {
    pub dry_run: bool,
    pub resolution: Resolution,
    /// The releases that the answer applies to, as they were before it.
    pub resolved: Vec<HeldRelease>,
    /// The releases of the entry or the publisher that are recorded now.
    pub recorded: Vec<HeldRelease>,
}

impl crate::Document for ResolveData {
    const SCHEMA: &'static str = "kreisnetz.resolve/1";
}
