//! Builds the swarm: key, transports, behaviours, and the listening sockets before anything else
//! happens.

use std::net::SocketAddr;
use std::num::{NonZeroU8, NonZeroUsize};

use ipnet::IpNet;
use kreisnetz_identity::SecretKey;
use libp2p::identity::Keypair;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::dial_opts::{DialOpts, PeerCondition};
use libp2p::swarm::{Config, ConnectionId};
use libp2p::{Multiaddr, PeerId, Swarm};

use super::behaviour::{Behaviour, BehaviourSettings};
use super::dial_rules::{DialRules, Refusal};
use super::gossip::{GossipError, Topic};
use super::https::WebServers;
use super::limits::{
    ADDRESSES_PER_DIAL_MAX, EVENT_BUFFER, IDLE_CONNECTION, NEGOTIATING_STREAMS_MAX, NOTIFY_BUFFER,
};
use super::listening::{self, ListenError, Listeners};
use super::proxy::Proxy;
use super::reputation::Standing;
use super::transport::{self, TransportError};

/// All addresses of a dial begin together; the transports let them take turns.
const ALL_AT_ONCE: NonZeroU8 = NonZeroU8::MAX;

/// What the network layer needs to know; read from the configuration, checked there.
#[derive(Debug)]
pub struct NetworkSettings {
    /// The transport key.
    pub transport_key: SecretKey,
    /// Addresses to listen on; ignored when `inbound` is false.
    pub listen: Vec<Multiaddr>,
    /// Addresses that others dial, as the operator states them.
    pub external: Vec<Multiaddr>,
    /// The way out of the county's network.
    pub proxy: Proxy,
    /// The listener behind the county's web server, where there is one.
    pub https: Option<HttpsSettings>,
    /// Ranges that may be dialled besides public addresses, and that no cap per IP applies to.
    pub private_ranges: Vec<IpNet>,
    /// Whether others may connect to us.
    pub inbound: bool,
    /// Inbound connections at once.
    pub connections_in: u32,
    /// Outbound connections at once.
    pub connections_out: u32,
    /// Memory of the process in bytes above which no further connection is taken.
    pub memory_bytes_max: usize,
    /// Gossip topic of the network.
    pub topic: Topic,
}

/// The listener behind the county's web server.
#[derive(Clone, Debug)]
pub struct HttpsSettings {
    /// Where it listens.
    pub listen: SocketAddr,
    /// Whose word on who is behind them counts.
    pub servers: WebServers,
}

