//! A peer and a publisher that are written against the wire format only, without any code of the
//! node.

pub(crate) mod catalog;
pub(crate) mod cbor;
pub(crate) mod connection;
pub(crate) mod files;
pub(crate) mod gossip;
pub(crate) mod introduction;
pub(crate) mod publisher;
pub(crate) mod sync;

use std::net::{Ipv4Addr, SocketAddr};

use libp2p::core::Negotiated;
use libp2p::identity::Keypair;
use libp2p::yamux;

pub(crate) use connection::Connection;
pub(crate) use publisher::Publisher;

/// SHA-256 of something: a publisher, a network, a head.
pub(crate) type Id = [u8; 32];

/// Both directions of one stream.
pub(crate) type Stream = Negotiated<yamux::Stream>;

/// The node that is dialled, and the network that it belongs to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Target {
    pub(crate) address: SocketAddr,
    pub(crate) network: Id,
}

/// Whom a node sees: an IP address and a transport key.
#[derive(Clone, Debug)]
pub(crate) struct Visitor {
    from: Ipv4Addr,
    key: Keypair,
}

impl Visitor {
    /// Returns the attacker of this number: one key and one address each, all of 127.66.0.0/16.
    pub(crate) fn hostile(number: u16) -> Self {
        let [high, low] = (number / 250 * 256 + number % 250 + 1).to_be_bytes();
        Self::at(Ipv4Addr::new(127, 66, high, low), number.into())
    }

    /// Returns an attacker with this address and the key of this number.
    pub(crate) fn at(from: Ipv4Addr, number: u64) -> Self {
        Self {
            from,
            key: transport_key(&format!("attacker {number}")),
        }
    }

    pub(crate) fn peer_id(&self) -> String {
        self.key.public().to_peer_id().to_string()
    }

    /// Signs that this peer is a node of `publisher`.
    pub(crate) fn node_proof(&self, publisher: &Id) -> Option<Vec<u8>> {
        let statement = vec!["kreisnetz/node/1".into(), cbor::bytes(publisher)];
        let statement = cbor::encode(&ciborium::Value::Array(statement));
        self.key.sign(&statement).ok()
    }

    /// Returns a newcomer who means well: each has a /16 of its own, so that no rule about blocks
    /// of addresses mistakes it for an attacker.
    pub(crate) fn newcomer(number: u8) -> Self {
        Self {
            from: Ipv4Addr::new(127, 100 + number, 0, 1),
            key: transport_key(&format!("newcomer {number}")),
        }
    }
}

/// Keys follow from names, so that two runs of an attack are alike.
fn transport_key(name: &str) -> Keypair {
    Keypair::ed25519_from_bytes(cbor::sha256(name.as_bytes()))
        .unwrap_or_else(|_| Keypair::generate_ed25519())
}
