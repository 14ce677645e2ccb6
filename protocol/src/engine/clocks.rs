//! Compares the local clock with the clocks of other members' nodes.

use kreisnetz_identity::PublisherId;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::requests::{Purpose, Sent};
use crate::{NodeOwners, Reason, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Updates the mapping from peers to publishers. Schedules a clock request for each peer that
    /// has not been queried yet.
    pub(super) fn owners_changed(&mut self, owners: NodeOwners<P>) {
        self.owners = owners;
        for peer in self.sessions.peers() {
            if !self.clocks.is_queried(peer) {
                self.clocks.plan(peer);
            }
        }
    }

    /// Whether a publisher is a member other than the local publisher.
    pub(super) fn is_other_member(&self, publisher: &PublisherId) -> bool {
        self.own() != Some(*publisher) && self.is_member(publisher)
    }

    /// Asks members for their current time, if such a request is due.
    pub(super) fn start_clocks(&mut self) {
        let has_slot = |peer: &P| self.requests.has_small_slot(peer);
        for peer in self.clocks.take_due(has_slot) {
            if self.sessions.is_connected(&peer) && self.is_members_node(&peer) {
                self.send(&peer, &Request::Clock, Purpose::Clock);
                self.clocks.set_queried(peer);
            }
        }
    }

    pub(super) fn clock_response(&mut self, sent: &Sent<P>, response: &Response) -> Handled {
        match response {
            Response::Clock(time) => {
                let peer = sent.peer.clone();
                self.clocks
                    .add_sample(peer, *time, sent.at, self.now.millis);
            }
            Response::Absent | Response::Busy(_) => {}
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Close)
    }
}
