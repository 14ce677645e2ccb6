//! Drives the real dialler in scenarios with firewalls.

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::SECOND;
use crate::sim::event::Event;
use crate::sim::firewalls::Connector;

/// Polling interval of the dialler, as in a real node.
const TICK: u64 = SECOND;

impl World {
    /// Creates the dialler for a node that is starting. Does nothing unless the scenario has
    /// firewalls.
    pub(super) fn create_connector(&mut self, node: NodeId) {
        let Some(firewalls) = self.scenario.firewalls else {
            return;
        };
        let before = self.node_mut(node).connector.take();
        let entropy = || self.rngs.peers.number();
        let connector = Connector::open(node, firewalls, before.as_ref(), self.now, entropy);
        self.node_mut(node).connector = Some(connector);
        self.record_connectivity(node);
    }

    /// Dials all peers that are due and schedules the next poll. Returns whether the node has a
    /// dialler.
    pub(super) fn poll_dialler(&mut self, node: NodeId) -> bool {
        let Some(connector) = &mut self.nodes[node.index()].connector else {
            return false;
        };
        let now = self.now;
        for peer in connector.surplus(now) {
            self.disconnect(node, peer);
        }

        while let Some(peer) = self
            .connector(node)
            .and_then(|connector| connector.next(now))
        {
            self.attempt_connection(node, peer);
        }
        let run = self.node(node).run;
        self.plan(now + TICK, Event::Seek { node, run });
        true
    }

    /// Tells a node's dialler that the connection to `peer` has closed. Returns `false` if the node
    /// has no dialler.
    pub(super) fn report_disconnect(&mut self, node: NodeId, peer: NodeId) -> bool {
        if self.node(node).connector.is_none() {
            return false;
        }
        let now = self.now;
        let entropy = self.rngs.peers.number();
        if let Some(connector) = self.connector(node) {
            connector.lost(now, peer, entropy);
        }
        self.record_connectivity(node);
        true
    }

    fn attempt_connection(&mut self, from: NodeId, to: NodeId) {
        let now = self.now;
        let entropy = self.rngs.peers.number();
        if !self.may_connect(from, to) {
            if let Some(connector) = self.connector(from) {
                connector.failed(now, to, entropy);
            }
            return;
        }
        if let Some(connector) = self.connector(from) {
            connector.reached(now, to);
        }

        let admitted = self
            .connector(to)
            .map_or(Err(()), |connector| connector.admit(now, from));
        #[cfg(test)]
        let admitted = admitted.and_then(|yielding| match (self.injected_bug, yielding) {
            (Some(super::InjectedBug::NeverEvicts), Some(_)) => Err(()),
            (_, yielding) => Ok(yielding),
        });
        let Ok(yielding) = admitted else {
            // The handshake succeeded, but the peer closes the connection immediately.
            if let Some(connector) = self.connector(from) {
                connector.lost(now, to, entropy);
            }
            return;
        };

        if let Some(yielding) = yielding {
            self.connectivity.record_eviction(now);
            self.disconnect(to, yielding);
        }
        if let Some(connector) = self.connector(to) {
            connector.entered(now, from);
        }
        self.connect(from, to);
        self.record_connectivity(from);
    }

    /// Records the connection count of a firewalled county.
    pub(super) fn record_connectivity(&mut self, node: NodeId) {
        if let Some(firewalls) = self.scenario.firewalls
            && node.index() >= firewalls.open
        {
            let connections = self.node(node).connections.len();
            let connections = self.node(node).is_up().then_some(connections);
            self.connectivity.counted(self.now, node, connections);
        }
    }

    fn connector(&mut self, node: NodeId) -> Option<&mut Connector> {
        self.node_mut(node).connector.as_mut()
    }
}
