//! `kreisnetz.inbox/1`: messages that concern this county.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, Problem, Publisher, UntrustedText};

/// Messages that concern this county, the most urgent first.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct InboxData {
    /// Unread messages, and recalls that still affect this county.
    pub items: Vec<InboxItem>,
    /// Number of unread messages.
    pub unread: u64,
    /// Number of read messages omitted from `items`.
    pub read: u64,
}

/// A message, with the entry that it is about.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct InboxItem {
    /// Id of the message, as accepted by `inbox read`. The id changes when there is a new event on
    /// the same subject.
    pub id: String,
    pub what: InboxKind,
    /// `county/slug` of the entry that triggered the message.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `county/slug` of the affected local entry or adoption.
    pub about: Option<String>,
    /// Publisher of the entry.
    pub publisher: Option<Publisher>,
    /// Time of the event. If the event has no timestamp, as with a block or a request for a vouch,
    /// this is the start of the current day.
    pub at: Moment,
    /// Title of the entry.
    pub title: Option<UntrustedText>,
    /// The version that this county adopted. Other counties see it only if this county published
    /// it.
    pub version_before: Option<UntrustedText>,
    /// The version that the entry's publisher offers now.
    pub version_after: Option<UntrustedText>,
    /// What is new in `version_after`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release_notes: Option<UntrustedText>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recall: Option<crate::RecallInfo>,
    /// Stage of an adoption.
    pub stage: Option<String>,
    /// Additional detail about the event. Depending on `what`, it is one of:
    ///
    /// - the reason for a withdrawal
    /// - the rule that a local entry violates
    /// - the last day of maintenance
    /// - the day on which an inactive publisher last signed its catalog
    /// - the reference to the entry that a successor county has taken over
    /// - the source of a block, `charter` or `policy`
    /// - the check digits of a publisher that asks for a vouch
    pub reason: Option<String>,
    /// Email addresses of the other adopters of an entry that is losing support.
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
    pub next: String,
}

/// The kinds of messages, the most urgent first.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum InboxKind {
    /// An entry that this county uses was recalled. Either the version in use is affected, or that
    /// version is unknown.
    Recall,
    /// The charter or the local policy blocks an adopted entry or its publisher.
    Blocked,
    /// Files that this county fetched or adopted may be forged. Their publisher replaced its
    /// signing key and has not republished the files since.
    FilesUnconfirmed,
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
    /// The maintenance of an adopted entry ends within 180 days.
    MaintenanceEnding,
    /// The publisher of an adopted entry has signed nothing for 30 days.
    PublisherSilent,
    /// The successor of a former county has taken over an entry that this county adopted.
    Continued,
    /// The county that publishes an adopted entry has a new identity.
    NewIdentity,
    /// An adopted entry was recalled, but the version that this county uses is not affected.
    RecallOther,
    /// The recall of an entry that this county uses was lifted.
    AllClear,
    /// This county is due to confirm that it still operates an adopted solution.
    ConfirmDue,
    /// An adopted entry has a new version.
    NewVersion,
    /// A member recalled an entry that appears to describe a product that this county uses. The
    /// county did not adopt that entry, and nothing proves that the member is the product's maker.
    RecallClaimed,
    /// The substance of an adopted entry changed, but its version number did not.
    Revised,
    /// A member has published its own entry for software that this county uses. The county can move
    /// its adoption to that entry.
    MoveOffer,
    /// A publisher that is not a member asks this county to vouch for it. The publisher's name is
    /// unverified.
    VouchRequest,
    /// Another county has joined this county's support request.
    SameNeed,
    /// Another entry matches this county's support request or support offer, or another county has
    /// accepted the offer.
    Support,
    /// Another publisher adopted a local entry or updated its adoption.
    Adoption,
    /// An evaluation of a local or adopted entry.
    Evaluation,
    /// A pilot of a local or adopted entry.
    Pilot,
    /// User feedback on a local entry.
    Feedback,
    /// A reply to this county's evaluation or feedback.
    Reply,
}

impl InboxKind {
    /// Whether the message requires action by the county.
    #[must_use]
    pub fn needs_decision(self) -> bool {
        self <= Self::NewVersion
    }

    /// Whether the message warns that an adopted entry may become unsupported.
    #[must_use]
    pub fn is_loss_of_support(self) -> bool {
        self == Self::Blocked || (Self::Discontinued..=Self::PublisherSilent).contains(&self)
    }

    /// Returns the name used in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Recall => "recall",
            Self::RecallOther => "recall_other",
            Self::RecallClaimed => "recall_claimed",
            Self::AllClear => "all_clear",
            Self::FilesChanged => "files_changed",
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
            Self::MoveOffer => "move_offer",
            Self::VouchRequest => "vouch_request",
            Self::SameNeed => "same_need",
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
