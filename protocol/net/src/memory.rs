//! The network state that is persisted across restarts, as a small JSON document. It contains
//! reputation, anchors, and the addresses and owners of peers that have no other source.

use std::collections::BTreeMap;
use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_identity::PublisherId;
use libp2p::PeerId;
use serde::{Deserialize, Serialize};

use super::addresses::AddressSource;
use super::anchors::AnchorRecord;
use super::dialler::Dialler;
use super::reputation::{Reputation, ReputationRecord};

/// Maximum number of address records per source.
const ADDRESSES_MAX: usize = 1_024;

/// The network state that is saved across restarts. Losing it is harmless.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct NetworkMemory {
    /// Peers with penalties or bans.
    pub standing: Vec<ReputationRecord>,
    pub anchors: Vec<AnchorRecord>,
    /// Peer addresses that worked most recently or were entered by the operator.
    pub addresses: Vec<AddressRecord>,
    /// The catalog of a blocked member is deleted, so only this record tells which peers are its nodes.
    pub owners: Vec<OwnerRecord>,
}

impl NetworkMemory {
    /// Captures the state to persist.
    pub fn of(now: Duration, standing: &Reputation, dialler: &Dialler) -> Self {
        let anchors = dialler.anchors().map(|(peer, held)| AnchorRecord {
            peer: peer.to_base58(),
            held_seconds: held.as_secs(),
        });

        let addresses = [AddressSource::ByHand, AddressSource::Reached]
            .into_iter()
            .flat_map(|source| {
                dialler
                    .learned(source)
                    .take(ADDRESSES_MAX)
                    .map(move |(peer, addresses)| AddressRecord {
                        peer: peer.to_base58(),
                        source,
                        addresses: addresses.iter().map(ToString::to_string).collect(),
                    })
            });

        let owners = dialler.last_owners().map(|(peer, owner)| OwnerRecord {
            peer: peer.to_base58(),
            owner: owner.to_string(),
            is_former: dialler.is_former(peer),
        });

        Self {
            owners: owners.collect(),
            standing: standing.records(now),
            anchors: anchors.collect(),
            addresses: addresses.collect(),
        }
    }

    /// Returns the saved reputation of all peers.
    pub fn standing(&self, now: Duration) -> Reputation {
        let mut standing = Reputation::default();
        standing.restore(now, self.standing.iter().cloned());
        standing
    }

    /// Returns the saved long-term peers and their uptimes.
    pub fn anchors(&self) -> Vec<(PeerId, Duration)> {
        let read = |record: &AnchorRecord| {
            let peer = record.peer.parse().ok()?;
            Some((peer, Duration::from_secs(record.held_seconds)))
        };
        self.anchors.iter().filter_map(read).collect()
    }

    /// Returns whose node each peer is or was. Skips invalid records.
    pub fn owners(&self) -> impl Iterator<Item = (PeerId, PublisherId)> {
        let records = self.owners.iter();
        records.filter_map(|record| Some((record.peer.parse().ok()?, record.owner.parse().ok()?)))
    }

    /// Whether the member of `peer` was blocked, or had another peer id, when the state was saved.
    pub fn is_former(&self, peer: &PeerId) -> bool {
        let peer = peer.to_base58();
        self.owners
            .iter()
            .any(|record| record.is_former && record.peer == peer)
    }

    /// Returns the saved peer addresses, grouped by source. Skips invalid records.
    pub fn addresses(&self) -> BTreeMap<AddressSource, Vec<Contact>> {
        let mut addresses: BTreeMap<AddressSource, Vec<Contact>> = BTreeMap::new();
        for record in &self.addresses {
            if let Some(contact) = record.contact() {
                addresses.entry(record.source).or_default().push(contact);
            }
        }
        addresses
    }
}

/// The member whose node a peer is or was.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct OwnerRecord {
    /// Peer ID in base58.
    peer: String,
    owner: String,
    is_former: bool,
}

/// The saved addresses of a peer.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct AddressRecord {
    /// Peer ID in base58.
    pub peer: String,
    pub source: AddressSource,
    /// Multiaddresses, most preferred first.
    pub addresses: Vec<String>,
}

impl AddressRecord {
    fn contact(&self) -> Option<Contact> {
        let texts = self.addresses.iter().map(String::as_str);
        if self.source != AddressSource::ByHand {
            return Contact::of(&self.peer, texts).ok();
        }
        // Unlike a peer, the operator may name a host on the intranet.
        let addresses = texts.filter_map(|text| text.parse().ok()).collect();
        Some(Contact::new(self.peer.parse().ok()?, addresses))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::test_peers::{UELZEN, peer};

    #[test]
    fn intranet_hostnames_are_dropped_unless_added_manually() {
        for (source, count) in [(AddressSource::ByHand, 1), (AddressSource::Reached, 0)] {
            let record = AddressRecord {
                peer: peer(UELZEN).to_base58(),
                source,
                addresses: vec!["/dns/intranet/tcp/443/https".to_owned()],
            };
            assert_eq!(record.contact().unwrap().addresses().len(), count);
        }
    }
}
