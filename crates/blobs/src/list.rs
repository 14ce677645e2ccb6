//! Lists the files under a draft's paths without reading them.

use std::collections::BTreeSet;
use std::os::fd::OwnedFd;
use std::path::Path;

use kreisnetz_entries::manifest::{ASSET_BYTES_MAX, FILE_BYTES_MAX, FILES_MAX};
use rustix::fs::Dir;

use crate::ScanError;
use crate::safe_open::{self, FileKind};

/// Returns the sorted paths of the files at `path` under `root`, and those of the skipped files:
/// symlinks, cache directories, and the names that match `is_excluded`.
///
/// Paths are separated by `/`. No symlink below `root` is followed.
///
/// # Errors
///
/// Fails if `path` cannot be listed, or if its files exceed the limits of an asset.
pub fn list(
    root: &Path,
    path: &str,
    is_excluded: impl Fn(&str) -> bool,
) -> Result<(Vec<String>, Vec<String>), ScanError> {
    let (folder, name) = safe_open::parent(root, path)?;
    let mut listing = Listing::default();
    listing.visit(&folder, &name, path, &is_excluded)?;
    listing.skipped.sort();
    Ok((listing.files.into_iter().collect(), listing.skipped))
}

/// The files found so far.
#[derive(Debug, Default)]
struct Listing {
    files: BTreeSet<String>,
    bytes: u64,
    skipped: Vec<String>,
}

impl Listing {
    fn visit(
        &mut self,
        folder: &OwnedFd,
        name: &str,
        path: &str,
        is_excluded: &dyn Fn(&str) -> bool,
    ) -> Result<(), ScanError> {
        safe_open::components(path)?;
        match safe_open::kind(folder, name, path)? {
            FileKind::File { size } => self.add_file(path, size),
            FileKind::Folder => {
                self.add_folder(&safe_open::folder(folder, name, path)?, path, is_excluded)
            }
        }
    }

    /// Adds the contents of `folder` recursively. The limit on path depth bounds the recursion.
    fn add_folder(
        &mut self,
        folder: &OwnedFd,
        path: &str,
        is_excluded: &dyn Fn(&str) -> bool,
    ) -> Result<(), ScanError> {
        for entry in Dir::read_from(folder).map_err(|error| ScanError::at(path, error))? {
            let entry = entry.map_err(|error| ScanError::at(path, error))?;
            let name = entry.file_name();
            if matches!(name.to_bytes(), b"." | b"..") {
                continue;
            }
            let Ok(name) = name.to_str() else {
                return Err(ScanError::NotUtf8 {
                    path: format!("{path}/{}", name.to_string_lossy()),
                });
            };

            let normalised = safe_open::normalise(name);
            let child_path = format!("{path}/{normalised}");
            if normalised != name && safe_open::kind(folder, &normalised, &child_path).is_ok() {
                return Err(ScanError::NameCollision { path: child_path });
            }

            if is_excluded(name)
                || safe_open::is_symlink(folder, name)
                || safe_open::is_cache_dir(folder, name)
            {
                self.skipped.push(child_path);
            } else {
                self.visit(folder, name, &child_path, is_excluded)?;
            }
        }
        Ok(())
    }

    fn add_file(&mut self, path: &str, size: u64) -> Result<(), ScanError> {
        if self.files.contains(path) {
            return Ok(());
        }
        let path = path.to_owned();
        if size > FILE_BYTES_MAX {
            return Err(ScanError::FileTooLarge { path, size });
        }
        let bytes = self.bytes.saturating_add(size);
        if bytes > ASSET_BYTES_MAX {
            return Err(ScanError::AssetTooLarge { path, size: bytes });
        }
        if self.files.len() == FILES_MAX {
            return Err(ScanError::TooManyFiles { path });
        }
        self.bytes = bytes;
        self.files.insert(path);
        Ok(())
    }
}
