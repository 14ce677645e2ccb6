//! `kreisnetz.adoptions/1`: the entries that this county uses.

use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::{Stage, State};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Costs, Day, InboxItem, Moment, Publisher, UntrustedText};

/// The entries that this county has adopted.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdoptionsData {
    pub items: Vec<AdoptionItem>,
    /// References of the further solutions that this county uses because its services run on them.
    /// Empty if the request has a filter.
    pub through_services: Vec<EntryName>,
}

/// One adopted entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdoptionItem {
    /// `county/slug` of the adopted entry. For a product without a mirror, that of the adoption.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// `county/slug` of the adoption.
    pub adoption_ref: EntryName,
    /// Publisher of the adopted entry.
    pub publisher: Publisher,
    /// Name of the product, or the German title of the adopted entry.
    pub title: UntrustedText,
    /// The vendor of the product, or the name of the entry's publisher.
    pub maker: Option<UntrustedText>,
    /// Ids of the tasks that the adoption names.
    pub tasks: Vec<String>,
    /// Such as `self-hosted`.
    pub operating_model: Option<String>,
    /// Whether the adopted entry is a document. The stage `operation` then means that it is reused.
    pub is_document: bool,
    pub stage: Stage,
    /// Day on which this stage began.
    pub since: Option<Day>,
    /// The version that this county uses, if known. Other counties do not see it.
    pub version: Option<UntrustedText>,
    /// The publisher's current version.
    pub latest_version: Option<UntrustedText>,
    /// Whether the publisher offers a version that differs from the one in use. Always false for a
    /// discontinued entry.
    pub newer: bool,
    pub note: Option<UntrustedText>,
    /// Name of the adopted third-party product, if any.
    pub product: Option<UntrustedText>,
    /// The organisation that operates or supplies the solution.
    pub provider: Option<UntrustedText>,
    pub costs: Costs,
    /// Effort in person-days.
    pub effort_days: Option<u64>,
    /// Bytes of the entry's files that are stored locally.
    pub held_bytes: u64,
    /// Total size of the entry's files.
    pub total_bytes: u64,
    /// Lifecycle state of the adopted entry, or one of these values:
    ///
    /// - `withdrawn`: the entry was withdrawn.
    /// - `not_admitted`: the publisher is no longer a member.
    /// - `blocked`: the charter or the local policy blocks the entry.
    /// - `recalled`: a recall may affect the version in use.
    #[schemars(with = "Option<String>")]
    pub provider_state: Option<ProviderState>,
    /// When the publisher last signed its catalog, if that was more than 30 days ago; otherwise
    /// `null`.
    pub silent_since: Option<Moment>,
    /// Notices that support for the entry is ending or that it has a successor. Includes both read
    /// and unread notices.
    pub notices: Vec<InboxItem>,
}

/// What has become of an adopted entry at its publisher.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ProviderState {
    Withdrawn,
    NotAdmitted,
    Blocked,
    Recalled,
    /// The state that the entry itself names.
    #[serde(untagged)]
    Published(State),
}

impl ProviderState {
    /// Returns the name used in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Withdrawn => "withdrawn",
            Self::NotAdmitted => "not_admitted",
            Self::Blocked => "blocked",
            Self::Recalled => "recalled",
            Self::Published(state) => state.value(),
        }
    }
}

impl AdoptionItem {
    /// Whether a recall may affect the version in use.
    pub fn is_recalled(&self) -> bool {
        self.provider_state == Some(ProviderState::Recalled)
    }
}

impl Document for AdoptionsData {
    const SCHEMA: &'static str = "kreisnetz.adoptions/1";
}
