//! Answers: the envelope that they have in common, and one module for the data of each.
//!
//! Every answer names its schema, such as `kreisnetz.search/1`, and when its data was true.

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
pub(super) mod doctor;
pub(super) mod draft;
pub(super) mod events;
pub(super) mod fetch;
pub(super) mod inbox;
pub(super) mod init;
pub(super) mod migrate;
pub(super) mod mirror;
pub(super) mod overview;
pub(super) mod paper;
pub(super) mod peers;
pub(super) mod proof;
pub(super) mod proposal;
pub(super) mod publish;
pub(super) mod publisher;
pub(super) mod reach;
pub(super) mod recover;
pub(super) mod search;
pub(super) mod show;
pub(super) mod stated;
pub(super) mod status;
pub(super) mod version;
pub(super) mod web;

use kreisnetz_entries::schema::Fault;
use serde::{Deserialize, Serialize};

use super::{Moment, Problem};
use crate::i18n::{Args, Language};
use crate::terminal;

/// The data of an answer, described by a JSON schema.
pub trait Document {
    /// Name and version, such as `kreisnetz.search/1`.
    const SCHEMA: &'static str;
}

/// The origin of an answer's data.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// The running node.
    Node,
    /// The store, read while no node runs.
    Store,
    /// Files of the home, whether a node runs or not.
    Files,
}

/// A warning that comes with an answer.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Warning {
    /// Name of the warning; its sentence is the Fluent message `warning-<slug>`.
    pub slug: String,
    /// The sentence in English.
    pub message: String,
    /// What it is about, such as a reference or a file.
    #[serde(rename = "where")]
    pub place: Option<String>,
    /// The rule that an entry breaks, where the warning is of one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<Problem>,
}

/// The envelope of every answer: its data, with schema, time, source and warnings.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Answer<T> {
    schema: String,
    /// What was asked for.
    pub data: T,
    /// When the data were true.
    pub as_of: Moment,
    /// Whether the running node or the store answered.
    pub source: Source,
    /// What to know beside it.
    pub warnings: Vec<Warning>,
}

impl Warning {
    /// Returns a warning; the English sentence is looked up by its slug.
    #[must_use]
    pub fn new(slug: &str, place: Option<String>) -> Self {
        Self {
            slug: slug.to_owned(),
            message: slug.to_owned(),
            place,
            problem: None,
        }
        .in_english()
    }

    /// Returns the warning that an entry breaks a rule of its kind.
    #[must_use]
    pub fn broken(reference: &str, fault: &Fault) -> Self {
        let place = format!("{reference}: {} ({})", fault.path(), fault.slug());
        Self {
            problem: Some(Problem::in_entry(reference, fault)),
            ..Self::new("entry_broken", Some(place))
        }
        .in_english()
    }

    fn in_english(mut self) -> Self {
        self.message = self.text(Language::English);
        self
    }

    /// Returns the sentence; the given English message where this version has none for the slug.
    #[must_use]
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
        let wordings = [
            format!("warning-{}-why", self.slug),
            format!("warning-{}", self.slug),
        ];
        wordings
            .iter()
            .find_map(|key| language.try_text(key, &args))
            .unwrap_or_else(|| terminal::line(&self.message))
    }
}

impl<T: Document> Answer<T> {
    /// Puts data of a running node or a local command into the envelope.
    #[must_use]
    pub fn new(data: T, as_of: Moment, source: Source) -> Self {
        Self {
            schema: T::SCHEMA.to_owned(),
            data,
            as_of,
            source,
            warnings: Vec::new(),
        }
    }

    /// Returns the answer with one more warning; the English sentence is looked up by its slug.
    #[must_use]
    pub fn warn(mut self, slug: &str, place: Option<String>) -> Self {
        self.warnings.push(Warning::new(slug, place));
        self
    }
}

impl<T> Answer<T> {
    /// Returns name and version of the schema.
    #[must_use]
    pub fn schema(&self) -> &str {
        &self.schema
    }
}
