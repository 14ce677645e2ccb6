//! Journal for rolling back an interrupted `init`.
//!
//! All paths are recorded before the first file is written. While the journal exists, the home
//! counts as uninitialised, and the next run removes the listed files and starts over. Other files
//! are never touched.

use std::ffi::OsStr;
use std::fs;
use std::io::ErrorKind;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;

use kreisnetz_home::{
    Home, SECRET_MODE, io_failure, read_file, require_absent, sync_parent, write_new,
};

/// Separator between paths. NUL cannot occur in a path.
const SEPARATOR: u8 = 0;
/// Maximum journal size. Enough for about thirty paths of `PATH_MAX` (4 KiB).
const JOURNAL_BYTES_MAX: u64 = 256 * 1024;

pub struct Journal;

impl Journal {
    /// Records the files about to be created. Fails if any of them already exists.
    pub(super) fn begin(home: &Home, files: &[PathBuf]) -> Result<(), Failure> {
        let mut list = Vec::new();
        for path in files {
            require_absent(path)?;
            let path = std::path::absolute(path).map_err(|error| io_failure(path, &error))?;
            list.extend_from_slice(path.as_os_str().as_bytes());
            list.push(SEPARATOR);
        }
        write_new(&home.init_journal(), SECRET_MODE, &list)
    }

    /// Removes the files left by an interrupted run.
    pub(super) fn roll_back(home: &Home) -> Result<(), Failure> {
        let journal = home.init_journal();
        let list = match read_file(&journal, JOURNAL_BYTES_MAX) {
            Ok(list) => list,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            Err(error) => return Err(io_failure(&journal, &error)),
        };
        // Ignore a truncated last path: no file is created until the journal is complete.
        for path in list
            .split_inclusive(|byte| *byte == SEPARATOR)
            .filter_map(|path| path.strip_suffix(&[SEPARATOR]))
        {
            remove(Path::new(OsStr::from_bytes(path)))?;
        }
        remove(&journal)
    }

    /// Commits the files by removing the journal.
    pub fn commit(home: &Home) -> Result<(), Failure> {
        remove(&home.init_journal())?;
        sync_parent(&home.init_journal())
    }
}

fn remove(path: &Path) -> Result<(), Failure> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(io_failure(path, &error)),
        _ => Ok(()),
    }
}
