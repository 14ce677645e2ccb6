//! Builds the swarm and opens its listeners.

use std::net::SocketAddr;
use std::num::{NonZeroU8, NonZeroUsize};

use ipnet::IpNet;
use kreisnetz_address::{ADDRESSES_PER_DIAL_MAX, Refusal};
use kreisnetz_identity::{NetworkId, SecretKey};
use libp2p::core::upgrade::Version;
use libp2p::identity::Keypair;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::dial_opts::{DialOpts, PeerCondition};
use libp2p::swarm::{Config, ConnectionId};
use libp2p::{Multiaddr, PeerId, Swarm};

use super::behaviour::{Behaviour, BehaviourSettings};
use super::dial_rules::DialRules;
use super::gossip::{self, GossipError, Topic};
use super::https::WebServers;
use super::limits::{
    CONNECTIONS_IN_MAX, CONNECTIONS_OUT_MAX, EVENT_BUFFER, IDLE_CONNECTION, MEMORY_BYTES_MAX,
    NEGOTIATING_STREAMS_MAX, NOTIFY_BUFFER,
};
use super::listening::{self, ListenError};
use super::proxy::Proxy;
use super::reputation::Reputation;
use super::transport::{self, TransportError};

/// Dial concurrency factor that makes libp2p try all of a peer's addresses at once. Our transport
/// then delays the dials to less preferred addresses.
const ALL_AT_ONCE: NonZeroU8 = NonZeroU8::MAX;

/// Network settings, already validated by the configuration layer.
#[derive(Debug)]
pub struct NetworkSettings {
    pub transport_key: SecretKey,
    /// Addresses to listen on; ignored when `inbound` is false.
    pub listen: Vec<Multiaddr>,
    /// Our external addresses, as configured by the operator.
    pub external: Vec<Multiaddr>,
    /// The proxy for outbound connections.
    pub proxy: Proxy,
    /// Settings for accepting connections through the county's web server, if enabled.
    pub https: Option<HttpsSettings>,
    /// Non-public ranges that may be dialled. They are also exempt from per-IP limits.
    pub private_ranges: Vec<IpNet>,
    /// Whether others may connect to us.
    pub inbound: bool,
    /// Maximum number of inbound connections.
    pub connections_in: u32,
    /// Maximum number of outbound connections.
    pub connections_out: u32,
    /// Guests are refused while the process uses more memory than this.
    pub memory_bytes_max: usize,
    /// Whether the node stays to hear of changes by gossip. The node of a command syncs once instead.
    pub awaits_gossip: bool,
    pub topic: Topic,
}

impl NetworkSettings {
    /// Returns the settings of a node that only dials public addresses, without a proxy.
    pub fn new(transport_key: SecretKey, network: NetworkId) -> Self {
        Self {
            transport_key,
            listen: Vec::new(),
            external: Vec::new(),
            proxy: Proxy::none(),
            https: None,
            private_ranges: Vec::new(),
            inbound: false,
            connections_in: CONNECTIONS_IN_MAX,
            connections_out: CONNECTIONS_OUT_MAX,
            memory_bytes_max: MEMORY_BYTES_MAX,
            awaits_gossip: true,
            topic: gossip::topic(&network),
        }
    }
}

/// Settings for the listener to which the county's web server forwards requests.
#[derive(Clone, Debug)]
pub struct HttpsSettings {
    pub listen: SocketAddr,
    /// The web servers trusted to report client addresses.
    pub servers: WebServers,
}

