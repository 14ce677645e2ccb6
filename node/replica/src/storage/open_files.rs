//! Checks that this process's open files still exist in the home.
//!
//! If the home is deleted or replaced while the node runs, writes keep succeeding but are lost.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

type Files = Vec<(PathBuf, Option<(u64, u64)>)>;

/// Device and inode numbers of files at the time they were opened. Shared between clones.
#[derive(Clone, Debug)]
pub struct OpenFiles(Arc<Mutex<Files>>);

impl OpenFiles {
    /// Records the files currently at `paths`.
    pub fn new(paths: impl IntoIterator<Item = PathBuf>) -> Self {
        let files = paths.into_iter().map(|path| (path.clone(), file_id(&path)));
        Self(Arc::new(Mutex::new(files.collect())))
    }

    /// Returns the paths whose files have been deleted or replaced.
    pub fn lost(&self) -> Vec<PathBuf> {
        let files = self.lock();
        let lost = files
            .iter()
            .filter(|(path, opened)| file_id(path) != *opened);
        lost.map(|(path, _)| path.clone()).collect()
    }

    /// Runs `replace`, then refreshes the recorded file IDs so that the replaced files are not
    /// reported as lost.
    pub(super) fn replace<T>(&self, replace: impl FnOnce() -> T) -> T {
        let mut files = self.lock();
        let result = replace();
        for (path, opened) in files.iter_mut() {
            *opened = file_id(path);
        }
        result
    }

    fn lock(&self) -> MutexGuard<'_, Files> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns a file's device and inode numbers.
fn file_id(path: &Path) -> Option<(u64, u64)> {
    fs::metadata(path)
        .ok()
        .map(|metadata| (metadata.dev(), metadata.ino()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used, clippy::disallowed_methods)]
mod tests {
    use super::*;

    #[test]
    fn detects_deleted_and_replaced_files() {
        let folder = tempfile::tempdir().unwrap();
        let [deleted, replaced, written] = ["a", "b", "c"].map(|name| folder.path().join(name));
        [&deleted, &replaced, &written]
            .into_iter()
            .for_each(|path| fs::write(path, "1").unwrap());
        let files = OpenFiles::new([deleted.clone(), replaced.clone(), written.clone()]);
        assert_eq!(files.lost().len(), 0);
        fs::remove_file(&deleted).unwrap();
        fs::write(folder.path().join("d"), "1").unwrap();
        fs::rename(folder.path().join("d"), &replaced).unwrap();
        fs::write(&written, "2").unwrap();
        assert_eq!(files.lost(), [deleted, replaced]);
    }
}