/// Why the network did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The transport key is no Ed25519 secret.
    #[error("the transport key is not usable: {0}")]
    Key(#[from] libp2p::identity::DecodingError),
    /// No certificate could be made.
    #[error(transparent)]
    Transport(#[from] TransportError),
    /// gossipsub refused its settings.
    #[error(transparent)]
    Gossip(#[from] GossipError),
    /// An address could not be listened on.
    #[error(transparent)]
    Listen(#[from] ListenError),
}

/// Why a dial did not begin.
#[derive(Debug, thiserror::Error)]
pub enum DialRefused {
    /// None of the addresses may be dialled; the last reason.
    #[error("no address may be dialled: {0}")]
    Addresses(Refusal),
    /// No address was given.
    #[error("no address")]
    NoAddress,
    /// libp2p refused: connected already, refused peer, limits.
    #[error("not dialled: {}", with_cause(.0))]
    Swarm(#[from] libp2p::swarm::DialError),
}

/// A refusal by one of our own limits says no more than "Dial error"; its cause says which.
fn with_cause(error: &libp2p::swarm::DialError) -> String {
    match error {
        libp2p::swarm::DialError::Denied { cause } => cause.to_string(),
        error => error.to_string(),
    }
}

/// Builds a swarm that listens already, when it is to listen.
///
/// Must be called inside a tokio runtime.
///
/// # Errors
///
/// See [`StartError`]; a busy port is [`StartError::Listen`], and then no socket stays open.
pub fn build(
    settings: &NetworkSettings,
    standing: Standing,
) -> Result<(Swarm<Behaviour>, Listeners), StartError> {
    let key = Keypair::ed25519_from_bytes(settings.transport_key.seed().as_mut_slice())?;
    let rules = dial_rules(settings);
    let behaviour = Behaviour::new(BehaviourSettings {
        key: key.public(),
        topic: &settings.topic,
        rules: rules.clone(),
        connections_in: settings.connections_in,
        connections_out: settings.connections_out,
        memory_bytes_max: settings.memory_bytes_max,
        standing,
    })?;
    let servers = settings.https.as_ref().map(|https| https.servers.clone());
    let transport = transport::build(&key, &rules, servers.unwrap_or_default())?;
    let peer = PeerId::from(key.public());
    let mut swarm = Swarm::new(transport, behaviour, peer, config());
    let listeners = if settings.inbound {
        let https = settings
            .https
            .iter()
            .map(|https| http_address(https.listen));
        let addresses: Vec<Multiaddr> = settings.listen.iter().cloned().chain(https).collect();
        listening::listen(&mut swarm, &addresses)?
    } else {
        Listeners::default()
    };
    for address in &settings.external {
        swarm.add_external_address(address.clone());
    }
    Ok((swarm, listeners))
}

/// Returns the rules for dialling that follow from the settings.
pub fn dial_rules(settings: &NetworkSettings) -> DialRules {
    DialRules::new(&settings.private_ranges, &settings.external).with_proxy(settings.proxy.clone())
}

/// Begins to dial a peer that is neither connected nor being dialled, at up to eight of the
/// addresses that may be dialled. The transports judge them once more. Returns the id by which the
/// swarm tells of the dial.
///
/// # Errors
///
/// See [`DialRefused`].
pub fn dial(
    swarm: &mut Swarm<Behaviour>,
    rules: &DialRules,
    peer: PeerId,
    addresses: &[Multiaddr],
) -> Result<ConnectionId, DialRefused> {
    let mut refusal = None;
    let mut fit = Vec::new();
    for address in addresses {
        match rules.judge(address) {
            Ok(()) if fit.len() < ADDRESSES_PER_DIAL_MAX => fit.push(address.clone()),
            Ok(()) => break,
            Err(reason) => refusal = Some(reason),
        }
    }
    if fit.is_empty() {
        return Err(refusal.map_or(DialRefused::NoAddress, DialRefused::Addresses));
    }
    let mut ways: Vec<Multiaddr> = Vec::new();
    for way in fit.iter().flat_map(|address| rules.ways(address)) {
        if !ways.contains(&way) {
            ways.push(way);
        }
    }
    // From the listening port, TCP could not dial a peer again until the last connection's
    // quarantine is over (TIME-WAIT), which is what a restart does. Hole punching, which would need
    // that port, is not built.
    let options = DialOpts::peer_id(peer)
        .condition(PeerCondition::DisconnectedAndNotDialing)
        .addresses(ways)
        .override_dial_concurrency_factor(ALL_AT_ONCE)
        .allocate_new_port()
        .build();
    let connection = options.connection_id();
    swarm.dial(options).map_err(DialRefused::Swarm)?;
    Ok(connection)
}

fn http_address(socket: SocketAddr) -> Multiaddr {
    Multiaddr::from(socket.ip())
        .with(Protocol::Tcp(socket.port()))
        .with(Protocol::Http)
}

fn config() -> Config {
    Config::with_tokio_executor()
        .with_notify_handler_buffer_size(
            NonZeroUsize::new(NOTIFY_BUFFER).unwrap_or(NonZeroUsize::MIN),
        )
        .with_per_connection_event_buffer_size(EVENT_BUFFER)
        .with_max_negotiating_inbound_streams(NEGOTIATING_STREAMS_MAX)
        .with_idle_connection_timeout(IDLE_CONNECTION)
}
