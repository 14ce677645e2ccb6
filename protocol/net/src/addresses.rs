//! The known addresses of one peer, grouped by source. No I/O.
//!
//! Each source replaces only its own addresses, and a dial uses the addresses of all sources. An
//! empty source therefore cannot hide the addresses of the others. For example, the `node` entry
//! that `init` drafts has no addresses.

use std::collections::BTreeMap;

use kreisnetz_address::ADDRESSES_PER_DIAL_MAX;
use libp2p::Multiaddr;
use serde::{Deserialize, Serialize};

use super::dial_rules::DialRules;

/// Where an address came from. Variants are ordered from most to least preferred.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AddressSource {
    /// Our last successful dial to the peer used this address.
    Reached,
    /// The operator entered the address at runtime. Such addresses accumulate instead of replacing
    /// earlier ones.
    ByHand,
    /// The setting `network.bootstrap`.
    Settings,
    /// The peer published the address in the `node` entry of its catalog.
    Entry,
    /// The network's charter lists the address.
    Charter,
    /// The peer answered at this address when the home joined with an invitation.
    Invitation,
    /// The address is configured for an earlier peer id of the same member.
    Inherited,
    /// We dialled the address to reach another peer, but this peer answered.
    Answered,
}

impl AddressSource {
    /// The sources that somebody has written down. Their addresses outlast a change of peer id.
    pub(super) const CONFIGURED: [Self; 3] = [Self::Settings, Self::Charter, Self::Invitation];
}

/// A peer's listen addresses, up to eight per source.
#[derive(Debug, Default)]
pub(super) struct PeerAddresses {
    by_source: BTreeMap<AddressSource, Vec<Multiaddr>>,
    /// Addresses at which the wrong peer responded. The next dial skips them.
    wrong_peer: Vec<Multiaddr>,
    /// Number of failed dials since the last connection.
    failed_dials: usize,
}

impl PeerAddresses {
    /// Replaces the addresses of `source`. Returns whether any address is new.
    pub(super) fn learn(&mut self, source: AddressSource, addresses: &[Multiaddr]) -> bool {
        let is_new = addresses
            .iter()
            .any(|address| !self.iter().any(|known| known == address));

        let mut kept = self.by_source.remove(&source).unwrap_or_default();
        if source == AddressSource::ByHand {
            kept.retain(|known| !addresses.contains(known));
        } else {
            kept.clear();
        }
        let updated: Vec<Multiaddr> = addresses
            .iter()
            .chain(&kept)
            .take(ADDRESSES_PER_DIAL_MAX)
            .cloned()
            .collect();
        if !updated.is_empty() {
            self.by_source.insert(source, updated);
        }
        is_new
    }

    pub(super) fn of(&self, source: AddressSource) -> &[Multiaddr] {
        self.by_source.get(&source).map_or(&[], Vec::as_slice)
    }

