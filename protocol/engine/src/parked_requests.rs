//! Parks inbound requests for a catalog that is still being pulled. The requests are served once
//! the catalog is stored.
//!
//! A head travels faster than its catalog. A node requests the catalog from the announcing peer,
//! which has usually only just started its own pull. Responding with `Absent` would add a delay and
//! a retry at every hop.

use std::collections::BTreeMap;

use kreisnetz_catalog::Rank;
use kreisnetz_identity::PublisherId;

use crate::StreamToken;
use crate::limits::{PARKED_MAX, PARKED_MS_MAX};

/// Inbound requests that are waiting for a catalog to be fetched.
#[derive(Debug, Default)]
pub(crate) struct ParkedRequests {
    parked: BTreeMap<PublisherId, Vec<Parked>>,
    count: usize,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct Parked {
    pub(crate) stream: StreamToken,
    pub(crate) since: Option<Rank>,
    until: u64,
}

impl ParkedRequests {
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
        self.parked.entry(publisher).or_default().push(Parked {
            stream,
            since,
            until: now + PARKED_MS_MAX,
        });
        true
    }

    /// Removes and returns the parked requests for a catalog.
    pub(crate) fn take(&mut self, publisher: &PublisherId) -> Vec<Parked> {
        let parked = self.parked.remove(publisher).unwrap_or_default();
        self.count -= parked.len();
        parked
    }

    /// Returns the publishers for which a parked request has timed out.
    pub(crate) fn overdue(&self, now: u64) -> Vec<PublisherId> {
        self.parked
            .iter()
            .filter(|(_, requests)| requests.iter().any(|request| request.until <= now))
            .map(|(publisher, _)| *publisher)
            .collect()
    }

    /// Returns when the next request expires.
    pub(crate) fn deadline(&self) -> u64 {
        self.parked
            .values()
            .flatten()
            .map(|parked| parked.until)
            .min()
            .unwrap_or(u64::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const UELZEN: PublisherId = PublisherId::from_bytes([3; 32]);

    #[test]
    fn pending_request_is_kept_until_removed_or_expired() {
        let mut parked = ParkedRequests::default();
        assert!(parked.park(UELZEN, StreamToken(1), None, 100));
        assert_eq!(
            (parked.deadline(), parked.overdue(100)),
            (100 + PARKED_MS_MAX, vec![])
        );
        assert_eq!(parked.overdue(100 + PARKED_MS_MAX), [UELZEN]);
        assert_eq!(parked.take(&UELZEN).len(), 1);
        assert_eq!(parked.deadline(), u64::MAX);
    }

    #[test]
    fn enforces_capacity() {
        let mut parked = ParkedRequests::default();
        assert!((0..PARKED_MAX as u64).all(|stream| parked.park(
            UELZEN,
            StreamToken(stream),
            None,
            0
        )));
        assert!(!parked.park(UELZEN, StreamToken(u64::MAX), None, 0));
    }
}
