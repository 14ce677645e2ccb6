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
    /// Milliseconds between two reconciliations.
    pause: u64,
    /// Since when the due reconciliation has waited for other requests.
    postponed: Option<u64>,
    /// Time at which the current burst of new catalogs ends.
    burst_end: Option<u64>,
    /// The publisher whose catalog will be announced when the burst ends.
    withheld: Option<PublisherId>,
}

impl CatchUp {
    pub(crate) const fn is_active(&self) -> bool {
        self.due.is_some()
    }

    /// Whether a burst of new catalogs is in progress. Announcements are delayed until it ends.
    pub(crate) const fn is_gathering(&self) -> bool {
        self.burst_end.is_some()
    }

    /// Records that we have stored a publisher's catalog for the first time. Returns whether to
    /// announce the catalog now.
    pub(crate) fn stored(&mut self, publisher: PublisherId, now: u64) -> bool {
        self.pause = CATCH_UP_MS_MIN;
        self.due = Some(self.due.unwrap_or(u64::MAX).min(now + self.pause));
        self.withheld = self.is_gathering().then_some(publisher);
        self.burst_end = Some(now + GATHER_MS);
        self.withheld.is_none()
    }

    pub(crate) const fn end(&mut self) {
        (self.due, self.postponed) = (None, None);
    }

    /// Takes the publisher whose announcement was held back during a burst of new catalogs. Returns
    /// `None` until the burst has ended.
    pub(crate) fn take_withheld(&mut self, now: u64) -> Option<PublisherId> {
        self.burst_end
            .take_if(|end| *end <= now || self.due.is_none())?;
        self.withheld.take()
    }

    /// Returns whether a reconciliation should start now, and schedules the next one.
    pub(crate) fn take_due(&mut self, now: u64, is_busy: bool) -> bool {
        if self.due.is_none_or(|due| due > now) {
            return false;
        }
        // Slow guests can keep a node busy for good.
        let is_busy = is_busy && now < *self.postponed.get_or_insert(now) + CATCH_UP_MS_MAX;
        if !is_busy {
            (self.pause, self.postponed) = (2 * self.pause, None);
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn busy_node_still_reconciles() {
        let mut catch_up = CatchUp::default();
        catch_up.stored(PublisherId::from_bytes([1; 32]), 0);
        assert!(!catch_up.take_due(CATCH_UP_MS_MIN, true));
        assert!(catch_up.take_due(CATCH_UP_MS_MIN + CATCH_UP_MS_MAX, true));
    }
}
