//! Determines the client's address when a web server has forwarded the request.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use hyper::HeaderMap;
use ipnet::IpNet;

/// Name of the header to which each reverse proxy appends the address of its client.
const FORWARDED_FOR: &str = "x-forwarded-for";

/// Placeholder used when a trusted web server reports an unparsable address.
const UNKNOWN_SENDER: IpAddr = IpAddr::V4(Ipv4Addr::UNSPECIFIED);

/// The web servers whose `X-Forwarded-For` entries are trusted. Always includes loopback.
#[derive(Clone, Debug, Default)]
pub struct WebServers(Arc<[IpNet]>);

impl WebServers {
    /// Trusts the web servers in `ranges`.
    pub fn new(ranges: &[IpNet]) -> Self {
        Self(ranges.into())
    }

    /// Returns the client's IP address for a request from the TCP peer `from`.
    ///
    /// Reads `X-Forwarded-For` from right to left, up to the first address that is not a trusted
    /// web server. Addresses further left may be forged.
    pub(super) fn sender(&self, from: IpAddr, headers: &HeaderMap) -> IpAddr {
        let mut sender = from.to_canonical();
        let values = headers.get_all(FORWARDED_FOR).iter().rev();
        // Split as bytes: the client's part of the line need not be text.
        for hop in values.flat_map(|value| value.as_bytes().rsplit(|byte| *byte == b',')) {
            if !self.is_own(sender) {
                break;
            }
            sender = parse_hop(hop).unwrap_or(UNKNOWN_SENDER);
        }
        sender
    }

    pub(super) fn is_own(&self, ip: IpAddr) -> bool {
        ip != UNKNOWN_SENDER && (ip.is_loopback() || self.0.iter().any(|range| range.contains(&ip)))
    }
}

/// Parses an address, with or without the port that some load balancers append.
fn parse_hop(hop: &[u8]) -> Option<IpAddr> {
    let hop = str::from_utf8(hop).ok()?.trim();
    let ip = hop
        .parse()
        .or_else(|_| hop.parse().map(|socket: SocketAddr| socket.ip()));
    ip.ok().map(|ip| ip.to_canonical())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use hyper::HeaderMap;
    use hyper::header::HeaderValue;

    use super::{FORWARDED_FOR, WebServers};

    fn sender(from: &str, lines: &[&'static str]) -> String {
        let servers = WebServers::new(&["10.0.0.0/24".parse().unwrap()]);
        let mut headers = HeaderMap::new();
        for line in lines {
            headers.append(
                FORWARDED_FOR,
                HeaderValue::from_bytes(line.as_bytes()).unwrap(),
            );
        }
        servers.sender(from.parse().unwrap(), &headers).to_string()
    }

    #[test]
    fn client_ip_is_rightmost_untrusted_address() {
        assert_eq!(sender("127.0.0.1", &["84.10.0.1"]), "84.10.0.1");
        assert_eq!(sender("::ffff:127.0.0.1", &["84.10.0.1"]), "84.10.0.1");
        assert_eq!(
            sender("127.0.0.1", &["84.10.0.1, 10.0.0.7"]),
            "84.10.0.1",
            "two web servers in a row"
        );
        assert_eq!(sender("127.0.0.1", &["84.10.0.1", "10.0.0.7"]), "84.10.0.1");
    }

    #[test]
    fn forged_forwarding_addresses_are_ignored() {
        assert_eq!(sender("127.0.0.1", &["1.1.1.1, 84.10.0.1"]), "84.10.0.1");
        assert_eq!(sender("84.10.0.1", &["1.1.1.1"]), "84.10.0.1");
        assert_eq!(sender("127.0.0.1", &[]), "127.0.0.1");
    }

    #[test]
    fn malformed_header_cannot_make_client_appear_local() {
        assert_eq!(sender("127.0.0.1", &["ä, 84.10.0.1"]), "84.10.0.1");
        assert_eq!(sender("127.0.0.1", &["84.10.0.1:50123"]), "84.10.0.1");
        assert_eq!(sender("127.0.0.1", &["84.10.0.1, unknown"]), "0.0.0.0");
        assert_eq!(sender("127.0.0.1", &["127.0.0.1, ä"]), "0.0.0.0");
    }
}
