//! Creates the homes of the pilot's nodes, and routes all their connections through [`Links`].
//!
//! The reachable nodes publish only host names, which each node looks up through a proxy of its own.
//! The proxy of a hidden node leads nowhere. That node has a relay to each reachable node instead,
//! and may dial no other private address.

use std::collections::BTreeMap;
use std::io;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::sync::Arc;

use super::links::Links;
use super::proxy::{Certificate, Proxy, host_name};
use super::roles::Roles;
use crate::counties::County;
use crate::failure::Failure;
use crate::founders::{self, address_at, listen_address};
use crate::home::{self, HomeError, toml_array};
use crate::network::Network;
use crate::ports::ReservedPort;
use crate::progress::Progress;
use crate::{parallel, up};

/// Keys of `config.toml` with their values.
type Settings = Vec<(&'static str, String)>;

/// Where a reachable node listens.
struct Listener {
    node: usize,
    peer_id: String,
    tcp: ReservedPort,
    https: ReservedPort,
}

/// Returns the path of the certificate that the nodes must trust. It is in a home,
/// so that it is removed with the testnet.
pub(super) fn authority_file(network: &Network) -> PathBuf {
    network.testnet.nodes[0].home.join("authority.pem")
}

/// Creates the homes of the network's nodes, with a charter that makes all of them members.
pub(super) fn found_network(
    network: &mut Network,
    roles: Roles,
    counties: &[County],
    progress: &Progress,
) -> Result<(), Failure> {
    let identities = up::create_homes(network, counties, &|slug| progress.advance(slug))?;
    let trustees = identities.iter().enumerate().map(|(node, identity)| {
        let mut addresses = Vec::new();
        if roles.reachable().contains(&node) {
            addresses.push(format!("{}/p2p/{}", web_address(node), identity.peer_id));
        }
        (identity.inception.clone(), addresses)
    });
    let charter = founders::charter(network.testnet.seed, trustees, []);
    let charter = charter.map_err(HomeError::from)?.encode();

    for (member, identity) in network.testnet.nodes.iter_mut().zip(identities) {
        member.publisher = identity.publisher;
        member.peer_id = identity.peer_id;
        home::write_private(&member.home.join("charter.cbor"), &charter)?;
    }
    Ok(())
}

/// Starts the relays and proxies, and configures the nodes to use them.
pub(super) fn connect(network: &mut Network, roles: Roles, links: &Links) -> Result<(), Failure> {
    let certificate =
        Certificate::generate(roles).map_err(|error| Failure::Relays(io::Error::other(error)))?;
    home::write_private(&authority_file(network), &certificate.authority)?;

    let mut listeners = Vec::new();
    for node in roles.reachable() {
        let member = &mut network.testnet.nodes[node];
        let listener = Listener {
            node,
            peer_id: member.peer_id.clone(),
            tcp: ReservedPort::any().map_err(Failure::NoFreePort)?,
            https: ReservedPort::any().map_err(Failure::NoFreePort)?,
        };
        member.port = listener.tcp.number();
        listeners.push(listener);
    }

    let mut settings: Vec<Settings> = Vec::new();
    for node in 0..roles.count() {
        let outbound = if roles.hidden().contains(&node) {
            start_relays(links, node, &listeners, &certificate)
        } else {
            start_proxy(links, node, &listeners, &certificate)
        };
        let mut own = outbound.map_err(Failure::Relays)?;
        own.extend(inbound_settings(node, &listeners));
        settings.push(own);
    }

    let network: &Network = network;
    parallel::for_all(&network.all(), |index| {
        let node = network.node(&network.testnet.nodes[*index]);
        for (key, value) in &settings[*index] {
            home::set_config(&node, key, value)?;
        }
        Ok(())
    })?;
    Ok(())
}

fn web_address(node: usize) -> String {
    format!("/dns/{}/tcp/443/https", host_name(node))
}

fn inbound_settings(node: usize, listeners: &[Listener]) -> Settings {
    let Some(listener) = listeners.iter().find(|listener| listener.node == node) else {
        return vec![("network.inbound", "false".to_owned())];
    };

    let tcp = toml_array(&[listen_address(listener.tcp.number())]);
    let https = format!("\"127.0.0.1:{}\"", listener.https.number());
    vec![
        ("network.listen", tcp),
        ("network.https_listen", https),
        ("network.external", toml_array(&[web_address(node)])),
    ]
}

/// Starts a relay from `node` to every reachable node. Returns the settings for using them.
fn start_relays(
    links: &Links,
    node: usize,
    listeners: &[Listener],
    certificate: &Certificate,
) -> io::Result<Settings> {
    let mut bootstrap = Vec::new();
    let mut ranges = Vec::new();
    for listener in listeners {
        // Each reachable node is in another /16, as it would be on the internet.
        let [high, low] = (node as u16).to_be_bytes();
        let ip = Ipv4Addr::new(127, 1 + listener.node as u8, high, low);
        let link = links.link(node, listener.node, listener.tcp.number());
        let port = links.listen(ip, move |client| link.clone().carry(client))?;

        bootstrap.push(format!("{}/p2p/{}", address_at(ip, port), listener.peer_id));
        ranges.push(format!("{ip}/32"));
    }

    // Without a proxy, the node would look up the host names in the real DNS.
    let mut settings = start_proxy(links, node, &[], certificate)?;
    settings.push(("network.private_ranges", toml_array(&ranges)));
    settings.push(("network.bootstrap", toml_array(&bootstrap)));
    Ok(settings)
}

/// Starts the proxy that leads `node` to `listeners`. Returns the settings for using it.
fn start_proxy(
    links: &Links,
    node: usize,
    listeners: &[Listener],
    certificate: &Certificate,
) -> io::Result<Settings> {
    let mut routes = BTreeMap::new();
    for listener in listeners {
        let name = host_name(listener.node);
        let link = links.link(node, listener.node, listener.https.number());
        routes.insert(name, link);
    }

    let proxy = Arc::new(Proxy::new(certificate, routes));
    let port = links.listen(Ipv4Addr::LOCALHOST, move |client| {
        Arc::clone(&proxy).serve(client)
    })?;
    Ok(vec![("proxy.url", format!("\"http://127.0.0.1:{port}\""))])
}
