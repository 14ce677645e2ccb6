//! Attacks with stolen or former signing keys, and recovery from a theft.

use std::sync::Arc;

use kreisnetz_identity::next_epoch;
use kreisnetz_protocol::NodeOwners;

use super::{World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND, moment};
use crate::sim::entries;
use crate::sim::event::Event;
use crate::sim::hostile::Forger;
use crate::sim::invariants::Invariant;
use crate::sim::rng::SimRng;
use crate::sim::signed_catalog::{Draft, SignedCatalog};
use crate::sim::store::{InitialState, Store};

/// Average number of ticks after which an attacker changes its peer ID to evade bans.
const TICKS_PER_PEER_ID: u64 = 160;
/// Time at which the non-member attackers start. All other nodes have started by then.
const GUESTS_FROM: Micros = SECOND;

impl World {
    pub(super) fn plan_forgers(&mut self, rng: &mut SimRng) {
        let cast = Arc::clone(&self.cast);
        let mut from = GUESTS_FROM;
        if let Some(theft) = self.scenario.theft.clone()
            && let Some((copy, node)) = cast.copies().next()
        {
            from = theft.at_s * SECOND;
            self.plan(from, Event::Copy { copy });
            self.plan(from, Event::Action { node: copy });
            let (earliest, latest) = theft.recover_s;
            let at = rng.between((earliest * SECOND, latest * SECOND));
            self.plan(at, Event::Recover { node });
        }

        for node in cast.all().filter(|node| cast.is_guest(*node)) {
            self.plan(from, Event::Action { node });
        }
    }

    /// Empties the stores of the scenario's new nodes. About half of them keep their own catalog.
    pub(super) fn empty_newcomers(&mut self, rng: &mut SimRng) {
        for node in (0..self.scenario.newcomers).map(NodeId::of) {
            let own = self.node(node).store.catalog(node).cloned();
            let mut store = Store::new(InitialState::new(&self.cast, Vec::new()), node);
            if let Some(own) = own
                && rng.below(2) == 0
            {
                store.mark_merged(own.head.digest());
                store.put(node, own);
            }
            self.replace_store(node, store);
            self.node_mut(node).is_informed = false;
        }
    }

    /// Creates the attacker that forges catalogs with replaced or stolen keys.
    pub(super) fn forger(&self) -> Forger {
        let cast = &self.cast;
        let counties = self.honest().map(|node| cast.part(node));
        let former = counties.flat_map(|part| &part.former);
        let stolen = cast.copies().map(|(_, county)| &cast.part(county).signer);
        Forger::new(former.chain(stolen).cloned().collect())
    }

    pub(super) fn maybe_change_peer_id(&mut self, node: NodeId) {
        let changes = self.cast.is_guest(node) || self.cast.is_besieger(node);
        if changes && self.rngs.hostile.below(TICKS_PER_PEER_ID) == 0 {
            self.restart_with_new_peer_id(node);
        }
    }

    fn restart_with_new_peer_id(&mut self, node: NodeId) {
        self.end(node);
        self.node_mut(node).peer_id = self.node(node).peer_id.rekeyed();
        self.start(node);
        self.dial_anchors(node);
    }

    /// Replaces a node's keys and restarts it, like the `recover` command. The new catalog is not
    /// gossiped, so peers only find it by reconciling.
    pub(super) fn recover(&mut self, node: NodeId) {
        let now = moment(self.now, self.node(node).skew).wall;
        let known = self.node(node).store.rank(node).map(|rank| rank.epoch);
        let signer = self.cast.part(node).delegate(next_epoch(now, known));
        let draft = Draft {
            changes: entries::first(self.scenario.entries),
            issued: now,
        };
        let Ok(recovered) = SignedCatalog::sign(&signer, None, draft) else {
            return;
        };

        self.end(node);
        self.node_mut(node).signer = Some(signer);
        let recovered = self.catalog_cache.add(recovered);
        self.convergence.signed(node, recovered.rank());
        self.convergence.disturbed(self.now);
        self.checker.acknowledge(node, recovered.rank());
        self.keep(node, node, recovered);
        self.restart_with_new_peer_id(node);
    }

    /// Returns the mapping from peer IDs to publishers as `node` knows it.
    pub(super) fn owners_known_to(&self, node: NodeId) -> NodeOwners<NodeId> {
        if self.scenario.theft.is_none() {
            return self.cast.owners.clone();
        }
        self.cast.owners_with(|county| {
            let held = self.node(node).store.rank(county);
            if held.is_some_and(|held| held.epoch > self.cast.part(county).signer.epoch()) {
                county.rekeyed()
            } else {
                county
            }
        })
    }

    /// Records that `node` has contacted `peer`. If `node` is new and `peer` is honest and up to
    /// date, sets a deadline for `node` to catch up.
    pub(super) fn record_contact(&mut self, node: NodeId, peer: NodeId) {
        let peer = self.node(peer);
        if !self.node(node).is_informed && peer.is_informed && !peer.is_suspect {
            let at = self.now + self.scenario.hold.informed_s * SECOND;
            self.plan(at, Event::Informed { node });
        }
    }

    pub(super) fn informed(&mut self, node: NodeId) {
        self.node_mut(node).is_informed = true;
        for publisher in self.cast.all() {
            self.check_epoch(node, publisher);
        }
    }

    /// Checks that `node` does not have a catalog signed with an old key of `publisher`. While a
    /// new node is catching up, only its own catalog is checked.
    pub(super) fn check_epoch(&mut self, node: NodeId, publisher: NodeId) {
        let held = self.node(node).store.rank(publisher);
        let current = self.cast.part(publisher).signer.epoch();
        if let Some(held) = held.filter(|held| held.epoch < current)
            && (self.node(node).is_informed || node == publisher)
        {
            let name = self.cast.name(publisher);
            let what = format!("it shows epoch {} of {name}, not {current}", held.epoch);
            let at_node = checkpoint(&self.cast, node, self.now);
            self.checker.violated(Invariant::FormerKey, at_node, what);
        }
    }
}
