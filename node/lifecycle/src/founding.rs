//! Founding: the addresses of the founder, and the first charter.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs, UdpSocket};
use std::sync::Arc;

use kreisnetz_address::{PORT_MIN, Refusal, https_address, is_local, socket_of};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::{Chain, Trustee};
use kreisnetz_home::config::Config;
use kreisnetz_identity::Identity;
use kreisnetz_net::dial_rules::DialRules;

pub const DEFAULT_PORT: u16 = 4480;
const HTTPS_PORT: u16 = 443;
/// Default value of the setting `network.https_listen`.
const HTTPS_LISTEN: &str = "127.0.0.1:4481";

/// The addresses of a founding county's node. A node without addresses only connects outbound.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Founder {
    /// Multiaddresses without the peer id.
    pub addresses: Vec<String>,
    /// The addresses for the setting `network.external`: those that the node cannot find by itself.
    pub(crate) external: Vec<String>,
    /// The private IPs to which the addresses resolve.
    pub private_ips: BTreeSet<IpAddr>,
    /// New value for the setting `network.listen`. Empty if no change is needed.
    pub(crate) listen: Vec<String>,
    pub(crate) https_listen: Option<&'static str>,
}

impl Founder {
    /// Resolves `hosts` to the addresses of the founding node.
    pub fn new(hosts: &[String], config: &Config) -> Result<Self, Failure> {
        let addresses = config.network.listen_addresses();
        let listening: Vec<u16> = addresses
            .iter()
            .filter_map(|address| socket_of(address).ok())
            .map(|socket| socket.port())
            .collect();
        let fixed_port = listening.iter().copied().find(|port| *port != 0);
        let default_port = fixed_port.unwrap_or(DEFAULT_PORT);

        let mut founder = Self::default();
        let mut to_bind = BTreeSet::new();
        for host in hosts {
            let host = &plain_host(host)?;
            let mut found = lookup(host, default_port)?;
            // Some counties can connect only over HTTPS, so a name without a port stands for both.
            if !host.contains([':', '/']) && named_address(host, HTTPS_PORT).is_some() {
                found
                    .addresses
                    .extend(public_https_address(&format!("https://{host}")));
            }
            founder.add_host(&found);
            // The node cannot bind 443, so a firewall forwards that port.
            let bindable = found
                .sockets
                .into_iter()
                .filter(|socket| socket.port() != HTTPS_PORT);
            to_bind.extend(bindable.map(listen_socket));
        }

        let needs_new_port = to_bind
            .iter()
            .any(|socket| !listening.contains(&socket.port()));
        if needs_new_port {
            founder.listen = to_bind.into_iter().map(multiaddress).collect();
        }
        if founder.web_host().is_some() && config.network.https_listen.is_empty() {
            founder.https_listen = Some(HTTPS_LISTEN);
        }
        Ok(founder)
    }

    /// Returns the name of the web server through which others reach the node.
    pub fn web_host(&self) -> Option<&str> {
        let mut addresses = self.addresses.iter();
        addresses.find_map(|address| {
            address
                .strip_prefix("/dns/")?
                .strip_suffix("/tcp/443/https")
        })
    }

    /// Returns the TCP ports at which others will connect.
    pub fn ports(&self) -> BTreeSet<u16> {
        let port = |address: &String| {
            let (_, rest) = address.split_once("/tcp/")?;
            rest.split('/').next()?.parse().ok()
        };
        self.addresses.iter().filter_map(port).collect()
    }

    /// Records the addresses and the private IPs of `host`.
    fn add_host(&mut self, host: &Host) {
        let external = host.addresses.iter().filter(|address| !is_own(address));
        self.external.extend(external.cloned());
        self.addresses.extend_from_slice(&host.addresses);

        let resolved: Vec<_> = host.sockets.iter().copied().map(multiaddress).collect();
        self.private_ips.extend(private_ips(&resolved));
    }

    /// Returns the first charter of a network whose only trustee is the founder.
    pub(crate) fn charter(
        &self,
        unfounded: &Chain,
        identity: &Arc<Identity>,
        peer: &str,
    ) -> Result<Chain, Failure> {
        let mut terms = unfounded.terms().clone();
        terms.add_trustee(Trustee {
            identity: Arc::clone(identity),
            addresses: self
                .addresses
                .iter()
                .map(|address| format!("{address}/p2p/{peer}"))
                .collect(),
        });
        Chain::found(unfounded.network(), terms).map_err(|error| {
            failure!("error-usage-charter_invalid", why = %error)
                .hint(msg!("hint-usage-charter_invalid"))
        })
    }
}

