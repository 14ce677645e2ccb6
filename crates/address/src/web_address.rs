//! Addresses with a host name: `/dns/kreisnetz.landkreis-x.de/tcp/4480`, or `…/tcp/443/https` for a
//! node behind a web server.

use std::fmt;

use multiaddr::{Multiaddr, Protocol};
use url::Url;

pub const PORT_HTTPS: u16 = 443;

/// Maximum number of host names accepted from a peer's published entry.
pub(super) const PUBLISHED_NAMES_MAX: usize = 2;

/// Domains that are in the public suffix list but are not used for public hosts (RFC 8375, RFC
/// 7686, and home routers).
const LOCAL_DOMAINS: [&str; 3] = [".arpa", ".onion", ".box"];

/// Host name and port of a node, or of a web server that forwards requests to one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct WebAddress {
    pub name: String,
    pub port: u16,
}

impl WebAddress {
    /// Returns the name, or an IPv6 address without its brackets.
    pub fn host(&self) -> &str {
        self.name.trim_matches(['[', ']'])
    }

    /// Parses an address of the form `/dns/NAME/tcp/PORT/https[/p2p/ID]`.
    pub fn of(address: &Multiaddr) -> Option<Self> {
        Self::followed_by(address, Some(Protocol::Https))
    }

    /// Parses an address of the form `/dns/NAME/tcp/PORT[/PROTOCOL][/p2p/ID]`.
    pub fn followed_by(address: &Multiaddr, protocol: Option<Protocol<'_>>) -> Option<Self> {
        let mut parts = address.iter();
        let name = match parts.next()? {
            Protocol::Dns(name) | Protocol::Dns4(name) | Protocol::Dns6(name) => name,
            _ => return None,
        };
        let Protocol::Tcp(port) = parts.next()? else {
            return None;
        };
        if let Some(protocol) = protocol
            && parts.next() != Some(protocol)
        {
            return None;
        }

        let is_complete = matches!(
            (parts.next(), parts.next()),
            (None | Some(Protocol::P2p(_)), None)
        );
        if !is_complete || !is_host_name(&name) {
            return None;
        }
        Some(Self {
            name: name.into_owned(),
            port,
        })
    }

    /// Returns whether this is a public domain name with the HTTPS port. Other addresses are unsafe
    /// to leave to a proxy, because they could lead to the county's intranet.
    pub fn is_public(&self) -> bool {
        self.port == PORT_HTTPS && self.has_public_name()
    }

    pub fn has_public_name(&self) -> bool {
        let name = self.name.to_ascii_lowercase();
        // This also excludes names that a resolver would parse as an IP address, such as
        // `10.9.0.0x6`.
        let is_registrable =
            psl::domain(name.as_bytes()).is_some_and(|domain| domain.suffix().is_known());
        is_registrable && !LOCAL_DOMAINS.iter().any(|local| name.ends_with(local))
    }
}

impl fmt::Display for WebAddress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.name, self.port)
    }
}

/// Returns the address of the node behind the web server at `url`. It may have the path that the server
/// passes on to the node. Whether the address may be dialled is not judged here.
pub fn https_address(url: &str) -> Option<Multiaddr> {
    let url = Url::parse(url).ok()?;
    let path = url.path().trim_end_matches('/');
    let is_plain = url.scheme() == "https"
        && !url.authority().contains('@')
        && matches!(path, "" | "/kreisnetz" | "/kreisnetz/1")
        && url.query().is_none();

    // A DNS zone writes a name with a final dot.
    let name = url.host_str()?.trim_end_matches('.');
    let port = url.port().unwrap_or(PORT_HTTPS);
    let parts = [
        Protocol::Dns(name.into()),
        Protocol::Tcp(port),
        Protocol::Https,
    ];
    is_plain.then(|| parts.into_iter().collect())
}

/// Whether `name` is a valid host name according to RFC 1123 §2.1.
fn is_host_name(name: &str) -> bool {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && !label.starts_with('-')
            && !label.ends_with('-')
            && label
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    name.len() <= 253 && name.split('.').all(is_label)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::{WebAddress, https_address};

    fn read(text: &str) -> Option<WebAddress> {
        WebAddress::of(&text.parse().unwrap())
    }

    #[test]
    fn web_address_requires_https_and_a_valid_host_name() {
        let address = read("/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https").unwrap();
        assert_eq!(address.to_string(), "kreisnetz.landkreis-uelzen.de:443");
        assert!(address.is_public());
        for other in [
            "/dns/kreisnetz.landkreis-uelzen.de/tcp/443",
            "/dns/kreisnetz.landkreis-uelzen.de/https",
            "/dns/kreis_netz.de/tcp/443/https",
            "/dns/landkreis-uelzen.de./tcp/443/https",
            "/dns/landkreis-uelzen.de/tcp/443/https/ws",
            "/ip4/84.200.69.80/tcp/443/https",
        ] {
            assert_eq!(read(other), None, "{other}");
        }
    }

    #[test]
    fn url_of_a_web_server_gives_its_address() {
        for url in [
            "https://uelzen.de",
            "HTTPS://Uelzen.DE./",
            "https://uelzen.de:443/kreisnetz/",
            "https://uelzen.de/kreisnetz/1",
        ] {
            let address = https_address(url).unwrap().to_string();
            assert_eq!(address, "/dns/uelzen.de/tcp/443/https", "{url}");
        }
        for url in [
            "uelzen.de",
            "http://uelzen.de",
            "https://",
            "https://it@uelzen.de",
            "https://uelzen.de/katalog",
            "https://uelzen.de/?a",
            "https://uelzen.de:99999",
        ] {
            assert_eq!(https_address(url), None, "{url}");
        }
    }

    #[test]
    fn intranet_names_are_not_public() {
        for local in [
            "/dns/intranet/tcp/443/https",
            "/dns/localhost/tcp/443/https",
            "/dns/drucker.intern/tcp/443/https",
            "/dns/fritz.BOX/tcp/443/https",
            "/dns/nas.fritz.box/tcp/443/https",
            "/dns/router.home.arpa/tcp/443/https",
            "/dns/10.0.0.1/tcp/443/https",
            "/dns/10.9.0.0x6/tcp/443/https",
            "/dns/sap.kreisverwaltung/tcp/443/https",
            "/dns/2130706433/tcp/443/https",
            "/dns/landkreis-uelzen.de/tcp/8443/https",
        ] {
            assert!(!read(local).unwrap().is_public(), "{local}");
        }
    }
}
