//! `kreisnetz.inbox/1`: messages that concern this county.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Foreign, Moment, Problem, Publisher};

/// Messages that concern this county, the most urgent first.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct InboxData {
    /// Messages that nobody has read, and recalls as long as they concern this county.
    pub items: Vec<InboxItem>,
    /// How many of them nobody has read.
    pub unread: u64,
    /// How many were read and are not listed.
    pub read: u64,
}

/// A message, with the entry that it is about.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct InboxItem {
    /// What `inbox read` takes; it stays the same as long as nothing new happens.
    pub id: String,
    /// The kind of message.
    pub what: InboxKind,
    /// `county/slug` of the entry in which it happened.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `county/slug` of the own entry or adoption that it concerns.
    pub about: Option<String>,
    /// Whose entry it is.
    pub publisher: Option<Publisher>,
    /// Time of the event. A block has no date, so it is the start of the current day.
    pub at: Moment,
    /// Title of the entry.
    pub title: Option<Foreign>,
    /// The version that this county adopted.
    pub version_before: Option<Foreign>,
    /// The version that its publisher offers now.
    pub version_after: Option<Foreign>,
    /// Stage of an adoption.
    pub stage: Option<String>,
    /// The reason of a withdrawal, the rule that an own entry breaks, the last day of maintenance,
    /// the day of a silent publisher's last head, the reference of the entry that is continued, or
    /// the source of a block: `charter` or `policy`.
    pub reason: Option<String>,
    /// Mailboxes of the other counties that use an entry which is losing its support.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_users: Vec<Foreign>,
    /// The rules that an own entry breaks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
    /// Whether somebody read it.
    pub read: bool,
    /// The command that leads on.
    pub next: String,
}

/// The kinds of messages, the most urgent first.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum InboxKind {
    /// What this county uses was recalled.
    Recall,
    /// The charter or the local policy blocks an adopted entry or its publisher.
    Blocked,
    /// Files that were fetched or adopted here, and that their publisher has not named since it
    /// recovered.
    FilesUnconfirmed,
    /// An own entry breaks a rule, so that no node searches it.
    Refused,
    /// What this county uses was withdrawn for another reason.
    Withdrawn,
    /// An adopted entry was discontinued.
    Discontinued,
    /// The publisher of an adopted entry is no member any more, and nobody has taken the entry over.
    Unavailable,
    /// The maintenance of an adopted entry has ended.
    MaintenanceEnded,
    /// The maintenance of an adopted entry ends within 180 days.
    MaintenanceEnding,
    /// The publisher of an adopted entry has signed nothing for 30 days.
    PublisherSilent,
    /// A successor county continues an adopted entry.
    Continued,
    /// The county that publishes an adopted entry has a new identity.
    NewIdentity,
    /// An operation has to be confirmed, or counts as unconfirmed.
    ConfirmDue,
    /// There is another version of what this county adopted.
    NewVersion,
    /// An adopted entry was changed, and its version is the same.
    Revised,
    /// Somebody offers what this county looks for, looks for what it offers, or took its offer.
    Support,
    /// Somebody adopted an own entry, or went on with it.
    Adoption,
    /// Findings about an own entry, or one that this county adopted.
    Evaluation,
    /// A test of an own entry, or of one that this county adopted.
    Pilot,
    /// What users say of an own entry.
    Feedback,
    /// A reply to an own evaluation or feedback.
    Reply,
}

impl InboxKind {
    /// Says whether the county has to do something about it.
    #[must_use]
    pub fn needs_decision(self) -> bool {
        self <= Self::NewVersion
    }

    /// Whether the message warns that nobody may support an adopted entry any more.
    #[must_use]
    pub fn is_loss_of_support(self) -> bool {
        self == Self::Blocked || (Self::Discontinued..=Self::PublisherSilent).contains(&self)
    }

    /// Returns the name that JSON has.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Recall => "recall",
            Self::Blocked => "blocked",
            Self::FilesUnconfirmed => "files_unconfirmed",
            Self::Refused => "refused",
            Self::Withdrawn => "withdrawn",
            Self::Discontinued => "discontinued",
            Self::Unavailable => "unavailable",
            Self::MaintenanceEnded => "maintenance_ended",
            Self::MaintenanceEnding => "maintenance_ending",
            Self::PublisherSilent => "publisher_silent",
            Self::Continued => "continued",
            Self::NewIdentity => "new_identity",
            Self::Revised => "revised",
            Self::ConfirmDue => "confirm_due",
            Self::NewVersion => "new_version",
            Self::Support => "support",
            Self::Adoption => "adoption",
            Self::Evaluation => "evaluation",
            Self::Pilot => "pilot",
            Self::Feedback => "feedback",
            Self::Reply => "reply",
        }
    }
}

impl Document for InboxData {
    const SCHEMA: &'static str = "kreisnetz.inbox/1";
}