/// Converts `HOST`, `HOST:PORT` or `https://HOST/kreisnetz` to multiaddresses.
///
/// A public host name is kept, so that its node can move. Any other name is resolved to IP addresses,
/// because peers do not dial names of the intranet.
///
/// # Errors
///
/// `usage` if the address is unusable, `not_found` if the name does not resolve.
pub fn resolve(host: &str, default_port: u16) -> Result<Vec<String>, Failure> {
    Ok(lookup(&plain_host(host)?, default_port)?.addresses)
}

/// Removes the final dot that a name has in a DNS zone. Fails for a name that is not in ASCII.
fn plain_host(host: &str) -> Result<String, Failure> {
    let rest = host.strip_prefix("https://").unwrap_or(host);
    let name = rest.split([':', '/']).next().unwrap_or(rest);
    if name.is_ascii() {
        return Ok(host.replacen(name, name.trim_end_matches('.'), 1));
    }

    // The user has to know that form anyway, for the certificate and the web server.
    let ascii = url::Host::parse(name).map_err(|_| unusable(host))?;
    let value = host.replacen(name, &ascii.to_string(), 1);
    Err(failure!("error-usage-host", value = host).hint(msg!("hint-usage-host_ascii", value)))
}

/// The ways to reach a host.
struct Host {
    addresses: Vec<String>,
    /// The sockets at which a direct connection arrives today.
    sockets: Vec<SocketAddr>,
}

/// Like [`resolve`], and also returns the sockets.
fn lookup(host: &str, default_port: u16) -> Result<Host, Failure> {
    let found = if host.starts_with("https://") {
        let address = public_https_address(host).ok_or_else(|| unusable(host))?;
        Host {
            addresses: vec![address],
            sockets: Vec::new(),
        }
    } else if host.contains('/') {
        return Err(unusable(host));
    } else {
        lookup_direct(host, default_port)?
    };

    let rules = DialRules::new(&[], &[]);
    let is_valid = |text: &String| {
        text.parse().is_ok_and(|address| {
            matches!(rules.check(&address), Ok(()) | Err(Refusal::NotPublic(_)))
        })
    };
    if found.addresses.is_empty() || !found.addresses.iter().all(is_valid) {
        return Err(unusable(host));
    }
    Ok(found)
}

/// Returns the address behind the web server at `url`, unless its name is local.
fn public_https_address(url: &str) -> Option<String> {
    let address = https_address(url).filter(|address| !is_local(address))?;
    Some(address.to_string())
}

/// Looks up `HOST` or `HOST:PORT`.
fn lookup_direct(host: &str, default_port: u16) -> Result<Host, Failure> {
    let sockets = socket_per_family(host, default_port).map_err(|error| {
        failure!("error-not_found-unresolved", value = host, why = %error)
            .hint(msg!("hint-not_found-unresolved"))
    })?;
    let is_usable = |socket: &SocketAddr| {
        let is_port_allowed = socket.port() == HTTPS_PORT || socket.port() >= PORT_MIN;
        is_port_allowed && !socket.ip().is_unspecified()
    };
    if !sockets.iter().all(is_usable) {
        return Err(unusable(host));
    }

    let name = host.split(':').next().unwrap_or(host).to_lowercase();
    let named = sockets
        .first()
        .and_then(|socket| named_address(&name, socket.port()));
    let addresses = match named {
        Some(address) => vec![address],
        None => sockets.iter().copied().map(multiaddress).collect(),
    };
    Ok(Host { addresses, sockets })
}

/// Resolves `host` to at most one IPv4 and one IPv6 socket, in that order.
fn socket_per_family(host: &str, default_port: u16) -> std::io::Result<Vec<SocketAddr>> {
    let bare = host.trim_matches(['[', ']']);
    let lacks_port = bare.parse::<IpAddr>().is_ok() || !host.contains(':');
    let found = if lacks_port {
        (bare, default_port).to_socket_addrs()?
    } else {
        host.to_socket_addrs()?
    };
    let by_family: BTreeMap<_, _> = found.map(|socket| (socket.is_ipv6(), socket)).collect();
    Ok(by_family.into_values().collect())
}

