//! Everything libp2p does for us, composed; the order of the fields is the order in which they are
//! asked.
//!
//! First who may come at all, then what is spoken: identify, ping, gossip and our own streams.

use std::collections::BTreeSet;
use std::sync::Arc;

use libp2p::gossipsub::{self, MessageAcceptance, MessageId, PublishError};
use libp2p::identity::PublicKey;
use libp2p::swarm::NetworkBehaviour;
use libp2p::{PeerId, identify, ping};

use super::agent::AGENT;
use super::clock::Clock;
use super::connection_limits::{ConnectionLimits, NewlyRefused};
use super::dial_rules::DialRules;
use super::gossip::{self, GossipError, Topic};
use super::limits::{CONNECTIONS_IN_MAX, CONNECTIONS_OUT_MAX, IDENTIFY_EVERY};
use super::metered_gossip::MeteredGossip;
use super::pings::Pings;
use super::reputation::{Sentence, Standing};
use super::streams::{Dialect, Spoken, StreamEvent, Streams};
use super::traffic::Traffic;

/// The protocol family in identify.
const PROTOCOL_FAMILY: &str = "/kreisnetz/1";

/// What the behaviours are made from.
#[derive(Debug)]
pub struct BehaviourSettings<'a> {
    /// Our public transport key.
    pub key: PublicKey,
    /// Gossip topic of the network.
    pub topic: &'a Topic,
    /// Addresses exempt from the cap per IP.
    pub rules: DialRules,
    /// Inbound connections at once; more than [`CONNECTIONS_IN_MAX`] counts as that.
    pub connections_in: u32,
    /// Outbound connections at once; more than [`CONNECTIONS_OUT_MAX`] counts as that.
    pub connections_out: u32,
    /// Memory of the process in bytes above which no further connection is taken.
    pub memory_bytes_max: usize,
    /// What is remembered of peers.
    pub standing: Standing,
}

/// The composed behaviour.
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

/// What the behaviours report.
#[derive(Debug)]
pub enum Event {
    /// A peer has just been refused for its conduct.
    Refused(NewlyRefused),
    /// A message, a subscription.
    Gossip(Box<gossipsub::Event>),
    /// Something happened to a stream of catalogs.
    Stream(StreamEvent),
    /// Something happened to a stream of files.
    Files(StreamEvent),
    /// A peer said what it is; its version is shown, and nothing is believed.
    Identify(Box<identify::Event>),
    /// A round trip, or a failed one.
    Ping(ping::Event),
}

/// What became of an announcement; none of it is worth a second try, reconcile repairs.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Announced {
    /// It is on its way to at least one peer.
    Sent,
    /// It was announced before, by us or by another.
    Known,
    /// Nobody is there to hear it.
    Unheard,
    /// It is no message that gossip would take.
    Unfit,
}

impl Behaviour {
    /// Composes the behaviours.
    ///
    /// # Errors
    ///
    /// When gossipsub refuses its settings.
    pub fn new(settings: BehaviourSettings<'_>) -> Result<Self, GossipError> {
        let monotonic = Clock::monotonic();
        let traffic = Traffic::default();
        Ok(Self {
            limits: ConnectionLimits::new(
                settings.connections_in.min(CONNECTIONS_IN_MAX) as usize,
                settings.connections_out.min(CONNECTIONS_OUT_MAX) as usize,
                settings.memory_bytes_max,
                settings.rules.clone(),
                settings.standing,
                monotonic.clone(),
            ),
            identify: identify::Behaviour::new(
                identify::Config::new(PROTOCOL_FAMILY.to_owned(), settings.key)
                    .with_agent_version(AGENT.to_owned())
                    .with_hide_listen_addrs(true)
                    .with_cache_size(0)
                    .with_interval(IDENTIFY_EVERY),
            ),
            ping: Pings::new(),
            gossip: MeteredGossip::new(gossip::build(settings.topic)?, settings.rules, monotonic),
            streams: Streams::new(Dialect::Sync, traffic.clone()),
            files: Streams::new(Dialect::Files, traffic),
        })
    }

    /// Takes the transport keys that admitted publishers name in their catalogs.
    pub fn set_members(&mut self, members: BTreeSet<PeerId>) {
        let members = Arc::new(members);
        self.gossip.set_members(Arc::clone(&members));
        self.limits.set_members(members);
    }

    /// Takes points from a peer; gossip scores it accordingly, and too few disconnect it.
    pub fn penalise(&mut self, peer: PeerId, points: u32) -> Sentence {
        let sentence = self.limits.penalise(peer, points);
        self.score(&peer);
        sentence
    }

    /// Passes faded points on to gossip; to be called about once a minute.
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

    /// Forgets what is held against a peer.
    pub fn pardon(&mut self, peer: &PeerId) {
        self.limits.standing.pardon(peer);
        self.score(peer);
    }

    /// Publishes on a topic.
    pub fn announce(&mut self, topic: &gossipsub::IdentTopic, message: Vec<u8>) -> Announced {
        let bytes = message.len();
        match self.gossip.gossip_mut().publish(topic.hash(), message) {
            Ok(_) => {
                self.traffic().gossip_out(bytes);
                Announced::Sent
            }
            Err(PublishError::Duplicate) => Announced::Known,
            Err(PublishError::NoPeersSubscribedToTopic | PublishError::AllQueuesFull(_)) => {
                Announced::Unheard
            }
            Err(_) => Announced::Unfit,
        }
    }

    /// Passes the engine's verdict on a gossiped message on. Returns whether gossip still knew the
    /// message; after about 5 s it forwards nothing any more.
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

    /// Returns the counters of what streams and gossip carried.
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

impl From<NewlyRefused> for Event {
    fn from(event: NewlyRefused) -> Self {
        Self::Refused(event)
    }
}

impl From<gossipsub::Event> for Event {
    fn from(event: gossipsub::Event) -> Self {
        Self::Gossip(Box::new(event))
    }
}

impl From<Spoken> for Event {
    fn from(Spoken { dialect, event }: Spoken) -> Self {
        match dialect {
            Dialect::Sync => Self::Stream(event),
            Dialect::Files => Self::Files(event),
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
