//! Invariant checks at the end of a run.

use kreisnetz_identity::Digest;

use super::{Side, World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::invariants::Invariant;

impl World {
    /// Runs the final checks on all catalogs and honest nodes.
    pub(super) fn check_end(&mut self) {
        let catalogs: Vec<_> = self.catalog_cache.all().cloned().collect();
        for held in catalogs {
            let publisher = self.cast.number(&held.head.publisher).unwrap_or(NodeId(0));
            self.checker.check_stored_catalogs(
                checkpoint(&self.cast, publisher, self.now),
                &held,
                &*self.check,
            );
        }

        if self.scenario.hold.conflict_shown && self.side == Side::Hostile {
            self.check_conflicts();
        }
        if self.scenario.forks() {
            self.check_changes();
        }

        let promises = self.scenario.hold.converged_s.is_some();
        for node in self.honest().collect::<Vec<_>>() {
            let at_node = checkpoint(&self.cast, node, self.now);
            self.checker
                .check_engine_matches_store(at_node, &self.nodes[node.index()]);
            if promises {
                self.checker
                    .check_all_acknowledged(at_node, &self.nodes[node.index()]);
            }
        }
    }

    /// Checks that no acknowledged change was lost, and that each cloned node has the same heads as
    /// its original.
    fn check_changes(&mut self) {
        let running = (0..self.nodes.len()).map(NodeId::of);
        for node in running.filter(|node| self.nodes[node.index()].is_up()) {
            let county = self.cast.original(node);
            let Some(last) = self.nodes[node.index()].store.catalog(county) else {
                continue;
            };
            let at_node = checkpoint(&self.cast, node, self.now);
            if let Some((invariant, leaf)) = self.acknowledged.first_lost(county, &last.leaves) {
                let what = format!("{leaf:?} is not in head {}", last.head.seq);
                self.checker.violated(invariant, at_node, what);
            }

            let store = |node: NodeId| &self.nodes[node.index()].store;
            let differs = |other: &NodeId| store(node).rank(*other) != store(county).rank(*other);
            if let Some(other) = self.cast.all().find(differs) {
                let name = self.cast.name(other);
                let what = format!("the copy and its original hold different heads of {name}");
                self.checker
                    .violated(Invariant::Acknowledged, at_node, what);
            }
        }
    }

    /// Checks that all honest nodes store the same proof of each conflict.
    fn check_conflicts(&mut self) {
        let hostile = self.scenario.hostile.iter();
        let hostile = hostile.filter(|hostile| hostile.mode.equivocates());
        for publisher in hostile.filter_map(|hostile| self.cast.by_name(&hostile.node)) {
            let conflict = |node: NodeId| self.node(node).store.conflict(publisher);
            let first = self.honest().next().and_then(conflict);
            let differing = self
                .honest()
                .find(|node| first.is_none() || conflict(*node) != first);
            if let Some(node) = differing {
                let name = self.cast.name(publisher);
                let what = format!("it holds no conflict of {name}, or not that of the first node");
                let at_node = checkpoint(&self.cast, node, self.now);
                self.checker
                    .violated(Invariant::ConflictShown, at_node, what);
            }
        }
    }

    pub(crate) fn honest(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.cast.all().filter(|node| !self.node(*node).is_suspect)
    }

    /// Returns a digest of every node's durable state and bans.
    pub(crate) fn state(&self) -> Digest {
        let mut bytes = Vec::new();
        for node in &self.nodes {
            bytes.extend(node.store.state().as_bytes());
            bytes.extend(
                node.reputation
                    .cut_off()
                    .flat_map(|peer| peer.0.to_be_bytes()),
            );
        }
        Digest::of(&bytes)
    }
}
