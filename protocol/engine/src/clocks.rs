//! Estimates the offset between the local wall clock and the clocks of other members' nodes.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::{PublisherId, Timestamp};

use crate::{Moment, NodeOwners};

/// Offset of the local clock from the clocks of other members.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct ClockDifference {
    /// Seconds by which the local clock is ahead of the members' median. Negative if it is behind.
    pub seconds: i64,
    /// Number of distinct members with a clock sample.
    pub members: usize,
}

/// Clock samples of connected peers. `P` identifies a peer.
#[derive(Debug)]
pub(crate) struct Clocks<P> {
    due: BTreeSet<P>,
    /// Offset of each peer's clock from our monotonic clock, in seconds. `None` until the peer has
    /// responded.
    origins: BTreeMap<P, Option<i64>>,
}

impl<P: Clone + Ord> Clocks<P> {
    pub(crate) const fn new() -> Self {
        Self {
            due: BTreeSet::new(),
            origins: BTreeMap::new(),
        }
    }

    /// Schedules a clock request to a peer.
    pub(crate) fn plan(&mut self, peer: &P) {
        self.due.insert(peer.clone());
    }

    /// Whether `peer` has been asked for its time since it connected.
    pub(crate) fn is_queried(&self, peer: &P) -> bool {
        self.origins.contains_key(peer)
    }

    /// Dequeues the peers that can now be asked for their time. `has_slot` returns whether a peer
    /// can take another request.
    pub(crate) fn take_due(&mut self, has_slot: impl Fn(&P) -> bool) -> Vec<P> {
        self.due.extract_if(.., |peer| has_slot(peer)).collect()
    }

    pub(crate) fn set_queried(&mut self, peer: P) {
        self.origins.entry(peer).or_default();
    }

    /// Records the time that a peer has reported, corrected for network latency.
    pub(crate) fn add_sample(&mut self, peer: P, theirs: Timestamp, sent_at: u64, now: u64) {
        let read_at = sent_at + now.saturating_sub(sent_at) / 2;
        let origin = seconds(theirs.as_seconds()).saturating_sub(seconds(read_at / 1_000));
        self.origins.insert(peer, Some(origin));
    }

    /// Removes a disconnected peer.
    pub(crate) fn forget(&mut self, peer: &P) {
        self.due.remove(peer);
        self.origins.remove(peer);
    }

    /// Returns how many seconds the local clock is ahead of a peer's.
    fn ahead_of(&self, peer: &P, now: Moment) -> Option<i64> {
        let theirs = (*self.origins.get(peer)?)?;
        Some(
            seconds(now.wall.as_seconds())
                .saturating_sub(seconds(now.millis / 1_000))
                .saturating_sub(theirs),
        )
    }

    /// Compares the local clock with the median of other members' clocks, one for each member.
    pub(crate) fn difference(
        &self,
        owners: &NodeOwners<P>,
        may_vote: impl Fn(&PublisherId) -> bool,
        now: Moment,
    ) -> Option<ClockDifference> {
        let sampled = self
            .origins
            .iter()
            .filter(|(_, origins)| origins.is_some())
            .map(|(peer, _)| peer);
        let voters = owners.voters(sampled, may_vote);
        let mut ahead: Vec<i64> = voters
            .into_values()
            .filter_map(|peer| self.ahead_of(peer, now))
            .collect();
        ahead.sort_unstable();

        // With an even number of samples there are two medians. Pick the one closer to our clock,
        // since one wrong clock out of two proves nothing.
        let middle = ahead.len().saturating_sub(1) / 2..=ahead.len() / 2;
        let seconds = *ahead
            .get(middle)?
            .iter()
            .min_by_key(|ahead| ahead.unsigned_abs())?;
        Some(ClockDifference {
            seconds,
            members: ahead.len(),
        })
    }
}

fn seconds(count: u64) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: u64, wall: u64) -> Moment {
        Moment {
            millis,
            wall: Timestamp::from_seconds(wall),
        }
    }

    #[test]
    fn clock_offset_is_the_median_across_members() {
        let county = |number: u8| PublisherId::from_bytes([number; 32]);
        let nodes = [
            ("coesfeld", 1),
            ("coesfeld-2", 1),
            ("coesfeld-3", 1),
            ("lörrach", 2),
            ("uelzen", 3),
        ];
        let owners: NodeOwners<&str> = nodes
            .into_iter()
            .map(|(peer, number)| (peer, county(number)))
            .collect();
        let mut clocks = Clocks::new();
        let shown = [
            ("coesfeld", 9_000),
            ("coesfeld-2", 9_000),
            ("coesfeld-3", 9_000),
            ("lörrach", 5_001),
            ("uelzen", 5_000),
            ("mallory", 1),
        ];
        for (peer, shown) in shown {
            clocks.add_sample(peer, Timestamp::from_seconds(shown), 1_000, 3_000);
        }
        assert_eq!(
            clocks.difference(&owners, |_| true, at(2_000, 5_001)),
            Some(ClockDifference {
                seconds: 0,
                members: 3
            })
        );
        assert_eq!(
            clocks
                .difference(&owners, |_| true, at(62_000, 5_000))
                .map(|difference| difference.seconds),
            Some(-61)
        );
        clocks.forget(&"uelzen");
        assert!(!clocks.is_queried(&"uelzen") && clocks.is_queried(&"lörrach"));
    }

    #[test]
    fn extreme_timestamp_saturates() {
        let mut clocks = Clocks::new();
        clocks.add_sample("mallory", Timestamp::from_seconds(u64::MAX), 0, 0);
        assert!(
            clocks
                .ahead_of(&"mallory", at(0, 5_000))
                .is_some_and(|ahead| ahead < -1_000_000)
        );
    }
}
