//! The blob store: one folder with complete files and with partial ones.
//!
//! ```text
//! files/<root>-<size>    and .tree    complete: durable, renamed here last
//! partial/<root>-<size>  and .tree    incomplete; hashing shows which groups are valid
//! kept/<file set>                  its manifest, why it is kept, and which files it holds
//! ```

mod checksum;
mod record;
mod repair;
mod retention;
mod room;

pub use checksum::{Checksums, ReadError};
pub use record::{
    Audience, FileSet, Kept, Purpose, RequestStamp, Retention, read_all, read_manifest, read_record,
};
pub use room::{Limits, RoomError};

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bao_tree::io::EncodeError;
use bao_tree::io::sync::encode_ranges_validated;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_identity::Digest;

use crate::blob::chunk_ranges;
use crate::gaps::Gaps;
use crate::outboard::OutboardFile;
use crate::partial::{SharedState, outboard_path};
use crate::{Blob, PartialFile, WriteError};

/// Maximum number of files to sync individually instead of syncing the whole file system.
const INDIVIDUAL_SYNCS_MAX: usize = 8;

/// Stores the files of assets. The caller must ensure that only one process uses the folder.
#[derive(Debug)]
pub struct BlobStore {
    folder: PathBuf,
    limits: Limits,
    kept: Mutex<BTreeMap<Digest, Kept>>,
    intake: Mutex<room::Intake>,
    /// State of the partial files opened since startup.
    partials: Mutex<BTreeMap<Blob, Arc<SharedState>>>,
    checksums: checksum::Cache,
    lost: Mutex<repair::LostRecords>,
    /// Lock that prevents opening a file while it is being renamed.
    rename_lock: Mutex<()>,
}

