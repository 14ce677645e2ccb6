//! Stops and restarts nodes, either cleanly or by crashing between any two steps.

use super::{World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND};
use crate::sim::event::Event;

/// Maximum number of steps until a scheduled crash occurs.
const CRASH_STEPS_MAX: u64 = 60;
/// Maximum number of changes that a county publishes right after a restore.
const AFTER_RESTORE_MAX: u64 = 3;

impl World {
    pub(super) fn stop(&mut self, node: NodeId, away: Micros, crash: bool) {
        if !self.node(node).is_up() {
            return;
        }
        if crash {
            let steps = self.rngs.crashes.below(CRASH_STEPS_MAX);
            self.node_mut(node).crash_in = Some(u32::try_from(steps).unwrap_or_default());
        } else {
            self.end(node);
        }
        // An idle node may still not have crashed when `Back` fires. In that case, `Back` crashes
        // it.
        self.plan(self.now + away, Event::Back { node });
    }

    /// Counts down to a node's scheduled crash. Returns whether the node has crashed.
    pub(super) fn step_towards_crash(&mut self, node: NodeId) -> bool {
        let Some(crash_in) = self.node_mut(node).crash_in.as_mut() else {
            return false;
        };
        if *crash_in > 0 {
            *crash_in -= 1;
            return false;
        }
        self.end(node);
        true
    }

    pub(super) fn end(&mut self, node: NodeId) {
        self.node_mut(node).stop();
        self.record_connectivity(node);
        for peer in self.node(node).connections.clone() {
            self.disconnect(node, peer);
        }
    }

    /// Restarts a node from its store.
    pub(super) fn back(&mut self, node: NodeId) {
        if self.node(node).is_up() {
            if self.node(node).crash_in.is_none() {
                return;
            }
            self.end(node);
        }
        #[cfg(test)]
        if self.injected_bug == Some(super::InjectedBug::ForgetsAcknowledged) {
            self.node_mut(node).store.lose_newest(node);
        }

        let is_restored = self.restore(node);
        self.start(node);

        if !is_restored {
            self.checker.check_own_acknowledged(
                checkpoint(&self.cast, node, self.now),
                &self.nodes[node.index()],
            );
        }
        self.checker.check_engine_matches_store(
            checkpoint(&self.cast, node, self.now),
            &self.nodes[node.index()],
        );

        self.dial_anchors(node);
        if self.needs_first_head(node) {
            self.plan(
                self.now,
                Event::Publish {
                    node,
                    number: 0,
                    measured: false,
                },
            );
        }
        if is_restored {
            // Some of these changes are published before the first reconciliation.
            for _ in 0..self.rngs.snapshots.between((0, AFTER_RESTORE_MAX)) {
                let at = self.now + self.rngs.snapshots.below(2 * SECOND);
                self.plan_change(at, node);
            }
        }
        self.convergence.disturbed(self.now);
    }
}
