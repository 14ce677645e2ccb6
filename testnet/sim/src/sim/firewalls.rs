//! Networks in which most counties are behind firewalls and only a few accept inbound connections.
//!
//! Dialling and connection eviction use the real node's code (`kreisnetz_net::dialler` and
//! `places`), driven by virtual time.

use std::collections::BTreeMap;
use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_net::dial_failure::{DialFailure, DialOutcome};
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::dialler::{Dialler, OUTBOUND_NEEDED};
use kreisnetz_net::eviction::{Eviction, InboundConnection};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId};

use super::cast::NodeId;
use super::clock::Micros;
use super::scenario::Firewalls;

/// A node's dialler and inbound connection slots.
#[derive(Debug)]
pub(crate) struct Connector {
    dialler: Dialler,
    places: Eviction,
    /// Inbound peers and when they connected.
    inbound: BTreeMap<NodeId, Micros>,
    inbound_max: usize,
}

impl Connector {
    /// Creates the connection state of a starting node. `before` is its state before a restart.
    pub(crate) fn open(
        node: NodeId,
        firewalls: Firewalls,
        before: Option<&Self>,
        now: Micros,
        mut entropy: impl FnMut() -> u64,
    ) -> Self {
        let mut dialler = Dialler::new(peer_id(node), DialRules::default(), at(now));
        // Only the open nodes have known addresses.
        let open = (0..firewalls.open).map(NodeId::of);
        let owners = open.clone().map(|open| (peer_id(open), owner(open)));
        dialler.set_owners(owners.collect(), &mut entropy);
        let contacts = open.map(|open| Contact::new(peer_id(open), vec![address(open)]));
        dialler.learn(AddressSource::Entry, contacts, entropy);
        dialler.restore_anchors(before.iter().flat_map(|before| before.dialler.anchors()));
        Self {
            dialler,
            places: Eviction::default(),
            inbound: BTreeMap::new(),
            inbound_max: firewalls.places,
        }
    }

    /// Returns the next peer to dial.
    pub(crate) fn next(&mut self, now: Micros) -> Option<NodeId> {
        self.dialler
            .next(at(now), |_| false)
            .map(|dial| node_of(&dial.peer))
    }

    /// Returns the peers to disconnect from, because others have replaced them.
    pub(crate) fn surplus(&self, now: Micros) -> Vec<NodeId> {
        self.dialler.surplus(at(now)).iter().map(node_of).collect()
    }

    /// Records a dial timeout.
    pub(crate) fn failed(&mut self, now: Micros, peer: NodeId, entropy: u64) {
        let end = DialOutcome::Failed(vec![(address(peer), DialFailure::TimedOut)]);
        self.dialler.failed(at(now), peer_id(peer), end, || entropy);
    }

    /// Records a successful dial.
    pub(crate) fn reached(&mut self, now: Micros, peer: NodeId) {
        self.dialler
            .connected(at(now), peer_id(peer), Some(&address(peer)));
    }

    /// Accepts an inbound connection. Returns the peer to evict for it, if any.
    ///
    /// # Errors
    ///
    /// Fails if no slot is available.
    pub(crate) fn admit(&mut self, now: Micros, peer: NodeId) -> Result<Option<NodeId>, ()> {
        if self.inbound.len() < self.inbound_max {
            return Ok(None);
        }
        let taken = self.inbound.iter().map(|(node, since)| InboundConnection {
            connection: *node,
            peer: peer_id(*node),
            owner: owner(*node),
            since: at(*since),
        });
        self.places
            .evict_for(at(now), peer_id(peer), owner(peer), taken)
            .map(Some)
            .ok_or(())
    }

    /// Records an accepted inbound connection.
    pub(crate) fn entered(&mut self, now: Micros, peer: NodeId) {
        self.dialler.connected(at(now), peer_id(peer), None);
        self.inbound.insert(peer, now);
    }

    /// Records a closed connection.
    pub(crate) fn lost(&mut self, now: Micros, peer: NodeId, entropy: u64) {
        self.dialler.disconnected(at(now), peer_id(peer), entropy);
        self.inbound.remove(&peer);
    }
}

#[derive(Debug, Default)]
pub(crate) struct Connectivity {
    short: BTreeMap<NodeId, Micros>,
    /// Length of the longest period in which any node had too few connections, and the affected
    /// node.
    pub(crate) longest: Option<(Micros, NodeId)>,
    /// Number of evicted connections.
    pub(crate) gave_way: u64,
    pub(crate) last_eviction: Micros,
}

impl Connectivity {
    /// Records how many connections a node has. `connections` is `None` if the node is down.
    pub(crate) fn counted(&mut self, now: Micros, node: NodeId, connections: Option<usize>) {
        if connections.is_some_and(|connections| connections < OUTBOUND_NEEDED) {
            self.short.entry(node).or_insert(now);
        } else if let Some(since) = self.short.remove(&node) {
            self.longest = self.longest.max(Some((now - since, node)));
        }
    }

    pub(crate) fn record_eviction(&mut self, now: Micros) {
        self.gave_way += 1;
        self.last_eviction = now;
    }

    /// Stops timing the nodes that still have too few connections when the run ends.
    pub(crate) fn end(&mut self, now: Micros) {
        for node in self.short.keys().copied().collect::<Vec<_>>() {
            self.counted(now, node, None);
        }
    }
}

fn at(now: Micros) -> Duration {
    Duration::from_micros(now)
}

/// Returns a host name, as the manual prescribes for real nodes.
fn address(node: NodeId) -> Multiaddr {
    let name = format!("kreisnetz.kreis-{}.de", node.0);
    Multiaddr::from(Protocol::Dns(name.into()))
        .with(Protocol::Tcp(443))
        .with(Protocol::Https)
}

/// Returns a peer ID that embeds the node index instead of a public key.
fn peer_id(node: NodeId) -> PeerId {
    let mut bytes = [0_u8; 38];
    bytes[..6].copy_from_slice(&[0, 36, 8, 1, 18, 32]);
    bytes[6..10].copy_from_slice(&node.0.to_be_bytes());
    PeerId::from_bytes(&bytes).unwrap_or_else(|_| unreachable!("an identity multihash of 36 bytes"))
}

fn node_of(peer: &PeerId) -> NodeId {
    let bytes = peer.to_bytes();
    NodeId(u32::from_be_bytes([bytes[6], bytes[7], bytes[8], bytes[9]]))
}

/// Returns a publisher whose only node is `node`.
fn owner(node: NodeId) -> PublisherId {
    Digest::of(&peer_id(node).to_bytes()).into()
}
