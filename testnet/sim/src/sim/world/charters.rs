//! Stores new versions of the charter, and deletes the data that they block.

use std::sync::Arc;

use kreisnetz_catalog::Chain;
use kreisnetz_entries::EntryKey;

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::event::Event;

impl World {
    /// Schedules a write of the charter versions that a peer has sent.
    pub(super) fn store_charter(&mut self, node: NodeId, chain: Arc<Chain>) {
        #[cfg(test)]
        if self.injected_bug == Some(super::InjectedBug::DropsCharters) {
            return;
        }
        let at = self.when_durable(node);
        let run = self.node(node).run;
        self.plan(at, Event::Charter { node, run, chain });
    }

    /// Stores and applies the `offered` charter versions if enough trustees have signed them.
    pub(super) fn take_charter(&mut self, node: NodeId, offered: &Chain) {
        let Some(mut chain) = self.node(node).store.charter.as_deref().cloned() else {
            return;
        };
        if !chain.extend(offered.versions().chain(offered.rival()).cloned()) {
            return;
        }

        let chain = Arc::new(chain);
        let cast = Arc::clone(&self.cast);
        let state = self.node_mut(node);
        state.store.charter = Some(Arc::clone(&chain));
        if let Some(trust) = &mut state.trust {
            trust.set_charter(chain.current());
        }
        let with_blocked_entry = chain
            .blocked_entries
            .iter()
            .map(|EntryKey { publisher: id, .. }| id);
        for publisher in with_blocked_entry.filter_map(|id| cast.number(id)) {
            state.store.delete_blocked_entries(publisher);
        }

        self.admit(node);
        self.send_view(node);
        for blocked in chain.blocked.iter().filter_map(|id| cast.number(id)) {
            self.delete_catalog(node, blocked);
        }
    }

    /// Deletes the catalog of a blocked or former member, unless it is the node's own.
    pub(super) fn delete_catalog(&mut self, node: NodeId, publisher: NodeId) {
        if publisher != node && self.node_mut(node).store.delete(publisher) {
            self.set_vouches(node, publisher, &[]);
            // The engine does not believe the first view that lacks a catalog which it has just stored.
            self.send_view(node);
            self.send_view(node);
        }
    }
}
