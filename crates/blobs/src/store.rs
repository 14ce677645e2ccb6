//! The blob store: one folder with complete files and with partial ones that grow.
//!
//! ```text
//! files/<root>-<size>    and .tree    complete: durable, renamed here last
//! partial/<root>-<size>  and .tree    incomplete; hashing shows which groups are valid
//! kept/<manifest>                     which assets are kept, and why
//! ```

mod checksum;
mod record;
mod retention;
mod retirement;

pub use checksum::ReadError;
pub use record::{Kept, Reason, read_manifest};
pub use retention::{Collected, KeepError, Limits, Reserve};

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bao_tree::io::EncodeError;
use bao_tree::io::sync::encode_ranges_validated;
use kreisnetz_catalog::groups::Groups;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_identity::Digest;

use crate::blob::chunks;
use crate::outboard::Hashes;
use crate::partial::{Known, beside};
use crate::{Blob, Partial, WriteError};

/// Maximum number of files to sync individually. Larger batches use `syncfs`.
const SYNCED_ONE_BY_ONE: usize = 8;

/// Stores the files of assets. The caller must ensure that only one process uses the folder.
#[derive(Debug)]
pub struct BlobStore {
    folder: PathBuf,
    limits: Limits,
    kept: Mutex<BTreeMap<Digest, Kept>>,
    /// State of the partial files opened since startup.
    known: Mutex<BTreeMap<Blob, Arc<Known>>>,
    checksums: checksum::Cache,
    /// Held during renames, so that a file is not opened while it is being moved.
    moving: Mutex<()>,
}

/// Error reading a slice.
#[derive(Debug, thiserror::Error)]
pub enum SliceError {
    /// Some of the requested groups are not stored.
    #[error("not held")]
    NotHeld,
    /// The file is corrupt on disk. It becomes a partial file and keeps its valid groups.
    #[error("the file was damaged on the disk")]
    Damaged,
    #[error("reading a file: {0}")]
    Io(#[from] io::Error),
}

/// Error importing a file.
#[derive(Debug, thiserror::Error)]
pub enum ImportError {
    /// The source has changed since it was hashed.
    #[error("the file changed while it was read")]
    Changed,
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// Reads a small, complete file from a store's folder. The store need not be open.
///
/// # Errors
///
/// I/O errors. A file that does not match both of its digests counts as absent.
pub fn read_whole(folder: &Path, file: &ManifestFile) -> io::Result<Option<Vec<u8>>> {
    match fs::read(folder.join("files").join(Blob::from(file).file_name())) {
        Ok(bytes) => Ok(Some(bytes).filter(|bytes| {
            blake3::hash(bytes).as_bytes() == file.blake3()
                && Digest::of(bytes).as_bytes() == file.sha256()
        })),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error),
    }
}

impl BlobStore {
    /// Opens the store in `folder`, creating it if necessary.
    ///
    /// # Errors
    ///
    /// Fails if the folders cannot be created or the records of kept assets cannot be read.
    pub fn open(folder: &Path, limits: Limits) -> Result<Self, WriteError> {
        for part in ["files", "partial", "kept"] {
            let path = folder.join(part);
            fs::create_dir_all(&path).map_err(|error| WriteError::at(&path, error))?;
        }
        let kept = record::read_all(&folder.join("kept"))?;
        Ok(Self {
            folder: folder.to_owned(),
            limits,
            kept: Mutex::new(kept),
            known: Mutex::default(),
            checksums: checksum::Cache::default(),
            moving: Mutex::default(),
        })
    }

    /// Whether the file is complete and synced to disk.
    #[must_use]
    pub fn is_whole(&self, blob: &Blob) -> bool {
        fs::metadata(self.whole(blob))
            .is_ok_and(|found| found.is_file() && found.len() == blob.size())
    }

