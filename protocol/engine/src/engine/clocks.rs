//! Compares the local clock with the clocks of other members' nodes.

use super::Engine;
use super::responses::{Flow, Handled};
use crate::requests::{Purpose, Sent};
use crate::{Request, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Schedules a clock request for each peer that has not been queried yet.
    pub(super) fn plan_first_clocks(&mut self) {
        for peer in self.neighbours.keys() {
            if !self.clocks.is_queried(peer) {
                self.clocks.plan(peer);
            }
        }
    }

    /// Asks members for their current time, if such a request is due.
    pub(super) fn start_clocks(&mut self) {
        let has_slot = |peer: &P| self.requests.has_small_slot(peer);
        for peer in self.clocks.take_due(has_slot) {
            if self.neighbours.contains_key(&peer) && self.is_members_node(&peer) {
                self.send(&peer, &Request::Clock, Purpose::Clock);
                self.clocks.set_queried(peer);
            }
        }
    }

    pub(super) fn clock_response(&mut self, sent: &Sent<P>, response: &Response) -> Handled {
        let Response::Clock(time) = response else {
            return Flow::declined(response);
        };
        let peer = sent.peer.clone();
        self.clocks
            .add_sample(peer, *time, sent.at, self.now.millis);
        Ok(Flow::Close)
    }
}
