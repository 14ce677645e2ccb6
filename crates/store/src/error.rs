//! Database read and write errors.

use std::io::{self, ErrorKind};

/// An I/O error or data corruption.
///
/// After [`DiskFull`](Self::DiskFull) or [`Io`](Self::Io), all writes fail until the database is
/// reopened.
#[derive(Debug, thiserror::Error)]
pub enum StorageError {
    /// The disk is full or the quota is exceeded.
    #[error("no space left on disk")]
    DiskFull,
    /// Any other I/O error.
    #[error("I/O error: {0}")]
    Io(#[source] io::Error),
    #[error("the file is corrupt: {0}")]
    Corrupt(String),
}

impl StorageError {
    /// Creates an error for malformed stored data, described by `detail`.
    pub(crate) fn corrupt(detail: &str) -> Self {
        Self::Corrupt(detail.to_owned())
    }
}

impl From<io::Error> for StorageError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => Self::DiskFull,
            // redb reports these for a file that is truncated or not a redb database.
            ErrorKind::InvalidData | ErrorKind::UnexpectedEof => Self::Corrupt(error.to_string()),
            _ => Self::Io(error),
        }
    }
}

impl From<redb::Error> for StorageError {
    fn from(error: redb::Error) -> Self {
        match error {
            redb::Error::Io(error) => error.into(),
            redb::Error::Backend(error) => Self::Io(io::Error::other(error)),
            error @ (redb::Error::PreviousIo
            | redb::Error::DatabaseClosed
            | redb::Error::LockPoisoned(_)) => Self::Io(io::Error::other(error.to_string())),
            other => Self::Corrupt(other.to_string()),
        }
    }
}

macro_rules! from_redb {
    ($($error:ty),+) => { $(
        impl From<$error> for StorageError {
            fn from(error: $error) -> Self {
                redb::Error::from(error).into()
            }
        }
    )+ };
}

from_redb!(
    redb::StorageError,
    redb::TableError,
    redb::TransactionError,
    redb::CommitError,
    redb::CursorError,
    redb::SetDurabilityError
);

#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// Stored data is malformed or has an invalid digest or signature.
    #[error("the store is corrupt: {0}")]
    Corrupt(String),
    /// An I/O error.
    #[error(transparent)]
    Storage(StorageError),
}

impl From<StorageError> for ReadError {
    fn from(error: StorageError) -> Self {
        match error {
            StorageError::Corrupt(detail) => Self::Corrupt(detail),
            error => Self::Storage(error),
        }
    }
}

impl From<redb::StorageError> for ReadError {
    fn from(error: redb::StorageError) -> Self {
        StorageError::from(error).into()
    }
}

impl From<redb::TableError> for ReadError {
    fn from(error: redb::TableError) -> Self {
        StorageError::from(error).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_disk_full_from_other_errors() {
        for kind in [ErrorKind::StorageFull, ErrorKind::QuotaExceeded] {
            assert!(
                matches!(
                    StorageError::from(redb::StorageError::Io(kind.into())),
                    StorageError::DiskFull
                ),
                "{kind}"
            );
        }
        assert!(matches!(
            StorageError::from(redb::StorageError::Io(ErrorKind::PermissionDenied.into())),
            StorageError::Io(_)
        ));
        assert!(matches!(
            StorageError::from(redb::StorageError::PreviousIo),
            StorageError::Io(_)
        ));
    }
}
