//! Exports the files of an asset to a folder, with a checksum file for `sha256sum -c`.
//!
//! Symlinks inside the folder are not followed, and archives are not unpacked. A file is
//! overwritten only if an earlier export wrote it and it is unmodified.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Write};
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};

use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_entries::path::SafePath;
use rustix::fs::{
    AtFlags, FileType, Mode, OFlags, fsync, mkdirat, openat, renameat, statat, syncfs, unlinkat,
};
use rustix::io::Errno;

use crate::hash::{self, Sha256};

/// Name of the checksum file, which is in `sha256sum` format.
pub const CHECKSUM_FILE: &str = "SHA256SUMS";
/// Alternative name for the checksum file, used when an exported file is already called
/// `SHA256SUMS`.
const FALLBACK_CHECKSUM_FILE: &str = "SHA256SUMS.kreisnetz";

const TEMP_FILE: &str = ".kreisnetz-unfinished";
/// Maximum size of a checksum file: 10,000 lines of 64 digits, two spaces and a path.
const CHECKSUM_FILE_BYTES_MAX: u64 = 10_000 * (64 + 2 + 800 + 1);
const BUFFER_BYTES: usize = 256 * 1024;

#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    /// The target file exists and must not be overwritten. Only unmodified files from an earlier
    /// export may be overwritten.
    #[error("{path}: already exists and does not match an earlier export")]
    Exists {
        /// Path of the file in the asset.
        path: String,
    },
    /// The path is a symlink or a device, or has a parent that is not a folder.
    #[error("{path}: refusing to write through a symlink or special file")]
    UnsafePath {
        /// Path of the file in the asset.
        path: String,
    },
    /// The content read from the source does not match the digest.
    #[error("{path}: checksum mismatch")]
    Mismatch {
        /// Path of the file in the asset.
        path: String,
    },
    #[error("no space left on disk")]
    DiskFull,
    #[error("{path}: {source}")]
    Io {
        /// Path of the file in the asset.
        path: String,
        source: io::Error,
    },
}

/// An export of one asset to a folder.
#[derive(Debug)]
pub struct Export<'m> {
    manifest: &'m Manifest,
    folder: PathBuf,
    root: OwnedFd,
    /// SHA-256 of each previously exported file, by path.
    previous_checksums: BTreeMap<String, [u8; 32]>,
}

impl<'m> Export<'m> {
    /// Opens the folder, creating it if necessary.
    pub fn open(folder: &Path, manifest: &'m Manifest) -> Result<Self, ExportError> {
        let display_path = folder.display().to_string();
        std::fs::create_dir_all(folder).map_err(|error| ExportError::at(&display_path, error))?;
        let flags = OFlags::RDONLY | OFlags::DIRECTORY | OFlags::CLOEXEC;
        let root = rustix::fs::open(folder, flags, Mode::empty())
            .map_err(|error| ExportError::at(&display_path, error))?;

        let mut export = Self {
            manifest,
            folder: folder.to_owned(),
            root,
            previous_checksums: BTreeMap::new(),
        };
        export.previous_checksums = export.read_checksums()?;
        Ok(export)
    }

