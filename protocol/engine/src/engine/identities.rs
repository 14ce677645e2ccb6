//! Verifies and stores identities, and limits how many of non-members are kept.

use std::sync::Arc;

use kreisnetz_identity::{Digest, Identity, IdentityError, PublisherId};

use super::Engine;
use crate::limits::INTRODUCTION_MS_MIN;
use crate::{Output, Reason, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Sets the publishers whose identities must not be evicted.
    pub(super) fn pin_identities(&mut self, publishers: Vec<PublisherId>) {
        for unpinned in self.newcomers.set_pinned(publishers.into_iter().collect()) {
            if self.identity(&unpinned).is_some() {
                self.newcomer_arrived(unpinned, 0);
            }
        }
    }

    /// Marks the stored identities of non-members as evictable. Called at startup.
    pub(super) fn restore_newcomers(&mut self) {
        let strangers: Vec<_> = self.knowledge.identities.keys().copied().collect();
        for publisher in strangers {
            self.newcomer_arrived(publisher, 0);
        }
    }

    /// Marks a non-member's identity as evictable, and evicts an older one if there are too many.
    pub(super) fn newcomer_arrived(&mut self, publisher: PublisherId, block: u64) {
        let has_catalog = self.knowledge.strangers.head(&publisher).is_some();
        if has_catalog || self.is_member(&publisher) || self.own() == Some(publisher) {
            return;
        }
        if let Some(gone) = self.newcomers.arrived(publisher, block) {
            self.knowledge.forget_identity(&gone);
            self.out(Output::ForgetIdentity { publisher: gone });
        }
    }

    /// Verifies and stores the inception of `publisher`, which `peer` has sent.
    pub(super) fn inception_received(
        &mut self,
        publisher: PublisherId,
        peer: &P,
        bytes: &[u8],
    ) -> Result<(), Reason> {
        if PublisherId::from(Digest::of(bytes)) != publisher {
            return Err(Reason::BadIdentity);
        }
        if self.identity(&publisher).is_none() {
            let identity = match Identity::verify(bytes, self.config.network) {
                Ok(identity) => Arc::new(identity),
                Err(IdentityError::UnknownVersion(_)) => {
                    self.unreadable_inception(publisher);
                    return Err(Reason::UnknownVersion);
                }
                Err(_) => return Err(Reason::BadIdentity),
            };
            self.knowledge.add_identity(Arc::clone(&identity));
            self.out(Output::StoreIdentity { identity });
            self.newcomer_arrived(publisher, self.sessions.block(peer));
            self.review_everywhere(publisher);
        }
        Ok(())
    }

    /// Handles a request in which a peer submits a publisher's identity.
    pub(super) fn introduced(&mut self, peer: &P, inception: &[u8]) -> Response {
        if !self.sessions.allow_introduction(peer, self.now.millis) {
            return Response::Busy(INTRODUCTION_MS_MIN);
        }
        match self.inception_received(Digest::of(inception).into(), peer, inception) {
            Ok(()) => Response::End,
            Err(Reason::UnknownVersion) => Response::Absent,
            Err(reason) => {
                self.refused(peer, None, reason);
                Response::Absent
            }
        }
    }
}
