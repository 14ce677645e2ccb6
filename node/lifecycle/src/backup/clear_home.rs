//! Clears a home before a restore. Existing files are moved aside, never deleted.

use std::path::{Path, PathBuf};
use std::{fs, io};

use kreisnetz_api::Moment;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_home::unfinished::{REPLACED_PREFIX, RestoreMark, remove_all};
use kreisnetz_home::{FOLDER_MODE, Home, create_folder, io_failure, sync_parent};

use super::members::{FILES, FOLDERS};

/// Checks that `backup` may be restored into `home`.
///
/// # Errors
///
/// `already_initialised` if the home is not empty, unless it is to be replaced or its restore is unfinished.
pub(super) fn check(home: &Home, backup: &Path, replace: bool) -> Result<(), Failure> {
    if replace || RestoreMark::read(home)?.is_some() || list_home(home, backup)?.is_empty() {
        return Ok(());
    }
    Err(failure!(
        "error-already_initialised-restore",
        home = home.root().display()
    )
    .hint(msg!("hint-already_initialised-replace")))
}

/// Marks the home as unfinished, and moves its files into a new folder. Returns that folder, if there were
/// any. The caller must hold the home lock.
pub(super) fn clear(home: &Home, backup: &Path, now: Moment) -> Result<Option<PathBuf>, Failure> {
    let paths = list_home(home, backup)?;
    let file = std::path::absolute(backup).map_err(|error| io_failure(backup, &error))?;
    let mut mark = RestoreMark::read(home)?.unwrap_or_else(|| RestoreMark {
        file: String::new(),
        aside: (!paths.is_empty()).then(|| unused_name(home, now)),
        is_cleared: false,
    });
    mark.file = file.display().to_string();
    mark.write(home)?;

    let aside = mark.aside.as_ref().map(|name| home.resolve(name));
    if mark.is_cleared {
        remove_restored(home)?;
    } else if let Some(aside) = &aside {
        move_aside(&paths, aside)?;
    }
    mark.is_cleared = true;
    mark.write(home)?;
    Ok(aside)
}

/// Deletes what an interrupted restore has written. It may have come from another backup.
fn remove_restored(home: &Home) -> Result<(), Failure> {
    let members = FILES.iter().chain(&FOLDERS).map(|name| home.resolve(name));
    let mut paths = members.chain([home.identity(), home.store(), home.blobs()]);
    paths.try_for_each(|path| remove_all(&path))
}

/// Lists the files in the home, except sockets, logs and leftovers of earlier restores.
///
/// The folder with the `backup` is left out too, or the command could not be repeated.
fn list_home(home: &Home, backup: &Path) -> Result<Vec<PathBuf>, Failure> {
    let entries = match fs::read_dir(home.root()) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(io_failure(home.root(), &error)),
    };
    let mut paths: Vec<PathBuf> = entries
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<Result<_, _>>()
        .map_err(|error| io_failure(home.root(), &error))?;

    // A backup that only the user can reach is not in the home.
    let backup = backup.canonicalize().unwrap_or_default();
    let holds_backup = |path: &Path| {
        path.canonicalize()
            .is_ok_and(|real| backup.starts_with(real))
    };
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        *path != home.run_dir()
            && !name.starts_with(REPLACED_PREFIX)
            && !name.ends_with(".log")
            && name != "lost+found"
            && !holds_backup(path)
    });
    paths.sort();
    Ok(paths)
}

fn move_aside(paths: &[PathBuf], aside: &Path) -> Result<(), Failure> {
    create_folder(aside, FOLDER_MODE)?;
    for path in paths {
        let to = aside.join(path.file_name().unwrap_or_default());
        fs::rename(path, &to).map_err(|error| io_failure(path, &error))?;
    }
    sync_parent(aside)
}

/// Returns a name for the folder with the files that a restore moves aside.
fn unused_name(home: &Home, now: Moment) -> String {
    let digits: String = now
        .to_string()
        .chars()
        .filter(char::is_ascii_digit)
        .collect();
    let mut name = format!("{REPLACED_PREFIX}{digits}");
    let mut suffix = 1;
    while home.resolve(&name).exists() {
        suffix += 1;
        name = format!("{REPLACED_PREFIX}{digits}-{suffix}");
    }
    name
}
