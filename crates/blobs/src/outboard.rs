//! Outboard storage for the BLAKE3 tree of a file: 64 bytes per parent node, in pre-order.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;

use bao_tree::blake3::Hash;
use bao_tree::io::sync::{Outboard, OutboardMut};
use bao_tree::{BaoTree, TreeNode};

use crate::Blob;

/// Size of a pair of hashes in the hash tree.
const PAIR_BYTES: usize = 64;

/// The file that stores a blob's BLAKE3 hash tree. Blobs of up to 16 KiB have none.
pub(crate) struct OutboardFile<'f> {
    root: Hash,
    tree: BaoTree,
    file: Option<&'f File>,
}

impl<'f> OutboardFile<'f> {
    pub(crate) fn new(blob: &Blob, file: Option<&'f File>) -> Self {
        Self {
            root: blob.hash(),
            tree: blob.tree(),
            file,
        }
    }

    pub(crate) fn size(blob: &Blob) -> u64 {
        blob.tree().outboard_size()
    }

    fn locate(&self, node: TreeNode) -> Option<(&'f File, u64)> {
        Some((
            self.file?,
            self.tree.pre_order_offset(node)? * PAIR_BYTES as u64,
        ))
    }
}

impl Outboard for OutboardFile<'_> {
    fn root(&self) -> Hash {
        self.root
    }

    fn tree(&self) -> BaoTree {
        self.tree
    }

    fn load(&self, node: TreeNode) -> io::Result<Option<(Hash, Hash)>> {
        // bao-tree panics if a pair that the tree should have is `None`.
        if self.file.is_none() && self.tree.outboard_size() > 0 {
            return Err(io::ErrorKind::NotFound.into());
        }
        let Some((file, offset)) = self.locate(node) else {
            return Ok(None);
        };
        let mut pair = [0; PAIR_BYTES];
        file.read_exact_at(&mut pair, offset)?;

        let mut left = [0; 32];
        let mut right = [0; 32];
        left.copy_from_slice(&pair[..32]);
        right.copy_from_slice(&pair[32..]);
        Ok(Some((Hash::from_bytes(left), Hash::from_bytes(right))))
    }
}

impl OutboardMut for OutboardFile<'_> {
    fn save(&mut self, node: TreeNode, (left, right): &(Hash, Hash)) -> io::Result<()> {
        let Some((file, offset)) = self.locate(node) else {
            return Ok(());
        };
        let mut pair = [0; PAIR_BYTES];
        pair[..32].copy_from_slice(left.as_bytes());
        pair[32..].copy_from_slice(right.as_bytes());
        file.write_all_at(&pair, offset)
    }

    fn sync(&mut self) -> io::Result<()> {
        self.file.map_or(Ok(()), File::sync_data)
    }
}
