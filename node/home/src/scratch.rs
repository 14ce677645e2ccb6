//! Tracks temporary files and directories, so that they can be removed on Ctrl-C. Destructors do
//! not run in that case.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

static PATHS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Guard that registers a temporary path for deletion on Ctrl-C. Dropping the guard unregisters the
/// path.
#[must_use]
pub struct Scratch(PathBuf);

impl Scratch {
    /// Registers a temporary path that this process has created.
    pub fn mark(path: &Path) -> Self {
        paths().push(path.to_owned());
        Self(path.to_owned())
    }

    /// Deletes all registered temporary paths, ignoring errors. The process must exit afterwards.
    pub fn remove_all() {
        for path in paths().iter() {
            let _ = fs::remove_file(path).or_else(|_| fs::remove_dir_all(path));
        }
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        paths().retain(|path| *path != self.0);
    }
}

fn paths() -> MutexGuard<'static, Vec<PathBuf>> {
    PATHS.lock().unwrap_or_else(PoisonError::into_inner)
}
