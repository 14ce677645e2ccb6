//! `kreisnetz.inbox/1`: messages that concern this county.

use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Digest;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::i18n::{Label, Message, SuggestedCommand, msg};
use crate::{Day, Moment, Problem, Publisher, UntrustedText};

/// Messages that concern this county, the most urgent first.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct InboxData {
    /// Unread messages, and those with an open warning.
    pub items: Vec<InboxItem>,
    /// Number of unread messages.
    pub unread: u64,
    /// Number of messages that are omitted from `items` because they have already been read.
    pub read: u64,
}

/// A message, with the entry that it is about.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct InboxItem {
    /// Id of the message, as accepted by `inbox read`. The id changes when there is a new event on
    /// the same subject, except for `questions`.
    pub id: String,
    pub what: InboxKind,
    /// `county/slug` of the entry that triggered the message.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `county/slug` of the affected local entry or adoption.
    pub about: Option<String>,
    /// Title of that entry.
    pub about_title: Option<UntrustedText>,
    /// Whom to ask about the entry that triggered the message.
    pub contact: Option<crate::ContactInfo>,
    /// Publisher of the entry.
    pub publisher: Option<Publisher>,
    /// Time of the event, or the start of today if the time is unknown.
    pub at: Moment,
    /// Title of the entry.
    pub title: Option<UntrustedText>,
    /// The version that this county adopted.
    pub version_before: Option<UntrustedText>,
    /// The version that the entry's publisher offers now.
    pub version_after: Option<UntrustedText>,
    /// What is new in `version_after`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release_notes: Option<UntrustedText>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recall: Option<crate::RecallInfo>,
    /// The open warning that this event has raised.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unresolved: Option<crate::Unresolved>,
    /// The text of a question or an answer, in Markdown.
    pub text: Option<UntrustedText>,
    /// `county/slug` of the questions that share this message, up to 20 of each county.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub charter: Option<CharterNotice>,
    /// The entry that an adopted one was handed over to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successor: Option<crate::KnownSolution>,
    /// Stage of an adoption.
    pub stage: Option<Stage>,
    /// Reason code of a withdrawal, as its publisher signed it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawal_reason: Option<String>,
    /// The last day of maintenance, or the last day on which a publisher signed before a silence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_day: Option<Day>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked_by: Option<BlockSource>,
    /// Check digits of the identity that asks for a vouch.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub check_digits: Option<String>,
    /// Number of the charter version that the message is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub charter_version: Option<u64>,
    /// Email addresses of the entry's other adopters. Set if the entry is blocked or unavailable,
    /// or if support for it has ended or may end soon.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_users: Vec<UntrustedText>,
    /// Validation errors of a local entry.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
    /// Number of further messages from the same county that are not listed. They appear once the
    /// listed messages have been read.
    #[serde(default)]
    pub more: u64,
    pub read: bool,
    /// Suggested next command.
    pub next: SuggestedCommand,
}

/// What blocks an entry or its publisher.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum BlockSource {
    Charter,
    /// This node's local policy.
    Policy,
}

impl BlockSource {
    /// Returns the name used in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Charter => "charter",
            Self::Policy => "policy",
        }
    }
}

/// A version of the charter, compared with its predecessor.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterNotice {
    pub version: u64,
    pub check_digits: String,
    /// The trustees whose recovery keys signed it.
    pub signed: Vec<crate::CharterParty>,
    pub changes: Vec<crate::CharterChange>,
}

