//! Parks inbound requests for a catalog that is still being pulled, until it is stored.
//!
//! A head travels faster than its catalog. A node requests the catalog from the announcing peer,
//! which has usually only just started its own pull. Responding with `Absent` would add a delay and
//! a retry at every hop.

use std::collections::BTreeMap;

use kreisnetz_catalog::Rank;
use kreisnetz_identity::PublisherId;

use crate::StreamToken;
use crate::limits::{PARKED_MAX, PARKED_MS_MAX};

/// Parked requests by publisher.
#[derive(Debug, Default)]
pub(crate) struct WaitingRequests {
    waiting: BTreeMap<PublisherId, Vec<Waiting>>,
    count: usize,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct Waiting {
    pub(crate) stream: StreamToken,
    pub(crate) since: Option<Rank>,
    until: u64,
}

impl WaitingRequests {
    /// Parks a request. Returns `false` if the table is full.
    pub(crate) fn park(
        &mut self,
        publisher: PublisherId,
        stream: StreamToken,
        since: Option<Rank>,
        now: u64,
    ) -> bool {
        if self.count >= PARKED_MAX {
            return false;
        }
        self.count += 1;
        self.waiting.entry(publisher).or_default().push(Waiting {
            stream,
            since,
            until: now + PARKED_MS_MAX,
        });
        true
    }

    /// Removes and returns the parked requests for a catalog.
    pub(crate) fn take(&mut self, publisher: &PublisherId) -> Vec<Waiting> {
        let waiting = self.waiting.remove(publisher).unwrap_or_default();
        self.count -= waiting.len();
        waiting
    }

    /// Returns the publishers with at least one expired request. All their requests are then
    /// released together.
    pub(crate) fn overdue(&self, now: u64) -> Vec<PublisherId> {
        let is_over = |waiting: &&Vec<Waiting>| waiting.iter().any(|waiting| waiting.until <= now);
        self.waiting
            .iter()
            .filter(|(_, waiting)| is_over(waiting))
            .map(|(publisher, _)| *publisher)
            .collect()
    }

    /// Returns when the next request expires.
    pub(crate) fn deadline(&self) -> u64 {
        self.waiting
            .values()
            .flatten()
            .map(|waiting| waiting.until)
            .min()
            .unwrap_or(u64::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const UELZEN: PublisherId = PublisherId::from_bytes([3; 32]);

    #[test]
    fn parks_until_taken_or_expired() {
        let mut waiting = WaitingRequests::default();
        assert!(waiting.park(UELZEN, StreamToken(1), None, 100));
        assert_eq!(
            (waiting.deadline(), waiting.overdue(100)),
            (100 + PARKED_MS_MAX, vec![])
        );
        assert_eq!(waiting.overdue(100 + PARKED_MS_MAX), [UELZEN]);
        assert_eq!(waiting.take(&UELZEN).len(), 1);
        assert_eq!(waiting.deadline(), u64::MAX);
    }

    #[test]
    fn enforces_capacity() {
        let mut waiting = WaitingRequests::default();
        assert!((0..PARKED_MAX as u64).all(|stream| waiting.park(
            UELZEN,
            StreamToken(stream),
            None,
            0
        )));
        assert!(!waiting.park(UELZEN, StreamToken(u64::MAX), None, 0));
    }
}
