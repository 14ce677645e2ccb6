//! Fetches the inceptions of non-members, so that members can vouch for them, and announces this
//! node while it is not a member itself.

use std::sync::Arc;

use kreisnetz_identity::{Digest, Identity, IdentityError, PublisherId};

use super::{Engine, decode};
use crate::backoff::doubled;
use crate::limits::{KNOCK_MS_MAX, KNOCK_MS_MIN, STRANGERS_WANTED_MAX};
use crate::{Output, Reason, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Replaces the set of vouched-for or requested publishers, and fetches their missing
    /// inceptions.
    pub(super) fn want_identities(&mut self, publishers: Vec<PublisherId>) {
        let unknown: Vec<_> = publishers
            .iter()
            .copied()
            .filter(|publisher| self.lacks_identity(publisher))
            .collect();
        for alone in self.newcomers.speak_for(publishers.into_iter().collect()) {
            if self.identity(&alone).is_some() {
                self.newcomer_arrived(alone, 0);
            }
        }
        self.unknown_identities.want(unknown);
    }

    /// Registers the non-members known at startup as newcomers.
    pub(super) fn know_newcomers(&mut self) {
        let strangers: Vec<_> = self.knowledge.identities.keys().copied().collect();
        for publisher in strangers {
            self.newcomer_arrived(publisher, 0);
        }
    }

    /// Registers a non-member as a newcomer, possibly evicting another. Publishers with a stored
    /// head are exempt.
    pub(super) fn newcomer_arrived(&mut self, publisher: PublisherId, block: u64) {
        let is_more = self.knowledge.strangers.head(&publisher).is_some();
        if is_more || self.is_member(&publisher) || self.own() == Some(publisher) {
            return;
        }
        if let Some(gone) = self.newcomers.arrived(publisher, block) {
            self.knowledge.forget_identity(&gone);
            self.out(Output::ForgetIdentity { publisher: gone });
        }
    }

    /// Verifies and stores the inception that a peer has sent for a publisher.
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
        }
        self.fetches.has_identity(&publisher);
        self.unknown_identities.known(&publisher);
        Ok(())
    }

    /// Handles a non-member's announcement by fetching its inception, but not its catalog.
    pub(super) fn knocked(&mut self, peer: &P, publisher: PublisherId) {
        if self.announced_too_early.len() >= STRANGERS_WANTED_MAX {
            self.announced_too_early.clear();
        }
        self.announced_too_early.insert(publisher);
        if self.lacks_identity(&publisher) && self.sessions.may_knock(peer, self.now.millis) {
            self.unknown_identities.knock(publisher, peer);
        }
    }

    /// Periodically announces our head while this node is not a member. Peers then fetch our
    /// identity, so that their operators can vouch for it.
    pub(super) fn knock(&mut self) {
        let now = self.now.millis;
        let Some(own) = self
            .own()
            .filter(|own| self.next_knock <= now && !self.is_member(own))
        else {
            return;
        };
        self.next_knock = now + doubled(KNOCK_MS_MIN, self.knocks, KNOCK_MS_MAX);
        self.knocks = self.knocks.saturating_add(1);
        if let Some(head) = self
            .knowledge
            .strangers
            .head(&own)
            .filter(|_| self.sessions.peers().next().is_some())
            .cloned()
        {
            self.announce(&head);
        }
    }

    pub(super) fn knock_deadline(&self) -> u64 {
        let is_stranger = self.own().is_some_and(|own| !self.is_member(&own));
        if is_stranger {
            self.next_knock
        } else {
            u64::MAX
        }
    }

    pub(super) fn start_strangers(&mut self) {
        if self.unknown_identities.is_empty() {
            return;
        }
        let peers: Vec<P> = self.sessions.peers().cloned().collect();
        while let Some((publisher, peer)) = self.unknown_identities.next(&peers, |peer| {
            self.inquiries.under_way(peer) + self.clocks.under_way(peer)
        }) {
            let request = self.send(&peer, &Request::Identity { publisher });
            self.unknown_identities
                .asked(request, publisher, peer, self.now.millis);
        }
    }

    /// Handles the response to a request for a non-member's inception.
    pub(super) fn stranger_received(&mut self, publisher: PublisherId, peer: &P, frame: &[u8]) {
        let result = decode(frame).and_then(|response| match response {
            Response::Inception(bytes) => self.inception_received(publisher, peer, &bytes),
            // The peer is not asked again in this round.
            Response::Absent | Response::Busy(_) => Ok(()),
            _ => Err(Reason::BrokenPromise),
        });
        if let Err(reason) = result {
            self.refused(peer, Some(publisher), reason);
        }
    }
}
