//! Records when heads arrive, to measure propagation delay. Not persisted.

use std::collections::BTreeMap;

use kreisnetz_catalog::Position;

/// Maximum number of arrival times kept per publisher.
pub const RECEIVED_MAX: usize = 64;

/// Arrival times of a publisher's recent heads, in Unix milliseconds.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct ArrivalTimes(BTreeMap<Position, u64>);

impl ArrivalTimes {
    /// Records the arrival time of a head, evicting the oldest if necessary.
    pub fn record(&mut self, position: Position, unix_ms: u64) {
        self.0.insert(position, unix_ms);
        if self.0.len() > RECEIVED_MAX {
            self.0.pop_first();
        }
    }

    /// Returns the arrival time of a head in Unix milliseconds, if known.
    pub fn unix_ms(&self, position: Position) -> Option<u64> {
        self.0.get(&position).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evicts_oldest_timestamp_when_full() {
        let mut received = ArrivalTimes::default();
        let at = |seq| Position { epoch: 1, seq };
        for seq in 1..=RECEIVED_MAX as u64 + 1 {
            received.record(at(seq), 1_000 + seq);
        }
        assert_eq!(
            (
                received.unix_ms(at(1)),
                received.unix_ms(at(2)),
                received.unix_ms(at(65))
            ),
            (None, Some(1_002), Some(1_065))
        );
    }
}
