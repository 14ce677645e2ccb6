//! Clones a running node, so that two processes share a signing key and a peer ID.

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::SECOND;
use crate::sim::event::Event;
use crate::sim::node::Node;
use crate::sim::rng::SimRng;

impl World {
    pub(super) fn plan_copies(&mut self, rng: &mut SimRng) {
        let plans = self.scenario.copies.clone();
        let pairs: Vec<(NodeId, NodeId)> = self.cast.copies().collect();
        for (plan, (copy, original)) in plans.into_iter().zip(pairs) {
            self.plan(plan.at_s * SECOND, Event::Copy { copy });
            if let Some(until_s) = plan.until_s {
                self.plan(until_s * SECOND, Event::Retire { copy });
            }
            for _ in 0..plan.publications {
                let at = plan.at_s * SECOND + rng.below(plan.over_s * SECOND);
                let node = if rng.below(2) == 0 { original } else { copy };
                self.plan_change(at, node);
            }
        }
    }

    /// Starts a clone with the current state of its original node.
    pub(super) fn copy(&mut self, copy: NodeId) {
        let source = self.node(self.cast.original(copy));
        let is_thief = self.scenario.theft.is_some();
        let peers = source.anchors.keys().chain(&source.connections);
        let store = source.store.clone();
        let node = Node {
            anchors: peers.map(|peer| (*peer, 0)).collect(),
            signer: if is_thief {
                None
            } else {
                source.signer.clone()
            },
            ..Node::new(source.peer_id, store, source.skew, source.kbit, is_thief)
        };

        debug_assert_eq!(self.nodes.len(), copy.index(), "copies start in order");
        self.nodes.push(node);
        self.start(copy);
        self.dial_anchors(copy);
        self.convergence.disturbed(self.now);
    }

    /// Shuts a cloned node down once its catalog has been replicated.
    pub(super) fn retire(&mut self, copy: NodeId) {
        if self.is_replicated(copy) {
            self.end(copy);
            self.convergence.disturbed(self.now);
        } else {
            self.plan(self.now + SECOND, Event::Retire { copy });
        }
    }
}
