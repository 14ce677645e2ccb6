//! Catalog leaves with cached subtree hashes, so that an update only rehashes the changed subtrees.

use std::sync::{Arc, OnceLock};

use kreisnetz_identity::Digest;

use crate::Leaf;
use crate::merkle::root_of_hashes;

/// Number of leaves per block. Must be a power of two (RFC 9162 §2.1.1).
const BLOCK_LEAVES: usize = 64;

/// The Merkle tree of a catalog. Versions of a tree share their unchanged parts.
#[derive(Clone, Debug, Default)]
pub struct LeafTree {
    /// The leaves, in blocks. All blocks but the last are full.
    blocks: Arc<[Arc<Block>]>,
    /// Contiguous copy of the leaves, built on demand.
    leaves: OnceLock<Arc<[Leaf]>>,
}

#[derive(Debug)]
struct Block {
    leaves: Vec<Leaf>,
    /// Number of entries in the block that are not withdrawn.
    live: usize,
    bytes: u64,
    /// Revision of the block's oldest tombstone that is not an erasure.
    oldest_tombstone: Option<u64>,
    highest_rev: u64,
    root: OnceLock<Digest>,
}

impl LeafTree {
    /// Builds a tree from sorted leaves. Hashes are computed lazily.
    pub fn new(leaves: &[Leaf]) -> Self {
        Self::from_blocks(Block::split(leaves).collect())
    }

    fn from_blocks(blocks: Vec<Arc<Block>>) -> Self {
        Self {
            blocks: blocks.into(),
            leaves: OnceLock::new(),
        }
    }

    /// Returns the leaves as a slice. The first call copies one pointer per leaf.
    pub fn leaves(&self) -> &[Leaf] {
        self.leaves.get_or_init(|| self.iter().cloned().collect())
    }

    pub fn iter(&self) -> impl Iterator<Item = &Leaf> {
        self.blocks.iter().flat_map(|block| &block.leaves)
    }

    /// Returns the number of leaves, tombstones included.
    pub fn count(&self) -> usize {
        self.blocks.iter().map(|block| block.leaves.len()).sum()
    }

    /// Returns the revision of the oldest tombstone, ignoring erasures.
    pub fn oldest_tombstone(&self) -> Option<u64> {
        self.blocks
            .iter()
            .filter_map(|block| block.oldest_tombstone)
            .min()
    }

    pub(crate) fn highest_rev(&self) -> u64 {
        self.blocks
            .iter()
            .map(|block| block.highest_rev)
            .max()
            .unwrap_or(0)
    }

    pub(crate) fn live_count(&self) -> usize {
        self.blocks.iter().map(|block| block.live).sum()
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.blocks
            .iter()
            .map(|block| block.bytes)
            .fold(0, u64::saturating_add)
    }

    pub(crate) fn root(&self) -> Digest {
        root_of_hashes(self.blocks.iter().map(|block| {
            *block
                .root
                .get_or_init(|| root_of_hashes(block.leaves.iter().map(Leaf::hash)))
        }))
    }

    /// Returns the leaves in blocks that are not shared with `other`.
    pub(crate) fn unshared<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Leaf> {
        let is_shared = |index: usize, block| {
            other
                .blocks
                .get(index)
                .is_some_and(|theirs| Arc::ptr_eq(theirs, block))
        };
        let blocks = self.blocks.iter().enumerate();
        blocks
            .filter(move |(index, block)| !is_shared(*index, block))
            .flat_map(|(_, block)| &block.leaves)
    }

