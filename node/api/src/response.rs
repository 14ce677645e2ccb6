//! The response envelope, and one module per response type.
//!
//! Every response carries a schema name, such as `kreisnetz.search/1`, and a timestamp.

pub(super) mod acknowledge;
pub(super) mod admission;
pub(super) mod adopt;
pub(super) mod adopters;
pub(super) mod adoptions;
pub(super) mod backup;
pub(super) mod bundle;
pub(super) mod charter;
pub(super) mod compare;
pub(super) mod config;
pub(super) mod costs;
pub(super) mod county;
pub(super) mod difference;
pub(super) mod doctor;
pub(super) mod fact;
pub(super) mod fetch;
pub(super) mod folders;
pub(super) mod handover;
pub(super) mod inbox;
pub(super) mod init;
pub(super) mod invitation;
pub(super) mod overview;
pub(super) mod peers;
pub(super) mod publish;
pub(super) mod publisher;
pub(super) mod reach;
pub(super) mod recall;
pub(super) mod recover;
pub(super) mod search;
pub(super) mod show;
pub(super) mod solution;
pub(super) mod sourcing;
pub(super) mod status;
pub(super) mod sync;
pub(super) mod task;
pub(super) mod version;
pub(super) mod web;

use kreisnetz_entries::schema::Issue;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Moment, Problem};
use crate::failure::Failure;
use crate::i18n::{Message, msg};

/// A response payload with a JSON schema.
pub trait Document {
    /// Name and version, such as `kreisnetz.search/1`.
    const SCHEMA: &'static str;
}

/// Source of the data in a response.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AnswerSource {
    /// The running node.
    Node,
    /// The store, read directly because no node is running.
    Store,
    /// Files in the home directory.
    Files,
}

/// A warning attached to a response.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Warning {
    /// Identifier of the warning, for scripts.
    pub slug: String,
    #[serde(flatten)]
    pub message: Message,
    /// Subject of the warning, such as a reference or a file.
    #[serde(rename = "where")]
    place: Option<String>,
    /// The violated rule, if the warning is about an invalid entry.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<Problem>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<WarningKind>,
}

/// The warnings that a client treats in a special way.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum WarningKind {
    /// The warning follows from the signed entry alone, so it says nothing about this node.
    Content,
    /// The entry was copied from a public list.
    Mirrored,
    /// The entry was recalled.
    Recalled,
    /// The user has not yet answered a warning about a saved version.
    Unresolved,
    /// No other node has the published files, and a keeper has refused them.
    NoRoom,
    /// An adoption assumes another release than the one that was saved here.
    SavedInstead,
    /// Erased text stays on this disk, because there is no room to write the store anew.
    NotPurged,
}

/// A JSON response: the data with its schema name, timestamp, source and warnings.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
#[schemars(rename = "{T}Document", bound = "T: Document + JsonSchema")]
pub struct ApiResponse<T> {
    /// Name and version of the schema that `data` follows.
    #[schemars(extend("const" = T::SCHEMA))]
    schema: String,
    pub data: T,
    /// The data reflects the node's state at this time.
    pub as_of: Moment,
    pub source: AnswerSource,
    pub warnings: Vec<Warning>,
}

/// The result of a request that responds with a JSON document.
pub type ApiResult<T> = Result<ApiResponse<T>, Failure>;

impl Warning {
    /// Creates a warning from the message `warning-<slug>`.
    pub fn new(message: Message) -> Self {
        Self {
            slug: message.key().trim_start_matches("warning-").to_owned(),
            place: message.english_argument("where"),
            message,
            problem: None,
            kind: None,
        }
    }

    /// Like [`Self::new`], for a warning that clients have to recognise.
    pub fn of_kind(kind: WarningKind, message: Message) -> Self {
        Self {
            kind: Some(kind),
            ..Self::new(message)
        }
    }

    /// Creates the warning that the entry `reference` was recalled.
    pub fn recalled(reference: &str) -> Self {
        let message = msg!("warning-recalled", where = reference);
        Self::of_kind(WarningKind::Recalled, message)
    }

    /// Creates a warning about an entry that fails validation.
    pub fn invalid_entry(reference: &str, violation: &Issue) -> Self {
        let problem = Problem::from_violation(reference, violation);
        let field = violation.path();
        let message = msg!("warning-entry_broken", ref = reference, %field, why = problem.message);
        Self {
            place: Some(format!("{reference}: {field} ({})", violation.slug())),
            problem: Some(problem),
            ..Self::of_kind(WarningKind::Content, message)
        }
    }
}

impl<T: Document> ApiResponse<T> {
    pub fn new(data: T, as_of: Moment, source: AnswerSource) -> Self {
        Self {
            schema: T::SCHEMA.to_owned(),
            data,
            as_of,
            source,
            warnings: Vec::new(),
        }
    }

    /// Adds a warning.
    pub fn warn(mut self, message: Message) -> Self {
        self.warnings.push(Warning::new(message));
        self
    }
}

impl<T> ApiResponse<T> {
    /// Returns the name and version of the schema.
    pub fn schema(&self) -> &str {
        &self.schema
    }
}
