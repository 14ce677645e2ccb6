//! Clears a home before a restore. Existing files are moved aside, never deleted.

use std::path::{Path, PathBuf};
use std::{fs, io};

use kreisnetz_api::Moment;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;

use kreisnetz_home::{FOLDER_MODE, Home, HomeLock, create_folder, io_failure, sync_parent};

/// Name prefix of the folder to which a restore moves the old files.
pub(super) const REPLACED_PREFIX: &str = "replaced-";

/// Returns the paths that must be moved aside before a restore.
///
/// # Errors
///
/// `already_initialised` if the home is not empty and `replace` is false.
pub(super) fn conflicting_paths(home: &Home, replace: bool) -> Result<Vec<PathBuf>, Failure> {
    let paths = list_home(home)?;
    if paths.is_empty() || replace {
        return Ok(paths);
    }
    Err(failure!(
        "error-already_initialised-restore",
        home = home.root().display()
    )
    .hint(msg!("hint-already_initialised-replace")))
}

/// Locks the home and moves `paths` into a new directory. Returns the lock and the directory. If
/// `paths` is empty, no directory is created.
///
/// # Errors
///
/// `home_in_use` if the node is running.
pub(super) fn clear(
    home: &Home,
    paths: &[PathBuf],
    now: Moment,
) -> Result<(HomeLock, Option<String>), Failure> {
    create_folder(home.root(), FOLDER_MODE)?;
    let lock = HomeLock::acquire(home)?;
    let aside = if paths.is_empty() {
        None
    } else {
        Some(move_aside(home, paths, now)?)
    };
    Ok((lock, aside))
}

/// Lists the files in the home, except sockets, logs and leftovers of earlier restores.
fn list_home(home: &Home) -> Result<Vec<PathBuf>, Failure> {
    let entries = match fs::read_dir(home.root()) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(io_failure(home.root(), &error)),
    };
    let mut paths: Vec<PathBuf> = entries
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<Result<_, _>>()
        .map_err(|error| io_failure(home.root(), &error))?;
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        *path != home.run_dir()
            && !name.starts_with(REPLACED_PREFIX)
            && !name.ends_with(".log")
            && name != "lost+found"
    });
    paths.sort();
    Ok(paths)
}

fn move_aside(home: &Home, paths: &[PathBuf], now: Moment) -> Result<String, Failure> {
    let aside = create_unique_folder(home, now)?;
    for path in paths {
        let to = aside.join(path.file_name().unwrap_or_default());
        fs::rename(path, &to).map_err(|error| io_failure(path, &error))?;
    }
    sync_parent(&home.config())?;
    Ok(aside.display().to_string())
}

/// Creates a uniquely named folder for the files that a restore moves aside.
fn create_unique_folder(home: &Home, now: Moment) -> Result<PathBuf, Failure> {
    let digits: String = now
        .to_string()
        .chars()
        .filter(char::is_ascii_digit)
        .collect();
    let mut aside: PathBuf = Path::join(home.root(), format!("{REPLACED_PREFIX}{digits}"));
    let mut suffix = 1;
    while aside.exists() {
        suffix += 1;
        aside = home
            .root()
            .join(format!("{REPLACED_PREFIX}{digits}-{suffix}"));
    }
    create_folder(&aside, FOLDER_MODE)?;
    Ok(aside)
}
