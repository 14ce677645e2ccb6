//! Rules for which multiaddresses may be dialled. Enforced by `dial_filter`.
//!
//! A host name is resolved at each dial, and only IPs that pass the rules are dialled.

use std::collections::BTreeSet;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use ipnet::IpNet;
use kreisnetz_address::{Destination, Refusal, check_port, is_public, socket_of};
use libp2p::Multiaddr;
use libp2p::multiaddr::Protocol;

use super::proxy::Proxy;

/// The rules for which addresses may be dialled. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct DialRules {
    private_ranges: Arc<[IpNet]>,
    ourselves: Arc<BTreeSet<SocketAddr>>,
    proxy: Proxy,
    allows_any_ip: bool,
    allows_any_port: bool,
}

impl DialRules {
    /// Creates rules that allow `private_ranges` and refuse `own_addresses`. Own addresses without
    /// a literal IP and port are ignored.
    pub fn new(private_ranges: &[IpNet], own_addresses: &[Multiaddr]) -> Self {
        let ourselves = own_addresses
            .iter()
            .filter_map(|address| socket_of(address).ok())
            .collect();
        Self {
            private_ranges: private_ranges.into(),
            ourselves: Arc::new(ourselves),
            ..Self::default()
        }
    }

    /// Creates rules for a URL that the user has typed, which may name any host and port.
    pub(super) fn unrestricted() -> Self {
        Self {
            allows_any_ip: true,
            ..Self::public_web()
        }
    }

    /// Creates rules for the target of a redirect, which may be any port of a public host.
    pub(super) fn public_web() -> Self {
        Self {
            allows_any_port: true,
            ..Self::default()
        }
    }

    /// Sets the proxy for connections to the internet.
    pub fn with_proxy(self, proxy: Proxy) -> Self {
        Self { proxy, ..self }
    }

    /// Returns a copy of the rules that forbids all private addresses except `ip`. The copy allows
    /// `ip` only if the original rules do.
    pub(super) fn narrowed_to(&self, ip: Option<IpAddr>) -> Self {
        let allowed = ip.filter(|ip| self.is_private_range(*ip));
        Self {
            private_ranges: allowed.into_iter().map(IpNet::from).collect(),
            ..self.clone()
        }
    }

    pub const fn proxy(&self) -> &Proxy {
        &self.proxy
    }

    /// Checks whether an address may be dialled.
    ///
    /// Host names pass here. [`Contact::of`](kreisnetz_address::Contact::of) drops those of the
    /// intranet, and their IPs are checked when they are dialled.
    ///
    /// # Errors
    ///
    /// Returns the first rule that the address violates.
    pub fn check(&self, address: &Multiaddr) -> Result<(), Refusal> {
        match Destination::of(address)? {
            Destination::Socket(socket) => self.check_socket(socket),
            Destination::Http(socket) if self.is_behind_proxy(socket) => self.check_socket(socket),
            Destination::Http(_) => Err(Refusal::NoProxy),
            Destination::Web(_) => Ok(()),
            Destination::ProxiedHost(host) if !self.proxy.is_for(&host.name, host.port) => {
                Err(Refusal::NoProxy)
            }
            Destination::Host(host) | Destination::ProxiedHost(host) => check_port(host.port),
        }
    }

    /// Returns the routes to `address`: direct and, if possible, through the proxy.
    pub(super) fn routes(&self, address: &Multiaddr) -> impl Iterator<Item = Multiaddr> + use<> {
        let has_proxy = match Destination::of(address) {
            Ok(Destination::Socket(socket)) => self.is_behind_proxy(socket),
            Ok(Destination::Host(host)) => self.proxy.is_for(&host.name, host.port),
            _ => false,
        };
        let through_proxy = has_proxy.then(|| {
            let mut parts: Vec<Protocol<'_>> = address.iter().collect();
            parts.insert(2, Protocol::Http);
            parts.into_iter().collect()
        });
        [address.clone()].into_iter().chain(through_proxy)
    }

    pub fn is_through_proxy(&self, address: &Multiaddr) -> bool {
        match Destination::of(address) {
            Ok(Destination::Http(_) | Destination::ProxiedHost(_)) => true,
            Ok(Destination::Web(web)) => self.proxy.is_for(&web.name, web.port),
            _ => false,
        }
    }

    /// Whether the proxy is used to reach `socket`. It is never used for private addresses.
    fn is_behind_proxy(&self, socket: SocketAddr) -> bool {
        is_public(socket.ip()) && self.proxy.is_for(&socket.ip().to_string(), socket.port())
    }

