//! Maps peers to the publishers whose nodes they are.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_identity::PublisherId;

/// The publishers that name a peer as their node, in the charter or in their own `node`
/// entries; cheap to clone.
///
/// Whoever names a peer proves nothing by it, so one peer may have several owners. It speaks for
/// one of them at a time.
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
    /// Returns all peers that somebody names.
    pub fn peers(&self) -> impl Iterator<Item = &P> {
        self.0.keys()
    }

    /// Returns the publishers that name a peer.
    pub fn of(&self, peer: &P) -> impl Iterator<Item = &PublisherId> {
        self.0.get(peer).into_iter().flatten()
    }

    /// Returns the peers that a publisher names.
    pub(crate) fn nodes(&self, publisher: PublisherId) -> impl Iterator<Item = &P> {
        let named = self
            .0
            .iter()
            .filter(move |(_, owners)| owners.contains(&publisher));
        named.map(|(peer, _)| peer)
    }

    /// Returns the publishers that peers speak for, each with the peer that does: one voice a
    /// publisher however many nodes it has, and one a peer however many name it.
    pub(crate) fn voices<'a>(
        &self,
        peers: impl IntoIterator<Item = &'a P>,
        counts: impl Fn(&PublisherId) -> bool,
    ) -> BTreeMap<PublisherId, &'a P> {
        let mut voices = BTreeMap::new();
        for peer in peers {
            if let Some(owner) = self
                .of(peer)
                .find(|owner| counts(owner) && !voices.contains_key(*owner))
            {
                voices.insert(*owner, peer);
            }
        }
        voices
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn county(number: u8) -> PublisherId {
        PublisherId::from_bytes([number; 32])
    }

    #[test]
    fn a_county_has_one_voice_however_many_nodes_it_names() {
        let owners: NodeOwners<&str> = [
            ("first", county(1)),
            ("second", county(1)),
            ("third", county(2)),
        ]
        .into_iter()
        .collect();
        let voices = owners.voices(&["first", "second", "third", "stranger"], |_| true);
        assert_eq!(
            voices.into_keys().collect::<Vec<_>>(),
            [county(1), county(2)]
        );
    }

    #[test]
    fn who_names_the_node_of_another_takes_no_voice_away_and_wins_none() {
        let owners: NodeOwners<&str> = [
            ("coesfeld", county(5)),
            ("coesfeld", county(1)),
            ("uelzen", county(2)),
        ]
        .into_iter()
        .collect();
        assert_eq!(owners.voices(&["coesfeld", "uelzen"], |_| true).len(), 2);
        assert_eq!(owners.voices(&["coesfeld"], |_| true).len(), 1);
        assert_eq!(
            owners
                .voices(&["coesfeld"], |owner| *owner == county(5))
                .len(),
            1
        );
    }
}
