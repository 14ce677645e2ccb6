//! Bounds the number of identities that are kept although nobody vouches for them: a new one takes
//! the place of an old one.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::PublisherId;

use crate::limits::STRANGERS_KNOWN_MAX;

/// Strangers whose identities are known only because they made themselves known.
#[derive(Debug, Default)]
pub(crate) struct Newcomers {
    known: BTreeMap<PublisherId, Arrival>,
    /// Those that somebody speaks for, known or not.
    spoken_for: BTreeSet<PublisherId>,
    arrivals: u64,
}

#[derive(Clone, Copy, Debug)]
struct Arrival {
    /// The block of addresses that it came from.
    block: u64,
    number: u64,
}

impl Newcomers {
    /// Takes a newcomer from a block of addresses. Returns who gives way: of the block that most
    /// came from, whoever came first.
    pub(crate) fn arrived(&mut self, publisher: PublisherId, block: u64) -> Option<PublisherId> {
        if self.spoken_for.contains(&publisher) {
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
        let of_fullest = self
            .known
            .iter()
            .filter(|(_, arrival)| blocks.get(&arrival.block) == Some(&most));
        let first = of_fullest
            .min_by_key(|(_, arrival)| arrival.number)
            .map(|(publisher, _)| *publisher)?;
        self.known.remove(&first);
        Some(first)
    }

    /// Takes those that somebody speaks for, in place of those told before: they give way to
    /// nobody. Returns for whom nobody does any more.
    pub(crate) fn speak_for(&mut self, publishers: BTreeSet<PublisherId>) -> Vec<PublisherId> {
        self.known
            .retain(|publisher, _| !publishers.contains(publisher));
        let before = std::mem::replace(&mut self.spoken_for, publishers);
        before.difference(&self.spoken_for).copied().collect()
    }

    pub(crate) fn is_spoken_for(&self, publisher: &PublisherId) -> bool {
        self.spoken_for.contains(publisher)
    }

    /// A publisher became a member.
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
    fn whoever_came_from_the_fullest_block_gives_way_and_who_is_spoken_for_never_does() {
        let (mut newcomers, most) = (Newcomers::default(), STRANGERS_KNOWN_MAX as u64);
        assert_eq!(newcomers.arrived(stranger(0), 1), None);
        for number in 1..most {
            assert_eq!(newcomers.arrived(stranger(number), 2), None);
        }
        newcomers.speak_for([stranger(1)].into());
        assert_eq!(
            newcomers.arrived(stranger(most), 2),
            None,
            "there is room again"
        );
        assert_eq!(
            newcomers.arrived(stranger(most + 1), 2),
            Some(stranger(2)),
            "not the only one from elsewhere"
        );
        assert_eq!(newcomers.arrived(stranger(most + 2), 3), Some(stranger(3)));
    }
}
