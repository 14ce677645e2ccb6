//! Partial files, which are being downloaded or repaired. Each group is verified before it is written.
//!
//! No record on disk says which groups are present. After a power cut, it could claim data that was
//! never written.

use std::fs::{File, OpenOptions};
use std::io::{self, Read};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bao_tree::io::sync::{DecodeResponseIter, OutboardMut, encode_ranges_validated};
use bao_tree::io::{BaoContentItem, EncodeError, Leaf, Parent};
use kreisnetz_entries::manifest::GROUP_BYTES;

use crate::blob::{GROUP_CHUNKS, chunk_ranges};
use crate::gaps::Gaps;
use crate::hash::Prefix;
use crate::outboard::OutboardFile;
use crate::{Blob, WriteError};

/// State shared by all open handles to a partial file.
#[derive(Debug, Default)]
pub(crate) struct SharedState {
    /// `None` until the file has been scanned.
    gaps: Mutex<Option<Gaps>>,
    /// Only verified groups are added.
    prefix: Mutex<Prefix>,
}

impl SharedState {
    pub(crate) fn complete() -> Self {
        Self {
            gaps: Mutex::new(Some(Gaps::default())),
            ..Self::default()
        }
    }
}

/// An open file that is still being downloaded. Several downloads may write to it concurrently.
#[derive(Debug)]
pub struct PartialFile {
    blob: Blob,
    path: PathBuf,
    data: File,
    outboard: Option<File>,
    state: Arc<SharedState>,
}

/// Error receiving part of a file. Previously verified data is kept.
#[derive(Debug, thiserror::Error)]
pub enum ReceiveError {
    /// The slice does not match the hash. The sender is at fault.
    #[error("a group failed verification")]
    Invalid,
    #[error(transparent)]
    Write(#[from] WriteError),
}

impl PartialFile {
    /// Opens or creates the sparse files for the data and its hash tree.
    pub(crate) fn open(
        folder: &Path,
        blob: Blob,
        state: Arc<SharedState>,
    ) -> Result<Self, WriteError> {
        let path = folder.join(blob.file_name());
        let open_with_size = |path: &Path, bytes| {
            let file = OpenOptions::new()
                .read(true)
                .write(true)
                .create(true)
                .truncate(false)
                .open(path);
            file.and_then(|file| file.set_len(bytes).map(|()| file))
                .map_err(|error| WriteError::at(path, error))
        };

        let data = open_with_size(&path, blob.size())?;
        let outboard = match OutboardFile::size(&blob) {
            0 => None,
            bytes => Some(open_with_size(&outboard_path(&path), bytes)?),
        };

        let partial = Self {
            blob,
            path,
            data,
            outboard,
            state,
        };
        partial.scan_once();
        Ok(partial)
    }

    /// Returns the groups that have not been verified and written.
    pub fn gaps(&self) -> Gaps {
        lock(&self.state.gaps)
            .clone()
            .unwrap_or_else(|| Gaps::all(&self.blob))
    }

    /// Returns the SHA-256 of the content, if all of it has arrived in order since the store was opened.
    pub(crate) fn sha256(&self) -> Option<[u8; 32]> {
        lock(&self.state.prefix).of_whole(self.blob.size())
    }

    /// Verifies the output of [`BlobStore::slice`](crate::BlobStore::slice), and writes it to the
    /// file without syncing.
    ///
    /// After a crash, the file is hashed again to find the valid groups.
    pub fn receive(&self, groups: &Range<u64>, slice: &[u8]) -> Result<(), ReceiveError> {
        if groups.is_empty() {
            return Ok(());
        }

        let ranges = chunk_ranges(groups);
        let mut outboard = OutboardFile::new(&self.blob, self.outboard.as_ref());
        for item in DecodeResponseIter::new(self.blob.hash(), self.blob.tree(), slice, &ranges) {
            match item.map_err(|_| ReceiveError::Invalid)? {
                BaoContentItem::Parent(Parent { node, pair }) => {
                    outboard
                        .save(node, &pair)
                        .map_err(|error| WriteError::at(&outboard_path(&self.path), error))?;
                }
                BaoContentItem::Leaf(Leaf { offset, data }) => {
                    self.data
                        .write_all_at(&data, offset)
                        .map_err(|error| WriteError::at(&self.path, error))?;
                    lock(&self.state.prefix).extend(offset, &data);
                    let group = offset / GROUP_BYTES;
                    if let Some(gaps) = &mut *lock(&self.state.gaps) {
                        gaps.fill(&(group..group + 1));
                    }
                }
            }
        }
        Ok(())
    }

