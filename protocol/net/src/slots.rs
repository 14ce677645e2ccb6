//! A concurrency limit that is shared fairly between address blocks.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::Notify;

use crate::ip_block::IpBlock;

/// Number of slots that each IP block can get even if the pool is full. An HTTPS connection needs
/// two, one for each direction.
const GUARANTEED: usize = 2;

/// The IP block that holds each occupied slot, oldest slot first.
type Holders = Vec<(IpBlock, Arc<Notify>)>;

/// A concurrency limiter that shares its slots fairly between IP blocks.
///
/// When all slots are in use, the block with the most slots loses its oldest one. If no block has
/// more than [`GUARANTEED`] slots, the oldest slot overall is evicted instead.
#[derive(Debug)]
pub(super) struct Slots {
    total_max: usize,
    per_block_max: usize,
    holders: Mutex<Holders>,
}

/// One slot; released on drop.
#[derive(Debug)]
pub(super) struct Slot {
    pool: Arc<Slots>,
    evicted: Arc<Notify>,
}

impl Slots {
    pub(super) fn new(total_max: usize, per_block_max: usize) -> Arc<Self> {
        Arc::new(Self {
            total_max,
            per_block_max,
            holders: Mutex::default(),
        })
    }

    /// Acquires a slot for the IP block. Returns `None` if the block already holds its fair share
    /// of slots.
    pub(super) fn acquire(self: &Arc<Self>, block: IpBlock) -> Option<Slot> {
        let mut holders = self.lock();
        let held_by = |block: IpBlock| holders.iter().filter(|(of, _)| *of == block).count();
        let held = held_by(block);
        if held >= self.per_block_max {
            return None;
        }

        if holders.len() >= self.total_max {
            let shares = holders.iter().map(|(of, _)| held_by(*of).max(GUARANTEED));
            // Iterate in reverse, because `max_by_key` returns the last element on a tie.
            let (victim, share) = shares.enumerate().rev().max_by_key(|(_, share)| *share)?;
            if share <= held {
                return None;
            }
            let (_, evicted) = holders.remove(victim);
            evicted.notify_one();
        }

        let evicted = Arc::new(Notify::new());
        holders.push((block, Arc::clone(&evicted)));
        Some(Slot {
            pool: Arc::clone(self),
            evicted,
        })
    }

    fn lock(&self) -> MutexGuard<'_, Holders> {
        self.holders.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Slot {
    /// Completes when this slot is evicted. The holder must then stop its work.
    pub(super) async fn evicted(&self) {
        self.evicted.notified().await;
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut holders = self.pool.lock();
        holders.retain(|(_, other)| !Arc::ptr_eq(other, &self.evicted));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn block(last: u8) -> IpBlock {
        IpBlock::of_ip([84, 10, 0, last].into())
    }

    #[test]
    fn one_address_cannot_exceed_its_slot_limit() {
        let slots = Slots::new(8, 2);
        let held = [(); 2].map(|()| slots.acquire(block(1)).unwrap());
        assert!(slots.acquire(block(1)).is_none());
        drop(held);
        assert!(slots.lock().is_empty());
        assert!(slots.acquire(block(1)).is_some());
    }

    fn is_evicted(slot: &Slot) -> bool {
        slot.evicted().now_or_never().is_some()
    }

    #[test]
    fn evicts_oldest_connection_from_busiest_address() {
        let slots = Slots::new(4, 4);
        let held = [1, 2, 2, 2].map(|last| slots.acquire(block(last)).unwrap());
        assert!(slots.acquire(block(2)).is_none());
        let _newcomer = slots.acquire(block(3)).unwrap();
        assert_eq!(held.each_ref().map(is_evicted), [false, true, false, false]);
    }

    #[test]
    fn full_pool_makes_room_for_new_ip_address() {
        let slots = Slots::new(4, 4);
        let held = [1, 2, 3, 4, 5, 5, 1].map(|last| slots.acquire(block(last)).unwrap());
        assert!(!is_evicted(&held[4]) && !is_evicted(&held[5]));
    }
}
