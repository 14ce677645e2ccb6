//! Selects the files to back up.

use std::fs;
use std::io::ErrorKind;
use std::path::{Component, Path, PathBuf};

use kreisnetz_api::failure::Failure;

use kreisnetz_entries::json_schema;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::proposals;
use kreisnetz_home::{VERSIONS_FILE, WITHDRAWN_FOLDER, charter_file, io_failure, is_absent};
use kreisnetz_replica::index::SYNONYMS_FILE;

use super::clear_home::REPLACED_PREFIX;

/// The files at the top of the home that a backup contains.
const FILES: [&str; 6] = [
    "config.toml",
    SYNONYMS_FILE,
    VERSIONS_FILE,
    kreisnetz_home::searches::FILE_NAME,
    charter_file::FILE_NAME,
    kreisnetz_home::policy::FILE_NAME,
];

/// Names that no folder of a backup may have. The folder of drafts can have any other name.
const RESERVED: [&str; 6] = [
    "keys",
    "run",
    "blobs",
    "index",
    "identity.cbor",
    "store.redb",
];

/// Whether a restore may write the file `name` into the home.
pub(super) fn is_restorable(name: &str) -> bool {
    match name.split_once('/') {
        Some((folder, _)) => is_restorable_folder(folder),
        None => FILES.contains(&name),
    }
}

fn is_restorable_folder(name: &str) -> bool {
    !(RESERVED.contains(&name)
        || FILES.contains(&name)
        || name.starts_with('.')
        || name.starts_with(REPLACED_PREFIX))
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
    /// Paths skipped because they are symlinks or outside the home.
    pub(super) outside: Vec<String>,
}

/// Lists the files to back up, such as settings and drafts. Symlinks are skipped.
pub(super) fn list_members(loaded: &LoadedConfig) -> Result<Members, Failure> {
    let (home, node) = (loaded.home(), &loaded.config.node);
    let mut members = Members::default();
    for name in FILES {
        add(home.join(name), name.to_owned(), &mut members)?;
    }
    match archive_name(home, &node.drafts) {
        Some(name) => add_folder(&home.join(&node.drafts), &name, &mut members)?,
        None => members.outside.push(node.drafts.display().to_string()),
    }
    add(home.join("conflicts"), "conflicts".to_owned(), &mut members)?;
    let name = proposals::FOLDER;
    add(home.join(name), name.to_owned(), &mut members)?;
    Ok(members)
}

/// Returns the name of `path` in the archive, or `None` if a restore would not write there.
///
/// The name is normalised as in a tar header, so that it matches the checksum list.
fn archive_name(home: &Path, path: &Path) -> Option<String> {
    let full = home.join(path);
    let parts = full.strip_prefix(home).ok()?.components();
    let path: PathBuf = parts.filter(|part| *part != Component::CurDir).collect();
    let is_inside = path
        .components()
        .all(|part| matches!(part, Component::Normal(_)));
    path.to_str()
        .filter(|name| is_inside && !name.is_empty() && is_restorable(&format!("{name}/")))
        .map(str::to_owned)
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
        // Draft names are always UTF-8.
        let Some(part) = path.file_name().and_then(|part| part.to_str()) else {
            continue;
        };
        // The node writes the schemas again when it starts.
        if ![
            WITHDRAWN_FOLDER,
            json_schema::FOLDER,
            proposals::INCOMING_FOLDER,
        ]
        .contains(&part)
        {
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
        for name in ["config.toml", "drafts/kuubu.toml", "entwuerfe/kuubu/.plan"] {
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