/// The kinds of messages, the most urgent first.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Label, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
#[label(label = "inbox-what-{}", heading = "web-news-label-{}")]
pub enum InboxKind {
    /// A recall may affect the version that this county uses.
    Recall,
    /// The charter or the local policy blocks an adopted entry or its publisher.
    Blocked,
    /// The charter has a new version.
    Charter,
    /// The publisher of an adopted entry has signed again after more than 180 days of silence.
    PublisherReturned,
    /// The files of an adopted entry changed, but its version did not.
    FilesChanged,
    /// A local entry is invalid, so no node indexes it.
    Refused,
    /// An adopted entry was withdrawn for a reason other than a recall.
    Withdrawn,
    /// An adopted entry was discontinued.
    Discontinued,
    /// The publisher of an adopted entry is no longer a member, and the entry has no successor.
    Unavailable,
    /// The maintenance of an adopted entry has ended.
    MaintenanceEnded,
    /// An adopted entry will stop being maintained within 180 days.
    MaintenanceEnding,
    /// The publisher of an adopted entry has signed nothing for 30 days.
    PublisherSilent,
    /// The publisher of an adopted entry has named another entry as its successor.
    HandedOver,
    /// The county behind an adopted entry now publishes under a new identity.
    NewIdentity,
    /// An adopted entry was recalled, but the version that this county uses is not affected.
    RecallOther,
    /// The recall of an entry that this county uses was lifted.
    AllClear,
    /// An adopted entry has a new version.
    NewVersion,

    /// The content of an adopted entry changed without a new version number.
    Revised,

    /// A non-member asks this county to vouch for it. The applicant's name is unverified.
    VouchRequest,
    /// An answer to a request of this county.
    Answer,
    /// A request for a task for which this county uses or plans something.
    Request,
    /// All other open questions of the last 30 days. `title` counts them, `text` names the first few,
    /// and `ref` is the first. There is no `publisher`.
    Questions,
    /// An offer for a task of this county, or about an entry that this county uses.
    Offer,
    /// Another publisher adopted a local entry or updated its adoption.
    Adoption,
    /// Another publisher builds on a local or adopted entry.
    Variant,
    /// A report about a local or adopted entry.
    Report,
}

impl InboxKind {
    /// Whether the message requires action by the county.
    pub fn needs_decision(self) -> bool {
        self <= Self::NewVersion
    }

    /// Whether the message warns that an adopted entry may become unsupported.
    pub fn is_loss_of_support(self) -> bool {
        self == Self::Blocked || (Self::Discontinued..=Self::PublisherSilent).contains(&self)
    }

    /// Returns what a mail asks its reader to do, if anything.
    pub fn to_do(self) -> Option<Message> {
        match self {
            Self::Recall => Some(msg!("mail-to-do-recall")),
            Self::Request => Some(msg!("mail-to-do-request")),
            _ => None,
        }
    }

    pub const fn is_about_charter(self) -> bool {
        matches!(self, Self::Charter)
    }

    /// Returns the name used in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Recall => "recall",
            Self::RecallOther => "recall_other",
            Self::AllClear => "all_clear",
            Self::FilesChanged => "files_changed",
            Self::Blocked => "blocked",
            Self::Charter => "charter",
            Self::PublisherReturned => "publisher_returned",
            Self::Refused => "refused",
            Self::Withdrawn => "withdrawn",
            Self::Discontinued => "discontinued",
            Self::Unavailable => "unavailable",
            Self::MaintenanceEnded => "maintenance_ended",
            Self::MaintenanceEnding => "maintenance_ending",
            Self::PublisherSilent => "publisher_silent",
            Self::HandedOver => "handed_over",
            Self::NewIdentity => "new_identity",
            Self::Revised => "revised",
            Self::NewVersion => "new_version",
            Self::VouchRequest => "vouch_request",
            Self::Adoption => "adoption",
            Self::Answer => "answer",
            Self::Request => "request",
            Self::Questions => "questions",
            Self::Offer => "offer",
            Self::Variant => "variant",
            Self::Report => "report",
        }
    }
}

impl Document for InboxData {
    const SCHEMA: &'static str = "kreisnetz.inbox/1";
}

impl InboxItem {
    /// Returns the ids under which the message is remembered as read or as mailed.
    ///
    /// Each of the `questions` has its own. So their message is news again when one is added, but not
    /// when one is closed or grows old.
    pub fn event_ids(&self) -> Vec<String> {
        if self.questions.is_empty() {
            return vec![self.id.clone()];
        }
        self.questions
            .iter()
            .map(|reference| Digest::of(reference.as_bytes()).to_string())
            .collect()
    }
}
