//! Opens redb files with the settings that the store needs: durable two-phase commits,
//! checksums and a bounded cache.

use std::fs::OpenOptions;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use redb::{
    Builder, Database, Durability, ReadOnlyDatabase, ReadableDatabase, StorageBackend,
    WriteTransaction,
};

use crate::{OpenError, StorageError};

/// Size of the page cache. It never shrinks, and the kernel caches the file as well.
pub(crate) const CACHE_BYTES: usize = 8 * 1024 * 1024;

/// Shared handle to the database. Dropping the last clone closes the file. Any ongoing reads then
/// fail.
pub(crate) type DatabaseHandle = Arc<dyn ReadableDatabase + Send + Sync>;

fn builder() -> Builder {
    let mut builder = Builder::new();
    builder
        .set_cache_size(CACHE_BYTES)
        .set_check_integrity_on_open(true);
    builder
}

/// Atomically creates a database with mode 0600 at `path` and initializes it with `init`.
///
/// Fails if `path` exists.
pub(crate) fn create(
    path: &Path,
    init: impl FnOnce(&Database) -> Result<(), OpenError>,
) -> Result<Database, OpenError> {
    if path.try_exists().map_err(StorageError::from)? {
        return Err(OpenError::AlreadyExists);
    }
    let temp = temp_path(path);
    let database = create_temp(&temp)?;
    init(&database)?;
    // Unlike a rename, a hard link fails if `path` has been created in the meantime.
    std::fs::hard_link(&temp, path).map_err(StorageError::from)?;
    std::fs::remove_file(&temp).map_err(StorageError::from)?;
    sync_folder(path)?;
    Ok(database)
}

/// Creates an empty database, replacing any file left by an earlier attempt.
pub(crate) fn create_temp(path: &Path) -> Result<Database, OpenError> {
    match std::fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            return Err(StorageError::from(error).into());
        }
        _ => {}
    }
    create_empty(path)?;
    Ok(builder().create(path)?)
}

pub(crate) fn temp_path(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".unfinished");
    name.into()
}

fn create_empty(path: &Path) -> Result<(), StorageError> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)?;
    Ok(())
}

/// Opens a database for writing, repairs it if needed and runs a full integrity check.
pub(crate) fn open(path: &Path) -> Result<Database, OpenError> {
    require_file(path)?;
    Ok(builder().open(path)?)
}

/// Rejects anything but a regular file. Opening a FIFO could block forever.
fn require_file(path: &Path) -> Result<(), OpenError> {
    match std::fs::metadata(path) {
        Ok(metadata) if !metadata.is_file() => {
            Err(StorageError::corrupt("not a regular file").into())
        }
        _ => Ok(()),
    }
}

pub(crate) fn open_backend(backend: impl StorageBackend) -> Result<Database, OpenError> {
    Ok(builder().create_with_backend(backend)?)
}

/// Opens a database read-only, without an integrity check or repair. The check would read the whole file,
/// and let one damaged entry hide all others.
pub(crate) fn open_read_only(path: &Path) -> Result<ReadOnlyDatabase, OpenError> {
    require_file(path)?;
    Ok(builder()
        .set_check_integrity_on_open(false)
        .open_read_only(path)?)
}

/// Begins a write transaction with a durable two-phase commit.
pub(crate) fn begin_write(database: &Database) -> Result<WriteTransaction, StorageError> {
    let mut transaction = database.begin_write()?;
    transaction.set_durability(Durability::Immediate)?;
    transaction.set_two_phase_commit(true);
    Ok(transaction)
}

/// Syncs the parent directory so that a new file's directory entry is durable.
pub(crate) fn sync_folder(path: &Path) -> Result<(), StorageError> {
    let Some(folder) = path.parent() else {
        return Ok(());
    };
    let folder = if folder.as_os_str().is_empty() {
        Path::new(".")
    } else {
        folder
    };
    Ok(std::fs::File::open(folder)?.sync_all()?)
}
