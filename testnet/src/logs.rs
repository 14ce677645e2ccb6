//! Saves the logs of a failed run before its folder is removed.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::interrupt;
use crate::terminal::Terminal;

/// Maximum directory depth to search. The deepest log is `nodes/COUNTY/node.log`.
const DEPTH_MAX: usize = 2;

/// Copies all logs below `folder` to a new temporary folder and prints its path. Does nothing after
/// Ctrl-C.
pub(crate) fn preserve(terminal: Terminal, folder: &Path) {
    if interrupt::is_pending() {
        return;
    }
    terminal.stderr_line(&match save(folder) {
        Ok(saved) => format!("The logs of this run are in {}", saved.display()),
        Err(error) => format!("note: the logs could not be saved: {error}"),
    });
}

fn save(folder: &Path) -> io::Result<PathBuf> {
    let saved = tempfile::Builder::new()
        .prefix("kreisnetz-logs-")
        .tempdir()?
        .keep();
    copy_logs(folder, &saved, DEPTH_MAX)?;
    Ok(saved)
}

fn copy_logs(from: &Path, to: &Path, depth: usize) -> io::Result<()> {
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (path, copy) = (entry.path(), to.join(entry.file_name()));
        if entry.file_type()?.is_dir() && depth > 0 {
            copy_logs(&path, &copy, depth - 1)?;
        } else if path.extension().is_some_and(|extension| extension == "log") {
            fs::create_dir_all(to)?;
            fs::copy(path, copy)?;
        }
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn logs_outlive_their_folder() {
        let folder = tempfile::tempdir().unwrap();
        let home = folder.path().join("nodes/uelzen");
        fs::create_dir_all(&home).unwrap();
        fs::write(home.join("node.log"), "ready").unwrap();
        fs::write(home.join("store.redb"), "").unwrap();
        let saved = save(folder.path()).unwrap();
        drop(folder);
        assert_eq!(
            fs::read(saved.join("nodes/uelzen/node.log")).unwrap(),
            b"ready"
        );
        assert!(!saved.join("nodes/uelzen/store.redb").exists());
        fs::remove_dir_all(saved).unwrap();
    }
}
