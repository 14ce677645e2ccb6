//! The Merkle tree of RFC 9162 §2.1.1 over SHA-256.
//!
//! The root depends only on the leaves and their order, not on the catalog's history.

use kreisnetz_identity::Digest;

const LEAF_PREFIX: &[u8] = &[0x00];
const NODE_PREFIX: &[u8] = &[0x01];

/// Returns the Merkle root over the encoded leaves.
pub fn merkle_root<L: AsRef<[u8]>>(leaves: impl IntoIterator<Item = L>) -> Digest {
    root_of_hashes(leaves.into_iter().map(|leaf| leaf_hash(leaf.as_ref())))
}

/// Returns the Merkle root of a tree whose leaves are already hashed.
pub(crate) fn root_of_hashes(hashes: impl Iterator<Item = Digest>) -> Digest {
    // A stack of perfect subtrees of decreasing height, like a binary counter. Needs no recursion
    // and O(log n) memory.
    let mut subtrees: Vec<(u32, Digest)> = Vec::new();
    for mut root in hashes {
        let mut height = 0;
        while let Some((_, left)) = subtrees.pop_if(|(other, _)| *other == height) {
            root = node_hash(left, root);
            height += 1;
        }
        subtrees.push((height, root));
    }

    let Some((_, last)) = subtrees.pop() else {
        return Digest::of(&[]);
    };
    subtrees
        .into_iter()
        .rev()
        .fold(last, |right, (_, left)| node_hash(left, right))
}

pub(crate) fn leaf_hash(leaf: &[u8]) -> Digest {
    Digest::of_parts(&[LEAF_PREFIX, leaf])
}

fn node_hash(left: Digest, right: Digest) -> Digest {
    Digest::of_parts(&[NODE_PREFIX, left.as_bytes(), right.as_bytes()])
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Literal implementation of RFC 9162 §2.1.1: split at the largest power of two below n.
    fn reference_root(leaves: &[Vec<u8>]) -> Digest {
        match leaves {
            [] => Digest::of(&[]),
            [leaf] => Digest::of_parts(&[&[0x00], leaf]),
            _ => {
                let split = leaves.len().next_power_of_two() / 2;
                let (left, right) = leaves.split_at(split);
                Digest::of_parts(&[
                    &[0x01],
                    reference_root(left).as_bytes(),
                    reference_root(right).as_bytes(),
                ])
            }
        }
    }

    #[test]
    fn matches_known_vectors() {
        // Test vectors of Certificate Transparency's reference implementation.
        let leaves: [&[u8]; 4] = [&[], &[0x00], &[0x10], &[0x20, 0x21]];
        let roots = [
            "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
            "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
            "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
            "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
        ];
        for (count, root) in (1..).zip(roots) {
            assert_eq!(merkle_root(leaves.iter().take(count)).to_string(), root);
        }
    }

    proptest! {
        #[test]
        fn merkle_root_equals_that_of_the_reference_implementation(leaves in proptest::collection::vec(proptest::collection::vec(any::<u8>(), 0..8), 0..70)) {
            prop_assert_eq!(merkle_root(&leaves), reference_root(&leaves));
        }
    }
}
