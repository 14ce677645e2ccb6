//! Merkle inclusion proofs (RFC 9162 §2.1.3).
//!
//! The root does not commit to the number of leaves. A path's `index` and `size` are therefore
//! authentic only if the size is signed elsewhere, for example as a head's `count`. A valid path
//! proves inclusion either way, because leaves and inner nodes are hashed differently.

use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};

use crate::merkle::{leaf_hash, node_hash};

/// Maximum number of hashes in a path. This suffices for any tree with fewer than 2⁶⁴ leaves.
const HASHES_MAX: usize = 64;

/// A Merkle inclusion proof: the sibling hashes on the way from a leaf up to the root.
///
/// Encoded as CBOR `[index, size, [hashes]]`.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "Row", into = "Row")]
pub struct InclusionPath {
    index: u64,
    size: u64,
    hashes: Vec<Digest>,
}

type Row = (u64, u64, Vec<Digest>);

impl From<Row> for InclusionPath {
    fn from((index, size, hashes): Row) -> Self {
        Self {
            index,
            size,
            hashes,
        }
    }
}

impl From<InclusionPath> for Row {
    fn from(path: InclusionPath) -> Self {
        (path.index, path.size, path.hashes)
    }
}

impl InclusionPath {
    /// Computes the path for the encoded leaf at `index`. Returns `None` if `index` is out of
    /// bounds.
    #[must_use]
    pub fn for_leaf<L: AsRef<[u8]>>(leaves: &[L], index: usize) -> Option<Self> {
        leaves.get(index)?;
        let mut level: Vec<Digest> = leaves.iter().map(|leaf| leaf_hash(leaf.as_ref())).collect();
        let (mut position, mut hashes) = (index, Vec::new());
        while level.len() > 1 {
            // The last node of an odd-sized level has no sibling and is promoted unchanged.
            hashes.extend(level.get(position ^ 1).copied());
            level = level.chunks(2).map(parent).collect();
            position /= 2;
        }
        Some(Self {
            index: index as u64,
            size: leaves.len() as u64,
            hashes,
        })
    }

    /// Creates an unverified path. Use [`Self::proves`] to verify it.
    #[must_use]
    pub const fn new(index: u64, size: u64, hashes: Vec<Digest>) -> Self {
        Self {
            index,
            size,
            hashes,
        }
    }

    /// Returns the zero-based index of the leaf.
    #[must_use]
    pub const fn index(&self) -> u64 {
        self.index
    }

    /// Returns the number of leaves of the tree.
    #[must_use]
    pub const fn size(&self) -> u64 {
        self.size
    }

    /// Returns the sibling hashes, from the leaf upwards.
    #[must_use]
    pub fn hashes(&self) -> &[Digest] {
        &self.hashes
    }

    /// Whether this path proves that `leaf` is included under `root`.
    #[must_use]
    pub fn proves(&self, root: &Digest, leaf: &[u8]) -> bool {
        self.root(leaf).as_ref() == Some(root)
    }

    /// Computes the root as in RFC 9162 §2.1.3.2. Returns `None` if the path length does not match
    /// the index and size.
    fn root(&self, leaf: &[u8]) -> Option<Digest> {
        if self.index >= self.size || self.hashes.len() > HASHES_MAX {
            return None;
        }
        let (mut position, mut last, mut root) = (self.index, self.size - 1, leaf_hash(leaf));
        for hash in &self.hashes {
            if last == 0 {
                return None;
            }
            if position % 2 == 1 || position == last {
                root = node_hash(*hash, root);
                // Skip the levels at which this node has no sibling.
                let skipped = position.trailing_zeros().min(63);
                (position, last) = (position >> skipped, last >> skipped);
            } else {
                root = node_hash(root, *hash);
            }
            (position, last) = (position >> 1, last >> 1);
        }
        (last == 0).then_some(root)
    }
}

