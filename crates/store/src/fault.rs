//! Database read and write errors.

use std::io::{self, ErrorKind};

/// An I/O error or data corruption.
///
/// After [`DiskFull`](Self::DiskFull) or [`Io`](Self::Io), all writes fail until the database is
/// reopened.
#[derive(Debug, thiserror::Error)]
pub enum StorageFault {
    /// The disk is full or the quota is exceeded.
    #[error("no space is left on the disk")]
    DiskFull,
    /// Any other I/O error.
    #[error("the disk does not read or write: {0}")]
    Io(#[source] io::Error),
    /// The file is corrupt.
    #[error("the file is damaged: {0}")]
    Damaged(String),
}

impl StorageFault {
    /// Creates an error for malformed stored data, described by `what`.
    pub(crate) fn damaged(what: &str) -> Self {
        Self::Damaged(what.to_owned())
    }
}

impl From<io::Error> for StorageFault {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => Self::DiskFull,
            // redb reports these for a file that is truncated or not a redb database.
            ErrorKind::InvalidData | ErrorKind::UnexpectedEof => Self::Damaged(error.to_string()),
            _ => Self::Io(error),
        }
    }
}

impl From<redb::Error> for StorageFault {
    fn from(error: redb::Error) -> Self {
        match error {
            redb::Error::Io(error) => error.into(),
            redb::Error::Backend(error) => Self::Io(io::Error::other(error)),
            error @ (redb::Error::PreviousIo
            | redb::Error::DatabaseClosed
            | redb::Error::LockPoisoned(_)) => Self::Io(io::Error::other(error.to_string())),
            other => Self::Damaged(other.to_string()),
        }
    }
}

macro_rules! from_redb {
    ($($error:ty),+) => { $(
        impl From<$error> for StorageFault {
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

/// Error reading from the store.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// Stored data is malformed or has an invalid digest or signature.
    #[error("the store is damaged: {0}")]
    Damaged(String),
    /// An I/O error.
    #[error(transparent)]
    Storage(StorageFault),
}

impl From<StorageFault> for ReadError {
    fn from(fault: StorageFault) -> Self {
        match fault {
            StorageFault::Damaged(what) => Self::Damaged(what),
            fault => Self::Storage(fault),
        }
    }
}

impl From<redb::StorageError> for ReadError {
    fn from(error: redb::StorageError) -> Self {
        StorageFault::from(error).into()
    }
}

impl From<redb::TableError> for ReadError {
    fn from(error: redb::TableError) -> Self {
        StorageFault::from(error).into()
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
                    StorageFault::from(redb::StorageError::Io(kind.into())),
                    StorageFault::DiskFull
                ),
                "{kind}"
            );
        }
        assert!(matches!(
            StorageFault::from(redb::StorageError::Io(ErrorKind::PermissionDenied.into())),
            StorageFault::Io(_)
        ));
        assert!(matches!(
            StorageFault::from(redb::StorageError::PreviousIo),
            StorageFault::Io(_)
        ));
    }
}
