//! The testnet's charter, which makes every node a founding member.

use std::net::Ipv4Addr;
use std::sync::Arc;

use kreisnetz_catalog::charter::{TESTNET_NAME, TRUSTEES_MAX};
use kreisnetz_catalog::{Chain, CharterError, Terms, Trustee};
use kreisnetz_identity::{Identity, NetworkId, PublisherId};

pub fn network_id(seed: u64) -> NetworkId {
    NetworkId::derive(TESTNET_NAME, &u128::from(seed).to_be_bytes())
}

/// Returns a placeholder charter for use before the founders' identities exist.
pub(crate) fn unfounded(seed: u64) -> Chain {
    Chain::unfounded(network_id(seed), TESTNET_NAME)
}

/// Returns the first charter of the testnet, with `founders` and `others` as members.
///
/// The first [`TRUSTEES_MAX`] founders become trustees. All other members are listed as former
/// trustees.
///
/// # Errors
///
/// Fails if the charter exceeds a limit.
pub(crate) fn charter(
    seed: u64,
    founders: impl IntoIterator<Item = (Arc<Identity>, Vec<String>)>,
    others: impl IntoIterator<Item = PublisherId>,
) -> Result<Chain, CharterError> {
    let mut founders = founders.into_iter().map(|(identity, addresses)| Trustee {
        identity,
        addresses,
    });
    let terms = Terms {
        name: TESTNET_NAME.to_owned(),
        trustees: founders.by_ref().take(TRUSTEES_MAX).collect(),
        further_members: founders
            .map(|founder| founder.publisher())
            .chain(others)
            .collect(),
        ..Terms::default()
    };
    Chain::found(network_id(seed), terms)
}

pub(crate) fn listen_address(port: u16) -> String {
    address_at(Ipv4Addr::LOCALHOST, port)
}

pub(crate) fn address_at(ip: Ipv4Addr, port: u16) -> String {
    format!("/ip4/{ip}/tcp/{port}")
}