    /// Returns the stored groups of a file. A partial file is rehashed on first access after
    /// startup.
    ///
    /// # Errors
    ///
    /// Fails if the partial file cannot be opened or read.
    pub fn held(&self, blob: &Blob) -> Result<Groups, WriteError> {
        if self.is_whole(blob) {
            return Ok(blob.groups());
        }
        if !self.growing(blob).exists() {
            Ok(Groups::none())
        } else {
            Ok(self.partial(blob)?.held())
        }
    }

    /// Opens a file for writing. A complete file is opened in place, which is safe because verified
    /// writes cannot change its content.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be created or opened.
    pub fn partial(&self, blob: &Blob) -> Result<Partial, WriteError> {
        let _still = lock(&self.moving);
        if self.is_whole(blob) {
            return Partial::open(
                &self.folder.join("files"),
                *blob,
                Arc::new(Known::all_of(blob)),
            );
        }
        let known = Arc::clone(lock(&self.known).entry(*blob).or_default());
        // A crash between the two renames in `finish` leaves the outboard at its final path.
        let (early, place) = (beside(&self.whole(blob)), beside(&self.growing(blob)));
        if early.exists() && !place.exists() {
            fs::rename(&early, &place).map_err(|error| WriteError::at(&place, error))?;
        }
        Partial::open(&self.folder.join("partial"), *blob, known)
    }

    /// Syncs a partial file to disk. Complete files are already synced.
    ///
    /// # Errors
    ///
    /// Fails on I/O errors.
    pub fn flush(&self, blob: &Blob) -> Result<(), WriteError> {
        if self.is_whole(blob) {
            Ok(())
        } else {
            self.partial(blob)?.sync()
        }
    }

    /// Syncs fully received files and marks them complete. Skips files that are already complete or
    /// still lack groups.
    ///
    /// # Errors
    ///
    /// Fails on I/O errors.
    pub fn finish(&self, blobs: &[Blob]) -> Result<(), WriteError> {
        let mut finished = Vec::new();
        for blob in blobs.iter().filter(|blob| !self.is_whole(blob)) {
            let partial = self.partial(blob)?;
            if partial.held() == blob.groups() {
                if blobs.len() <= SYNCED_ONE_BY_ONE {
                    partial.sync()?;
                }
                finished.push(*blob);
            }
        }
        if blobs.len() > SYNCED_ONE_BY_ONE && !finished.is_empty() {
            self.sync_all()?;
        }
        let _still = lock(&self.moving);
        // Another thread may have finished the same file in the meantime.
        for blob in finished.iter().filter(|blob| !self.is_whole(blob)) {
            let (from, to) = (self.growing(blob), self.whole(blob));
            if Hashes::bytes(blob) > 0 {
                rename(&beside(&from), &beside(&to))?;
            }
            rename(&from, &to)?;
            lock(&self.known).remove(blob);
        }
        if finished.is_empty() {
            Ok(())
        } else {
            sync_folder(&self.folder.join("files"))
        }
    }

    /// Reads `groups` in bao-tree encoding, each preceded by its parent hashes. The data is
    /// verified again while reading.
    ///
    /// # Errors
    ///
    /// Fails if a group is missing or corrupt, or on I/O errors.
    pub fn slice(&self, blob: &Blob, groups: &Groups) -> Result<Vec<u8>, SliceError> {
        if !blob.has(groups) {
            return Err(SliceError::NotHeld);
        }
        if let Some((data, hashes)) = self.open_whole(blob)? {
            return match encode(blob, groups, &data, hashes.as_ref()) {
                Err(SliceError::Damaged) => {
                    self.demote(blob)?;
                    Err(SliceError::Damaged)
                }
                encoded => encoded,
            };
        }
        if !self.growing(blob).exists() {
            return Err(SliceError::NotHeld);
        }
        let partial = self.partial(blob).map_err(io::Error::other)?;
        if !groups.difference(&partial.held()).is_empty() {
            return Err(SliceError::NotHeld);
        }
        let (data, hashes) = partial.files();
        encode(blob, groups, data, hashes)
    }

