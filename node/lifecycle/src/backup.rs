//! Backup and restore of a home, as a single tar file.
//!
//! A backup contains the data that no other county has: the node's signed catalog with its
//! files, identity, settings, charter, policy and proposals. It never contains keys, so `recover` must create new ones
//! after a restore. Other counties' catalogs are fetched from the network again. Of their files, it has
//! those that this county has adopted.
//!
//! `SHA256SUMS` is stored after the data files. It detects truncation and lets `sha256sum -c` check
//! an unpacked backup. Only the catalog is signed, so a restore shows the settings and the policy
//! for review.

mod access;
mod archive;
mod clear_home;
mod create;
pub(crate) mod files;
mod foreign;
mod members;
mod restore;
mod verify;

pub use access::access;
pub use create::create;
pub use kreisnetz_home::backup_files::{belongs_to, file_name, list};
pub use restore::{Restore, restore_files};
pub(crate) use verify::VerifiedBackup;
pub use verify::verify;

use kreisnetz_api::Moment;
use serde::{Deserialize, Serialize};

/// Name of the metadata file in the archive.
const METADATA: &str = "backup.json";
/// Name of the catalog file in the archive.
const CATALOG: &str = "catalog.bundle";
/// Folder of the published files in the archive.
const FILES_PREFIX: &str = "blobs/";
/// Name of the checksum file in the archive.
const SUMS: &str = "SHA256SUMS";
const SCHEMA: &str = "kreisnetz.backup-file/3";
/// Maximum size of an archived file that is read into memory.
const IN_MEMORY_BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Maximum number of files in a backup.
const MEMBERS_MAX: usize = 100_000;
/// Maximum size of `SHA256SUMS`.
const SUMS_BYTES_MAX: u64 = 16 * 1024 * 1024;

#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
struct Metadata {
    schema: String,
    /// Slug of the county that was backed up.
    slug: String,
    created: Moment,
    /// Version of the program that wrote the backup.
    version: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    foreign: Vec<foreign::ForeignSet>,
    /// Names of the sets that did not fit.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    left_out: Vec<String>,
}
