//! Handles swarm and stream events.

use kreisnetz_protocol::{Failure, Input, RequestId, StreamToken, compression};
use libp2p::core::ConnectedPoint;
use libp2p::gossipsub::{self, MessageId};
use libp2p::swarm::{ConnectionId, DialError, SwarmEvent};
use libp2p::{PeerId, identify, ping};
use tokio::time::Instant;

use super::Driver;
use crate::behaviour::Event;
use crate::dial_failure::DialOutcome;
use crate::exchange::{self, FrameSink, TaskEvent};
use crate::handle::NetworkEvent;
use crate::ip_block::IpBlock;
use crate::limits::NEGOTIATION_MAX;
use crate::pings::is_refusal;
use crate::streams::{OpenId, StreamEvent, SyncStream, refuse};
use crate::translate::{self, Direction};

impl Driver {
    pub(super) fn swarm_event(&mut self, event: SwarmEvent<Event>) {
        match event {
            SwarmEvent::ConnectionEstablished {
                peer_id,
                connection_id,
                endpoint,
                num_established,
                ..
            } => {
                self.dials.remove(&connection_id);
                self.established(peer_id, connection_id, &endpoint);
                if num_established.get() == 1 {
                    self.connected(peer_id, &endpoint);
                } else if endpoint.is_dialer() {
                    // After a simultaneous dial, each side may have seen its inbound connection
                    // first. Both would then wait for a greeting, and neither would ever close it.
                    let address = endpoint.get_remote_address();
                    self.dialler
                        .connected(self.clocks.waiting.now(), peer_id, Some(address));
                    self.refresh_anchors();
                    self.feed(Input::Connected {
                        peer: peer_id,
                        outbound: true,
                    });
                }
            }
            SwarmEvent::ConnectionClosed {
                peer_id,
                connection_id,
                num_established,
                ..
            } => {
                self.connections.closed(peer_id, connection_id);
                if num_established == 0 {
                    self.disconnected(peer_id);
                }
            }
            SwarmEvent::OutgoingConnectionError {
                connection_id,
                error,
                ..
            } => self.dial_error(connection_id, &error),
            SwarmEvent::NewListenAddr { address, .. } => tracing::info!(%address, "listening"),
            SwarmEvent::ListenerError { error, .. } => tracing::warn!(%error, "listening"),
            SwarmEvent::Behaviour(Event::Gossip(event)) => self.gossip_event(*event),
            SwarmEvent::Behaviour(Event::Stream(event)) => self.stream_event(event),
            SwarmEvent::Behaviour(Event::Files(event)) => self.files_event(event),
            SwarmEvent::Behaviour(Event::Identify(event)) => {
                if let identify::Event::Received { peer_id, info, .. } = *event {
                    self.peers.identified(peer_id, &info.agent_version);
                }
            }
            SwarmEvent::Behaviour(Event::Ping(event)) => self.pinged(event),
            SwarmEvent::Behaviour(Event::Refused(refused)) => {
                self.swarm.behaviour().traffic().banned();
                self.emit(NetworkEvent::PeerRefused {
                    peer: refused.peer,
                    until: refused.until,
                });
            }
            _ => {}
        }
    }

    fn established(&mut self, peer: PeerId, connection: ConnectionId, endpoint: &ConnectedPoint) {
        let now = self.clocks.waiting.now();
        let is_inbound = endpoint.is_listener();
        for dead in self
            .connections
            .established(now, peer, connection, is_inbound)
        {
            self.swarm.close_connection(dead);
        }
    }

    fn connected(&mut self, peer: PeerId, endpoint: &ConnectedPoint) {
        let direction = translate::direction(endpoint);
        let address = endpoint.get_remote_address();
        let outbound = (direction == Direction::Outbound).then_some(address);

        self.dialler
            .connected(self.clocks.waiting.now(), peer, outbound);
        self.refresh_anchors();
        self.peers
            .connected(peer, direction, address.clone(), self.clocks.timestamp());
        self.emit(NetworkEvent::Connected { peer, direction });

        self.feed(Input::Located {
            peer,
            block: IpBlock::of(address).number(),
        });
        self.feed(Input::Connected {
            peer,
            outbound: outbound.is_some(),
        });
    }

    fn disconnected(&mut self, peer: PeerId) {
        let entropy = (self.entropy)();
        self.dialler
            .disconnected(self.clocks.waiting.now(), peer, entropy);
        self.peers.disconnected(&peer, self.clocks.waiting.now());
        self.emit(NetworkEvent::Disconnected { peer });
        self.feed(Input::Disconnected { peer });
    }

