//! Responses of the `backup` commands.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Moment;
use crate::i18n::SuggestedCommand;

/// What a backup file holds.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupContents {
    /// Size of the file.
    pub bytes: u64,
    /// Id of the backup's publisher, 64 hex digits.
    pub publisher: String,
    /// Check digits of the publisher's id.
    pub check_digits: String,
    /// Slug of the backup's publisher.
    pub slug: String,
    pub created: Moment,
    /// Epoch of the catalog in the backup.
    pub epoch: u64,
    /// Sequence number of the catalog in the backup.
    pub seq: u64,
    /// Number of signed records in that catalog.
    pub records: u64,
    /// Number of files in the backup.
    pub members: u64,
    /// The files that are missing, because the node did not have them intact: `slug/path`, or `slug` for
    /// all files of an entry.
    pub lacking_files: Vec<String>,
    /// Slugs of other publishers' entries whose files did not fit into the backup.
    pub left_out: Vec<String>,
}

impl BackupContents {
    /// Whether the backup has all the files that it should have.
    pub const fn is_complete(&self) -> bool {
        self.lacking_files.is_empty() && self.left_out.is_empty()
    }
}

/// Result of `backup create`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupCreateData {
    pub dry_run: bool,
    pub file: String,
    /// `null` in a dry run.
    pub contents: Option<BackupContents>,
    /// Configured paths outside the home directory, which are not backed up.
    pub outside: Vec<String>,
    /// Older backups that were deleted because of the `backup.keep` setting.
    pub removed: Vec<String>,
}

impl Document for BackupCreateData {
    const SCHEMA: &'static str = "kreisnetz.backup_create/1";
}

/// Result of `backup verify`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupVerifyData {
    pub file: String,
    pub contents: BackupContents,
}

impl Document for BackupVerifyData {
    const SCHEMA: &'static str = "kreisnetz.backup_verify/1";
}

/// Result of `backup restore`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupRestoreData {
    pub dry_run: bool,
    pub file: String,
    pub contents: BackupContents,
    /// Text of the `config.toml` that a restore writes. Anybody with access to the backup may have
    /// changed it, like the policy and the charter.
    pub settings: Option<String>,
    /// Text of the `policy.toml` that a restore writes.
    pub policy: Option<String>,
    /// Check digits of the charter that a restore writes.
    pub network_check_digits: Option<String>,
    /// Home directory into which the backup was restored.
    pub home: String,
    /// Path to which the previous contents of the home directory were moved.
    pub replaced: Option<String>,
    /// Suggested next commands.
    pub next: Vec<SuggestedCommand>,
}

impl Document for BackupRestoreData {
    const SCHEMA: &'static str = "kreisnetz.backup_restore/1";
}

/// Result of `backup restore --files-only`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupFilesData {
    pub dry_run: bool,
    pub file: String,
    pub contents: BackupContents,
}

impl Document for BackupFilesData {
    const SCHEMA: &'static str = "kreisnetz.backup_files/1";
}

/// The backups in a directory.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct BackupListData {
    /// The backups, newest first.
    pub items: Vec<BackupItem>,
}

impl Document for BackupListData {
    const SCHEMA: &'static str = "kreisnetz.backup_list/1";
}

/// A backup file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct BackupItem {
    pub file: String,
    pub bytes: u64,
}
