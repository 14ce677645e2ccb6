//! Starts pending work after each input and handles timeouts.

use rand_core::Rng;

use super::{Engine, Startup};
use crate::Output;
use crate::limits::{CAUGHT_UP_MS_MAX, CLOCKS_PER_ROUND, ROUND_MS};
use crate::need::Need;

impl<P: Clone + Ord> Engine<P> {
    /// Sends all requests that are ready.
    pub(super) fn pump(&mut self) {
        // A finished comparison can end needs, and a new pull can postpone the news.
        self.start_lists();
        self.start_pulls();
        self.start_greetings();
        self.start_clocks();
        self.start_inquiries();
        self.dial_for_handbacks();
        self.finish_startup();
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
        let is_pulling = self.own().is_some_and(|own| {
            let mut neighbours = self.neighbours.values();
            self.awaited.contains_key(&own)
                || neighbours.any(|neighbour| neighbour.retries.get(Need::Catalog(own)).is_some())
        });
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

    /// Handles timeouts, and starts a round if one is due.
    pub(super) fn expire(&mut self) {
        let now = self.now.millis;
        self.expire_requests();
        self.relay_overdue();
        for publisher in self.parked_requests.overdue(now) {
            self.serve_parked(&publisher);
        }

        if self.next_round <= now {
            self.next_round = now + self.config.reconcile_every_ms.max(ROUND_MS);
            self.plan_clocks();
            self.dial_followed();
        }
    }

    /// Schedules clock requests to a few random peers.
    fn plan_clocks(&mut self) {
        let mut peers = self.peers();
        for _ in 0..CLOCKS_PER_ROUND.min(peers.len()) {
            let index = self.entropy.next_u32() as usize % peers.len();
            self.clocks.plan(&peers.swap_remove(index));
        }
    }

    /// Dials the publishers whose entries are in use on this node.
    ///
    /// Asking the publisher directly ensures that other peers cannot hide the recall of an entry.
    pub(super) fn dial_followed(&mut self) {
        for peer in self.followed.round() {
            if !self.neighbours.contains_key(&peer) {
                self.out(Output::Connect { peer });
            }
        }
    }
}
