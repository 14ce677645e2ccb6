//! The host names that the listener answers to. A request for any other name may come from a web
//! page that uses somebody's browser to reach the node (DNS rebinding).

use std::net::IpAddr;

use axum::http::StatusCode;
use kreisnetz_api::failure::{ErrorCode, Failure};

use crate::http::reply::{self, Reply};

/// The accepted host names: those of the loopback, and those in the settings.
#[derive(Clone, Debug, Default)]
pub struct Hosts(Vec<String>);

impl Hosts {
    /// Takes the names that the settings add, without ports.
    #[must_use]
    pub fn new(allowed: &[String]) -> Self {
        Self(
            allowed
                .iter()
                .map(|name| name.to_ascii_lowercase())
                .collect(),
        )
    }

    /// Says whether a header `Host` names this listener; its port does not matter behind another
    /// web server.
    #[must_use]
    pub fn knows(&self, host: &str) -> bool {
        let name = without_port(host).to_ascii_lowercase();
        matches!(name.as_str(), "localhost" | "127.0.0.1" | "[::1]") || self.0.contains(&name)
    }

    /// Says whether a header `Host` has one of the names in the settings.
    pub(super) fn lists(&self, host: &str) -> bool {
        self.0.contains(&without_port(host).to_ascii_lowercase())
    }

    /// Says whether a header `Host` names this listener or any address: a page that reached it
    /// through a name of its own would say that name.
    #[must_use]
    pub fn knows_or_is_address(&self, host: &str) -> bool {
        let name = without_port(host);
        let address = name
            .strip_prefix('[')
            .and_then(|name| name.strip_suffix(']'))
            .unwrap_or(name);
        self.knows(host) || address.parse::<IpAddr>().is_ok()
    }
}

/// Tells a request that it is at the wrong host.
pub(crate) fn misdirected(host: &str) -> Reply {
    let mut refused = reply::failed(
        &Failure::new(ErrorCode::NotFound)
            .detail("host")
            .with("host", host),
    );
    *refused.status_mut() = StatusCode::MISDIRECTED_REQUEST;
    refused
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
    fn names_of_the_loopback_and_of_the_settings_are_known_and_no_others() {
        let hosts = Hosts::new(&["Daten.kreis-coesfeld.example".to_owned()]);
        for known in [
            "localhost:8480",
            "LOCALHOST",
            "127.0.0.1",
            "127.0.0.1:80",
            "[::1]:8480",
            "daten.kreis-coesfeld.example:443",
        ] {
            assert!(hosts.knows(known), "{known}");
        }
        for foreign in [
            "",
            "evil.example",
            "127.0.0.1.evil.example",
            "localhost.evil.example:8480",
            ":8480",
            "[::2]",
        ] {
            assert!(!hosts.knows(foreign), "{foreign}");
        }
        for address in [
            "10.0.0.7:8481",
            "192.168.1.5",
            "[2001:db8::7]:8481",
            "localhost",
            "daten.kreis-coesfeld.example",
        ] {
            assert!(hosts.knows_or_is_address(address), "{address}");
        }
        for name in [
            "",
            "evil.example:8481",
            "10.0.0.7.evil.example",
            "[evil.example]",
        ] {
            assert!(!hosts.knows_or_is_address(name), "{name}");
        }
    }
}
