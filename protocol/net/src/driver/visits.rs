//! Visits: temporary connections, in addition to the connections that the dialler maintains. We
//! visit a publisher if its work is used locally. We also visit a node to exchange files with it.
//!
//! A visit is closed after a while if this node has enough other connections. A publisher with
//! hundreds of adopters thus need not keep a connection to each adopter.

use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::{Multiaddr, PeerId};

use super::Driver;

/// Minimum time for which a temporary connection stays open.
const VISIT: Duration = Duration::from_secs(60);

/// Time window for retrying a failed dial, measured from the first attempt.
///
/// A peer that is at its connection limit makes room for a quick retry by evicting another
/// connection (see [`crate::eviction`]).
const RETRY_WINDOW: std::ops::Range<Duration> = Duration::from_secs(2)..Duration::from_secs(10);

#[derive(Debug, Default)]
pub(super) struct Visits(BTreeMap<PeerId, Visit>);

#[derive(Clone, Copy, Debug)]
struct Visit {
    /// When the temporary connection was last requested.
    requested_at: Duration,
    is_repeated: bool,
}

impl Visits {
    fn begun(&mut self, now: Duration, peer: PeerId) {
        let new = Visit {
            requested_at: now,
            is_repeated: false,
        };
        self.0.entry(peer).or_insert(new).requested_at = now;
    }

    /// Removes and returns the peers whose temporary connection has expired and is not in use.
    fn take_expired(&mut self, now: Duration, is_used: impl Fn(&PeerId) -> bool) -> Vec<PeerId> {
        self.0
            .extract_if(.., |peer, visit| {
                now.saturating_sub(visit.requested_at) >= VISIT && !is_used(peer)
            })
            .map(|(peer, _)| peer)
            .collect()
    }

    /// Returns the peers whose failed connection should be retried now. Each is retried only once.
    fn repeated(&mut self, now: Duration, is_connected: impl Fn(&PeerId) -> bool) -> Vec<PeerId> {
        let mut due = Vec::new();
        for (peer, visit) in &mut self.0 {
            let age = now.saturating_sub(visit.requested_at);
            if !visit.is_repeated && RETRY_WINDOW.contains(&age) && !is_connected(peer) {
                visit.is_repeated = true;
                due.push(*peer);
            }
        }
        due
    }
}

impl Driver {
    /// Opens a temporary connection to `peer`. Returns whether the peer is connected or being
    /// dialled.
    ///
    /// The `fallback` addresses are used if no others are known.
    pub(super) fn visit(&mut self, peer: PeerId, fallback: &[Multiaddr]) -> bool {
        let now = self.clocks.waiting.now();
        if let Some(visit) = self.visits.0.get_mut(&peer) {
            visit.requested_at = now;
        }
        if self.swarm.is_connected(&peer) || self.dialler.is_dialling(&peer) {
            return true;
        }

        let known = self.dialler.addresses_for_dial(&peer);
        let addresses = if known.is_empty() { fallback } else { &known };
        match self.dial(peer, addresses) {
            Ok(()) => {
                self.visit_begun(peer);
                true
            }
            Err(error) => {
                tracing::debug!(%peer, %error, "failed to start a dial for a visit");
                false
            }
        }
    }

    /// Records a dial that the dialler did not ask for.
    pub(super) fn visit_begun(&mut self, peer: PeerId) {
        self.dialler.visit_begun(peer);
        self.visits.begun(self.clocks.waiting.now(), peer);
    }

    /// Retries failed temporary connections.
    pub(super) fn repeat_visits(&mut self) {
        let is_connected = |peer: &PeerId| self.swarm.is_connected(peer);
        let now = self.clocks.waiting.now();
        for peer in self.visits.repeated(now, is_connected) {
            self.visit(peer, &[]);
        }
    }

    /// Hands the connections of expired visits to the dialler.
    pub(super) fn end_visits(&mut self) {
        let files = &self.swarm.behaviour().files;
        let now = self.clocks.waiting.now();
        let is_used = |peer: &PeerId| files.is_used(peer) && self.dialler.may_linger(now, peer);
        for peer in self.visits.take_expired(now, is_used) {
            self.dialler.visit_ended(now, &peer);
            self.refresh_anchors();
        }
    }

    /// Closes the connections that the dialler has no slot for, unless they are in use.
    pub(super) fn close_surplus(&mut self) {
        let now = self.clocks.waiting.now();
        for peer in self.dialler.surplus(now) {
            let files = &self.swarm.behaviour().files;
            let is_used = files.is_used(&peer) && self.dialler.may_linger(now, &peer);
            if !self.visits.0.contains_key(&peer) && !is_used {
                let _ = self.swarm.disconnect_peer_id(peer);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::{VISIT, Visits};
    use crate::test_peers::{COESFELD, UELZEN, peer};

    fn visits(began: Duration) -> Visits {
        let mut visits = Visits::default();
        for county in [UELZEN, COESFELD] {
            visits.begun(began, peer(county));
        }
        visits
    }

    #[test]
    fn temporary_connection_expires_unless_in_use() {
        let began = Duration::from_secs(100);
        let coesfeld = peer(COESFELD);
        let mut visits = visits(began);
        assert_eq!(visits.take_expired(began + VISIT / 2, |_| false), []);
        assert_eq!(
            visits.take_expired(began + VISIT, |peer| *peer == coesfeld),
            [peer(UELZEN)]
        );
        assert_eq!(visits.take_expired(began + VISIT, |_| false), [coesfeld]);
    }

    #[test]
    fn failed_temporary_connection_is_retried_once() {
        let began = Duration::from_secs(100);
        let coesfeld = peer(COESFELD);
        let mut visits = visits(began);
        let mut after = |seconds| {
            visits.repeated(began + Duration::from_secs(seconds), |peer| {
                *peer == coesfeld
            })
        };
        assert_eq!(
            [after(1), after(2), after(5)],
            [vec![], vec![peer(UELZEN)], vec![]]
        );
    }
}
