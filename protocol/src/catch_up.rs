//! Paces a node that lacks the catalogs of many members, as when a network is founded.
//!
//! Gossip would bring each of them to each node several times, and have it pulled on its own. Such
//! a node passes on only the first and the last of a series of first heads instead. It compares with
//! one peer after the other and pulls in batches, and its neighbours, prompted by those heads, do the
//! same.

use kreisnetz_identity::PublisherId;

use crate::limits::{CATCH_UP_MS_MAX, CATCH_UP_MS_MIN, GATHER_MS};

#[derive(Debug, Default)]
pub(crate) struct CatchUp {
    /// When the next comparison is due; `None` while the node is not catching up.
    due: Option<u64>,
    /// Milliseconds between comparisons, doubled by each one after which no catalog came.
    pause: u64,
    /// When the current series of first catalogs ends, unless another one comes.
    series_end: Option<u64>,
    /// The last publisher of that series whose head was not passed on.
    withheld: Option<PublisherId>,
}

impl CatchUp {
    pub(crate) const fn is_active(&self) -> bool {
        self.due.is_some()
    }

    /// Says whether first catalogs come so closely that the next one should wait for a batch.
    pub(crate) const fn is_gathering(&self) -> bool {
        self.series_end.is_some()
    }

    /// Begins, or goes on at full pace, because a first catalog was stored. Says whether its head is
    /// passed on now.
    pub(crate) fn stored(&mut self, publisher: PublisherId, now: u64) -> bool {
        self.pause = CATCH_UP_MS_MIN;
        self.due = Some(self.due.unwrap_or(u64::MAX).min(now + self.pause));
        self.withheld = self.is_gathering().then_some(publisher);
        self.series_end = Some(now + GATHER_MS);
        self.withheld.is_none()
    }

    pub(crate) const fn end(&mut self) {
        self.due = None;
    }

    /// Returns whose head is passed on now, because a series has ended.
    pub(crate) fn take_withheld(&mut self, now: u64) -> Option<PublisherId> {
        self.series_end
            .take_if(|end| *end <= now || self.due.is_none())?;
        self.withheld.take()
    }

    /// Says whether to compare now. While the node is busy with what the last comparison showed, the
    /// next one would mostly show the same.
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
            .chain(self.series_end)
            .min()
            .unwrap_or(u64::MAX)
    }
}
