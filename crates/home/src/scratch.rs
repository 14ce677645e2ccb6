//! Tracks temporary files and directories for cleanup on Ctrl-C, which does not run destructors.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

static PATHS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Marks a temporary file or folder for [`Scratch::remove_all`] until this is dropped.
#[must_use]
pub struct Scratch(PathBuf);

impl Scratch {
    /// Marks a path that this process has created.
    pub fn mark(path: &Path) -> Self {
        paths().push(path.to_owned());
        Self(path.to_owned())
    }

    /// Removes all marked paths, ignoring errors. The process must exit afterwards.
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
