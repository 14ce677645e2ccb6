//! Handles responses to this node's requests.

use kreisnetz_catalog::{Delta, FrontierItem, Head, Since};
use kreisnetz_identity::{PublisherId, Verified};
use rand_core::Rng;

use super::{Engine, decode};
use crate::fetch::Stage;
use crate::frontier::bucket_of;
use crate::inquiries::Question;
use crate::limits::{BACKOFF_MS_MAX, BROKEN_MS, BUSY_MS_MAX, IDLE_MS_MAX};
use crate::pull::{Progress, Pull};
use crate::reconcile::{Compared, Difference, ReconcileStep};
use crate::{Buckets, Failure, Hello, Notice, Output, Reason, RequestId, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Handles a response frame.
    pub(super) fn received(&mut self, request: RequestId, frame: &[u8]) {
        // Unknown frames are skipped without extending the deadline.
        if Response::is_unknown(frame) {
            return;
        }
        if let Some(peer) = self.reconciles.peer(request).cloned() {
            match decode(frame) {
                Ok(response) => self.reconciling(request, &peer, response),
                Err(reason) => self.reconcile_spoilt(request, &peer, reason),
            }
        } else if let Some((publisher, peer, stage)) =
            self.fetches.stage(request, frame.len(), self.now.millis)
        {
            match decode(frame) {
                Ok(response) => self.fetching(request, publisher, &peer, stage, response),
                Err(reason) => self.fetch_spoilt(request, publisher, &peer, reason),
            }
        } else if let Some((publisher, peer)) = self.unknown_identities.end(request) {
            self.out(Output::Cancel { request });
            self.stranger_received(publisher, &peer, frame);
        } else if let Some(batch) = self.fetches.batch_answered(request, self.now.millis) {
            self.batch_answered(request, &batch, frame);
        } else if let Some(active) = self.loser_pulls.end(request) {
            self.loser_received(active, frame);
        } else if let Some((peer, queue)) = self.charters.end(request) {
            self.out(Output::Cancel { request });
            self.charters_received(&peer, queue, frame);
        } else if self.clocks.peer(request).is_some() {
            self.clock_told(request, frame);
        } else if let Some(inquiry) = self.inquiries.end(request) {
            self.out(Output::Cancel { request });
            match decode(frame) {
                Ok(response) => self.told(&inquiry, response),
                Err(reason) => self.refused(&inquiry.peer, Some(inquiry.publisher), reason),
            }
            self.inquiry_over(&inquiry);
        }
    }

    /// Handles a failed request.
    pub(super) fn request_failed(&mut self, request: RequestId, failure: Failure) {
        let reason = match failure {
            Failure::Timeout => Reason::Timeout,
            Failure::TooLarge => Reason::TooLarge,
            Failure::Broken => Reason::BrokenPromise,
        };
        if let Some(Compared { peer, .. }) = self.reconciles.end(request) {
            // A broken stream usually means a lost connection. Use a fixed delay, because
            // exponential back-off would block a peer for minutes after a few restarts.
            if failure == Failure::Broken {
                self.backoff.put_off(&peer, self.now.millis + BROKEN_MS);
            } else {
                self.back_off(&peer);
            }
            self.reconciles.plan(&peer, ReconcileStep::Greet);
            self.failure_noticed(&peer, None, reason);
        } else if let Some(publisher) = self.fetches.subject(request)
            && let Some(peer) = self.fetches.failed(request, self.now.millis)
        {
            self.failure_noticed(&peer, Some(publisher), reason);
            if failure == Failure::Timeout {
                self.ask_members(publisher, Some(&peer));
            }
        } else if let Some(batch) = self.fetches.end_batch(request) {
            self.fetches.batch_failed(&batch, self.now.millis);
            if failure == Failure::Timeout && self.owners.of(&batch.peer).next().is_some() {
                // Our own link may be too slow for a full frame, so don't penalise a member's node.
                self.out(Output::Notice(Notice::Refused {
                    peer: batch.peer,
                    publisher: None,
                    reason,
                }));
            } else {
                self.failure_noticed(&batch.peer, None, reason);
            }
        } else if let Some((publisher, peer)) = self.unknown_identities.end(request) {
            self.failure_noticed(&peer, Some(publisher), reason);
        } else if let Some(inquiry) = self.inquiries.end(request) {
            self.failure_noticed(&inquiry.peer, Some(inquiry.publisher), reason);
            self.inquiry_over(&inquiry);
        } else if let Some(active) = self.loser_pulls.end(request) {
            self.failure_noticed(&active.peer, Some(active.head.publisher), reason);
        } else if let Some((peer, _)) = self.charters.end(request) {
            self.failure_noticed(&peer, None, reason);
        } else {
            // No penalty: the connection may have died unnoticed.
            self.clocks.end(request);
        }
    }

    /// Reports a failure. Timeouts and oversized frames are penalised. Broken streams are not,
    /// because counties sit behind firewalls.
    fn failure_noticed(&mut self, peer: &P, publisher: Option<PublisherId>, reason: Reason) {
        if reason == Reason::BrokenPromise {
            self.out(Output::Notice(Notice::Refused {
                peer: peer.clone(),
                publisher,
                reason,
            }));
        } else {
            self.refused(peer, publisher, reason);
        }
    }

    fn reconciling(&mut self, request: RequestId, peer: &P, response: Response) {
        match response {
            Response::Hello(hello) if !self.reconciles.is_greeted(request) => {
                self.greeting(request, peer, &hello)
            }
            Response::Frontier(items) => {
                if !self
                    .reconciles
                    .list(request, items, self.now.millis + IDLE_MS_MAX)
                {
                    self.reconcile_spoilt(request, peer, Reason::Malformed);
                }
            }
            Response::Fingerprints(theirs) => {
                let ours = self.knowledge.frontier.fingerprints();
                if !self.reconciles.fingerprints(
                    request,
                    &ours,
                    &theirs,
                    self.now.millis + IDLE_MS_MAX,
                ) {
                    self.reconcile_spoilt(request, peer, Reason::BrokenPromise);
                }
            }
            Response::End => self.compared(request),
            Response::Busy(millis) => {
                self.reconciles.end(request);
                self.backoff
                    .put_off(peer, self.now.millis + millis.min(BUSY_MS_MAX));
                self.reconciles.plan(peer, ReconcileStep::Greet);
            }
            _ => self.reconcile_spoilt(request, peer, Reason::BrokenPromise),
        }
    }

    fn greeting(&mut self, request: RequestId, peer: &P, hello: &Hello) {
        let ours = self.hello();
        if hello.network != ours.network {
            return self.reconcile_spoilt(request, peer, Reason::WrongNetwork);
        }
        self.sessions
            .set_owes_greeting(peer, false, self.now.millis);
        self.compare_charter(peer, hello);
        self.reconciles
            .greeted(request, self.now.millis + IDLE_MS_MAX);
        if hello.fingerprint == ours.fingerprint {
            self.reconciles.end(request);
            self.out(Output::Cancel { request });
            self.reconciled(peer, (0, 0), self.is_own_listed());
        }
    }

    fn compared(&mut self, request: RequestId) {
        let Some(Compared {
            peer,
            items,
            buckets,
            differing,
        }) = self.reconciles.end(request)
        else {
            return;
        };
        if let Some(differing) = differing {
            // Request the differing buckets, unless the frontiers have converged in the meantime.
            if differing.count() > 0 {
                return self.reconciles.plan(&peer, ReconcileStep::after(differing));
            }
            return self.reconciled(&peer, (0, 0), self.is_own_listed());
        }
        let difference = Difference::between(
            &self.knowledge.frontier,
            |publisher| self.is_member(publisher),
            &items,
            buckets,
        );
        for (publisher, target) in &difference.newer_there {
            self.want(*publisher, *target, &peer, self.now.millis, false);
        }
        for publisher in &difference.conflicts {
            self.inquire(&peer, *publisher, Question::Conflict);
        }
        let holds_own = self.holds_own(&items, buckets);
        self.reconciled(
            &peer,
            (difference.newer_there.len(), difference.newer_here),
            holds_own,
        );
    }

    /// Whether our own head is part of the frontier. Peers do not keep the heads of non-members.
    pub(super) fn is_own_listed(&self) -> bool {
        self.own()
            .is_some_and(|own| self.knowledge.frontier.position(&own).is_some())
    }

    /// Whether a peer's frontier list shows that it has our latest head. `of` is the set of buckets
    /// covered by a partial list.
    fn holds_own(&self, theirs: &[FrontierItem], of: Option<Buckets>) -> bool {
        let Some(own) = self.own().filter(|_| self.is_own_listed()) else {
            return false;
        };
        if of.is_some_and(|buckets| !buckets.contains(bucket_of(&own))) {
            return true;
        }
        let there = theirs
            .iter()
            .find(|item| item.publisher == own)
            .map(|item| item.rank);
        there == self.knowledge.frontier.rank(&own)
    }

    fn reconciled(&mut self, peer: &P, (behind, ahead): (usize, usize), holds_own: bool) {
        self.backoff.forget(peer);
        self.note_comparison();
        self.out(Output::Notice(Notice::Reconciled {
            peer: peer.clone(),
            behind,
            ahead,
            holds_own,
        }));
    }

    fn back_off(&mut self, peer: &P) {
        let entropy = &mut self.entropy;
        let jitter = |wait| wait - wait / 4 + entropy.next_u64() % (wait / 2);
        self.backoff
            .failed(peer, self.now.millis, BACKOFF_MS_MAX, jitter);
    }

    fn reconcile_spoilt(&mut self, request: RequestId, peer: &P, reason: Reason) {
        self.reconciles.end(request);
        self.out(Output::Cancel { request });
        self.back_off(peer);
        self.refused(peer, None, reason);
    }

    fn fetching(
        &mut self,
        request: RequestId,
        publisher: PublisherId,
        peer: &P,
        stage: Stage,
        response: Response,
    ) {
        match (stage, response) {
            (_, Response::Absent) => {
                self.fetches.failed(request, self.now.millis);
            }
            (_, Response::Busy(millis)) => {
                self.fetches.failed(request, self.now.millis);
                self.fetches
                    .put_off(&publisher, peer, self.now.millis + millis.min(BUSY_MS_MAX));
            }
            (Stage::Identity, Response::Inception(bytes)) => {
                match self.inception_received(publisher, peer, &bytes) {
                    Ok(()) => {
                        self.fetches.identity_answered(request);
                        self.out(Output::Cancel { request });
                    }
                    Err(reason) => self.fetch_spoilt(request, publisher, peer, reason),
                }
            }
            (Stage::Head, Response::Head { head, since }) => {
                self.head_came(request, publisher, peer, &head, since)
            }
            (Stage::Body, frame) => self.body_came(request, publisher, peer, frame),
            _ => self.fetch_spoilt(request, publisher, peer, Reason::BrokenPromise),
        }
    }

    fn head_came(
        &mut self,
        request: RequestId,
        publisher: PublisherId,
        peer: &P,
        bytes: &[u8],
        since: u64,
    ) {
        match self.check_pulled(publisher, peer, bytes, since) {
            Ok((head, since)) => self.fetches.keep_pull(&publisher, Pull::begin(head, since)),
            Err(reason) => self.head_not_taken(request, publisher, peer, reason),
        }
    }

    /// Validates the head of a requested delta and the base sequence number `since`.
    pub(super) fn check_pulled(
        &mut self,
        publisher: PublisherId,
        peer: &P,
        bytes: &[u8],
        since: u64,
    ) -> Result<(Verified<Head>, Since), Reason> {
        let head = match self.judge().head(bytes) {
            Ok(head) if head.publisher == publisher => head,
            Ok(_) => return Err(Reason::BrokenPromise),
            Err(refused) => {
                if let Some(lower) = refused.lower {
                    self.observe(peer, &lower);
                }
                if refused.reason == Reason::UnknownVersion {
                    self.unreadable_received(publisher, peer, bytes);
                }
                return Err(refused.reason);
            }
        };
        self.observe(peer, &head);
        if self.awaits_later_epoch(&publisher, head.epoch) {
            return Err(Reason::Old);
        }
        // The quota was checked for the claimed epoch. Check again for the verified one.
        let open_from = self.intake.open_for(&head, self.now.millis);
        if open_from > self.now.millis {
            self.fetches.put_off(&publisher, peer, open_from);
            return Err(Reason::Rate);
        }
        match self.held(&publisher) {
            _ if since == 0 => Ok((head, Since::Nothing)),
            Some(held) if (held.epoch, held.seq) == (head.epoch, since) => {
                Ok((head, Since::Held(since)))
            }
            // The stored catalog may have changed since the request.
            _ => Err(Reason::Old),
        }
    }

    fn head_not_taken(
        &mut self,
        request: RequestId,
        publisher: PublisherId,
        peer: &P,
        reason: Reason,
    ) {
        match reason {
            Reason::NeedIdentity
            | Reason::Old
            | Reason::Known
            | Reason::Unadmitted
            | Reason::Rate => {
                self.out(Output::Cancel { request });
                self.fetches.failed(request, self.now.millis);
                if reason == Reason::NeedIdentity {
                    self.fetches.need_identity(&publisher);
                }
            }
            _ => self.fetch_spoilt(request, publisher, peer, reason),
        }
    }

    fn body_came(&mut self, request: RequestId, publisher: PublisherId, peer: &P, frame: Response) {
        let Some(pull) = self.fetches.take_pull(&publisher) else {
            return;
        };
        match pull.take(frame) {
            (Some(pull), Progress::More) => self.fetches.keep_pull(&publisher, pull),
            (_, Progress::Whole(delta)) => self.pull_whole(request, delta),
            _ => self.fetch_spoilt(request, publisher, peer, Reason::BrokenPromise),
        }
    }

    fn pull_whole(&mut self, request: RequestId, delta: Box<Delta>) {
        self.fetches.storing(request, &delta);
        self.out(Output::Store { delta });
    }

    /// Passes a single-message delta to the store, subject to the same limits as a pull. Returns
    /// whether it was passed on.
    pub(super) fn store_small(&mut self, peer: &P, delta: Box<Delta>) -> bool {
        let now = self.now.millis;
        let is_taken = self.pulls
            && self.intake.open_for(&delta.head, now) <= now
            && self.fetches.arrived(peer, &delta);
        if is_taken {
            self.out(Output::Store { delta });
        }
        is_taken
    }

    fn fetch_spoilt(
        &mut self,
        request: RequestId,
        publisher: PublisherId,
        peer: &P,
        reason: Reason,
    ) {
        self.fetches.failed(request, self.now.millis);
        self.out(Output::Cancel { request });
        self.refused(peer, Some(publisher), reason);
    }
}
