//! How a county can obtain a solution: services, offers and papers to copy.

use kreisnetz_entries::kind::EntryKind;
use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Publisher, UntrustedText};

/// A service, an offer or an entry with files that belongs to the shown entry, or a result of the
/// shown programme.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Related {
    /// `county/slug` of the entry.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    pub kind: EntryKind,
    /// Whether it is software, which then builds on the shown entry.
    pub is_software: bool,
    /// Whether it is listed only because it names the repository of this mirror.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_same_repository: bool,
    /// Whether it is a service that other counties can join.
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
    /// Number of its files.
    pub files: u64,
}
