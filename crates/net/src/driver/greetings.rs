//! Schedules greetings. No I/O.
//!
//! A greeting compares frontiers, and later heads arrive by gossip. Gossip reaches a peer only once
//! its subscription is known. A head could be missed if it were published between the comparison
//! and the subscription. We therefore greet a dialled peer only after it has subscribed. We also
//! greet all peers when an announcement could not be gossiped.

use std::time::Duration;

use libp2p::PeerId;

use super::deadlines::Deadlines;

/// How long to wait for a newly connected peer to subscribe to gossip.
const SUBSCRIBED_WITHIN: Duration = Duration::from_secs(2);

/// Minimum interval between catalog comparisons with all peers. Each peer allows only ten
/// comparisons per minute.
const GREET_ALL_INTERVAL: Duration = Duration::from_secs(10);

/// Schedules catalog comparisons with peers.
#[derive(Debug, Default)]
pub(super) struct Greetings {
    due: Deadlines,
    is_pending: bool,
    last_greet_all: Option<Duration>,
}

impl Greetings {
    /// Delays the first catalog comparison with `peer` until the peer has subscribed to gossip.
    pub(super) fn defer(&mut self, now: Duration, peer: PeerId) {
        self.due.set(peer, now + SUBSCRIBED_WITHIN);
    }

    pub(super) fn is_deferred(&self, peer: &PeerId) -> bool {
        self.due.contains(peer)
    }

    /// Cancels the delayed catalog comparison with `peer`. Returns whether one was pending.
    pub(super) fn cancel(&mut self, peer: &PeerId) -> bool {
        self.due.remove(peer)
    }

    /// Records that a catalog update could not be gossiped.
    pub(super) fn unannounced(&mut self) {
        self.is_pending = true;
    }

    /// Returns whether it is time to run the requested catalog comparison with all peers. If so,
    /// clears the request.
    pub(super) fn take_greet_all(&mut self, now: Duration) -> bool {
        let is_due = self.is_pending
            && self.last_greet_all.is_none_or(|last_greet_all| {
                now.saturating_sub(last_greet_all) >= GREET_ALL_INTERVAL
            });
        if is_due {
            (self.is_pending, self.last_greet_all) = (false, Some(now));
        }
        is_due
    }

    /// Removes and returns the peers that did not subscribe to gossip in time.
    pub(super) fn take_overdue(&mut self, now: Duration) -> Vec<PeerId> {
        self.due.take_overdue(now)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::Greetings;
    use crate::test_peers::{COESFELD, UELZEN, peer};

    #[test]
    fn deferred_handshake_can_be_cancelled_before_its_deadline() {
        let at = Duration::from_secs;
        let mut greetings = Greetings::default();
        greetings.defer(at(0), peer(UELZEN));
        greetings.defer(at(0), peer(COESFELD));
        assert!(greetings.cancel(&peer(UELZEN)));
        assert!(!greetings.cancel(&peer(UELZEN)));
        assert!(greetings.take_overdue(at(1)).is_empty());
        assert_eq!(greetings.take_overdue(at(2)), [peer(COESFELD)]);
        assert!(!greetings.cancel(&peer(COESFELD)));
    }
}