fn parent(pair: &[Digest]) -> Digest {
    match pair {
        [left, right] => node_hash(*left, *right),
        _ => pair[0],
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::merkle_root;

    /// Literal implementation of `PATH(m, D_n)` from RFC 9162 §2.1.3.1.
    fn reference_path(index: usize, leaves: &[Vec<u8>]) -> Vec<Digest> {
        if leaves.len() == 1 {
            return Vec::new();
        }
        let split = leaves.len().next_power_of_two() / 2;
        let (left, right) = leaves.split_at(split);
        let (mut path, other) = if index < split {
            (reference_path(index, left), right)
        } else {
            (reference_path(index - split, right), left)
        };
        path.push(merkle_root(other));
        path
    }

    /// Returns the test vectors from Certificate Transparency.
    fn vectors() -> Vec<Vec<u8>> {
        let leaves: [&[u8]; 8] = [
            &[],
            &[0x00],
            &[0x10],
            &[0x20, 0x21],
            &[0x30, 0x31],
            &[0x40, 0x41, 0x42, 0x43],
            &[0x50, 0x51, 0x52, 0x53, 0x54, 0x55, 0x56, 0x57],
            &[
                0x60, 0x61, 0x62, 0x63, 0x64, 0x65, 0x66, 0x67, 0x68, 0x69, 0x6a, 0x6b, 0x6c, 0x6d,
                0x6e, 0x6f,
            ],
        ];
        leaves.iter().map(|leaf| leaf.to_vec()).collect()
    }

    #[test]
    fn matches_known_vectors() {
        // (leaf, tree size, path). Leaves are numbered from 1, as in the reference.
        let known: [(usize, usize, &[&str]); 4] = [
            (1, 1, &[]),
            (
                1,
                8,
                &[
                    "96a296d224f285c67bee93c30f8a309157f0daa35dc5b87e410b78630a09cfc7",
                    "5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e",
                    "6b47aaf29ee3c2af9af889bc1fb9254dabd31177f16232dd6aab035ca39bf6e4",
                ],
            ),
            (
                6,
                8,
                &[
                    "bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b",
                    "ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0",
                    "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
                ],
            ),
            (
                3,
                3,
                &["fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125"],
            ),
        ];
        for (leaf, size, hashes) in known {
            let path = InclusionPath::for_leaf(&vectors()[..size], leaf - 1).unwrap();
            assert_eq!(
                path.hashes()
                    .iter()
                    .map(Digest::to_string)
                    .collect::<Vec<_>>(),
                hashes,
                "leaf {leaf} of {size}"
            );
        }
    }

    #[test]
    fn out_of_range_leaf_has_no_inclusion_path() {
        assert_eq!(InclusionPath::for_leaf(&vectors(), 8), None);
        assert_eq!(InclusionPath::for_leaf::<Vec<u8>>(&[], 0), None);
    }

    #[test]
    fn rejects_inner_node_as_leaf() {
        let leaves = vectors();
        let pair = [leaf_hash(&leaves[0]), leaf_hash(&leaves[1])]
            .map(|hash| *hash.as_bytes())
            .concat();
        let above = InclusionPath::new(0, 2, vec![merkle_root(&leaves[2..4])]);
        assert!(!above.proves(&merkle_root(&leaves[..4]), &pair));
    }

    proptest! {
        #[test]
        fn inclusion_paths_match_the_reference_implementation(
            leaves in proptest::collection::vec(proptest::collection::vec(any::<u8>(), 0..8), 1..70),
            at in any::<proptest::sample::Index>(),
        ) {
            let index = at.index(leaves.len());
            let path = InclusionPath::for_leaf(&leaves, index).unwrap();
            prop_assert_eq!(path.hashes(), reference_path(index, &leaves));
            prop_assert!(path.proves(&merkle_root(&leaves), &leaves[index]));
            let bytes = kreisnetz_canonical::encode(&path);
            prop_assert_eq!(kreisnetz_canonical::decode::<InclusionPath>(&bytes, 4096).unwrap(), path);
        }

        #[test]
        fn rejects_forged_inclusion_proofs(
            count in 1_usize..70,
            at in any::<proptest::sample::Index>(),
            position in any::<proptest::sample::Index>(),
            bit in 0_u8..8,
        ) {
            let leaves: Vec<Vec<u8>> = (0..count).map(|number| vec![u8::try_from(number).unwrap()]).collect();
            let (root, index) = (merkle_root(&leaves), at.index(count));
            let path = InclusionPath::for_leaf(&leaves, index).unwrap();
            prop_assert!(!path.proves(&root, b"another leaf"));
            for other in 0..count as u64 {
                let moved = InclusionPath::new(other, path.size(), path.hashes().to_vec());
                prop_assert_eq!(moved.proves(&root, &leaves[index]), other == index as u64, "at {}", other);
            }
            let longer = [path.hashes(), &[Digest::default()]].concat();
            prop_assert!(!InclusionPath::new(path.index(), path.size(), longer).proves(&root, &leaves[index]));
            if let Some((_, shorter)) = path.hashes().split_last() {
                prop_assert!(!InclusionPath::new(path.index(), path.size(), shorter.to_vec()).proves(&root, &leaves[index]));
                let mut hashes = path.hashes().to_vec();
                let which = position.index(hashes.len());
                let mut bytes = *hashes[which].as_bytes();
                bytes[position.index(32)] ^= 1 << bit;
                hashes[which] = Digest::from_bytes(bytes);
                prop_assert!(!InclusionPath::new(path.index(), path.size(), hashes).proves(&root, &leaves[index]));
            }
        }
    }
}
