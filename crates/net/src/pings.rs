//! Keep-alive pings for TCP connections.
//!
//! Both sides close a TCP connection after receiving nothing for
//! [`TCP_SILENCE_MAX`](super::limits::TCP_SILENCE_MAX). A ping and its reply reset both timers, so
//! only the dialling side pings frequently.

use std::task::{Context, Poll};
use std::time::Duration;

use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::swarm::{
    ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent,
    THandlerOutEvent, ToSwarm,
};
use libp2p::{Multiaddr, PeerId, ping};

use super::limits::{PING_BACK_EVERY, PING_EVERY, PING_MAX};

/// Pings frequently on outbound connections and rarely on inbound ones.
pub struct Pings {
    dialled: ping::Behaviour,
    accepted: ping::Behaviour,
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
            dialled: every(PING_EVERY),
            accepted: every(PING_BACK_EVERY),
        }
    }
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
        self.accepted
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
        self.dialled
            .handle_established_outbound_connection(connection, peer, address, role, port)
    }

    fn on_swarm_event(&mut self, _event: FromSwarm) {}

    /// Forwards the event to the behaviour that collects all ping results.
    fn on_connection_handler_event(
        &mut self,
        peer: PeerId,
        connection: ConnectionId,
        event: THandlerOutEvent<Self>,
    ) {
        self.dialled
            .on_connection_handler_event(peer, connection, event);
    }

    fn poll(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.dialled.poll(context)
    }
}
