//! Keep-alive pings for TCP connections.
//!
//! Both sides close a TCP connection after receiving nothing for
//! [`TCP_SILENCE_MAX`](super::limits::TCP_SILENCE_MAX). A ping and its reply reset both timers, so
//! only the dialling side pings frequently.
//!
//! Over HTTPS the long polls already show each side that the other is there, and every ping would
//! cost the proxy two or three more requests.

use std::io;
use std::task::{Context, Poll};
use std::time::Duration;

use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::core::upgrade::NegotiationError;
use libp2p::swarm::{
    ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent,
    THandlerOutEvent, ToSwarm,
};
use libp2p::{Multiaddr, PeerId, ping};

use super::limits::{PING_EVERY, PING_MAX, RARE_PING_EVERY};
use super::translate::{Carrier, carrier};

/// Pings frequently on outbound TCP connections and rarely on all others.
pub struct Pings {
    frequent: ping::Behaviour,
    rare: ping::Behaviour,
}

impl Pings {
    pub(super) fn new() -> Self {
        let every = |interval: Duration| {
            ping::Behaviour::new(
                ping::Config::new()
                    .with_interval(interval)
                    .with_timeout(PING_MAX),
            )
        };
        Self {
            frequent: every(PING_EVERY),
            rare: every(RARE_PING_EVERY),
        }
    }
}

fn needs_keep_alive(dialled: &Multiaddr) -> bool {
    carrier(dialled) != Carrier::Https
}

/// Whether the peer does not offer pings. Streams are negotiated lazily, so libp2p takes its refusal
/// for a ping that failed.
pub(super) fn is_refusal(failure: &ping::Failure) -> bool {
    let ping::Failure::Other { error } = failure else {
        return false;
    };
    let cause = error
        .downcast_ref::<io::Error>()
        .and_then(io::Error::get_ref)
        .and_then(|cause| cause.downcast_ref());
    matches!(cause, Some(NegotiationError::Failed))
}

impl NetworkBehaviour for Pings {
    type ConnectionHandler = <ping::Behaviour as NetworkBehaviour>::ConnectionHandler;
    type ToSwarm = ping::Event;

    fn handle_established_inbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        local: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.rare
            .handle_established_inbound_connection(connection, peer, local, remote)
    }

    fn handle_established_outbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        address: &Multiaddr,
        role: Endpoint,
        port: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        let pings = if needs_keep_alive(address) {
            &mut self.frequent
        } else {
            &mut self.rare
        };
        pings.handle_established_outbound_connection(connection, peer, address, role, port)
    }

    fn on_swarm_event(&mut self, _event: FromSwarm) {}

    /// Forwards the event to the behaviour that collects all ping results.
    fn on_connection_handler_event(
        &mut self,
        peer: PeerId,
        connection: ConnectionId,
        event: THandlerOutEvent<Self>,
    ) {
        self.frequent
            .on_connection_handler_event(peer, connection, event);
    }

    fn poll(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.frequent.poll(context)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_https_needs_no_keep_alive() {
        let needs = ["4480", "4480/http", "443/https"].map(|end| {
            let address = format!("/dns/netz.uelzen.de/tcp/{end}");
            needs_keep_alive(&address.parse().unwrap())
        });
        assert_eq!(needs, [true, true, false]);
    }
}
