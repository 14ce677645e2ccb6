//! `kreisnetz.backup/1` and `kreisnetz.backup_list/1`: one backup, and all backups in a folder.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Moment;

/// A backup that was written, verified or restored, or the plan of it.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct BackupData {
    /// Whether nothing was written.
    pub dry_run: bool,
    /// Path of the file.
    pub file: String,
    /// Size of the file in bytes.
    pub bytes: u64,
    /// Whose it is, 64 hex digits.
    pub publisher: String,
    /// The digits by which a person compares that, on paper or by telephone.
    pub check_digits: String,
    /// Slug of the county whose backup it is.
    pub slug: String,
    /// Whether the key that its root keys delegated signed all of it; else settings, policy and
    /// drafts may be another's.
    pub signed: bool,
    /// Whether it was restored into a temporary folder, and opened there as a node would.
    #[serde(default)]
    pub rehearsed: bool,
    /// When it was written.
    pub created: Option<Moment>,
    /// Epoch of the catalog in it.
    pub epoch: u64,
    /// Number of the head in it.
    pub seq: u64,
    /// Live entries in it.
    pub entries: u64,
    /// Number of files in the backup.
    pub members: u64,
    /// Paths of settings that lead out of the home, and so are not in it.
    pub outside: Vec<String>,
    /// Older backups that were removed, by `backup.keep`.
    pub removed: Vec<String>,
    /// The home that it was restored into.
    pub home: Option<String>,
    /// Where the former content of the home is now.
    pub replaced: Option<String>,
    /// The commands that lead on.
    pub next: Vec<String>,
}

impl Document for BackupData {
    const SCHEMA: &'static str = "kreisnetz.backup/1";
}

/// The backups of a folder.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct BackupListData {
    /// The backups, the newest first.
    pub items: Vec<BackupNote>,
}

impl Document for BackupListData {
    const SCHEMA: &'static str = "kreisnetz.backup_list/1";
}

/// A file with the name of a backup.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupNote {
    /// Path of the backup.
    pub file: String,
    /// Size of the file in bytes.
    pub bytes: u64,
}
