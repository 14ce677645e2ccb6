//! Restores machines from snapshots of any age.

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND};
use crate::sim::event::Event;
use crate::sim::scenario::RESTORED;
use crate::sim::store::Store;

/// Maximum number of snapshots per node. At the limit, a new snapshot replaces a random one.
const SNAPSHOTS_MAX: usize = 6;
/// Minimum and maximum number of changes that an isolated node publishes before it is restored.
const STRANDED_CHANGES: (u64, u64) = (1, 3);
/// Range for the time that a peer stays offline after the restored node restarts. That peer has the
/// only copy of the changes that the restore lost.
const STRANDED_AWAY: (Micros, Micros) = (20 * SECOND, 120 * SECOND);

impl World {
    /// Isolates `node` together with one peer and makes it publish changes. Then schedules a
    /// restore of `node` from a snapshot.
    pub(super) fn strand(&mut self, node: NodeId, away: Micros) {
        let peers = self.node(node).connections.iter().copied();
        let peers: Vec<NodeId> = peers.filter(|peer| self.never_loses_data(*peer)).collect();
        let peer = self.rngs.snapshots.pick(&peers).copied();
        let peer = match peer {
            Some(peer) if self.island.is_none() => peer,
            _ => return self.plan(self.now + SECOND, Event::Strand { node, away }),
        };

        self.island = Some([node, peer]);
        self.node_mut(node).anchors.insert(peer, 0);
        for inside in [node, peer] {
            for other in self.node(inside).connections.clone() {
                if self.is_cut(inside, other) {
                    self.disconnect(inside, other);
                }
            }
        }

        for _ in 0..self.rngs.snapshots.between(STRANDED_CHANGES) {
            self.plan_change(self.now, node);
        }
        self.plan(self.now + 2 * SECOND, Event::StopForRestore { node, away });
    }

    /// Stops a node so that it can restart from a snapshot.
    ///
    /// The stop is postponed until the node's catalog has been replicated. Otherwise, the restore
    /// would lose changes.
    pub(super) fn stop_for_restore(&mut self, node: NodeId, away: Micros) {
        if !self.node(node).is_up() || !self.is_replicated(node) {
            return self.plan(self.now + SECOND, Event::StopForRestore { node, away });
        }
        self.node_mut(node).restores_snapshot = true;
        self.stop(node, away, false);
        if let Some([_, peer]) = self.island.take_if(|island| island[0] == node) {
            let offline = away + self.rngs.snapshots.between(STRANDED_AWAY);
            self.stop(peer, offline, false);
        }
    }

    /// Whether the catalog of `node` is also stored on a node that never loses data.
    pub(super) fn is_replicated(&self, node: NodeId) -> bool {
        let county = self.cast.original(node);
        let own = self.node(node).store.rank(county);
        self.honest()
            .any(|other| self.never_loses_data(other) && self.node(other).store.rank(county) == own)
    }

    fn never_loses_data(&self, node: NodeId) -> bool {
        node.index() >= RESTORED && !self.cast.is_copy(node)
    }

    pub(super) fn take_snapshot(&mut self, node: NodeId) {
        if !self.scenario.forks() || node.index() >= RESTORED {
            return;
        }
        let slot = self.rngs.snapshots.below(SNAPSHOTS_MAX as u64) as usize;
        let node = self.node_mut(node);
        let image = node.store.clone();
        match node.snapshots.get_mut(slot) {
            Some(old) => *old = image,
            None => node.snapshots.push(image),
        }
    }

    /// Replaces the node's store with one of its snapshots, if a restore is pending. Returns
    /// whether it did.
    pub(super) fn restore(&mut self, node: NodeId) -> bool {
        if !std::mem::take(&mut self.node_mut(node).restores_snapshot) {
            return false;
        }
        let snapshots = &self.nodes[node.index()].snapshots;
        let Some(image) = self.rngs.snapshots.pick(snapshots).cloned() else {
            return false;
        };
        self.counts.restored += 1;
        self.replace_store(node, image);
        true
    }

    pub(super) fn replace_store(&mut self, node: NodeId, store: Store) {
        let lost = std::mem::replace(&mut self.node_mut(node).store, store);
        for publisher in self.cast.all() {
            if let Some(before) = lost.rank(publisher) {
                self.convergence.lost(publisher, before);
            }
            if let Some(after) = self.node(node).store.rank(publisher) {
                self.convergence.stored(node, publisher, after, self.now);
            }
        }
    }
}
