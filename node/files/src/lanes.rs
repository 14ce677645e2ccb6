//! Shares the streams for files that a connection has, so that no transfer holds up another.
//!
//! There are two streams to a peer. All background work takes turns on one of them, so the other is free
//! for users. Their downloads take turns only while more of them run than there are streams.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use kreisnetz_net::limits::OPENED_FILE_STREAMS_MAX;
use libp2p::PeerId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Who waits for a transfer.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Urgency {
    User,
    Background,
}

/// The peers with which files are being transferred.
#[derive(Debug, Default)]
pub(super) struct Lanes(Mutex<BTreeMap<PeerId, Weak<Lane>>>);

/// The streams to one peer. Turns are given in the order of the calls.
#[derive(Debug)]
struct Lane {
    background: Arc<Semaphore>,
    streams: Arc<Semaphore>,
    /// Whoever waits for one of `streams` holds a clone.
    waiting: Arc<()>,
}

/// The right to wait for a stream.
pub(super) struct Place {
    lane: Arc<Lane>,
    background: Option<OwnedSemaphorePermit>,
}

/// The right to use a stream.
pub(super) struct Turn {
    place: Place,
    _stream: OwnedSemaphorePermit,
}

impl Lanes {
    /// Waits, for background work, until no other has a stream to `peer` or waits for one.
    pub(super) async fn enter(&self, peer: PeerId, urgency: Urgency) -> Place {
        let lane = self.of(peer);
        let background = match urgency {
            Urgency::User => None,
            Urgency::Background => Some(acquire(&lane.background).await),
        };
        Place { lane, background }
    }

    fn of(&self, peer: PeerId) -> Arc<Lane> {
        let mut lanes = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(lane) = lanes.get(&peer).and_then(Weak::upgrade) {
            return lane;
        }
        lanes.retain(|_, lane| lane.strong_count() > 0);
        let lane = Arc::new(Lane {
            background: Arc::new(Semaphore::new(1)),
            streams: Arc::new(Semaphore::new(OPENED_FILE_STREAMS_MAX)),
            waiting: Arc::default(),
        });
        lanes.insert(peer, Arc::downgrade(&lane));
        lane
    }
}

impl Place {
    pub(super) async fn wait(self) -> Turn {
        let _waiting = Arc::clone(&self.lane.waiting);
        Turn {
            _stream: acquire(&self.lane.streams).await,
            place: self,
        }
    }
}

impl Turn {
    /// Whether the stream is to be given up after a few seconds.
    pub(super) fn is_short(&self) -> bool {
        let Place { lane, background } = &self.place;
        background.is_some() || Arc::strong_count(&lane.waiting) > 1
    }
}

async fn acquire(permits: &Arc<Semaphore>) -> OwnedSemaphorePermit {
    let permit = Arc::clone(permits).acquire_owned().await;
    permit.expect("a lane is never closed")
}
