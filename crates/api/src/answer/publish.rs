//! `kreisnetz.publish/1`: the answer of `publish` and `withdraw`.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Foreign, Problem, Publisher};

/// A new head of the own catalog, or the plan of one.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct PublishData {
    /// Whether nothing was written.
    pub dry_run: bool,
    /// Whose catalog it is.
    pub publisher: Publisher,
    /// Epoch of the keys.
    pub epoch: u64,
    /// Number of the head before; 0 if this is the first.
    pub seq_before: u64,
    /// Number of the new head; that of the one before if nothing changed.
    pub seq_after: u64,
    /// Digest of the new head; `null` with a dry run.
    pub head: Option<String>,
    /// Merkle root of the catalog.
    pub root: String,
    /// Number of leaves, tombstones too.
    pub count: u64,
    /// The changes of this publication.
    pub changes: Vec<Change>,
    /// Digest of the changes. A request that repeats it as `shown` signs no other changes.
    pub shown: String,
    /// Faults found in the drafts.
    pub problems: Vec<Problem>,
    /// Members that lapse because the changes end vouches.
    #[serde(default)]
    pub lapsing: Vec<Publisher>,
    /// Publishers whose nodes are known to hold the new head. If empty, it may exist only here.
    pub held_by: Vec<Publisher>,
    /// The command that takes it back.
    pub undo: Option<String>,
}

/// The kinds of changes to an entry.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// A new entry is published.
    Add,
    /// A published entry is replaced by a new version.
    Change,
    /// It becomes a tombstone.
    Withdraw,
}

/// One change of the catalog.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Change {
    /// The kind of change.
    pub op: Operation,
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Kind of the entry, such as `asset`.
    pub kind: String,
    /// Version before the change; `null` for a new entry.
    pub version_before: Option<Foreign>,
    /// Version after the change; `null` for a withdrawn entry.
    pub version_after: Option<Foreign>,
    /// Bytes of the entry and its files.
    pub bytes: u64,
    /// SHA-256 of the new bytes; `null` for a tombstone.
    pub digest: Option<String>,
    /// The files that come with it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<PlannedFile>,
    /// Number of other counties that have these files by now; missing for a plan, and where there
    /// are no files.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub files_held_by: Option<u64>,
}

/// A file of an asset in a plan.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct PlannedFile {
    /// Path below the asset's folder.
    pub path: String,
    /// Size of the file in bytes.
    pub size_bytes: u64,
}

impl Document for PublishData {
    const SCHEMA: &'static str = "kreisnetz.publish/1";
}
