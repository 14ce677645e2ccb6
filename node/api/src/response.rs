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
use crate::i18n::{Args, Language};
use crate::terminal;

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
    /// Identifier of the warning. The localised message has the Fluent key `warning-<slug>`.
    pub slug: String,
    /// The English message.
    pub message: String,
    /// Subject of the warning, such as a reference or a file.
    #[serde(rename = "where")]
    pub place: Option<String>,
    /// The violated rule, if the warning is about an invalid entry.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<Problem>,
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
    pub fn new(slug: &str, place: Option<String>) -> Self {
        Self {
            slug: slug.to_owned(),
            message: slug.to_owned(),
            place,
            problem: None,
        }
        .with_english_message()
    }

    /// Creates a warning about an entry that fails validation.
    pub fn invalid_entry(reference: &str, violation: &Issue) -> Self {
        let place = format!("{reference}: {} ({})", violation.path(), violation.slug());
        Self {
            problem: Some(Problem::from_violation(reference, violation)),
            ..Self::new("entry_broken", Some(place))
        }
        .with_english_message()
    }

    fn with_english_message(mut self) -> Self {
        self.message = self.text(Language::English);
        self
    }

    /// Returns the localised message.
    pub fn text(&self, language: Language) -> String {
        let mut args = Args::default();
        if let Some(place) = &self.place {
            args.set("where", place.as_str());
        }
        if let Some(problem) = &self.problem {
            args.set("ref", problem.file.as_str());
            args.set("field", problem.key.as_deref().unwrap_or_default());
            args.set("why", problem.text(language));
        }
        let keys = [
            format!("warning-{}-why", self.slug),
            format!("warning-{}", self.slug),
        ];
        keys.iter()
            .find_map(|key| language.text_if_complete(key, &args))
            .unwrap_or_else(|| terminal::line(&self.message))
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

    /// Adds the warning with the identifier `slug`.
    pub fn warn(mut self, slug: &str, place: Option<String>) -> Self {
        self.warnings.push(Warning::new(slug, place));
        self
    }
}

impl<T> ApiResponse<T> {
    /// Returns the name and version of the schema.
    pub fn schema(&self) -> &str {
        &self.schema
    }
}
