//! Fetches the inception of a non-member if it has received a vouch or has announced a head. Only a
//! few inceptions are requested at a time, and nothing else is fetched for these publishers.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kreisnetz_identity::PublisherId;

use crate::limits::{
    SELF_ANNOUNCED_MAX, STRANGER_PEERS_MAX, STRANGERS_AT_ONCE, STRANGERS_WANTED_MAX,
};

/// The non-members whose inceptions this node wants to fetch.
#[derive(Debug)]
pub(crate) struct UnknownIdentities<P> {
    /// Publishers that someone has vouched for. Each maps to the peers that have been asked for its
    /// identity in this round.
    vouched: BTreeMap<PublisherId, BTreeSet<P>>,
    /// Publishers that have to wait for a later round.
    backlog: VecDeque<PublisherId>,
    /// Publishers that have announced themselves, each with the peer to ask for its identity.
    self_announced: BTreeMap<PublisherId, P>,
    /// Peers that need no further identity requests in this round. They are skipped, so that
    /// `vouched` is not scanned after every input.
    exhausted: BTreeSet<P>,
    /// Number of the current round.
    round: usize,
}

impl<P: Clone + Ord> UnknownIdentities<P> {
    pub(crate) const fn new() -> Self {
        Self {
            vouched: BTreeMap::new(),
            backlog: VecDeque::new(),
            self_announced: BTreeMap::new(),
            exhausted: BTreeSet::new(),
            round: 0,
        }
    }

    /// Sets the publishers whose identities are wanted.
    pub(crate) fn want(&mut self, publishers: impl IntoIterator<Item = PublisherId>) {
        let mut wanted: BTreeSet<PublisherId> = publishers.into_iter().collect();
        self.vouched.retain(|publisher, _| wanted.remove(publisher));
        self.backlog.retain(|publisher| wanted.remove(publisher));
        self.backlog.extend(wanted);
        self.refill();
    }

    fn refill(&mut self) {
        while self.vouched.len() < STRANGERS_WANTED_MAX
            && let Some(publisher) = self.backlog.pop_front()
        {
            self.vouched.insert(publisher, BTreeSet::new());
            self.exhausted.clear();
        }
    }

    /// Queues an identity request for a non-member whose catalog was announced by `peer`. Returns
    /// `false` if the queue is full.
    pub(crate) fn add_self_announced(&mut self, publisher: PublisherId, peer: &P) -> bool {
        let has_capacity = self.self_announced.len() < SELF_ANNOUNCED_MAX
            || self.self_announced.contains_key(&publisher);
        if has_capacity {
            self.self_announced
                .entry(publisher)
                .or_insert_with(|| peer.clone());
        }
        has_capacity
    }

    /// Whether there is no inception to fetch.
    pub(crate) fn is_empty(&self) -> bool {
        self.vouched.is_empty() && self.self_announced.is_empty()
    }

    /// Starts a new round, in which all peers may be tried again.
    pub(crate) fn begin_round(&mut self) {
        self.round = self.round.wrapping_add(1);
        // Rotate, so that vouches for fake IDs cannot crowd out real ones.
        self.backlog
            .extend(std::mem::take(&mut self.vouched).into_keys());
        self.refill();
    }

    /// Returns the next identity to request and the peer to ask.
    pub(crate) fn next(
        &mut self,
        peers: &[P],
        in_flight: &BTreeSet<PublisherId>,
        has_slot: impl Fn(&P) -> bool,
    ) -> Option<(PublisherId, P)> {
        if in_flight.len() >= STRANGERS_AT_ONCE {
            return None;
        }
        self.self_announced
            .retain(|publisher, peer| peers.contains(peer) && !in_flight.contains(publisher));
        let announced = self
            .self_announced
            .extract_if(.., |_, peer| has_slot(peer))
            .next();
        if announced.is_some() {
            return announced;
        }
        let available: Vec<&P> = (peers.iter())
            .filter(|peer| !self.exhausted.contains(peer) && has_slot(peer))
            .collect();
        if available.is_empty() {
            return None;
        }
        let offset = self.round.wrapping_mul(STRANGER_PEERS_MAX);
        for (publisher, tried) in self
            .vouched
            .iter_mut()
            .filter(|(id, tried)| tried.len() < STRANGER_PEERS_MAX && !in_flight.contains(id))
        {
            let first = offset.wrapping_add(usize::from(publisher.as_bytes()[1])) % available.len();
            let mut rotated = available[first..].iter().chain(&available[..first]);
            if let Some(&peer) = rotated.find(|peer| !tried.contains(peer)) {
                tried.insert(peer.clone());
                return Some((*publisher, peer.clone()));
            }
        }
        // A peer is still needed if a request to another peer may fail.
        let is_exhausted = |peer: &&P| {
            (in_flight.iter().filter_map(|id| self.vouched.get(id)))
                .all(|tried| tried.contains(peer))
        };
        (self.exhausted).extend(available.into_iter().filter(is_exhausted).cloned());
        None
    }

