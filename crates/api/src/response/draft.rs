//! `kreisnetz.draft/1`, `kreisnetz.draft_list/1` and `kreisnetz.lint/1`: one draft, all drafts, and
//! the problems in them.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Difference, Problem, ProposalItem, UntrustedText};

/// A newly created draft.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DraftData {
    /// Slug of the draft and of the resulting entry.
    pub slug: String,
    /// Kind of the entry, such as `asset`.
    pub kind: String,
    /// Path relative to the home directory.
    pub path: String,
    /// The file that the draft was imported from, if any.
    pub origin: Option<String>,
    /// Files stored alongside the draft, relative to the home directory.
    pub files: Vec<String>,
    /// Keys that must be filled in before publishing.
    pub open: Vec<String>,
    /// Changes since the previous import of the same file; `null` for a new draft.
    pub changes: Option<Vec<Difference>>,
    /// Manual edits that the import did not overwrite.
    pub kept: Vec<Difference>,
    pub problems: Vec<Problem>,
}

/// All drafts, compared with the published entries.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DraftListData {
    pub items: Vec<DraftItem>,
    /// Proposed changes that wait for approval, oldest first.
    #[serde(default)]
    pub proposals: Vec<ProposalItem>,
}

/// The state of a draft compared with the published entry.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DraftState {
    /// The draft has no published entry yet.
    New,
    /// Differs from the published entry.
    Changed,
    /// Matches the published entry.
    Published,
    /// The draft has errors and cannot be published.
    Invalid,
    /// The draft's entry was withdrawn. The draft is published again only if the user names it
    /// explicitly.
    Withdrawn,
    /// The draft is outdated, because a command such as `adopt` changed its entry. The draft is
    /// published again only if the user names it explicitly.
    Overtaken,
}

/// A draft with its state and its number of problems.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DraftItem {
    /// Slug of the draft and of the resulting entry.
    pub slug: String,
    /// Entry kind; `null` if the draft cannot be parsed.
    pub kind: Option<String>,
    pub title: Option<UntrustedText>,
    /// Path relative to the home directory.
    pub path: String,
    pub state: DraftState,
    /// Number of problems that prevent publication.
    pub errors: u64,
    /// Number of problems that do not prevent publication.
    pub warnings: u64,
}

/// The result of checking drafts for problems.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct LintData {
    /// Number of drafts checked.
    pub drafts: u64,
    /// Number of problems that prevent publication.
    pub errors: u64,
    /// Number of problems that do not prevent publication.
    pub warnings: u64,
    /// All problems, sorted by file and line.
    pub problems: Vec<Problem>,
}

impl Document for DraftData {
    const SCHEMA: &'static str = "kreisnetz.draft/1";
}

impl Document for DraftListData {
    const SCHEMA: &'static str = "kreisnetz.draft_list/1";
}

impl Document for LintData {
    const SCHEMA: &'static str = "kreisnetz.lint/1";
}
