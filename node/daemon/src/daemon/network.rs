//! Converts the settings and the stored state into the settings of the network driver.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use ipnet::IpNet;
use kreisnetz_address::Contact;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_files::FileServer;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::config::Config;
use kreisnetz_home::{Home, read_key};
use kreisnetz_identity::{Delegation, KeyRole, Signed};
use kreisnetz_lifecycle::connect::invited_contacts;
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_net::driver::DriverSettings;
use kreisnetz_net::https::WebServers;
use kreisnetz_net::listening::{ListenError, ListenReason};
use kreisnetz_net::storing::StoreJob;
use kreisnetz_net::swarm::{HttpsSettings, NetworkSettings, StartError};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::derived::MembershipView;
use kreisnetz_replica::network_view;
use tokio::sync::mpsc;

use super::storing;
use crate::network_memory;

/// Returns the settings of the network driver. `delegation` is `None` on a reader.
pub(super) fn driver_settings(
    config: &Config,
    home: &Home,
    book: &AddressBook,
    clock: Clock,
    delegation: Option<Signed<Delegation>>,
    store: mpsc::Sender<StoreJob>,
    files: FileServer,
) -> Result<DriverSettings, Failure> {
    let store_view = book.store_view();
    let membership = store_view.snapshot().membership;
    let network = membership.charter.network();
    let mut settings =
        DriverSettings::new(network, network_view::read(book), store).map_err(Failure::internal)?;

    // A reader keeps the random key.
    if delegation.is_some() {
        settings.network.transport_key = read_key(&home.transport_key(), KeyRole::Transport)?;
    }
    settings.engine.own = delegation;

    Ok(DriverSettings {
        network: network_settings(config, home, settings.network)?,
        contacts: contacts(config, home, &membership, book)?,
        memory: network_memory::read(&store_view.db),
        wall: kreisnetz_net::clock::Clock::new(move || {
            Duration::from_secs(clock.now().as_seconds())
        }),
        source: Arc::new(storing::CatalogServer::new(store_view.clone())),
        files: Arc::new(files),
        ..settings
    })
}

fn network_settings(
    config: &Config,
    home: &Home,
    defaults: NetworkSettings,
) -> Result<NetworkSettings, Failure> {
    Ok(NetworkSettings {
        listen: config.network.listen_addresses(),
        external: config.network.external_addresses(),
        https: https_settings(config)?,
        private_ranges: parse_all::<IpNet>(
            "network.private_ranges",
            &config.network.private_ranges,
        )?,
        // A reader publishes no address or peer id, so it cannot be dialled.
        inbound: config.network.inbound && !home.is_reader(),
        ..defaults
    })
}

/// Returns the settings of the listener behind the county's reverse proxy, if configured.
fn https_settings(config: &Config) -> Result<Option<HttpsSettings>, Failure> {
    let listen = &config.network.https_listen;
    if listen.is_empty() {
        return Ok(None);
    }
    let invalid = |_| {
        failure!(
            "error-config_invalid-value",
            key = "network.https_listen",
            value = listen
        )
    };
    let servers = parse_all::<IpNet>("network.https_proxies", &config.network.https_proxies)?;
    Ok(Some(HttpsSettings {
        listen: listen.parse().map_err(invalid)?,
        servers: WebServers::new(&servers),
    }))
}

/// Collects peer addresses from the settings, the stored `node` entries, the charter and invitations,
/// grouped by source.
fn contacts(
    config: &Config,
    home: &Home,
    membership: &MembershipView,
    book: &AddressBook,
) -> Result<BTreeMap<AddressSource, Vec<Contact>>, Failure> {
    let read = |key: &str, address: &String| {
        Contact::parse(address).map_err(|error| unparsable(key, address, &error))
    };

    let settings: Result<_, _> = config
        .network
        .bootstrap
        .iter()
        .map(|address| read("network.bootstrap", address))
        .collect();
    Ok(BTreeMap::from([
        (AddressSource::Settings, settings?),
        (AddressSource::Entry, book.contacts()),
        (
            AddressSource::Charter,
            AddressBook::charter_contacts(&membership.charter),
        ),
        (AddressSource::Invitation, invited_contacts(home)?),
    ]))
}

pub(super) fn parse_all<T: std::str::FromStr>(
    key: &str,
    texts: &[String],
) -> Result<Vec<T>, Failure>
where
    T::Err: std::fmt::Display,
{
    let read = |text: &String| {
        text.parse::<T>()
            .map_err(|error| unparsable(key, text, &error))
    };
    texts.iter().map(read).collect()
}

fn unparsable(key: &str, value: &str, why: &impl std::fmt::Display) -> Failure {
    failure!("error-config_invalid-unparsable", key, value, %why)
}

pub(super) fn start_failure(error: StartError) -> Failure {
    match error {
        StartError::Listen(error) => listen_failure(error),
        error => Failure::internal(error),
    }
}

fn listen_failure(error: ListenError) -> Failure {
    let ListenError { address, reason } = error;
    if matches!(reason, ListenReason::Busy) {
        return failure!("error-address_in_use-address", %address);
    }
    failure!("error-config_invalid-listen", %address, why = %reason)
}

#[cfg(test)]
mod tests {
    use kreisnetz_net::limits::MEMORY_BYTES_MAX;

    #[test]
    fn systemd_unit_sets_expected_memory_limit() {
        let unit = include_str!("../../../../packaging/systemd/kreisnetz.service");
        let limit = format!("MemoryMax={}M", 2 * (MEMORY_BYTES_MAX >> 20));
        assert!(unit.lines().any(|line| line == limit), "{limit}");
    }
}
