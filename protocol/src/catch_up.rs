//! Catch-up mode for a node that lacks the catalogs of many members, e.g. in a new network.
//!
//! With plain gossip, every node would receive each head several times and pull each catalog
//! separately. Instead, when new catalogs arrive in a burst, the node relays only the first head.
//! It reconciles with one peer at a time and pulls in batches. After the burst it greets its
//! neighbours, so that they fetch the rest.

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
    /// Whether a head of the current burst was not announced.
    has_withheld: bool,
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
    pub(crate) fn stored(&mut self, now: u64) -> bool {
        self.pause = CATCH_UP_MS_MIN;
        self.due = Some(self.due.unwrap_or(u64::MAX).min(now + self.pause));
        self.has_withheld = self.is_gathering();
        self.burst_end = Some(now + GATHER_MS);
        !self.has_withheld
    }

    pub(crate) const fn end(&mut self) {
        (self.due, self.postponed) = (None, None);
    }

    /// Ends a burst that is over. Returns whether any of its heads was not announced.
    pub(crate) fn end_burst(&mut self, now: u64) -> bool {
        let is_over = |end: &mut u64| *end <= now || self.due.is_none();
        self.burst_end.take_if(is_over).is_some() && self.has_withheld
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
        catch_up.stored(0);
        assert!(!catch_up.take_due(CATCH_UP_MS_MIN, true));
        assert!(catch_up.take_due(CATCH_UP_MS_MIN + CATCH_UP_MS_MAX, true));
    }
}
