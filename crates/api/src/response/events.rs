//! `kreisnetz.events/1`: changes in the catalogs, as `watch` shows them.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{InboxItem, Moment, Publisher, UntrustedText};

/// Changes of entries, in the order in which this node stored them.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct EventsData {
    /// The changes, oldest first.
    pub items: Vec<EventItem>,
    /// All unread notices about adopted entries, regardless of the cursor.
    #[serde(default)]
    pub notices: Vec<EventItem>,
    /// Cursor for the next request.
    pub next: u64,
}

/// One change of one entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct EventItem {
    pub event: EventKind,
    /// Number of the change in this node's log.
    pub number: u64,
    /// Time at which the publisher signed the change.
    pub signed_at: Moment,
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    pub kind: String,
    pub publisher: Publisher,
    /// Title of the entry; `null` if the entry has since been replaced or withdrawn.
    pub title: Option<UntrustedText>,
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// `county/slug` of the entries that an adoption or evaluation refers to.
    pub about: Vec<String>,
    /// State of the entry, or stage of an adoption.
    pub state: Option<String>,
    /// Reason for a withdrawal.
    pub reason: Option<String>,
    /// The inbox message, if this event is a `notice`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<InboxItem>,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    /// The entry is new to this node.
    EntryAdded,
    EntryChanged,
    EntryWithdrawn,
    /// A county declared or changed an adoption.
    Adoption,
    /// An evaluation was published or changed.
    Evaluation,
    /// An adopted entry is losing its support, or has a new publisher.
    Notice,
}

impl EventKind {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::EntryAdded => "entry_added",
            Self::EntryChanged => "entry_changed",
            Self::EntryWithdrawn => "entry_withdrawn",
            Self::Adoption => "adoption",
            Self::Evaluation => "evaluation",
            Self::Notice => "notice",
        }
    }
}

impl Document for EventsData {
    const SCHEMA: &'static str = "kreisnetz.events/1";
}
