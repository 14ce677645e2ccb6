//! `kreisnetz.mirrors/1` and `kreisnetz.mirror_import/1`: what the own catalog mirrors, and the
//! report of importing a directory.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Difference, Foreign, Mirror, Problem};

/// What the own catalog mirrors.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct MirrorsData {
    /// The published mirrored entries, by slug.
    pub mirrors: BTreeMap<String, Mirror>,
    /// All slugs of the catalog, withdrawn ones included: a new mirror takes none of them.
    pub taken: BTreeSet<String>,
}

/// The report of importing a folder or an archive.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct MirrorImportData {
    /// Whether nothing was written.
    pub dry_run: bool,
    /// Name or address of the directory.
    pub source: String,
    /// Number of files that were read.
    pub files: u64,
    /// The drafts of this source, by slug, without those that were delisted earlier.
    pub items: Vec<MirrorItem>,
    /// One problem for each file that gave no draft, by file.
    pub refused: Vec<Problem>,
}

/// What an import did with the draft of one piece of software.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct MirrorItem {
    /// Slug of the draft.
    pub slug: String,
    /// Path of its file in the folder or archive; `null` where no usable one is there.
    pub file: Option<Foreign>,
    /// What became of the draft.
    pub outcome: MirrorOutcome,
    /// What changed in a draft that was there before.
    pub changes: Vec<Difference>,
    /// What a person wrote in the draft and the file says otherwise: it stays.
    pub kept: Vec<Difference>,
    /// Why fields of the file are not in the draft.
    pub left_out: Vec<Problem>,
    /// Reference of a member's own entry to which the published mirror has given way.
    pub superseded_by: Option<String>,
}

/// What became of a mirrored draft.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum MirrorOutcome {
    /// The source lists the software for the first time, or again.
    New,
    /// The file says something else than before.
    Changed,
    /// The file says the same, or was refused this time.
    #[default]
    Unchanged,
    /// The source no longer lists the software.
    Delisted,
}

impl Document for MirrorsData {
    const SCHEMA: &'static str = "kreisnetz.mirrors/1";
}

impl Document for MirrorImportData {
    const SCHEMA: &'static str = "kreisnetz.mirror_import/1";
}
