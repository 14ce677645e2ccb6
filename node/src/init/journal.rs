//! The journal of `init`, with which an interrupted run is undone.
//!
//! It lists the paths of all files before the first one is written. While it exists the home has no
//! identity, so the next run removes these files and starts again. Files that are not listed are
//! never touched.

use std::ffi::OsStr;
use std::fs;
use std::io::ErrorKind;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;

use crate::home::{
    Home, SECRET_MODE, io_failure, read_file, require_absent, sync_folder_of, write_new,
};

/// Stands between two paths; no path has it.
const SEPARATOR: u8 = 0;
/// Bytes of the list at most: some thirty paths of 4 KiB (`PATH_MAX`).
const LIST_BYTES_MAX: u64 = 256 * 1024;

pub(crate) struct Journal;

impl Journal {
    /// Notes the files that are about to be made; one that is there already is in the way.
    pub(super) fn begin(home: &Home, files: &[PathBuf]) -> Result<(), Failure> {
        let mut list = Vec::new();
        for path in files {
            require_absent(path)?;
            let path = std::path::absolute(path).map_err(|error| io_failure(path, &error))?;
            list.extend_from_slice(path.as_os_str().as_bytes());
            list.push(SEPARATOR);
        }
        write_new(&home.unfinished(), SECRET_MODE, &list)
    }

    /// Takes away what an interrupted run has left.
    pub(super) fn clear(home: &Home) -> Result<(), Failure> {
        let trace = home.unfinished();
        let list = match read_file(&trace, LIST_BYTES_MAX) {
            Ok(list) => list,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            Err(error) => return Err(io_failure(&trace, &error)),
        };
        // A list that ends early was written before any file was.
        for path in list
            .split_inclusive(|byte| *byte == SEPARATOR)
            .filter_map(|path| path.strip_suffix(&[SEPARATOR]))
        {
            remove(Path::new(OsStr::from_bytes(path)))?;
        }
        remove(&trace)
    }

    /// Commits the files.
    pub(crate) fn end(home: &Home) -> Result<(), Failure> {
        remove(&home.unfinished())?;
        sync_folder_of(&home.unfinished())
    }
}

fn remove(path: &Path) -> Result<(), Failure> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(io_failure(path, &error)),
        _ => Ok(()),
    }
}