fn unusable(host: &str) -> Failure {
    failure!("error-usage-host", value = host).hint(msg!("hint-usage-host"))
}

/// Returns the multiaddress of `name`, if that is a public host name.
fn named_address(name: &str, port: u16) -> Option<String> {
    let text = format!("/dns/{name}/tcp/{port}");
    let address = text.parse().ok()?;
    (DialRules::default().check(&address).is_ok() && !is_local(&address)).then_some(text)
}

/// Whether the node finds `address` by itself, as a public IP of this machine on which it listens.
fn is_own(address: &str) -> bool {
    let Ok(address) = address.parse() else {
        return false;
    };
    if DialRules::default().check(&address).is_err() {
        return false;
    }
    socket_of(&address).is_ok_and(|socket| {
        socket.port() != HTTPS_PORT && UdpSocket::bind((socket.ip(), 0)).is_ok()
    })
}

/// Returns the private IPs in `addresses`.
pub fn private_ips(addresses: &[String]) -> BTreeSet<IpAddr> {
    let rules = DialRules::new(&[], &[]);
    let private = |text: &String| match rules.check(&text.parse().ok()?) {
        Err(Refusal::NotPublic(ip)) => Some(ip),
        _ => None,
    };
    addresses.iter().filter_map(private).collect()
}

/// Returns the local address to bind for the public address `public`.
///
/// The IP is replaced by the wildcard address, because a machine behind NAT cannot bind its public
/// IP. Loopback addresses are left unchanged.
fn listen_socket(public: SocketAddr) -> SocketAddr {
    let ip = match public.ip() {
        ip if ip.is_loopback() => ip,
        IpAddr::V4(_) => Ipv4Addr::UNSPECIFIED.into(),
        IpAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    SocketAddr::new(ip, public.port())
}

fn multiaddress(socket: SocketAddr) -> String {
    let family = if socket.is_ipv4() { "ip4" } else { "ip6" };
    format!("/{family}/{}/tcp/{}", socket.ip(), socket.port())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use kreisnetz_api::failure::ErrorCode;

    #[test]
    fn converts_hosts_to_multiaddresses() {
        for (host, expected) in [
            ("84.200.69.80", "/ip4/84.200.69.80/tcp/4490"),
            ("84.200.69.80:443", "/ip4/84.200.69.80/tcp/443"),
            ("[2a00::1]:443", "/ip6/2a00::1/tcp/443"),
            ("2a00::1", "/ip6/2a00::1/tcp/4490"),
            ("https://uelzen.de./", "/dns/uelzen.de/tcp/443/https"),
            ("https://Uelzen.de", "/dns/uelzen.de/tcp/443/https"),
            (
                "https://uelzen.de/kreisnetz/",
                "/dns/uelzen.de/tcp/443/https",
            ),
        ] {
            assert_eq!(resolve(host, 4490).unwrap().join(" "), expected);
        }
    }

    #[test]
    fn final_dot_is_dropped_and_an_umlaut_explained() {
        assert_eq!(plain_host("uelzen.de.").unwrap(), "uelzen.de");
        assert_eq!(plain_host("uelzen.de.:4490").unwrap(), "uelzen.de:4490");

        let refused = resolve("lüchow.de:4490", 4480).unwrap_err();
        let hint = msg!("hint-usage-host_ascii", value = "xn--lchow-kva.de:4490");
        assert_eq!(refused.hints(), [hint]);
    }

    #[test]
    fn keeps_only_public_host_names() {
        assert_eq!(
            named_address("kreisnetz.uelzen.de", 4480).unwrap(),
            "/dns/kreisnetz.uelzen.de/tcp/4480"
        );
        for name in [
            "localhost",
            "knoten.kreis.intern",
            "84.200.69.80",
            "[2a00",
            "2a00",
            "",
        ] {
            assert_eq!(named_address(name, 4480), None, "{name}");
        }
    }

    #[test]
    fn rejects_invalid_or_unusable_hosts() {
        for host in [
            "84.200.69.80:80",
            "0.0.0.0",
            "http://uelzen.de",
            "https://uelzen.de/other",
            "https://kreis_netz.de",
            "https://sap.kreisverwaltung",
            "https://uelzen.de:8443",
            "https://",
        ] {
            assert_eq!(
                resolve(host, 4480).unwrap_err().code(),
                ErrorCode::Usage,
                "{host}"
            );
        }
    }
}
