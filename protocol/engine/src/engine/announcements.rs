//! Handles gossiped heads and announces this node's heads.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Head, Ranked};
use kreisnetz_identity::{Digest, PublisherId, Timestamp, Verified};

use super::Engine;
use super::sources::Standing;
use crate::head_validator::Rejection;
use crate::limits::{BEHIND_AFTER_MS, GOSSIP_LEAD_MS, GOSSIP_RECEIVED_BYTES_MAX};
use crate::need::Need;
use crate::quota::Taken;
use crate::{Announcement, MessageError, Moment, Notice, Output, Reason, SmallDelta, Verdict};

/// A verified head whose catalog is not stored yet.
#[derive(Debug)]
pub(super) struct Awaited {
    pub(super) head: Verified<Head>,
    /// Since when this node has lacked a verified head of the publisher.
    since: Moment,
    /// When this node relayed the head, if it did.
    pub(super) relayed_at: Option<u64>,
}

/// The publishers of which a node has verified a newer head, and has not stored its catalog for a
/// while. The value is when it learnt of the head.
pub type Behind = BTreeMap<PublisherId, Timestamp>;

impl<P: Clone + Ord> Engine<P> {
    /// Returns the catalogs that this node is known to be behind on. A peer's mere claim does not
    /// count.
    pub fn behind(&self) -> Behind {
        self.awaited
            .values()
            .filter(|awaited| awaited.since.millis + BEHIND_AFTER_MS <= self.now.millis)
            .map(|awaited| (awaited.head.publisher, awaited.since.wall))
            .collect()
    }

    /// Like [`Self::behind`], including the catalogs that may be about to arrive.
    pub fn awaited(&self) -> BTreeSet<PublisherId> {
        let heads = self.awaited.values();
        heads.map(|awaited| awaited.head.publisher).collect()
    }

    /// Validates a gossip message and fetches the catalog that it announces.
    pub(super) fn head_gossip(&mut self, peer: P, token: u64, bytes: &[u8]) {
        let digest = Digest::of(bytes);
        let verdict = if bytes.len() > GOSSIP_RECEIVED_BYTES_MAX {
            Verdict::Reject(Reason::TooLarge)
        } else if let Some(verdict) = self.head_verdicts.verdict(&digest) {
            verdict
        } else if let Some(head) = self.relays.head(digest) {
            // The pending change may still be dropped, and gossip will not deliver this head again.
            self.add_offer(&peer, head.publisher, head.rank(), false);
            Verdict::Accept
        } else {
            match Announcement::decode(bytes) {
                Ok(Announcement::Head(head)) => match self.validator().validate(head) {
                    Ok(head) => self.announced(&peer, &head),
                    Err(refused) => self.head_rejected(&peer, refused),
                },
                Ok(Announcement::Change(change)) => {
                    match self.change_gossip(&peer, token, change) {
                        Some(verdict) => verdict,
                        None => return,
                    }
                }
                Err(MessageError::UnknownType(_)) => Verdict::Ignore(Reason::UnknownVersion),
                Err(MessageError::Malformed(_)) => Verdict::Reject(Reason::Malformed),
            }
        };

        self.head_verdicts.remember(digest, verdict);
        self.out(Output::Verdict {
            token,
            peer: peer.clone(),
            verdict,
        });
        if let Verdict::Reject(reason) = verdict {
            self.refused(&peer, None, reason);
        }
    }

    /// Records a verified head that is newer than the stored one, and decides whether to relay it.
    pub(super) fn announced(&mut self, peer: &P, head: &Verified<Head>) -> Verdict {
        let publisher = head.publisher;
        let now = self.now.millis;
        self.observe(peer, head);
        let awaited = self.awaited.get(&publisher);
        let known = awaited
            .map(|awaited| awaited.head.rank())
            .max(self.held(&publisher));
        if known.is_some_and(|known| known.epoch < head.epoch) {
            // The thief of the old key may have started the running pull.
            self.cancel_pull(publisher);
        }
        if !self.await_head(head) {
            self.add_offer(peer, publisher, head.rank(), false);
            return Verdict::Ignore(Reason::Old);
        }

        // Otherwise one silent peer could delay the updates of many publishers.
        let running = self.pulls.running(&publisher);
        if running.is_some_and(|running| running.is_batch && running.sent.peer != *peer) {
            self.pull_alone(publisher);
        }
        self.add_offer(peer, publisher, head.rank(), false);
        // After a key change, the thief of the old key could pose as any member.
        if self.standing(peer) != Standing::Member || self.is_recovering(&publisher) {
            self.guess_sources(publisher, head.rank());
        }

        if !self.is_member(&publisher) {
            return Verdict::Ignore(Reason::Unadmitted);
        }
        if let Taken::Wait(_) = self.intake.take_relay(head, now) {
            return Verdict::Ignore(Reason::Rate);
        }

        if let Some(awaited) = self.awaited.get_mut(&publisher) {
            awaited.relayed_at = Some(now);
        }
        self.out(Output::Notice(Notice::HeadReceived {
            peer: peer.clone(),
            publisher,
            position: head.position(),
        }));
        Verdict::Accept
    }

