//! `kreisnetz.inbox/1`: messages that concern this county.

use std::ops::Deref;

use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::Digest;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::i18n::{Label, Message, SuggestedCommand, msg};
use crate::{Day, KnownSolution, Moment, Problem, Publisher, RecallInfo, UntrustedText};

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
    #[serde(flatten)]
    pub event: InboxEvent,
    /// `county/slug` of the entry that triggered the message.
    #[serde(rename = "ref")]
    pub reference: InboxRef,
    /// `county/slug` of the affected local entry or adoption.
    pub about: Option<EntryName>,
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
    /// The open warning that this event has raised.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unresolved: Option<crate::Unresolved>,
    /// The releases concerned that somebody has downloaded in a browser.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub browser_downloads: Vec<crate::BrowserDownload>,
    /// The folders that hold a release concerned. Pages and mails do not name them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub folders: Vec<String>,
    /// The services and variants that build on a recalled entry, and that this county publishes or uses.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dependents: Vec<crate::RefInfo>,
    /// Number of further messages from the same county that are not listed. They appear once the
    /// listed messages have been read.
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

/// What a message is about.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(untagged)]
#[schemars(with = "String", inline)]
pub enum InboxRef {
    Entry(EntryName),
    /// The name of an applicant, or `charter`.
    Other(String),
}

impl InboxRef {
    pub fn as_str(&self) -> &str {
        match self {
            Self::Entry(name) => name,
            Self::Other(name) => name,
        }
    }
}

