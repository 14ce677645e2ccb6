//! Helpers for building test swarms and driving several in one task.

use std::future::poll_fn;
use std::task::Poll;
use std::time::Duration;

use futures::StreamExt;
use kreisnetz_identity::SecretKey;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::SwarmEvent;
use libp2p::{Multiaddr, PeerId, Swarm};
use tokio::time::timeout;

use crate::behaviour::{Behaviour, Event};
use crate::gossip::Topic;
use crate::limits::MEMORY_BYTES_MAX;
use crate::proxy::Proxy;
use crate::reputation::Reputation;
use crate::swarm::{NetworkSettings, build, dial, dial_rules};

/// Timeout for every wait in the tests.
pub(super) const PATIENCE: Duration = Duration::from_secs(400);

pub(super) struct Node {
    pub(super) swarm: Swarm<Behaviour>,
    settings: NetworkSettings,
}

/// Settings for a county that listens on `listen` and may dial 127.0.0.0/8.
pub(super) fn settings(county: &str, listen: &[&str]) -> NetworkSettings {
    let seed = seed(county);
    NetworkSettings {
        transport_key: SecretKey::from_seed(&seed),
        listen: listen
            .iter()
            .map(|address| address.parse().unwrap())
            .collect(),
        external: Vec::new(),
        proxy: Proxy::none(),
        https: None,
        private_ranges: vec!["127.0.0.0/8".parse().unwrap()],
        inbound: true,
        connections_in: 128,
        connections_out: 48,
        // Other tests in this process seal keys, and each can use as much memory as the default
        // limit.
        memory_bytes_max: 16 * MEMORY_BYTES_MAX,
        awaits_gossip: true,
        topic: topic(),
    }
}

pub(super) fn topic() -> Topic {
    Topic::new("kreisnetz/2/0123456789abcdef/heads")
}

impl Node {
    pub(super) fn new(settings: NetworkSettings) -> Self {
        let swarm = build(&settings, Reputation::default()).unwrap();
        Self { swarm, settings }
    }

    pub(super) fn tcp(county: &str) -> Self {
        Self::new(settings(county, &["/ip4/127.0.0.1/tcp/0"]))
    }

    pub(super) fn id(&self) -> PeerId {
        *self.swarm.local_peer_id()
    }

    /// Waits for the listen address assigned by the OS.
    pub(super) async fn address(&mut self) -> Multiaddr {
        let known = self.swarm.listeners().next().cloned();
        if let Some(address) = known {
            return address;
        }
        until(&mut [self], |_, _, event| match event {
            SwarmEvent::NewListenAddr { address, .. } => Some(address),
            _ => None,
        })
        .await
    }

    pub(super) fn dial(&mut self, peer: PeerId, address: &Multiaddr) {
        let rules = dial_rules(&self.settings);
        dial(&mut self.swarm, &rules, peer, std::slice::from_ref(address)).unwrap();
    }
}

/// Runs the nodes until the closure returns `Some`.
pub(super) async fn until<T>(
    nodes: &mut [&mut Node],
    mut closure: impl FnMut(usize, &mut Node, SwarmEvent<Event>) -> Option<T>,
) -> T {
    let running = poll_fn(|context| {
        for (number, node) in nodes.iter_mut().enumerate() {
            while let Poll::Ready(Some(event)) = node.swarm.poll_next_unpin(context) {
                if let Some(found) = closure(number, node, event) {
                    return Poll::Ready(found);
                }
            }
        }
        Poll::Pending
    });
    timeout(PATIENCE, running).await.unwrap()
}

pub(super) async fn run_for(
    nodes: &mut [&mut Node],
    time: Duration,
    mut closure: impl FnMut(usize, &mut Node, SwarmEvent<Event>),
) {
    let forever = until(nodes, |number, node, event| {
        closure(number, node, event);
        None::<()>
    });
    let _ = timeout(time, forever).await;
}

/// Connects the second node to the first and waits until both report it.
pub(super) async fn connect(first: &mut Node, second: &mut Node) -> Multiaddr {
    let address = first.address().await;
    second.dial(first.id(), &address);
    let mut known = [false; 2];
    until(&mut [first, second], |number, _, event| {
        if let SwarmEvent::ConnectionEstablished { .. } = event {
            known[number] = true;
        }
        (known == [true; 2]).then_some(())
    })
    .await;
    address
}

pub(super) fn port(address: &Multiaddr) -> u16 {
    address
        .iter()
        .find_map(|part| match part {
            Protocol::Tcp(port) => Some(port),
            _ => None,
        })
        .unwrap()
}

pub(super) fn peer_of(county: &str) -> PeerId {
    libp2p::identity::Keypair::ed25519_from_bytes(seed(county))
        .unwrap()
        .public()
        .into()
}

fn seed(county: &str) -> [u8; 32] {
    let mut seed = [0; 32];
    for (slot, byte) in seed.iter_mut().zip(county.bytes()) {
        *slot = byte;
    }
    seed
}
