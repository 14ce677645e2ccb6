//! Handles small changes that are sent inline with their announcement.
//!
//! A change is relayed only if the store has verified it and it contains no blocked entry.
//! Otherwise only the head is announced, and peers pull the rest.

use kreisnetz_catalog::{Head, Since};
use kreisnetz_identity::{PublisherId, Verified};
use rand_core::Rng;

use super::Engine;
use crate::limits::{
    CHANGE_BYTES_MAX, DECLINED_ABOVE_BYTES, GOSSIP_MESSAGE_BYTES_MAX, LATE_MS, RELAY_AT_ONCE_PEERS,
    RELAY_AT_ONCE_PERCENT, RELAY_DELAY_MS_MAX,
};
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
        bytes: usize,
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
            self.report_verdict(earlier);
        }
        if !is_accepted {
            self.announce(&head);
            return Some(Verdict::Ignore(Reason::Known));
        }

        let delay = self.relay_delay(peer, &head, bytes);
        self.relays.insert(Relay {
            token,
            peer: peer.clone(),
            head,
            is_stored: false,
            delay,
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

    /// Picks the delay between storing and relaying a change, in milliseconds.
    fn relay_delay(&mut self, peer: &P, head: &Head, bytes: usize) -> u64 {
        // A change straight from its publisher has reached few nodes, so duplicates are rare.
        let is_from_publisher = self.owners.of(peer).any(|owner| *owner == head.publisher);
        if is_from_publisher
            || bytes <= DECLINED_ABOVE_BYTES
            || self.neighbours.len() <= RELAY_AT_ONCE_PEERS
            || self.entropy.next_u64() % 100 < RELAY_AT_ONCE_PERCENT
        {
            0
        } else {
            1 + self.entropy.next_u64() % RELAY_DELAY_MS_MAX
        }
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

    /// Schedules a change received by gossip to be relayed, now that the store has processed it.
    pub(super) fn schedule_relay(&mut self, publisher: &PublisherId, outcome: &StoreOutcome) {
        let Some(relay) = self.relays.storing(publisher) else {
            return;
        };
        relay.due = self.now.millis;
        if matches!(outcome, StoreOutcome::Stored(head) if head.digest() == relay.head.digest()) {
            relay.is_stored = true;
            relay.due += relay.delay;
        }
    }

    /// Relays the gossiped changes that are due. If a change could not be stored, only its signed
    /// head is relayed.
    pub(super) fn relay_due(&mut self) {
        for relay in self.relays.take_due(self.now.millis) {
            self.report_verdict(relay);
        }
    }

    fn report_verdict(&mut self, relay: Relay<P>) {
        let Relay { token, peer, .. } = relay;
        let verdict = if relay.is_stored {
            Verdict::Accept
        } else {
            self.announce(&relay.head);
            Verdict::Ignore(Reason::Known)
        };
        self.out(Output::Verdict {
            token,
            peer,
            verdict,
        });
    }
}
