//! An independent implementation of a peer and a publisher. It shares no code with the node.

pub(crate) mod catalog;
pub(crate) mod cbor;
pub(crate) mod connection;
pub(crate) mod files;
pub(crate) mod gossip;
pub(crate) mod introduction;
pub(crate) mod publisher;
pub(crate) mod sync;

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use libp2p::core::Negotiated;
use libp2p::identity::Keypair;
use libp2p::yamux;
use tokio::net::{TcpSocket, TcpStream};

pub(crate) use connection::Connection;
pub(crate) use publisher::Publisher;

/// SHA-256 digest identifying a publisher, network or head.
pub(crate) type Id = [u8; 32];

/// A bidirectional stream with a negotiated protocol.
pub(crate) type Stream = Negotiated<yamux::Stream>;

/// The address and network ID of the node under attack.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Target {
    pub(crate) address: SocketAddr,
    pub(crate) network: Id,
}

/// Source IP address and transport key of a connecting peer.
#[derive(Clone, Debug)]
pub(crate) struct Visitor {
    from: Ipv4Addr,
    key: Keypair,
    /// Whether the peer leaves the node's gossip unread.
    is_deaf: bool,
    /// How long the peer reads nothing after the handshake.
    delay: Duration,
}

impl Visitor {
    /// Creates an attacker with its own key and its own address in 127.66.0.0/16.
    pub(crate) fn hostile(number: u16) -> Self {
        let [high, low] = (number / 250 * 256 + number % 250 + 1).to_be_bytes();
        Self::at(Ipv4Addr::new(127, 66, high, low), number.into())
    }

    /// Creates an attacker with source address `from` and a key derived from `number`.
    pub(crate) fn at(from: Ipv4Addr, number: u64) -> Self {
        Self {
            from,
            key: transport_key(&format!("attacker {number}")),
            is_deaf: false,
            delay: Duration::ZERO,
        }
    }

    /// Returns the same peer, which accepts the node's gossip stream but never reads from it.
    pub(crate) fn deaf(self) -> Self {
        Self {
            is_deaf: true,
            ..self
        }
    }

    /// Returns the same peer, which answers the node's first yamux ping only after `delay`.
    pub(crate) fn late(self, delay: Duration) -> Self {
        Self { delay, ..self }
    }

    /// Opens a TCP connection from this peer's address.
    pub(crate) async fn connect(&self, address: SocketAddr) -> io::Result<TcpStream> {
        let socket = TcpSocket::new_v4()?;
        socket.bind((self.from, 0).into())?;
        let socket = socket.connect(address).await?;
        socket.set_nodelay(true)?;
        Ok(socket)
    }

    pub(crate) fn peer_id(&self) -> String {
        self.key.public().to_peer_id().to_string()
    }

    /// Signs the proof that this peer is a node of `publisher`.
    pub(crate) fn node_proof(&self, publisher: &Id) -> Option<Vec<u8>> {
        let statement = vec!["kreisnetz/node/1".into(), cbor::bytes(publisher)];
        let statement = cbor::encode(&ciborium::Value::Array(statement));
        self.key.sign(&statement).ok()
    }

    /// Creates an honest peer in its own /16 subnet, so that it shares no rate limits with the
    /// attackers.
    pub(crate) fn newcomer(number: u8) -> Self {
        Self {
            from: Ipv4Addr::new(127, 100 + number, 0, 1),
            key: transport_key(&format!("newcomer {number}")),
            is_deaf: false,
            delay: Duration::ZERO,
        }
    }
}

/// Derives a key from `name`, to make runs reproducible.
fn transport_key(name: &str) -> Keypair {
    Keypair::ed25519_from_bytes(cbor::sha256(name.as_bytes()))
        .unwrap_or_else(|_| Keypair::generate_ed25519())
}
