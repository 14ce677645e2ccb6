//! Migrates the store of a stopped node, or undoes its last migration.

use std::fs;
use std::path::Path;

use kreisnetz_api::MigrateData;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_store::{FORMAT, OpenError, layout_version};

use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store::{self, open_failure, query_store};
use kreisnetz_home::store_copy::StoreCopy;
use kreisnetz_home::{Home, HomeLock, io_failure, sync_parent};
use kreisnetz_replica::index;

/// Migrates the store to the current format.
///
/// # Errors
///
/// `not_initialised`, `home_in_use`, `disk_full`, `store_newer`, `store_damaged`.
pub fn apply(home: &Home, dry_run: bool) -> Result<MigrateData, Failure> {
    home.require_initialised()?;
    let _lock = HomeLock::acquire(home)?;
    let (found, known) = (query_store(home, || layout(&home.store()))?, FORMAT);
    if found > known {
        let newer = OpenError::StoreNewer { found, known };
        return Err(open_failure(&home.store(), &newer));
    }
    if !dry_run {
        query_store(home, || store::open(home))?;
    } else if found < known {
        StoreCopy::new(home).require_space()?;
    }
    Ok(MigrateData {
        format_before: Some(found),
        format_after: known,
        dry_run,
    })
}

/// Restores the copy of the store that was made before the last migration.
///
/// Does nothing if there is no copy. Safe to retry after an interruption.
///
/// # Errors
///
/// `not_initialised`, `home_in_use`, or `store_damaged` if the copy is damaged.
pub fn undo(home: &Home, dry_run: bool) -> Result<MigrateData, Failure> {
    home.require_initialised()?;
    let _lock = HomeLock::acquire(home)?;
    let (store, copy) = (home.store(), StoreCopy::new(home));
    let has_copy = copy.path().exists();
    let format_before = match query_store(home, || layout(&store)) {
        Err(failure) if has_copy && failure.code() == ErrorCode::StoreDamaged => None,
        current => Some(current?),
    };
    let format_after = layout(if has_copy { copy.path() } else { &store })?;
    if !dry_run {
        // If the layouts are equal, the migration never ran. In that case the store may be newer
        // than the copy.
        if format_before != Some(format_after) {
            Failpoint::Migration.during(|| restore_copy(home, copy.path()))?;
        }
        copy.discard()?;
    }
    Ok(MigrateData {
        format_before,
        format_after,
        dry_run,
    })
}

fn restore_copy(home: &Home, copy: &Path) -> Result<(), Failure> {
    // The index contains change numbers that the restored store will reuse.
    index::folder::clear(&home.index()).map_err(|error| io_failure(&home.index(), &error))?;
    fs::rename(copy, home.store()).map_err(|error| io_failure(copy, &error))?;
    sync_parent(&home.store())
}

fn layout(path: &Path) -> Result<u64, Failure> {
    layout_version(path).map_err(|error| open_failure(path, &error))
}
