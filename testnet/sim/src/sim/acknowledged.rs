//! Follows every acknowledged change through forks and merges, to check that none is lost silently.

use std::collections::BTreeSet;

use kreisnetz_catalog::Leaf;

use super::cast::NodeId;
use super::invariants::Invariant;

/// A log of all changes that were confirmed to users, oldest first.
#[derive(Debug, Default)]
pub(crate) struct Acknowledged {
    changes: Vec<Change>,
    reported: BTreeSet<(NodeId, Leaf)>,
}

#[derive(Debug)]
struct Change {
    county: NodeId,
    leaf: Leaf,
    /// Whether this change deliberately republishes an erased entry.
    ends_erasure: bool,
    /// Whether the node confirmed the change to its user. It is `false` if the node crashed right
    /// after the commit.
    is_acknowledged: bool,
}

impl Acknowledged {
    /// Records the leaves that a publication changed.
    pub(crate) fn published(
        &mut self,
        county: NodeId,
        before: &[Leaf],
        after: &[Leaf],
        is_acknowledged: bool,
    ) {
        let changed = after.iter().filter(|leaf| !before.contains(leaf));
        self.changes.extend(changed.map(|leaf| Change {
            county,
            leaf: leaf.clone(),
            ends_erasure: same_slug(before, leaf).is_some_and(Leaf::is_erased),
            is_acknowledged,
        }));
    }

    /// Records that `county` was notified of the changes in `lost`, which a merge discarded.
    pub(crate) fn reported(&mut self, county: NodeId, lost: &[Leaf]) {
        self.reported
            .extend(lost.iter().map(|leaf| (county, leaf.clone())));
    }

    /// Returns the number of changes that were reported as discarded by a merge.
    pub(crate) fn reported_count(&self) -> usize {
        self.reported.len()
    }

    /// Returns the first confirmed change that was silently lost from the final catalog `last`.
    ///
    /// A change does not count as lost if it was reported as discarded, or if a later change
    /// replaced it. An erasure counts as replaced only if the later author knew about it.
    pub(crate) fn first_lost(&self, county: NodeId, last: &[Leaf]) -> Option<(Invariant, &Leaf)> {
        let changes: Vec<&Change> = self
            .changes
            .iter()
            .filter(|change| change.county == county)
            .collect();
        let mut acknowledged = changes
            .iter()
            .enumerate()
            .filter(|(_, change)| change.is_acknowledged);

        acknowledged.find_map(|(index, change)| {
            let leaf = &change.leaf;
            let held = same_slug(last, leaf);
            let mut later = changes[index + 1..]
                .iter()
                .filter(|later| later.leaf.slug() == leaf.slug());

            if leaf.is_erased() {
                let is_kept =
                    held.is_some_and(Leaf::is_erased) || later.any(|later| later.ends_erasure);
                return (!is_kept).then_some((Invariant::ErasureKept, leaf));
            }

            let is_accounted_for = held.is_some_and(|held| held.entry() == leaf.entry())
                || self.reported.contains(&(county, leaf.clone()))
                || later.next().is_some();
            (!is_accounted_for).then_some((Invariant::Acknowledged, leaf))
        })
    }
}

fn same_slug<'a>(leaves: &'a [Leaf], leaf: &Leaf) -> Option<&'a Leaf> {
    leaves.iter().find(|other| other.slug() == leaf.slug())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const UELZEN: NodeId = NodeId(0);

    fn live(rev: u64) -> [Leaf; 1] {
        let entry = rev.to_be_bytes();
        [Leaf::live(
            "kuubu".parse().unwrap(),
            "asset".into(),
            rev,
            &entry,
        )]
    }

    #[test]
    fn detects_silently_discarded_change() {
        let mut acknowledged = Acknowledged::default();
        acknowledged.published(UELZEN, &live(1), &live(5), true);
        acknowledged.published(UELZEN, &live(1), &live(2), true);
        assert_eq!(acknowledged.first_lost(UELZEN, &live(2)), None);
        assert!(acknowledged.first_lost(UELZEN, &live(5)).is_some());
        acknowledged.reported(UELZEN, &live(2));
        assert_eq!(acknowledged.first_lost(UELZEN, &live(5)), None);
    }

    #[test]
    fn detects_accidental_overwrite_of_an_erasure() {
        let slug = "kuubu".parse().unwrap();
        let erasure = [Leaf::withdrawn(slug, "asset".into(), 2, "legal".into())];
        let mut acknowledged = Acknowledged::default();
        acknowledged.published(UELZEN, &live(1), &erasure, true);
        acknowledged.published(UELZEN, &live(1), &live(3), true);
        acknowledged.reported(UELZEN, &erasure);
        assert!(acknowledged.first_lost(UELZEN, &live(3)).is_some());
        acknowledged.published(UELZEN, &erasure, &live(4), true);
        assert_eq!(acknowledged.first_lost(UELZEN, &live(4)), None);
    }
}
