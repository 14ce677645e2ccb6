//! Errors from scanning the files of a draft.

use std::io;

use kreisnetz_entries::manifest::{ASSET_BYTES_MAX, FILE_BYTES_MAX, FILES_MAX};
use kreisnetz_entries::path::PATH_PARTS_MAX;

/// Error scanning files. Paths are relative to the draft's folder if possible.
#[derive(Debug, thiserror::Error)]
pub enum ScanError {
    #[error("{path}: no such file or folder")]
    NotFound { path: String },
    /// The path is absolute or has an empty, `.` or `..` component.
    #[error("{path}: path must be relative, without `.`, `..` or empty components")]
    OutsideRoot { path: String },
    /// The path is a symlink. Its target is not inspected.
    #[error("{path}: is a symbolic link, which is not followed")]
    Symlink { path: String },
    /// The path is a device, pipe or socket.
    #[error("{path}: is neither a file nor a folder")]
    SpecialFile { path: String },
    /// The name is not UTF-8. `path` contains replacement characters.
    #[error("{path}: the name is not UTF-8")]
    NotUtf8 { path: String },
    /// Two names differ only in their Unicode normalisation.
    #[error("{path}: two file names differ only in Unicode normalisation; rename one")]
    NameCollision { path: String },
    /// Folders are nested too deeply.
    #[error("{path}: path has more than {PATH_PARTS_MAX} components")]
    TooDeep { path: String },
    #[error("{path}: file too large ({size} bytes, limit {FILE_BYTES_MAX})")]
    FileTooLarge {
        path: String,
        /// Size of the file in bytes.
        size: u64,
    },
    /// The total size exceeds the limit.
    #[error("{path}: asset too large ({size} bytes, limit {ASSET_BYTES_MAX})")]
    AssetTooLarge {
        /// Path of the file that pushed the total over the limit.
        path: String,
        /// Total size in bytes of the files counted so far.
        size: u64,
    },
    #[error("{path}: too many files in the asset (limit {FILES_MAX})")]
    TooManyFiles {
        /// The first file that exceeds the limit.
        path: String,
    },
    #[error("{path}: {source}")]
    Io { path: String, source: io::Error },
}

impl ScanError {
    /// Converts an I/O error at `path`.
    pub(crate) fn at(path: &str, error: impl Into<io::Error>) -> Self {
        let path = path.to_owned();
        let source = error.into();
        if source.kind() == io::ErrorKind::NotFound {
            Self::NotFound { path }
        } else {
            Self::Io { path, source }
        }
    }
}
