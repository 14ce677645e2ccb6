//! Write errors.

use std::io;
use std::path::Path;

/// Error writing to the store. Previously verified data remains valid.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// The disk is full, or free space would drop below the configured reserve.
    #[error("no space left on disk")]
    DiskFull,
    #[error("{path}: {source}")]
    Io { path: String, source: io::Error },
}

impl WriteError {
    /// Converts an I/O error at `path`.
    pub(crate) fn at(path: &Path, error: impl Into<io::Error>) -> Self {
        let source = error.into();
        if matches!(
            source.kind(),
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded
        ) {
            return Self::DiskFull;
        }
        Self::Io {
            path: path.display().to_string(),
            source,
        }
    }
}
