//! Journal for rolling back an interrupted `init`.
//!
//! All paths are recorded before the first file is written. While the journal exists, the home
//! counts as uninitialised, and the next run removes the listed files and starts over. Other files
//! are never touched.
//!
//! A reader must keep working, so its journal has another name. That journal is valid only while
//! the home is a reader's: removing the reader's marker commits it.

use std::ffi::OsStr;
use std::fs;
use std::io::ErrorKind;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};

use kreisnetz_home::{
    Home, SECRET_MODE, io_failure, read_file, require_absent, sync_parent, write_new,
};

/// Separator between the paths in the journal.
const SEPARATOR: u8 = 0;
/// Maximum size of the journal. Enough for about thirty paths of 4 KiB each.
const JOURNAL_BYTES_MAX: u64 = 256 * 1024;

pub struct Journal;

impl Journal {
    /// Records the files about to be created. Fails if any of them already exists.
    pub(super) fn begin(home: &Home, files: &[PathBuf]) -> Result<(), Failure> {
        let mut list = Vec::new();
        for path in files {
            home.as_user(path, || require_absent(path))?;
            let path = std::path::absolute(path).map_err(|error| io_failure(path, &error))?;
            list.extend_from_slice(path.as_os_str().as_bytes());
            list.push(SEPARATOR);
        }
        write_new(&path(home), SECRET_MODE, &list)
    }

    /// Whether an interrupted `init` has left a journal behind.
    pub(super) fn exists(home: &Home) -> bool {
        path(home).exists()
    }

    /// Removes the files left by an interrupted run. The caller must hold the home lock.
    ///
    /// The node's user can write the journal. So only the `sheets` that the user has named in this run
    /// are removed with her rights.
    pub(super) fn roll_back(home: &Home, sheets: &[PathBuf]) -> Result<(), Failure> {
        let journal = path(home);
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
            let path = Path::new(OsStr::from_bytes(path));
            let is_named = |sheet| std::path::absolute(sheet).is_ok_and(|sheet| sheet == path);
            if sheets.iter().any(is_named) {
                home.as_user(path, || remove(path))?;
            } else if let Err(failure) = remove(path)
                && !(failure.code() == ErrorCode::PermissionDenied && home.acts_for_user())
            {
                return Err(failure);
            }
        }
        remove(&journal)
    }

    /// Commits the files by removing the journal.
    pub fn commit(home: &Home) -> Result<(), Failure> {
        remove(&home.init_journal())?;
        sync_parent(&home.init_journal())
    }

    /// Converts a read-only home into a publisher's home, and removes the journal.
    pub(super) fn promote(home: &Home) -> Result<(), Failure> {
        let journal = path(home);
        kreisnetz_home::reader::promote(home)?;
        remove(&journal)
    }
}

fn path(home: &Home) -> PathBuf {
    if home.is_reader() {
        home.run_dir().join("init.reader")
    } else {
        home.init_journal()
    }
}

fn remove(path: &Path) -> Result<(), Failure> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(io_failure(path, &error)),
        _ => Ok(()),
    }
}
