//! Detects dialled peers that never send their gossip subscriptions. No I/O.
//!
//! gossipsub sends subscriptions only on the first connection to a peer. When a node's machine
//! crashes, its peers keep the dead connection for up to `TCP_SILENCE_MAX`. If the node is back
//! within that time, they treat its new connection as a second one and send no subscriptions. The
//! node would then never forward anything to them.
//!
//! Peers normally subscribe immediately, so the node disconnects from any that do not. By the next
//! dial, the peer has dropped the dead connection.

use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::PeerId;

/// How long a dialled peer may take to subscribe to gossip before we disconnect it.
const SUBSCRIBED_WITHIN: Duration = Duration::from_secs(15);

/// Deadlines by which dialled peers must subscribe to gossip. The size of this collection is
/// bounded by the connection limits.
#[derive(Debug)]
pub(super) struct SubscriptionTimeouts {
    deadlines: BTreeMap<PeerId, Duration>,
    pub(super) timeout: Duration,
}

impl Default for SubscriptionTimeouts {
    fn default() -> Self {
        Self {
            deadlines: BTreeMap::new(),
            timeout: SUBSCRIBED_WITHIN,
        }
    }
}

impl SubscriptionTimeouts {
    /// Starts waiting for the gossip subscription of a peer that we have just dialled.
    pub(super) fn dialled(&mut self, now: Duration, peer: PeerId) {
        self.deadlines.insert(peer, now + self.timeout);
    }

    /// Cancels the timeout when the peer subscribes or disconnects.
    pub(super) fn cancel(&mut self, peer: &PeerId) {
        self.deadlines.remove(peer);
    }

    /// Removes and returns the peers that timed out.
    pub(super) fn take_overdue(&mut self, now: Duration) -> Vec<PeerId> {
        let overdue = self.deadlines.extract_if(.., |_, until| *until <= now);
        overdue.map(|(peer, _)| peer).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::SubscriptionTimeouts;
    use crate::test_peers::{COESFELD, UELZEN, peer};

    #[test]
    fn only_peers_that_never_subscribe_are_timed_out() {
        let at = Duration::from_secs;
        let mut subscriptions = SubscriptionTimeouts::default();
        subscriptions.dialled(at(0), peer(UELZEN));
        subscriptions.dialled(at(0), peer(COESFELD));
        subscriptions.cancel(&peer(COESFELD));
        assert!(subscriptions.take_overdue(at(14)).is_empty());
        assert_eq!(subscriptions.take_overdue(at(15)), [peer(UELZEN)]);
        assert!(subscriptions.take_overdue(at(99)).is_empty());
    }
}
