//! Catch-up mode for a node that lacks the catalogs of many members, e.g. in a new network.
//!
//! With plain gossip, every node would receive each head several times and pull each catalog
//! separately. Instead, when new catalogs arrive in a burst, the node relays only the first and
//! last head. It reconciles with one peer at a time and pulls in batches. The relayed heads prompt
//! its neighbours to do the same.

use kreisnetz_identity::PublisherId;

use crate::limits::{CATCH_UP_MS_MAX, CATCH_UP_MS_MIN, GATHER_MS};

#[derive(Debug, Default)]
pub(crate) struct CatchUp {
    /// Time of the next reconciliation, or `None` if the node is not catching up.
    due: Option<u64>,
    /// Milliseconds between reconciliations. Doubles after each one that yields no catalog.
    pause: u64,
    /// End of the current burst of new catalogs. Each arrival extends it.
    burst_end: Option<u64>,
    /// The publisher of the latest head in this burst that was not relayed, if any.
    withheld: Option<PublisherId>,
}

impl CatchUp {
    pub(crate) const fn is_active(&self) -> bool {
        self.due.is_some()
    }

    /// Whether new catalogs are arriving in a burst. During a burst, pulls are delayed so that they
    /// can be batched.
    pub(crate) const fn is_gathering(&self) -> bool {
        self.burst_end.is_some()
    }

    /// Records that a publisher's first catalog was stored. Returns whether to relay its head now.
    ///
    /// Starts catch-up mode. If the mode is already active, resets the reconciliation interval.
    pub(crate) fn stored(&mut self, publisher: PublisherId, now: u64) -> bool {
        self.pause = CATCH_UP_MS_MIN;
        self.due = Some(self.due.unwrap_or(u64::MAX).min(now + self.pause));
        self.withheld = self.is_gathering().then_some(publisher);
        self.burst_end = Some(now + GATHER_MS);
        self.withheld.is_none()
    }

    pub(crate) const fn end(&mut self) {
        self.due = None;
    }

    /// If the burst has ended, returns the publisher whose withheld head should now be relayed.
    pub(crate) fn take_withheld(&mut self, now: u64) -> Option<PublisherId> {
        self.burst_end
            .take_if(|end| *end <= now || self.due.is_none())?;
        self.withheld.take()
    }

    /// Returns whether to reconcile now. Always `false` while `is_busy`, i.e. while the node is
    /// still pulling catalogs.
    pub(crate) fn take_due(&mut self, now: u64, is_busy: bool) -> bool {
        if self.due.is_none_or(|due| due > now) {
            return false;
        }
        if !is_busy {
            self.pause *= 2;
        }
        self.due = (self.pause <= CATCH_UP_MS_MAX).then_some(now + self.pause);
        !is_busy
    }

    pub(crate) fn deadline(&self) -> u64 {
        self.due
            .into_iter()
            .chain(self.burst_end)
            .min()
            .unwrap_or(u64::MAX)
    }
}
