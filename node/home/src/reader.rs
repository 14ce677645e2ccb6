//! Reader homes: a charter and a store, but no identity and no key.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Chain;
use kreisnetz_identity::Timestamp;
use kreisnetz_store::Store;

pub use crate::store::needs_identity;
use crate::store::open_failure;
use crate::{
    FOLDER_MODE, Home, HomeLock, PLAIN_MODE, create_folder, io_failure, read_file, read_text,
    replace, require_absent, sync_parent,
};

/// Maximum size of the file that records when the last sync happened.
const SYNC_RECORD_BYTES_MAX: u64 = 32;

/// Creates a read-only home. The caller must have verified `charter`.
///
/// Safe to retry after an interruption.
///
/// # Errors
///
/// - `exists` if the home has a store, a key or another charter, or if a file would be overwritten
/// - `home_in_use`
/// - an I/O error
pub fn create(home: &Home, charter: &Chain) -> Result<(), Failure> {
    require_absent_or_equal(&home.charter(), &charter.encode())?;
    require_absent_or_equal(&home.reader_marker(), b"")?;
    if !home.reader_marker().exists() {
        require_absent(&home.sync_record())?;
        require_absent(&home.reserve())?;
        // The node deletes an index that it cannot open.
        if std::fs::read_dir(home.index()).is_ok_and(|mut files| files.next().is_some()) {
            require_absent(&home.index())?;
        }
    }

    create_folder(home.root(), FOLDER_MODE)?;
    let _lock = HomeLock::acquire(home)?;
    for path in [home.store(), home.signing_key(), home.identity()] {
        require_absent(&path)?;
    }

    let path = home.store();
    let unfinished = home.run_dir().join("store.unfinished");
    remove_file(&unfinished)?;
    remove_file(&home.sync_record())?;
    replace(&home.charter(), PLAIN_MODE, &charter.encode())?;
    replace(&home.reader_marker(), PLAIN_MODE, b"")?;
    crate::store::mark_format(home)?;

    Store::create(&unfinished, charter.network())
        .map(drop)
        .map_err(|error| open_failure(&unfinished, &error))?;
    std::fs::rename(&unfinished, &path).map_err(|error| io_failure(&path, &error))?;
    sync_parent(&path)
}

/// Returns the paths that a read-only home needs but that do not exist yet. They are listed in the
/// order in which they can be deleted.
pub fn absent_paths(home: &Home) -> Vec<PathBuf> {
    let mut paths = vec![
        home.store(),
        home.format_marker(),
        home.sync_record(),
        home.reserve(),
        home.charter(),
        home.config(),
        home.invitation_addresses(),
        home.reader_marker(),
        home.index(),
        home.blobs(),
        home.run_dir(),
        home.root().to_owned(),
    ];
    paths.retain(|path| path.symlink_metadata().is_err());
    paths
}

/// Undoes [`create`] by deleting the paths in `created`. Does nothing unless the home belongs to a
/// reader.
///
/// `created` must be the result of calling [`absent_paths`] before [`create`].
pub fn remove(home: &Home, created: &[PathBuf]) -> Result<(), Failure> {
    if !home.reader_marker().exists() {
        return Ok(());
    }
    let _lock = HomeLock::acquire(home)?;
    // `init` may have held the lock.
    if !home.reader_marker().exists() {
        return Ok(());
    }

    for path in created {
        if path == home.root() {
            // Fails if the folder contains other files, which are not ours to delete.
            let _ = std::fs::remove_dir(path);
        } else if path.is_dir() {
            std::fs::remove_dir_all(path).map_err(|error| io_failure(path, &error))?;
        } else {
            remove_file(path)?;
        }
    }
    Ok(())
}

/// Converts a read-only home into one that can publish.
///
/// The caller must hold the home lock. The identity and keys must already be written.
pub fn promote(home: &Home) -> Result<(), Failure> {
    remove_file(&home.reader_marker())
}

/// Returns the time of the last successful sync, or `None` if none is on record.
pub fn last_sync(home: &Home) -> Option<Timestamp> {
    let text = read_text(&home.sync_record(), SYNC_RECORD_BYTES_MAX).ok()?;
    text.trim().parse().ok().map(Timestamp::from_seconds)
}

/// Records the time of a successful sync.
pub fn record_sync(home: &Home, at: Timestamp) -> Result<(), Failure> {
    let line = format!("{}\n", at.as_seconds());
    replace(&home.sync_record(), PLAIN_MODE, line.as_bytes())
}

fn require_absent_or_equal(path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    if read_file(path, bytes.len() as u64 + 1).is_ok_and(|found| found == bytes) {
        return Ok(());
    }
    require_absent(path)
}

fn remove_file(path: &Path) -> Result<(), Failure> {
    match std::fs::remove_file(path) {
        Ok(()) => sync_parent(path),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        Err(error) => Err(io_failure(path, &error)),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use kreisnetz_api::failure::ErrorCode;
    use kreisnetz_identity::NetworkId;

    use super::*;

    fn charter() -> Chain {
        Chain::unfounded(NetworkId::production(), "heide")
    }

    fn write(path: &Path, bytes: &[u8]) {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }

    #[test]
    fn data_directory_cleanup_keeps_preexisting_files() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let earlier = [
            home.run_dir().join("mine"),
            home.blobs().join("mine"),
            home.charter(),
        ];
        for path in &earlier {
            write(path, &charter().encode());
        }
        let created = absent_paths(&home);
        create(&home, &charter()).unwrap();
        remove(&home, &created).unwrap();
        assert!(earlier.iter().all(|path| path.exists()));
        assert!(!home.store().exists() && !home.reader_marker().exists());
    }

    #[test]
    fn creating_data_directory_never_overwrites_files() {
        for name in ["charter.cbor", "reader", "synced", "reserve", "index/mine"] {
            let folder = tempfile::tempdir().unwrap();
            let path = folder.path().join(name);
            write(&path, b"mine");
            let failure = create(&Home::new(folder.path()), &charter()).unwrap_err();
            assert_eq!(failure.code(), ErrorCode::Exists, "{name}");
            assert_eq!(fs::read(&path).unwrap(), b"mine");
        }
    }
}
