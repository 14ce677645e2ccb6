//! Connectivity diagnostics for the `doctor` command.
//!
//! Tests each outbound transport and explains failures in terms that an administrator can forward
//! to the data centre. `trials` runs the probes, `verdicts` turns their results into checks, and
//! `report` formats the checks for forwarding.

mod report;
mod trials;
mod verdicts;

pub use crate::mail::send_test;
pub use report::report;
pub use verdicts::{adapt_hint, slots_check};

use std::net::SocketAddr;
use std::path::Path;

use kreisnetz_address::{Contact, WebAddress, https_address};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{Check, PeerItem, ReachData, UnreachablePeer};
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{Home, charter_file, open_reader, peer_id, read_key};
use kreisnetz_identity::{KeyRole, Timestamp};
use kreisnetz_lifecycle::connect::{invited_contacts, is_invitation, parse_invitation};
use kreisnetz_lifecycle::{outbound, unreachable_peer};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId};

use crate::network_memory;

/// An address to probe.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Target {
    address: Multiaddr,
    /// Expected peer id, if known.
    peer: Option<PeerId>,
}

impl Target {
    /// Parses a multiaddress with an optional trailing peer id.
    fn parse(text: &str) -> Option<Self> {
        let mut address: Multiaddr = text.parse().ok()?;
        let peer = match address.iter().last()? {
            Protocol::P2p(peer) => {
                address.pop();
                Some(peer)
            }
            _ => None,
        };
        Some(Self { address, peer })
    }

    /// Parses a target to probe: an invitation, a charter file, a multiaddress, an `IP:port` pair or a host name.
    ///
    /// # Errors
    ///
    /// `usage` for any other input, or an error reading the charter file.
    pub fn from_argument(text: &str) -> Result<Vec<Self>, Failure> {
        if Path::new(text).is_file() {
            let charter = charter_file::read(Path::new(text))?;
            let trustees = charter.trustees.iter();
            return Ok(parse_contacts(
                trustees.flat_map(|trustee| &trustee.addresses),
            ));
        }

        if is_invitation(text) {
            let invitation = parse_invitation(text)?;
            let target = |address: &Multiaddr| Self {
                address: address.clone(),
                peer: None,
            };
            return Ok(invitation.addresses().iter().map(target).collect());
        }

        let address = if text.starts_with('/') {
            Some(text.to_owned())
        } else if let Ok(socket) = text.parse::<SocketAddr>() {
            let ip = Multiaddr::from(socket.ip());
            let port = socket.port();
            Some(format!("{ip}/tcp/{port}"))
        } else {
            web_server_address(text)
        };

        let target = address.as_deref().and_then(Self::parse);
        target
            .map(|target| vec![target])
            .ok_or_else(|| failure!("error-usage-doctor_target", value = text))
    }

    /// Returns the addresses from the `bootstrap` setting, invitations and the charter, except our
    /// own.
    pub fn configured(loaded: &LoadedConfig) -> Result<Vec<Self>, Failure> {
        let home = Home::new(loaded.home());
        let mut targets = parse_contacts(&loaded.config.network.bootstrap);
        targets.extend(invited_contacts(&home)?.iter().flat_map(Self::of));
        if home.charter().exists() {
            let charter = charter_file::load(&home)?;
            for trustee in &charter.trustees {
                targets.extend(parse_contacts(&trustee.addresses));
            }
        }

        let own = read_key(&home.transport_key(), KeyRole::Transport);
        let own = own.ok().map(|key| peer_id(&key));
        targets.retain(|target| target.peer.map(|peer| peer.to_string()) != own);
        Ok(targets)
    }

    /// Adds the addresses that a stopped node has last reached, and removes the peers that it no
    /// longer dials.
    pub fn apply_memory(targets: &mut Vec<Self>, home: &Home) -> Result<(), Failure> {
        let memory = network_memory::read(&open_reader(home)?);
        targets.extend(memory.addresses().values().flatten().flat_map(Self::of));
        targets.retain(|target| !target.peer.is_some_and(|peer| memory.is_former(&peer)));
        Ok(())
    }

