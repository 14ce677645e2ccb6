//! A simulated node: a real engine with a modelled store and driver.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::Change;
use kreisnetz_identity::Signer;
use kreisnetz_protocol::{Engine, RequestId};

use super::cast::NodeId;
use super::clock::Micros;
use super::firewalls::Connector;
use super::hostile::Adversary;
use super::messages::Seen;
use super::reputation::Reputation;
use super::store::Store;
use super::traffic::Traffic;
use super::trust::Trust;

#[derive(Debug)]
pub(crate) struct Node {
    /// The node's protocol engine, or `None` while the node is down.
    pub(crate) engine: Option<Engine<NodeId>>,
    pub(crate) store: Store,
    /// The node's peer ID. A cloned node has the same peer ID as its original.
    pub(crate) peer_id: NodeId,
    /// The node's signing key. `None` for nodes that do not publish a catalog of their own.
    pub(crate) signer: Option<Arc<Signer>>,
    /// The scores of the node's peers, by peer ID.
    pub(crate) reputation: Reputation,
    pub(crate) traffic: Traffic,
    /// Wall-clock offset in seconds.
    pub(crate) skew: i64,
    /// Number of restarts, used to drop stale events.
    pub(crate) run: u32,
    /// The node's outbound peers, each with its number of consecutive failed dials.
    pub(crate) anchors: BTreeMap<NodeId, u32>,
    pub(crate) connections: BTreeSet<NodeId>,
    /// The production dialling logic. It is used only in scenarios with firewalls.
    pub(crate) connector: Option<Connector>,
    pub(crate) mesh: BTreeSet<NodeId>,
    pub(crate) seen: Seen,
    /// Outbound requests in flight.
    pub(crate) open: BTreeMap<RequestId, Open>,
    /// Time of the next scheduled deadline event.
    pub(crate) deadline: Micros,
    pub(crate) disk_free: Micros,
    pub(crate) uplink_free: Micros,
    pub(crate) kbit: u64,
    pub(crate) snapshots: Vec<Store>,
    /// Whether the next start restores a snapshot.
    pub(crate) restores_snapshot: bool,
    /// Whether the node is expected to have caught up with the network by now.
    pub(crate) is_informed: bool,
    /// Number of steps until the node crashes.
    pub(crate) crash_in: Option<u32>,
    pub(crate) adversary: Option<Box<dyn Adversary>>,
    /// The node's view of who is a member, if the scenario simulates vouching.
    pub(crate) trust: Option<Trust>,
    /// Changes that are waiting to be signed and published.
    pub(crate) drafts: Option<Vec<Change>>,
    /// Whether the node is offline for the long term, so that its peers connect to other nodes
    /// instead.
    pub(crate) is_absent: bool,
    /// Whether the scenario lists the node as hostile. This stays `true` in the control run, where
    /// the node behaves honestly.
    pub(crate) is_suspect: bool,
}

/// A request in flight.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Open {
    pub(crate) peer: NodeId,
    /// Whether the request is for a catalog.
    pub(crate) is_pull: bool,
}

impl Node {
    pub(crate) fn new(
        peer_id: NodeId,
        store: Store,
        skew: i64,
        kbit: u64,
        is_suspect: bool,
    ) -> Self {
        Self {
            engine: None,
            store,
            peer_id,
            signer: None,
            reputation: Reputation::default(),
            traffic: Traffic::default(),
            skew,
            run: 0,
            anchors: BTreeMap::new(),
            connections: BTreeSet::new(),
            connector: None,
            mesh: BTreeSet::new(),
            seen: Seen::default(),
            open: BTreeMap::new(),
            deadline: Micros::MAX,
            disk_free: 0,
            uplink_free: 0,
            kbit,
            snapshots: Vec::new(),
            restores_snapshot: false,
            is_informed: true,
            crash_in: None,
            adversary: None,
            trust: None,
            drafts: None,
            is_absent: false,
            is_suspect,
        }
    }

    pub(crate) const fn is_up(&self) -> bool {
        self.engine.is_some()
    }

    /// Returns the number of requests in flight to a peer, and how many of them are catalog
    /// requests.
    pub(crate) fn in_flight_to(&self, peer: NodeId) -> (usize, usize) {
        let to_peer = || self.open.values().filter(|open| open.peer == peer);
        let pulls = to_peer().filter(|open| open.is_pull).count();
        (to_peer().count(), pulls)
    }

    /// Stops the node and discards its volatile state.
    pub(crate) fn stop(&mut self) {
        self.engine = None;
        self.run += 1;
        self.seen = Seen::default();
        self.open.clear();
        self.mesh.clear();
        self.crash_in = None;
        self.trust = None;
        self.drafts = None;
        self.deadline = Micros::MAX;
    }

    /// Queues `bytes` on the uplink. Returns the time at which they will have been sent.
    pub(crate) fn send(&mut self, now: Micros, bytes: u64) -> Micros {
        self.uplink_free = self.uplink_free.max(now) + bytes * 8_000 / self.kbit;
        self.uplink_free
    }
}