/// Error reading part of a file.
#[derive(Debug, thiserror::Error)]
pub enum SliceError {
    /// The file is incomplete, or the groups lie beyond its end.
    #[error("requested groups are not stored")]
    NotStored,
    /// The file is corrupt on disk, and has been marked as incomplete. Its intact groups are kept.
    #[error("file is corrupt on disk")]
    Corrupt,
    #[error("failed to read file: {0}")]
    Io(#[from] io::Error),
}

#[derive(Debug, thiserror::Error)]
pub enum ImportError {
    /// The source has changed since it was hashed.
    #[error("file changed while being read")]
    Changed,
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// Returns the path at which the store in `folder` keeps a complete file.
pub fn stored_path(folder: &Path, file: &ManifestFile) -> PathBuf {
    folder.join("files").join(Blob::from(file).file_name())
}

/// Reads a file from the store in `folder` without opening the store. Returns `None` if the file is
/// missing or corrupt.
pub fn read_complete(folder: &Path, file: &ManifestFile) -> io::Result<Option<Vec<u8>>> {
    match fs::read(stored_path(folder, file)) {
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
    /// Fails on I/O errors. A damaged record is skipped: see [`Self::lost_records`].
    pub fn open(folder: &Path, limits: Limits) -> Result<Self, WriteError> {
        for part in ["files", "partial", "kept"] {
            let path = folder.join(part);
            fs::create_dir_all(&path).map_err(|error| WriteError::at(&path, error))?;
        }
        let kept = record::read_all(folder)?;
        Ok(Self {
            folder: folder.to_owned(),
            limits,
            lost: Mutex::new(repair::LostRecords::find(folder, &kept)?),
            kept: Mutex::new(kept),
            intake: Mutex::default(),
            partials: Mutex::default(),
            checksums: checksum::Cache::default(),
            rename_lock: Mutex::default(),
        })
    }

    /// Whether the file is complete and synced to disk.
    pub fn is_complete(&self, blob: &Blob) -> bool {
        fs::metadata(self.complete_path(blob))
            .is_ok_and(|metadata| metadata.is_file() && metadata.len() == blob.size())
    }

    /// Returns the groups of a file that are not on disk. If the file is incomplete, the first call
    /// hashes it to find out.
    pub fn gaps(&self, blob: &Blob) -> Result<Gaps, WriteError> {
        if self.is_complete(blob) {
            Ok(Gaps::default())
        } else if self.partial_path(blob).exists() || self.complete_path(blob).exists() {
            Ok(self.partial(blob)?.gaps())
        } else {
            Ok(Gaps::all(blob))
        }
    }

    /// Opens the file into which `blob` is downloaded. If `blob` is already stored, opens the
    /// complete file.
    pub fn partial(&self, blob: &Blob) -> Result<PartialFile, WriteError> {
        let _guard = lock(&self.rename_lock);
        if self.is_complete(blob) {
            return PartialFile::open(
                &self.folder.join("files"),
                *blob,
                Arc::new(SharedState::complete()),
            );
        }
        // A file of the wrong length may still have intact groups.
        if self.complete_path(blob).exists() {
            rename(&self.complete_path(blob), &self.partial_path(blob))?;
            lock(&self.partials).remove(blob);
        }
        let state = Arc::clone(lock(&self.partials).entry(*blob).or_default());

        // A crash between the two renames in `finish` leaves the outboard at its final path.
        let final_outboard = outboard_path(&self.complete_path(blob));
        let partial_outboard = outboard_path(&self.partial_path(blob));
        if final_outboard.exists() && !partial_outboard.exists() {
            fs::rename(&final_outboard, &partial_outboard)
                .map_err(|error| WriteError::at(&partial_outboard, error))?;
        }

        PartialFile::open(&self.folder.join("partial"), *blob, state)
    }

    /// Syncs `blobs`, and marks the fully received ones as complete. Returns the SHA-256 of those that
    /// have arrived in order.
    pub fn finish(&self, blobs: &[Blob]) -> Result<Checksums, WriteError> {
        let syncs_individually = blobs.len() <= INDIVIDUAL_SYNCS_MAX;
        let mut finished = Vec::new();
        let mut checksums = Checksums::default();
        for blob in blobs.iter().filter(|blob| !self.is_complete(blob)) {
            let partial = self.partial(blob)?;
            // Checked before the sync, because a download may still be writing.
            if partial.gaps().is_empty() {
                finished.push(*blob);
                checksums.0.extend(partial.sha256().map(|sum| (*blob, sum)));
            }
            if syncs_individually {
                partial.sync()?;
            }
        }

        if !syncs_individually && !finished.is_empty() {
            self.sync_all()?;
        }

        let _guard = lock(&self.rename_lock);
        // Another thread may have finished the same file in the meantime.
        for blob in finished.iter().filter(|blob| !self.is_complete(blob)) {
            self.promote(blob)?;
        }

        if !finished.is_empty() {
            sync_folder(&self.folder.join("files"))?;
        }
        Ok(checksums)
    }

    /// Reads and verifies groups of a file, complete or not, and encodes them with their hashes.
    ///
    /// # Errors
    ///
    /// Fails if a group is missing or corrupt, or on I/O errors.
    pub fn slice(&self, blob: &Blob, groups: &Range<u64>) -> Result<Vec<u8>, SliceError> {
        if groups.end > blob.groups().end {
            return Err(SliceError::NotStored);
        }
        let Some((data, outboard)) = self.open_complete(blob)? else {
            // Two damaged copies can repair each other.
            let (data, outboard) =
                open_with_outboard(&self.partial_path(blob), blob)?.ok_or(SliceError::NotStored)?;
            return encode(blob, groups, &data, outboard.as_ref())
                .map_err(|_| SliceError::NotStored);
        };

        let encoded = encode(blob, groups, &data, outboard.as_ref());
        if encoded.is_ok() {
            return encoded;
        }
        if !self.check(blob)? {
            return Err(SliceError::Corrupt);
        }

        // Only the outboard was damaged.
        let (data, outboard) = self.open_complete(blob)?.ok_or(SliceError::NotStored)?;
        encode(blob, groups, &data, outboard.as_ref())
    }

    /// Copies a file into the store unless it is already there. Call [`finish`](Self::finish) to
    /// sync it and mark it complete.
    ///
    /// # Errors
    ///
    /// Fails if the source does not match `blob`, or on I/O errors.
    pub fn import(&self, blob: &Blob, source: impl Read) -> Result<(), ImportError> {
        if self.is_complete(blob) {
            return Ok(());
        }
        let copied = self.partial(blob)?.copy_from(source);
        if !matches!(copied, Ok(true)) {
            // Delete the partial copy, because the disk may be full. The source still exists.
            self.remove(blob);
        }
        if copied? {
            Ok(())
        } else {
            Err(ImportError::Changed)
        }
    }

    /// Moves a synced partial file to the complete ones. The caller must hold `rename_lock`.
    fn promote(&self, blob: &Blob) -> Result<(), WriteError> {
        let from = self.partial_path(blob);
        let to = self.complete_path(blob);
        if OutboardFile::size(blob) > 0 {
            rename(&outboard_path(&from), &outboard_path(&to))?;
        }
        rename(&from, &to)?;
        lock(&self.partials).remove(blob);
        Ok(())
    }

    /// Syncs the entire file system, which is faster than syncing many files. Write errors are
    /// reported only on Linux 5.8 and later.
    fn sync_all(&self) -> Result<(), WriteError> {
        let folder =
            File::open(&self.folder).map_err(|error| WriteError::at(&self.folder, error))?;
        rustix::fs::syncfs(folder).map_err(|error| WriteError::at(&self.folder, error))
    }

    /// Deletes a complete or partial file, if it exists.
    pub(crate) fn remove(&self, blob: &Blob) {
        lock(&self.partials).remove(blob);
        for path in [self.complete_path(blob), self.partial_path(blob)] {
            let _ = fs::remove_file(&path);
            let _ = fs::remove_file(outboard_path(&path));
        }
    }

    /// Marks a corrupt file as incomplete, so that a later download can repair it.
    fn demote(&self, blob: &Blob) -> io::Result<()> {
        let _guard = lock(&self.rename_lock);
        let from = self.complete_path(blob);
        let to = self.partial_path(blob);
        if !from.exists() {
            return Ok(());
        }
        lock(&self.partials).remove(blob);
        if outboard_path(&from).exists() {
            fs::rename(outboard_path(&from), outboard_path(&to))?;
        }
        fs::rename(from, to)
    }

    fn open_complete(&self, blob: &Blob) -> io::Result<Option<(File, Option<File>)>> {
        open_with_outboard(&self.complete_path(blob), blob)
    }

    fn complete_path(&self, blob: &Blob) -> PathBuf {
        self.folder.join("files").join(blob.file_name())
    }

    fn partial_path(&self, blob: &Blob) -> PathBuf {
        self.folder.join("partial").join(blob.file_name())
    }
}

/// Opens the file at `path` if it has the size of `blob`, and its outboard if there is one.
fn open_with_outboard(path: &Path, blob: &Blob) -> io::Result<Option<(File, Option<File>)>> {
    let open = |path: &Path| match File::open(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        opened => opened.map(Some),
    };
    match open(path)? {
        Some(data) if data.metadata()?.len() == blob.size() => {
            Ok(Some((data, open(&outboard_path(path))?)))
        }
        _ => Ok(None),
    }
}

fn encode(
    blob: &Blob,
    groups: &Range<u64>,
    data: &File,
    outboard: Option<&File>,
) -> Result<Vec<u8>, SliceError> {
    let mut encoded = Vec::with_capacity(usize::try_from(blob.slice_bytes(groups)).unwrap_or(0));
    match encode_ranges_validated(
        data,
        OutboardFile::new(blob, outboard),
        &chunk_ranges(groups),
        &mut encoded,
    ) {
        Ok(()) => Ok(encoded),
        Err(
            EncodeError::ParentHashMismatch(_)
            | EncodeError::LeafHashMismatch(_)
            | EncodeError::SizeMismatch,
        ) => Err(SliceError::Corrupt),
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
