//! Keeps background copies from delaying a user's download.
//!
//! A connection has two streams for files. All background work takes turns on one of them, which we call
//! the peer's lane, so the other is free for users.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use libp2p::PeerId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Who waits for a transfer.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Urgency {
    User,
    Background,
}

/// The lanes that are in use.
#[derive(Debug, Default)]
pub(super) struct Lanes(Mutex<BTreeMap<PeerId, Weak<Semaphore>>>);

impl Lanes {
    /// Waits for a turn on the lane to `peer`. Turns are given in the order of the calls.
    pub(super) async fn enter(&self, peer: PeerId) -> OwnedSemaphorePermit {
        let turn = self.of(peer).acquire_owned().await;
        turn.expect("a lane is never closed")
    }

    fn of(&self, peer: PeerId) -> Arc<Semaphore> {
        let mut lanes = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(lane) = lanes.get(&peer).and_then(Weak::upgrade) {
            return lane;
        }
        lanes.retain(|_, lane| lane.strong_count() > 0);
        let lane = Arc::new(Semaphore::new(1));
        lanes.insert(peer, Arc::downgrade(&lane));
        lane
    }
}
