//! Deadlines that are extended whenever there is progress. A busy machine then slows a run down but
//! does not make it fail.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

use crate::interrupt;

/// Maximum time to wait without progress. It exceeds the five-minute reconciliation interval, so
/// that a node can recover from a missed announcement.
pub(crate) const STALL_MAX: Duration = Duration::from_secs(6 * 60);
/// Overall timeout, as a multiple of the time allowed without progress.
pub(crate) const STALLS_MAX: u32 = 10;
/// Initial polling interval.
const POLL_MIN: Duration = Duration::from_millis(50);
const POLL_MAX: Duration = Duration::from_secs(5);
const BACKOFF_DIVISOR: u32 = 20;

/// A deadline that resets whenever a new state is observed.
#[derive(Debug)]
pub(crate) struct Deadline {
    stall_max: Duration,
    started: Instant,
    last_progress: Instant,
    seen: BTreeSet<String>,
}

impl Deadline {
    pub(crate) fn new(stall_max: Duration, now: Instant) -> Self {
        Self {
            stall_max,
            started: now,
            last_progress: now,
            seen: BTreeSet::new(),
        }
    }

    /// Records an observed state. Each new state after the first counts as progress and extends the
    /// deadline.
    pub(crate) fn observe(&mut self, state: String, now: Instant) {
        if self.seen.insert(state) && self.seen.len() > 1 {
            self.last_progress = now;
        }
    }

    pub(crate) fn has_expired(&self, now: Instant) -> bool {
        now >= self.last_progress + self.stall_max
            || now >= self.started + self.stall_max * STALLS_MAX
    }
}

/// Repeats `attempt` as long as it fails with a transient error.
///
/// A change in the error message counts as progress, so the message should include the operation's
/// current state.
///
/// # Errors
///
/// Returns a non-transient error immediately. Returns the last transient error on Ctrl-C, or after
/// `stall_max` without progress.
pub fn retry<T, E: Display>(
    stall_max: Duration,
    is_transient: impl Fn(&E) -> bool,
    mut attempt: impl FnMut() -> Result<T, E>,
) -> Result<T, E> {
    let started = Instant::now();
    let mut deadline = Deadline::new(stall_max, started);
    loop {
        let error = match attempt() {
            Err(error) if is_transient(&error) => error,
            result => return result,
        };
        deadline.observe(error.to_string(), Instant::now());
        if deadline.has_expired(Instant::now()) || interrupt::is_pending() {
            return Err(error);
        }
        thread::sleep((started.elapsed() / BACKOFF_DIVISOR).clamp(POLL_MIN, POLL_MAX));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Simulates a wait that polls `state` once per second. Returns the number of seconds until it
    /// times out.
    fn fails_after(state: impl Fn(u64) -> u64) -> Option<u64> {
        let start = Instant::now();
        let mut deadline = Deadline::new(Duration::from_secs(10), start);
        (0..1_000).find(|second| {
            let now = start + Duration::from_secs(*second);
            deadline.observe(state(*second).to_string(), now);
            deadline.has_expired(now)
        })
    }

    #[test]
    fn deadline_is_extended_while_there_is_progress() {
        assert_eq!(fails_after(|_| 0), Some(10));
        assert_eq!(fails_after(|second| second.min(50) / 5), Some(60));
    }

    #[test]
    fn last_error_is_returned_after_a_stall() {
        let stalled = retry(
            Duration::from_millis(120),
            |_| true,
            || Err::<(), _>("1 of 2"),
        );
        assert_eq!(stalled, Err("1 of 2"));
    }

    #[test]
    fn wait_times_out_if_state_oscillates() {
        assert_eq!(fails_after(|second| second % 2), Some(11));
    }

    #[test]
    fn wait_times_out_despite_continuous_progress() {
        assert_eq!(fails_after(|second| second), Some(100));
    }
}
