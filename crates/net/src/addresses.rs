//! The addresses of one peer, kept apart by where they were learned. Pure.
//!
//! Several sources tell of a peer, and each of them may know no address: the `node` entry that
//! `init` drafts names none. So a source replaces only what it said itself, and dials try what all
//! of them say.

use std::collections::BTreeMap;

use libp2p::Multiaddr;
use serde::{Deserialize, Serialize};

use super::dial_rules::DialRules;
use super::limits::ADDRESSES_PER_DIAL_MAX;

/// Where an address was learned, in the order in which dials prefer them.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AddressSource {
    /// The last dial that succeeded.
    Reached,
    /// A person, while the node ran. Further addresses are added to the ones before.
    ByHand,
    /// The setting `network.bootstrap`.
    Settings,
    /// The peer's own `node` entry.
    Entry,
    /// The charter.
    Charter,
    /// A dial for another peer, at whose address this one answered.
    Answered,
}

/// What is known of where a peer listens: at most eight addresses of each source.
#[derive(Debug, Default)]
pub(super) struct PeerAddresses {
    by_source: BTreeMap<AddressSource, Vec<Multiaddr>>,
    /// Addresses at which somebody else answered. A dial ends with the first answer, so these would
    /// keep it from the right one.
    misleading: Vec<Multiaddr>,
    /// Dials since the last connection. Where there are more addresses than one dial takes, each
    /// dial takes others.
    in_vain: usize,
}

impl PeerAddresses {
    /// Takes what a source says now in place of what it said before. Returns whether an address is
    /// new.
    pub(super) fn learn(&mut self, source: AddressSource, addresses: &[Multiaddr]) -> bool {
        let is_new = addresses
            .iter()
            .any(|address| !self.iter().any(|known| known == address));
        let before = self.by_source.remove(&source).unwrap_or_default();
        let kept = before
            .iter()
            .filter(|known| source == AddressSource::ByHand && !addresses.contains(known));
        let told: Vec<Multiaddr> = addresses
            .iter()
            .chain(kept)
            .take(ADDRESSES_PER_DIAL_MAX)
            .cloned()
            .collect();
        if !told.is_empty() {
            self.by_source.insert(source, told);
        }
        is_new
    }

    /// Returns what one source says.
    pub(super) fn of(&self, source: AddressSource) -> &[Multiaddr] {
        self.by_source.get(&source).map_or(&[], Vec::as_slice)
    }

    /// Returns the addresses of all sources; one that several name comes several times.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Multiaddr> {
        self.by_source.values().flatten()
    }

    /// Returns each address once, the preferred ones first.
    pub(super) fn all(&self) -> Vec<Multiaddr> {
        let mut all: Vec<Multiaddr> = Vec::new();
        for address in self.iter() {
            if !all.contains(address) {
                all.push(address.clone());
            }
        }
        all
    }

    /// Returns the addresses for the next dial: at most eight of those that may be dialled, the
    /// last one that was reached always among them.
    pub(super) fn for_dial(&self, rules: &DialRules) -> Vec<Multiaddr> {
        let mut fit = self.all();
        fit.retain(|address| rules.judge(address).is_ok());
        if fit.iter().any(|address| !self.misleading.contains(address)) {
            fit.retain(|address| !self.misleading.contains(address));
        }
        if fit.len() > ADDRESSES_PER_DIAL_MAX {
            let others = fit.len() - 1;
            fit[1..].rotate_left(self.in_vain.wrapping_mul(ADDRESSES_PER_DIAL_MAX - 1) % others);
            fit.truncate(ADDRESSES_PER_DIAL_MAX);
        }
        fit
    }

    /// A dial succeeded here.
    pub(super) fn reached(&mut self, address: Multiaddr) {
        self.by_source.insert(AddressSource::Reached, vec![address]);
        self.misleading.clear();
        self.in_vain = 0;
    }

    /// A dial got no answer anywhere.
    pub(super) fn failed(&mut self) {
        self.misleading.clear();
        self.in_vain = self.in_vain.wrapping_add(1);
    }

    /// Somebody else answered here. Returns whether there is an address left at which nobody else
    /// did.
    pub(super) fn misled(&mut self, address: Multiaddr, rules: &DialRules) -> bool {
        if !self.misleading.contains(&address) {
            self.misleading.push(address);
        }
        let is_left = self
            .iter()
            .any(|address| rules.judge(address).is_ok() && !self.misleading.contains(address));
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
    fn a_source_replaces_only_what_it_said_itself() {
        let mut addresses = PeerAddresses::default();
        assert!(addresses.learn(AddressSource::Charter, &[address(1)]));
        assert!(addresses.learn(AddressSource::Entry, &[address(2), address(1)]));
        assert!(!addresses.learn(AddressSource::Entry, &[]));
        assert_eq!(addresses.all(), [address(1)]);
        assert!(addresses.learn(AddressSource::Entry, &[address(3)]));
        assert_eq!(
            addresses.all(),
            [address(3), address(1)],
            "the peer's own word goes before an old file"
        );
        addresses.reached(address(1));
        assert_eq!(
            addresses.all(),
            [address(1), address(3)],
            "and what worked before all"
        );
    }

    #[test]
    fn what_people_say_is_added_up() {
        let mut addresses = PeerAddresses::default();
        for last in 0..12 {
            addresses.learn(AddressSource::ByHand, &[address(last)]);
        }
        let newest: Vec<_> = (4..12).rev().map(address).collect();
        assert_eq!(addresses.all(), newest);
    }

    #[test]
    fn each_of_many_addresses_has_its_turn_and_the_last_good_one_always() {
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
    fn an_address_where_somebody_else_answers_keeps_no_dial_from_the_right_one() {
        let (mut addresses, rules) = (PeerAddresses::default(), DialRules::default());
        addresses.learn(AddressSource::Charter, &[address(1), address(2)]);
        assert!(addresses.misled(address(1), &rules));
        assert_eq!(addresses.for_dial(&rules), [address(2)]);
        addresses.failed();
        assert_eq!(
            addresses.for_dial(&rules),
            [address(1), address(2)],
            "it may be the right one again"
        );
        assert!(addresses.misled(address(1), &rules));
        assert!(!addresses.misled(address(2), &rules));
        assert_eq!(addresses.for_dial(&rules).len(), 2);
    }
}
