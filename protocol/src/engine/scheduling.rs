//! Starts pending work after each input and handles timeouts.

use rand_core::Rng;

use super::{Engine, Startup};
use crate::Output;
use crate::limits::{CAUGHT_UP_MS_MAX, RECONCILE_PEERS};
use crate::reconcile::ReconcileStep;

impl<P: Clone + Ord> Engine<P> {
    /// Sends all requests that are ready.
    pub(super) fn pump(&mut self) {
        self.finish_startup();
        self.offer_losers();
        self.start_reconciles();
        self.start_charter_requests();
        self.start_clocks();
        self.start_inquiries();
        self.start_unknown_identities();
        self.start_fetches();
        self.start_loser_pull();
    }

    /// Records a completed reconciliation. The first one moves startup to its next phase.
    pub(super) fn record_comparison(&mut self) {
        if matches!(self.startup, Startup::Comparing) {
            self.startup = Startup::Pulling(self.now.millis + CAUGHT_UP_MS_MAX);
        }
    }

    fn finish_startup(&mut self) {
        // The only member of a network has nobody to compare with.
        if matches!(self.startup, Startup::Comparing) && self.is_only_member() {
            self.record_comparison();
        }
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

    fn is_only_member(&self) -> bool {
        self.own()
            .is_some_and(|own| self.admission.members().eq([own]))
    }

    /// Handles timeouts and starts a reconciliation round if one is due.
    pub(super) fn expire(&mut self) {
        let now = self.now.millis;
        self.expire_requests();
        self.run_fallbacks();
        self.relay_due();
        for publisher in self.parked_requests.overdue(now) {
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
        self.announce_self();
    }

    /// Schedules reconciliation with a few random peers, so that no single peer can withhold
    /// updates.
    fn plan_round(&mut self) {
        let mut peers: Vec<P> = self.sessions.peers().cloned().collect();
        for _ in 0..RECONCILE_PEERS.min(peers.len()) {
            let index = self.entropy.next_u64() % peers.len() as u64;
            let peer = peers.swap_remove(usize::try_from(index).unwrap_or_default());
            self.reconciles.plan(&peer, ReconcileStep::Greet);
            self.clocks.plan(&peer);
        }
        self.reconcile_with_followed();
    }

    /// Reconciles with the publishers whose entries are in use on this node, dialling them if
    /// necessary.
    ///
    /// Asking the publisher directly ensures that other peers cannot hide the recall of an entry.
    pub(super) fn reconcile_with_followed(&mut self) {
        for peer in self.followed.round() {
            if self.sessions.is_connected(&peer) {
                self.reconciles.plan(&peer, ReconcileStep::Greet);
            } else {
                // The greeting follows once the connection is up.
                self.out(Output::Connect { peer });
            }
        }
    }
}
