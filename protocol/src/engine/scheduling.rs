//! Starts pending work after each input and handles timeouts.

use rand_core::Rng;

use super::{Engine, Startup};
use crate::fetch::What;
use crate::inquiries::Question;
use crate::limits::{CAUGHT_UP_MS_MAX, IDLE_MS_MAX, RECONCILE_PEERS};
use crate::reconcile::ReconcileStep;
use crate::{Failure, Output, Request, RequestId};

impl<P: Clone + Ord> Engine<P> {
    /// Sends all requests that are ready.
    pub(super) fn pump(&mut self) {
        self.finish_startup();
        self.offer_losers();
        self.start_reconciles();
        self.start_charter_requests();
        self.start_clocks();
        self.start_inquiries();
        self.start_strangers();
        self.start_fetches();
        self.start_loser_pull();
    }

    /// Records a completed reconciliation for the startup state.
    pub(super) fn note_comparison(&mut self) {
        if matches!(self.startup, Startup::Comparing) {
            self.startup = Startup::Pulling(self.now.millis + CAUGHT_UP_MS_MAX);
        }
    }

    fn finish_startup(&mut self) {
        let Startup::Pulling(deadline) = self.startup else {
            return;
        };
        let is_pulling = self
            .own()
            .is_some_and(|own| self.fetches.target(&own).is_some());
        if !is_pulling || deadline <= self.now.millis {
            self.startup = Startup::Done;
            if self.own().is_some() {
                self.out(Output::CaughtUp);
            }
        }
    }

    /// Handles timeouts and starts a reconciliation round if one is due.
    pub(super) fn expire(&mut self) {
        let now = self.now.millis;
        let overdue = [
            self.reconciles.overdue(now),
            self.fetches.overdue(now),
            self.inquiries.overdue(now),
            self.unknown_identities.overdue(now),
            self.loser_pulls.overdue(now),
            self.clocks.overdue(now),
            self.charters.overdue(now),
        ];
        for request in overdue.concat() {
            self.out(Output::Cancel { request });
            self.request_failed(request, Failure::Timeout);
        }
        self.run_fallbacks();
        self.relay_due();
        for publisher in self.waiting_requests.overdue(now) {
            self.serve_parked(&publisher);
        }
        if self
            .reconciles
            .is_round_due(now, self.config.reconcile_every_ms)
        {
            self.plan_round();
            self.unknown_identities.begin_round();
        }
        self.plan_catch_up();
        self.knock();
    }

    /// Schedules reconciliation with a few random peers, so that no single peer can withhold
    /// updates.
    fn plan_round(&mut self) {
        let mut peers: Vec<P> = self.sessions.peers().cloned().collect();
        for _ in 0..RECONCILE_PEERS.min(peers.len()) {
            let drawn = self.entropy.next_u64() % peers.len() as u64;
            let peer = peers.swap_remove(usize::try_from(drawn).unwrap_or_default());
            self.reconciles.plan(&peer, ReconcileStep::Greet);
            self.clocks.plan(&peer);
        }
        self.ask_followed();
    }

    /// Reconciles with the nodes of followed publishers, dialling them if necessary. Relying on
    /// random peers is not enough, since all of them could withhold a recall.
    pub(super) fn ask_followed(&mut self) {
        for peer in self.followed.round() {
            if self.sessions.is_connected(&peer) {
                self.reconciles.plan(&peer, ReconcileStep::Greet);
            } else {
                // The greeting follows once the connection is up.
                self.out(Output::Connect { peer });
            }
        }
    }

    fn start_reconciles(&mut self) {
        let (now, sessions, backoff, followed) = (
            self.now.millis,
            &self.sessions,
            &self.backoff,
            &self.followed,
        );
        let may = |peer: &P| sessions.is_connected(peer) && backoff.until(peer) <= now;
        let ready = self
            .reconciles
            .take_due(may, |peer| followed.has_node(peer));
        for (peer, step) in ready {
            // A pending greeting overrides the planned step: only a greeting makes the peer
            // reconcile in return.
            let step = if self.charters.to_greet.remove(&peer) || self.sessions.owes_greeting(&peer)
            {
                ReconcileStep::Greet
            } else {
                step
            };
            let (request, buckets) = match step {
                ReconcileStep::Greet => (Request::Hello(self.hello()), None),
                ReconcileStep::List if self.is_long() => (Request::Fingerprints, None),
                ReconcileStep::List | ReconcileStep::Whole => (Request::Frontier, None),
                ReconcileStep::Lists(buckets) => (Request::Lists(buckets), Some(buckets)),
            };
            let id = self.send(&peer, &request);
            self.reconciles.asked(id, peer, now + IDLE_MS_MAX, buckets);
        }
    }

    fn start_inquiries(&mut self) {
        let (sessions, strangers, clocks) =
            (&self.sessions, &self.unknown_identities, &self.clocks);
        let others = |peer: &P| strangers.under_way(peer) + clocks.under_way(peer);
        while let Some(inquiry) = self
            .inquiries
            .next(|peer| sessions.is_connected(peer), others)
        {
            let publisher = inquiry.publisher;
            let request = match inquiry.question {
                Question::Conflict => Request::Conflict { publisher },
                Question::Witness => Request::Witness { publisher },
                Question::Offer(head) => match self.offers.head(publisher, head) {
                    Some(head) => Request::Offer(head.to_vec()),
                    None => continue,
                },
            };
            self.next_request += 1;
            let id = RequestId(self.next_request);
            self.outbox.push_back(Output::Request {
                peer: inquiry.peer.clone(),
                request: id,
                bytes: request.encode(),
            });
            self.inquiries.asked(id, inquiry, self.now.millis);
        }
    }

    fn start_fetches(&mut self) {
        while self.pulls
            && let Some(start) = self.fetches.next(self.now.millis, self.sessions.peers())
        {
            if self.start_batch(&start) {
                continue;
            }
            let publisher = start.publisher;
            let since = match start.what {
                What::Delta { whole: false } => self.held(&publisher),
                What::Delta { whole: true } | What::Identity => None,
            };
            let request = match start.what {
                What::Identity => Request::Identity { publisher },
                What::Delta { .. } => Request::Delta { publisher, since },
            };
            let id = self.send(&start.peer, &request);
            let is_outranked = self.is_outranked(&start.peer);
            self.fetches
                .started(start, id, since.is_none(), self.now.millis);
            if is_outranked {
                self.fetches.exempt_from_window(id, self.now.millis);
            }
        }
    }

    pub(super) fn send(&mut self, peer: &P, request: &Request) -> RequestId {
        let id = self.next_request();
        self.out(Output::Request {
            peer: peer.clone(),
            request: id,
            bytes: request.encode(),
        });
        id
    }
}
