//! Errors from scanning the files of a draft.

use std::io;

use crate::{ASSET_BYTES_MAX, DEPTH_MAX, FILE_BYTES_MAX, FILES_MAX};

/// Error scanning files. Paths are relative to the draft's folder if possible.
#[derive(Debug, thiserror::Error)]
pub enum ScanError {
    #[error("{path}: there is no such file or folder")]
    Missing { path: String },
    /// The path is absolute or has an empty, `.` or `..` component.
    #[error("{path}: a path lies below the folder, without `.`, `..` or empty parts")]
    Outside { path: String },
    /// The path is a symlink. Its target is not inspected.
    #[error("{path}: is a symbolic link, which is not followed")]
    Link { path: String },
    /// The path is a device, pipe or socket.
    #[error("{path}: is neither a file nor a folder")]
    Special { path: String },
    /// The name is not UTF-8. `path` contains replacement characters.
    #[error("{path}: the name is not UTF-8")]
    NotText { path: String },
    /// Two names differ only in their Unicode normalisation.
    #[error("{path}: two files are called so, with accents written in two ways; rename one")]
    SameName { path: String },
    /// Folders are nested too deeply.
    #[error("{path}: lies deeper than {DEPTH_MAX} parts")]
    TooDeep { path: String },
    #[error("{path}: has {size} bytes, a file has at most {FILE_BYTES_MAX}")]
    FileTooLarge {
        path: String,
        /// Size of the file in bytes.
        size: u64,
    },
    /// The total size exceeds the limit.
    #[error("{path}: with it the files have {size} bytes, an asset has at most {ASSET_BYTES_MAX}")]
    AssetTooLarge {
        /// The first file that exceeds the limit.
        path: String,
        /// Total size up to and including that file.
        size: u64,
    },
    #[error("{path}: is one file too many, an asset has at most {FILES_MAX}")]
    TooMany {
        /// The first file that exceeds the limit.
        path: String,
    },
    /// The size changed while the file was read.
    #[error("{path}: changed while it was read")]
    Changed { path: String },
    #[error("{path}: {source}")]
    Io { path: String, source: io::Error },
}

impl ScanError {
    /// Converts an I/O error at `path`.
    pub(crate) fn at(path: &str, error: impl Into<io::Error>) -> Self {
        let (path, source) = (path.to_owned(), error.into());
        if source.kind() == io::ErrorKind::NotFound {
            Self::Missing { path }
        } else {
            Self::Io { path, source }
        }
    }
}
