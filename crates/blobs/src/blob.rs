//! Identifies a file by its BLAKE3 root and its size.

use std::ops::Range;

use bao_tree::io::BaoContentItem;
use bao_tree::io::sync::DecodeResponseIter;
use bao_tree::iter::{BaoChunk, ResponseIterRef};
use bao_tree::{BaoTree, BlockSize, ChunkNum, ChunkRanges};
use kreisnetz_entries::manifest::{GROUP_BYTES, ManifestFile, group_count};

/// Base-2 logarithm of the number of BLAKE3 chunks per group.
const GROUP_CHUNKS_LOG: u8 = 4;
/// Number of BLAKE3 chunks per group.
pub(crate) const GROUP_CHUNKS: u64 = 1 << GROUP_CHUNKS_LOG;
const _: () = assert!(
    GROUP_CHUNKS * 1024 == GROUP_BYTES,
    "tree block size must equal the group size"
);

/// A file, identified by its hash and size.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Blob {
    root: [u8; 32],
    size: u64,
}

impl Blob {
    /// Creates a blob from its BLAKE3 root and its size in bytes.
    pub const fn new(root: [u8; 32], size: u64) -> Self {
        Self { root, size }
    }

    pub const fn root(&self) -> &[u8; 32] {
        &self.root
    }

    pub const fn size(&self) -> u64 {
        self.size
    }

    /// Returns all groups of the file.
    pub const fn groups(&self) -> Range<u64> {
        0..group_count(self.size)
    }

    /// Returns the number of bytes before `group`.
    pub fn offset(&self, group: u64) -> u64 {
        (group * GROUP_BYTES).min(self.size)
    }

    /// Returns the transfer size of the chunk groups in `groups`, including their hashes.
    pub fn slice_bytes(&self, groups: &Range<u64>) -> u64 {
        if groups.is_empty() {
            return 0;
        }
        let ranges = chunk_ranges(groups);
        let items = ResponseIterRef::new(
            self.tree(),
            bao_tree::io::sync::truncate_ranges(&ranges, self.size),
        );
        items
            .map(|item| {
                if let BaoChunk::Leaf { size, .. } = item {
                    size as u64
                } else {
                    64
                }
            })
            .sum()
    }

    /// Whether `slice` is a valid encoding of the given chunk groups of this file.
    pub fn is_valid_slice(&self, groups: &Range<u64>, slice: &[u8]) -> bool {
        let ranges = chunk_ranges(groups);
        !groups.is_empty()
            && DecodeResponseIter::new(self.hash(), self.tree(), slice, &ranges)
                .all(|item| item.is_ok())
    }

    /// Whether `source` can be read, and is this file.
    pub fn matches(&self, source: impl std::io::Read) -> bool {
        let mut hasher = blake3::Hasher::new();
        hasher.update_reader(source).is_ok() && *hasher.finalize().as_bytes() == self.root
    }

    /// Decodes the whole file from `slice`. Returns `None` if verification fails.
    pub fn decode(&self, slice: &[u8]) -> Option<Vec<u8>> {
        let ranges = chunk_ranges(&self.groups());
        let mut content = Vec::new();
        for item in DecodeResponseIter::new(self.hash(), self.tree(), slice, &ranges) {
            if let BaoContentItem::Leaf(leaf) = item.ok()? {
                content.extend_from_slice(&leaf.data);
            }
        }
        Some(content)
    }

    pub(crate) const fn hash(&self) -> bao_tree::blake3::Hash {
        bao_tree::blake3::Hash::from_bytes(self.root)
    }

    pub(crate) fn tree(&self) -> BaoTree {
        BaoTree::new(self.size, BlockSize::from_chunk_log(GROUP_CHUNKS_LOG))
    }

    /// Returns the blob's file name on disk.
    ///
    /// The name includes the size, so a peer cannot overwrite a file by claiming a wrong size.
    pub(crate) fn file_name(&self) -> String {
        format!("{}-{}", hex::encode(self.root), self.size)
    }

    pub(crate) fn from_file_name(name: &str) -> Option<Self> {
        let (root, size) = name.split_once('-')?;
        let blob = Self {
            root: hex::FromHex::from_hex(root).ok()?,
            size: size.parse().ok()?,
        };
        (blob.file_name() == name).then_some(blob)
    }
}

impl From<&ManifestFile> for Blob {
    fn from(file: &ManifestFile) -> Self {
        Self::new(*file.blake3(), file.size())
    }
}

/// Converts groups to bao-tree chunk ranges.
pub(crate) fn chunk_ranges(groups: &Range<u64>) -> ChunkRanges {
    ChunkRanges::from(ChunkNum(groups.start * GROUP_CHUNKS)..ChunkNum(groups.end * GROUP_CHUNKS))
}