    /// Copies the entire file from `source`. Returns whether the content matched the blob.
    pub(crate) fn copy_from(&self, source: impl Read) -> Result<bool, WriteError> {
        let mut tee = TeeReader {
            source,
            target: &self.data,
            offset: 0,
            write_error: None,
        };

        let tree = self.blob.tree();
        let mut gaps = lock(&self.state.gaps);
        *gaps = Some(Gaps::all(&self.blob));
        let root = bao_tree::io::sync::outboard(
            &mut tee,
            tree,
            OutboardFile::new(&self.blob, self.outboard.as_ref()),
        );

        if let Some(error) = tee.write_error {
            return Err(WriteError::at(&self.path, error));
        }
        let root = match root {
            Ok(root) => root,
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => return Ok(false),
            Err(error) => return Err(WriteError::at(&self.path, error)),
        };

        let surplus = tee
            .source
            .read(&mut [0])
            .map_err(|error| WriteError::at(&self.path, error))?;
        let is_match = surplus == 0 && root == self.blob.hash();
        if is_match {
            *gaps = Some(Gaps::default());
        }
        Ok(is_match)
    }

    /// Syncs the data and its hash tree to disk.
    pub(crate) fn sync(&self) -> Result<(), WriteError> {
        if let Some(outboard) = &self.outboard {
            outboard
                .sync_data()
                .map_err(|error| WriteError::at(&outboard_path(&self.path), error))?;
        }
        self.data
            .sync_data()
            .map_err(|error| WriteError::at(&self.path, error))
    }

    /// Scans the file for valid chunk groups. Only the first call has an effect.
    fn scan_once(&self) {
        lock(&self.state.gaps)
            .get_or_insert_with(|| find_gaps(&self.blob, &self.data, self.outboard.as_ref()));
    }
}

/// Returns the groups of `data` that cannot be read, or do not match the blob's hash.
pub(crate) fn find_gaps(blob: &Blob, data: &File, outboard: Option<&File>) -> Gaps {
    let mut gaps = Gaps::default();
    let end = blob.groups().end;
    let mut group = 0;
    while group < end {
        let ranges = chunk_ranges(&(group..group + 1));
        let checked =
            encode_ranges_validated(data, OutboardFile::new(blob, outboard), &ranges, io::sink());
        let next = match &checked {
            // Nothing below that node can be verified, so a new file is scanned in one step.
            Err(EncodeError::ParentHashMismatch(node)) => {
                (node.chunk_range().end.0 / GROUP_CHUNKS).clamp(group + 1, end)
            }
            _ => group + 1,
        };
        if checked.is_err() {
            gaps.push(group..next);
        }
        group = next;
    }
    gaps
}

/// Returns the path of the hash tree for the file at `path`.
pub(crate) fn outboard_path(path: &Path) -> PathBuf {
    path.with_extension("tree")
}

fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    // Updates are single steps, so the state is consistent even after a panic.
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A reader that copies everything it reads to `target`.
struct TeeReader<'f, R> {
    source: R,
    target: &'f File,
    offset: u64,
    /// The error from writing the copy, if any. It is kept separately so that it is not mistaken
    /// for a read error.
    write_error: Option<io::Error>,
}

impl<R: Read> Read for TeeReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.source.read(buffer)?;
        if let Err(error) = self.target.write_all_at(&buffer[..read], self.offset) {
            self.write_error = Some(error);
            return Err(io::ErrorKind::Other.into());
        }
        self.offset += read as u64;
        Ok(read)
    }
}
