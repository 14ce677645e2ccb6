//! Reads the layout version of any store without migrating it.

use std::path::Path;

use redb::ReadableDatabase;

use crate::open::needs_migration;
use crate::tables::{FORMAT, META, META_FORMAT};
use crate::{OpenError, StorageError, database, record};

/// Returns the layout version of a store, repairing it first if needed. The store must not be open
/// for writing.
///
/// # Errors
///
/// [`OpenError`]. An unsupported layout version is not an error.
pub fn layout_version(path: &Path) -> Result<u64, OpenError> {
    Ok(match database::open_read_only(path) {
        Err(OpenError::NeedsRepair) => read(&database::open(path)?)?,
        opened => read(&opened?)?,
    })
}

pub(crate) fn read(database: &impl ReadableDatabase) -> Result<u64, StorageError> {
    record::read_number(&database.begin_read()?.open_table(META)?, META_FORMAT)
}

pub(crate) fn require_current(database: &impl ReadableDatabase) -> Result<(), OpenError> {
    let found = read(database)?;
    if needs_migration(found)? {
        return Err(OpenError::MigrationNeeded {
            found,
            known: FORMAT,
        });
    }
    Ok(())
}
