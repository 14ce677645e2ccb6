//! Errors from opening the store.

use crate::{FORMAT, StorageError};

/// Error opening or creating a store.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The file does not exist.
    #[error("no such file")]
    NotFound,
    /// The file to be created already exists.
    #[error("the file already exists")]
    AlreadyExists,
    /// Another process has the file open.
    #[error("another process has the file open")]
    AlreadyOpen,
    /// The store was not closed cleanly. To repair it, open it for writing while holding the home
    /// lock.
    #[error("the file was not closed cleanly and needs repair")]
    NeedsRepair,
    /// The store was written by a newer version of the program.
    #[error("the file has layout {found}, but this program supports only up to {known}")]
    StoreNewer {
        /// Layout version of the file.
        found: u64,
        /// Newest supported layout version.
        known: u64,
    },
    /// The store has an older layout and was not migrated.
    #[error("the file has layout {found} and must be migrated to {known} first")]
    MigrationNeeded {
        /// Layout version of the file.
        found: u64,
        /// Required layout version.
        known: u64,
    },
    /// An I/O error or data corruption.
    #[error(transparent)]
    Storage(#[from] StorageError),
}

impl From<redb::DatabaseError> for OpenError {
    fn from(error: redb::DatabaseError) -> Self {
        match error {
            redb::DatabaseError::DatabaseAlreadyOpen
            | redb::DatabaseError::LockProtocolMismatch => Self::AlreadyOpen,
            redb::DatabaseError::RepairAborted => Self::NeedsRepair,
            redb::DatabaseError::Storage(redb::StorageError::Io(error))
                if error.kind() == std::io::ErrorKind::NotFound =>
            {
                Self::NotFound
            }
            other => Self::Storage(redb::Error::from(other).into()),
        }
    }
}

/// Returns whether a store with this layout version must be migrated before use.
///
/// # Errors
///
/// [`OpenError::StoreNewer`].
pub(crate) fn needs_migration(found: u64) -> Result<bool, OpenError> {
    if found > FORMAT {
        return Err(OpenError::StoreNewer {
            found,
            known: FORMAT,
        });
    }
    Ok(found < FORMAT)
}
