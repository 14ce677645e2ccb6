//! A simplified gossipsub. Each message is forwarded once to the mesh peers, after the engine has
//! accepted it.
//!
//! Heartbeats, IHAVE and IWANT are not modelled, so lost messages are recovered by reconciliation.
//! The parameters match `protocol/net/src/gossip.rs`: a node asks 4 peers into its mesh if it has
//! fewer than 3, accepts all that ask, and publishes to all its peers.

use kreisnetz_catalog::parse_head;
use kreisnetz_protocol::{Input, Verdict};

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::event::Event;
use crate::sim::messages::MessageId;
use crate::sim::traffic::{Kind, gossip_bytes};

const MESH: usize = 4;
const MESH_LOW: usize = 3;

impl World {
    /// Publishes a message to all connected peers, unless it was seen before.
    pub(super) fn announce(&mut self, node: NodeId, bytes: &[u8]) {
        let message = self.messages.number(bytes);
        if !self.announces.contains_key(&message)
            && let Ok(head) = parse_head(self.messages.message(message).signed())
            && let Some(publisher) = self.cast.number(&head.claims().publisher)
        {
            self.announces
                .insert(message, (publisher, head.claims().seq));
        }
        if self.node_mut(node).seen.insert(message) {
            self.let_attackers_announce(node, message);
            for peer in self.node(node).connections.clone() {
                self.pass(node, peer, message);
            }
        }
    }

    /// Delivers the head in `message` from each attacker that is faster than its publisher.
    fn let_attackers_announce(&mut self, publisher: NodeId, message: MessageId) {
        let is_faster = |peer: &&NodeId| {
            let adversary = self.node(**peer).adversary.as_ref();
            adversary.is_some_and(|adversary| adversary.announces_first())
        };
        let connections = self.node(publisher).connections.iter();
        for from in connections.filter(is_faster).copied().collect::<Vec<_>>() {
            let head = self.messages.message(message).signed().to_vec();
            let message = self.messages.number(&head);
            for to in self.node(from).connections.clone() {
                self.plan(self.now, Event::Gossip { to, from, message });
            }
        }
    }

    /// Handles an incoming message. Duplicates are dropped, and new messages go to the engine for
    /// validation.
    pub(super) fn receive_gossip(&mut self, to: NodeId, from: NodeId, message: MessageId) {
        let node = self.node_mut(to);
        if !node.is_up() || !node.connections.contains(&from) || !node.seen.insert(message) {
            return;
        }

        if let Some((publisher, seq)) = self.announces.get(&message).copied()
            && !self.node(to).is_suspect
        {
            self.propagation.head_received(publisher, seq, self.now);
        }
        #[cfg(test)]
        if self.injected_bug == Some(super::InjectedBug::PenalisesAllPeers) {
            self.offended(to, from, 20, "being there");
        }

        let token = self.next_token();
        self.validating.insert(token, (from, message));
        let received = self.messages.message(message).clone();
        self.observe_gossip(to, received.signed());
        self.feed(
            to,
            Input::Gossip {
                peer: self.node(from).peer_id,
                token,
                bytes: received.bytes.to_vec(),
            },
        );
    }

    pub(super) fn gossip_validated(&mut self, node: NodeId, token: u64, verdict: Verdict) {
        let Some((from, message)) = self.validating.remove(&token) else {
            return;
        };
        if verdict == Verdict::Accept {
            for peer in self.node(node).mesh.clone() {
                if peer != from {
                    self.pass(node, peer, message);
                }
            }
        }
    }

    /// Sends a message over one link, subject to loss, delay and duplication.
    pub(super) fn pass(&mut self, from: NodeId, to: NodeId, message: MessageId) {
        let passed = self.messages.message(message).clone();
        if self.withholds(from, to, passed.signed()) {
            return;
        }

        let padding = passed.change.map_or(0, |change| self.padding(&change));
        let wire = gossip_bytes(passed.bytes.len()) + padding;
        let now = self.now;
        let sent = self.node_mut(from).send(now, wire);
        self.node_mut(from).traffic.sent.add(Kind::Gossip, wire);
        if self.is_cut(from, to) || self.rngs.links.per_mille(self.scenario.links.lost) {
            return;
        }

        let is_doubled = self.rngs.links.per_mille(self.scenario.links.doubled);
        let copies = if is_doubled { 2 } else { 1 };
        for _ in 0..copies {
            self.node_mut(to).traffic.received.add(Kind::Gossip, wire);
            let at = sent + self.latency(from, to);
            // A duplicate counts as traffic but would be dropped on arrival, so skip the event.
            if !self.node(to).seen.contains(message) {
                self.plan(at, Event::Gossip { to, from, message });
            }
        }
    }

    pub(super) fn fill_mesh(&mut self, a: NodeId, b: NodeId) {
        let ours = self.node(a).mesh.len();
        let theirs = self.node(b).mesh.len();
        if ours.min(theirs) < MESH {
            self.node_mut(a).mesh.insert(b);
            self.node_mut(b).mesh.insert(a);
        }
    }

    /// Removes `peer` from the gossip mesh of `node`, and adds other peers if the mesh becomes too
    /// small.
    pub(super) fn prune(&mut self, node: NodeId, peer: NodeId) {
        self.node_mut(peer).mesh.remove(&node);
        if !self.node_mut(node).mesh.remove(&peer) || self.node(node).mesh.len() >= MESH_LOW {
            return;
        }

        let others: Vec<NodeId> = self
            .node(node)
            .connections
            .difference(&self.node(node).mesh)
            .copied()
            .collect();
        let short = MESH - self.node(node).mesh.len();
        for other in self.rngs.peers.draw(&others, short) {
            self.fill_mesh(node, other);
        }
    }
}