    /// Iterates over the addresses of all sources, including duplicates.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Multiaddr> {
        self.by_source.values().flatten()
    }

    /// Returns the deduplicated addresses, most preferred first.
    pub(super) fn all(&self) -> Vec<Multiaddr> {
        let mut all: Vec<Multiaddr> = Vec::new();
        for address in self.iter() {
            if !all.contains(address) {
                all.push(address.clone());
            }
        }
        all
    }

    /// Returns up to eight allowed addresses for the next dial, best first.
    pub(super) fn for_dial(&self, rules: &DialRules) -> Vec<Multiaddr> {
        let mut allowed = self.all();
        allowed.retain(|address| rules.check(address).is_ok());

        let is_usable = |address: &Multiaddr| !self.wrong_peer.contains(address);
        if allowed.iter().any(is_usable) {
            allowed.retain(is_usable);
        }

        if allowed.len() > ADDRESSES_PER_DIAL_MAX {
            // The best address is in every dial. The others take turns.
            let others = &mut allowed[1..];
            let tried = self.failed_dials.wrapping_mul(ADDRESSES_PER_DIAL_MAX - 1) % others.len();
            others.rotate_left(tried);
            allowed.truncate(ADDRESSES_PER_DIAL_MAX);
        }
        allowed
    }

    /// Records a successful dial to `address`.
    pub(super) fn reached(&mut self, address: Multiaddr) {
        self.by_source.insert(AddressSource::Reached, vec![address]);
        self.wrong_peer.clear();
        self.failed_dials = 0;
    }

    /// Records a dial that failed at every address.
    pub(super) fn failed(&mut self) {
        self.wrong_peer.clear();
        self.failed_dials = self.failed_dials.wrapping_add(1);
    }

    /// Records that the wrong peer responded at `address`. Returns whether other addresses remain.
    pub(super) fn wrong_peer_at(&mut self, address: Multiaddr, rules: &DialRules) -> bool {
        if !self.wrong_peer.contains(&address) {
            self.wrong_peer.push(address);
        }
        let is_left = self
            .iter()
            .any(|address| rules.check(address).is_ok() && !self.wrong_peer.contains(address));
        if !is_left {
            self.failed();
        }
        is_left
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use libp2p::Multiaddr;

    use super::{AddressSource, PeerAddresses};
    use crate::dial_rules::DialRules;

    fn address(last: usize) -> Multiaddr {
        format!("/ip4/84.10.0.{last}/tcp/4480").parse().unwrap()
    }

    #[test]
    fn address_update_does_not_affect_other_sources() {
        let mut addresses = PeerAddresses::default();
        assert!(addresses.learn(AddressSource::Charter, &[address(1)]));
        assert!(addresses.learn(AddressSource::Entry, &[address(2), address(1)]));
        assert!(!addresses.learn(AddressSource::Entry, &[]));
        assert_eq!(addresses.all(), [address(1)]);
        assert!(addresses.learn(AddressSource::Entry, &[address(3)]));
        assert_eq!(
            addresses.all(),
            [address(3), address(1)],
            "the node entry precedes the charter"
        );
        addresses.reached(address(1));
        assert_eq!(
            addresses.all(),
            [address(1), address(3)],
            "the last working address comes first"
        );
    }

    #[test]
    fn keeps_only_the_newest_manually_added_addresses() {
        let mut addresses = PeerAddresses::default();
        for last in 0..12 {
            addresses.learn(AddressSource::ByHand, &[address(last)]);
        }
        let newest: Vec<_> = (4..12).rev().map(address).collect();
        assert_eq!(addresses.all(), newest);
    }

    #[test]
    fn every_dial_includes_the_last_working_address() {
        let mut addresses = PeerAddresses::default();
        addresses.learn(
            AddressSource::Settings,
            &(1..9).map(address).collect::<Vec<_>>(),
        );
        addresses.learn(
            AddressSource::Entry,
            &(11..19).map(address).collect::<Vec<_>>(),
        );
        addresses.learn(
            AddressSource::Charter,
            &(21..29).map(address).collect::<Vec<_>>(),
        );
        addresses.reached(address(99));
        let mut tried = Vec::new();
        for _ in 0..4 {
            let dial = addresses.for_dial(&DialRules::default());
            assert_eq!((dial.len(), &dial[0]), (8, &address(99)));
            tried.extend(dial);
            addresses.failed();
        }
        assert!(addresses.iter().all(|address| tried.contains(address)));
    }

    #[test]
    fn address_is_skipped_after_the_wrong_peer_answers() {
        let mut addresses = PeerAddresses::default();
        let rules = DialRules::default();
        addresses.learn(AddressSource::Charter, &[address(1), address(2)]);
        assert!(addresses.wrong_peer_at(address(1), &rules));
        assert_eq!(addresses.for_dial(&rules), [address(2)]);
        addresses.failed();
        assert_eq!(
            addresses.for_dial(&rules),
            [address(1), address(2)],
            "the address is retried"
        );
        assert!(addresses.wrong_peer_at(address(1), &rules));
        assert!(!addresses.wrong_peer_at(address(2), &rules));
        assert_eq!(addresses.for_dial(&rules).len(), 2);
    }
}
