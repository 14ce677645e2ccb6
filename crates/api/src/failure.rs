//! The error type of the command line and the control API.
//!
//! A failure is data: a slug, and a context of names and values. Its sentences are looked up in the
//! reader's language by the slug and the values in the context. It contains no backtrace and no
//! `Debug` output. Modules inside the node have their own error enums, which are turned into a
//! `Failure` at the edge.

mod document;
mod error_code;
mod text;

pub use crate::failure::error_code::{ErrorCode, UnknownSlug};
pub use document::ERROR_SCHEMA;

use std::collections::BTreeMap;
use std::fmt;

use crate::Problem;
use crate::i18n::Language;

/// Name in the context under which the chosen wording travels.
const DETAIL: &str = "detail";
/// Name in the context under which the chosen hint travels.
const HINT: &str = "hint";
/// Name in the context of a message that this version has no wording for.
const MESSAGE: &str = "message";

/// An error as users meet it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Failure {
    slug: ErrorCode,
    context: BTreeMap<String, String>,
    problems: Vec<Problem>,
    suggestions: Vec<String>,
}

impl Failure {
    /// Returns a failure with nothing but its slug.
    #[must_use]
    pub const fn new(slug: ErrorCode) -> Self {
        Self {
            slug,
            context: BTreeMap::new(),
            problems: Vec::new(),
            suggestions: Vec::new(),
        }
    }

    /// Returns a fault of the program itself; `what` names the operation in English words, without
    /// `Debug` output.
    #[must_use]
    pub fn internal(what: impl fmt::Display) -> Self {
        Self::new(ErrorCode::Internal).with("what", what)
    }

    /// Returns the failure with one more value for its sentences, such as `ref` or `socket`.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl fmt::Display) -> Self {
        self.context.insert(name.to_owned(), value.to_string());
        self
    }

    /// Returns the failure with the wording `error-<slug>-<detail>`.
    ///
    /// Without a detail the wording is `error-<slug>-<name>` for the first name of the context that
    /// has one, else the general `error-<slug>`.
    #[must_use]
    pub fn detail(self, detail: &str) -> Self {
        self.with(DETAIL, detail)
    }

    /// Returns the failure with the hints `hint-<slug>-<hint>` in place of the general ones.
    #[must_use]
    pub fn hint(self, hint: &str) -> Self {
        self.with(HINT, hint)
    }

    /// Returns the failure with every fault that was found, each with its place.
    #[must_use]
    pub fn with_problems(mut self, problems: Vec<Problem>) -> Self {
        self.problems = problems;
        self
    }

    /// Returns the failure with references of entries that may have been meant, the likeliest first.
    #[must_use]
    pub fn with_suggestions(mut self, references: Vec<String>) -> Self {
        self.suggestions = references;
        self
    }

    /// Returns references such as `uelzen/kuubu` that may have been meant, the likeliest first.
    #[must_use]
    pub fn suggestions(&self) -> &[String] {
        &self.suggestions
    }

    /// Returns the slug.
    #[must_use]
    pub const fn slug(&self) -> ErrorCode {
        self.slug
    }

    /// Returns the exit code of the process.
    #[must_use]
    pub const fn exit(&self) -> u8 {
        self.slug.exit()
    }

    /// Returns the status of the control API's answer.
    #[must_use]
    pub const fn http_status(&self) -> u16 {
        self.slug.http_status()
    }

    /// Returns the names and values that fill the sentences.
    #[must_use]
    pub const fn context(&self) -> &BTreeMap<String, String> {
        &self.context
    }

    /// Returns the faults with their places, empty for most failures.
    #[must_use]
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// Returns what happened and why, in one or more lines.
    #[must_use]
    pub fn message(&self, language: Language) -> String {
        text::message(self, language)
    }

    /// Returns one to three acts that help, each a command or something to do.
    #[must_use]
    pub fn hints(&self, language: Language) -> Vec<String> {
        text::hints(self, language)
    }

    /// Returns the topic of `kreisnetz help` that explains the failure.
    #[must_use]
    pub const fn help(&self) -> &'static str {
        self.slug.as_str()
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.message(Language::English))
    }
}

impl std::error::Error for Failure {}

impl From<ErrorCode> for Failure {
    fn from(slug: ErrorCode) -> Self {
        Self::new(slug)
    }
}
