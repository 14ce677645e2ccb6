//! Peer scoring ("Standing" in `docs/protocol.md`). Offences lower a peer's score, which decays
//! back to zero. Peers with a low score are banned.
//!
//! This is a reimplementation, because the real node's version is spread over a libp2p behaviour
//! and a file.

use std::collections::BTreeMap;

use super::cast::NodeId;
use super::clock::{Micros, SECOND};

/// Score at which a peer is banned.
const CUT_OFF: f64 = -50.0;
/// Minimum score.
const LOWEST: f64 = -100.0;
/// Half-life of the score.
const HALF_LIFE: f64 = 600.0 * SECOND as f64;
/// Duration of the first ban. Doubles with each further ban.
const REFUSED: Micros = 12 * 3_600 * SECOND;
/// Maximum ban duration.
const REFUSED_MAX: Micros = 7 * 86_400 * SECOND;

/// A node's peer scores. Survives restarts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reputation {
    peers: BTreeMap<NodeId, Peer>,
}

#[derive(Clone, Debug, Default)]
struct Peer {
    points: f64,
    at: Micros,
    refused_until: Micros,
    times: u32,
}

impl Reputation {
    /// Penalizes a peer and returns whether this starts a ban.
    pub(crate) fn offended(&mut self, peer: NodeId, points: u32, now: Micros) -> bool {
        let peer = self.peers.entry(peer).or_default();
        let age = (now - peer.at) as f64;
        peer.points = (peer.points * 0.5_f64.powf(age / HALF_LIFE) - f64::from(points)).max(LOWEST);
        peer.at = now;
        if peer.points > CUT_OFF || peer.refused_until > now {
            return false;
        }

        let refused = REFUSED
            .saturating_mul(1_u64.checked_shl(peer.times).unwrap_or(u64::MAX))
            .min(REFUSED_MAX);
        peer.refused_until = now + refused;
        peer.times += 1;
        true
    }

    /// Returns whether a peer is currently banned.
    pub(crate) fn refuses(&self, peer: NodeId, now: Micros) -> bool {
        self.peers
            .get(&peer)
            .is_some_and(|peer| peer.refused_until > now)
    }

    /// Returns all peers that have ever been banned.
    pub(crate) fn cut_off(&self) -> impl Iterator<Item = NodeId> {
        self.peers
            .iter()
            .filter(|(_, peer)| peer.times > 0)
            .map(|(node, _)| *node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const COESFELD: NodeId = NodeId(2);

    #[test]
    fn sender_of_forgery_is_banned_for_twelve_hours() {
        let mut standing = Reputation::default();
        assert!(standing.offended(COESFELD, 50, 0));
        assert!(standing.refuses(COESFELD, REFUSED - 1) && !standing.refuses(COESFELD, REFUSED));
    }

    #[test]
    fn tolerates_occasional_timeouts() {
        let mut standing = Reputation::default();
        assert!((0..200).all(|number| !standing.offended(COESFELD, 2, number * 120 * SECOND)));
    }

    #[test]
    fn second_ban_lasts_twice_as_long() {
        let mut standing = Reputation::default();
        standing.offended(COESFELD, 50, 0);
        standing.offended(COESFELD, 50, REFUSED);
        assert!(standing.refuses(COESFELD, 3 * REFUSED - 1));
    }
}
