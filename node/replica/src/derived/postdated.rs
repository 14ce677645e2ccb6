//! Corrects heads that are dated in the future, by using the time of receipt instead.
//!
//! Otherwise the publisher of such a head would never count as silent, and the publisher's entries
//! would always sort as newest.

use kreisnetz_catalog::Head;
use kreisnetz_identity::{PublisherId, Timestamp};
use serde::{Deserialize, Serialize};

use kreisnetz_home::clock::EARLIEST_PLAUSIBLE;

/// Maximum time that a timestamp may be ahead of the local clock.
const TOLERANCE_SECONDS: u64 = 24 * 60 * 60;

/// Records the arrival time of a head whose timestamp was in the future.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub(crate) struct Postdated {
    epoch: u64,
    seq: u64,
    received: Timestamp,
}

impl Postdated {
    /// Returns `Some` if `head` was dated in the future when it was received. Returns `None`
    /// otherwise, or if the local clock is implausibly far in the past.
    pub(crate) fn from_head(head: &Head, received: Timestamp) -> Option<Self> {
        let is_ahead = head.issued > received.plus(TOLERANCE_SECONDS);
        (is_ahead && received >= EARLIEST_PLAUSIBLE).then_some(Self {
            epoch: head.epoch,
            seq: head.seq,
            received,
        })
    }

    /// Returns the store key for a publisher's record.
    pub(crate) fn key(publisher: &PublisherId) -> String {
        format!("postdated/{publisher}")
    }

    /// Corrects a head's `claimed` signing time. If it was in the future when the recorded head
    /// arrived, returns the arrival time instead.
    ///
    /// Only the recorded head and earlier heads of the same epoch are corrected.
    pub(super) fn correct(self, epoch: u64, seq: u64, claimed: Timestamp) -> Timestamp {
        let applies = epoch == self.epoch && seq <= self.seq;
        if applies && claimed > self.received.plus(TOLERANCE_SECONDS) {
            self.received
        } else {
            claimed
        }
    }
}
