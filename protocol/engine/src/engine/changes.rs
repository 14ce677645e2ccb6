//! Handles small changes that are sent inline with their announcement.
//!
//! A change is relayed only if the store has verified it and it contains no blocked entry.
//! Otherwise only the head is announced, and peers pull the rest.

use kreisnetz_catalog::{Head, Since};
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use crate::limits::{CHANGE_BYTES_MAX, GOSSIP_MESSAGE_BYTES_MAX, LATE_MS};
use crate::relays::Relay;
use crate::{Announcement, Output, Reason, Route, SmallDelta, StoreOutcome, Verdict};

impl<P: Clone + Ord> Engine<P> {
    /// Validates a gossiped catalog change. Returns `None` if the verdict is deferred until the
    /// store has verified the change.
    pub(super) fn change_gossip(
        &mut self,
        peer: &P,
        token: u64,
        change: SmallDelta,
    ) -> Option<Verdict> {
        let head = match self.validator().validate(change.head()) {
            Ok(head) => head,
            Err(refused) => return Some(self.head_rejected(peer, refused)),
        };
        let verdict = self.announced(peer, &head);
        if verdict != Verdict::Accept {
            // A staller may have shown the head first. A false change would cancel an honest pull, so
            // this counts as the sender's try.
            if verdict == Verdict::Ignore(Reason::Old)
                && self.tries(peer, &head.publisher) == 0
                && self.store_change(peer, &head, change)
            {
                for party in self.parties(peer) {
                    self.pulls.take_turn(head.publisher, party);
                }
            }
            return Some(verdict);
        }

        let is_accepted = self.store_change(peer, &head, change);
        if let Some(earlier) = self.relays.remove(&head.publisher) {
            self.relay_head(earlier);
        }
        if !is_accepted {
            self.announce(&head);
            return Some(Verdict::Ignore(Reason::Known));
        }

        self.relays.insert(Relay {
            token,
            peer: peer.clone(),
            head,
            due: self.now.millis + LATE_MS,
        });
        None
    }

    /// Passes `change` to the store if it follows the stored catalog. Returns whether it did.
    fn store_change(&mut self, peer: &P, head: &Verified<Head>, change: SmallDelta) -> bool {
        let since = Since::Seq(change.since());
        let charter = self.charters.chain.as_deref();
        let is_blocked =
            charter.is_some_and(|chain| change.carries_blocked(&head.publisher, chain));
        !is_blocked
            && !self.awaits_later_epoch(&head.publisher, head.epoch)
            && self.follows_held(head, &change)
            && self.store_small(peer, Route::Gossip, change.into_delta(head.clone(), since))
    }

    /// Announces this node's new head. The announcement includes `change` if it is small
    /// enough.
    pub(super) fn announce_own(&mut self, head: &Verified<Head>, change: Option<SmallDelta>) {
        let message = change
            .filter(|change| self.is_member(&head.publisher) && change.since() > 0)
            .filter(|change| kreisnetz_cbor::encode(change).len() <= CHANGE_BYTES_MAX)
            .map(|change| Announcement::Change(change).encode())
            .filter(|bytes| bytes.len() <= GOSSIP_MESSAGE_BYTES_MAX);
        match message {
            Some(bytes) => self.out(Output::Announce { bytes }),
            None => self.announce(head),
        }
    }

    fn follows_held(&self, head: &Head, change: &SmallDelta) -> bool {
        self.knowledge.head(&head.publisher).is_some_and(|held| {
            held.epoch == head.epoch
                && held.seq == change.since()
                && head.prev == Some(held.digest())
        })
    }

    /// Relays a change received by gossip, now that the store has processed it.
    pub(super) fn relay_stored(&mut self, publisher: &PublisherId, outcome: &StoreOutcome) {
        let Some(relay) = self.relays.remove(publisher) else {
            return;
        };
        if matches!(outcome, StoreOutcome::Stored(head) if head.digest() == relay.head.digest()) {
            self.report_verdict(relay, Verdict::Accept);
        } else {
            self.relay_head(relay);
        }
    }

    /// Stops waiting for the store on behalf of the changes that are overdue.
    pub(super) fn relay_overdue(&mut self) {
        for relay in self.relays.take_due(self.now.millis) {
            self.relay_head(relay);
        }
    }

    /// Relays only the signed head of a change that the store has not verified.
    fn relay_head(&mut self, relay: Relay<P>) {
        self.announce(&relay.head);
        self.report_verdict(relay, Verdict::Ignore(Reason::Known));
    }

    fn report_verdict(&mut self, relay: Relay<P>, verdict: Verdict) {
        self.out(Output::Verdict {
            token: relay.token,
            peer: relay.peer,
            verdict,
        });
    }
}
