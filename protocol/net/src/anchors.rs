//! Anchor selection. No I/O.
//!
//! Anchors are a few outbound connections that persist across restarts and are spread over counties
//! and address blocks. They keep an attacker who fills all inbound slots from eclipsing the node.

use std::cmp::Reverse;
use std::net::IpAddr;

use kreisnetz_identity::PublisherId;
use libp2p::PeerId;
use serde::{Deserialize, Serialize};

use super::dial_rules::DialRules;
use super::ip_block::network;

/// Maximum number of long-term outbound connections (anchors).
pub const ANCHORS_MAX: usize = 8;

/// Maximum number of anchors per IPv4 /16 or IPv6 /32.
pub(super) const PER_BLOCK_MAX: usize = 2;

/// A candidate for a long-term outbound connection.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Candidate {
    pub peer: PeerId,
    /// The address at which the peer was reached. `None` for a host name, which often only the proxy
    /// can resolve.
    pub ip: Option<IpAddr>,
    /// The member whose node this is. Nobody else can be an anchor.
    pub owner: PublisherId,
    pub is_from_settings: bool,
    /// Whether the peer is already a long-term peer.
    pub is_anchor: bool,
    /// Total uptime of our outbound connections to the peer.
    pub held_seconds: u64,
}

/// The saved state of a long-term peer.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct AnchorRecord {
    /// Peer ID in base58.
    pub peer: String,
    /// Total time that we have been connected to the peer.
    pub held_seconds: u64,
}

/// Chooses the peers to keep long-term connections to.
///
/// Peers from the settings come first, because the node stays connected to them anyway. Previously
/// chosen peers follow, then those with the longest uptime. A county gets one anchor at most. The
/// number per IP block is limited too, except in the configured private ranges.
pub fn choose(candidates: &[Candidate], rules: &DialRules) -> Vec<PeerId> {
    let mut ranked: Vec<&Candidate> = candidates.iter().collect();
    ranked.sort_by_key(|candidate| {
        (
            !candidate.is_from_settings,
            !candidate.is_anchor,
            Reverse(candidate.held_seconds),
            candidate.peer,
        )
    });

    let mut anchors: Vec<&Candidate> = Vec::new();
    for candidate in ranked {
        if anchors.len() == ANCHORS_MAX {
            break;
        }
        let is_represented = anchors.iter().any(|anchor| anchor.owner == candidate.owner);
        let is_block_full = candidate.ip.is_some_and(|ip| {
            let of_block = anchors
                .iter()
                .filter(|anchor| anchor.ip.map(block) == Some(block(ip)));
            of_block.count() >= PER_BLOCK_MAX && !rules.is_private_range(ip)
        });
        if !is_represented && !is_block_full {
            anchors.push(candidate);
        }
    }
    anchors.iter().map(|anchor| anchor.peer).collect()
}

pub(super) fn block(ip: IpAddr) -> IpAddr {
    network(ip, 16, 32)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::{ANCHORS_MAX, Candidate, choose};
    use crate::dial_rules::DialRules;
    use crate::test_peers::{numbered, owner};

    fn candidate(number: u64, ip: &str, held_seconds: u64) -> Candidate {
        Candidate {
            peer: numbered(number),
            ip: Some(ip.parse().unwrap()),
            owner: owner(numbered(number)),
            is_from_settings: false,
            is_anchor: false,
            held_seconds,
        }
    }

    #[test]
    fn limits_peers_chosen_from_one_subnet() {
        let mut candidates: Vec<_> = (0..200)
            .map(|number| candidate(number, &format!("84.200.{}.7", number), 1_000_000))
            .collect();
        candidates.push(candidate(900, "91.10.0.1", 60));
        candidates.push(candidate(901, "2003:e5::1", 60));
        let anchors = choose(&candidates, &DialRules::default());
        assert_eq!(anchors.len(), 4);
        assert!(anchors.contains(&numbered(900)) && anchors.contains(&numbered(901)));
    }

    #[test]
    fn prefers_stable_peers() {
        let mut candidates: Vec<_> = (0..20)
            .map(|number| candidate(number, &format!("{}.10.0.1", 80 + number), number * 100))
            .collect();
        candidates[0].is_anchor = true;
        let anchors = choose(&candidates, &DialRules::default());
        assert_eq!(anchors.len(), ANCHORS_MAX);
        let expected: Vec<_> = [0, 19, 18, 17, 16, 15, 14, 13].map(numbered).into();
        assert_eq!(anchors, expected);
        candidates.reverse();
        assert_eq!(choose(&candidates, &DialRules::default()), expected);
    }

    #[test]
    fn allowed_ranges_are_exempt_from_the_subnet_limit() {
        let candidates: Vec<_> = (0..20)
            .map(|number| candidate(number, "127.0.0.1", 60))
            .collect();
        let rules = DialRules::new(&["127.0.0.0/8".parse().unwrap()], &[]);
        assert_eq!(choose(&candidates, &rules).len(), ANCHORS_MAX);
        assert_eq!(choose(&candidates, &DialRules::default()).len(), 2);
    }

    #[test]
    fn deduplicates_peer_with_two_addresses() {
        let candidates = [candidate(1, "84.200.1.1", 5), candidate(1, "91.10.0.1", 5)];
        assert_eq!(choose(&candidates, &DialRules::default()).len(), 1);
    }
}
