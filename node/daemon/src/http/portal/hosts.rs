//! Validates the `Host` header to prevent DNS rebinding.

use std::net::IpAddr;

use axum::http::StatusCode;
use kreisnetz_api::failure::failure;

use crate::http::reply::{self, Reply};

/// Accepted host names: loopback names and configured ones.
#[derive(Clone, Debug, Default)]
pub struct Hosts(Vec<String>);

impl Hosts {
    /// Creates an allowlist of host names. It accepts loopback names and those in `allowed`, on any
    /// port.
    pub fn new(allowed: &[String]) -> Self {
        Self(
            allowed
                .iter()
                .map(|name| without_port(name).to_ascii_lowercase())
                .collect(),
        )
    }

    /// Returns the first configured name, without a port.
    pub fn first(&self) -> Option<&str> {
        self.0.first().map(String::as_str)
    }

    /// Whether `host` is an accepted name, ignoring the port.
    pub fn accepts(&self, host: &str) -> bool {
        is_loopback_name(host) || self.is_configured(host)
    }

    pub(super) fn is_configured(&self, host: &str) -> bool {
        self.0.contains(&without_port(host).to_ascii_lowercase())
    }

    /// Whether `host` is an accepted name or any IP address. Addresses are safe because DNS
    /// rebinding requires a name.
    pub fn accepts_name_or_ip(&self, host: &str) -> bool {
        let name = without_port(host);
        let address = name
            .strip_prefix('[')
            .and_then(|name| name.strip_suffix(']'))
            .unwrap_or(name);
        self.accepts(host) || address.parse::<IpAddr>().is_ok()
    }
}

/// Returns a 421 Misdirected Request response.
pub(crate) fn misdirected(host: &str) -> Reply {
    let mut response = reply::error(&failure!("error-not_found-host", host));
    *response.status_mut() = StatusCode::MISDIRECTED_REQUEST;
    response
}

pub(super) fn is_loopback_name(host: &str) -> bool {
    let name = without_port(host).to_ascii_lowercase();
    matches!(name.as_str(), "localhost" | "127.0.0.1" | "[::1]")
}

fn without_port(host: &str) -> &str {
    match host.rsplit_once(':') {
        Some((name, port))
            if !port.is_empty()
                && port.bytes().all(|byte| byte.is_ascii_digit())
                && !name.is_empty() =>
        {
            name
        }
        _ => host,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn configured_port_is_ignored() {
        let hosts = Hosts::new(&["intranet.example:8480".to_owned()]);
        assert!(hosts.accepts("intranet.example:8480") && hosts.accepts("intranet.example"));
    }

    #[test]
    fn accepts_only_known_hosts() {
        let hosts = Hosts::new(&["Daten.kreis-coesfeld.example".to_owned()]);
        for known in [
            "localhost:8480",
            "LOCALHOST",
            "127.0.0.1",
            "127.0.0.1:80",
            "[::1]:8480",
            "daten.kreis-coesfeld.example:443",
        ] {
            assert!(hosts.accepts(known), "{known}");
        }
        for foreign in [
            "",
            "evil.example",
            "127.0.0.1.evil.example",
            "localhost.evil.example:8480",
            ":8480",
            "[::2]",
        ] {
            assert!(!hosts.accepts(foreign), "{foreign}");
        }
        for address in [
            "10.0.0.7:8481",
            "192.168.1.5",
            "[2001:db8::7]:8481",
            "localhost",
            "daten.kreis-coesfeld.example",
        ] {
            assert!(hosts.accepts_name_or_ip(address), "{address}");
        }
        for name in [
            "",
            "evil.example:8481",
            "10.0.0.7.evil.example",
            "[evil.example]",
        ] {
            assert!(!hosts.accepts_name_or_ip(name), "{name}");
        }
    }
}
