//! Peer addresses as written in local files and `node` entries:
//! `/ip4/…/tcp/4480/p2p/12D3Koo…`.

use std::collections::BTreeMap;

use kreisnetz_identity::Signature;
use libp2p_identity::{PeerId, PublicKey};
use multiaddr::{Multiaddr, Protocol};

use crate::destination::{ip_of, is_local};
use crate::web_address::PUBLISHED_NAMES_MAX;

/// Maximum number of addresses tried in one dial.
pub const ADDRESSES_PER_DIAL_MAX: usize = 8;

/// A peer ID and its addresses.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Contact {
    peer: PeerId,
    addresses: Vec<Multiaddr>,
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ContactError {
    /// Invalid multiaddress.
    #[error("expected a multiaddress such as /ip4/198.51.100.7/tcp/4480/p2p/12D3Koo…")]
    Address,
    /// The address does not end in `/p2p/ID`, so the peer could not be authenticated.
    #[error("the address must end in /p2p/ and the peer ID")]
    NoPeer,
    /// Invalid peer ID.
    #[error("invalid peer ID")]
    Peer,
}

impl Contact {
    /// Creates a contact. The `addresses` must not include the peer ID.
    pub fn new(peer: PeerId, addresses: Vec<Multiaddr>) -> Self {
        Self { peer, addresses }
    }

    /// Parses an address that ends in `/p2p/ID`.
    pub fn parse(text: &str) -> Result<Self, ContactError> {
        let mut address: Multiaddr = text.parse().map_err(|_| ContactError::Address)?;
        match address.pop() {
            Some(Protocol::P2p(peer)) => Ok(Self {
                peer,
                addresses: vec![address],
            }),
            _ => Err(ContactError::NoPeer),
        }
    }

    /// Parses a peer ID and its published addresses.
    ///
    /// Invalid addresses and intranet names are skipped. At most two host names are kept.
    ///
    /// # Errors
    ///
    /// [`ContactError::Peer`] if the ID is invalid.
    pub fn of<'a>(
        peer: &str,
        addresses: impl IntoIterator<Item = &'a str>,
    ) -> Result<Self, ContactError> {
        let peer: PeerId = peer.parse().map_err(|_| ContactError::Peer)?;

        let mut kept = Vec::new();
        let mut names = 0;
        for address in addresses
            .into_iter()
            .filter_map(|text| address_of(text, peer))
        {
            if ip_of(&address).is_none() {
                names += 1;
                if names > PUBLISHED_NAMES_MAX {
                    continue;
                }
            }
            if !is_local(&address) {
                kept.push(address);
            }
            if kept.len() == ADDRESSES_PER_DIAL_MAX {
                break;
            }
        }
        Ok(Self::new(peer, kept))
    }

    /// Verifies a signature against the public key embedded in the peer ID.
    pub fn has_signed(&self, message: &[u8], signature: &Signature) -> bool {
        // Ed25519 keys are inlined in the ID as protobuf. Longer keys would be hashed, but no node
        // uses them.
        let key = PublicKey::try_decode_protobuf(self.peer.as_ref().digest());
        key.is_ok_and(|key| key.verify(message, signature.as_bytes()))
    }

    pub fn peer(&self) -> PeerId {
        self.peer
    }

    /// Returns the addresses, without the peer ID.
    pub fn addresses(&self) -> &[Multiaddr] {
        &self.addresses
    }

    /// Merges contacts by peer, keeping the first eight distinct addresses of each.
    pub fn merged(contacts: impl IntoIterator<Item = Self>) -> Vec<Self> {
        let mut peers: BTreeMap<PeerId, Vec<Multiaddr>> = BTreeMap::new();
        for contact in contacts {
            let addresses = peers.entry(contact.peer).or_default();
            for address in contact.addresses {
                if addresses.len() < ADDRESSES_PER_DIAL_MAX && !addresses.contains(&address) {
                    addresses.push(address);
                }
            }
        }
        peers
            .into_iter()
            .map(|(peer, addresses)| Self { peer, addresses })
            .collect()
    }
}