    /// Handles a failed dial.
    ///
    /// Looks up the dialled peer by `connection`, because the peer ID in libp2p's event may be that
    /// of a different peer that answered.
    fn dial_error(&mut self, connection: ConnectionId, error: &DialError) {
        let Some(peer) = self.dials.remove(&connection) else {
            return;
        };
        tracing::debug!(%peer, %error, "dial failed");
        self.dial_ended(peer, DialOutcome::from(error));
    }

    /// Records the round-trip time, or closes the connection if the peer has stopped answering.
    fn pinged(
        &mut self,
        ping::Event {
            peer,
            connection,
            result,
        }: ping::Event,
    ) {
        match result {
            Ok(round_trip) => self.peers.pinged(peer, round_trip),
            Err(error) if is_refusal(&error) => {}
            Err(error) => {
                tracing::debug!(%peer, %error, "ping failed; closing the connection");
                self.swarm.close_connection(connection);
            }
        }
    }

    fn gossip_event(&mut self, event: gossipsub::Event) {
        match event {
            gossipsub::Event::Message {
                propagation_source,
                message_id,
                message,
            } => self.gossiped(propagation_source, message_id, message.data),
            // Gossip begins two round trips after the first greeting. A change in between is in neither.
            // A peer answers only so many greetings, which commands in a row would use up.
            gossipsub::Event::Subscribed { peer_id, .. }
                if self.awaits_gossip && self.peers.is_dialled(&peer_id) =>
            {
                self.feed(Input::ReconcileNow { peer: peer_id });
            }
            _ => {}
        }
    }

    fn gossiped(&mut self, peer: PeerId, message: MessageId, bytes: Vec<u8>) {
        self.swarm.behaviour().traffic().gossip_in(bytes.len());
        let token = self.number();
        self.validating.insert(token, message);
        self.feed(Input::Gossip { peer, token, bytes });
    }

    fn stream_event(&mut self, event: StreamEvent) {
        match event {
            StreamEvent::Arrived { peer, stream } => {
                let events = self.task_sender.clone();
                self.tasks
                    .spawn(exchange::read_request(stream, peer, events));
            }
            StreamEvent::Excess { stream } => {
                self.tasks.spawn(async move {
                    let _ = refuse(stream, &Self::busy(), Instant::now() + NEGOTIATION_MAX).await;
                });
            }
            StreamEvent::Opened { id, stream } => self.opened(id, stream),
            StreamEvent::OpenFailed { id, error } => {
                if let Some(reply) = self.opening_direct.remove(&id) {
                    let _ = reply.send(Err(error));
                } else if let Some((request, _)) = self.opening.remove(&id) {
                    self.request_failed(request, translate::open_failure(&error));
                }
            }
        }
    }

    /// Hands a newly opened stream to its waiting request.
    fn opened(&mut self, id: OpenId, stream: SyncStream) {
        if let Some(reply) = self.opening_direct.remove(&id) {
            let _ = reply.send(Ok(stream));
        } else if let Some((request, bytes)) = self.opening.remove(&id) {
            let events = self.task_sender.clone();
            let task = self
                .tasks
                .spawn(exchange::send_request(stream, request, bytes, events));
            self.in_flight.insert(request, task);
        }
    }

    pub(super) fn task_event(&mut self, event: TaskEvent) {
        match event {
            TaskEvent::Received { request, frame } => self.received(request, frame),
            TaskEvent::Failed { request, failure } => self.ended(request, failure),
            TaskEvent::Requested {
                peer,
                request,
                stream,
            } => self.requested(peer, request, stream),
            TaskEvent::Offended { peer, offence } => self.offended(peer, offence),
            TaskEvent::InvalidRequest { peer, error } => {
                tracing::debug!(%peer, %error, "failed to read request");
                if let Some(offence) = translate::request_offence(&error) {
                    self.offended(peer, offence);
                }
            }
        }
    }

    /// Passes a response frame to the replication engine, unless the request was cancelled.
    fn received(&mut self, request: RequestId, frame: Vec<u8>) {
        if self.in_flight.contains_key(&request) {
            self.feed(Input::Received { request, frame });
        }
    }

    fn ended(&mut self, request: RequestId, failure: Failure) {
        if self.in_flight.contains_key(&request) {
            self.request_failed(request, failure);
        }
    }

    /// Passes a peer's request to the engine, which always responds promptly.
    fn requested(&mut self, peer: PeerId, request: Vec<u8>, stream: SyncStream) {
        let token = StreamToken(self.number());
        self.swarm.behaviour_mut().limits.active(&peer);
        let encoder = compression::is_asked(&request).then(|| self.compressors.encoder());
        let sink = FrameSink::new(stream, encoder);
        self.waiting.insert(token, (peer, sink));
        self.feed(Input::Requested {
            peer,
            stream: token,
            request,
        });
    }
}
