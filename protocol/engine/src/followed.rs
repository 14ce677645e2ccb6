//! Publishers whose entries are in use locally. Their nodes are contacted in every round, so that
//! recalls arrive regardless of the other peers.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::PublisherId;

use crate::limits::FOLLOWED_PER_ROUND_MAX;

/// The publishers whose entries this node uses. The node contacts them directly.
#[derive(Debug)]
pub(crate) struct Followed<P> {
    nodes: BTreeMap<PublisherId, BTreeSet<P>>,
    /// The last publisher that was contacted.
    last: Option<PublisherId>,
}

impl<P: Clone + Ord> Followed<P> {
    pub(crate) const fn new() -> Self {
        Self {
            nodes: BTreeMap::new(),
            last: None,
        }
    }

    /// Replaces the publishers and their nodes. Returns whether they have changed.
    pub(crate) fn set(&mut self, nodes: BTreeMap<PublisherId, BTreeSet<P>>) -> bool {
        let is_changed = self.nodes != nodes;
        self.nodes = nodes;
        is_changed
    }

    pub(crate) fn has_publisher(&self, publisher: &PublisherId) -> bool {
        self.nodes.contains_key(publisher)
    }

    /// Whether `peer` belongs to a followed publisher.
    pub(crate) fn has_node(&self, peer: &P) -> bool {
        self.nodes.values().any(|nodes| nodes.contains(peer))
    }

    /// Returns the nodes to contact in this round. Picks up to [`FOLLOWED_PER_ROUND_MAX`]
    /// publishers in round-robin order.
    pub(crate) fn round(&mut self) -> Vec<P> {
        let after = self
            .nodes
            .iter()
            .filter(|(publisher, _)| self.last.is_none_or(|last| **publisher > last));
        let before = self
            .nodes
            .iter()
            .filter(|(publisher, _)| self.last.is_some_and(|last| **publisher <= last));
        let chosen: Vec<(&PublisherId, &BTreeSet<P>)> =
            after.chain(before).take(FOLLOWED_PER_ROUND_MAX).collect();
        let peers = chosen
            .iter()
            .flat_map(|(_, nodes)| nodes.iter().cloned())
            .collect();
        self.last = chosen.last().map(|(publisher, _)| **publisher);
        peers
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn publisher(number: u8) -> PublisherId {
        PublisherId::from_bytes([number; 32])
    }

    #[test]
    fn limited_rounds_rotate_through_all_publishers() {
        let mut followed = Followed::new();
        let most = u8::try_from(FOLLOWED_PER_ROUND_MAX).unwrap_or(u8::MAX);
        followed.set(
            (0..=most)
                .map(|number| (publisher(number), BTreeSet::from([number])))
                .collect(),
        );
        let first = followed.round();
        assert_eq!(
            (first.len(), first.contains(&most)),
            (FOLLOWED_PER_ROUND_MAX, false)
        );
        assert_eq!(followed.round()[..2], [most, 0]);
    }
}
