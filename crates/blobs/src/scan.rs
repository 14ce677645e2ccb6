//! Computes the sizes and digests of a draft's files.

use std::os::fd::OwnedFd;
use std::path::Path;

use crate::list::Listing;
use crate::{ScanError, hash, safe_open};

/// Path, size and digests of a file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ScannedFile {
    path: String,
    size: u64,
    sha256: [u8; 32],
    blake3: [u8; 32],
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Progress {
    /// Bytes read.
    pub done: u64,
    /// Total size of all files.
    pub total: u64,
}

/// Hashes the files at `paths`, and returns them sorted bytewise by path.
///
/// Paths are `/`-separated and relative to `root`. Folders are scanned recursively, including
/// hidden files. Symlinks and cache directories inside them are skipped.
///
/// `progress` is called at least every 256 KiB.
///
/// Symlinks under `root` are never followed. Duplicates and empty folders are ignored.
///
/// # Errors
///
/// Returns the first [`ScanError`]. Limits are checked before any file is read.
pub fn scan(
    root: &Path,
    paths: &[&str],
    mut progress: impl FnMut(Progress),
) -> Result<Vec<ScannedFile>, ScanError> {
    let root = safe_open::root(root)?;
    let mut listing = Listing::default();
    for path in paths {
        listing.add(&root, path, &|_| false)?;
    }

    let mut state = Progress {
        done: 0,
        total: listing.bytes(),
    };
    let (files, _) = listing.into_parts();
    files
        .into_iter()
        .map(|(path, size)| {
            scan_file(&root, path, size, |bytes| {
                state.done += bytes;
                progress(state);
            })
        })
        .collect()
}

/// Returns the sorted paths of the files at `path`, and those of the skipped files: symlinks, cache
/// directories, and the names that match `is_excluded`.
pub fn list(
    root: &Path,
    path: &str,
    is_excluded: impl Fn(&str) -> bool,
) -> Result<(Vec<String>, Vec<String>), ScanError> {
    let mut listing = Listing::default();
    listing.add(&safe_open::root(root)?, path, &is_excluded)?;
    let (files, mut skipped) = listing.into_parts();
    skipped.sort();
    Ok((files.into_keys().collect(), skipped))
}

fn scan_file(
    root: &OwnedFd,
    path: String,
    listed_size: u64,
    on_progress: impl FnMut(u64),
) -> Result<ScannedFile, ScanError> {
    let (file, size) = safe_open::file(root, &path)?;
    if size != listed_size {
        return Err(ScanError::Changed { path });
    }
    let digests =
        hash::hash(file, size, on_progress).map_err(|error| ScanError::at(&path, error))?;
    if digests.bytes != size {
        return Err(ScanError::Changed { path });
    }
    Ok(ScannedFile {
        path,
        size,
        sha256: digests.sha256,
        blake3: digests.blake3,
    })
}

impl ScannedFile {
    /// Returns the relative, `/`-separated path. It has not been validated.
    pub fn path(&self) -> &str {
        &self.path
    }

    pub const fn size(&self) -> u64 {
        self.size
    }

    /// Returns the SHA-256 digest (FIPS 180-4).
    pub const fn sha256(&self) -> &[u8; 32] {
        &self.sha256
    }

    /// Returns the BLAKE3 digest, used to verify transfers.
    pub const fn blake3(&self) -> &[u8; 32] {
        &self.blake3
    }
}

/// Opens a file under `root` without following symlinks, as [`scan`] does.
///
/// # Errors
///
/// Fails if the path is invalid, is not a regular file or cannot be opened.
pub fn open_beneath(root: &Path, path: &str) -> Result<std::fs::File, ScanError> {
    let (file, _) = safe_open::file(&safe_open::root(root)?, path)?;
    Ok(file)
}
