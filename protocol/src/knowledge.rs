//! The engine's initial state: identities, highest heads and conflicts.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{Conflict, Head};
use kreisnetz_identity::{Identity, NetworkId, PublisherId, Verified};

use crate::Frontier;

/// Verified identities and heads. Cheap to clone, since clones share their data.
#[derive(Clone, Debug, Default)]
pub struct Knowledge {
    pub(crate) identities: Arc<BTreeMap<PublisherId, Arc<Identity>>>,
    pub(crate) frontier: Frontier,
    /// Heads of non-members. They are served, but not reconciled.
    pub(crate) strangers: Frontier,
}

impl Knowledge {
    /// Creates the state of an empty node.
    #[must_use]
    pub fn empty(network: NetworkId) -> Self {
        Self::new(network, [], [], [])
    }

    /// Creates the state from the contents of a store.
    ///
    /// Skips identities of other networks and heads without an identity. All heads are treated as
    /// members' heads until the engine applies the member list.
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

    /// Records a head and returns `true`. Returns `false` if the publisher's identity is unknown or
    /// the head does not outrank the previous one.
    pub(crate) fn hold(&mut self, head: Arc<Verified<Head>>, is_member: bool) -> bool {
        let frontier = if is_member {
            &mut self.frontier
        } else {
            &mut self.strangers
        };
        self.identities.contains_key(&head.publisher) && frontier.advance(head)
    }

    /// Moves heads between `frontier` and `strangers` after a membership change.
    pub(crate) fn sort(&mut self, is_member: impl Fn(&PublisherId) -> bool) {
        self.frontier
            .move_to(&mut self.strangers, |publisher| !is_member(publisher));
        self.strangers.move_to(&mut self.frontier, is_member);
    }

    /// Returns the highest stored head of a publisher, regardless of membership.
    pub(crate) fn head(&self, publisher: &PublisherId) -> Option<&Arc<Verified<Head>>> {
        self.frontier
            .head(publisher)
            .or_else(|| self.strangers.head(publisher))
    }
}
