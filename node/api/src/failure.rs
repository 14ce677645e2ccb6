//! The error type of the command line and the control API.
//!
//! A failure has an error code for scripts, and a message and hints for people. It contains no
//! backtrace or `Debug` output. Modules inside the node have their own error enums, which are
//! converted to `Failure` at the API boundary.

mod cause;
mod document;
mod error_code;

pub use cause::Cause;
pub use document::ERROR_SCHEMA;
pub use error_code::{ErrorCode, UnknownErrorCode};
/// Creates a [`Failure`] from the key and the arguments of its message, which are those of [`msg!`].
/// The word after `error-` is the failure's code.
///
/// ```
/// # use kreisnetz_api::failure::{ErrorCode, failure};
/// let failure = failure!("error-not_found-vouch", county = "Uelzen");
/// assert_eq!(failure.code(), ErrorCode::NotFound);
/// ```
///
/// ```compile_fail
/// # use kreisnetz_api::failure::failure;
/// let failure = failure!("ago-days", count = 3_u64);
/// ```
pub use kreisnetz_macros::failure;

use std::fmt;

use crate::Problem;
use crate::i18n::{Language, Message, Value, msg};
use kreisnetz_entries::reference::{Parts, Reference};

/// A user-facing error.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Failure {
    code: ErrorCode,
    // The boxes keep every `Result` small.
    message: Box<Message>,
    hints: Vec<Message>,
    problems: Vec<Problem>,
    cause: Option<Box<Cause>>,
}

impl Failure {
    /// Creates a failure with the general hint of its code. For a fixed message, use [`failure!`].
    pub fn new(code: ErrorCode, message: Message) -> Self {
        Self {
            code,
            message: Box::new(message),
            hints: vec![code.hint()],
            problems: Vec::new(),
            cause: None,
        }
    }

    /// Creates an internal error. `what` says in English what failed, and should not contain
    /// `Debug` output.
    pub fn internal(what: impl fmt::Display) -> Self {
        failure!("error-internal-what", %what)
    }

    /// Replaces the hints by one. Each of its lines is a command or an action.
    pub fn hint(self, hint: Message) -> Self {
        self.with_hints([hint])
    }

    /// Replaces the hints.
    pub fn with_hints(mut self, hints: impl IntoIterator<Item = Message>) -> Self {
        self.hints = hints.into_iter().collect();
        self
    }

    /// Replaces the message.
    pub fn with_message(mut self, message: Message) -> Self {
        *self.message = message;
        self
    }

    /// Attaches validation problems.
    pub fn with_problems(mut self, problems: Vec<Problem>) -> Self {
        self.problems = problems;
        self
    }

    pub fn with_cause(mut self, cause: Cause) -> Self {
        self.cause = Some(Box::new(cause));
        self
    }

    /// Replaces the hints by the references that the user may have meant, if there are any.
    pub fn with_suggestions(self, suggestions: Vec<String>) -> Self {
        if suggestions.is_empty() {
            return self;
        }
        let refs = Value::list(&suggestions);
        self.hint(msg!("failure-suggestions", count = suggestions.len(), refs))
            .with_cause(Cause::UnknownEntry {
                suggestions,
                typed: None,
                slug: None,
            })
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

    /// Returns what went wrong. Its text may span several lines.
    pub fn message(&self) -> &Message {
        &self.message
    }

    pub fn hints(&self) -> &[Message] {
        &self.hints
    }

    /// Whether nobody has given better advice than the general hint of the code.
    pub fn has_general_hint(&self) -> bool {
        self.hints == [self.code.hint()]
    }

    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    pub fn cause(&self) -> Option<&Cause> {
        self.cause.as_deref()
    }

    /// Returns the references that the user may have meant, most likely first.
    pub fn suggestions(&self) -> &[String] {
        match self.cause() {
            Some(Cause::UnknownEntry { suggestions, .. }) => suggestions,
            _ => &[],
        }
    }

    /// Returns those suggestions that have exactly the slug that was asked for.
    pub fn namesakes(&self) -> impl Iterator<Item = Parts<'_>> {
        let asked = match self.cause() {
            Some(Cause::UnknownEntry { slug, .. }) => slug.as_deref(),
            _ => None,
        };
        let suggested = self.suggestions().iter().map(|name| Reference::split(name));
        suggested.filter(move |parts| Some(parts.slug) == asked)
    }

    /// Returns the publishers of [`Self::namesakes`].
    pub fn suggested_publishers(&self) -> Vec<&str> {
        self.namesakes()
            .filter_map(|parts| parts.publisher)
            .collect()
    }

    /// Returns the topic of `kreisnetz help` that explains the failure.
    pub const fn help_topic(&self) -> &'static str {
        self.code.as_str()
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&Language::English.say(self.message()))
    }
}

impl std::error::Error for Failure {}

impl From<ErrorCode> for Failure {
    /// Creates a failure with the general message and hint of `code`.
    fn from(code: ErrorCode) -> Self {
        Self::new(code, code.message())
    }
}
