//! Handles gossiped heads and announces this node's heads.

use kreisnetz_catalog::{Head, Ranked};
use kreisnetz_identity::{Digest, PublisherId, Verified};

use super::Engine;
use crate::head_validator::Rejection;
use crate::limits::{GATHER_MS, GOSSIP_RECEIVED_BYTES_MAX};
use crate::quota::Taken;
use crate::{Announcement, MessageError, Notice, Output, Reason, SmallDelta, Verdict};

impl<P: Clone + Ord> Engine<P> {
    /// Validates a gossip message and fetches the catalog that it announces.
    pub(super) fn head_gossip(&mut self, peer: P, token: u64, bytes: &[u8]) {
        let digest = Digest::of(bytes);
        let verdict = if bytes.len() > GOSSIP_RECEIVED_BYTES_MAX {
            Verdict::Reject(Reason::TooLarge)
        } else if let Some(verdict) = self.head_verdicts.verdict(&digest) {
            verdict
        } else if let Some(head) = self.relays.head(digest) {
            // The pending change may still be dropped, and gossip will not deliver this head again.
            self.want(head.publisher, head.rank(), &peer, self.now.millis, true);
            Verdict::Accept
        } else {
            match Announcement::decode(bytes) {
                Ok(Announcement::Head(head)) => match self.validator().validate(head) {
                    Ok(head) => self.announced(&peer, &head),
                    Err(refused) => self.head_rejected(&peer, refused),
                },
                Ok(Announcement::Change(change)) => {
                    match self.change_gossip(&peer, token, change, bytes.len()) {
                        Some(verdict) => verdict,
                        None => return,
                    }
                }
                Err(MessageError::UnknownType(_)) => Verdict::Ignore(Reason::UnknownVersion),
                Err(MessageError::Malformed(_)) => Verdict::Reject(Reason::Malformed),
            }
        };
        self.head_verdicts.remember(digest, verdict);
        if verdict == Verdict::Ignore(Reason::UnknownVersion) {
            self.unreadable_gossip(&peer);
        }
        self.out(Output::Verdict {
            token,
            peer: peer.clone(),
            verdict,
        });
        if let Verdict::Reject(reason) = verdict {
            self.refused(&peer, None, reason);
        }
    }

    pub(super) fn announced(&mut self, peer: &P, head: &Verified<Head>) -> Verdict {
        let (publisher, rank) = (head.publisher, head.rank());
        self.observe(peer, head);
        let awaited = self.awaited(&publisher).map(Ranked::rank);
        if awaited >= Some(rank) {
            // Add another source for the pending fetch.
            self.want(publisher, rank, peer, self.now.millis, true);
            return Verdict::Ignore(Reason::Old);
        }
        let previous = awaited.max(self.held(&publisher));
        if previous.is_some_and(|previous| previous.epoch < rank.epoch)
            && self.fetches.storing_from(&publisher).is_none()
        {
            // An attacker who stole the old key may have started the active pull, and may have
            // caused the delays that apply to its sources.
            self.cancel_fetch(&publisher);
        }
        self.announced.insert(publisher, head.clone());
        match self.intake.take_head(head, self.now.millis) {
            Taken::Yes if !self.is_member(&publisher) => {
                // A former member's catalog is kept up to date, but not relayed.
                self.want(publisher, rank, peer, self.now.millis, true);
                Verdict::Ignore(Reason::Unadmitted)
            }
            Taken::Yes => {
                self.out(Output::Notice(Notice::HeadReceived {
                    publisher,
                    position: head.position(),
                }));
                if self.catch_up.is_active() && self.knowledge.head(&publisher).is_none() {
                    // The identity arrived in a batch and the catalog is still being stored.
                    // Relaying the head now would make neighbours request a catalog we cannot serve
                    // yet.
                    self.want(publisher, rank, peer, self.now.millis, false);
                    return Verdict::Ignore(Reason::NeedIdentity);
                }
                self.want(publisher, rank, peer, self.now.millis, true);
                self.plan_fallback(publisher, peer, self.now.millis);
                Verdict::Accept
            }
            Taken::Wait(millis) => {
                self.want(publisher, rank, peer, self.now.millis + millis, true);
                self.plan_fallback(publisher, peer, self.now.millis + millis);
                Verdict::Ignore(Reason::Rate)
            }
        }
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
            (Reason::NeedIdentity, Some((publisher, rank))) => {
                let wait = if self.catch_up.is_gathering() {
                    GATHER_MS
                } else {
                    0
                };
                self.want(publisher, rank, peer, self.now.millis + wait, false);
                self.plan_fallback(publisher, peer, self.now.millis + wait);
            }
            (Reason::Unadmitted, Some((publisher, rank))) => {
                self.non_member_announced(peer, publisher, rank)
            }
            (Reason::UnknownVersion | Reason::Old | Reason::Known, _) => {}
            _ => return Verdict::Reject(reason),
        }
        Verdict::Ignore(reason)
    }

    /// Announces a locally published head after it has been stored.
    pub(super) fn published(&mut self, head: Verified<Head>, change: Option<SmallDelta>) {
        self.announce_own(&head, change);
        self.advance(head);
    }

    /// Announces the head of an imported catalog.
    pub(super) fn imported(&mut self, head: Verified<Head>) {
        let (publisher, rank, seq) = (head.publisher, head.rank(), head.seq);
        if !self.advance(head.clone()) {
            return;
        }
        self.fetches.held(&publisher, rank);
        self.out(Output::Notice(Notice::Replicated { publisher, seq }));
        if self.is_member(&publisher) {
            self.announce(&head);
        }
    }

    pub(super) fn announce(&mut self, head: &Verified<Head>) {
        self.head_verdicts.remember(head.digest(), Verdict::Accept);
        self.out(Output::Announce {
            bytes: head.bytes().to_vec(),
        });
    }

    /// Records a newly stored head and serves the requests waiting for it. Returns whether the head
    /// is new.
    pub(super) fn advance(&mut self, head: Verified<Head>) -> bool {
        let (publisher, rank): (PublisherId, _) = (head.publisher, head.rank());
        if self
            .announced
            .get(&publisher)
            .is_some_and(|newest| newest.rank() <= rank)
        {
            self.announced.remove(&publisher);
        }
        let is_newer = self.hold(head);
        self.serve_parked(&publisher);
        is_newer
    }
}
