//! What is probably private in a file. It stops a publication until the author allows it.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A sort of content that is probably not meant to be published. Secrets are none of these, so that no form can allow them.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum FindingKind {
    /// Tracked changes.
    Changes,
    Comments,
    /// Hidden text, slides or sheets.
    Hidden,
    /// The data that a workbook keeps for pivot tables and links.
    Cache,
    /// Earlier revisions of the pages of a PDF.
    Revisions,
    /// A database, or a dump of one.
    Database,
    Spreadsheet,
    /// A name that starts with a dot, in a folder that git does not track.
    Dotfile,
    /// What a `.gitignore` names, in a folder that git does not track.
    Ignored,
    /// A licence file that contradicts the licence of the entry.
    Licence,
}

impl FindingKind {
    pub const ALL: [Self; 10] = [
        Self::Changes,
        Self::Comments,
        Self::Hidden,
        Self::Cache,
        Self::Revisions,
        Self::Database,
        Self::Spreadsheet,
        Self::Dotfile,
        Self::Ignored,
        Self::Licence,
    ];

    /// Returns the word for this in `--allow` and in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Changes => "changes",
            Self::Comments => "comments",
            Self::Hidden => "hidden",
            Self::Cache => "cache",
            Self::Revisions => "revisions",
            Self::Database => "database",
            Self::Spreadsheet => "spreadsheet",
            Self::Dotfile => "dotfile",
            Self::Ignored => "ignored",
            Self::Licence => "licence",
        }
    }
}

/// Probably private content in a file, or in the files of a folder.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
pub struct Finding {
    pub kind: FindingKind,
    /// The path as the entry has it.
    pub path: String,
}

/// Writes `KIND:PATH`, as `--allow` takes it.
impl fmt::Display for Finding {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.kind.name(), self.path)
    }
}

/// The licence that the files of an entry seem to grant.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct LicenceFile {
    pub path: String,
    /// An SPDX expression.
    pub licence: String,
}
