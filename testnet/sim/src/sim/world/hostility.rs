//! Drives hostile nodes. A hostile node runs the honest engine, but its attack overrides parts of
//! the engine's behaviour.

use std::sync::Arc;

use kreisnetz_protocol::{Request, StreamToken};

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::catalog_cache::shared;
use crate::sim::clock::{Micros, SECOND};
use crate::sim::event::{Event, Requester};
use crate::sim::hostile::{Action, AttackContext};
use crate::sim::scenario::Scenario;

/// Interval between a hostile node's actions.
const TICK: Micros = SECOND / 4;

impl World {
    /// Schedules the first action of each hostile node.
    pub(super) fn arm(&mut self, scenario: &Scenario) {
        for hostile in &scenario.hostile {
            if let Some(node) = self.cast.by_name(&hostile.node) {
                self.plan(hostile.from_s * SECOND, Event::Action { node });
            }
        }
    }

    pub(super) fn act(&mut self, node: NodeId) {
        self.maybe_change_peer_id(node);
        if self.node(node).adversary.is_none() && self.node(node).signer.is_none() {
            self.node_mut(node).adversary = Some(Box::new(self.forger()));
        } else if self.node(node).adversary.is_none() {
            let scenario = Arc::clone(&self.scenario);
            let name = self.cast.name(node);
            let mode = scenario
                .hostile
                .iter()
                .find(|hostile| hostile.node == name)
                .map(|hostile| hostile.mode);
            self.node_mut(node).adversary = mode.map(|mode| mode.adversary(self.nodes.len()));
        }

        let acts = self
            .with_adversary(node, |adversary, context| adversary.act(context))
            .unwrap_or_default();
        for act in acts {
            self.perform_action(node, act);
        }
        self.plan(self.now + TICK, Event::Action { node });
    }

    fn perform_action(&mut self, node: NodeId, act: Action) {
        match act {
            Action::Gossip { to, bytes } => {
                let message = self.messages.number(&bytes);
                self.pass(node, to, message);
            }
            Action::Request { to, bytes } => self.send_request(node, to, Requester::Nobody, &bytes),
        }
    }

    /// Lets a hostile node observe an incoming gossip message.
    pub(super) fn observe_gossip(&mut self, node: NodeId, bytes: &[u8]) {
        if let Some(adversary) = self.node_mut(node).adversary.as_mut() {
            adversary.on_gossip(bytes);
        }
    }

    /// Returns whether a hostile node withholds a message from a peer.
    pub(super) fn withholds(&self, node: NodeId, peer: NodeId, bytes: &[u8]) -> bool {
        self.node(node)
            .adversary
            .as_ref()
            .is_some_and(|adversary| adversary.withholds(peer, bytes))
    }

    /// Gives a hostile node the chance to answer a request itself, bypassing its engine. Returns
    /// whether it answered.
    pub(super) fn intercepts_request(
        &mut self,
        node: NodeId,
        peer: NodeId,
        stream: StreamToken,
        bytes: &[u8],
    ) -> bool {
        let Ok(request) = Request::decode(bytes) else {
            return false;
        };
        let reply = self
            .with_adversary(node, |adversary, context| {
                adversary.respond(context, peer, &request)
            })
            .flatten();
        let Some(reply) = reply else { return false };
        self.send_frames(node, stream, &shared(reply.frames), 0, reply.pace);
        true
    }

    fn with_adversary<T>(
        &mut self,
        node: NodeId,
        does: impl FnOnce(&mut dyn crate::sim::hostile::Adversary, &mut AttackContext<'_>) -> T,
    ) -> Option<T> {
        let mut adversary = self.node_mut(node).adversary.take()?;
        let me = &self.nodes[node.index()];
        // Hostile nodes do not attack each other, since that has no effect on the results.
        let peers = me
            .connections
            .iter()
            .copied()
            .filter(|peer| !self.node(*peer).is_suspect)
            .collect();
        let mut context = AttackContext {
            now: self.now,
            me: node,
            cast: &self.cast,
            store: &me.store,
            peers,
            catalog_cache: &mut self.catalog_cache,
            check: &self.check,
            rng: &mut self.rngs.hostile,
        };

        let done = does(adversary.as_mut(), &mut context);
        self.node_mut(node).adversary = Some(adversary);
        Some(done)
    }
}
