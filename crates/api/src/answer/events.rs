//! `kreisnetz.events/1`: changes in the catalogs, as `watch` shows them.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Foreign, InboxItem, Moment, Publisher};

/// Changes of entries, in the order in which this node stored them.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct EventsData {
    /// The changes, the oldest first.
    pub items: Vec<EventItem>,
    /// The unread notices about adopted entries. Time alone can cause them, so they are not in the
    /// log of changes, and every response repeats them.
    #[serde(default)]
    pub notices: Vec<EventItem>,
    /// Number of the last change that was looked at: where to go on from.
    pub next: u64,
}

/// One change of one entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct EventItem {
    /// What happened, of the interface's list.
    pub event: EventKind,
    /// Number of the change in this node's log.
    pub number: u64,
    /// When its publisher signed it.
    pub signed_at: Moment,
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The kind of entry.
    pub kind: String,
    /// Publisher of the entry.
    pub publisher: Publisher,
    /// The title. Like `version` and `state`, it is `null` once the entry was replaced or withdrawn.
    pub title: Option<Foreign>,
    /// What its publisher calls the version.
    pub version: Option<Foreign>,
    /// `county/slug` of what an adoption or a judgement is about.
    pub about: Vec<String>,
    /// State of the entry, or stage of an adoption.
    pub state: Option<String>,
    /// Why it was withdrawn.
    pub reason: Option<String>,
    /// The message of a `notice`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<InboxItem>,
}

/// The kinds of changes.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum EventKind {
    /// The entry is new to this node.
    EntryAdded,
    /// It says something else.
    EntryChanged,
    /// It was taken back.
    EntryWithdrawn,
    /// A county declared or changed an adoption.
    Adoption,
    /// An evaluation was published or changed.
    Evaluation,
    /// An adopted entry is losing its support, or has a new publisher.
    Notice,
}

impl EventKind {
    /// Returns the name that JSON has.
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
