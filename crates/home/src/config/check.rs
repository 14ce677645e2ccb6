//! Validation of setting values.

use std::net::SocketAddr;

use ipnet::IpNet;
use kreisnetz_net::dial_rules::socket_of;
use kreisnetz_net::peer_address::Contact;
use kreisnetz_net::proxy::Proxy;
use libp2p::Multiaddr;
use libp2p::multiaddr::Protocol;
use toml::Value;

use super::keys::{Key, Kind};
use super::units::{Rate, Share, Size, Span};

/// Why a value was rejected: a message id, and its arguments other than `key` and `value`.
#[derive(Debug, Eq, PartialEq)]
pub(super) struct Refusal {
    pub(super) slug: &'static str,
    pub(super) args: Vec<(&'static str, String)>,
}

pub(super) fn check(key: &Key, value: &Value) -> Result<(), Refusal> {
    check_kind(key.kind, value)
}

/// Parses the default value of a setting. A test ensures that all defaults are valid.
pub(super) fn default_value(key: &Key) -> Option<Value> {
    parse_literal(key.default)
}

/// Parses a TOML value.
pub(super) fn parse_literal(text: &str) -> Option<Value> {
    toml::from_str::<toml::Table>(&format!("value = {text}"))
        .ok()?
        .remove("value")
}

/// Parses a value from an environment variable or argument, where strings need no quotes.
pub(super) fn parse_loose(key: &Key, text: &str) -> Value {
    let as_text = || Value::String(text.to_owned());
    match key.kind {
        Kind::Switch | Kind::Count(..) => parse_literal(text).unwrap_or_else(as_text),
        // A single item needs no brackets.
        Kind::List | Kind::Addresses | Kind::ListenAddresses | Kind::Peers | Kind::Ranges => {
            parse_literal(text)
                .filter(Value::is_array)
                .unwrap_or_else(|| Value::Array(vec![as_text()]))
        }
        _ => parse_literal(text)
            .filter(Value::is_str)
            .unwrap_or_else(as_text),
    }
}

fn check_kind(kind: Kind, value: &Value) -> Result<(), Refusal> {
    match kind {
        Kind::Switch => given(value.is_bool(), "config_wrong_switch"),
        Kind::Count(least, limit) => count(value, least, limit),
        Kind::Duration(least, limit) => duration(value, least, limit),
        Kind::Size => given(
            is(value, |text| text.parse::<Size>().is_ok()),
            "config_wrong_size",
        ),
        Kind::Share => given(
            is(value, |text| text.parse::<Share>().is_ok()),
            "config_wrong_share",
        ),
        Kind::Rate => given(
            is(value, |text| text.parse::<Rate>().is_ok()),
            "config_wrong_rate",
        ),
        Kind::Text => given(value.is_str(), "config_wrong_text"),
        Kind::Mailbox => given(
            is(value, |text| text.is_empty() || is_mailbox(text)),
            "config_wrong_mailbox",
        ),
        Kind::Proxy => given(
            is(value, |text| {
                matches!(text, "env" | "none") || Proxy::new(text, "", None).is_ok()
            }),
            "config_wrong_proxy",
        ),
        Kind::Socket => given(is(value, |text| !text.is_empty()), "config_wrong_text"),
        Kind::Choice(allowed) if is(value, |text| allowed.contains(&text)) => Ok(()),
        Kind::Choice(allowed) => {
            refuse("config_wrong_choice", vec![("allowed", allowed.join(", "))])
        }
        Kind::List => given(all(value, |_| true), "config_wrong_list"),
        Kind::Addresses => given(
            all(value, |text| text.parse::<Multiaddr>().is_ok()),
            "config_wrong_address",
        ),
        Kind::ListenAddresses => given(all(value, is_listen_address), "config_wrong_address"),
        Kind::Peers => given(
            all(value, |text| Contact::parse(text).is_ok()),
            "config_wrong_peer",
        ),
        Kind::Ranges => given(all(value, is_range), "config_wrong_range"),
        Kind::HostPort => given(is(value, is_host_port), "config_wrong_host_port"),
        Kind::MaybeHostPort => given(
            is(value, |text| {
                text.is_empty() || text.parse::<SocketAddr>().is_ok()
            }),
            "config_wrong_host_port",
        ),
    }
}

fn given(holds: bool, slug: &'static str) -> Result<(), Refusal> {
    if holds {
        Ok(())
    } else {
        refuse(slug, Vec::new())
    }
}

fn refuse(slug: &'static str, args: Vec<(&'static str, String)>) -> Result<(), Refusal> {
    Err(Refusal { slug, args })
}

fn is(value: &Value, holds: impl Fn(&str) -> bool) -> bool {
    value.as_str().is_some_and(holds)
}

fn all(value: &Value, holds: impl Fn(&str) -> bool) -> bool {
    value
        .as_array()
        .is_some_and(|items| items.iter().all(|item| is(item, &holds)))
}

fn count(value: &Value, least: u64, limit: u64) -> Result<(), Refusal> {
    let number = value
        .as_integer()
        .and_then(|number| u64::try_from(number).ok());
    if number.is_some_and(|number| (least..=limit).contains(&number)) {
        return Ok(());
    }
    refuse(
        "config_wrong_count",
        vec![("least", least.to_string()), ("limit", limit.to_string())],
    )
}

