//! Per-peer exponential back-off with jitter, kept across reconnects. Requests and dials are
//! tracked separately.

use std::collections::BTreeMap;

use crate::limits::{BACKOFF_MS_MAX, BACKOFF_MS_MIN, BUSY_MS_MAX, BUSY_MS_MIN};

/// Back-off state of a peer, persisted across restarts.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct BackoffState<P> {
    pub peer: P,
    /// Number of consecutive failures.
    pub failures: u32,
    /// Remaining back-off in milliseconds.
    pub left_ms: u64,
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

    /// Restores the back-off state that was saved before a restart.
    pub(crate) fn restore(&mut self, saved: Vec<BackoffState<P>>, now: u64) {
        for saved in saved {
            let wait = self.wait(&saved.peer);
            wait.failures = saved.failures;
            wait.until = now + saved.left_ms.min(BACKOFF_MS_MAX + BACKOFF_MS_MAX / 4);
        }
    }

    /// Returns the state to persist across a restart.
    pub(crate) fn backoff_states(&self, now: u64) -> Vec<BackoffState<P>> {
        let saved = |(peer, wait): (&P, &Wait)| BackoffState {
            peer: peer.clone(),
            failures: wait.failures,
            left_ms: wait.until.saturating_sub(now),
        };
        self.waits.iter().map(saved).collect()
    }

    /// Records a failed attempt and doubles the peer's back-off, up to `max`.
    pub fn failed(&mut self, peer: &P, now: u64, max: u64, jitter: impl FnOnce(u64) -> u64) {
        let wait = self.wait(peer);
        wait.until = now + jitter(exponential(BACKOFF_MS_MIN, wait.failures, max));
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

    /// Returns when the next back-off ends.
    pub(crate) fn deadline(&self, now: u64) -> u64 {
        self.waits
            .values()
            .map(|wait| wait.until)
            .filter(|until| *until > now)
            .min()
            .unwrap_or(u64::MAX)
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

/// Returns `base * 2^doublings`, capped at `max`.
pub(crate) fn exponential(base: u64, doublings: u32, max: u64) -> u64 {
    base.saturating_mul(1_u64.checked_shl(doublings).unwrap_or(u64::MAX))
        .min(max)
}

/// Returns the earliest retry time after a `Busy` response that requests a delay of `millis`.
pub(crate) fn busy_until(now: u64, millis: u64) -> u64 {
    now + millis.clamp(BUSY_MS_MIN, BUSY_MS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failed(backoff: &mut Backoff<&str>, peer: &'static str, now: u64) {
        backoff.failed(&peer, now, BACKOFF_MS_MAX, |wait| wait);
    }

    #[test]
    fn wait_doubles_up_to_maximum() {
        assert_eq!(exponential(BACKOFF_MS_MIN, 0, BACKOFF_MS_MAX), 5_000);
        assert_eq!(exponential(BACKOFF_MS_MIN, 3, BACKOFF_MS_MAX), 40_000);
        assert_eq!(
            exponential(BACKOFF_MS_MIN, 64, BACKOFF_MS_MAX),
            BACKOFF_MS_MAX
        );
    }

    #[test]
    fn clamps_busy_delay() {
        assert_eq!(busy_until(7, 0), 7 + BUSY_MS_MIN);
        assert_eq!(busy_until(7, 1_000), 1_007);
        assert_eq!(busy_until(7, u64::MAX), 7 + BUSY_MS_MAX);
    }

    #[test]
    fn backoff_survives_restart_until_it_is_reset() {
        let mut backoff = Backoff::new(9);
        failed(&mut backoff, "coesfeld", 0);
        assert_eq!(backoff.until(&"coesfeld"), 5_000);
        assert_eq!(backoff.until(&"uelzen"), 0, "other peers are unaffected");
        let mut restarted = Backoff::new(9);
        restarted.restore(backoff.backoff_states(3_000), 100);
        assert_eq!(
            restarted.until(&"coesfeld"),
            2_100,
            "the back-off survives a restart"
        );
        failed(&mut restarted, "coesfeld", 10_000);
        assert_eq!(
            restarted.until(&"coesfeld"),
            20_000,
            "the failure count survives a restart"
        );
        restarted.forget(&"coesfeld");
        assert_eq!(restarted.until(&"coesfeld"), 0);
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