fn address_of(text: &str, peer: PeerId) -> Option<Multiaddr> {
    let mut address: Multiaddr = text.parse().ok()?;
    match address.iter().last()? {
        Protocol::P2p(other) if other != peer => None,
        Protocol::P2p(_) => {
            address.pop();
            Some(address)
        }
        _ => Some(address),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
pub(crate) mod tests {
    use libp2p_identity::{Keypair, PeerId};

    use super::{Contact, ContactError};

    pub(crate) const UELZEN: u8 = 1;
    const COESFELD: u8 = 2;

    pub(crate) fn peer(seed: u8) -> PeerId {
        Keypair::ed25519_from_bytes([seed; 32])
            .unwrap()
            .public()
            .to_peer_id()
    }

    #[test]
    fn parse_requires_peer_id() {
        let text = format!("/ip4/127.0.0.1/tcp/4480/p2p/{}", peer(UELZEN));
        let contact = Contact::parse(&text).unwrap();
        assert_eq!(contact.peer(), peer(UELZEN));
        assert_eq!(
            contact.addresses()[0].to_string(),
            "/ip4/127.0.0.1/tcp/4480"
        );
        assert_eq!(
            Contact::parse("/ip4/127.0.0.1/tcp/4480"),
            Err(ContactError::NoPeer)
        );
        assert_eq!(Contact::parse("127.0.0.1:4480"), Err(ContactError::Address));
    }

    #[test]
    fn skips_invalid_addresses_and_those_of_other_peers() {
        let own = format!("/ip4/84.200.69.80/tcp/4480/p2p/{}", peer(UELZEN));
        let foreign = format!("/ip4/84.200.69.81/tcp/4480/p2p/{}", peer(COESFELD));
        let id = peer(UELZEN).to_string();
        let contact = Contact::of(
            &id,
            [
                own.as_str(),
                &foreign,
                "nonsense",
                "/ip4/84.200.69.82/tcp/443",
            ],
        )
        .unwrap();
        let addresses: Vec<_> = contact
            .addresses()
            .iter()
            .map(ToString::to_string)
            .collect();
        assert_eq!(
            addresses,
            ["/ip4/84.200.69.80/tcp/4480", "/ip4/84.200.69.82/tcp/443"]
        );
        assert_eq!(Contact::of("Uelzen", []), Err(ContactError::Peer));
    }

    #[test]
    fn keeps_at_most_two_public_host_names() {
        let web = |name: &str| format!("/dns/{name}/tcp/443/https");
        let hosts = ["/dns/nas.intern/tcp/4480", "/dns/a.uelzen.de/tcp/4480"];
        let contact = Contact::of(&peer(UELZEN).to_string(), hosts).unwrap();
        assert_eq!(contact.addresses(), [hosts[1].parse().unwrap()]);

        let texts = ["nas.intern", "a.uelzen.de", "b.uelzen.de", "c.uelzen.de"].map(web);
        let contact = Contact::of(
            &peer(UELZEN).to_string(),
            texts.iter().skip(1).chain(&texts).map(String::as_str),
        )
        .unwrap();
        let addresses: Vec<_> = contact
            .addresses()
            .iter()
            .map(ToString::to_string)
            .collect();
        assert_eq!(addresses, texts[1..3]);
        let own = format!("{}/p2p/{}", texts[0], peer(UELZEN));
        assert!(
            Contact::parse(&own).is_ok(),
            "the operator may use any name"
        );
    }

    #[test]
    fn merging_keeps_at_most_eight_addresses() {
        let contacts = (0..20).map(|last| {
            let id = peer(UELZEN).to_string();
            Contact::of(
                &id,
                [format!("/ip4/84.200.69.{}/tcp/4480", last / 2).as_str()],
            )
            .unwrap()
        });
        let merged = Contact::merged(contacts);
        assert_eq!(merged.len(), 1);
        assert_eq!(merged[0].addresses().len(), 8);
    }
}
