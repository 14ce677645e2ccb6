//! Checks complete files against the SHA-256 in their manifest.
//!
//! Transfers only verify BLAKE3, but users compare SHA-256. A publisher could list the BLAKE3 of
//! one file with the SHA-256 of another.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Seek};
use std::sync::{Arc, Mutex};
use std::time::SystemTime;

use kreisnetz_entries::manifest::{Manifest, ManifestFile};

use super::{BlobStore, FileSet, lock};
use crate::Blob;
use crate::hash::sha256;

/// Minimum size of a file whose checksum is cached.
const CACHED_BYTES_MIN: u64 = 1024 * 1024;
const CACHED_FILES_MAX: usize = 16_384;

/// The cached modification time and SHA-256 of a file. The mutex is held during hashing, so
/// concurrent readers hash the file only once.
type Checksum = Arc<Mutex<Option<(SystemTime, [u8; 32])>>>;

#[derive(Debug, Default)]
pub(super) struct Cache(Mutex<BTreeMap<Blob, Checksum>>);

impl Cache {
    fn entry(&self, blob: Blob) -> Checksum {
        if blob.size() < CACHED_BYTES_MIN {
            return Checksum::default();
        }
        let mut cache = lock(&self.0);
        if cache.len() >= CACHED_FILES_MAX && !cache.contains_key(&blob) {
            cache.pop_first();
        }
        Arc::clone(cache.entry(blob).or_default())
    }
}

/// The SHA-256 that files are known to have.
#[derive(Debug, Default)]
pub struct Checksums(pub(super) BTreeMap<Blob, [u8; 32]>);

impl Checksums {
    fn of(manifest: &Manifest) -> Self {
        let files = manifest.files().iter();
        Self(files.map(|file| (file.into(), *file.sha256())).collect())
    }

    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Whether the content that `file` names by its BLAKE3 is known to have the stated SHA-256.
    pub fn confirms(&self, file: &ManifestFile) -> bool {
        self.0.get(&file.into()) == Some(file.sha256())
    }
}

/// Error opening a stored file.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// The file is missing, incomplete or damaged. Downloading it again fixes this.
    #[error("the file is incomplete")]
    Incomplete,
    /// The content matches the BLAKE3 in the manifest, but not the SHA-256.
    #[error("file does not match the SHA-256 in the manifest")]
    ChecksumMismatch,
    #[error("failed to read file: {0}")]
    Io(#[from] io::Error),
}

impl BlobStore {
    /// Returns those of `files` that no verified version of the entry of `set` lists with the same checksums.
    pub fn unconfirmed<'m>(
        &self,
        set: &FileSet,
        mut files: Vec<&'m ManifestFile>,
    ) -> Vec<&'m ManifestFile> {
        let verified: Vec<_> = lock(&self.kept)
            .values()
            .filter(|kept| kept.set.is_version_of(set) && kept.valid == Some(true))
            .cloned()
            .collect();
        for version in verified {
            if files.iter().any(|file| version.holds(&Blob::from(*file)))
                && let Ok(Some(manifest)) = self.manifest(&version.set.id())
            {
                let known = Checksums::of(&manifest);
                files.retain(|file| !known.confirms(file));
            }
        }
        files
    }

    /// Opens a complete file, which may have been damaged since it was stored.
    pub fn open_unverified(&self, file: &ManifestFile) -> Result<File, ReadError> {
        let opened = self.open_complete(&file.into())?;
        opened.map(|(data, _)| data).ok_or(ReadError::Incomplete)
    }

    /// Opens a complete file after verifying its SHA-256. The check is cached for files of 1 MiB or
    /// more. Modifying the file invalidates the cached result.
    ///
    /// # Errors
    ///
    /// Fails if the file is incomplete, does not match the SHA-256 or cannot be read.
    pub fn read(&self, file: &ManifestFile) -> Result<File, ReadError> {
        let blob = Blob::from(file);
        let mut data = self.open_unverified(file)?;
        let modified = data.metadata()?.modified()?;

        let entry = self.checksums.entry(blob);
        let mut cached = lock(&entry);
        let sha256 = match *cached {
            Some((checked, sha256)) if checked == modified => sha256,
            _ => {
                let sha256 = sha256(&data)?;
                // Only BLAKE3 can tell a damaged file from a false manifest.
                if sha256 != *file.sha256() {
                    data.rewind()?;
                    if !blob.matches(&data) {
                        self.demote(&blob)?;
                        return Err(ReadError::Incomplete);
                    }
                }
                data.rewind()?;
                *cached = Some((modified, sha256));
                sha256
            }
        };

        if sha256 == *file.sha256() {
            Ok(data)
        } else {
            Err(ReadError::ChecksumMismatch)
        }
    }
}
