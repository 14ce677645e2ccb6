//! Per-peer deadlines.

use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::PeerId;

/// Deadlines on the driver's monotonic clock.
#[derive(Debug, Default)]
pub(super) struct Deadlines(BTreeMap<PeerId, Duration>);

impl Deadlines {
    pub(super) fn set(&mut self, peer: PeerId, until: Duration) {
        self.0.insert(peer, until);
    }

    pub(super) fn contains(&self, peer: &PeerId) -> bool {
        self.0.contains_key(peer)
    }

    /// Removes a peer's deadline and returns whether it had one.
    pub(super) fn remove(&mut self, peer: &PeerId) -> bool {
        self.0.remove(peer).is_some()
    }

    /// Removes and returns the peers whose deadline has passed.
    pub(super) fn take_overdue(&mut self, now: Duration) -> Vec<PeerId> {
        self.0
            .extract_if(.., |_, until| *until <= now)
            .map(|(peer, _)| peer)
            .collect()
    }
}
