//! Pre-migration copy of the store, used for rollback.

use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_store::layout_version;

use super::disk_space::free_bytes;
use super::{AtomicFile, Home, SECRET_MODE, io_failure, open_file, read_text, replace};

/// Hours of uptime after which the pre-migration copy is deleted.
const RETENTION_HOURS: u64 = 24;
const MIB: u64 = 1 << 20;
/// Number of free bytes that a migration needs in addition to the copy.
const SPARE_BYTES: u64 = 8 * MIB;

/// A copy of the store from before a migration. Modifying it requires the home lock.
#[derive(Clone, Debug)]
pub struct StoreCopy {
    store: PathBuf,
    path: PathBuf,
    /// Path of the file that stores the node's uptime since the migration, in hours.
    hours: PathBuf,
}

impl StoreCopy {
    pub fn new(home: &Home) -> Self {
        Self {
            store: home.store(),
            path: home.resolve("store.before-upgrade.redb"),
            hours: home.resolve("store.before-upgrade.hours"),
        }
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Copies the store, which must be closed. `layout` is the store's format version. Fails with
    /// `disk_full` if the copy does not fit.
    pub fn create(&self, layout: u64) -> Result<(), Failure> {
        // A copy from an interrupted attempt may be stale and takes up space.
        if layout_version(&self.path).is_ok_and(|copied| copied == layout) {
            self.discard()?;
        }
        self.remove_unfinished()?;
        self.require_space()?;
        let mut store = open_file(&self.store).map_err(|error| io_failure(&self.store, &error))?;
        let mut copy = AtomicFile::create(&self.path, SECRET_MODE)?;
        if let Some(file) = copy.file() {
            io::copy(&mut store, file).map_err(|error| io_failure(&self.path, &error))?;
        }
        remove(&self.hours)?;
        copy.commit(&self.path)
    }

    pub fn require_space(&self) -> Result<(), Failure> {
        let store = fs::metadata(&self.store).map_err(|error| io_failure(&self.store, &error))?;
        let needed = store.len() + SPARE_BYTES;
        match self.path.parent().and_then(free_bytes) {
            Some(free) if free < needed => Err(Failure::new(ErrorCode::DiskFull)
                .detail("upgrade")
                .with("path", self.store.display())
                .with("needed_mib", needed.div_ceil(MIB))
                .with("free_mib", free / MIB)),
            _ => Ok(()),
        }
    }

    /// Adds one hour to the recorded node uptime. Deletes the store copy once the uptime reaches
    /// `RETENTION_HOURS`.
    pub fn count_hour(&self) -> Result<(), Failure> {
        if !self.path.exists() {
            return Ok(());
        }
        let counted = read_text(&self.hours, 16).ok();
        let hours = counted.and_then(|text| text.parse().ok()).unwrap_or(0) + 1_u64;
        if hours < RETENTION_HOURS {
            return replace(&self.hours, SECRET_MODE, hours.to_string().as_bytes());
        }
        self.discard()?;
        tracing::info!(
            event = "store_copy_deleted",
            "the node has run for a day; the migration can no longer be undone"
        );
        Ok(())
    }

    pub fn discard(&self) -> Result<(), Failure> {
        self.remove_unfinished()?;
        remove(&self.path)?;
        remove(&self.hours)
    }

    fn remove_unfinished(&self) -> Result<(), Failure> {
        remove(&self.path.with_added_extension("unfinished"))
    }
}

/// Deletes all copies of the store, including damaged ones. They may contain erased data.
pub fn discard_all(home: &Home) -> Result<(), Failure> {
    let copy = StoreCopy::new(home);
    let failed = |error| io_failure(home.root(), &error);
    for file in fs::read_dir(home.root()).map_err(failed)? {
        let file = file.map_err(failed)?;
        let is_damaged = (file.file_name().to_str())
            .is_some_and(|name| name.starts_with("store.damaged-") && name.ends_with(".redb"));
        if is_damaged || file.path() == copy.path {
            remove(&file.path())?;
            tracing::warn!(event = "store_copy_deleted", path = %file.path().display(), "a copy of the store was deleted, because it may contain blocked or erased entries");
        }
    }
    copy.discard()?;
    // An interrupted rewrite may have left a file behind. The next rewrite needs that space.
    remove(&copy.store.with_added_extension("unfinished"))
}

/// Fails with `disk_full` unless a new file of this size fits into the home.
pub fn require_free(home: &Home, bytes: u64) -> Result<(), Failure> {
    match free_bytes(home.root()) {
        Some(free) if free < bytes + SPARE_BYTES => Err(Failure::new(ErrorCode::DiskFull)),
        _ => Ok(()),
    }
}

fn remove(path: &Path) -> Result<(), Failure> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(io_failure(path, &error)),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copy_expires_after_24_hours_of_uptime() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        fs::write(home.store(), "Uelzen").unwrap();
        let copy = || StoreCopy::new(&home);
        for layout in [5, 6] {
            copy().create(layout).unwrap();
            (0..23).for_each(|_| copy().count_hour().unwrap());
            assert_eq!(fs::read(copy().path()).unwrap(), b"Uelzen");
        }
        copy().count_hour().unwrap();
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }
}
