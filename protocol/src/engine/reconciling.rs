//! Sends reconciliation requests and handles their responses.

use kreisnetz_catalog::FrontierItem;
use rand_core::Rng;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::busy_until;
use crate::frontier::bucket_of;
use crate::inquiries::InquiryKind;
use crate::limits::{BACKOFF_MS_MAX, IDLE_MS_MAX};
use crate::reconcile::{Difference, ReconcileStep, Reconciliation};
use crate::requests::{Pool, Purpose};
use crate::{Buckets, Hello, Notice, Output, Reason, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn start_reconciles(&mut self) {
        let now = self.now.millis;
        let active = self.requests.in_pool(Pool::Reconcile);
        let ready = self.reconciles.take_due(
            active.map(|pending| &pending.sent.peer),
            |peer| self.sessions.is_connected(peer) && self.backoff.until(peer) <= now,
            |peer| self.followed.has_node(peer),
            |peer| {
                let mut owners = self.owners.of(peer);
                owners.any(|owner| self.admission.membership(owner).is_member())
            },
        );
        for (peer, step) in ready {
            // A pending greeting overrides the planned step: only a greeting makes the peer
            // reconcile in return.
            let step = if self.to_notify.remove(&peer) {
                ReconcileStep::Greet
            } else {
                step
            };
            let request = match step {
                ReconcileStep::Greet => Request::Hello(self.hello()),
                ReconcileStep::List if self.is_long() => Request::Fingerprints,
                ReconcileStep::List | ReconcileStep::FullList => Request::Frontier,
                ReconcileStep::Lists(buckets) => Request::Lists(buckets),
            };
            let purpose = Purpose::Reconcile(Reconciliation::new(&request));
            self.send(&peer, &request, purpose);
        }
    }

    pub(super) fn reconcile_response(
        &mut self,
        peer: &P,
        state: &mut Reconciliation,
        response: Response,
    ) -> Handled {
        let now = self.now.millis;
        match response {
            Response::Hello(hello) if !state.is_greeted => {
                state.is_greeted = true;
                return self.hello_response(peer, &hello);
            }
            Response::Frontier(items) => state.add_items(items)?,
            Response::Fingerprints(theirs) => {
                state.set_fingerprints(&self.knowledge.frontier.fingerprints(), &theirs)?;
            }
            Response::End => {
                self.compare(peer, state);
                return Ok(Flow::Ended);
            }
            Response::Busy(millis) => {
                self.backoff.defer(peer, busy_until(now, millis));
                self.notify(peer);
                return Ok(Flow::Ended);
            }
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Continue(now + IDLE_MS_MAX))
    }

    fn hello_response(&mut self, peer: &P, hello: &Hello) -> Handled {
        let (ours, now) = (self.hello(), self.now.millis);
        if hello.network != ours.network {
            return Err(Reason::WrongNetwork);
        }
        self.compare_charter(peer, hello);
        if hello.fingerprint != ours.fingerprint {
            return Ok(Flow::Continue(now + IDLE_MS_MAX));
        }
        self.record_offer(peer, &[]);
        self.reconciled(peer, (0, 0), self.is_own_listed());
        Ok(Flow::Close)
    }

    /// Compares a peer's frontier with ours and requests the missing data.
    fn compare(&mut self, peer: &P, theirs: &Reconciliation) {
        if let Some(differing) = theirs.differing {
            // Request the differing buckets, unless the frontiers have converged in the meantime.
            if differing.count() > 0 {
                return self.reconciles.plan(peer, ReconcileStep::after(differing));
            }
            self.record_offer(peer, &[]);
            return self.reconciled(peer, (0, 0), self.is_own_listed());
        }
        self.record_offer(peer, &theirs.items);
        let difference = Difference::between(
            &self.knowledge.frontier,
            |publisher| self.is_member(publisher),
            &theirs.items,
            theirs.buckets,
        );
        for (publisher, target) in &difference.remote_newer {
            self.want(*publisher, *target, peer, self.now.millis, false);
        }
        for publisher in &difference.conflicts {
            self.inquire(peer, *publisher, InquiryKind::Conflict);
        }
        let counts = (difference.remote_newer.len(), difference.local_newer);
        self.reconciled(peer, counts, self.holds_own(&theirs.items, theirs.buckets));
    }

    /// Whether our frontier includes this node's own catalog.
    pub(super) fn is_own_listed(&self) -> bool {
        self.own()
            .is_some_and(|own| self.knowledge.frontier.position(&own).is_some())
    }

    /// Whether a peer has our latest catalog, according to its frontier.
    ///
    /// For a partial vector, `of` holds the buckets that it covers. All other buckets are assumed
    /// to match ours.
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
        self.record_comparison();
        self.out(Output::Notice(Notice::Reconciled {
            peer: peer.clone(),
            behind,
            ahead,
            holds_own,
        }));
    }

    pub(super) fn back_off(&mut self, peer: &P) {
        let entropy = &mut self.entropy;
        let jitter = |wait| wait - wait / 4 + entropy.next_u64() % (wait / 2);
        self.backoff
            .failed(peer, self.now.millis, BACKOFF_MS_MAX, jitter);
    }
}
