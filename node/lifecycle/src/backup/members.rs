//! Selects the files to back up.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;

use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::proposals;
use kreisnetz_home::{LOCAL_RELEASES_FILE, charter_file, io_failure, is_absent};
use kreisnetz_replica::index::SYNONYMS_FILE;

pub(super) const SETTINGS: &str = "config.toml";

/// The files at the top of the home that a backup contains. Another one needs a new `SCHEMA`.
pub(super) const FILES: [&str; 6] = [
    SETTINGS,
    SYNONYMS_FILE,
    LOCAL_RELEASES_FILE,
    kreisnetz_home::INVITATION_ADDRESSES_FILE,
    charter_file::FILE_NAME,
    kreisnetz_home::policy::FILE_NAME,
];

pub(super) const FOLDERS: [&str; 2] = ["conflicts", proposals::FOLDER];

/// Whether a restore may write the file `name` into the home.
pub(super) fn is_restorable(name: &str) -> bool {
    match name.split_once('/') {
        Some((folder, _)) => FOLDERS.contains(&folder),
        None => FILES.contains(&name),
    }
}

/// A file to back up and its name in the archive.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(super) struct Member {
    pub(super) name: String,
    pub(super) path: PathBuf,
}

#[derive(Debug, Default)]
pub(super) struct Members {
    pub(super) files: Vec<Member>,
    /// Paths skipped because they are symlinks.
    pub(super) outside: Vec<String>,
}

/// Lists the files to back up, such as settings and proposals. Symlinks are skipped.
pub(super) fn list_members(loaded: &LoadedConfig) -> Result<Members, Failure> {
    let home = loaded.home();
    let mut members = Members::default();
    for name in FILES.into_iter().chain(FOLDERS) {
        add(home.join(name), name.to_owned(), &mut members)?;
    }
    Ok(members)
}

fn add_folder(folder: &Path, name: &str, members: &mut Members) -> Result<(), Failure> {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) if is_absent(folder, &error) => return Ok(()),
        Err(error) => return Err(io_failure(folder, &error)),
    };
    let mut paths: Vec<PathBuf> = entries
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<Result<_, _>>()
        .map_err(|error| io_failure(folder, &error))?;
    paths.sort();

    for path in paths {
        let Some(part) = path.file_name().and_then(|part| part.to_str()) else {
            continue;
        };
        if part != proposals::INCOMING_FOLDER {
            let name = format!("{name}/{part}");
            add(path, name, members)?;
        }
    }
    Ok(())
}

fn add(path: PathBuf, name: String, members: &mut Members) -> Result<(), Failure> {
    match path.symlink_metadata() {
        Ok(metadata) if metadata.is_dir() => add_folder(&path, &name, members)?,
        Ok(metadata) if metadata.is_file() => members.files.push(Member { name, path }),
        Ok(metadata) if metadata.is_symlink() => members.outside.push(name),
        Err(error) if error.kind() != ErrorKind::NotFound => return Err(io_failure(&path, &error)),
        _ => {}
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::is_restorable;

    #[test]
    fn restores_only_what_a_backup_contains() {
        for name in [
            "config.toml",
            "proposals/log.jsonl",
            "conflicts/kuubu.1/.plan",
        ] {
            assert!(is_restorable(name), "{name}");
        }
        for name in [
            ".ssh/authorized_keys",
            ".profile",
            "counties.csv",
            "mail.json",
            "keys/x",
            "config.toml/x",
            "store.redb",
        ] {
            assert!(!is_restorable(name), "{name}");
        }
    }
}
