//! The composed libp2p behaviour.
//!
//! Behaviours are consulted in field order: connection limits first, then identify, ping, gossip
//! and our own streams.
#![expect(
    unreachable_code,
    reason = "the derived code converts an event that cannot occur"
)]

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_identity::PublisherId;
use libp2p::gossipsub::{self, MessageAcceptance, MessageId, PublishError};
use libp2p::identity::PublicKey;
use libp2p::swarm::NetworkBehaviour;
use libp2p::{PeerId, identify, ping};

use super::agent::AGENT;
use super::clock::Clock;
use super::connection_limits::{ConnectionLimits, NewlyBanned};
use super::dial_rules::DialRules;
use super::gossip::{self, GossipError, Topic};
use super::limits::IDENTIFY_EVERY;
use super::metered_gossip::MeteredGossip;
use super::pings::Pings;
use super::reputation::{Penalty, Reputation};
use super::streams::{ProtocolEvent, StreamEvent, StreamKind, Streams};
use super::traffic::Traffic;

/// The protocol version string sent in identify.
const PROTOCOL_VERSION: &str = "/kreisnetz/2";

#[derive(Debug)]
pub struct BehaviourSettings<'a> {
    /// Our public transport key.
    pub key: PublicKey,
    /// Gossip topic of the network.
    pub topic: &'a Topic,
    /// Determines which addresses are exempt from the per-IP limits.
    pub rules: DialRules,
    /// Maximum number of inbound connections.
    pub connections_in: u32,
    /// Maximum number of outbound connections.
    pub connections_out: u32,
    /// Guests are refused while the process uses more memory than this.
    pub memory_bytes_max: usize,
    /// The peers' penalty points and bans at startup.
    pub standing: Reputation,
}

#[derive(NetworkBehaviour)]
#[behaviour(to_swarm = "Event", prelude = "libp2p::swarm::derive_prelude")]
pub struct Behaviour {
    pub(super) limits: ConnectionLimits,
    identify: identify::Behaviour,
    ping: Pings,
    pub(super) gossip: MeteredGossip,
    pub(super) streams: Streams,
    pub(super) files: Streams,
}

#[derive(Debug)]
pub enum Event {
    /// A peer was just banned for misbehaviour.
    Refused(NewlyBanned),
    Gossip(Box<gossipsub::Event>),
    Stream(StreamEvent),
    Files(StreamEvent),
    /// A peer identified itself. The information is untrusted.
    Identify(Box<identify::Event>),
    Ping(ping::Event),
}

/// Outcome of publishing a gossip message.
///
/// There is no need to retry after a failure, because peers also compare their catalogs
/// periodically.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Announced {
    /// Queued for at least one peer.
    Sent,
    /// The message was already gossiped, by us or by another node.
    Known,
    /// No peer is subscribed, or all send queues are full.
    NoPeers,
    /// Gossipsub rejected the message.
    Rejected,
}

impl Behaviour {
    pub fn new(settings: BehaviourSettings<'_>) -> Result<Self, GossipError> {
        let monotonic = Clock::monotonic();
        let traffic = Traffic::default();
        Ok(Self {
            limits: ConnectionLimits::new(
                settings.connections_in as usize,
                settings.connections_out as usize,
                settings.memory_bytes_max,
                settings.rules.clone(),
                settings.standing,
                monotonic.clone(),
            ),
            identify: identify::Behaviour::new(
                identify::Config::new(PROTOCOL_VERSION.to_owned(), settings.key)
                    .with_agent_version(AGENT.to_owned())
                    .with_hide_listen_addrs(true)
                    .with_cache_size(0)
                    .with_interval(IDENTIFY_EVERY),
            ),
            ping: Pings::new(),
            gossip: MeteredGossip::new(gossip::build(settings.topic)?, settings.rules, monotonic),
            streams: Streams::new(StreamKind::Sync, traffic.clone()),
            files: Streams::new(StreamKind::Files, traffic),
        })
    }

    /// Sets the peer IDs of the nodes that belong to members.
    pub fn set_members(&mut self, members: BTreeMap<PeerId, PublisherId>) {
        let members = Arc::new(members);
        self.gossip.set_members(Arc::clone(&members));
        self.limits.set_members(members);
    }

    /// Lowers a peer's reputation by `points`, which may ban the peer.
    pub fn penalise(&mut self, peer: PeerId, points: u32) -> Penalty {
        let penalty = self.limits.penalise(peer, points);
        self.score(&peer);
        penalty
    }

    /// Updates gossip scores as penalties decay. Call about once a minute.
    pub fn refresh_scores(&mut self) {
        let peers: Vec<PeerId> = self
            .gossip
            .gossip()
            .all_peers()
            .map(|(peer, _)| *peer)
            .collect();
        for peer in peers {
            self.score(&peer);
        }
    }

    /// Clears a peer's penalties.
    pub fn pardon(&mut self, peer: &PeerId) {
        self.limits.standing.pardon(peer);
        self.score(peer);
    }

    pub fn announce(&mut self, topic: &gossipsub::IdentTopic, message: Vec<u8>) -> Announced {
        let bytes = message.len();
        match self.gossip.gossip_mut().publish(topic.hash(), message) {
            Ok(_) => {
                self.traffic().gossip_out(bytes);
                Announced::Sent
            }
            Err(PublishError::Duplicate) => Announced::Known,
            Err(PublishError::NoPeersSubscribedToTopic | PublishError::AllQueuesFull(_)) => {
                Announced::NoPeers
            }
            Err(_) => Announced::Rejected,
        }
    }

    /// Tells gossipsub whether a message is valid. Returns `false` if the message has expired.
    pub fn gossip_verdict(
        &mut self,
        message: &MessageId,
        carrier: &PeerId,
        verdict: MessageAcceptance,
    ) -> bool {
        self.gossip
            .gossip_mut()
            .report_message_validation_result(message, carrier, verdict)
    }

    /// Returns the traffic counters for streams and gossip.
    pub const fn traffic(&self) -> &Traffic {
        self.streams.traffic()
    }

    fn score(&mut self, peer: &PeerId) {
        let points = self.limits.points(peer);
        self.gossip.gossip_mut().set_application_score(peer, points);
    }
}

impl std::fmt::Debug for Behaviour {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Behaviour").finish_non_exhaustive()
    }
}

impl From<NewlyBanned> for Event {
    fn from(event: NewlyBanned) -> Self {
        Self::Refused(event)
    }
}

impl From<gossipsub::Event> for Event {
    fn from(event: gossipsub::Event) -> Self {
        Self::Gossip(Box::new(event))
    }
}

impl From<ProtocolEvent> for Event {
    fn from(ProtocolEvent { kind, event }: ProtocolEvent) -> Self {
        match kind {
            StreamKind::Sync => Self::Stream(event),
            StreamKind::Files => Self::Files(event),
        }
    }
}

impl From<identify::Event> for Event {
    fn from(event: identify::Event) -> Self {
        Self::Identify(Box::new(event))
    }
}

impl From<ping::Event> for Event {
    fn from(event: ping::Event) -> Self {
        Self::Ping(event)
    }
}
