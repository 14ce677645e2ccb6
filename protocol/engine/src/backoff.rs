//! Exponential back-off: the paces at which requests are repeated, and a table for dials.
//!
//! The usual crates for this sleep or draw random numbers, whereas the engine must run in virtual
//! time.

use std::collections::BTreeMap;

use crate::limits::{
    BACKOFF_MS_MIN, DAY_MS, HOUR_MS, OFFER_MS_MIN, RETRY_MS_MAX, RETRY_MS_MIN, ROUND_MS,
};

/// A wait that doubles with each failure, up to a maximum.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pace {
    pub(crate) first_ms: u64,
    pub(crate) longest_ms: u64,
}

impl Pace {
    /// For something that a known node offers.
    pub(crate) const SOON: Self = Self::new(RETRY_MS_MIN, RETRY_MS_MAX);
    /// For something that a guest offers.
    pub(crate) const GUEST: Self = Self::new(RETRY_MS_MIN, HOUR_MS);
    /// For a catalog that has arrived, and could not be stored.
    pub(crate) const UNSTORABLE: Self = Self::new(RETRY_MS_MIN, ROUND_MS);
    /// For something that may be unreadable, or not exist at all.
    pub(crate) const RARELY: Self = Self::new(1_000, HOUR_MS);
    /// For something that a neighbour may get at any time, without offering it.
    pub(crate) const UNOFFERED: Self = Self::new(1_000, ROUND_MS);
    /// For handing a catalog that lost a fork to its publisher.
    pub(crate) const HANDBACK: Self = Self::new(OFFER_MS_MIN, DAY_MS);

    const fn new(first_ms: u64, longest_ms: u64) -> Self {
        Self {
            first_ms,
            longest_ms,
        }
    }

    /// Returns the wait in milliseconds after a failure that follows `earlier` ones.
    pub(crate) fn wait(self, earlier: u32) -> u64 {
        let factor = 1_u64.checked_shl(earlier).unwrap_or(u64::MAX);
        self.first_ms.saturating_mul(factor).min(self.longest_ms)
    }
}

/// Earliest retry time per peer, in milliseconds of a monotonic clock.
#[derive(Clone, Debug)]
pub struct Backoff<P> {
    waits: BTreeMap<P, Wait>,
    peers_max: usize,
}

#[derive(Clone, Copy, Debug, Default)]
struct Wait {
    failures: u32,
    until: u64,
}

impl<P: Ord + Clone> Backoff<P> {
    /// Creates an empty table for up to `peers_max` peers. In a full table, a new peer replaces the
    /// one whose back-off ends first.
    pub const fn new(peers_max: usize) -> Self {
        Self {
            waits: BTreeMap::new(),
            peers_max,
        }
    }

    /// Records a failed attempt and doubles the peer's back-off, up to `max`.
    pub fn failed(&mut self, peer: &P, now: u64, max: u64, jitter: impl FnOnce(u64) -> u64) {
        let wait = self.wait(peer);
        wait.until = now + jitter(Pace::new(BACKOFF_MS_MIN, max).wait(wait.failures));
        wait.failures = wait.failures.saturating_add(1);
    }

    /// Delays the next attempt with `peer` until the given time, without counting a failure.
    pub fn defer(&mut self, peer: &P, until: u64) {
        let wait = self.wait(peer);
        wait.until = wait.until.max(until);
    }

    /// Resets the back-off of a peer.
    pub fn forget(&mut self, peer: &P) {
        self.waits.remove(peer);
    }

    /// Allows all peers to be retried immediately. Their failure counts are kept.
    pub fn end_waits(&mut self) {
        for wait in self.waits.values_mut() {
            wait.until = 0;
        }
    }

    /// Returns when a peer's back-off ends, or 0 for an unknown peer.
    pub fn until(&self, peer: &P) -> u64 {
        self.waits.get(peer).map_or(0, |wait| wait.until)
    }

    fn wait(&mut self, peer: &P) -> &mut Wait {
        if self.waits.len() >= self.peers_max && !self.waits.contains_key(peer) {
            let first = self.waits.iter().min_by_key(|(_, wait)| wait.until);
            if let Some(first) = first.map(|(peer, _)| peer.clone()) {
                self.waits.remove(&first);
            }
        }
        self.waits.entry(peer.clone()).or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::BACKOFF_MS_MAX;

    fn failed(backoff: &mut Backoff<&str>, peer: &'static str, now: u64) {
        backoff.failed(&peer, now, BACKOFF_MS_MAX, |wait| wait);
    }

    #[test]
    fn wait_doubles_up_to_maximum() {
        let waits = [0, 3, 64].map(|earlier| Pace::SOON.wait(earlier));
        assert_eq!(waits, [200, 1_600, RETRY_MS_MAX]);
    }

    #[test]
    fn cancelling_backoff_preserves_failure_count() {
        let mut backoff = Backoff::new(9);
        for _ in 0..4 {
            failed(&mut backoff, "uelzen", 0);
        }
        backoff.end_waits();
        assert_eq!(backoff.until(&"uelzen"), 0);
        failed(&mut backoff, "uelzen", 0);
        assert_eq!(backoff.until(&"uelzen"), 80_000);
    }

    #[test]
    fn evicts_entry_closest_to_expiry_when_full() {
        let mut backoff = Backoff::new(2);
        for (now, peer) in [(2, "coesfeld"), (1, "uelzen"), (3, "aurich")] {
            failed(&mut backoff, peer, now);
        }
        assert_eq!(backoff.waits.len(), 2);
        assert_eq!(backoff.until(&"uelzen"), 0);
    }
}
