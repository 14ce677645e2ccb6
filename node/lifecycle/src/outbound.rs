//! Converts the settings for outgoing connections into the types of `kreisnetz_net`.

use ipnet::IpNet;
use kreisnetz_address::{display_address, is_local};
use kreisnetz_api::failure::Failure;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::proxy::Proxy;

/// Returns the configured proxy. Fails like [`LoadedConfig::proxy`].
pub fn proxy(loaded: &LoadedConfig) -> Result<Proxy, Failure> {
    Ok(loaded.proxy()?.map_or_else(Proxy::none, |proxy| {
        let password = proxy.password.as_deref().map(String::as_str);
        Proxy::new(&proxy.authority, &proxy.except, password)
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
