//! Bounds the number of stored identities that nobody vouches for, by evicting old ones.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::PublisherId;

use crate::limits::STRANGERS_KNOWN_MAX;

/// Tracks the stored identities that nobody vouches for, and evicts old ones to bound their number.
#[derive(Debug, Default)]
pub(crate) struct Newcomers {
    known: BTreeMap<PublisherId, Arrival>,
    /// Publishers that are exempt from eviction.
    pinned: BTreeSet<PublisherId>,
    /// Evicted publishers whose identities the store may not have deleted yet.
    evicted: BTreeSet<PublisherId>,
    arrivals: u64,
}

#[derive(Clone, Copy, Debug)]
struct Arrival {
    /// IP address block of the peer that sent the identity.
    block: u64,
    number: u64,
}

impl Newcomers {
    /// Adds a newcomer. Returns the newcomer that was evicted to make room, if any.
    ///
    /// Eviction targets the IP address block with the most newcomers.
    pub(crate) fn arrived(&mut self, publisher: PublisherId, block: u64) -> Option<PublisherId> {
        if self.pinned.contains(&publisher) {
            return None;
        }

        self.arrivals += 1;
        self.known.insert(
            publisher,
            Arrival {
                block,
                number: self.arrivals,
            },
        );
        if self.known.len() <= STRANGERS_KNOWN_MAX {
            return None;
        }

        let mut blocks: BTreeMap<u64, usize> = BTreeMap::new();
        for arrival in self.known.values() {
            *blocks.entry(arrival.block).or_default() += 1;
        }
        let most = blocks.values().copied().max().unwrap_or_default();

        let candidates = self
            .known
            .iter()
            .filter(|(_, arrival)| blocks.get(&arrival.block) == Some(&most));
        let first = candidates
            .min_by_key(|(_, arrival)| arrival.number)
            .map(|(publisher, _)| *publisher)?;
        self.known.remove(&first);
        self.evicted.insert(first);
        Some(first)
    }

    /// Sets the publishers that are exempt from eviction. Returns those that are no longer exempt.
    pub(crate) fn set_pinned(&mut self, publishers: BTreeSet<PublisherId>) -> Vec<PublisherId> {
        self.known
            .retain(|publisher, _| !publishers.contains(publisher));
        let before = std::mem::replace(&mut self.pinned, publishers);
        before.difference(&self.pinned).copied().collect()
    }

    pub(crate) fn is_pinned(&self, publisher: &PublisherId) -> bool {
        self.pinned.contains(publisher)
    }

    /// Whether the identity of `publisher` was evicted, and may still be in the store.
    pub(crate) fn is_evicted(&self, publisher: &PublisherId) -> bool {
        self.evicted.contains(publisher)
    }

    /// Forgets the evictions that the store has carried out.
    pub(crate) fn confirm_evictions(&mut self, is_deleted: impl Fn(&PublisherId) -> bool) {
        self.evicted.retain(|publisher| !is_deleted(publisher));
    }

    /// Removes newcomers that have become members.
    pub(crate) fn admitted(&mut self, is_member: impl Fn(&PublisherId) -> bool) {
        self.known.retain(|publisher, _| !is_member(publisher));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stranger(number: u64) -> PublisherId {
        let mut id = [0; 32];
        id[..8].copy_from_slice(&number.to_be_bytes());
        PublisherId::from_bytes(id)
    }

    #[test]
    fn evicts_oldest_identity_from_most_crowded_subnet() {
        let mut newcomers = Newcomers::default();
        let most = STRANGERS_KNOWN_MAX as u64;
        assert_eq!(newcomers.arrived(stranger(0), 1), None);
        for number in 1..most {
            assert_eq!(newcomers.arrived(stranger(number), 2), None);
        }
        newcomers.set_pinned([stranger(1)].into());
        assert_eq!(
            newcomers.arrived(stranger(most), 2),
            None,
            "pinning frees a slot"
        );
        assert_eq!(
            newcomers.arrived(stranger(most + 1), 2),
            Some(stranger(2)),
            "evicts from the fullest block"
        );
        assert_eq!(newcomers.arrived(stranger(most + 2), 3), Some(stranger(3)));
    }
}
