//! Keeps the staff pages on the intranet.
//!
//! The pages have no login, and a client can send any `Host`, so access depends on the client's
//! address. Behind a proxy, that address must be in `X-Forwarded-For`. If the proxy passes on the
//! client's header instead of overwriting it or appending to it, a client can forge the address,
//! and the node cannot tell. The proxy must therefore also restrict who reaches the pages.

use std::net::{IpAddr, SocketAddr};

use axum::Extension;
use axum::extract::Request;
use axum::http::{StatusCode, Version, header};
use axum::response::IntoResponse;
use ipnet::IpNet;
use kreisnetz_address::is_private;
use kreisnetz_home::config::Web;
use kreisnetz_web::Refusal;

use super::hosts::{Hosts, is_loopback_name, misdirected};
use crate::http::Peer;
use crate::http::reply::Reply;

/// Decides who may read the staff pages.
#[derive(Clone, Debug)]
pub(super) struct Access {
    hosts: Hosts,
    /// IP ranges that count as part of the intranet, in addition to the private ranges.
    clients: Vec<IpNet>,
}

impl Access {
    pub(super) fn new(web: &Web) -> Self {
        let ranges = web.allowed_clients.iter();
        Self {
            hosts: Hosts::new(&web.allowed_hosts),
            clients: ranges.filter_map(|range| range.parse().ok()).collect(),
        }
    }

    /// Returns an error response if the request may not access the staff pages.
    pub(super) fn refuse(&self, request: &Request) -> Option<Reply> {
        let reason = self.check(request).err()?;
        tracing::info!(
            event = "web_refused",
            ?reason,
            "refused a request for the staff pages"
        );
        Some(match reason {
            Refusal::Host => misdirected(host(request)),
            _ => (StatusCode::FORBIDDEN, Extension(reason)).into_response(),
        })
    }

    fn check(&self, request: &Request) -> Result<(), Refusal> {
        let peer = request.extensions().get::<Peer>().and_then(|peer| peer.0);
        let host = host(request);
        let is_loopback = peer.is_some_and(|ip| ip.is_loopback());
        // Only a proxy connects to the socket, or asks for another name over loopback.
        let is_proxied =
            peer.is_none() || is_loopback && !is_loopback_name(host) || shows_proxy(request);
        if is_loopback && !is_proxied {
            return Ok(());
        }

        if !self.hosts.is_configured(host) {
            return Err(Refusal::Host);
        }
        let forwarded = forwarded_for(request).ok_or(Refusal::Forwarding)?;
        if is_proxied && forwarded.is_empty() {
            return Err(Refusal::Forwarding);
        }

        // A client can prepend addresses to the one that the proxy appends, so all must pass.
        let is_allowed =
            |ip: IpAddr| is_private(ip) || self.clients.iter().any(|range| range.contains(&ip));
        let mut addresses = forwarded.into_iter().chain(peer);
        if !addresses.all(is_allowed) {
            return Err(Refusal::Address);
        }
        Ok(())
    }
}

fn host(request: &Request) -> &str {
    let value = request.headers().get(header::HOST);
    value
        .and_then(|host| host.to_str().ok())
        .unwrap_or_default()
}

/// Whether the request appears to come through a reverse proxy.
///
/// HTTP/1.0 requests count as proxied, because nginx forwards requests with that version by
/// default.
fn shows_proxy(request: &Request) -> bool {
    request.version() < Version::HTTP_11
        || request.headers().keys().any(|name| {
            name.as_str().starts_with("x-forwarded-")
                || matches!(name.as_str(), "forwarded" | "via" | "x-real-ip")
        })
}

/// Returns all addresses in `X-Forwarded-For`, or `None` if one is malformed.
fn forwarded_for(request: &Request) -> Option<Vec<IpAddr>> {
    let mut items = Vec::new();
    for line in request.headers().get_all("x-forwarded-for") {
        items.extend(line.to_str().ok()?.split(',').map(str::trim));
    }

    // A Squid that hides its clients writes `unknown`. Our web server, which comes last, must not.
    let last = items.pop();
    items.retain(|item| !item.eq_ignore_ascii_case("unknown"));
    let parse = |item: &str| {
        // IIS appends the port.
        let with_port = || item.parse().ok().map(|socket: SocketAddr| socket.ip());
        let ip: IpAddr = item.parse().ok().or_else(with_port)?;
        Some(ip.to_canonical())
    };
    items.into_iter().chain(last).map(parse).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::body::Body;

    use super::Refusal::{Address, Forwarding, Host};
    use super::*;

    const FORWARDED: &str = "x-forwarded-for";
    const SOCKET: &str = "";

    #[test]
    fn only_intranet_clients_are_allowed() {
        let access = Access {
            hosts: Hosts::new(&["intranet".to_owned()]),
            clients: vec!["198.51.100.0/24".parse().unwrap()],
        };
        let check = |peer: &str, host, (name, value), version| {
            let request = Request::builder()
                .version(version)
                .header("host", host)
                .header(name, value)
                .extension(Peer(peer.parse().ok()));
            access.check(&request.body(Body::empty()).unwrap()).err()
        };
        let none = ("accept", "*/*");
        for (peer, host, header, refusal) in [
            ("127.0.0.1", "localhost:8480", none, None),
            ("127.0.0.1", "localhost", ("via", "1.1 proxy"), Some(Host)),
            (
                "127.0.0.1",
                "localhost",
                (FORWARDED, "10.0.0.7"),
                Some(Host),
            ),
            ("127.0.0.1", "evil.example", none, Some(Host)),
            ("127.0.0.1", "intranet", none, Some(Forwarding)),
            ("10.0.0.7", "localhost", none, Some(Host)),
            ("10.0.0.7", "intranet", none, None),
            (
                "10.0.0.7",
                "intranet",
                ("via", "1.1 proxy"),
                Some(Forwarding),
            ),
            ("198.51.100.7", "intranet", none, None),
            ("203.0.113.7", "intranet", none, Some(Address)),
            (
                "203.0.113.7",
                "intranet",
                (FORWARDED, "10.0.0.7"),
                Some(Address),
            ),
            (SOCKET, "localhost", none, Some(Host)),
            (SOCKET, "intranet", none, Some(Forwarding)),
            (SOCKET, "intranet", (FORWARDED, "unknown"), Some(Forwarding)),
            (SOCKET, "intranet", (FORWARDED, "unknown, 10.0.0.7"), None),
            (
                SOCKET,
                "intranet",
                (FORWARDED, "10.0.0.7, unknown"),
                Some(Forwarding),
            ),
            (
                SOCKET,
                "intranet",
                (FORWARDED, "unknown, 203.0.113.7"),
                Some(Address),
            ),
            (
                SOCKET,
                "intranet",
                (FORWARDED, "203.0.113.7, unknown, 10.0.0.7"),
                Some(Address),
            ),
            (
                SOCKET,
                "intranet",
                (FORWARDED, "10.0.0.7:4711, fd00::7"),
                None,
            ),
            (
                SOCKET,
                "intranet",
                (FORWARDED, "10.0.0.7, 2001:db8::7"),
                Some(Address),
            ),
        ] {
            let found = check(peer, host, header, Version::HTTP_11);
            assert_eq!(found, refusal, "{peer} {host} {header:?}");
        }
        let plain_nginx = check("127.0.0.1", "127.0.0.1:8480", none, Version::HTTP_10);
        assert_eq!(plain_nginx, Some(Host));
    }
}
