//! Compares the local clock with the clocks of other members' nodes.

use kreisnetz_identity::PublisherId;

use super::{Engine, decode};
use crate::{NodeOwners, Output, Reason, Request, RequestId, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Updates the mapping from peers to publishers.
    pub(super) fn owners_changed(&mut self, owners: NodeOwners<P>) {
        self.owners = owners;
        for peer in self.sessions.peers() {
            if !self.clocks.has_asked(peer) {
                self.clocks.plan(peer);
            }
        }
    }

    /// Whether a publisher is a member other than the local publisher.
    pub(super) fn is_other_member(&self, publisher: &PublisherId) -> bool {
        self.own() != Some(*publisher) && self.is_member(publisher)
    }

    /// Sends due clock requests. Only members' nodes are queried.
    pub(super) fn start_clocks(&mut self) {
        for peer in self.clocks.take_due(|peer| {
            self.inquiries.under_way(peer) + self.unknown_identities.under_way(peer)
        }) {
            if self.sessions.is_connected(&peer) && self.is_members_node(&peer) {
                let request = self.send(&peer, &Request::Clock);
                self.clocks.asked(request, peer, self.now.millis);
            }
        }
    }

    /// Handles a clock response.
    pub(super) fn clock_told(&mut self, request: RequestId, frame: &[u8]) {
        self.out(Output::Cancel { request });
        match decode(frame) {
            Ok(Response::Clock(shows)) => self.clocks.told(request, shows, self.now.millis),
            Ok(Response::Absent | Response::Busy(_)) => drop(self.clocks.end(request)),
            spoilt => {
                if let Some(peer) = self.clocks.end(request) {
                    self.refused(&peer, None, spoilt.err().unwrap_or(Reason::BrokenPromise));
                }
            }
        }
    }
}