fn duration(value: &Value, least: &'static str, limit: &'static str) -> Result<(), Refusal> {
    let bound = |text: &str| text.parse::<Span>().ok();
    let span = value.as_str().and_then(bound);
    if span.is_some() && span >= bound(least) && span <= bound(limit) {
        return Ok(());
    }
    refuse(
        "config_wrong_duration",
        vec![("least", least.to_owned()), ("limit", limit.to_owned())],
    )
}

fn is_listen_address(text: &str) -> bool {
    // Listen addresses must not include a peer id.
    let is_bare =
        |address: &Multiaddr| !address.iter().any(|part| matches!(part, Protocol::P2p(_)));
    text.parse()
        .is_ok_and(|address: Multiaddr| is_bare(&address) && socket_of(&address).is_ok())
}

/// Whether `text` is a CIDR range without host bits. `10.1.0.0/8` is probably a typo.
fn is_range(text: &str) -> bool {
    text.parse()
        .is_ok_and(|range: IpNet| range == range.trunc())
}

fn is_mailbox(text: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty()
            && !part.contains(|sign: char| sign.is_whitespace() || "@<>,;:".contains(sign))
    };
    text.split_once('@')
        .is_some_and(|(name, domain)| is_part(name) && is_part(domain))
}

fn is_host_port(text: &str) -> bool {
    let is_named = || {
        text.split_once(':')
            .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok())
    };
    text.parse::<SocketAddr>().is_ok() || is_named()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::keys::KEYS;
    use super::*;

    fn refused(name: &str, literal: &str) -> Option<&'static str> {
        check(Key::find(name).unwrap(), &parse_literal(literal).unwrap())
            .err()
            .map(|refusal| refusal.slug)
    }

    #[test]
    fn every_default_is_accepted() {
        for key in KEYS {
            assert_eq!(
                check(key, &default_value(key).unwrap()),
                Ok(()),
                "{}",
                key.name
            );
        }
    }

    #[test]
    fn limits_can_only_be_lowered() {
        assert_eq!(refused("network.connections_in", "64"), None);
        assert_eq!(
            refused("network.connections_in", "129"),
            Some("config_wrong_count")
        );
        assert_eq!(refused("replication.head_renew", "\"28d\""), None);
        assert_eq!(
            refused("replication.head_renew", "\"29d\""),
            Some("config_wrong_duration")
        );
    }

    #[test]
    fn rejects_duration_without_unit() {
        assert_eq!(
            refused("replication.reconcile_every", "300"),
            Some("config_wrong_duration")
        );
        assert_eq!(
            refused("replication.reconcile_every", "\"300\""),
            Some("config_wrong_duration")
        );
    }

    #[test]
    fn validates_proxy_url() {
        for right in [
            "none",
            "env",
            "http://proxy.intern:3128",
            "proxy.intern:3128",
        ] {
            assert_eq!(
                refused("proxy.url", &format!("\"{right}\"")),
                None,
                "{right}"
            );
        }
        assert_eq!(
            refused("proxy.url", "\"socks5://proxy.intern\""),
            Some("config_wrong_proxy")
        );
    }

    #[test]
    fn validates_cidr_ranges() {
        assert_eq!(
            refused("network.private_ranges", "[\"10.0.0.0/8\", \"fd00::/8\"]"),
            None
        );
        for wrong in [
            "10.0.0.0",
            "10.0.0.0/33",
            "10.0.0.0/+8",
            "10.1.0.0/8",
            "fd00::1/8",
        ] {
            assert_eq!(
                refused("network.private_ranges", &format!("[\"{wrong}\"]")),
                Some("config_wrong_range"),
                "{wrong}"
            );
        }
    }

    #[test]
    fn rejects_unusable_addresses() {
        for wrong in ["8481", "127.0.0.1", "127.0.0.1:80999", ":8481", "::1"] {
            assert_eq!(
                refused("metrics.listen", &format!("\"{wrong}\"")),
                Some("config_wrong_host_port"),
                "{wrong}"
            );
        }
        for right in ["127.0.0.1:8481", "[::1]:8481", "localhost:8481"] {
            assert_eq!(
                refused("metrics.listen", &format!("\"{right}\"")),
                None,
                "{right}"
            );
        }
        for wrong in [
            "/ip4/0.0.0.0/udp/4480",
            "/ip4/0.0.0.0/tcp/99999",
            "/ip4/10.0.0/tcp/4480",
            "/dns4/uelzen.example/tcp/4480",
        ] {
            assert_eq!(
                refused("network.listen", &format!("[\"{wrong}\"]")),
                Some("config_wrong_address"),
                "{wrong}"
            );
        }
        assert_eq!(
            refused("network.external", "[\"/dns4/uelzen.example/tcp/443\"]"),
            None
        );
        assert_eq!(
            refused("network.bootstrap", "[\"/ip4/203.0.113.10/tcp/4480\"]"),
            Some("config_wrong_peer")
        );
    }

    #[test]
    fn single_list_item_needs_no_brackets() {
        let key = Key::find("network.private_ranges").unwrap();
        assert_eq!(
            parse_loose(key, "10.0.0.0/8"),
            parse_literal("[\"10.0.0.0/8\"]").unwrap()
        );
        assert_eq!(
            parse_loose(key, "[\"10.0.0.0/8\"]"),
            parse_literal("[\"10.0.0.0/8\"]").unwrap()
        );
    }
}
