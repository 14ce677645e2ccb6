//! Diagnostics for user-written files.

use std::collections::BTreeMap;

use kreisnetz_entries::draft;
use kreisnetz_entries::schema::{Issue, Level};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::finding::Finding;
use crate::i18n::{Family, Message, msg};
use crate::terminal;

/// The arguments in which a problem names files. No message has both.
const NAMING_ARGUMENTS: [&str; 2] = ["names", "path"];

/// The severity of a problem.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum ProblemLevel {
    /// The file is rejected.
    Error,
    /// The file is accepted but should be reviewed.
    Warning,
    /// Informational only.
    Note,
}

/// The problems that a client treats in a special way.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case", tag = "type")]
pub enum ProblemKind {
    /// A file seems to hold a secret. The author may allow it.
    Secret {
        path: String,
        /// The path, followed by the line if that is known.
        place: String,
    },
    /// A file has content that is probably private. The author may allow it.
    Private { finding: Finding },
    /// The version or the files were published before. The author may allow it.
    Repeat,
    /// A new release is set aside because of its version. The author may make it the latest instead.
    SetAside,
    /// A commit refers to content that is not published with it.
    MissingContent,
    /// A setting has a wrong value, or no longer exists.
    Setting,
    /// There is no such setting.
    UnknownSetting { nearest: Option<String> },
}

/// A diagnostic, displayed as `file:line: field: message`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Problem {
    pub level: ProblemLevel,
    /// The file, as the user named it.
    pub file: String,
    /// Line number, starting at 1, if the problem has a position.
    pub line: Option<u32>,
    /// Column in characters, starting at 1.
    pub column: Option<u32>,
    /// The field, such as `costs[0].eur`.
    pub key: Option<String>,
    /// Identifier of the violated rule, for scripts.
    pub slug: String,
    #[serde(flatten)]
    pub message: Message,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<ProblemKind>,
}

impl Problem {
    /// Creates an error without a position.
    pub fn error(file: impl Into<String>, message: Message) -> Self {
        Self::new(ProblemLevel::Error, file, message)
    }

    /// Creates a problem without a position, from the message `problem-<slug>`.
    pub fn new(level: ProblemLevel, file: impl Into<String>, message: Message) -> Self {
        let slug = message.key().trim_start_matches(Family::Problem.prefix());
        Self {
            level,
            file: file.into(),
            line: None,
            column: None,
            key: None,
            slug: slug.to_owned(),
            message,
            kind: None,
        }
    }

    /// Creates an error for the invalid entry `reference`.
    pub fn from_violation(reference: impl Into<String>, violation: &Issue) -> Self {
        let message = library_message(violation.slug(), violation.args());
        Self::error(reference, message).with_key(violation.path().to_string())
    }

    /// Sets the line and column, both starting at 1.
    pub fn at(mut self, line: Option<u32>, column: Option<u32>) -> Self {
        self.line = line;
        self.column = column;
        self
    }

    /// Sets the name of the affected field.
    pub fn with_key(mut self, key: impl Into<String>) -> Self {
        self.key = Some(key.into());
        self
    }

    pub fn with_kind(mut self, kind: ProblemKind) -> Self {
        self.kind = Some(kind);
        self
    }

    /// Returns `file:line:column: field`, as far as these are known. It is safe to print.
    pub fn location(&self) -> String {
        let mut location = terminal::line(&self.file);
        for number in [self.line, self.column].into_iter().flatten() {
            location.push_str(&format!(":{number}"));
        }

        // The message about a setting names it already.
        let is_setting = matches!(
            self.kind,
            Some(ProblemKind::Setting | ProblemKind::UnknownSetting { .. })
        );
        let key = terminal::line(self.key.as_deref().unwrap_or_default());
        if !is_setting && !key.is_empty() {
            location.push_str(&format!(": {key}"));
        }
        location
    }

    /// Returns the files that the message names.
    pub fn names(&self) -> Option<String> {
        NAMING_ARGUMENTS
            .iter()
            .find_map(|argument| self.message.english_argument(argument))
    }

    /// Replaces the files that the message names, so that one problem can stand for several.
    pub fn with_names(mut self, names: &str) -> Self {
        for argument in NAMING_ARGUMENTS {
            self.message.replace_argument(argument, names);
        }
        self
    }
}

impl From<draft::Problem> for Problem {
    fn from(found: draft::Problem) -> Self {
        let level = match found.level {
            Level::Error => ProblemLevel::Error,
            Level::Warning => ProblemLevel::Warning,
            Level::Note => ProblemLevel::Note,
        };
        let message = library_message(found.slug, &found.args);
        let problem = Self::new(level, found.file, message)
            .at(found.line.try_into().ok(), found.column.try_into().ok());
        if found.key.is_empty() {
            problem
        } else {
            problem.with_key(found.key)
        }
    }
}

/// Returns the message for a problem that a library has found. A test ensures that each has one.
fn library_message(slug: &str, args: &BTreeMap<&'static str, String>) -> Message {
    let Some(mut message) = Family::Problem.lookup(slug) else {
        return msg!("error-internal-what", what = slug);
    };
    for (name, value) in args {
        message = message.with(*name, value);
    }
    message
}
