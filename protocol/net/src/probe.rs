//! Tests each route to a node separately and reports the result, for `doctor`.

use std::io;
use std::net::{Ipv6Addr, UdpSocket};

use kreisnetz_address::{Destination, WebAddress};
use libp2p::core::Endpoint;
use libp2p::core::muxing::StreamMuxerBox;
use libp2p::core::transport::{Boxed, DialOpts, PortUse};
use libp2p::identity::Keypair;
use libp2p::{Multiaddr, PeerId, Transport};

use super::dial_failure::{DialFailure, transport_failure};
use super::dial_rules::DialRules;
use super::https::{TestRequest, Visit, Web, WebServers, visit};
use super::proxy::ProxyError;
use super::transport;

/// Tests whether addresses are reachable. It connects under a throwaway peer ID.
pub struct Probe {
    rules: DialRules,
    transport: Boxed<(PeerId, StreamMuxerBox)>,
    web: Web,
}

impl std::fmt::Debug for Probe {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("Probe")
            .field("rules", &self.rules)
            .finish_non_exhaustive()
    }
}

impl Probe {
    /// Creates a probe that follows the node's dial rules. Must be called within a tokio runtime.
    pub fn new(rules: DialRules) -> io::Result<Self> {
        let mut seed = [0; 32];
        getrandom::fill(&mut seed).map_err(io::Error::other)?;
        let key = Keypair::ed25519_from_bytes(seed).map_err(io::Error::other)?;
        let transport = transport::build(&key, &rules, WebServers::default());
        Ok(Self {
            transport: transport.map_err(io::Error::other)?,
            web: Web::new(rules.clone()),
            rules,
        })
    }

    /// Returns the routes to `address`: direct and, if possible, through the proxy.
    pub fn routes(&self, address: &Multiaddr) -> Vec<Multiaddr> {
        self.rules.routes(address).collect()
    }

    /// Dials one route and returns the ID of the peer that responded.
    pub fn dial(
        &mut self,
        route: &Multiaddr,
    ) -> impl Future<Output = Result<PeerId, DialFailure>> + use<> {
        let options = DialOpts {
            role: Endpoint::Dialer,
            port_use: PortUse::New,
        };
        let dial = self.transport.dial(route.clone(), options);
        let lacks_route = lacks_ipv6_route(route);

        async move {
            let dialled = match dial {
                Ok(dial) => dial.await.map_err(|error| DialFailure::from(&error)),
                Err(error) => Err(transport_failure(&error)),
            };
            match dialled {
                Ok((peer, _)) => Ok(peer),
                Err(failure) if lacks_route && failure != DialFailure::NotAllowed => {
                    Err(DialFailure::NoIpv6)
                }
                Err(failure) => Err(failure),
            }
        }
    }

    /// Tests whether the proxy opens a tunnel to `address`. Returns `None` if no proxy applies.
    pub async fn test_proxy(&self, address: &Multiaddr) -> Option<Result<(), ProxyError>> {
        let (host, port) = match Destination::of(address).ok()? {
            Destination::Socket(socket) | Destination::Http(socket) => {
                (socket.ip().to_string(), socket.port())
            }
            Destination::Web(host) | Destination::Host(host) | Destination::ProxiedHost(host) => {
                (host.name, host.port)
            }
        };

        let proxy = self.rules.proxy();
        if !proxy.is_for(&host, port) {
            return None;
        }
        let Err(error) = proxy.tunnel(&host, port).await else {
            return Some(Ok(()));
        };
        let error = error.downcast().unwrap_or_else(ProxyError::Unreachable);
        Some(Err(error))
    }

    /// Sends a test request to a web address.
    ///
    /// # Errors
    ///
    /// An OS error, or a wrapped [`HttpsError`](super::https::HttpsError) or [`ProxyError`].
    pub fn visit(
        &self,
        address: &Multiaddr,
        test: TestRequest,
    ) -> impl Future<Output = io::Result<Visit>> + use<> {
        let web = self.web.clone();
        let address = WebAddress::of(address).ok_or(io::ErrorKind::InvalidInput);
        async move { visit(&web, &address?, test).await }
    }
}

/// Whether `address` is an IPv6 address to which this machine has no route. Connecting a UDP socket
/// asks the kernel for the route and sends nothing.
fn lacks_ipv6_route(address: &Multiaddr) -> bool {
    let Ok(Destination::Socket(socket)) = Destination::of(address) else {
        return false;
    };
    let connect = || UdpSocket::bind((Ipv6Addr::UNSPECIFIED, 0))?.connect(socket);
    socket.is_ipv6() && connect().is_err()
}
