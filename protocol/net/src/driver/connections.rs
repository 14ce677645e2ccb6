//! Detects dead connections. No I/O.
//!
//! A peer dials only if it has no connection to us. A new inbound connection therefore means that
//! the peer has lost its older connections, typically because its machine crashed. We would notice
//! only after `TCP_SILENCE_MAX`.
//!
//! A peer has two live connections only if both sides dialled simultaneously, or if one dial
//! succeeded over two routes. In the second case, the peer closes one connection itself. In
//! both cases the connections are established close together, and they get a grace period.

use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::PeerId;
use libp2p::swarm::ConnectionId;

use crate::limits::HANDSHAKE_OUT_MAX;

/// Two connections opened within this time count as a simultaneous dial by both peers.
const CROSSED_WITHIN: Duration = Duration::from_secs(2);
/// Two connections from the same peer count as a single dial if they open within this time.
const ONE_DIAL_WITHIN: Duration = HANDSHAKE_OUT_MAX;
/// Grace period for the peer to close a redundant connection.
const DROPPED_WITHIN: Duration = Duration::from_secs(3);

/// Established connections by peer. Bounded by the connection limits.
#[derive(Debug, Default)]
pub(super) struct Connections {
    peers: BTreeMap<PeerId, Vec<Held>>,
}

#[derive(Clone, Copy, Debug)]
struct Held {
    connection: ConnectionId,
    since: Duration,
    is_inbound: bool,
    /// Deadline for the peer to close this connection, if it is redundant.
    grace_until: Option<Duration>,
}

impl Held {
    /// Whether to treat this connection as dead, given that a new one to the same peer has just
    /// opened.
    fn is_dead(&self, now: Duration) -> bool {
        let together = if self.is_inbound {
            ONE_DIAL_WITHIN
        } else {
            CROSSED_WITHIN
        };
        now.saturating_sub(self.since) > together
    }
}

impl Connections {
    /// Records a new connection. Returns the peer's older connections that are now presumed dead.
    pub(super) fn established(
        &mut self,
        now: Duration,
        peer: PeerId,
        connection: ConnectionId,
        is_inbound: bool,
    ) -> Vec<ConnectionId> {
        let held = self.peers.entry(peer).or_default();
        let mut dead = Vec::new();
        if is_inbound {
            for older in held.iter_mut() {
                if older.is_dead(now) {
                    dead.push(older.connection);
                }
                if older.is_inbound {
                    older.grace_until = Some(now + DROPPED_WITHIN);
                }
            }
        }

        held.push(Held {
            connection,
            since: now,
            is_inbound,
            grace_until: None,
        });
        dead
    }

    /// Removes and returns the redundant connections that the peer did not close in time.
    pub(super) fn take_dead(&mut self, now: Duration) -> Vec<ConnectionId> {
        let mut dead = Vec::new();
        let redundant = self.peers.values_mut().filter(|held| held.len() > 1);
        for held in redundant.flatten() {
            if held.grace_until.is_some_and(|until| until <= now) {
                held.grace_until = None;
                dead.push(held.connection);
            }
        }
        dead
    }

    pub(super) fn closed(&mut self, peer: PeerId, connection: ConnectionId) {
        if let Some(held) = self.peers.get_mut(&peer) {
            held.retain(|other| other.connection != connection);
            match &mut held[..] {
                [] => drop(self.peers.remove(&peer)),
                [alone] => alone.grace_until = None,
                _ => {}
            }
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.peers.is_empty()
    }

    pub(super) fn peers(&self) -> impl Iterator<Item = PeerId> + '_ {
        self.peers.keys().copied()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use libp2p::swarm::ConnectionId;

    use super::Connections;
    use crate::test_peers::{COESFELD, UELZEN, peer};

    fn at(seconds: u64) -> Duration {
        Duration::from_secs(seconds)
    }

    fn id(number: usize) -> ConnectionId {
        ConnectionId::new_unchecked(number)
    }

    #[test]
    fn reconnecting_marks_the_old_connection_as_dead() {
        let mut connections = Connections::default();
        assert!(
            connections
                .established(at(0), peer(UELZEN), id(1), false)
                .is_empty()
        );
        assert!(
            connections
                .established(at(0), peer(COESFELD), id(2), false)
                .is_empty()
        );
        assert_eq!(
            connections.established(at(60), peer(UELZEN), id(3), true),
            [id(1)]
        );
        connections.closed(peer(UELZEN), id(1));
        assert_eq!(
            connections.established(at(90), peer(UELZEN), id(4), true),
            [id(3)]
        );
    }

    #[test]
    fn replaced_connection_expires_after_grace_period() {
        let mut connections = Connections::default();
        assert!(
            connections
                .established(at(0), peer(UELZEN), id(1), true)
                .is_empty()
        );
        assert!(
            connections
                .established(at(1), peer(UELZEN), id(2), true)
                .is_empty()
        );
        assert!(connections.take_dead(at(3)).is_empty());
        assert_eq!(connections.take_dead(at(4)), [id(1)]);
        assert!(connections.take_dead(at(5)).is_empty(), "reported once");
    }

    #[test]
    fn closing_duplicate_connection_keeps_the_other_open() {
        for (dropped, kept) in [(1, 2), (2, 1)] {
            let mut connections = Connections::default();
            assert!(
                connections
                    .established(at(0), peer(UELZEN), id(1), true)
                    .is_empty()
            );
            assert!(
                connections
                    .established(at(5), peer(UELZEN), id(2), true)
                    .is_empty(),
                "slow handshakes are tolerated"
            );
            connections.closed(peer(UELZEN), id(dropped));
            assert!(connections.take_dead(at(60)).is_empty(), "{kept} is good");
            assert_eq!(
                connections.established(at(90), peer(UELZEN), id(3), true),
                [id(kept)]
            );
        }
    }

    #[test]
    fn simultaneous_connections_to_a_peer_are_kept() {
        let mut connections = Connections::default();
        assert!(
            connections
                .established(at(0), peer(UELZEN), id(1), false)
                .is_empty()
        );
        assert!(
            connections
                .established(at(1), peer(UELZEN), id(2), true)
                .is_empty()
        );
        assert!(
            connections
                .established(at(60), peer(UELZEN), id(3), false)
                .is_empty()
        );
        for number in 1..4 {
            connections.closed(peer(UELZEN), id(number));
        }
        assert!(connections.is_empty());
    }
}