    /// Stops requesting the inception of `publisher`, because it is now known.
    pub(crate) fn known(&mut self, publisher: &PublisherId) {
        if self.vouched.remove(publisher).is_none() {
            self.backlog.retain(|waiting| waiting != publisher);
        }
        self.refill();
        self.self_announced.remove(publisher);
    }

    /// Removes a disconnected peer.
    pub(crate) fn forget(&mut self, peer: &P) {
        self.exhausted.remove(peer);
        self.self_announced
            .retain(|_, self_announced| self_announced != peer);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::SMALL_REQUESTS_PER_PEER;
    use crate::requests::{Purpose, Requests};

    const PEERS: [&str; 3] = ["coesfeld", "loerrach", "uelzen"];

    fn stranger(number: u8) -> PublisherId {
        PublisherId::from_bytes([number; 32])
    }

    /// Starts all requests that can be in flight at once, and returns them.
    fn start_requests(
        strangers: &mut UnknownIdentities<&'static str>,
        peers: &[&'static str],
    ) -> Vec<(PublisherId, &'static str)> {
        let (mut requests, mut started) = (Requests::new(), Vec::new());
        while let Some((publisher, peer)) =
            strangers.next(peers, &requests.unknown_identities(), |peer| {
                requests.has_small_slot(peer)
            })
        {
            requests.start(peer, Purpose::UnknownIdentity(publisher), 0);
            started.push((publisher, peer));
        }
        started
    }

    #[test]
    fn tries_each_peer_once_per_round() {
        let mut strangers = UnknownIdentities::new();
        strangers.want([stranger(1)]);
        for round in 0..2 {
            let mut tried = BTreeSet::new();
            for _ in PEERS {
                let started = start_requests(&mut strangers, &PEERS);
                assert_eq!(started.len(), 1, "round {round}");
                tried.insert(started[0].1);
                strangers.want([stranger(1)]);
            }
            assert_eq!(tried, BTreeSet::from(PEERS));
            assert_eq!(
                start_requests(&mut strangers, &PEERS),
                [],
                "a peer was tried twice"
            );
            strangers.begin_round();
        }
        strangers.known(&stranger(1));
        assert_eq!(start_requests(&mut strangers, &PEERS), []);
    }

    #[test]
    fn does_not_repeat_requests_for_the_same_identity() {
        let mut strangers = UnknownIdentities::new();
        strangers.want([stranger(1)]);
        while !start_requests(&mut strangers, &PEERS).is_empty() {}
        let next = strangers.next(&PEERS, &BTreeSet::new(), |peer| panic!("considered {peer}"));
        assert_eq!(next, None);
        strangers.want([stranger(1), stranger(2)]);
        assert_eq!(start_requests(&mut strangers, &PEERS).len(), 1);
    }

    #[test]
    fn limits_concurrent_requests() {
        let peers = ["aurich", "coesfeld", "loerrach", "stade", "uelzen"];
        let mut strangers = UnknownIdentities::new();
        strangers.want((0..200).map(stranger));
        let started = start_requests(&mut strangers, &peers);
        assert_eq!(started.len(), STRANGERS_AT_ONCE);
        for peer in peers {
            let count = started
                .iter()
                .filter(|(_, started)| *started == peer)
                .count();
            assert!(count <= SMALL_REQUESTS_PER_PEER, "{started:?}");
        }
    }

    #[test]
    fn number_of_self_announced_identities_is_limited() {
        let mut strangers = UnknownIdentities::new();
        let accepted = (0..=u8::MAX)
            .filter(|number| strangers.add_self_announced(stranger(*number), &"luechow-dannenberg"))
            .count();
        assert_eq!(accepted, SELF_ANNOUNCED_MAX);
        let started = start_requests(&mut strangers, &["luechow-dannenberg", "uelzen"]);
        assert!(
            started
                .iter()
                .all(|(_, peer)| *peer == "luechow-dannenberg")
                && !started.is_empty()
        );
    }

    #[test]
    fn many_fake_ids_cannot_block_real_requests() {
        let id = |number: usize| {
            let mut bytes = [0; 32];
            bytes[..8].copy_from_slice(&(number as u64).to_be_bytes());
            PublisherId::from_bytes(bytes)
        };
        let mut unknown = UnknownIdentities::new();
        let mut started = BTreeSet::new();
        for _ in 0..2 {
            unknown.want((0..=STRANGERS_WANTED_MAX).map(id));
            started.extend(std::iter::from_fn(|| {
                unknown.next(&["uelzen"], &BTreeSet::new(), |_| true)
            }));
            unknown.begin_round();
        }
        assert_eq!(started.len(), STRANGERS_WANTED_MAX + 1);
    }
}
