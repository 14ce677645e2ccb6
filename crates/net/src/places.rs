//! Decides which member to evict when all inbound slots are taken. No I/O.
//!
//! Counties that cannot accept connections compete for the slots of the few reachable nodes. A
//! refused node retries soon only if it needs the connection (see [`super::dialler`]), so a prompt
//! retry is granted a slot. The longest-connected member is evicted: it has had the most time to
//! find other peers, and can retry in turn.

use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::PeerId;

/// The window in which a second attempt counts as a retry. The first second is excluded, because
/// one dial over two transports arrives twice.
const BACK_WITHIN: std::ops::Range<Duration> = Duration::from_secs(1)..Duration::from_secs(300);

/// After a member has been admitted by evicting another, it can neither be evicted nor evict again
/// for this long.
const KEPT_FOR: Duration = Duration::from_secs(600);

/// An inbound connection from a member.
#[derive(Clone, Copy, Debug)]
pub struct Place<C> {
    pub connection: C,
    pub peer: PeerId,
    /// When the connection was established.
    pub since: Duration,
}

/// The latest outcome for each member that found all slots taken.
#[derive(Debug, Default)]
pub struct Places(BTreeMap<PeerId, Last>);

#[derive(Clone, Copy, Debug)]
enum Last {
    TurnedAway(Duration),
    LetIn(Duration),
}

impl Places {
    /// Handles a member that connects while all slots are taken. `taken` lists the members'
    /// connections. Returns the connection to evict, or `None` to refuse the new one.
    pub fn make_room<C>(
        &mut self,
        now: Duration,
        peer: PeerId,
        taken: impl Iterator<Item = Place<C>>,
    ) -> Option<C> {
        self.0.retain(|_, last| !last.is_over(now));
        let yielding = match self.0.get(&peer) {
            Some(Last::TurnedAway(at)) if BACK_WITHIN.contains(&now.saturating_sub(*at)) => taken
                .filter(|place| !matches!(self.0.get(&place.peer), Some(Last::LetIn(_))))
                // Prefer the peer's own old connection, which it must have lost.
                .min_by_key(|place| (place.peer != peer, place.since)),
            Some(_) => return None,
            None => None,
        };
        let last = match yielding {
            Some(_) => Last::LetIn(now),
            None => Last::TurnedAway(now),
        };
        self.0.insert(peer, last);
        yielding.map(|place| place.connection)
    }
}

impl Last {
    fn is_over(&self, now: Duration) -> bool {
        match self {
            Self::TurnedAway(at) => now.saturating_sub(*at) >= BACK_WITHIN.end,
            Self::LetIn(at) => now.saturating_sub(*at) >= KEPT_FOR,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use libp2p::PeerId;

    use super::{Place, Places};
    use crate::test_peers::{COESFELD, UELZEN, numbered, peer};

    /// Simulates a connection attempt and returns the evicted peer.
    fn comes(
        places: &mut Places,
        second: u64,
        newcomer: PeerId,
        taken: &[PeerId],
    ) -> Option<PeerId> {
        let place = |(since, peer): (u64, &PeerId)| Place {
            connection: *peer,
            peer: *peer,
            since: Duration::from_secs(since),
        };
        let taken = (0..).zip(taken).map(place);
        places.make_room(Duration::from_secs(second), newcomer, taken)
    }

    #[test]
    fn admitted_member_is_protected_ten_minutes() {
        let (uelzen, coesfeld) = (peer(UELZEN), peer(COESFELD));
        let others = [numbered(1), numbered(2)];
        let mut places = Places::default();
        assert_eq!(comes(&mut places, 100, uelzen, &others), None);
        assert_eq!(comes(&mut places, 105, uelzen, &others), Some(numbered(1)));
        for second in [200, 205, 210] {
            assert_eq!(comes(&mut places, second, uelzen, &others), None);
        }
        assert_eq!(comes(&mut places, 300, coesfeld, &[uelzen]), None);
        assert_eq!(comes(&mut places, 305, coesfeld, &[uelzen]), None);
        assert_eq!(
            comes(&mut places, 310, coesfeld, &[uelzen, numbered(2)]),
            Some(numbered(2))
        );
        assert_eq!(comes(&mut places, 705, uelzen, &others), None);
        assert_eq!(comes(&mut places, 710, uelzen, &others), Some(numbered(1)));
    }

    #[test]
    fn reconnect_evicts_own_stale_connection() {
        let mut places = Places::default();
        let taken = [numbered(1), peer(UELZEN)];
        assert_eq!(comes(&mut places, 100, peer(UELZEN), &taken), None);
        assert_eq!(
            comes(&mut places, 105, peer(UELZEN), &taken),
            Some(peer(UELZEN))
        );
    }
}