    /// Records a verified head that is newer than the stored one. Returns `false` if an equal or
    /// newer one is awaited already.
    pub(super) fn await_head(&mut self, head: &Verified<Head>) -> bool {
        let publisher = head.publisher;
        let earlier = self.awaited.get(&publisher);
        let earlier_rank = earlier.map(|awaited| awaited.head.rank());
        if earlier_rank >= Some(head.rank()) {
            return false;
        }

        let awaited = Awaited {
            head: head.clone(),
            since: earlier.map_or(self.now, |awaited| awaited.since),
            relayed_at: None,
        };
        self.awaited.insert(publisher, awaited);

        let previous = earlier_rank.max(self.held(&publisher));
        if previous.is_some_and(|previous| previous.epoch < head.epoch) {
            self.start_afresh(publisher);
        }
        true
    }

    /// Forgets the failed pulls of a catalog, and derives its needs again.
    pub(super) fn start_afresh(&mut self, publisher: PublisherId) {
        let held = self.held(&publisher);
        let is_offered = self
            .neighbours
            .values()
            .any(|neighbour| neighbour.offered(&publisher) > held);
        self.pulls.forget_history(&publisher, is_offered);
        for neighbour in self.neighbours.values_mut() {
            let need = Need::Catalog(publisher);
            neighbour.retries.reset(need, self.now.millis);
        }
        self.review_everywhere(publisher);
    }

    /// Whether we know a head of `publisher` whose epoch is greater than `epoch`, and lack its
    /// catalog.
    pub(super) fn awaits_later_epoch(&self, publisher: &PublisherId, epoch: u64) -> bool {
        let awaited = self.awaited.get(publisher);
        awaited.is_some_and(|awaited| awaited.head.epoch > epoch)
    }

    /// Whether we still lack the first catalog that `publisher` signed with its new key.
    pub(super) fn is_recovering(&self, publisher: &PublisherId) -> bool {
        self.awaited.get(publisher).is_some_and(|awaited| {
            let held = self.held(publisher);
            held.is_some_and(|held| held.epoch < awaited.head.epoch)
        })
    }

    pub(super) fn head_rejected(&mut self, peer: &P, refused: Rejection) -> Verdict {
        let Rejection {
            reason,
            claims,
            lower,
        } = refused;
        if let Some(lower) = lower {
            self.observe(peer, &lower);
        }
        match (reason, claims) {
            // The verdict does not wait for the identity, so this head is not relayed. Once we have
            // pulled the catalog, the next greeting tells the neighbours.
            (Reason::NeedIdentity | Reason::Unadmitted, Some((publisher, rank))) => {
                self.add_offer(peer, publisher, rank, false);
            }
            (Reason::UnknownVersion | Reason::Old | Reason::Known, _) => {}
            _ => return Verdict::Reject(reason),
        }
        Verdict::Ignore(reason)
    }

    /// Announces a locally published head after it has been stored.
    pub(super) fn published(&mut self, head: Verified<Head>, change: Option<SmallDelta>) {
        self.announce_own(&head, change);
        self.stored_since_view.insert(head.publisher);
        self.advance(head);
        self.plan_news(self.now.millis + GOSSIP_LEAD_MS);
    }

    pub(super) fn announce(&mut self, head: &Verified<Head>) {
        self.head_verdicts.remember(head.digest(), Verdict::Accept);
        self.out(Output::Announce {
            bytes: head.bytes().to_vec(),
        });
    }
}
