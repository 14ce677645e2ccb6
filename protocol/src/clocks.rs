//! Estimates the offset between the local wall clock and the clocks of other members' nodes.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::{PublisherId, Timestamp};

use crate::limits::{IDLE_MS_MAX, QUESTIONS_PER_PEER};
use crate::{Moment, NodeOwners, RequestId};

/// Offset of the local clock from the clocks of other members.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct ClockDifference {
    /// Seconds the local clock is ahead of the members' median. Negative if it is behind.
    pub seconds: i64,
    /// Number of distinct members with a clock sample.
    pub members: usize,
}

/// Clock samples of connected peers. `P` identifies a peer.
#[derive(Debug)]
pub(crate) struct Clocks<P> {
    due: BTreeSet<P>,
    asked: BTreeMap<RequestId, ClockRequest<P>>,
    /// Each queried peer's wall time at the origin of the engine's monotonic clock, in Unix
    /// seconds. `None` until the peer responds. Unaffected by changes to the local wall clock.
    began: BTreeMap<P, Option<i64>>,
}

#[derive(Debug)]
struct ClockRequest<P> {
    peer: P,
    at: u64,
}

impl<P: Clone + Ord> Clocks<P> {
    pub(crate) const fn new() -> Self {
        Self {
            due: BTreeSet::new(),
            asked: BTreeMap::new(),
            began: BTreeMap::new(),
        }
    }

    /// Schedules a clock request to a peer.
    pub(crate) fn plan(&mut self, peer: &P) {
        self.due.insert(peer.clone());
    }

    /// Whether a peer has been queried since it connected.
    pub(crate) fn has_asked(&self, peer: &P) -> bool {
        self.began.contains_key(peer)
    }

    /// Takes the peers to query now. `others` counts a peer's other requests in flight. Peers
    /// without a free slot stay queued.
    pub(crate) fn take_due(&mut self, others: impl Fn(&P) -> usize) -> BTreeSet<P> {
        let asked = &self.asked;
        self.due
            .extract_if(.., |peer| {
                answering(asked, peer) + others(peer) < QUESTIONS_PER_PEER
            })
            .collect()
    }

    /// Returns the number of clock requests in flight to a peer.
    pub(crate) fn under_way(&self, peer: &P) -> usize {
        answering(&self.asked, peer)
    }

    pub(crate) fn asked(&mut self, request: RequestId, peer: P, at: u64) {
        self.began.entry(peer.clone()).or_default();
        self.asked.insert(request, ClockRequest { peer, at });
    }

    pub(crate) fn peer(&self, request: RequestId) -> Option<&P> {
        self.asked.get(&request).map(|asked| &asked.peer)
    }

    /// Records a peer's time, assuming it was read halfway through the round trip.
    pub(crate) fn told(&mut self, request: RequestId, theirs: Timestamp, now: u64) {
        let Some(ClockRequest { peer, at }) = self.asked.remove(&request) else {
            return;
        };
        let shown_at = at + now.saturating_sub(at) / 2;
        let began = seconds(theirs.as_seconds()).saturating_sub(seconds(shown_at / 1_000));
        self.began.insert(peer, Some(began));
    }

    /// Ends a request without recording a sample.
    pub(crate) fn end(&mut self, request: RequestId) -> Option<P> {
        self.asked.remove(&request).map(|asked| asked.peer)
    }

    /// Removes a disconnected peer.
    pub(crate) fn forget(&mut self, peer: &P) {
        self.due.remove(peer);
        self.began.remove(peer);
        self.asked.retain(|_, asked| asked.peer != *peer);
    }

    /// Returns how many seconds the local clock is ahead of a peer's.
    fn ahead_of(&self, peer: &P, now: Moment) -> Option<i64> {
        let theirs = (*self.began.get(peer)?)?;
        Some(
            seconds(now.wall.as_seconds())
                .saturating_sub(seconds(now.millis / 1_000))
                .saturating_sub(theirs),
        )
    }

    /// Compares the local clock with the median of other members' clocks.
    pub(crate) fn difference(
        &self,
        owners: &NodeOwners<P>,
        counts: impl Fn(&PublisherId) -> bool,
        now: Moment,
    ) -> Option<ClockDifference> {
        let told = self
            .began
            .iter()
            .filter(|(_, began)| began.is_some())
            .map(|(peer, _)| peer);
        let voices = owners.voices(told, counts);
        let mut ahead: Vec<i64> = voices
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

    /// Returns the requests that have timed out.
    pub(crate) fn overdue(&self, now: u64) -> Vec<RequestId> {
        self.asked
            .iter()
            .filter(|(_, asked)| asked.at + IDLE_MS_MAX <= now)
            .map(|(request, _)| *request)
            .collect()
    }

    /// Returns the time of the next timeout.
    pub(crate) fn deadline(&self) -> u64 {
        self.asked
            .values()
            .map(|asked| asked.at + IDLE_MS_MAX)
            .min()
            .unwrap_or(u64::MAX)
    }
}

fn answering<P: PartialEq>(asked: &BTreeMap<RequestId, ClockRequest<P>>, peer: &P) -> usize {
    asked.values().filter(|asked| asked.peer == *peer).count()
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
    fn uses_median_of_one_clock_per_member() {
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
        for (number, (peer, shown)) in (0..).map(RequestId).zip(shown) {
            clocks.asked(number, peer, 1_000);
            clocks.told(number, Timestamp::from_seconds(shown), 3_000);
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
        assert!(!clocks.has_asked(&"uelzen") && clocks.has_asked(&"lörrach"));
    }

    #[test]
    fn extreme_timestamp_saturates() {
        let mut clocks = Clocks::new();
        clocks.asked(RequestId(1), "mallory", 0);
        clocks.told(RequestId(1), Timestamp::from_seconds(u64::MAX), 0);
        assert!(
            clocks
                .ahead_of(&"mallory", at(0, 5_000))
                .is_some_and(|ahead| ahead < -1_000_000)
        );
    }
}
