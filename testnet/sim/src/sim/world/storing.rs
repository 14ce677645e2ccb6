//! Models a node's storage thread. It stores pulled catalogs, and merges them if they belong to the
//! node's own publisher.

use std::sync::Arc;

use kreisnetz_catalog::{CatalogError, Chain, Delta, Head, Ranked};
use kreisnetz_identity::{Signer, Verified};
use kreisnetz_protocol::{Input, StoreOutcome};

use super::{World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, moment};
use crate::sim::signed_catalog::SignedCatalog;
use crate::sim::store::Repair;

impl World {
    /// Queues a transaction on the node's storage thread and returns its completion time.
    pub(super) fn when_durable(&mut self, node: NodeId) -> Micros {
        let takes = self.rngs.stores.between(self.scenario.links.store());
        let node = &mut self.nodes[node.index()];
        node.disk_free = node.disk_free.max(self.now) + takes;
        node.disk_free
    }

    pub(super) fn examined(
        &mut self,
        node: NodeId,
        run: u32,
        peer: NodeId,
        head: Box<Verified<Head>>,
    ) {
        if !self.is_running(node, run) {
            return;
        }
        let store = &self.node(node).store;
        let signer = self.node(node).signer.as_ref();
        let publisher = self.cast.number(&head.publisher);
        let conflict = publisher.and_then(|publisher| store.find_conflict(publisher, &head));
        let input = Input::Examined {
            peer,
            conflict: conflict.map(Box::new),
            is_unmerged: signer.is_some_and(|signer| store.is_unmerged(signer, &head)),
            head,
        };
        self.feed(node, input);
    }

    /// Verifies and stores a pulled catalog, and reports the outcome to the engine.
    pub(super) fn commit(&mut self, node: NodeId, run: u32, delta: Delta) {
        if !self.is_running(node, run) {
            return;
        }
        let publisher = delta.head.publisher;
        let Some(number) = self.cast.number(&publisher) else {
            return;
        };

        let losers = self.node(node).store.loser_digests(number);
        let signer = self.node(node).signer.clone();
        let outcome = match signer.filter(|signer| signer.publisher() == publisher) {
            Some(signer) => self.repair(node, &signer, delta),
            None => self.store(node, number, delta),
        };
        if self.step_towards_crash(node) {
            return;
        }

        self.feed(node, Input::Stored { publisher, outcome });
        // After a theft, a catalog can change who owns a peer ID.
        if self.node(node).store.loser_digests(number) != losers || self.scenario.theft.is_some() {
            self.send_view(node);
        }
    }

    /// Merges a fork of the node's own catalog, and reports the outcome to the engine.
    pub(super) fn merge(&mut self, node: NodeId, run: u32, delta: Delta) {
        if !self.is_running(node, run) {
            return;
        }
        let Some(signer) = self.node(node).signer.clone() else {
            return;
        };

        self.counts.losers_pulled += 1;
        let outcome = self.repair(node, &signer, delta);
        if !self.step_towards_crash(node) {
            self.feed(node, Input::Merged { outcome });
        }
    }

    fn store(&mut self, node: NodeId, publisher: NodeId, delta: Delta) -> StoreOutcome {
        let store = &self.node(node).store;
        let is_blocked = |chain: &Arc<Chain>| chain.blocked.contains(&delta.head.publisher);
        if store.rank(publisher) >= Some(delta.head.rank()) || store.charter.iter().any(is_blocked)
        {
            return StoreOutcome::Superseded;
        }

        let catalog = match self.verify(node, publisher, delta) {
            Ok(catalog) => catalog,
            Err(outcome) => return *outcome,
        };
        if self.keeps_losers() {
            self.node_mut(node)
                .store
                .keep_if_forked(publisher, &catalog);
        }
        let head = Verified::clone(&catalog.head);
        self.keep(node, publisher, catalog);
        StoreOutcome::Stored(head)
    }

    fn keeps_losers(&self) -> bool {
        #[cfg(test)]
        return self.injected_bug != Some(super::InjectedBug::KeepsNoLosers);
        #[cfg(not(test))]
        true
    }

    fn repair(&mut self, node: NodeId, signer: &Signer, delta: Delta) -> StoreOutcome {
        let county = self.cast.original(node);
        if !self.node(node).store.is_unmerged(signer, &delta.head) {
            return StoreOutcome::Superseded;
        }
        let foreign = match self.verify(node, county, delta) {
            Ok(foreign) => foreign,
            Err(outcome) => return *outcome,
        };

        let now = moment(self.now, self.node(node).skew).wall;
        let store = &mut self.node_mut(node).store;
        let (repair, lost) = store.repair((county, signer), &foreign, now);
        self.acknowledged.reported(county, &lost);

        match repair {
            Repair::Unchanged => StoreOutcome::Superseded,
            Repair::Adopted => {
                let head = Verified::clone(&foreign.head);
                self.keep(node, county, foreign);
                StoreOutcome::Stored(head)
            }
            Repair::Signed(signed) => {
                self.counts.merges += 1;
                StoreOutcome::Repaired(Verified::clone(&self.keep_signed(node, signed).head))
            }
        }
    }

    fn verify(
        &mut self,
        node: NodeId,
        publisher: NodeId,
        delta: Delta,
    ) -> Result<Arc<SignedCatalog>, Box<StoreOutcome>> {
        let since = delta.since;
        let store = &self.nodes[node.index()].store;
        let blocked = store.blocked_slugs(&delta.head.publisher);
        let applied = self
            .catalog_cache
            .apply(delta, store.catalog(publisher), &blocked);
        if let Err(CatalogError::MissingEntry(_)) = applied
            && self.scenario.is_scripted()
        {
            self.count("pulls that lacked a blocked entry", 1);
        }

        applied.map_err(|error| Box::new(StoreOutcome::of_error(&error, since)))
    }

    /// Stores a newer version of a catalog on a node, checks the invariants and updates the
    /// statistics.
    pub(super) fn keep(&mut self, node: NodeId, publisher: NodeId, catalog: Arc<SignedCatalog>) {
        let before = self.node(node).store.rank(publisher);
        let rank = catalog.rank();
        self.checker.check_monotonic(
            checkpoint(&self.cast, node, self.now),
            publisher,
            before,
            rank,
        );

        self.node_mut(node)
            .store
            .put(publisher, Arc::clone(&catalog));
        self.set_vouches(node, publisher, catalog.vouches());
        if self.node(node).is_suspect || self.cast.is_copy(node) {
            return;
        }

        self.check_epoch(node, publisher);
        self.expect_from(node, publisher);
        if catalog.is_forged {
            self.counts.forgeries_stored += 1;
        }
        if !self.cast.is_false(publisher) {
            // Hostile publishers also sign heads without going through their store, so record those
            // heads here.
            if self.node(publisher).is_suspect {
                self.convergence.signed(publisher, rank);
            }
            if let Some(before) = before {
                self.convergence.lost(publisher, before);
            }
            self.convergence.stored(node, publisher, rank, self.now);
        }

        if let Some(recall) = &mut self.recall
            && recall.publisher == publisher
        {
            recall.stored(node, rank.seq, self.now);
        }
        if publisher != node {
            let before = before.map_or(0, |before| before.seq);
            self.propagation
                .stored(publisher, before, rank.seq, self.now);
        }
    }

    pub(super) fn record_activity(&mut self, node: NodeId, what: &'static str) {
        if !self.node(node).is_suspect {
            self.last_activity = Some((self.now, node, what));
        }
    }
}