#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The transport key is not a valid Ed25519 secret key.
    #[error("the transport key is not usable: {0}")]
    Key(#[from] libp2p::identity::DecodingError),
    /// Generating the TLS certificate failed.
    #[error(transparent)]
    Transport(#[from] TransportError),
    #[error(transparent)]
    Gossip(#[from] GossipError),
    #[error(transparent)]
    Listen(#[from] ListenError),
}

/// Error starting a dial.
#[derive(Debug, thiserror::Error)]
pub enum DialRefused {
    /// The dial rules forbid all of the addresses.
    #[error("no address may be dialled: {0}")]
    Addresses(Refusal),
    #[error("no address")]
    NoAddress,
    /// libp2p refused the dial: the peer is already connected or banned, or a limit was reached.
    #[error("not dialled: {}", with_cause(.0))]
    Swarm(#[from] libp2p::swarm::DialError),
}

fn with_cause(error: &libp2p::swarm::DialError) -> String {
    match error {
        libp2p::swarm::DialError::Denied { cause } => cause.to_string(),
        error => error.to_string(),
    }
}

/// Builds a swarm and, if inbound connections are enabled, opens its listeners.
///
/// Must be called within a tokio runtime.
///
/// # Errors
///
/// See [`StartError`]. A busy port yields [`StartError::Listen`] and leaves no socket open.
pub fn build(
    settings: &NetworkSettings,
    standing: Reputation,
) -> Result<Swarm<Behaviour>, StartError> {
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

    if settings.inbound {
        let https = settings
            .https
            .iter()
            .map(|https| http_address(https.listen));
        let addresses: Vec<Multiaddr> = settings.listen.iter().cloned().chain(https).collect();
        listening::listen(&mut swarm, &addresses)?;
    }
    for address in &settings.external {
        swarm.add_external_address(address.clone());
    }
    Ok(swarm)
}

pub fn dial_rules(settings: &NetworkSettings) -> DialRules {
    DialRules::new(&settings.private_ranges, &settings.external).with_proxy(settings.proxy.clone())
}

/// Starts dialling a peer, and returns the ID of the new connection.
pub fn dial(
    swarm: &mut Swarm<Behaviour>,
    rules: &DialRules,
    peer: PeerId,
    addresses: &[Multiaddr],
) -> Result<ConnectionId, DialRefused> {
    let allowed = allowed_addresses(rules, addresses)?;
    let mut routes: Vec<Multiaddr> = Vec::new();
    for route in allowed.iter().flat_map(|address| rules.routes(address)) {
        if !routes.contains(&route) {
            routes.push(route);
        }
    }

    // Dial from a new port. If we dialled from the listening port, TIME-WAIT would block redialling
    // a peer after a restart. Only hole punching needs the listening port, and we do not support
    // hole punching.
    let options = DialOpts::peer_id(peer)
        .condition(PeerCondition::DisconnectedAndNotDialing)
        .addresses(routes)
        .override_dial_concurrency_factor(ALL_AT_ONCE)
        .allocate_new_port()
        .build();
    let connection = options.connection_id();
    swarm.dial(options).map_err(DialRefused::Swarm)?;
    Ok(connection)
}

/// Returns the first few addresses that `rules` allow. Fails if there is none.
fn allowed_addresses(
    rules: &DialRules,
    addresses: &[Multiaddr],
) -> Result<Vec<Multiaddr>, DialRefused> {
    let mut refusal = None;
    let mut allowed = Vec::new();
    for address in addresses {
        match rules.check(address) {
            Ok(()) if allowed.len() < ADDRESSES_PER_DIAL_MAX => allowed.push(address.clone()),
            Ok(()) => break,
            Err(reason) => refusal = Some(reason),
        }
    }
    if allowed.is_empty() {
        return Err(refusal.map_or(DialRefused::NoAddress, DialRefused::Addresses));
    }
    Ok(allowed)
}

fn http_address(socket: SocketAddr) -> Multiaddr {
    Multiaddr::from(socket.ip())
        .with(Protocol::Tcp(socket.port()))
        .with(Protocol::Http)
}

fn config() -> Config {
    Config::with_tokio_executor()
        // Send the first request together with the protocol's name, which saves a round trip. A peer's
        // refusal of the protocol then shows as an error of the first read.
        .with_substream_upgrade_protocol_override(Version::V1Lazy)
        .with_notify_handler_buffer_size(
            NonZeroUsize::new(NOTIFY_BUFFER).unwrap_or(NonZeroUsize::MIN),
        )
        .with_per_connection_event_buffer_size(EVENT_BUFFER)
        .with_max_negotiating_inbound_streams(NEGOTIATING_STREAMS_MAX)
        .with_idle_connection_timeout(IDLE_CONNECTION)
}