    /// Returns a copy of the tree that includes the `changed` leaves and omits expired tombstones.
    /// `changed` must be sorted by slug.
    pub(crate) fn merge<'a>(
        &self,
        changed: impl Iterator<Item = &'a Leaf>,
        purge_floor: u64,
    ) -> Self {
        let is_retained = |leaf: &&Leaf| !leaf.is_purged(purge_floor);
        let mut changed = changed.peekable();
        let mut blocks = Vec::new();
        let mut pending = Vec::new();

        for block in self.blocks.iter() {
            let is_untouched = block.is_untouched(changed.peek().copied(), purge_floor);
            // A block can be shared only if the leaves before it fill whole blocks.
            if is_untouched && pending.len().is_multiple_of(BLOCK_LEAVES) {
                blocks.extend(Block::split(&std::mem::take(&mut pending)));
                blocks.push(Arc::clone(block));
                continue;
            }

            for existing in &block.leaves {
                while let Some(added) = changed.next_if(|leaf| leaf.slug() < existing.slug()) {
                    if is_retained(&added) {
                        pending.push(added.clone());
                    }
                }
                let newest = changed
                    .next_if(|leaf| leaf.slug() == existing.slug())
                    .unwrap_or(existing);
                if is_retained(&newest) {
                    pending.push(newest.clone());
                }
            }
        }

        pending.extend(changed.filter(is_retained).cloned());
        blocks.extend(Block::split(&pending));
        Self::from_blocks(blocks)
    }
}

impl Block {
    /// Whether the block is full, ends before the `next_change` and has no tombstone to purge.
    fn is_untouched(&self, next_change: Option<&Leaf>, purge_floor: u64) -> bool {
        let Some(last) = self.leaves.get(BLOCK_LEAVES - 1) else {
            return false;
        };
        next_change.is_none_or(|next| next.slug() > last.slug())
            && self.oldest_tombstone.is_none_or(|rev| rev > purge_floor)
    }

    fn split(leaves: &[Leaf]) -> impl Iterator<Item = Arc<Self>> {
        leaves.chunks(BLOCK_LEAVES).map(|leaves| {
            let lengths = leaves
                .iter()
                .filter_map(Leaf::entry)
                .map(|(_, length)| length);
            let tombstones = leaves.iter().filter(|leaf| leaf.is_purged(u64::MAX));
            Arc::new(Self {
                leaves: leaves.to_vec(),
                live: lengths.clone().count(),
                bytes: lengths.fold(0, u64::saturating_add),
                oldest_tombstone: tombstones.map(Leaf::rev).min(),
                highest_rev: leaves.iter().map(Leaf::rev).max().unwrap_or(0),
                root: OnceLock::new(),
            })
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::collection::{btree_map, vec};
    use proptest::prelude::*;

    use super::*;
    use crate::merkle_root;

    fn leaf(number: usize, rev: u64, is_live: bool) -> Leaf {
        let slug = format!("entry-{number:03}").parse().unwrap();
        let kind = "asset".into();
        if is_live {
            Leaf::live(slug, kind, rev, b"entry")
        } else {
            Leaf::withdrawn(slug, kind, rev, "mistake".into())
        }
    }

    proptest! {
        #[test]
        fn incremental_root_matches_full_rehash(
            count in 0_usize..400,
            rounds in vec(btree_map(0_usize..800, any::<bool>(), 0..4), 1..6),
        ) {
            let mut model: BTreeMap<_, _> =
                (0..count).map(|half| (2 * half, leaf(2 * half, 1, true))).collect();
            let mut tree = LeafTree::new(&model.values().cloned().collect::<Vec<_>>());
            for (rev, round) in (2..).zip(rounds) {
                let changed: BTreeMap<_, _> =
                    round.into_iter().map(|(at, is_live)| (at, leaf(at, rev, is_live))).collect();
                let before = tree;
                tree = before.merge(changed.values(), rev - 2);
                model.extend(changed);
                model.retain(|_, leaf| leaf.entry().is_some() || leaf.rev() > rev - 2);
                prop_assert_eq!(tree.root(), merkle_root(model.values().map(Leaf::encode)));
                for (one, other) in [(&tree, &before), (&before, &tree)] {
                    let is_missing = |leaf: &&Leaf| other.leaves().binary_search(leaf).is_err();
                    prop_assert!(one.unshared(other).filter(is_missing).eq(one.iter().filter(is_missing)));
                }
            }
        }
    }
}
