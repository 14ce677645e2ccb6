//! Remembers what each exported site holds, in one file for each folder.
//!
//! The first line of a record names the folder. The others are written and read by `kreisnetz-query`.

use std::fs;
use std::io::ErrorKind;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;
use kreisnetz_identity::Digest;

use crate::{
    AtomicFile, FOLDER_MODE, Home, PLAIN_MODE, create_folder, io_failure, open_file, replace,
    sync_parent,
};

const FOLDER: &str = "sites";
/// The one record of a home from version 0.14.0 or earlier. It does not name its folder.
const UNNAMED: &str = "site.txt";

fn path_of(home: &Home, site: &Path) -> PathBuf {
    let digest = Digest::of(site.as_os_str().as_bytes());
    home.root().join(FOLDER).join(format!("{digest}.txt"))
}

/// Records the `entries` of the export in the absolute folder `site`. `replaces_export` says whether
/// that folder had an export before.
pub fn save(
    home: &Home,
    site: &Path,
    entries: &[u8],
    replaces_export: bool,
) -> Result<(), Failure> {
    let path = path_of(home, site);
    let was_unnamed = replaces_export && !path.exists();

    let mut record = serde_json::to_vec(&site.to_string_lossy()).map_err(Failure::internal)?;
    record.push(b'\n');
    record.extend(entries);
    create_folder(&home.root().join(FOLDER), FOLDER_MODE)?;
    replace(&path, PLAIN_MODE, &record)?;

    if was_unnamed {
        remove(&home.root().join(UNNAMED))?;
    }
    Ok(())
}

/// Deletes the record of `site`, or the one that names no folder. Returns whether it existed.
pub fn forget(home: &Home, site: Option<&Path>) -> Result<bool, Failure> {
    match site {
        Some(site) => remove(&path_of(home, site)),
        None => remove(&home.root().join(UNNAMED)),
    }
}

fn remove(path: &Path) -> Result<bool, Failure> {
    match fs::remove_file(path) {
        Ok(()) => sync_parent(path).map(|()| true),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
        Err(error) => Err(io_failure(path, &error)),
    }
}

/// Copies the records of the `replaced` home, as far as they can be read. Its sites are still there.
pub fn keep(replaced: &Home, home: &Home) -> Result<(), Failure> {
    for path in list(replaced).unwrap_or_default() {
        if let (Ok(name), Ok(mut record)) = (path.strip_prefix(replaced.root()), open_file(&path)) {
            create_folder(&home.root().join(FOLDER), FOLDER_MODE)?;
            let target = home.root().join(name);
            let mut copy = AtomicFile::create(&target, PLAIN_MODE)?;
            if std::io::copy(&mut record, copy.file()).is_ok() {
                copy.commit(&target)?;
            }
        }
    }
    Ok(())
}

/// Returns the paths of all records. An export may delete one before it is read.
pub fn list(home: &Home) -> Result<Vec<PathBuf>, Failure> {
    let folder = home.root().join(FOLDER);
    let failed = |error| io_failure(&folder, &error);
    let mut paths = match fs::read_dir(&folder) {
        Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
        entries => {
            let paths = entries.map_err(failed)?.map(|entry| Ok(entry?.path()));
            paths.collect::<Result<_, _>>().map_err(failed)?
        }
    };
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    paths.sort();
    paths.push(home.root().join(UNNAMED));
    Ok(paths)
}

/// Returns the folder that the first `line` of a record names.
pub fn folder_in(line: &str) -> Option<String> {
    serde_json::from_str(line).ok()
}
