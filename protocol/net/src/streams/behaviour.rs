//! The stream behaviour. It picks the connection for each outbound stream, and tracks the streams
//! that are still opening.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::task::{Context, Poll};

use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::swarm::behaviour::{ConnectionClosed, ConnectionEstablished};
use libp2p::swarm::{
    ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, NotifyHandler, THandler,
    THandlerInEvent, THandlerOutEvent, ToSwarm,
};
use libp2p::{Multiaddr, PeerId};

use super::handler::{Bounds, Handler, HandlerEvent};
use super::{OpenError, OpenId, ProtocolEvent, StreamEvent, StreamKind};
use crate::traffic::Traffic;

/// The behaviour for one of our stream protocols.
#[derive(Debug, Default)]
pub struct Streams {
    kind: StreamKind,
    /// Established connections per peer, with the most recently active one last.
    connections: BTreeMap<PeerId, Vec<ConnectionId>>,
    /// Counts the open streams per peer. Each stream holds a clone of its peer's `Arc`.
    used: BTreeMap<PeerId, Arc<()>>,
    /// Outbound streams that are being opened, up to [`Bounds::opened`] per connection.
    opening: BTreeMap<OpenId, ConnectionId>,
    bounds: Bounds,
    traffic: Traffic,
    next_id: u64,
    actions: VecDeque<ToSwarm<ProtocolEvent, OpenId>>,
}

impl Streams {
    /// Creates a behaviour for `kind` that records its bytes in `traffic`.
    pub fn new(kind: StreamKind, traffic: Traffic) -> Self {
        Self {
            kind,
            bounds: Bounds::of(kind),
            traffic,
            ..Self::default()
        }
    }

    /// Starts opening a stream to a connected peer.
    ///
    /// The result arrives as [`StreamEvent::Opened`] or [`StreamEvent::OpenFailed`].
    pub fn open(&mut self, peer: PeerId) -> Result<OpenId, OpenError> {
        let newest = self.connections.get(&peer).and_then(|all| all.last());
        let connection = *newest.ok_or(OpenError::NotConnected)?;
        let in_progress = self
            .opening
            .values()
            .filter(|other| **other == connection)
            .count();
        if in_progress >= self.bounds.opened {
            return Err(OpenError::TooMany);
        }

        self.traffic.asked();
        let id = OpenId(self.next_id);
        self.next_id += 1;
        self.opening.insert(id, connection);
        self.actions.push_back(ToSwarm::NotifyHandler {
            peer_id: peer,
            handler: NotifyHandler::One(connection),
            event: id,
        });
        Ok(id)
    }

    /// Returns whether any stream with `peer` is open, in either direction.
    pub fn is_used(&self, peer: &PeerId) -> bool {
        self.used
            .get(peer)
            .is_some_and(|used| Arc::strong_count(used) > 1)
    }

    /// Raises the outbound stream limit to simulate a hostile node.
    #[cfg(test)]
    pub(crate) fn lift_opening_bound(&mut self) {
        self.bounds.opened = 64;
    }

    pub const fn traffic(&self) -> &Traffic {
        &self.traffic
    }

    fn emit(&mut self, event: StreamEvent) {
        self.actions
            .push_back(ToSwarm::GenerateEvent(ProtocolEvent {
                kind: self.kind,
                event,
            }));
    }

    fn closed(&mut self, peer: PeerId, connection: ConnectionId) {
        if let Some(connections) = self.connections.get_mut(&peer) {
            connections.retain(|other| *other != connection);
            if connections.is_empty() {
                self.connections.remove(&peer);
                self.used.remove(&peer);
            }
        }

        let lost: Vec<OpenId> = self
            .opening
            .extract_if(.., |_, other| *other == connection)
            .map(|(id, _)| id)
            .collect();
        for id in lost {
            self.emit(StreamEvent::OpenFailed {
                id,
                error: OpenError::NotConnected,
            });
        }
    }
}

impl NetworkBehaviour for Streams {
    type ConnectionHandler = Handler;
    type ToSwarm = ProtocolEvent;

    fn handle_established_inbound_connection(
        &mut self,
        _connection: ConnectionId,
        _peer: PeerId,
        _local: &Multiaddr,
        _remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        Ok(Handler::new(self.kind, self.bounds, self.traffic.clone()))
    }

    fn handle_established_outbound_connection(
        &mut self,
        _connection: ConnectionId,
        _peer: PeerId,
        _address: &Multiaddr,
        _role: Endpoint,
        _port: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        Ok(Handler::new(self.kind, self.bounds, self.traffic.clone()))
    }

    fn on_swarm_event(&mut self, event: FromSwarm) {
        match event {
            FromSwarm::ConnectionEstablished(ConnectionEstablished {
                peer_id,
                connection_id,
                ..
            }) => self
                .connections
                .entry(peer_id)
                .or_default()
                .push(connection_id),
            FromSwarm::ConnectionClosed(ConnectionClosed {
                peer_id,
                connection_id,
                ..
            }) => self.closed(peer_id, connection_id),
            _ => {}
        }
    }

    fn on_connection_handler_event(
        &mut self,
        peer: PeerId,
        connection: ConnectionId,
        event: THandlerOutEvent<Self>,
    ) {
        let event = match event {
            HandlerEvent::Arrived(mut stream) => {
                if let Some(connections) = self.connections.get_mut(&peer) {
                    // Move this connection to the end, where `open` picks it.
                    connections.sort_by_key(|other| *other == connection);
                }
                stream._used = Some(Arc::clone(self.used.entry(peer).or_default()));
                StreamEvent::Arrived { peer, stream }
            }
            HandlerEvent::Excess(stream) => StreamEvent::Excess { stream },
            HandlerEvent::Opened(id, mut stream) => {
                stream._used = Some(Arc::clone(self.used.entry(peer).or_default()));
                self.opening.remove(&id);
                StreamEvent::Opened { id, stream }
            }
            HandlerEvent::OpenFailed(id, error) => {
                self.opening.remove(&id);
                StreamEvent::OpenFailed { id, error }
            }
        };
        self.emit(event);
    }

    /// Returns the next queued action. No waker is needed, because the swarm polls again after
    /// every call into the behaviour.
    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.actions.pop_front().map_or(Poll::Pending, Poll::Ready)
    }
}
