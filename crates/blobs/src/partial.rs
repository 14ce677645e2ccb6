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

use crate::blob::{GROUP_CHUNKS, chunks};
use crate::outboard::Hashes;
use crate::{Blob, WriteError};

/// Maximum number of groups per write. Groups are batched because most of the file system's cost is
/// per call.
const RUN_GROUPS: usize = 16;

/// State shared by all open handles to a partial file.
#[derive(Debug, Default)]
pub(crate) struct Known {
    /// The stored groups. `None` until the file has been scanned.
    held: Mutex<Option<Groups>>,
}

impl Known {
    /// Creates the state of a complete file.
    pub(crate) fn all_of(blob: &Blob) -> Self {
        Self {
            held: Mutex::new(Some(blob.groups())),
        }
    }
}

/// An open partial file. Several threads may write different groups concurrently.
#[derive(Debug)]
pub struct Partial {
    blob: Blob,
    path: PathBuf,
    data: File,
    hashes: Option<File>,
    known: Arc<Known>,
}

/// Error receiving a slice. Groups verified before the error remain stored.
#[derive(Debug, thiserror::Error)]
pub enum TakeError {
    /// The slice failed verification. The sender is to blame.
    #[error("group {group} is not that of the file")]
    WrongGroup {
        /// The first invalid group.
        group: u64,
    },
    /// The slice was truncated or could not be read.
    #[error("the slice broke off: {0}")]
    BrokenOff(io::Error),
    /// Writing failed.
    #[error(transparent)]
    Write(#[from] WriteError),
}

impl Partial {
    /// Opens or creates the data and outboard files. They are sparse, so disk space is allocated on
    /// write.
    pub(crate) fn open(folder: &Path, blob: Blob, known: Arc<Known>) -> Result<Self, WriteError> {
        let path = folder.join(blob.file_name());
        let sized = |path: &Path, bytes| {
            let file = OpenOptions::new()
                .read(true)
                .write(true)
                .create(true)
                .truncate(false)
                .open(path);
            file.and_then(|file| file.set_len(bytes).map(|()| file))
                .map_err(|error| WriteError::at(path, error))
        };
        let data = sized(&path, blob.size())?;
        let hashes = match Hashes::bytes(&blob) {
            0 => None,
            bytes => Some(sized(&beside(&path), bytes)?),
        };
        let partial = Self {
            blob,
            path,
            data,
            hashes,
            known,
        };
        partial.look_through()?;
        Ok(partial)
    }

    #[must_use]
    pub const fn blob(&self) -> &Blob {
        &self.blob
    }

    /// Returns the stored groups.
    #[must_use]
    pub fn held(&self) -> Groups {
        lock(&self.known.held).clone().unwrap_or_default()
    }

    /// Decodes a slice produced by [`BlobStore::slice`](crate::BlobStore::slice) and writes each
    /// group once it is verified. Calls `step` with the index of each written group.
    ///
    /// Parent hashes are written before their group. No sync is needed: after a crash, reopening
    /// the file rehashes it to find the valid groups.
    ///
    /// # Errors
    ///
    /// Fails if the slice is invalid or truncated, or if writing fails.
    pub fn take(
        &self,
        groups: &Groups,
        source: impl Read,
        mut step: impl FnMut(u64),
    ) -> Result<(), TakeError> {
        if groups.is_empty() {
            return Ok(());
        }
        let ranges = chunks(groups);
        let mut hashes = Hashes::new(&self.blob, self.hashes.as_ref());
        let mut run: Vec<Leaf> = Vec::new();
        for item in DecodeResponseIter::new(self.blob.hash(), self.blob.tree(), source, &ranges) {
            if item.is_err() {
                self.write_run(&mut run, &mut step)?;
            }
            match item.map_err(refused)? {
                BaoContentItem::Parent(Parent { node, pair }) => {
                    hashes
                        .save(node, &pair)
                        .map_err(|error| WriteError::at(&beside(&self.path), error))?;
                }
                BaoContentItem::Leaf(leaf) => {
                    if run
                        .last()
                        .is_some_and(|last| last.offset + GROUP_BYTES != leaf.offset)
                    {
                        self.write_run(&mut run, &mut step)?;
                    }
                    run.push(leaf);
                    if run.len() == RUN_GROUPS {
                        self.write_run(&mut run, &mut step)?;
                    }
                }
            }
        }
        Ok(self.write_run(&mut run, step)?)
    }

    /// Writes a run of consecutive verified groups and clears `run`.
    fn write_run(&self, run: &mut Vec<Leaf>, step: impl FnMut(u64)) -> Result<(), WriteError> {
        let start = run.first().map_or(0, |leaf| leaf.offset);
        let mut slices: Vec<_> = run.iter().map(|leaf| IoSlice::new(&leaf.data)).collect();
        let (mut left, mut end) = (slices.as_mut_slice(), start);
        while !left.is_empty() {
            let written = retry_on_intr(|| pwritev(&self.data, left, end))
                .map_err(|error| WriteError::at(&self.path, error))?;
            IoSlice::advance_slices(&mut left, written);
            end += written as u64;
        }
        let groups = group_count(start)..group_count(end);
        run.clear();
        lock(&self.known.held)
            .get_or_insert_default()
            .insert(groups.clone());
        groups.for_each(step);
        Ok(())
    }

