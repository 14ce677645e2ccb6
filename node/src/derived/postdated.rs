//! Replaces the date of a head that claims to be from the future with the time of its receipt.
//!
//! Its publisher would otherwise never count as silent, and its entries would stay the newest.

use kreisnetz_catalog::Head;
use kreisnetz_identity::{PublisherId, Timestamp};
use serde::{Deserialize, Serialize};

use crate::system::clock::MADE;

/// How far a date may lie ahead of the local clock.
const TOLERANCE_SECONDS: u64 = 24 * 60 * 60;

/// The receipt of a publisher's last postdated head. It is kept in the store.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub(crate) struct Postdated {
    epoch: u64,
    seq: u64,
    received: Timestamp,
}

impl Postdated {
    /// Returns `None` if the date is plausible, or the local clock is certainly wrong.
    pub(crate) fn of(head: &Head, received: Timestamp) -> Option<Self> {
        let (epoch, seq) = (head.epoch, head.seq);
        let is_ahead = head.issued > received.plus(TOLERANCE_SECONDS);
        (is_ahead && received >= MADE).then_some(Self {
            epoch,
            seq,
            received,
        })
    }

    /// Returns the key in the store's memory.
    pub(crate) fn key(publisher: &PublisherId) -> String {
        format!("postdated/{publisher}")
    }

    /// Corrects a date that this head or an earlier one of its epoch claims.
    pub(super) fn correct(self, epoch: u64, seq: u64, claimed: Timestamp) -> Timestamp {
        let applies = epoch == self.epoch && seq <= self.seq;
        if applies && claimed > self.received.plus(TOLERANCE_SECONDS) {
            self.received
        } else {
            claimed
        }
    }
}