    /// Returns the files that are missing or outdated, without writing anything.
    ///
    /// # Errors
    ///
    /// Fails on the first file that must not be overwritten.
    pub fn missing(&self) -> Result<Vec<&'m ManifestFile>, ExportError> {
        let mut missing = Vec::new();
        for file in self.manifest.files() {
            if self.is_missing(file)? {
                missing.push(file);
            }
        }
        Ok(missing)
    }

    /// Writes one file to a temporary path, verifies its digest and renames it into place.
    ///
    /// # Errors
    ///
    /// Fails on a digest mismatch, an unsafe path or an I/O error.
    pub fn write(&self, file: &ManifestFile, source: impl Read) -> Result<(), ExportError> {
        let path = file.path().as_str();
        let (folder, name) = self.create_parent(file.path())?;
        let target = self.create_temp_file(path)?;
        let copied = copy_and_hash(source, target, file.size())
            .map_err(|error| ExportError::at(path, error));
        match copied {
            Ok(digest) if digest == *file.sha256() => {}
            result => {
                let _ = unlinkat(&self.root, TEMP_FILE, AtFlags::empty());
                return Err(result.err().unwrap_or_else(|| ExportError::Mismatch {
                    path: path.to_owned(),
                }));
            }
        }
        renameat(&self.root, TEMP_FILE, &folder, name).map_err(|error| ExportError::at(path, error))
    }

    /// Writes the checksum file and syncs the export to disk.
    pub fn finish(self) -> Result<(), ExportError> {
        let name = checksum_file_name(self.manifest);
        let fail = |error: io::Error| ExportError::at(name, error);
        let mut target = io::BufWriter::new(self.create_temp_file(name)?);
        for file in self.manifest.files() {
            writeln!(target, "{}  {}", hex::encode(file.sha256()), file.path()).map_err(fail)?;
        }

        let target = target
            .into_inner()
            .map_err(|error| fail(error.into_error()))?;
        target.sync_all().map_err(fail)?;
        renameat(&self.root, TEMP_FILE, &self.root, name).map_err(|error| fail(error.into()))?;
        self.sync()
    }

    /// Syncs all files and folders, without adding the checksum file.
    pub fn sync(&self) -> Result<(), ExportError> {
        let synced = syncfs(&self.root).or_else(|_| fsync(&self.root));
        synced.map_err(|error| ExportError::at(".", io::Error::from(error)))
    }

    pub fn folder(&self) -> &Path {
        &self.folder
    }

    fn is_missing(&self, file: &ManifestFile) -> Result<bool, ExportError> {
        let Some(digest) = self.existing_digest(file)? else {
            return Ok(true);
        };
        if digest == *file.sha256() {
            return Ok(false);
        }

        let path = file.path().as_str();
        let is_from_earlier_export = self.previous_checksums.get(path) == Some(&digest);
        if is_from_earlier_export {
            Ok(true)
        } else {
            Err(ExportError::Exists {
                path: path.to_owned(),
            })
        }
    }

    /// Returns the SHA-256 of the regular file that is already at the path of `file`, if any.
    fn existing_digest(&self, file: &ManifestFile) -> Result<Option<[u8; 32]>, ExportError> {
        let path = file.path().as_str();
        let Some((folder, name)) = self.open_parent(file.path())? else {
            return Ok(None);
        };
        match statat(&folder, name, AtFlags::SYMLINK_NOFOLLOW) {
            Err(Errno::NOENT) => return Ok(None),
            Err(error) => return Err(ExportError::at(path, error)),
            Ok(found) if FileType::from_raw_mode(found.st_mode) != FileType::RegularFile => {
                return Err(ExportError::UnsafePath {
                    path: path.to_owned(),
                });
            }
            Ok(_) => {}
        }

        let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
        let existing = openat(&folder, name, flags, Mode::empty())
            .map_err(|error| ExportError::at(path, error))?;
        let digests = hash::hash(File::from(existing), u64::MAX - 1, |_| {})
            .map_err(|error| ExportError::at(path, error))?;
        Ok(Some(digests.sha256))
    }

    /// Opens the parent folder of a file, creating missing folders.
    fn create_parent<'p>(&self, path: &'p SafePath) -> Result<(OwnedFd, &'p str), ExportError> {
        let mut current = self
            .root
            .try_clone()
            .map_err(|error| ExportError::at(path.as_str(), error))?;
        let (parts, name) = split(path);
        for part in parts {
            match mkdirat(&current, part, Mode::from_raw_mode(0o755)) {
                Ok(()) | Err(Errno::EXIST) => {}
                Err(error) => return Err(ExportError::at(path.as_str(), error)),
            }
            current = open_subfolder(&current, part)
                .map_err(|error| ExportError::at(path.as_str(), error))?;
        }
        Ok((current, name))
    }

    fn open_parent<'p>(
        &self,
        path: &'p SafePath,
    ) -> Result<Option<(OwnedFd, &'p str)>, ExportError> {
        let mut current = self
            .root
            .try_clone()
            .map_err(|error| ExportError::at(path.as_str(), error))?;
        let (parts, name) = split(path);
        for part in parts {
            match open_subfolder(&current, part) {
                Ok(folder) => current = folder,
                Err(Errno::NOENT) => return Ok(None),
                Err(error) => return Err(ExportError::at(path.as_str(), error)),
            }
        }
        Ok(Some((current, name)))
    }

    /// Creates the temporary file, discarding any leftover from an earlier run.
    fn create_temp_file(&self, path: &str) -> Result<File, ExportError> {
        let _ = unlinkat(&self.root, TEMP_FILE, AtFlags::empty());
        let flags =
            OFlags::WRONLY | OFlags::CREATE | OFlags::EXCL | OFlags::NOFOLLOW | OFlags::CLOEXEC;
        let file = openat(&self.root, TEMP_FILE, flags, Mode::from_raw_mode(0o644));
        file.map(File::from)
            .map_err(|error| ExportError::at(path, error))
    }

    /// Reads the checksum file of a previous export, ignoring malformed lines.
    fn read_checksums(&self) -> Result<BTreeMap<String, [u8; 32]>, ExportError> {
        let name = checksum_file_name(self.manifest);
        let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
        let file = match openat(&self.root, name, flags, Mode::empty()) {
            Ok(file) => File::from(file),
            Err(Errno::NOENT) => return Ok(BTreeMap::new()),
            Err(error) => return Err(ExportError::at(name, error)),
        };

        let mut text = String::new();
        file.take(CHECKSUM_FILE_BYTES_MAX)
            .read_to_string(&mut text)
            .map_err(|error| ExportError::at(name, error))?;

        let line = |line: &str| {
            let (digest, path) = line.split_once("  ")?;
            let mut bytes = [0; 32];
            hex::decode_to_slice(digest, &mut bytes).ok()?;
            Some((path.to_owned(), bytes))
        };
        Ok(text.lines().filter_map(line).collect())
    }
}

