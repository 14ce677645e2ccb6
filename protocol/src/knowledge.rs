//! The state that an engine starts with: identities, highest heads and conflicts.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{Conflict, Head};
use kreisnetz_identity::{Identity, NetworkId, PublisherId, Verified};

use crate::Frontier;

/// Verified knowledge, cheap to clone: copies share what they have in common.
#[derive(Clone, Debug, Default)]
pub struct Knowledge {
    pub(crate) identities: Arc<BTreeMap<PublisherId, Arc<Identity>>>,
    pub(crate) frontier: Frontier,
    /// Heads of publishers that are not members. They are served, but not compared.
    pub(crate) strangers: Frontier,
}

impl Knowledge {
    /// Returns the knowledge of an empty node.
    #[must_use]
    pub fn nothing(network: NetworkId) -> Self {
        Self::new(network, [], [], [])
    }

    /// Returns the knowledge of a node from its store.
    ///
    /// Identities of other networks and heads without an identity are left out. All heads count as
    /// members' until the engine knows the members.
    #[must_use]
    pub fn new(
        network: NetworkId,
        identities: impl IntoIterator<Item = Arc<Identity>>,
        heads: impl IntoIterator<Item = Arc<Verified<Head>>>,
        conflicts: impl IntoIterator<Item = Conflict>,
    ) -> Self {
        let mut knowledge = Self::default();
        for identity in identities
            .into_iter()
            .filter(|identity| identity.network() == network)
        {
            knowledge.add_identity(identity);
        }
        for head in heads {
            knowledge.hold(head, true);
        }
        for conflict in conflicts {
            knowledge.frontier.keep_conflict(&conflict);
        }
        knowledge
    }

    pub(crate) fn add_identity(&mut self, identity: Arc<Identity>) {
        Arc::make_mut(&mut self.identities).insert(identity.publisher(), identity);
    }

    pub(crate) fn forget_identity(&mut self, publisher: &PublisherId) {
        Arc::make_mut(&mut self.identities).remove(publisher);
    }

    pub(crate) fn forget_catalog(&mut self, publisher: &PublisherId) {
        for frontier in [&mut self.frontier, &mut self.strangers] {
            frontier.move_to(&mut Frontier::default(), |other| other == publisher);
        }
    }

    /// Records a head of a known identity. Returns whether it is higher than the previous one.
    pub(crate) fn hold(&mut self, head: Arc<Verified<Head>>, is_member: bool) -> bool {
        let frontier = if is_member {
            &mut self.frontier
        } else {
            &mut self.strangers
        };
        self.identities.contains_key(&head.publisher) && frontier.advance(head)
    }

    /// Moves heads between the frontier and the strangers after a change of membership.
    pub(crate) fn sort(&mut self, is_member: impl Fn(&PublisherId) -> bool) {
        self.frontier
            .move_to(&mut self.strangers, |publisher| !is_member(publisher));
        self.strangers.move_to(&mut self.frontier, is_member);
    }

    /// Returns the highest head held of a publisher, a member or not.
    pub(crate) fn head(&self, publisher: &PublisherId) -> Option<&Arc<Verified<Head>>> {
        self.frontier
            .head(publisher)
            .or_else(|| self.strangers.head(publisher))
    }
}
