//! Decides which member to evict when all inbound slots are taken. No I/O.
//!
//! Counties that cannot accept connections compete for the slots of the few reachable nodes.
//! Members share the slots evenly: a newcomer takes a slot from the member that has the most, if
//! that member has at least two more than the newcomer's owner.
//!
//! Otherwise nodes take turns. A refused node retries soon only if it needs the connection (see
//! [`super::dialler`]), so a prompt retry is granted a slot of its owner or of a member with more
//! slots. The longest-connected node is evicted: it has had the most time to find other peers.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use kreisnetz_identity::PublisherId;
use libp2p::PeerId;

/// A connection counts as a retry if it arrives within this window after a refusal. The first
/// second is excluded, because a single dial can arrive over several routes.
const RETRY_WINDOW: std::ops::Range<Duration> = Duration::from_secs(1)..Duration::from_secs(300);

/// Length of a turn. During this time, the member neither loses its slot to a retry nor gains
/// another by one.
const PROTECTED_FOR: Duration = Duration::from_secs(600);

#[derive(Clone, Copy, Debug)]
pub struct InboundConnection<C> {
    pub connection: C,
    pub peer: PeerId,
    pub owner: PublisherId,
    /// When the connection was established.
    pub since: Duration,
}

/// Decides which member to evict when all inbound slots are taken.
#[derive(Debug, Default)]
pub struct Eviction(BTreeMap<PeerId, Outcome>);

#[derive(Clone, Copy, Debug)]
enum Outcome {
    Rejected(Duration),
    Admitted(Duration),
}

impl Eviction {
    /// Picks a connection to close in order to make room for `peer`. Returns `None` if `peer`
    /// should be refused instead.
    pub fn evict_for<C: Copy>(
        &mut self,
        now: Duration,
        peer: PeerId,
        owner: PublisherId,
        taken: impl Iterator<Item = InboundConnection<C>>,
    ) -> Option<C> {
        let taken: Vec<_> = taken.collect();
        let mut shares: BTreeMap<PublisherId, usize> = BTreeMap::new();
        for inbound in &taken {
            *shares.entry(inbound.owner).or_default() += 1;
        }
        let share = |owner: PublisherId| shares.get(&owner).copied().unwrap_or_default();

        let of_largest = taken
            .iter()
            .max_by_key(|inbound| (share(inbound.owner), Reverse(inbound.since)))?;
        if share(of_largest.owner) > share(owner) + 1 {
            return Some(of_largest.connection);
        }

        let rivals = taken
            .into_iter()
            .filter(|inbound| inbound.owner == owner || share(inbound.owner) > share(owner));
        self.take_turn(now, peer, rivals)
    }

    /// Picks one of `taken` if `peer` is retrying after a refusal.
    fn take_turn<C>(
        &mut self,
        now: Duration,
        peer: PeerId,
        taken: impl Iterator<Item = InboundConnection<C>>,
    ) -> Option<C> {
        self.0.retain(|_, last| !last.is_expired(now));

        let evicted = match self.0.get(&peer) {
            Some(Outcome::Rejected(at)) if RETRY_WINDOW.contains(&now.saturating_sub(*at)) => taken
                .filter(|inbound| !matches!(self.0.get(&inbound.peer), Some(Outcome::Admitted(_))))
                // Prefer to evict the peer's own old connection, since the peer must have lost it.
                .min_by_key(|inbound| (inbound.peer != peer, inbound.since)),
            Some(_) => return None,
            None => None,
        };

        let last = match evicted {
            Some(_) => Outcome::Admitted(now),
            None => Outcome::Rejected(now),
        };
        self.0.insert(peer, last);
        evicted.map(|inbound| inbound.connection)
    }
}

impl Outcome {
    fn is_expired(&self, now: Duration) -> bool {
        match self {
            Self::Rejected(at) => now.saturating_sub(*at) >= RETRY_WINDOW.end,
            Self::Admitted(at) => now.saturating_sub(*at) >= PROTECTED_FOR,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use libp2p::PeerId;

    use super::{Eviction, InboundConnection};
    use crate::test_peers::{COESFELD, UELZEN, numbered, owner, peer};

    /// Simulates a connection attempt and returns the evicted peer.
    fn connects(
        eviction: &mut Eviction,
        second: u64,
        newcomer: PeerId,
        taken: &[PeerId],
    ) -> Option<PeerId> {
        let inbound = |(since, peer): (u64, &PeerId)| InboundConnection {
            connection: *peer,
            peer: *peer,
            owner: owner(*peer),
            since: Duration::from_secs(since),
        };
        let taken = (0..).zip(taken).map(inbound);
        eviction.evict_for(
            Duration::from_secs(second),
            newcomer,
            owner(newcomer),
            taken,
        )
    }

    #[test]
    fn new_connection_cannot_be_evicted_for_ten_minutes() {
        let (uelzen, coesfeld) = (peer(UELZEN), peer(COESFELD));
        let others = [numbered(1), numbered(2)];
        let mut eviction = Eviction::default();
        assert_eq!(connects(&mut eviction, 100, uelzen, &others), None);
        assert_eq!(
            connects(&mut eviction, 105, uelzen, &others),
            Some(numbered(1))
        );
        for second in [200, 205, 210] {
            assert_eq!(connects(&mut eviction, second, uelzen, &others), None);
        }
        assert_eq!(connects(&mut eviction, 300, coesfeld, &[uelzen]), None);
        assert_eq!(connects(&mut eviction, 305, coesfeld, &[uelzen]), None);
        assert_eq!(
            connects(&mut eviction, 310, coesfeld, &[uelzen, numbered(2)]),
            Some(numbered(2))
        );
        assert_eq!(connects(&mut eviction, 705, uelzen, &others), None);
        assert_eq!(
            connects(&mut eviction, 710, uelzen, &others),
            Some(numbered(1))
        );
    }

    #[test]
    fn reconnecting_peer_evicts_its_own_stale_connection() {
        let mut eviction = Eviction::default();
        let taken = [numbered(1), peer(UELZEN)];
        assert_eq!(connects(&mut eviction, 100, peer(UELZEN), &taken), None);
        assert_eq!(
            connects(&mut eviction, 105, peer(UELZEN), &taken),
            Some(peer(UELZEN))
        );
    }
}
