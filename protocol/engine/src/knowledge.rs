//! What a node holds: identities, highest heads and conflicts.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{Conflict, Head};
use kreisnetz_identity::{Identity, NetworkId, PublisherId, Verified};

use crate::Frontier;

/// The verified identities and heads that a node knows. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Knowledge {
    pub(crate) identities: Arc<BTreeMap<PublisherId, Arc<Identity>>>,
    pub(crate) frontier: Frontier,
    /// The heads of other non-members. Peers can request these catalogs, but reconciliation
    /// ignores them.
    pub(crate) strangers: Frontier,
}

impl Knowledge {
    /// Creates the state of an empty node.
    pub fn empty(network: NetworkId) -> Self {
        Self::new(network, [], [], [])
    }

    /// Creates the state from the contents of a store. Initially, every publisher counts as a
    /// member.
    ///
    /// Identities from other networks are skipped. So are heads whose publisher has no identity.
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

    /// Records a publisher's newest head. Returns `false` if the head is not new or the publisher
    /// is unknown.
    pub(crate) fn hold(&mut self, head: Arc<Verified<Head>>, is_listed: bool) -> bool {
        let frontier = if is_listed {
            &mut self.frontier
        } else {
            &mut self.strangers
        };
        self.identities.contains_key(&head.publisher) && frontier.advance(head)
    }

    /// Regroups the heads into members and non-members after a membership change.
    pub(crate) fn sort(&mut self, is_member: impl Fn(&PublisherId) -> bool) {
        self.frontier
            .move_to(&mut self.strangers, |publisher| !is_member(publisher));
        self.strangers.move_to(&mut self.frontier, is_member);
    }

    /// Returns the highest stored head of each publisher, regardless of membership.
    pub(crate) fn heads(&self) -> impl Iterator<Item = &Arc<Verified<Head>>> {
        self.frontier.heads().chain(self.strangers.heads())
    }

    /// Returns the highest stored head of a publisher, regardless of membership.
    pub(crate) fn head(&self, publisher: &PublisherId) -> Option<&Arc<Verified<Head>>> {
        self.frontier
            .head(publisher)
            .or_else(|| self.strangers.head(publisher))
    }
}