    /// Copies the entire file from `source`. Returns whether the content matched the blob.
    pub(crate) fn fill(&self, source: impl Read) -> Result<bool, WriteError> {
        let mut copied = Copying {
            source,
            target: &self.data,
            place: 0,
            failed: None,
        };
        let tree = self.blob.tree();
        let mut held = lock(&self.known.held);
        *held = Some(Groups::none());
        let root = bao_tree::io::sync::outboard(
            &mut copied,
            tree,
            Hashes::new(&self.blob, self.hashes.as_ref()),
        );
        if let Some(error) = copied.failed {
            return Err(WriteError::at(&self.path, error));
        }
        let root = match root {
            Ok(root) => root,
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => return Ok(false),
            Err(error) => return Err(WriteError::at(&self.path, error)),
        };
        let is_at_its_end = copied
            .source
            .read(&mut [0])
            .map_err(|error| WriteError::at(&self.path, error))?
            == 0;
        let is_this = is_at_its_end && root == self.blob.hash();
        if is_this {
            *held = Some(self.blob.groups());
        }
        Ok(is_this)
    }

    /// Syncs the data and outboard files to disk.
    pub(crate) fn sync(&self) -> Result<(), WriteError> {
        if let Some(hashes) = &self.hashes {
            hashes
                .sync_data()
                .map_err(|error| WriteError::at(&beside(&self.path), error))?;
        }
        self.data
            .sync_data()
            .map_err(|error| WriteError::at(&self.path, error))
    }

    pub(crate) const fn files(&self) -> (&File, Option<&File>) {
        (&self.data, self.hashes.as_ref())
    }

    /// Scans the file for valid groups, once per process.
    fn look_through(&self) -> Result<(), WriteError> {
        let mut held = lock(&self.known.held);
        if held.is_none() {
            *held = Some(
                valid_groups(&self.blob, &self.data, self.hashes.as_ref())
                    .map_err(|error| WriteError::at(&self.path, error))?,
            );
        }
        Ok(())
    }
}

/// Returns the groups that verify against the root.
fn valid_groups(blob: &Blob, data: &File, hashes: Option<&File>) -> io::Result<Groups> {
    let mut groups = Groups::none();
    add_valid(blob, data, hashes, 0..group_count(blob.size()), &mut groups)?;
    Ok(groups)
}

/// Adds `range` if it verifies, and bisects it otherwise. Missing data is cheap to check, because
/// verification fails at the first hash.
fn add_valid(
    blob: &Blob,
    data: &File,
    hashes: Option<&File>,
    range: Range<u64>,
    groups: &mut Groups,
) -> io::Result<()> {
    if range.is_empty() {
        return Ok(());
    }
    let part: Groups = std::iter::once(range.clone()).collect();
    match encode_ranges_validated(data, Hashes::new(blob, hashes), &chunks(&part), io::sink()) {
        Ok(()) => groups.insert(range),
        Err(EncodeError::Io(error)) => return Err(error),
        Err(_) if range.end - range.start > 1 => {
            let middle = range.start + (range.end - range.start) / 2;
            add_valid(blob, data, hashes, range.start..middle, groups)?;
            add_valid(blob, data, hashes, middle..range.end, groups)?;
        }
        Err(_) => {}
    }
    Ok(())
}

/// Returns the path of the outboard file.
pub(crate) fn beside(path: &Path) -> PathBuf {
    path.with_extension("tree")
}

fn refused(error: DecodeError) -> TakeError {
    match error {
        DecodeError::LeafHashMismatch(chunk) => TakeError::WrongGroup {
            group: chunk.0 / GROUP_CHUNKS,
        },
        DecodeError::ParentHashMismatch(node) => TakeError::WrongGroup {
            group: node.chunk_range().start.0 / GROUP_CHUNKS,
        },
        DecodeError::LeafNotFound(_) | DecodeError::ParentNotFound(_) => {
            TakeError::BrokenOff(io::ErrorKind::UnexpectedEof.into())
        }
        DecodeError::Io(error) => TakeError::BrokenOff(error),
    }
}

fn lock(held: &Mutex<Option<Groups>>) -> MutexGuard<'_, Option<Groups>> {
    // Updates are single steps, so the set is consistent even after a panic.
    held.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A reader that copies everything it reads to `target`.
struct Copying<'f, R> {
    source: R,
    target: &'f File,
    place: u64,
    /// The write error, kept separately so that it is not mistaken for a read error.
    failed: Option<io::Error>,
}

impl<R: Read> Read for Copying<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.source.read(buffer)?;
        if let Err(error) = self.target.write_all_at(&buffer[..read], self.place) {
            self.failed = Some(error);
            return Err(io::ErrorKind::Other.into());
        }
        self.place += read as u64;
        Ok(read)
    }
}
