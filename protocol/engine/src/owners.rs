//! Maps each peer to its owners. A publisher owns a peer if it lists that peer as its node.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_identity::PublisherId;

/// Maps each peer to the publishers that list it as their node. Cheap to clone.
///
/// Anyone can list any peer, so a peer may have several owners.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct NodeOwners<P>(Arc<BTreeMap<P, BTreeSet<PublisherId>>>);

impl<P> Default for NodeOwners<P> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<P: Ord> FromIterator<(P, PublisherId)> for NodeOwners<P> {
    fn from_iter<T: IntoIterator<Item = (P, PublisherId)>>(named: T) -> Self {
        let mut owners: BTreeMap<P, BTreeSet<PublisherId>> = BTreeMap::new();
        for (peer, publisher) in named {
            owners.entry(peer).or_default().insert(publisher);
        }
        Self(Arc::new(owners))
    }
}

impl<P: Clone + Ord> NodeOwners<P> {
    /// Returns all peers listed by any publisher.
    pub fn peers(&self) -> impl Iterator<Item = &P> {
        self.0.keys()
    }

    /// Returns the publishers that list `peer` as one of their nodes.
    pub fn of(&self, peer: &P) -> impl Iterator<Item = &PublisherId> {
        self.0.get(peer).into_iter().flatten()
    }

    /// Returns the peers that belong to `publisher`.
    pub(crate) fn nodes(&self, publisher: PublisherId) -> impl Iterator<Item = &P> {
        let named = self
            .0
            .iter()
            .filter(move |(_, owners)| owners.contains(&publisher));
        named.map(|(peer, _)| peer)
    }

    /// Returns all listed peers, each with its first owner.
    pub fn first_owners(&self) -> BTreeMap<P, PublisherId> {
        self.0
            .iter()
            .filter_map(|(peer, owners)| Some((peer.clone(), *owners.first()?)))
            .collect()
    }

    /// Picks at most one of `peers` for each publisher that may vote. No peer is picked twice.
    pub(crate) fn voters<'a>(
        &self,
        peers: impl IntoIterator<Item = &'a P>,
        may_vote: impl Fn(&PublisherId) -> bool,
    ) -> BTreeMap<PublisherId, &'a P> {
        let mut voters = BTreeMap::new();
        for peer in peers {
            let mut owners = self.of(peer).filter(|owner| may_vote(owner));
            if let Some(owner) = owners.find(|owner| !voters.contains_key(*owner)) {
                voters.insert(*owner, peer);
            }
        }
        voters
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn county(number: u8) -> PublisherId {
        PublisherId::from_bytes([number; 32])
    }

    #[test]
    fn each_publisher_gets_one_vote() {
        let owners: NodeOwners<&str> = [
            ("first", county(1)),
            ("second", county(1)),
            ("third", county(2)),
        ]
        .into_iter()
        .collect();
        let voters = owners.voters(&["first", "second", "third", "stranger"], |_| true);
        assert_eq!(
            voters.into_keys().collect::<Vec<_>>(),
            [county(1), county(2)]
        );
    }

    #[test]
    fn each_node_has_at_most_one_vote() {
        let owners: NodeOwners<&str> = [
            ("coesfeld", county(5)),
            ("coesfeld", county(1)),
            ("uelzen", county(2)),
        ]
        .into_iter()
        .collect();
        assert_eq!(owners.voters(&["coesfeld", "uelzen"], |_| true).len(), 2);
        assert_eq!(owners.voters(&["coesfeld"], |_| true).len(), 1);
        assert_eq!(owners.voters(&["coesfeld"], |id| *id == county(5)).len(), 1);
    }
}