    /// Checks whether a socket address may be dialled.
    pub(super) fn check_socket(&self, socket: SocketAddr) -> Result<(), Refusal> {
        if !self.allows_any_port {
            check_port(socket.port())?;
        }
        if !self.allows_any_ip && !is_public(socket.ip()) && !self.is_private_range(socket.ip()) {
            return Err(Refusal::NotPublic(socket.ip()));
        }
        if self.ourselves.contains(&socket) {
            return Err(Refusal::Ourselves);
        }
        Ok(())
    }

    pub fn is_private_range(&self, ip: IpAddr) -> bool {
        self.private_ranges.iter().any(|range| range.contains(&ip))
    }
}

/// Returns the ASCII form of a domain name (RFC 5891), or `None` if the name is invalid.
pub fn ascii_domain(name: &str) -> Option<String> {
    match url::Host::parse(name) {
        Ok(url::Host::Domain(ascii)) => Some(ascii),
        _ => None,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use libp2p::Multiaddr;

    use super::{DialRules, Refusal};

    const ID: &str = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";

    fn address(text: &str) -> Multiaddr {
        text.replace("{id}", ID).parse().unwrap()
    }

    fn rules() -> DialRules {
        DialRules::new(
            &["127.0.0.1/32".parse().unwrap(), "fd00::/8".parse().unwrap()],
            &[address("/ip4/84.200.69.80/tcp/4480")],
        )
    }

    #[test]
    fn allows_public_and_configured_addresses() {
        for text in [
            "/ip4/84.200.69.81/tcp/4480",
            "/ip4/84.200.69.81/tcp/443/p2p/{id}",
            "/ip4/84.200.69.81/tcp/1024",
            "/ip6/2003:e5::1/tcp/443/p2p/{id}",
            "/ip4/127.0.0.1/tcp/4480",
            "/ip6/fd00::7/tcp/4480",
            "/dns/uelzen.de/tcp/4480/p2p/{id}",
        ] {
            assert!(rules().check(&address(text)).is_ok(), "{text}");
        }
    }

    #[test]
    fn reports_refusal_reason() {
        let not_public = |ip: &str| Refusal::NotPublic(ip.parse().unwrap());
        for (text, reason) in [
            ("/dns/uelzen.de/tcp/22", Refusal::Port(22)),
            ("/dns/uelzen.de/tcp/4480/http", Refusal::NoProxy),
            ("/dns/uelzen.de/tcp/4480/ws", Refusal::NoHost),
            ("/ip4/84.200.69.81/tcp/443/http", Refusal::NoProxy),
            ("/dnsaddr/uelzen.example", Refusal::NoHost),
            ("/p2p/{id}", Refusal::NoHost),
            ("/memory/7", Refusal::NoHost),
            (
                "/ip4/84.200.69.81/tcp/4480/p2p/{id}/p2p-circuit",
                Refusal::Circuit,
            ),
            ("/ip4/84.200.69.81", Refusal::Transport),
            ("/ip4/84.200.69.81/udp/4480", Refusal::Transport),
            ("/ip4/84.200.69.81/tcp/4480/ws", Refusal::Transport),
            (
                "/ip4/84.200.69.81/tcp/4480/p2p/{id}/tcp/22",
                Refusal::Transport,
            ),
            ("/ip4/84.200.69.81/tcp/22", Refusal::Port(22)),
            ("/ip4/84.200.69.81/tcp/1023", Refusal::Port(1023)),
            ("/ip4/84.200.69.81/tcp/0", Refusal::Port(0)),
            ("/ip4/127.0.0.1/tcp/22", Refusal::Port(22)),
            ("/ip4/127.0.0.9/tcp/4480", not_public("127.0.0.9")),
            (
                "/ip4/169.254.169.254/tcp/4480",
                not_public("169.254.169.254"),
            ),
            (
                "/ip6/::ffff:127.0.0.1/tcp/4480",
                not_public("::ffff:127.0.0.1"),
            ),
            ("/ip4/84.200.69.80/tcp/4480", Refusal::Ourselves),
        ] {
            assert_eq!(rules().check(&address(text)), Err(reason), "{text}");
        }
    }

    #[test]
    fn refuses_private_loopback_and_metadata_addresses() {
        let mut seen = 0;
        for last in 0..100_u8 {
            for text in [
                format!("/ip4/10.{last}.0.1/tcp/4480"),
                format!("/ip4/127.0.{last}.9/tcp/4480"),
                format!("/ip4/169.254.169.{}/tcp/8080", 155 + last),
                format!("/ip6/fe80::{last:x}/tcp/4480"),
            ] {
                assert!(rules().check(&address(&text)).is_err(), "{text}");
                seen += 1;
            }
        }
        assert_eq!(seen, 400);
    }
}
