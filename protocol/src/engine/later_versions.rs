//! Tracks signed statements that use a newer format. This avoids pulling them repeatedly, and lets
//! us count the data that is skipped.
//!
//! Such statements cannot be verified. They are tracked by digest, so that they cannot block a
//! readable head. They are counted only if a member's node offers them. Nothing is persisted: the
//! first reconciliation after a restart finds them again.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kreisnetz_catalog::Rank;
use kreisnetz_identity::{Digest, PublisherId};

use super::Engine;
use crate::limits::PUBLISHERS_MAX;
use crate::reconcile::ReconcileStep;

#[derive(Debug, Default)]
pub(super) struct Unreadable {
    heads: Recent<Digest>,
    inceptions: Recent<PublisherId>,
    /// Members whose newest catalog has an unsupported format, each with the older version that we
    /// have stored, if any.
    catalogs: BTreeMap<PublisherId, Option<Rank>>,
    has_charter: bool,
}

/// A set of up to [`PUBLISHERS_MAX`] items with FIFO eviction.
#[derive(Debug)]
struct Recent<T> {
    items: BTreeSet<T>,
    order: VecDeque<T>,
}

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self {
            items: BTreeSet::new(),
            order: VecDeque::new(),
        }
    }
}

impl<T: Copy + Ord> Recent<T> {
    fn insert(&mut self, item: T) {
        if self.items.insert(item) {
            self.order.push_back(item);
        }
        if self.order.len() > PUBLISHERS_MAX
            && let Some(oldest) = self.order.pop_front()
        {
            self.items.remove(&oldest);
        }
    }
}

impl<P: Clone + Ord> Engine<P> {
    /// Returns the number of catalogs and charters skipped because they need a newer software
    /// version.
    pub fn left_out(&self) -> usize {
        let catalogs = self.unreadable.catalogs.iter().filter(|(publisher, held)| {
            self.is_member(publisher) && self.held(publisher) == **held
        });
        let inceptions = &self.unreadable.inceptions.items;
        let identities = inceptions.iter().filter(|id| self.is_relevant(id));
        let charters = if self.unreadable.has_charter { 1 } else { 0 };
        catalogs.count() + identities.count() + charters
    }

    /// Whether the identity of `publisher` still has to be fetched. Returns `false` if its format
    /// is known to be unsupported.
    pub(super) fn lacks_identity(&self, publisher: &PublisherId) -> bool {
        self.identity(publisher).is_none() && !self.unreadable.inceptions.items.contains(publisher)
    }

    /// Whether `head` or its publisher's identity is known to have an unsupported format.
    pub(super) fn is_unreadable(&self, publisher: &PublisherId, head: Rank) -> bool {
        self.unreadable.inceptions.items.contains(publisher)
            || self.unreadable.heads.items.contains(&head.digest)
    }

    /// Returns whether to skip a catalog because of its unsupported format, and counts the skip.
    pub(super) fn skips_unreadable(
        &mut self,
        publisher: PublisherId,
        head: Rank,
        peer: &P,
    ) -> bool {
        if self.unreadable.inceptions.items.contains(&publisher) {
            return true;
        }
        let is_unreadable = self.unreadable.heads.items.contains(&head.digest);
        if is_unreadable {
            self.count_unreadable(publisher, peer);
        }
        is_unreadable
    }

    /// Handles a catalog response whose signed head has an unsupported format.
    ///
    /// The fetch is cancelled only if this is the exact head that we asked for. Otherwise, any peer
    /// could cancel a fetch by sending unreadable data.
    pub(super) fn unreadable_received(&mut self, publisher: PublisherId, peer: &P, head: &[u8]) {
        let digest = Digest::of(head);
        self.unreadable.heads.insert(digest);
        self.count_unreadable(publisher, peer);

        let target = self.fetches.target(&publisher);
        let is_wanted = target.is_some_and(|rank| rank.digest == digest);
        if is_wanted
            && self.awaited(&publisher).is_none()
            && self.fetches.storing_from(&publisher).is_none()
        {
            self.cancel_fetch(&publisher);
        }
    }

    /// Stops fetching a publisher's identity because its format is unsupported.
    ///
    /// A peer cannot trigger this with a forged identity, because the identity's digest must match
    /// the publisher's ID.
    pub(super) fn unreadable_inception(&mut self, publisher: PublisherId) {
        self.unreadable.inceptions.insert(publisher);
        self.unknown_identities.known(&publisher);
        self.cancel_fetch(&publisher);
    }

    /// Handles gossip in an unsupported format. If `peer` belongs to a member, schedules a
    /// reconciliation with it.
    pub(super) fn unreadable_gossip(&mut self, peer: &P) {
        if self.is_members_node(peer) && self.sessions.allow_reverse_sync(peer, self.now.millis) {
            self.reconciles.plan(peer, ReconcileStep::List);
        }
    }

    pub(super) fn charter_unreadable(&mut self, peer: &P) {
        self.unreadable.has_charter |= self.is_members_node(peer);
    }

    fn count_unreadable(&mut self, publisher: PublisherId, peer: &P) {
        if self.is_member(&publisher) && self.is_members_node(peer) {
            let held = self.held(&publisher);
            self.unreadable.catalogs.insert(publisher, held);
        }
    }

    fn is_relevant(&self, publisher: &PublisherId) -> bool {
        self.is_member(publisher) || self.newcomers.is_pinned(publisher)
    }
}
