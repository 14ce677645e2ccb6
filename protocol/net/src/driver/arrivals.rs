//! Arrival times of gossiped heads, for measuring propagation latency. Not persisted.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use kreisnetz_catalog::Position;
use kreisnetz_identity::PublisherId;

/// Maximum number of arrival times that are kept per publisher.
const HEADS_MAX: usize = 16;

/// The arrival times of recently gossiped catalog updates.
#[derive(Debug, Default)]
pub(super) struct Arrivals {
    publishers: BTreeMap<PublisherId, VecDeque<(Position, Duration)>>,
}

impl Arrivals {
    pub(super) fn heard(&mut self, publisher: PublisherId, position: Position, now: Duration) {
        let heads = self.publishers.entry(publisher).or_default();
        heads.push_back((position, now));
        if heads.len() > HEADS_MAX {
            heads.pop_front();
        }
    }

    pub(super) fn of(&self, publisher: &PublisherId) -> Vec<(Position, Duration)> {
        self.publishers
            .get(publisher)
            .into_iter()
            .flatten()
            .copied()
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_latest_arrival_times_are_kept() {
        let uelzen = PublisherId::from_bytes([1; 32]);
        let mut arrivals = Arrivals::default();
        for seq in 1..=20 {
            arrivals.heard(uelzen, Position { epoch: 1, seq }, Duration::from_secs(seq));
        }
        let heard = arrivals.of(&uelzen);
        assert_eq!((heard.len(), heard[0].0.seq), (HEADS_MAX, 5));
    }
}
