//! Backups of a home: one tar file with everything that no other county has.
//!
//! A backup contains the own catalog as it was signed, the identity, the settings, the network
//! file, the policy and the drafts. It never contains a key: after a restore, `recover` creates
//! new ones. Catalogs of other counties come back from the network.
//!
//! `SHA256SUMS` is the last member, so `sha256sum -c` checks an unpacked backup and a truncated
//! file is recognised. The county's signing key signs that list.

mod archive;
mod clear_home;
mod create;
mod members;
mod rehearse;
mod restore;
mod signature;
mod verify;

pub use create::{file_name, is_of, list, newest};
pub(crate) use restore::unpack_missing;
pub(crate) use verify::{WholeBackup, verify};

use std::fs::File;
use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{BackupData, Moment};
use serde::{Deserialize, Serialize};

use crate::config::Loaded;

/// A request to create, verify or restore a backup.
#[derive(Debug)]
pub enum BackupRequest {
    /// Create a backup.
    Create {
        /// Slug of the county whose backup it is.
        slug: String,
        /// The bundle of its own catalog.
        catalog: File,
        /// The file to write.
        target: PathBuf,
        /// Current time.
        now: Moment,
    },
    /// Verify a backup, and rehearse restoring it.
    Verify {
        /// Path of the file.
        file: PathBuf,
    },
    /// Restore a backup.
    Restore {
        /// Path of the file.
        file: PathBuf,
        /// Whether what is in the home may be moved aside.
        replace: bool,
        /// Whether it may be one that the county's key did not sign.
        unsigned: bool,
        /// Whether it is only looked through.
        dry_run: bool,
        /// Current time.
        now: Moment,
    },
}

/// Performs a request on a home.
///
/// # Errors
///
/// Those of the parts; see [`BackupRequest`].
pub fn perform(loaded: &Loaded, request: BackupRequest) -> Result<BackupData, Failure> {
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

/// The member that says what the backup is of.
const ABOUT: &str = "backup.json";
/// The member that holds the own catalog, as a bundle.
const CATALOG: &str = "catalog.bundle";
/// SHA-256 and path of each member before it.
const SUMS: &str = "SHA256SUMS";
/// The signature over the sums, which only they do not list.
const SIGNATURE: &str = "SHA256SUMS.sig";
/// Schema of [`About`].
const SCHEMA: &str = "kreisnetz.backup-file/1";
/// Bytes of a member that is read into memory at most.
const SMALL_BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Members of one backup at most.
const MEMBERS_MAX: usize = 100_000;
/// Bytes of the list of sums at most.
const SUMS_BYTES_MAX: u64 = 16 * 1024 * 1024;

/// What a backup says of itself; whose it is, and of which network, its catalog proves.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
struct About {
    schema: String,
    /// Slug of the county whose backup it is.
    slug: String,
    /// When it was written.
    created: Moment,
    /// The program that wrote it.
    version: String,
}
