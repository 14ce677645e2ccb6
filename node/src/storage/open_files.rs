//! Checks that the files that the process writes to still exist in the home.
//!
//! Somebody may delete or replace the home while its node runs. The process would not notice, and
//! everything that it writes afterwards would be lost.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

type Files = Vec<(PathBuf, Option<(u64, u64)>)>;

/// The identity of files at the time when they were opened. Clones share it.
#[derive(Clone, Debug)]
pub struct OpenFiles(Arc<Mutex<Files>>);

impl OpenFiles {
    /// Records which files are at these paths now.
    #[must_use]
    pub fn at(paths: impl IntoIterator<Item = PathBuf>) -> Self {
        let files = paths
            .into_iter()
            .map(|path| (path.clone(), identity(&path)));
        Self(Arc::new(Mutex::new(files.collect())))
    }

    /// Returns those that are gone, or are other files by now.
    #[must_use]
    pub fn lost(&self) -> Vec<PathBuf> {
        let files = self.lock();
        let lost = files
            .iter()
            .filter(|(path, opened)| identity(path) != *opened);
        lost.map(|(path, _)| path.clone()).collect()
    }

    /// Lets this process replace the files, without their appearing lost meanwhile.
    pub(super) fn replace<T>(&self, replace: impl FnOnce() -> T) -> T {
        let mut files = self.lock();
        let result = replace();
        for (path, opened) in files.iter_mut() {
            *opened = identity(path);
        }
        result
    }

    fn lock(&self) -> MutexGuard<'_, Files> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Device and number of a file.
fn identity(path: &Path) -> Option<(u64, u64)> {
    fs::metadata(path)
        .ok()
        .map(|found| (found.dev(), found.ino()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used, clippy::disallowed_methods)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_was_deleted_or_exchanged_is_lost_and_one_that_was_written_to_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let [deleted, exchanged, written] = ["a", "b", "c"].map(|name| folder.path().join(name));
        [&deleted, &exchanged, &written]
            .into_iter()
            .for_each(|path| fs::write(path, "1").unwrap());
        let files = OpenFiles::at([deleted.clone(), exchanged.clone(), written.clone()]);
        assert_eq!(files.lost().len(), 0);
        fs::remove_file(&deleted).unwrap();
        fs::write(folder.path().join("d"), "1").unwrap();
        fs::rename(folder.path().join("d"), &exchanged).unwrap();
        fs::write(&written, "2").unwrap();
        assert_eq!(files.lost(), [deleted, exchanged]);
    }
}
