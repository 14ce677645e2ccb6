//! The error type of the command line and the control API.
//!
//! A failure consists of an error code (its slug) and a key-value context, which together select
//! the localised message. It contains no backtrace or `Debug` output. Modules inside the node have
//! their own error enums, which are converted to `Failure` at the API boundary.

mod document;
mod error_code;
mod text;

pub use crate::failure::error_code::{ErrorCode, UnknownErrorCode};
pub use document::ERROR_SCHEMA;

use std::collections::BTreeMap;
use std::fmt;

use crate::Problem;
use crate::i18n::Language;

/// Context key whose value selects a more specific error message.
const DETAIL: &str = "detail";
/// Key in a failure's context that selects which hint is shown.
const HINT: &str = "hint";
/// Context key for suggested corrections of the command line, separated by newlines.
const COMMANDS: &str = "commands";
/// Context key for the addresses that were not reached. Each line has an address, a space and the
/// reason.
const UNREACHED: &str = "unreached";
/// Key under which `context` keeps the original message when an error with an unknown code is
/// deserialized.
const MESSAGE: &str = "message";

/// A user-facing error.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Failure {
    code: ErrorCode,
    context: BTreeMap<String, String>,
    problems: Vec<Problem>,
    suggestions: Vec<String>,
}

impl Failure {
    /// Creates a failure with an empty context.
    pub const fn new(code: ErrorCode) -> Self {
        Self {
            code,
            context: BTreeMap::new(),
            problems: Vec::new(),
            suggestions: Vec::new(),
        }
    }

    /// Creates an internal error. `what` says in English what failed, and should not contain
    /// `Debug` output.
    pub fn internal(what: impl fmt::Display) -> Self {
        Self::new(ErrorCode::Internal).with("what", what)
    }

    /// Adds a context value, such as `ref` or `socket`, for use in messages.
    pub fn with(mut self, name: &str, value: impl fmt::Display) -> Self {
        self.context.insert(name.to_owned(), value.to_string());
        self
    }

    /// Selects the more specific message `error-<error code>-<detail>`.
    ///
    /// By default, the message lookup tries each key of the failure's context as `<detail>`.
    pub fn detail(self, detail: &str) -> Self {
        self.with(DETAIL, detail)
    }

    /// Replaces the default hints with the localised message `hint-<error code>-<hint>`.
    pub fn hint(self, hint: &str) -> Self {
        self.with(HINT, hint)
    }

    /// Replaces the hints with up to three command lines that the user can run instead.
    pub fn with_commands(self, lines: impl Iterator<Item = String>) -> Self {
        self.with(COMMANDS, lines.take(3).collect::<Vec<_>>().join("\n"))
    }

    /// Adds a line to the message that says why `address` was not reached. `reason` selects the
    /// localised message `unreached-<reason>`.
    pub fn with_unreached(mut self, address: &str, reason: &str) -> Self {
        let line = format!("{address} {reason}");
        let lines = self.context.entry(UNREACHED.to_owned()).or_default();
        if lines.is_empty() {
            *lines = line;
        } else if !lines.lines().any(|earlier| earlier == line) {
            lines.push('\n');
            lines.push_str(&line);
        }
        self
    }

    /// Attaches validation problems.
    pub fn with_problems(mut self, problems: Vec<Problem>) -> Self {
        self.problems = problems;
        self
    }

    /// Attaches entry references that the user may have meant, most likely first.
    pub fn with_suggestions(mut self, references: Vec<String>) -> Self {
        self.suggestions = references;
        self
    }

    /// Returns entry references that the user may have meant, most likely first.
    pub fn suggestions(&self) -> &[String] {
        &self.suggestions
    }

    pub const fn code(&self) -> ErrorCode {
        self.code
    }

    pub const fn exit_code(&self) -> u8 {
        self.code.exit()
    }

    /// Returns the HTTP status for the control API.
    pub const fn http_status(&self) -> u16 {
        self.code.http_status()
    }

    /// Returns the arguments for the localised messages.
    pub const fn context(&self) -> &BTreeMap<String, String> {
        &self.context
    }

    /// Returns the attached validation problems, if any.
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// Returns the localised message, which may span several lines.
    pub fn message(&self, language: Language) -> String {
        text::message(self, language)
    }

    /// Returns one to three suggested commands or actions.
    pub fn hints(&self, language: Language) -> Vec<String> {
        text::hints(self, language)
    }

    /// Returns the topic of `kreisnetz help` that explains the failure.
    pub const fn help_topic(&self) -> &'static str {
        self.code.as_str()
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.message(Language::English))
    }
}

impl std::error::Error for Failure {}

impl From<ErrorCode> for Failure {
    fn from(code: ErrorCode) -> Self {
        Self::new(code)
    }
}