    /// Copies a file into the store unless it is already there. Call [`finish`](Self::finish) to
    /// sync it and mark it complete.
    ///
    /// # Errors
    ///
    /// Fails if the source does not match `blob`, or on I/O errors.
    pub fn import(&self, blob: &Blob, source: impl Read) -> Result<(), ImportError> {
        if self.is_whole(blob) {
            return Ok(());
        }
        let filled = self.partial(blob)?.fill(source);
        if !matches!(filled, Ok(true)) {
            // Delete the partial copy, because the disk may be full. The source still exists.
            self.forget(blob);
        }
        if filled? {
            Ok(())
        } else {
            Err(ImportError::Changed)
        }
    }

    /// Syncs the entire file system, since syncing each file costs several milliseconds. `syncfs`
    /// reports write errors since Linux 5.8.
    fn sync_all(&self) -> Result<(), WriteError> {
        let folder =
            File::open(&self.folder).map_err(|error| WriteError::at(&self.folder, error))?;
        rustix::fs::syncfs(folder).map_err(|error| WriteError::at(&self.folder, error))
    }

    /// Deletes a complete or partial file, if it exists.
    pub(crate) fn forget(&self, blob: &Blob) {
        lock(&self.known).remove(blob);
        for path in [self.whole(blob), self.growing(blob)] {
            let _ = fs::remove_file(&path);
            let _ = fs::remove_file(beside(&path));
        }
    }

    /// Turns a corrupt file back into a partial one, so that it is rehashed and can be repaired by
    /// a fetch.
    fn demote(&self, blob: &Blob) -> io::Result<()> {
        let _still = lock(&self.moving);
        let (from, to) = (self.whole(blob), self.growing(blob));
        if !from.exists() {
            return Ok(());
        }
        lock(&self.known).remove(blob);
        if Hashes::bytes(blob) > 0 {
            fs::rename(beside(&from), beside(&to))?;
        }
        fs::rename(from, to)
    }

    fn open_whole(&self, blob: &Blob) -> io::Result<Option<(File, Option<File>)>> {
        let path = self.whole(blob);
        let data = match File::open(&path) {
            Ok(data) if data.metadata()?.len() == blob.size() => data,
            Ok(_) => return Ok(None),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(error),
        };
        let hashes = if Hashes::bytes(blob) > 0 {
            Some(File::open(beside(&path))?)
        } else {
            None
        };
        Ok(Some((data, hashes)))
    }

    fn whole(&self, blob: &Blob) -> PathBuf {
        self.folder.join("files").join(blob.file_name())
    }

    fn growing(&self, blob: &Blob) -> PathBuf {
        self.folder.join("partial").join(blob.file_name())
    }
}

fn encode(
    blob: &Blob,
    groups: &Groups,
    data: &File,
    hashes: Option<&File>,
) -> Result<Vec<u8>, SliceError> {
    let mut encoded = Vec::with_capacity(usize::try_from(blob.slice_bytes(groups)).unwrap_or(0));
    match encode_ranges_validated(
        data,
        Hashes::new(blob, hashes),
        &chunks(groups),
        &mut encoded,
    ) {
        Ok(()) => Ok(encoded),
        Err(
            EncodeError::ParentHashMismatch(_)
            | EncodeError::LeafHashMismatch(_)
            | EncodeError::SizeMismatch,
        ) => Err(SliceError::Damaged),
        Err(EncodeError::Io(error)) => Err(SliceError::Io(error)),
        Err(error) => Err(SliceError::Io(io::Error::other(error))),
    }
}

fn rename(from: &Path, to: &Path) -> Result<(), WriteError> {
    fs::rename(from, to).map_err(|error| WriteError::at(to, error))
}

fn sync_folder(path: &Path) -> Result<(), WriteError> {
    File::open(path)
        .and_then(|folder| folder.sync_all())
        .map_err(|error| WriteError::at(path, error))
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // Updates are single steps, so the map is consistent even after a panic.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
