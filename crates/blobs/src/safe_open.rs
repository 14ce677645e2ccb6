//! Opens files under a folder without following symlinks, even ones created concurrently.

use std::fs::File;
use std::os::fd::OwnedFd;
use std::path::Path;

use kreisnetz_entries::path::PATH_PARTS_MAX;
use rustix::fs::{AtFlags, Dir, FileType, Mode, OFlags, fstat, open, openat, statat};
use rustix::io::Errno;
use unicode_normalization::UnicodeNormalization;

use crate::ScanError;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum FileKind {
    Folder,
    File { size: u64 },
}

/// Opens the root folder. The root itself may be a symlink.
fn open_root(path: &Path) -> Result<OwnedFd, ScanError> {
    let flags = OFlags::RDONLY | OFlags::DIRECTORY | OFlags::CLOEXEC;
    open(path, flags, Mode::empty()).map_err(|error| ScanError::at(&path.to_string_lossy(), error))
}

/// Splits a path into components, rejecting empty ones, `.` and `..`.
pub(crate) fn components(path: &str) -> Result<Vec<&str>, ScanError> {
    let parts: Vec<&str> = path.split('/').collect();
    if parts
        .iter()
        .any(|part| matches!(*part, "" | "." | "..") || part.contains('\0'))
    {
        return Err(ScanError::OutsideRoot {
            path: path.to_owned(),
        });
    }
    if parts.len() > PATH_PARTS_MAX {
        Err(ScanError::TooDeep {
            path: path.to_owned(),
        })
    } else {
        Ok(parts)
    }
}

/// Returns the type of a directory entry. `path` is only used in errors.
pub(crate) fn kind(folder: &OwnedFd, name: &str, path: &str) -> Result<FileKind, ScanError> {
    let stat = statat(folder, name, AtFlags::SYMLINK_NOFOLLOW)
        .map_err(|error| ScanError::at(path, error))?;
    let path = path.to_owned();
    match FileType::from_raw_mode(stat.st_mode) {
        FileType::Directory => Ok(FileKind::Folder),
        FileType::RegularFile => Ok(FileKind::File {
            size: u64::try_from(stat.st_size).unwrap_or(u64::MAX),
        }),
        FileType::Symlink => Err(ScanError::Symlink { path }),
        _ => Err(ScanError::SpecialFile { path }),
    }
}

/// Normalises a name to NFC, as used in manifests.
pub(crate) fn normalise(name: &str) -> String {
    name.nfc().collect()
}

/// Returns `name` in the Unicode normalisation form that it has on disk.
pub(crate) fn on_disk_name(folder: &OwnedFd, name: &str) -> String {
    let is_missing = || {
        let found = statat(folder, name, AtFlags::SYMLINK_NOFOLLOW);
        matches!(found, Err(Errno::NOENT))
    };
    if name.is_ascii() || !is_missing() {
        return name.to_owned();
    }

    let wanted = normalise(name);
    let same = |entry: rustix::io::Result<rustix::fs::DirEntry>| {
        let name = entry.ok()?.file_name().to_str().ok()?.to_owned();
        (normalise(&name) == wanted).then_some(name)
    };
    // If the folder cannot be listed, return the name unchanged. Opening the file will report the
    // error.
    Dir::read_from(folder)
        .ok()
        .and_then(|entries| entries.into_iter().find_map(same))
        .unwrap_or_else(|| name.to_owned())
}

pub(crate) fn is_symlink(folder: &OwnedFd, name: &str) -> bool {
    statat(folder, name, AtFlags::SYMLINK_NOFOLLOW)
        .is_ok_and(|stat| FileType::from_raw_mode(stat.st_mode) == FileType::Symlink)
}

/// Whether `name` is a cache directory according to the Cache Directory Tagging Specification 0.6.
pub(crate) fn is_cache_dir(folder: &OwnedFd, name: &str) -> bool {
    statat(
        folder,
        format!("{name}/CACHEDIR.TAG"),
        AtFlags::SYMLINK_NOFOLLOW,
    )
    .is_ok()
}

/// Opens a subfolder.
pub(crate) fn folder(parent: &OwnedFd, name: &str, path: &str) -> Result<OwnedFd, ScanError> {
    let flags = OFlags::RDONLY | OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    openat(parent, name, flags, Mode::empty()).map_err(|error| ScanError::at(path, error))
}

/// Opens the parent folder of `path`. Returns the folder and the file's name on disk.
pub(crate) fn parent(root: &Path, path: &str) -> Result<(OwnedFd, String), ScanError> {
    let mut parts = components(path)?;
    let name = parts.pop().unwrap_or_default().to_owned();
    let mut current = open_root(root)?;
    for part in parts {
        let part = on_disk_name(&current, part);
        // Opening a symlink only reports "not a directory", so its type gives the better error.
        let opened = folder(&current, &part, path);
        current = opened.or_else(|error| kind(&current, &part, path).and(Err(error)))?;
    }
    let name = on_disk_name(&current, &name);
    Ok((current, name))
}

/// Opens a file under `root`, and follows no symlink below it.
///
/// # Errors
///
/// Fails if the path is invalid, is not a regular file or cannot be opened.
pub fn open_beneath(root: &Path, path: &str) -> Result<File, ScanError> {
    let (folder, name) = parent(root, path)?;
    // Without NONBLOCK, a pipe swapped in for the file would block forever.
    let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
    let file = openat(&folder, name.as_str(), flags, Mode::empty())
        .map_err(|error| ScanError::at(path, error))?;
    let stat = fstat(&file).map_err(|error| ScanError::at(path, error))?;
    if FileType::from_raw_mode(stat.st_mode) != FileType::RegularFile {
        return Err(ScanError::SpecialFile {
            path: path.to_owned(),
        });
    }
    Ok(File::from(file))
}
