//! Keeps the admission register in sync with the store.

use std::sync::Arc;

use kreisnetz_catalog::Chain;
use kreisnetz_catalog::admission::{Admission, Policy, Profile, Register};
use kreisnetz_identity::PublisherId;
use tokio::sync::watch;

use crate::derived::{Derived, KnownPublisher, MembershipView};

/// Tracks the inputs for computing membership.
#[derive(Debug)]
pub(crate) struct AdmissionTracker {
    charter: Arc<Chain>,
    /// The tracked identities, vouches and policy. Copied on write.
    register: Arc<Register>,
    /// Incremented whenever an identity or vouch changes.
    changes: watch::Sender<u64>,
}

impl AdmissionTracker {
    pub(crate) fn new(membership: &MembershipView) -> Self {
        Self {
            register: Arc::clone(&membership.register),
            charter: Arc::clone(&membership.charter),
            changes: watch::channel(0).0,
        }
    }

    /// Returns a receiver that is notified when an identity or a vouch has changed.
    pub(crate) fn subscribe(&self) -> watch::Receiver<u64> {
        self.changes.subscribe()
    }

    /// Copies the current identities and vouches of `publishers` from `derived` into the membership
    /// register.
    pub(crate) fn update<'a>(
        &mut self,
        publishers: impl IntoIterator<Item = &'a PublisherId>,
        derived: &Derived,
    ) {
        let mut is_changed = false;
        for known in publishers
            .into_iter()
            .filter_map(|id| derived.publisher(id))
        {
            is_changed |= self.update_identity(known);
            is_changed |= self.update_vouches(known.identity.publisher(), derived);
        }
        if is_changed {
            self.changes.send_modify(|changes| *changes += 1);
        }
    }

    /// Whether `publisher` is mentioned in a vouch, the charter or the local policy.
    pub(crate) fn is_referenced(&self, publisher: &PublisherId) -> bool {
        self.register.referenced_publishers().contains(publisher)
    }

    /// Removes an identity that is no longer stored.
    pub(crate) fn forget(&mut self, publisher: &PublisherId) {
        Arc::make_mut(&mut self.register).remove_identity(publisher);
        self.changes.send_modify(|changes| *changes += 1);
    }

    fn update_identity(&mut self, known: &KnownPublisher) -> bool {
        let id = known.identity.publisher();
        let is_new = self.register.identity(&id).is_none();
        if is_new {
            Arc::make_mut(&mut self.register)
                .set_identity(id, Profile::from_identity(&known.identity));
        }
        is_new
    }

    fn update_vouches(&mut self, author: PublisherId, derived: &Derived) -> bool {
        let vouches = || derived.vouches.by_author(&author).map(|(_, vouch)| *vouch);
        let is_changed = !vouches().eq(self.register.vouches_by(&author).iter().copied());
        if is_changed {
            Arc::make_mut(&mut self.register).set_vouches(author, vouches());
        }
        is_changed
    }

    pub(crate) fn set_charter(&mut self, charter: Arc<Chain>) {
        Arc::make_mut(&mut self.register).set_charter(&charter);
        self.charter = charter;
    }

    pub(crate) fn set_policy(&mut self, policy: Policy) {
        if *self.register.policy() != policy {
            Arc::make_mut(&mut self.register).set_policy(policy);
        }
    }

    /// Computes the current membership.
    pub(crate) fn view(&self, own: PublisherId) -> MembershipView {
        MembershipView::new(own, Arc::clone(&self.charter), Arc::clone(&self.register))
    }
}

/// Logs the publishers that became members, lost their membership or became disputed.
pub(super) fn log_changes(before: &Admission, after: &Admission) {
    for publisher in after.members() {
        if before.membership(&publisher).is_member() {
            continue;
        }
        tracing::info!(event = "admitted", %publisher, "publisher admitted");
        if let Some(other) = after.disputes(&publisher).first() {
            tracing::warn!(event = "disputed", %publisher, %other, "two members have the same AGS");
        }
    }
    for publisher in before.lapsed_in(after) {
        tracing::warn!(event = "not_admitted", %publisher, "a publisher is no longer a member");
    }
}
