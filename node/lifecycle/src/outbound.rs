//! Converts the settings for outgoing connections into the types of `kreisnetz_net`, and its
//! failed dials into messages.

use ipnet::IpNet;
use kreisnetz_address::{display_address, is_local};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::proxy::{Proxy, UnusableProxy};

use crate::unreachable_peer;

/// Returns the configured proxy. Fails like [`LoadedConfig::proxy`].
pub fn proxy(loaded: &LoadedConfig) -> Result<Proxy, Failure> {
    Ok(loaded.proxy()?.map_or_else(Proxy::none, |proxy| {
        let password = proxy.password.as_deref().map(String::as_str);
        let unusable = |&variable| UnusableProxy { variable };
        let http = proxy
            .http
            .as_ref()
            .map(|http| http.as_ref().map_err(unusable));
        Proxy::new(proxy.tunnels.as_ref(), http, &proxy.except, password)
    }))
}

/// Returns `network.private_ranges`, which were validated when the settings were loaded.
pub fn private_ranges(loaded: &LoadedConfig) -> Vec<IpNet> {
    let ranges = loaded.config.network.private_ranges.iter();
    ranges.filter_map(|range| range.parse().ok()).collect()
}

/// Returns the rules for a process that dials but does not listen.
pub fn dial_rules(loaded: &LoadedConfig) -> Result<DialRules, Failure> {
    Ok(DialRules::new(&private_ranges(loaded), &[]).with_proxy(proxy(loaded)?))
}

/// Returns the addresses in `network.external` that are not published, because peers would not dial
/// them.
pub fn unpublishable_addresses(loaded: &LoadedConfig) -> Vec<String> {
    let rules = DialRules::new(&private_ranges(loaded), &[]);
    let mut addresses = loaded.config.network.external_addresses();
    addresses.retain(|address| rules.check(address).is_err() || is_local(address));
    addresses.iter().map(display_address).collect()
}

/// Returns the advice for `failures` if one of them shows that the way out of the county is open.
pub fn web_server_hint(failures: impl IntoIterator<Item = DialFailure>) -> Option<Message> {
    let failures = failures.into_iter();
    match failures
        .filter(|failure| failure.is_at_web_server())
        .min()?
    {
        DialFailure::NoNode(_) => Some(msg!("hint-timeout-web_server")),
        _ => Some(msg!("hint-timeout-web_certificate")),
    }
}

/// Returns the advice for `failures` if the proxy demands a login that we do not support.
pub fn proxy_scheme_hint(mut failures: impl Iterator<Item = DialFailure>) -> Option<Message> {
    failures
        .any(|failure| failure == DialFailure::ProxyScheme)
        .then(|| msg!("doctor-proxy-password-hint-scheme"))
}

/// Returns the advice for a failed download, if a certificate or the proxy is the cause.
pub fn download_hint(error: &std::io::Error) -> Option<Message> {
    if error
        .get_ref()
        .is_some_and(|cause| cause.is::<UnusableProxy>())
    {
        return Some(msg!("hint-config_invalid-proxy"));
    }
    match DialFailure::from(error) {
        // Unlike a node, an ordinary page may simply not exist.
        DialFailure::NoNode(_) => None,
        failure => web_server_hint([failure]).or_else(|| proxy_scheme_hint([failure].into_iter())),
    }
}

/// Adds a line to `summary` for each address, which says why it was not reached.
pub fn list_unreached(
    summary: Message,
    attempts: impl IntoIterator<Item = (String, DialFailure)>,
) -> Message {
    let mut lines = Vec::new();
    for (address, failure) in attempts {
        let line = unreachable_peer(Some(address), failure).describe();
        if !lines.contains(&line) {
            lines.push(line);
        }
    }
    if lines.is_empty() {
        return summary;
    }
    msg!(
        "failure-unreached-list",
        summary,
        unreached = Value::lines(lines)
    )
}
