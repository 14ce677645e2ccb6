//! `kreisnetz.draft/1`, `kreisnetz.draft_list/1` and `kreisnetz.lint/1`: one draft, all drafts, and
//! the problems in them.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Difference, Foreign, Problem, ProposalItem};

/// A draft that was made.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DraftData {
    /// Slug of the draft, which its entry will have.
    pub slug: String,
    /// Kind of the entry, such as `asset`.
    pub kind: String,
    /// Its file, relative to the home.
    pub path: String,
    /// The file it was imported from; `null` for a template.
    pub origin: Option<String>,
    /// Files that were kept beside it, relative to the home.
    pub files: Vec<String>,
    /// Keys that a person has to fill in before it can be published.
    pub open: Vec<String>,
    /// What changed in a draft that the same file had made before; `null` for a new one.
    pub changes: Option<Vec<Difference>>,
    /// What a person wrote there and the file says otherwise: it stays.
    pub kept: Vec<Difference>,
    /// Problems found while the draft was made.
    pub problems: Vec<Problem>,
}

/// The drafts of a home, compared with what is published.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DraftListData {
    /// One item a draft.
    pub items: Vec<DraftItem>,
    /// The proposals of the staff that wait to be taken, oldest first.
    #[serde(default)]
    pub proposals: Vec<ProposalItem>,
}

/// The state of a draft compared with the published entry.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum DraftState {
    /// There is no published entry for it yet.
    New,
    /// Differs from what is published.
    Changed,
    /// Says what is published.
    Published,
    /// It has errors and cannot be published.
    Invalid,
    /// The entry was withdrawn; the draft is published again only by name.
    Withdrawn,
    /// A command such as `adopt` changed the entry since; the draft is published only by name.
    Overtaken,
}

/// A draft with its state and its number of problems.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct DraftItem {
    /// Slug of the draft, which its entry will have.
    pub slug: String,
    /// Its kind; `null` if it cannot be read.
    pub kind: Option<String>,
    /// Title of the entry.
    pub title: Option<Foreign>,
    /// Its file, relative to the home.
    pub path: String,
    /// Beside what is published.
    pub state: DraftState,
    /// Number of problems that prevent publication.
    pub errors: u64,
    /// Number of problems that do not prevent publication.
    pub warnings: u64,
}

/// The problems in drafts.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct LintData {
    /// Drafts that were read.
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