impl ExportError {
    fn at(path: &str, error: impl Into<io::Error>) -> Self {
        let path = path.to_owned();
        let source = error.into();
        match source.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => Self::DiskFull,
            io::ErrorKind::NotADirectory | io::ErrorKind::IsADirectory => Self::UnsafePath { path },
            _ if source.raw_os_error() == Some(Errno::LOOP.raw_os_error()) => {
                Self::UnsafePath { path }
            }
            _ => Self::Io { path, source },
        }
    }
}

/// Picks a name for the checksum file that does not collide with the asset's files.
fn checksum_file_name(manifest: &Manifest) -> &'static str {
    let is_taken = manifest.files().iter().any(|file| {
        file.path()
            .parts()
            .next()
            .is_some_and(|part| part.eq_ignore_ascii_case(CHECKSUM_FILE))
    });
    if is_taken {
        FALLBACK_CHECKSUM_FILE
    } else {
        CHECKSUM_FILE
    }
}

fn split(path: &SafePath) -> (Vec<&str>, &str) {
    let mut parts: Vec<&str> = path.parts().collect();
    let name = parts.pop().unwrap_or_default();
    (parts, name)
}

fn open_subfolder(folder: &OwnedFd, part: &str) -> Result<OwnedFd, Errno> {
    openat(
        folder,
        part,
        OFlags::RDONLY | OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC,
        Mode::empty(),
    )
}

/// Copies `source` to `target` and returns the SHA-256 of the copied bytes. Stops after `size + 1`
/// bytes.
fn copy_and_hash(source: impl Read, mut target: File, size: u64) -> io::Result<[u8; 32]> {
    let mut source = source.take(size.saturating_add(1));
    let mut buffer = vec![0; BUFFER_BYTES];
    let mut sha256 = Sha256::new();
    loop {
        match source.read(&mut buffer) {
            Ok(0) => return Ok(sha256.finish()),
            Ok(read) => {
                sha256.update(&buffer[..read]);
                target.write_all(&buffer[..read])?;
            }
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}
