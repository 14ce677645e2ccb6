//! The table of next tries: when to ask one neighbour for each need.
//!
//! Each neighbour has its own table, so that the failures of one source never delay another.

use std::collections::{BTreeMap, BTreeSet};

use crate::backoff::Pace;
use crate::need::{Lane, Need};

/// The needs that one neighbour can meet, each with its next try.
///
/// A need is never given up. It leaves the table only when it is no longer derived.
#[derive(Debug, Default)]
pub(crate) struct Retries {
    tries: BTreeMap<Need, Try>,
    /// The needs that are not suspended, in the order in which they are due.
    queue: BTreeSet<(Lane, u64, Need)>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Try {
    lane: Lane,
    pub(crate) due: u64,
    pub(crate) failures: u32,
    /// When the need was added, or last failed.
    pub(crate) waiting_since: u64,
    /// Whether to ask for the whole catalog, because this neighbour's delta did not fit.
    pub(crate) is_full: bool,
}

impl Retries {
    /// Adds a need that is due at once. A known need keeps its next try.
    pub(crate) fn insert(&mut self, need: Need, lane: Lane, now: u64) {
        match self.tries.get(&need) {
            Some(known) if known.lane == lane => {}
            Some(_) => self.update(need, |known| known.lane = lane),
            None => {
                let first = Try {
                    lane,
                    due: now,
                    failures: 0,
                    waiting_since: now,
                    is_full: false,
                };
                self.tries.insert(need, first);
                self.resume(need);
            }
        }
    }

    pub(crate) fn remove(&mut self, need: Need) {
        self.suspend(need);
        self.tries.remove(&need);
    }

    pub(crate) fn get(&self, need: Need) -> Option<&Try> {
        self.tries.get(&need)
    }

    pub(crate) fn needs(&self) -> impl Iterator<Item = Need> {
        self.tries.keys().copied()
    }

    /// Takes a need out of the queue while a request for it runs. Returns whether it was queued.
    pub(crate) fn suspend(&mut self, need: Need) -> bool {
        let known = self.tries.get(&need);
        known.is_some_and(|known| self.queue.remove(&(known.lane, known.due, need)))
    }

    pub(crate) fn resume(&mut self, need: Need) {
        if let Some(known) = self.tries.get(&need) {
            self.queue.insert((known.lane, known.due, need));
        }
    }

    /// Moves the next try to `due`, without counting a failure.
    pub(crate) fn reschedule(&mut self, need: Need, due: u64) {
        self.update(need, |known| known.due = due);
    }

    /// Counts a failure, and queues the next try after a back-off, or at `not_before` if that is
    /// later.
    pub(crate) fn failed(&mut self, need: Need, now: u64, pace: Pace, not_before: u64) {
        self.update(need, |known| {
            known.due = not_before.max(now + pace.wait(known.failures));
            known.failures = known.failures.saturating_add(1);
            known.waiting_since = now;
        });
        self.resume(need);
    }

    pub(crate) fn require_full(&mut self, need: Need) {
        self.update(need, |known| known.is_full = true);
    }

    /// Forgets the failures of a need, and makes it due.
    pub(crate) fn reset(&mut self, need: Need, now: u64) {
        self.update(need, |known| {
            known.due = now;
            known.failures = 0;
            known.is_full = false;
        });
    }

    /// Returns the needs of `lane` that are due, with the times since when, oldest first.
    pub(crate) fn due(&self, lane: Lane, now: u64) -> impl Iterator<Item = (u64, Need)> {
        let due = (lane, 0, Need::MIN)..(lane, now + 1, Need::MIN);
        self.queue.range(due).map(|(_, due, need)| (*due, *need))
    }

    /// Returns when the next need becomes due. Those that are due already wait for a free slot.
    pub(crate) fn deadline(&self, now: u64) -> u64 {
        if self.queue.is_empty() {
            return u64::MAX;
        }
        let next_in = |lane| {
            let later = (lane, now + 1, Need::MIN)..(lane, u64::MAX, Need::MIN);
            self.queue.range(later).next().map(|(_, due, _)| *due)
        };
        let next = Lane::ALL.into_iter().filter_map(next_in).min();
        next.unwrap_or(u64::MAX)
    }

    /// Changes a try, and keeps it suspended if it was.
    fn update(&mut self, need: Need, change: impl FnOnce(&mut Try)) {
        let was_queued = self.suspend(need);
        if let Some(known) = self.tries.get_mut(&need) {
            change(known);
        }
        if was_queued {
            self.resume(need);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::{RETRY_MS_MAX, RETRY_MS_MIN};

    fn due(retries: &Retries, now: u64) -> Vec<Need> {
        let due = retries.due(Lane::Inquiry, now);
        due.map(|(_, need)| need).collect()
    }

    #[test]
    fn need_is_never_given_up() {
        let mut retries = Retries::default();
        retries.insert(Need::Introduction, Lane::Inquiry, 0);
        retries.failed(Need::Introduction, 0, Pace::SOON, 0);
        assert_eq!(retries.deadline(0), RETRY_MS_MIN);

        for _ in 0..100 {
            retries.failed(Need::Introduction, 0, Pace::SOON, 0);
        }
        assert_eq!(due(&retries, RETRY_MS_MAX - 1), []);
        assert_eq!(due(&retries, RETRY_MS_MAX), [Need::Introduction]);
    }

    #[test]
    fn deriving_a_need_again_keeps_its_state() {
        let mut retries = Retries::default();
        retries.insert(Need::Introduction, Lane::Guess, 0);
        retries.suspend(Need::Introduction);
        retries.insert(Need::Introduction, Lane::Inquiry, 5);
        assert_eq!(due(&retries, 5), []);

        retries.resume(Need::Introduction);
        assert_eq!(due(&retries, 0), [Need::Introduction]);
    }
}
