//! Drives the real dialler in scenarios with firewalls.

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::SECOND;
use crate::sim::event::Event;
use crate::sim::firewalls::Doors;

/// Polling interval of the dialler, as in a real node.
const TICK: u64 = SECOND;

impl World {
    /// Creates a starting node's dialler, if the scenario has firewalls.
    pub(super) fn open_doors(&mut self, node: NodeId) {
        let Some(firewalls) = self.scenario.firewalls else {
            return;
        };
        let before = self.node_mut(node).doors.take();
        let entropy = || self.chance.peers.number();
        let doors = Doors::open(node, firewalls, before.as_ref(), self.now, entropy);
        self.node_mut(node).doors = Some(doors);
        self.count_company(node);
    }

    /// Dials all peers that are due and schedules the next poll. Returns whether the node has a
    /// dialler.
    pub(super) fn dials_as_real_ones(&mut self, node: NodeId) -> bool {
        if self.node(node).doors.is_none() {
            return false;
        }
        let now = self.now;
        while let Some(peer) = self.doors(node).and_then(|doors| doors.next(now)) {
            self.knock(node, peer);
        }
        let run = self.node(node).run;
        self.plan(now + TICK, Event::Seek { node, run });
        true
    }

    /// Notifies a node's dialler of a closed connection. Returns whether the node has a dialler.
    pub(super) fn notices_loss(&mut self, node: NodeId, peer: NodeId) -> bool {
        if self.node(node).doors.is_none() {
            return false;
        }
        let (now, entropy) = (self.now, self.chance.peers.number());
        if let Some(doors) = self.doors(node) {
            doors.lost(now, peer, entropy);
        }
        self.count_company(node);
        true
    }

    fn knock(&mut self, from: NodeId, to: NodeId) {
        let (now, entropy) = (self.now, self.chance.peers.number());
        if !self.may_connect(from, to) {
            if let Some(doors) = self.doors(from) {
                doors.failed(now, to, entropy);
            }
            return;
        }
        if let Some(doors) = self.doors(from) {
            doors.reached(now, to);
        }
        let judged = self
            .doors(to)
            .map_or(Err(()), |doors| doors.judge(now, from));
        #[cfg(test)]
        let judged = judged.and_then(|yielding| match (self.fault, yielding) {
            (Some(super::Fault::KeepsPlaces), Some(_)) => Err(()),
            (_, yielding) => Ok(yielding),
        });
        let Ok(yielding) = judged else {
            // The handshake succeeded, but the peer closes the connection immediately.
            if let Some(doors) = self.doors(from) {
                doors.lost(now, to, entropy);
            }
            return;
        };
        if let Some(yielding) = yielding {
            self.company.gives_way(now);
            self.disconnect(to, yielding);
        }
        if let Some(doors) = self.doors(to) {
            doors.entered(now, from);
        }
        self.connect(from, to);
        self.count_company(from);
    }

    /// Records the connection count of a firewalled county.
    pub(super) fn count_company(&mut self, node: NodeId) {
        let is_closed = |open| node.index() >= open;
        if self
            .scenario
            .firewalls
            .is_some_and(|firewalls| is_closed(firewalls.open))
        {
            let connections = self.node(node).connections.len();
            let connections = self.node(node).is_up().then_some(connections);
            self.company.counted(self.now, node, connections);
        }
    }

    fn doors(&mut self, node: NodeId) -> Option<&mut Doors> {
        self.node_mut(node).doors.as_mut()
    }
}
