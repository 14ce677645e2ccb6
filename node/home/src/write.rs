//! Durable file writes with explicit permissions.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::Path;

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;

use super::read::FileRejection;
use kreisnetz_entries::encoding::DecodeError;

/// The path argument that denotes standard output.
pub const DASH: &str = "-";

/// Fails if `path` is `-`. Users would expect that to mean standard output, not a file named `-`.
pub(super) fn reject_dash(path: &Path) -> Result<(), Failure> {
    if path == Path::new(DASH) {
        Err(failure!("error-usage-dash"))
    } else {
        Ok(())
    }
}

/// Creates a directory and its parents. An existing directory is left unchanged.
pub fn create_folder(path: &Path, mode: u32) -> Result<(), Failure> {
    if path.is_dir() {
        return Ok(());
    }
    DirBuilder::new()
        .recursive(true)
        .mode(mode)
        .create(path)
        .map_err(|error| io_failure(path, &error))
}

/// Checks that nothing exists at `path`, not even a dangling symlink.
pub fn require_absent(path: &Path) -> Result<(), Failure> {
    if path.symlink_metadata().is_ok() {
        Err(failure!("error-exists-path", path = path.display()).with_cause(Cause::LocalFile))
    } else {
        Ok(())
    }
}

/// Creates a new file, and syncs it and its directory.
///
/// # Errors
///
/// `exists` if the file already exists; otherwise see [`io_failure`].
pub fn write_new(path: &Path, mode: u32, bytes: &[u8]) -> Result<(), Failure> {
    reject_dash(path)?;
    let failed = |error: std::io::Error| io_failure(path, &error);
    let mut file = OpenOptions::new()
        .write(true)
        .create_new(true)
        .mode(mode)
        .open(path)
        .map_err(failed)?;
    if let Err(error) = file.write_all(bytes).and_then(|()| file.sync_all()) {
        // A partial file could be mistaken for a complete one.
        let _ = std::fs::remove_file(path);
        return Err(failed(error));
    }
    sync_parent(path)
}

/// Returns the file to [`replace`](super::replace) in place of `path`. Administrators link settings to a folder that they
/// keep in git.
pub(crate) fn behind_link(path: &Path) -> std::path::PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}

/// Syncs the parent directory of `path` to disk.
pub fn sync_parent(path: &Path) -> Result<(), Failure> {
    let Some(folder) = path.parent() else {
        return Ok(());
    };
    let folder = if folder.as_os_str().is_empty() {
        Path::new(".")
    } else {
        folder
    };
    #[expect(
        clippy::disallowed_methods,
        reason = "the directory is only opened to sync it"
    )]
    File::open(folder)
        .and_then(|folder| folder.sync_all())
        .map_err(|error| io_failure(folder, &error))
}

/// Converts an I/O error into an API error.
///
/// The code is `permission_denied`, `exists`, `not_found`, `disk_full`, `import_invalid`,
/// `too_large` or `internal`.
pub fn io_failure(path: &Path, error: &std::io::Error) -> Failure {
    if let Some(DecodeError { line }) = error.get_ref().and_then(|inner| inner.downcast_ref()) {
        return failure!("error-import_invalid-not_text", file = path, %line)
            .hint(msg!("hint-import_invalid-not_text"));
    }
    match error.get_ref().and_then(|inner| inner.downcast_ref()) {
        Some(FileRejection::NotAFile) => {
            return failure!("error-import_invalid-not_a_file", file = path)
                .hint(msg!("hint-import_invalid-not_a_file"));
        }
        Some(FileRejection::TooLong(limit)) => {
            return failure!("error-too_large-file", file = path.display(), %limit)
                .hint(msg!("hint-too_large-file"));
        }
        None => {}
    }

    let local = |failure: Failure| failure.with_cause(Cause::LocalFile);
    match error.kind() {
        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => {
            local(failure!("error-permission_denied-path", path))
        }
        ErrorKind::AlreadyExists => local(failure!("error-exists-path", path)),
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => {
            local(failure!("error-disk_full-path", path))
        }
        ErrorKind::NotFound => not_found(path),
        _ => Failure::internal(format!("{}: {error}", path.display())),
    }
}

/// Returns the error for a missing file. It names the folder if that is missing too.
fn not_found(path: &Path) -> Failure {
    let message = match path.parent() {
        Some(parent) if parent != Path::new("") && !parent.exists() => {
            msg!("error-not_found-no_folder", parent)
        }
        _ => msg!("error-not_found-file", file = path),
    };
    Failure::new(ErrorCode::NotFound, message).hint(msg!("hint-not_found-file"))
}
