//! The forms of multiaddress at which a node can be reached.

use std::net::{IpAddr, SocketAddr};

use multiaddr::{Multiaddr, Protocol};

use crate::web_address::{PORT_HTTPS, WebAddress};

/// Lowest port that may be dialled, apart from 443. This prevents scans of system services. Port
/// 443 is exempt because many firewalls allow nothing else.
pub const PORT_MIN: u16 = 1024;

/// The reason an address may not be dialled.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum Refusal {
    /// The address starts with neither an IP nor a valid host name.
    #[error("expected an IP or a host name, such as /dns/kreisnetz.landkreis-x.de/tcp/4480")]
    NoHost,
    /// Relay circuits are not supported.
    #[error("circuits are not dialled")]
    Circuit,
    #[error("not TCP")]
    Transport,
    #[error("port {0} is neither 443 nor 1024 and above")]
    Port(u16),
    /// The IP is not public, and no configured private range contains it.
    #[error("{0} is not public and in no private range")]
    NotPublic(IpAddr),
    #[error("the address is our own")]
    Ourselves,
    /// The address requires a proxy, but none is configured.
    #[error("no proxy applies to this address")]
    NoProxy,
}

/// A parsed multiaddress.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Destination {
    /// `/ip4/…/tcp/…`: a direct connection.
    Socket(SocketAddr),
    /// `/ip4/…/tcp/…/http`: a socket that is dialled through the proxy, or a listener behind a web
    /// server. Such addresses are never advertised to peers.
    Http(SocketAddr),
    /// `/dns/…/tcp/443/https`: a node behind a web server.
    Web(WebAddress),
    /// `/dns/…/tcp/…`: a direct connection to a named host.
    Host(WebAddress),
    /// `/dns/…/tcp/…/http`: the same through the proxy. Never advertised to peers.
    ProxiedHost(WebAddress),
}

impl Destination {
    /// Parses an address, with or without a trailing peer ID.
    pub fn of(address: &Multiaddr) -> Result<Self, Refusal> {
        if let Some(web) = WebAddress::of(address) {
            return Ok(Self::Web(web));
        }
        if let Some(host) = WebAddress::followed_by(address, None) {
            return Ok(Self::Host(host));
        }
        if let Some(host) = WebAddress::followed_by(address, Some(Protocol::Http)) {
            return Ok(Self::ProxiedHost(host));
        }
        match address.iter().nth(2) {
            Some(Protocol::Http) => {
                let socket = address.iter().filter(|part| *part != Protocol::Http);
                socket_of(&socket.collect()).map(Self::Http)
            }
            _ => socket_of(address).map(Self::Socket),
        }
    }
}

/// Refuses the ports of system services; see [`PORT_MIN`].
pub fn check_port(port: u16) -> Result<(), Refusal> {
    if port != PORT_HTTPS && port < PORT_MIN {
        return Err(Refusal::Port(port));
    }
    Ok(())
}

/// Whether `address` has a host name that may refer to the intranet.
pub fn is_local(address: &Multiaddr) -> bool {
    match Destination::of(address) {
        Ok(Destination::Web(web)) => !web.is_public(),
        Ok(Destination::Host(host) | Destination::ProxiedHost(host)) => !host.has_public_name(),
        _ => false,
    }
}

/// Formats an address for display, as `host:port` or as a URL.
pub fn display_address(address: &Multiaddr) -> String {
    match Destination::of(address) {
        Ok(Destination::Socket(socket) | Destination::Http(socket)) => socket.to_string(),
        Ok(Destination::Web(web)) if web.port == PORT_HTTPS => format!("https://{}", web.name),
        Ok(Destination::Web(web)) => format!("https://{web}"),
        Ok(Destination::Host(host) | Destination::ProxiedHost(host)) => host.to_string(),
        Err(_) => address.to_string(),
    }
}

/// Parses an address of the form `/ip{4,6}/…/tcp/N[/p2p/ID]`.
pub fn socket_of(address: &Multiaddr) -> Result<SocketAddr, Refusal> {
    if address.iter().any(|part| part == Protocol::P2pCircuit) {
        return Err(Refusal::Circuit);
    }

    let mut parts = address.iter();
    let ip = match parts.next() {
        Some(Protocol::Ip4(ip)) => IpAddr::V4(ip),
        Some(Protocol::Ip6(ip)) => IpAddr::V6(ip),
        _ => return Err(Refusal::NoHost),
    };
    let Some(Protocol::Tcp(port)) = parts.next() else {
        return Err(Refusal::Transport);
    };
    match (parts.next(), parts.next()) {
        (None | Some(Protocol::P2p(_)), None) => Ok(SocketAddr::new(ip, port)),
        _ => Err(Refusal::Transport),
    }
}

/// Returns the leading IP of a multiaddress, converting IPv4-mapped addresses to IPv4.
pub fn ip_of(address: &Multiaddr) -> Option<IpAddr> {
    match address.iter().next() {
        Some(Protocol::Ip4(ip)) => Some(ip.into()),
        Some(Protocol::Ip6(ip)) => Some(IpAddr::V6(ip).to_canonical()),
        _ => None,
    }
}
