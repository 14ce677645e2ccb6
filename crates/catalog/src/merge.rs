//! Detects and merges forks: two catalogs signed concurrently under the same delegation
//! (docs/protocol.md, "Two heads with one number").

use std::collections::BTreeMap;

use kreisnetz_entries::Slug;
use kreisnetz_identity::Verified;

use crate::{Content, Head, Leaf};

/// The result of merging two versions of a catalog. The order of the two versions does not matter.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Merge {
    /// The leaves of the merged catalog, sorted by slug. They may exceed the size limits.
    pub leaves: Vec<Leaf>,
    /// Revision up to which expired tombstones have been removed.
    pub purge_floor: u64,
}

impl Merge {
    /// Merges two catalogs, each given as its head and all its leaves.
    pub fn new(a: (&Head, &[Leaf]), b: (&Head, &[Leaf])) -> Self {
        let (head_a, leaves_a) = a;
        let (head_b, leaves_b) = b;
        let purge_floor = head_a.purge_floor.max(head_b.purge_floor);

        let mut pairs: BTreeMap<&Slug, [Option<&Leaf>; 2]> = BTreeMap::new();
        for (side, leaves) in [leaves_a, leaves_b].into_iter().enumerate() {
            for leaf in leaves {
                pairs.entry(leaf.slug()).or_default()[side] = Some(leaf);
            }
        }

        // If a leaf is missing from one catalog, that catalog may have withdrawn the entry and
        // already purged the tombstone.
        let survives =
            |leaf: &Leaf, other: &Head| leaf.is_erased() || leaf.rev() > other.purge_floor;
        let winners = pairs.into_values().filter_map(|pair| match pair {
            [Some(leaf_a), Some(leaf_b)] => Some(std::cmp::max_by_key(leaf_a, leaf_b, |leaf| {
                precedence(leaf)
            })),
            [Some(leaf_a), None] => survives(leaf_a, head_b).then_some(leaf_a),
            [None, Some(leaf_b)] => survives(leaf_b, head_a).then_some(leaf_b),
            [None, None] => None,
        });
        let leaves = winners.filter(|leaf| !leaf.is_purged(purge_floor));
        Self {
            leaves: leaves.cloned().collect(),
            purge_floor,
        }
    }
}

/// Returns the priority of a leaf in a merge. The higher value wins. At equal revisions, a
/// tombstone beats a published entry.
fn precedence(leaf: &Leaf) -> (bool, u64, &Content, &str) {
    (leaf.is_erased(), leaf.rev(), leaf.content(), leaf.kind())
}

/// Whether two versions of a catalog have forked, i.e. `winner` lacks a change from `loser`.
///
/// Both lists of leaves must be sorted by slug. False positives are possible. They are harmless,
/// because a node recognises the catalogs that it has signed itself.
pub fn is_fork(
    (loser, loser_leaves): (&Verified<Head>, &[Leaf]),
    (winner, winner_leaves): (&Head, &[Leaf]),
) -> bool {
    if !winner.has_delegation(&loser.delegation) || winner.prev == Some(loser.digest()) {
        return false;
    }

    let is_sibling = winner.seq.saturating_sub(loser.seq) <= 1;
    let is_kept = |leaf: &Leaf| {
        find(winner_leaves, leaf).map_or(leaf.is_purged(winner.purge_floor), |other| other == leaf)
    };
    let last_rev = loser_leaves.iter().map(Leaf::rev).max();
    let has_last_change = loser_leaves
        .iter()
        .any(|leaf| Some(leaf.rev()) == last_rev && is_kept(leaf));
    let has_diverged = winner_leaves
        .iter()
        .any(|leaf| leaf.rev() <= loser.seq && find(loser_leaves, leaf) != Some(leaf));

    let is_inherited = |leaf: &Leaf| match find(winner_leaves, leaf) {
        Some(same) if same == leaf => true,
        _ if is_sibling || leaf.is_erased() => false,
        Some(_) => has_last_change && !has_diverged,
        None => leaf.is_purged(winner.purge_floor) || winner.purge_floor > loser.seq,
    };
    !loser_leaves.iter().all(is_inherited)
}

/// Returns the element of `leaves` that has the same slug as `leaf`.
fn find<'a>(leaves: &'a [Leaf], leaf: &Leaf) -> Option<&'a Leaf> {
    leaves.get(leaves.binary_search_by_key(&leaf.slug(), Leaf::slug).ok()?)
}