    /// Whether the target belongs to one of the `peers` of a running node.
    pub fn is_among(&self, peers: &[PeerItem]) -> bool {
        let id = self.peer.map(|peer| peer.to_string());
        peers.iter().any(|peer| Some(&peer.peer_id) == id.as_ref())
    }

    fn of(contact: &Contact) -> Vec<Self> {
        let peer = Some(contact.peer());
        let addresses = contact.addresses().iter().cloned();
        addresses.map(|address| Self { address, peer }).collect()
    }
}

/// Converts a host name or an HTTPS URL to the text of a multiaddress.
fn web_server_address(text: &str) -> Option<String> {
    let address = https_address(text).or_else(|| https_address(&format!("https://{text}")))?;
    // A single word is rather a mistyped county.
    let has_domain = WebAddress::of(&address)?.name.contains('.');
    has_domain.then(|| address.to_string())
}

/// Parses addresses that end in a peer id, and skips invalid ones.
fn parse_contacts<'a>(addresses: impl IntoIterator<Item = &'a String>) -> Vec<Target> {
    let contacts = addresses
        .into_iter()
        .filter_map(|address| Contact::parse(address).ok());
    contacts.flat_map(|contact| Target::of(&contact)).collect()
}

/// Probes all targets and returns the resulting checks. Takes up to 50 s.
///
/// # Errors
///
/// `config_invalid` for an invalid proxy or range, or an error reading the proxy password.
pub async fn diagnose(
    targets: &[Target],
    loaded: &LoadedConfig,
    now: Timestamp,
) -> Result<Vec<Check>, Failure> {
    let rules = outbound::dial_rules(loaded)?;
    let mut distinct: Vec<&Target> = Vec::new();
    for target in targets {
        if !distinct.contains(&target) {
            distinct.push(target);
        }
    }
    let external = loaded.config.network.external_addresses();

    let (findings, own) = tokio::join!(
        trials::run(&distinct, rules),
        trials::probe_own_servers(&external, outbound::proxy(loaded)?)
    );
    let findings = trials::ProbeResults {
        own: own.map_err(Failure::internal)?,
        ..findings.map_err(Failure::internal)?
    };

    let is_uninitialised = !Home::new(loaded.home()).is_initialised();
    Ok(verdicts::checks(&findings, is_uninitialised, now))
}

/// Fetches this node's own web addresses, and returns those that fail.
pub(crate) async fn failing_web_addresses(
    loaded: &LoadedConfig,
) -> Result<Vec<UnreachablePeer>, Failure> {
    let external = loaded.config.network.external_addresses();
    let results = trials::probe_own_servers(&external, outbound::proxy(loaded)?).await;

    let mut failing = Vec::new();
    for result in results.map_err(Failure::internal)? {
        if let Err(error) = &result.greeting {
            failing.push(unreachable_peer(Some(result.address), error.into()));
        }
    }
    Ok(failing)
}

/// Reports whether this node is reachable from outside.
pub fn reachability_check(data: &ReachData, loaded: &LoadedConfig) -> Check {
    let expects_inbound = !loaded.config.network.external.is_empty();
    verdicts::reachability_check(data, expects_inbound)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::Target;

    #[test]
    fn parses_common_address_forms() {
        let from_argument = |text: &str| -> Vec<String> {
            let targets = Target::from_argument(text).unwrap();
            targets
                .iter()
                .map(|target| target.address.to_string())
                .collect()
        };
        let web = "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https";
        for text in [
            "kreisnetz.landkreis-uelzen.de",
            "https://kreisnetz.landkreis-uelzen.de/kreisnetz/1",
            "https://kreisnetz.landkreis-uelzen.de:443",
            web,
        ] {
            assert_eq!(from_argument(text), [web], "{text}");
        }
        assert_eq!(
            from_argument("[2003:e5::1]:4480"),
            ["/ip6/2003:e5::1/tcp/4480",]
        );
        for invalid in ["", "uelzen", "/ip4/84.10.0/tcp", "https://a.de:x"] {
            assert!(Target::from_argument(invalid).is_err(), "{invalid}");
        }
    }
}
