//! Diagnostics for user-written files.

use std::collections::BTreeMap;

use kreisnetz_entries::schema::Issue;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::i18n::{Args, Language};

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
    /// Identifier of the violated rule. The localised message has the Fluent key `problem-<slug>`.
    pub slug: String,
    /// Message arguments.
    #[serde(default)]
    pub args: BTreeMap<String, String>,
    /// The English message.
    pub message: String,
}

impl Problem {
    /// Creates an error without a position.
    pub fn error(file: impl Into<String>, slug: &str, args: BTreeMap<String, String>) -> Self {
        Self::new(ProblemLevel::Error, file, slug, args)
    }

    /// Creates a problem without a position.
    pub fn new(
        level: ProblemLevel,
        file: impl Into<String>,
        slug: &str,
        args: BTreeMap<String, String>,
    ) -> Self {
        let mut problem = Self {
            level,
            file: file.into(),
            line: None,
            column: None,
            key: None,
            slug: slug.to_owned(),
            args,
            message: slug.to_owned(),
        };
        problem.message = problem.text(Language::English);
        problem
    }

    /// Like [`Self::new`], with the arguments as pairs.
    pub fn with_args(level: ProblemLevel, file: &str, slug: &str, args: &[(&str, &str)]) -> Self {
        let args = args
            .iter()
            .map(|&(name, value)| (name.to_owned(), value.to_owned()));
        Self::new(level, file, slug, args.collect())
    }

    /// Creates an error for the invalid entry `reference`.
    pub fn from_violation(reference: impl Into<String>, violation: &Issue) -> Self {
        let args = violation
            .args()
            .iter()
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect();
        Self::error(reference, violation.slug(), args).with_key(violation.path().to_string())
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
        self.message = self.text(Language::English);
        self
    }

    /// Returns the localised message, without the position.
    pub fn text(&self, language: Language) -> String {
        let mut args = Args::default();
        for (name, value) in &self.args {
            args.set(name, value.as_str());
        }
        if let Some(key) = &self.key
            && !self.args.contains_key("key")
        {
            args.set("key", key.as_str());
        }
        language
            .try_text(&format!("problem-{}", self.slug), &args)
            .unwrap_or_else(|| crate::terminal::line(&self.message))
    }
}
