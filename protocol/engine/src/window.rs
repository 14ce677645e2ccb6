//! Congestion window for requests that await their first frame.
//!
//! The window uses slow start and additive increase, multiplicative decrease (Chiu and Jain 1989),
//! like TCP congestion avoidance (RFC 5681, section 3.1). The congestion signal is the latency of
//! the first frame. A late response is the only sign of overload, whether the overload is local, at
//! the peer or on a shared machine. Loss would show only after the work had been wasted.
//!
//! Late requests leave the window, so that a few silent peers cannot occupy all slots.
//!
//! A fixed limit is not enough. With four requests per peer, 400 nodes on two cores produced
//! 161,000 timeouts, and were not in sync after 33 minutes.

use std::collections::BTreeSet;

use crate::RequestId;
use crate::limits::{LATE_MS, WINDOW_MAX, WINDOW_MIN, WINDOW_START};

/// Fixed-point scale of the window size. One request equals this many units.
const PARTS: u32 = 1_024;

/// A congestion window that limits the number of unanswered requests across all peers.
#[derive(Debug)]
pub(crate) struct Window {
    /// Window size in fixed-point units.
    size: u32,
    /// Whether the window is in slow start, i.e. no response has been late yet.
    is_starting: bool,
    /// The unanswered requests, ordered by deadline.
    waiting: BTreeSet<(u64, RequestId)>,
}

impl Window {
    pub(crate) const fn new() -> Self {
        Self {
            size: WINDOW_START * PARTS,
            is_starting: true,
            waiting: BTreeSet::new(),
        }
    }

    /// Whether another request may be sent.
    pub(crate) fn has_capacity(&self) -> bool {
        self.waiting.len() < (self.size / PARTS) as usize
    }

    /// Whether no request is waiting for its response.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Records a sent request. Returns the time at which its response becomes overdue.
    pub(crate) fn sent(&mut self, request: RequestId, now: u64) -> u64 {
        let late = now + LATE_MS;
        self.waiting.insert((late, request));
        late
    }

    /// Records that the response to `request` has started, and grows the window if it was on time.
    /// `late` is the deadline that `sent` returned.
    pub(crate) fn responded(&mut self, request: RequestId, late: u64) {
        if self.waiting.remove(&(late, request)) {
            let more = if self.is_starting {
                PARTS
            } else {
                (PARTS * PARTS / self.size).max(1)
            };
            self.size = (self.size + more).min(WINDOW_MAX * PARTS);
        }
    }

    /// Stops waiting for `request`, without changing the window size. `late` is the request's
    /// deadline.
    pub(crate) fn ended(&mut self, request: RequestId, late: u64) {
        self.waiting.remove(&(late, request));
    }

    /// Removes the overdue requests and shrinks the window.
    pub(crate) fn expire(&mut self, now: u64) {
        while let Some(&(late, request)) = self.waiting.first()
            && late <= now
        {
            self.waiting.remove(&(late, request));
            self.size = (self.size - self.size / 8).max(WINDOW_MIN * PARTS);
            self.is_starting = false;
        }
    }

    /// Returns the next time at which a response becomes overdue.
    pub(crate) fn deadline(&self) -> u64 {
        self.waiting.first().map_or(u64::MAX, |(late, _)| *late)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sends requests until the window is full, then answers the first `responded` of them. Returns
    /// the number sent.
    fn round(window: &mut Window, next: &mut u64, now: u64, responded: usize) -> usize {
        let mut sent = Vec::new();
        while window.has_capacity() {
            *next += 1;
            sent.push((RequestId(*next), window.sent(RequestId(*next), now)));
        }
        for (request, late) in sent.iter().take(responded) {
            window.responded(*request, *late);
        }
        window.expire(now + LATE_MS);
        sent.len()
    }

    #[test]
    fn doubles_during_slow_start() {
        let mut window = Window::new();
        let mut next = 0;
        let sent: Vec<usize> = (0..3)
            .map(|number| round(&mut window, &mut next, number * LATE_MS, usize::MAX))
            .collect();
        let start = WINDOW_START as usize;
        assert_eq!(sent, [start, 2 * start, 4 * start]);
    }

    #[test]
    fn window_shrinks_to_its_minimum_when_requests_are_late() {
        let mut window = Window::new();
        let mut next = 0;
        let sent: Vec<usize> = (0..40)
            .map(|number| round(&mut window, &mut next, number * LATE_MS, 0))
            .collect();
        assert!(sent.windows(2).all(|two| two[1] <= two[0]), "{sent:?}");
        assert_eq!(sent.last(), Some(&(WINDOW_MIN as usize)));
    }

    #[test]
    fn tolerates_some_silent_peers() {
        let mut window = Window::new();
        let mut next = 0;
        let mut sent = 0;
        for number in 0..200 {
            let slots = (window.size / PARTS) as usize;
            sent = round(&mut window, &mut next, number * LATE_MS, slots - slots / 10);
        }
        assert!(sent >= 8, "{sent}");
    }

    #[test]
    fn window_grows_linearly_after_a_late_response() {
        let mut window = Window::new();
        let mut next = 0;
        round(&mut window, &mut next, 0, WINDOW_START as usize - 1);
        let before = window.size / PARTS;
        for number in 1..=4 {
            round(&mut window, &mut next, number * LATE_MS, usize::MAX);
        }
        assert!(
            (before + 3..=before + 5).contains(&(window.size / PARTS)),
            "{before}, then {}",
            window.size / PARTS
        );
    }

    #[test]
    fn finished_request_does_not_time_out() {
        let mut window = Window::new();
        let before = window.size;
        let late = window.sent(RequestId(1), 0);
        assert_eq!(window.deadline(), LATE_MS);
        window.ended(RequestId(1), late);
        window.expire(LATE_MS);
        assert_eq!((window.size, window.deadline()), (before, u64::MAX));
    }
}
