//! Backup and restore of a home, as a single tar file.
//!
//! A backup contains the data that no other county has: the node's signed catalog, identity,
//! settings, charter, policy and drafts. It never contains keys, so `recover` must create new ones
//! after a restore. Other counties' catalogs are fetched from the network again.
//!
//! `SHA256SUMS` is stored after the data files. It detects truncation and lets `sha256sum -c` check
//! an unpacked backup. It is signed with the county's signing key.

mod archive;
mod clear_home;
mod create;
mod members;
mod rehearse;
mod restore;
mod signature;
mod verify;

pub use kreisnetz_home::backup_files::{belongs_to, file_name, list};
pub(crate) use restore::unpack_missing;
pub(crate) use verify::{VerifiedBackup, verify};

use std::fs::File;
use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{BackupData, Moment};
use serde::{Deserialize, Serialize};

use kreisnetz_home::config::LoadedConfig;

/// A request to create, verify or restore a backup.
#[derive(Debug)]
pub enum BackupRequest {
    Create {
        /// Slug of the county being backed up.
        slug: String,
        /// The county's own catalog, as a bundle.
        catalog: File,
        /// Output path.
        target: PathBuf,
        now: Moment,
    },
    /// Verifies a backup with a trial restore into a temporary directory.
    Verify { file: PathBuf },
    Restore {
        file: PathBuf,
        /// Whether to move the home's existing files aside instead of failing.
        replace: bool,
        /// Whether to accept a backup without a valid signature.
        unsigned: bool,
        /// Whether to only run the checks, without writing anything.
        dry_run: bool,
        now: Moment,
    },
}

/// Executes a backup request.
///
/// # Errors
///
/// Depends on the operation; see [`BackupRequest`].
pub fn run(loaded: &LoadedConfig, request: BackupRequest) -> Result<BackupData, Failure> {
    match request {
        BackupRequest::Create {
            slug,
            catalog,
            target,
            now,
        } => create::create(loaded, &slug, catalog, &target, now),
        BackupRequest::Verify { file } => rehearse::rehearse(
            loaded,
            &verify(&file)?.require_signed()?.require_complete()?,
        ),
        BackupRequest::Restore {
            file,
            replace,
            unsigned,
            dry_run,
            now,
        } => {
            let backup = verify(&file)?;
            let backup = if unsigned {
                backup
            } else {
                backup.require_signed()?
            };
            restore::restore(
                loaded.home(),
                &backup.require_complete()?,
                replace,
                dry_run,
                now,
            )
        }
    }
}

/// Name of the metadata file in the archive.
const METADATA: &str = "backup.json";
/// Name of the catalog file in the archive.
const CATALOG: &str = "catalog.bundle";
/// Name of the checksum file in the archive.
const SUMS: &str = "SHA256SUMS";
/// Name of the file that contains the signature of `SHA256SUMS`.
const SIGNATURE: &str = "SHA256SUMS.sig";
/// Schema of [`Metadata`].
const SCHEMA: &str = "kreisnetz.backup-file/1";
/// Maximum size of an archived file that is read into memory.
const IN_MEMORY_BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Maximum number of files in a backup.
const MEMBERS_MAX: usize = 100_000;
/// Maximum size of `SHA256SUMS`.
const SUMS_BYTES_MAX: u64 = 16 * 1024 * 1024;

/// Metadata of a backup.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
struct Metadata {
    schema: String,
    /// Slug of the county that was backed up.
    slug: String,
    created: Moment,
    /// Version of the program that wrote the backup.
    version: String,
}
