//! Non-inclusion proofs: a slug is absent if it sorts between two adjacent leaves.

use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::{Head, InclusionPath, LEAF_BYTES_MAX, Leaf};

/// Proof that a slug is not in a catalog, consisting of the Merkle leaves just before and after it.
///
/// If the slug would sort first or last, that neighbour is omitted. Encoded as CBOR `[[leaf, path],
/// …]`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(transparent)]
pub struct Neighbours(Vec<(ByteBuf, InclusionPath)>);

impl Neighbours {
    /// Finds the neighbours of `slug` in a catalog's sorted leaves. Returns `None` if the slug is
    /// present.
    #[must_use]
    pub fn find(leaves: &[Leaf], slug: &Slug) -> Option<Self> {
        let after = leaves
            .binary_search_by(|leaf| leaf.slug().cmp(slug))
            .err()?;
        let encoded: Vec<Vec<u8>> = leaves.iter().map(Leaf::encode).collect();
        let indices = after.checked_sub(1).into_iter().chain([after]);
        let row = |index: usize| {
            Some((
                ByteBuf::from(encoded.get(index)?.clone()),
                InclusionPath::for_leaf(&encoded, index)?,
            ))
        };
        Some(Self(indices.filter_map(row).collect()))
    }

    /// Whether this is a valid proof that `slug` is absent from the catalog of `head`.
    #[must_use]
    pub fn proves_absence(&self, slug: &Slug, head: &Head) -> bool {
        let Some(rows) = self
            .0
            .iter()
            .map(|row| verify_leaf(row, head))
            .collect::<Option<Vec<_>>>()
        else {
            return false;
        };
        match rows.as_slice() {
            [] => head.count == 0 && head.root == Digest::of(&[]),
            [(only, 0)] if slug < only => true,
            [(only, index)] => only < slug && index + 1 == head.count,
            [(before, left), (after, right)] => before < slug && slug < after && left + 1 == *right,
            _ => false,
        }
    }
}

/// Verifies a leaf's inclusion proof and returns the leaf's slug and index.
fn verify_leaf((bytes, path): &(ByteBuf, InclusionPath), head: &Head) -> Option<(Slug, u64)> {
    let leaf: Leaf = kreisnetz_canonical::decode(bytes, LEAF_BYTES_MAX).ok()?;
    let is_valid = path.size() == head.count && path.proves(&head.root, bytes);
    is_valid.then(|| (leaf.slug().clone(), path.index()))
}
