//! Paces a node that lacks the catalogs of many members, as when a network is founded.
//!
//! Gossip would bring each of them to each node several times, and have it pulled on its own. Such
//! a node passes on only a few first heads instead. It compares with one peer after the other and
//! pulls in batches, and its neighbours, prompted by those few heads, do the same.

use crate::limits::{CATCH_UP_ANNOUNCE_EVERY_MS, CATCH_UP_MS_MAX, CATCH_UP_MS_MIN};
use crate::quota::{Bucket, Taken};

#[derive(Debug)]
pub(crate) struct CatchUp {
    /// When the next comparison is due; `None` while the node is not catching up.
    due: Option<u64>,
    /// Milliseconds between comparisons, doubled by each one after which no catalog came.
    pause: u64,
    announcements: Bucket,
}

impl CatchUp {
    pub(crate) const fn new(now: u64) -> Self {
        Self {
            due: None,
            pause: CATCH_UP_MS_MIN,
            announcements: Bucket::full(1, CATCH_UP_ANNOUNCE_EVERY_MS, now),
        }
    }

    pub(crate) const fn is_active(&self) -> bool {
        self.due.is_some()
    }

    /// Begins, or goes on at full pace, because a first catalog has appeared.
    pub(crate) fn renew(&mut self, now: u64) {
        self.pause = CATCH_UP_MS_MIN;
        self.due = Some(self.deadline().min(now + self.pause));
    }

    pub(crate) const fn end(&mut self) {
        self.due = None;
    }

    /// Says whether one more first head is passed on.
    pub(crate) fn may_announce(&mut self, now: u64) -> bool {
        !self.is_active() || self.announcements.take(now) == Taken::Yes
    }

    /// Says whether to compare now. While the node is busy with what the last comparison showed, the
    /// next one would mostly show the same.
    pub(crate) fn take_due(&mut self, now: u64, is_busy: bool) -> bool {
        if self.deadline() > now {
            return false;
        }
        if !is_busy {
            self.pause *= 2;
        }
        self.due = (self.pause <= CATCH_UP_MS_MAX).then_some(now + self.pause);
        !is_busy
    }

    pub(crate) fn deadline(&self) -> u64 {
        self.due.unwrap_or(u64::MAX)
    }
}