impl Deref for InboxRef {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl From<&EntryName> for InboxRef {
    fn from(name: &EntryName) -> Self {
        Self::Entry(name.clone())
    }
}

impl<T: AsRef<str>> PartialEq<T> for InboxRef {
    fn eq(&self, name: &T) -> bool {
        self.as_str() == name.as_ref()
    }
}

macro_rules! events {
    ($($(#[$doc:meta])* $name:literal => $variant:ident $({ $($fields:tt)* })?,)*) => {
        /// What a message reports.
        #[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
        #[serde(tag = "what")]
        pub enum InboxEvent {
            $($(#[$doc])* #[serde(rename = $name)] $variant $({ $($fields)* })?,)*
        }

        /// The variants of [`InboxEvent`] without their data, the most urgent first.
        #[derive(Clone, Copy, Debug, Eq, Label, Ord, PartialEq, PartialOrd)]
        #[label(label = "inbox-what-{}", heading = "web-news-label-{}")]
        pub enum InboxKind {
            $($variant,)*
        }

        impl InboxEvent {
            pub const fn kind(&self) -> InboxKind {
                match self {
                    $(Self::$variant { .. } => InboxKind::$variant,)*
                }
            }
        }

        impl InboxKind {
            /// Returns the name used in JSON.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }
    };
}

events! {
    /// A recall may affect the version that this county uses.
    "recall" => Recall {
        /// Omitted if the recall can no longer be read.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        recall: Option<RecallInfo>,
    },
    /// The charter or the local policy blocks an adopted entry or its publisher.
    "blocked" => Blocked {
        /// Omitted if the block has ended, or the entry was only downloaded.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        blocked_by: Option<BlockSource>,
        /// Email addresses of the entry's other adopters.
        other_users: Vec<UntrustedText>,
    },
    /// The publisher of an adopted entry has signed again after more than 180 days of silence.
    "publisher_returned" => PublisherReturned {
        /// The last day on which the publisher signed before its silence.
        last_day: Day,
    },
    /// The publisher no longer lists a release that this home has saved.
    "unlisted" => Unlisted {
        /// Whether the publisher has changed its keys since it listed the release.
        has_new_keys: bool,
    },
    /// A local entry is invalid, so no node indexes it.
    "refused" => Refused {
        problems: Vec<Problem>,
    },
    /// An adopted entry was withdrawn for a reason other than a recall.
    "withdrawn" => Withdrawn {
        /// The reason code, as the publisher signed it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        withdrawal_reason: Option<String>,
    },
    /// An adopted entry was discontinued.
    "discontinued" => Discontinued {
        /// Email addresses of the entry's other adopters.
        other_users: Vec<UntrustedText>,
    },
    /// The publisher of an adopted or saved entry is no longer a member, and the entry has no successor.
    "unavailable" => Unavailable {
        /// Email addresses of the entry's other adopters.
        other_users: Vec<UntrustedText>,
    },
    /// The maintenance of an adopted entry has ended.
    "maintenance_ended" => MaintenanceEnded {
        /// The last day of maintenance.
        last_day: Day,
        /// Email addresses of the entry's other adopters.
        other_users: Vec<UntrustedText>,
    },
    /// An adopted entry will stop being maintained within 180 days.
    "maintenance_ending" => MaintenanceEnding {
        /// The last day of maintenance.
        last_day: Day,
        /// Email addresses of the entry's other adopters.
        other_users: Vec<UntrustedText>,
    },
    /// The publisher of an adopted entry has signed nothing for 30 days.
    "publisher_silent" => PublisherSilent {
        /// The last day on which the publisher signed before its silence.
        last_day: Day,
        /// Email addresses of the entry's other adopters.
        other_users: Vec<UntrustedText>,
    },
    /// The publisher of an adopted entry has named another entry as its successor.
    "handed_over" => Superseded {
        successor: KnownSolution,
        /// Whether this county has yet to adopt the successor.
        is_new: bool,
    },
    /// The county behind an adopted entry now publishes under a new identity.
    "new_identity" => NewIdentity,
    /// An adopted entry was recalled, but the version that this county uses is not affected.
    "recall_other" => RecallOther {
        recall: RecallInfo,
    },
    /// The recall of an entry that this county uses was lifted.
    "all_clear" => AllClear {
        recall: RecallInfo,
    },
    /// An adopted entry offers an earlier release again, because the one in use is recalled or
    /// withdrawn.
    "earlier_version" => EarlierVersion {
        /// The version that is on offer now.
        version_after: Option<UntrustedText>,
    },
    /// An adopted or downloaded entry offers a later release than the one in use.
    "new_version" => NewVersion {
        /// The version that is on offer now.
        version_after: Option<UntrustedText>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        release_notes: Option<UntrustedText>,
    },
    /// The charter has a new version.
    "charter" => Charter {
        charter_version: u64,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        charter: Option<CharterNotice>,
    },
    /// The content of an adopted entry changed without a new version number.
    "revised" => Revised,
    /// A non-member asks this county to vouch for it. The applicant's name is unverified.
    "vouch_request" => VouchRequest {
        /// Check digits of the applicant's identity.
        check_digits: String,
    },
    /// An answer to a request of this county.
    "answer" => Answer {
        /// In Markdown.
        text: Option<UntrustedText>,
    },
    /// A request for a task for which this county uses or plans something.
    "request" => Request {
        /// In Markdown.
        text: Option<UntrustedText>,
    },
    /// All other open questions of the last 30 days. `title` counts them, `text` names the first few,
    /// and `ref` is the first. There is no `publisher`.
    "questions" => Questions {
        text: UntrustedText,
        /// Up to 20 of each county.
        questions: Vec<EntryName>,
    },
    /// An offer for a task of this county, or about an entry that this county uses.
    "offer" => Offer,
    /// Another publisher adopted a local entry or updated its adoption.
    "adoption" => Adoption {
        stage: Stage,
    },
    /// Another publisher builds on a local or adopted entry.
    "variant" => Variant,
    /// A report about a local or adopted entry.
    "report" => Report,
}

impl InboxEvent {
    pub const fn recall(&self) -> Option<&RecallInfo> {
        match self {
            Self::Recall { recall } => recall.as_ref(),
            Self::RecallOther { recall } | Self::AllClear { recall } => Some(recall),
            _ => None,
        }
    }

    /// Returns the email addresses of the other adopters, if the event is a loss of support.
    pub fn other_users(&self) -> Option<&[UntrustedText]> {
        match self {
            Self::Blocked { other_users, .. }
            | Self::Discontinued { other_users }
            | Self::Unavailable { other_users }
            | Self::MaintenanceEnded { other_users, .. }
            | Self::MaintenanceEnding { other_users, .. }
            | Self::PublisherSilent { other_users, .. } => Some(other_users),
            _ => None,
        }
    }

    /// Whether the event warns that an adopted entry may become unsupported.
    pub fn is_loss_of_support(&self) -> bool {
        self.other_users().is_some()
    }
}

impl InboxKind {
    /// Whether the message requires action by the county.
    pub fn needs_decision(self) -> bool {
        self <= Self::Charter
    }

    /// Whether the message says that something is wrong, or soon will be.
    pub fn is_warning(self) -> bool {
        self < Self::EarlierVersion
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
}

impl Document for InboxData {
    const SCHEMA: &'static str = "kreisnetz.inbox/1";
}

impl InboxItem {
    /// Returns the reference that ends this open warning. Without a version, `resolve` would also end the
    /// entry's other warnings.
    pub fn affected(&self) -> Option<String> {
        let name = self.reference.as_str();
        Some(match &self.unresolved.as_ref()?.releases[..] {
            [only] if only.release_id.is_some() => format!("{name}@{}", only.pin()),
            _ => name.to_owned(),
        })
    }

    pub const fn what(&self) -> InboxKind {
        self.event.kind()
    }

    /// Returns the ids under which the message is remembered as read or as mailed.
    ///
    /// Each of the `questions` has its own. So their message is news again when one is added, but not
    /// when one is closed or grows old.
    pub fn event_ids(&self) -> Vec<String> {
        let InboxEvent::Questions { questions, .. } = &self.event else {
            return vec![self.id.clone()];
        };
        questions
            .iter()
            .map(|reference| Self::question_id(reference))
            .collect()
    }

    /// Returns the one of [`Self::event_ids`] that stands for the question `reference`.
    pub fn question_id(reference: &str) -> String {
        Digest::of(reference.as_bytes()).to_string()
    }
}
