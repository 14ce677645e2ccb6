//! Fetches the inceptions of non-members, so that members can vouch for them. Also announces this
//! node for as long as it is not a member itself.

use std::sync::Arc;

use kreisnetz_catalog::Rank;
use kreisnetz_identity::{Digest, Identity, IdentityError, PublisherId};

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::exponential;
use crate::inquiries::InquiryKind;
use crate::limits::{SELF_ANNOUNCE_MS_MAX, SELF_ANNOUNCE_MS_MIN, STRANGERS_WANTED_MAX};
use crate::requests::Purpose;
use crate::{Output, Reason, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Sets the publishers whose identities are needed, and fetches the missing ones.
    pub(super) fn want_identities(&mut self, publishers: Vec<PublisherId>) {
        let unknown: Vec<_> = (publishers.iter().copied())
            .filter(|publisher| self.lacks_identity(publisher))
            .collect();
        for alone in self.newcomers.set_pinned(publishers.into_iter().collect()) {
            if self.identity(&alone).is_some() {
                self.newcomer_arrived(alone, 0);
            }
        }
        self.unknown_identities.want(unknown);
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
        }
        self.fetches.has_identity(&publisher);
        self.unknown_identities.known(&publisher);
        Ok(())
    }

    /// Handles a non-member's announcement by fetching its identity.
    pub(super) fn non_member_announced(&mut self, peer: &P, publisher: PublisherId, rank: Rank) {
        if self.announced_too_early.len() >= STRANGERS_WANTED_MAX {
            self.announced_too_early.clear();
        }
        self.announced_too_early
            .insert(publisher, (peer.clone(), rank));
        if self.lacks_identity(&publisher)
            && self.sessions.allow_self_announcement(peer, self.now.millis)
        {
            self.unknown_identities.add_self_announced(publisher, peer);
        }
    }

    /// Fetches the catalogs that were announced before their publishers became members.
    ///
    /// Reconciliation does not find all of them: a publisher that is a member only through our
    /// allowlist does not list itself in its frontier.
    pub(super) fn want_announced_too_early(&mut self) {
        let announced = self.announced_too_early.iter();
        let admitted: Vec<_> = announced
            .filter(|(id, (peer, _))| self.is_member(id) && self.sessions.is_connected(peer))
            .map(|(id, (peer, rank))| (*id, peer.clone(), *rank))
            .collect();
        for (publisher, peer, rank) in admitted {
            self.want(publisher, rank, &peer, self.now.millis, false);
        }
    }

    /// Handles a request in which a peer submits a publisher's identity.
    pub(super) fn introduced(&mut self, peer: &P, inception: &[u8]) -> Response {
        if !self.sessions.allow_self_announcement(peer, self.now.millis) {
            return Response::Busy(SELF_ANNOUNCE_MS_MIN);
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

    /// Periodically announces this node to its peers until it becomes a member. Sends the
    /// inception if there is no head to announce.
    pub(super) fn announce_self(&mut self) {
        let now = self.now.millis;
        let Some(own) = self
            .own()
            .filter(|own| self.next_self_announcement <= now && !self.is_member(own))
        else {
            return;
        };
        self.next_self_announcement = now
            + exponential(
                SELF_ANNOUNCE_MS_MIN,
                self.self_announcements,
                SELF_ANNOUNCE_MS_MAX,
            );
        self.self_announcements = self.self_announcements.saturating_add(1);
        let peers: Vec<P> = self.sessions.peers().cloned().collect();
        match self.knowledge.strangers.head(&own).cloned() {
            Some(_) if peers.is_empty() => {}
            Some(head) => self.announce(&head),
            None => {
                for peer in &peers {
                    self.inquire(peer, own, InquiryKind::Introduce);
                }
            }
        }
    }

    pub(super) fn self_announcement_deadline(&self) -> u64 {
        let is_stranger = self.own().is_some_and(|own| !self.is_member(&own));
        if is_stranger {
            self.next_self_announcement
        } else {
            u64::MAX
        }
    }

    pub(super) fn start_unknown_identities(&mut self) {
        if self.unknown_identities.is_empty() {
            return;
        }
        let peers: Vec<P> = self.sessions.peers().cloned().collect();
        while let Some((publisher, peer)) =
            self.unknown_identities
                .next(&peers, &self.requests.unknown_identities(), |peer| {
                    self.requests.has_small_slot(peer)
                })
        {
            let purpose = Purpose::UnknownIdentity(publisher);
            self.send(&peer, &Request::Identity { publisher }, purpose);
        }
    }

    pub(super) fn unknown_identity_response(
        &mut self,
        peer: &P,
        publisher: PublisherId,
        response: Response,
    ) -> Handled {
        match response {
            Response::Inception(bytes) => self.inception_received(publisher, peer, &bytes)?,
            // The peer is not asked again in this round.
            Response::Absent => self.syncing.lacks(peer, publisher),
            Response::Busy(_) => {}
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Close)
    }
}
