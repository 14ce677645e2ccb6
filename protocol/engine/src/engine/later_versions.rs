//! Tracks signed statements that use a newer format. This avoids pulling them repeatedly, and lets
//! us count the data that is skipped.
//!
//! Such statements cannot be verified. They are tracked by digest, so that they cannot block a
//! readable head. They are counted only if a member's node offers them. Nothing is persisted: the
//! first list after a restart finds them again.

use std::collections::BTreeMap;

use kreisnetz_catalog::Rank;
use kreisnetz_identity::{Digest, PublisherId};

use super::Engine;
use crate::recent::Recent;

#[derive(Debug, Default)]
pub(super) struct Unreadable {
    heads: Recent<Digest>,
    inceptions: Recent<PublisherId>,
    /// Members whose newest catalog has an unsupported format, each with the older version that we
    /// have stored, if any.
    catalogs: BTreeMap<PublisherId, Option<Rank>>,
    has_charter: bool,
}

impl<P: Clone + Ord> Engine<P> {
    /// Returns the number of catalogs and charters skipped because they need a newer software
    /// version.
    pub fn left_out(&self) -> usize {
        let catalogs = self.unreadable.catalogs.iter().filter(|(publisher, held)| {
            self.is_member(publisher) && self.held(publisher) == **held
        });
        let inceptions = &self.unreadable.inceptions;
        let identities = inceptions.iter().filter(|id| self.is_relevant(id));
        let charters = if self.unreadable.has_charter { 1 } else { 0 };
        catalogs.count() + identities.count() + charters
    }

    /// Whether the identity of `publisher` still has to be fetched. Returns `false` if its format
    /// is known to be unsupported.
    pub(super) fn lacks_identity(&self, publisher: &PublisherId) -> bool {
        self.identity(publisher).is_none() && !self.unreadable.inceptions.contains(publisher)
    }

    /// Whether `head` or its publisher's identity is known to have an unsupported format.
    pub(super) fn is_unreadable(&self, publisher: &PublisherId, head: Rank) -> bool {
        self.unreadable.inceptions.contains(publisher)
            || self.unreadable.heads.contains(&head.digest)
    }

    /// Counts the catalog that `peer` offers if its head is known to have an unsupported format.
    pub(super) fn count_if_unreadable(&mut self, publisher: PublisherId, head: Rank, peer: &P) {
        if self.unreadable.heads.contains(&head.digest) && self.held(&publisher) < Some(head) {
            self.count_unreadable(publisher, peer);
        }
    }

    /// Handles a catalog response whose signed head has an unsupported format.
    ///
    /// Only the offers of this exact head end. Otherwise, any peer could end a need by sending
    /// unreadable data.
    pub(super) fn unreadable_received(&mut self, publisher: PublisherId, peer: &P, head: &[u8]) {
        self.unreadable.heads.insert(Digest::of(head));
        self.count_unreadable(publisher, peer);
        self.review_everywhere(publisher);
    }

    /// Stops fetching a publisher's identity because its format is unsupported.
    ///
    /// A peer cannot trigger this with a forged identity, because the identity's digest must match
    /// the publisher's ID.
    pub(super) fn unreadable_inception(&mut self, publisher: PublisherId) {
        self.unreadable.inceptions.insert(publisher);
        self.review_everywhere(publisher);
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
