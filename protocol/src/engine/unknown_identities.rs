//! Asks for the identity logs of publishers that are not members yet, so that members can vouch for
//! them, and announces this node where it is not a member itself.

use kreisnetz_catalog::Head;
use kreisnetz_identity::{LOG_EVENTS_MAX, PublisherId};

use super::Engine;
use crate::backoff::doubled;
use crate::limits::{KNOCK_MS_MAX, KNOCK_MS_MIN, STRANGER_EVENTS_MAX};
use crate::{Output, Reason, Request, RequestId, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Wants the logs of those that somebody speaks for and whose identity is not known.
    pub(super) fn want_identities(&mut self, publishers: Vec<PublisherId>) {
        let unknown: Vec<_> = publishers
            .iter()
            .copied()
            .filter(|publisher| self.identity(publisher).is_none())
            .collect();
        for alone in self.newcomers.speak_for(publishers.into_iter().collect()) {
            if self.identity(&alone).is_some() {
                self.newcomer_arrived(alone, 0);
            }
        }
        self.unknown_identities.want(unknown);
    }

    /// Takes those strangers for newcomers that were known at the start.
    pub(super) fn know_newcomers(&mut self) {
        let strangers: Vec<_> = self.knowledge.identities.publishers().copied().collect();
        for publisher in strangers {
            self.newcomer_arrived(publisher, 0);
        }
    }

    /// A stranger is known from now on. Another one may have to give way, but none of which more is
    /// held than its identity.
    pub(super) fn newcomer_arrived(&mut self, publisher: PublisherId, block: u64) {
        let is_more = self.knowledge.strangers.head(&publisher).is_some()
            || self.equivocations(&publisher).next().is_some();
        if is_more || self.is_member(&publisher) || self.config.own == Some(publisher) {
            return;
        }
        if let Some(gone) = self.newcomers.arrived(publisher, block) {
            self.knowledge.identities.forget(&gone);
            self.out(Output::ForgetIdentity { publisher: gone });
        }
    }

    /// Returns how many events of a publisher are taken.
    pub(super) fn events_max(&self, publisher: &PublisherId) -> usize {
        let is_reviewed = self.is_member(publisher)
            || self.newcomers.is_spoken_for(publisher)
            || self.config.own == Some(*publisher);
        if is_reviewed {
            LOG_EVENTS_MAX
        } else {
            STRANGER_EVENTS_MAX
        }
    }

    /// A peer announced a head of a publisher that is no member: its log may be wanted, its catalog
    /// is not.
    pub(super) fn knocked(&mut self, peer: &P, head: &Head) {
        let is_current = self
            .identity(&head.publisher)
            .is_some_and(|log| log.place_of(&head.identity_tip).is_some());
        if !is_current && self.sessions.may_knock(peer, self.now.millis) {
            self.unknown_identities.knock(head.publisher, peer);
        }
    }

    /// Announces the own head now and then while this node is a stranger: others ask for the
    /// identity that it names, and their people can vouch for it.
    pub(super) fn knock(&mut self) {
        let now = self.now.millis;
        let Some(own) = self
            .config
            .own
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
        let is_stranger = self.config.own.is_some_and(|own| !self.is_member(&own));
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

    /// Takes a frame of a stranger's log.
    pub(super) fn stranger_told(&mut self, request: RequestId, response: Response) {
        match response {
            Response::Events(events) => match self.unknown_identities.collect(request, events) {
                None => self.stranger_spoilt(request, Reason::Malformed),
                // More of it is not taken.
                Some((publisher, count)) if count >= self.events_max(&publisher) => {
                    self.out(Output::Cancel { request });
                    self.stranger_whole(request);
                }
                Some(_) => {}
            },
            Response::End => self.stranger_whole(request),
            // Whoever does not know it, or has no time, is not asked again in this round.
            Response::Absent | Response::Busy(_) => drop(self.unknown_identities.end(request)),
            _ => self.stranger_spoilt(request, Reason::BrokenPromise),
        }
    }

    fn stranger_whole(&mut self, request: RequestId) {
        let Some((publisher, peer, events)) = self.unknown_identities.end(request) else {
            return;
        };
        self.identity_came(publisher, &peer, &events);
        if self.identity(&publisher).is_some() {
            self.unknown_identities.known(&publisher);
        }
    }

    pub(super) fn stranger_spoilt(&mut self, request: RequestId, reason: Reason) {
        if let Some((publisher, peer, _)) = self.unknown_identities.end(request) {
            self.out(Output::Cancel { request });
            self.refused(&peer, Some(publisher), reason);
        }
    }
}
