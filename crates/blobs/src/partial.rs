//! Partial files. Each group is verified before it is written.

use std::fs::{File, OpenOptions};
use std::io::{self, IoSlice, Read};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bao_tree::io::sync::{DecodeResponseIter, OutboardMut, encode_ranges_validated};
use bao_tree::io::{BaoContentItem, DecodeError, EncodeError, Leaf, Parent};
use kreisnetz_catalog::groups::{GROUP_BYTES, Groups, group_count};
use rustix::io::{pwritev, retry_on_intr};

use crate::blob::{GROUP_CHUNKS, chunk_ranges};
use crate::outboard::OutboardFile;
use crate::{Blob, WriteError};

/// Maximum number of chunk groups that are written in one system call.
const BATCH_GROUPS: usize = 16;

/// State shared by all open handles to a partial file.
#[derive(Debug, Default)]
pub(crate) struct SharedState {
    /// The chunk groups that are on disk. `None` until the file has been scanned.
    stored_groups: Mutex<Option<Groups>>,
}

impl SharedState {
    /// Creates the state of a complete file.
    pub(crate) fn complete(blob: &Blob) -> Self {
        Self {
            stored_groups: Mutex::new(Some(blob.groups())),
        }
    }
}

/// An open file that is still being downloaded. Several threads may write different parts of it
/// concurrently.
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
    /// A chunk group does not match its hash. The sender is at fault.
    #[error("group {group} failed verification")]
    InvalidGroup {
        /// Index of the first invalid chunk group.
        group: u64,
    },
    /// The slice was truncated or could not be read.
    #[error("slice truncated: {0}")]
    Truncated(io::Error),
    /// Writing failed.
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
        partial.scan_once()?;
        Ok(partial)
    }

    #[must_use]
    pub const fn blob(&self) -> &Blob {
        &self.blob
    }

    /// Returns the chunk groups that have been verified and written.
    #[must_use]
    pub fn stored_groups(&self) -> Groups {
        lock(&self.state.stored_groups).clone().unwrap_or_default()
    }

    /// Reads chunk groups from `source`, verifies them and writes them to the file without syncing.
    ///
    /// `source` must yield the output of [`BlobStore::slice`](crate::BlobStore::slice). `on_group`
    /// is called with the index of each written group.
    ///
    /// After a crash, the file is hashed again to find the valid groups.
    ///
    /// # Errors
    ///
    /// Fails if the data is invalid or truncated, or if writing fails.
    pub fn receive(
        &self,
        groups: &Groups,
        source: impl Read,
        mut on_group: impl FnMut(u64),
    ) -> Result<(), ReceiveError> {
        if groups.is_empty() {
            return Ok(());
        }
        let ranges = chunk_ranges(groups);
        let mut outboard = OutboardFile::new(&self.blob, self.outboard.as_ref());
        let mut batch: Vec<Leaf> = Vec::new();
        for item in DecodeResponseIter::new(self.blob.hash(), self.blob.tree(), source, &ranges) {
            if item.is_err() {
                self.write_batch(&mut batch, &mut on_group)?;
            }
            match item.map_err(map_decode_error)? {
                BaoContentItem::Parent(Parent { node, pair }) => {
                    outboard
                        .save(node, &pair)
                        .map_err(|error| WriteError::at(&outboard_path(&self.path), error))?;
                }
                BaoContentItem::Leaf(leaf) => {
                    if batch
                        .last()
                        .is_some_and(|last| last.offset + GROUP_BYTES != leaf.offset)
                    {
                        self.write_batch(&mut batch, &mut on_group)?;
                    }
                    batch.push(leaf);
                    if batch.len() == BATCH_GROUPS {
                        self.write_batch(&mut batch, &mut on_group)?;
                    }
                }
            }
        }
        Ok(self.write_batch(&mut batch, on_group)?)
    }

    /// Writes the chunk groups in `batch` to the file, and clears `batch`. The groups must be
    /// consecutive and verified.
    fn write_batch(
        &self,
        batch: &mut Vec<Leaf>,
        on_group: impl FnMut(u64),
    ) -> Result<(), WriteError> {
        let start = batch.first().map_or(0, |leaf| leaf.offset);
        let mut slices: Vec<_> = batch.iter().map(|leaf| IoSlice::new(&leaf.data)).collect();
        let (mut remaining, mut end) = (slices.as_mut_slice(), start);
        while !remaining.is_empty() {
            let written = retry_on_intr(|| pwritev(&self.data, remaining, end))
                .map_err(|error| WriteError::at(&self.path, error))?;
            IoSlice::advance_slices(&mut remaining, written);
            end += written as u64;
        }
        let groups = group_count(start)..group_count(end);
        batch.clear();
        lock(&self.state.stored_groups)
            .get_or_insert_default()
            .insert(groups.clone());
        groups.for_each(on_group);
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
        let mut stored_groups = lock(&self.state.stored_groups);
        *stored_groups = Some(Groups::none());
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
        let is_eof = tee
            .source
            .read(&mut [0])
            .map_err(|error| WriteError::at(&self.path, error))?
            == 0;
        let is_match = is_eof && root == self.blob.hash();
        if is_match {
            *stored_groups = Some(self.blob.groups());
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

    pub(crate) const fn files(&self) -> (&File, Option<&File>) {
        (&self.data, self.outboard.as_ref())
    }

    /// Scans the file for valid chunk groups. Only the first call has an effect.
    fn scan_once(&self) -> Result<(), WriteError> {
        let mut stored_groups = lock(&self.state.stored_groups);
        if stored_groups.is_none() {
            *stored_groups = Some(
                valid_groups(&self.blob, &self.data, self.outboard.as_ref())
                    .map_err(|error| WriteError::at(&self.path, error))?,
            );
        }
        Ok(())
    }
}

/// Returns the chunk groups in `data` that match the blob's hash.
fn valid_groups(blob: &Blob, data: &File, outboard: Option<&File>) -> io::Result<Groups> {
    let mut groups = Groups::none();
    add_valid_groups(
        blob,
        data,
        outboard,
        0..group_count(blob.size()),
        &mut groups,
    )?;
    Ok(groups)
}

/// Finds the valid chunk groups in `range` by bisection.
fn add_valid_groups(
    blob: &Blob,
    data: &File,
    outboard: Option<&File>,
    range: Range<u64>,
    groups: &mut Groups,
) -> io::Result<()> {
    if range.is_empty() {
        return Ok(());
    }
    let part: Groups = std::iter::once(range.clone()).collect();
    match encode_ranges_validated(
        data,
        OutboardFile::new(blob, outboard),
        &chunk_ranges(&part),
        io::sink(),
    ) {
        Ok(()) => groups.insert(range),
        Err(EncodeError::Io(error)) => return Err(error),
        Err(_) if range.end - range.start > 1 => {
            let middle = range.start + (range.end - range.start) / 2;
            add_valid_groups(blob, data, outboard, range.start..middle, groups)?;
            add_valid_groups(blob, data, outboard, middle..range.end, groups)?;
        }
        Err(_) => {}
    }
    Ok(())
}

/// Returns the path of the hash tree for the file at `path`.
pub(crate) fn outboard_path(path: &Path) -> PathBuf {
    path.with_extension("tree")
}

fn map_decode_error(error: DecodeError) -> ReceiveError {
    match error {
        DecodeError::LeafHashMismatch(chunk) => ReceiveError::InvalidGroup {
            group: chunk.0 / GROUP_CHUNKS,
        },
        DecodeError::ParentHashMismatch(node) => ReceiveError::InvalidGroup {
            group: node.chunk_range().start.0 / GROUP_CHUNKS,
        },
        DecodeError::LeafNotFound(_) | DecodeError::ParentNotFound(_) => {
            ReceiveError::Truncated(io::ErrorKind::UnexpectedEof.into())
        }
        DecodeError::Io(error) => ReceiveError::Truncated(error),
    }
}

fn lock(stored_groups: &Mutex<Option<Groups>>) -> MutexGuard<'_, Option<Groups>> {
    // Updates are single steps, so the set is consistent even after a panic.
    stored_groups.lock().unwrap_or_else(PoisonError::into_inner)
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
