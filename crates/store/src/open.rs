//! Errors from opening the store, and the check of its layout version.

use redb::ReadableDatabase;

use crate::tables::{FORMAT, META, META_FORMAT};
use crate::{StorageError, record};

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
    /// The store was written by a version of the program with another layout.
    #[error("the file has layout {found}, but this program reads only {FORMAT}")]
    Incompatible {
        /// Layout version of the file.
        found: u64,
    },
    /// The store was written by a version of the program whose redb has another file format.
    #[error("the file was written by another version of redb")]
    OtherFileFormat,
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
            redb::DatabaseError::UpgradeRequired(_) => Self::OtherFileFormat,
            // redb has no variant for a later format.
            redb::DatabaseError::Storage(redb::StorageError::Corrupted(reason))
                if reason.starts_with("Expected file format version") =>
            {
                Self::OtherFileFormat
            }
            redb::DatabaseError::Storage(redb::StorageError::Io(error))
                if error.kind() == std::io::ErrorKind::NotFound =>
            {
                Self::NotFound
            }
            other => Self::Storage(redb::Error::from(other).into()),
        }
    }
}

pub(crate) fn require_current_layout(database: &impl ReadableDatabase) -> Result<(), OpenError> {
    match layout_version(database)? {
        FORMAT => Ok(()),
        found => Err(OpenError::Incompatible { found }),
    }
}

fn layout_version(database: &impl ReadableDatabase) -> Result<u64, StorageError> {
    record::read_number(&database.begin_read()?.open_table(META)?, META_FORMAT)
}
