//! Fetches the inceptions of non-members that are vouched for or that announce a head. Only a few
//! are requested at a time, and nothing else is fetched for these publishers.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kreisnetz_identity::PublisherId;

use crate::RequestId;
use crate::limits::{
    IDLE_MS_MAX, KNOCKS_MAX, QUESTIONS_PER_PEER, STRANGER_PEERS_MAX, STRANGERS_AT_ONCE,
    STRANGERS_WANTED_MAX,
};

/// Wanted non-member inceptions and the requests in flight.
#[derive(Debug)]
pub(crate) struct UnknownIdentities<P> {
    /// Vouched-for publishers, with the peers already tried in this round.
    vouched: BTreeMap<PublisherId, BTreeSet<P>>,
    /// Queue of vouched-for publishers that exceed the limit of [`STRANGERS_WANTED_MAX`] per round.
    backlog: VecDeque<PublisherId>,
    /// Self-announced publishers, with the peer to query.
    knocking: BTreeMap<PublisherId, P>,
    asked: BTreeMap<RequestId, Asking<P>>,
    /// Rotates the peer order, so that every peer is eventually tried.
    round: usize,
}

#[derive(Debug)]
struct Asking<P> {
    publisher: PublisherId,
    peer: P,
    due: u64,
}

impl<P: Clone + Ord> UnknownIdentities<P> {
    pub(crate) const fn new() -> Self {
        Self {
            vouched: BTreeMap::new(),
            backlog: VecDeque::new(),
            knocking: BTreeMap::new(),
            asked: BTreeMap::new(),
            round: 0,
        }
    }

    /// Replaces the set of wanted inceptions. Peers already tried in this round are not retried.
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
        }
    }

    /// Queues a non-member whose head a peer announced. Returns `false` if the queue is full.
    pub(crate) fn knock(&mut self, publisher: PublisherId, peer: &P) -> bool {
        let has_room = self.knocking.len() < KNOCKS_MAX || self.knocking.contains_key(&publisher);
        if has_room {
            self.knocking
                .entry(publisher)
                .or_insert_with(|| peer.clone());
        }
        has_room
    }

    /// Whether no inception is wanted.
    pub(crate) fn is_empty(&self) -> bool {
        self.vouched.is_empty() && self.knocking.is_empty()
    }

    /// Starts a new round, in which all peers may be tried again.
    pub(crate) fn begin_round(&mut self) {
        self.round = self.round.wrapping_add(1);
        // Rotate, so that vouches for fake IDs cannot crowd out real ones.
        self.backlog
            .extend(std::mem::take(&mut self.vouched).into_keys());
        self.refill();
    }

    /// Takes the next request to send. The caller must send it and call [`Self::asked`]. `others`
    /// counts a peer's other requests in flight.
    pub(crate) fn next(
        &mut self,
        peers: &[P],
        others: impl Fn(&P) -> usize,
    ) -> Option<(PublisherId, P)> {
        if self.asked.len() >= STRANGERS_AT_ONCE {
            return None;
        }
        let asking: BTreeSet<PublisherId> =
            self.asked.values().map(|asking| asking.publisher).collect();
        let asked = &self.asked;
        let has_place = |peer: &P| answering(asked, peer) + others(peer) < QUESTIONS_PER_PEER;
        self.knocking
            .retain(|publisher, peer| peers.contains(peer) && !asking.contains(publisher));
        let knocking = self
            .knocking
            .iter()
            .find(|(_, peer)| has_place(peer))
            .map(|(publisher, peer)| (*publisher, peer.clone()));
        if let Some((publisher, peer)) = knocking {
            self.knocking.remove(&publisher);
            return Some((publisher, peer));
        }
        if peers.is_empty() {
            return None;
        }
        let turn = self.round.wrapping_mul(STRANGER_PEERS_MAX);
        for (publisher, tried) in self
            .vouched
            .iter_mut()
            .filter(|(id, tried)| tried.len() < STRANGER_PEERS_MAX && !asking.contains(id))
        {
            let first = turn.wrapping_add(usize::from(publisher.as_bytes()[1])) % peers.len();
            let mut turned = peers[first..].iter().chain(&peers[..first]);
            if let Some(peer) = turned.find(|peer| !tried.contains(peer) && has_place(peer)) {
                tried.insert(peer.clone());
                return Some((*publisher, peer.clone()));
            }
        }
        None
    }

    pub(crate) fn asked(&mut self, request: RequestId, publisher: PublisherId, peer: P, now: u64) {
        let due = now + IDLE_MS_MAX;
        self.asked.insert(
            request,
            Asking {
                publisher,
                peer,
                due,
            },
        );
    }

    /// Ends a request, and returns its publisher and peer.
    pub(crate) fn end(&mut self, request: RequestId) -> Option<(PublisherId, P)> {
        self.asked
            .remove(&request)
            .map(|asking| (asking.publisher, asking.peer))
    }

    /// Stops requesting an inception that is now known.
    pub(crate) fn known(&mut self, publisher: &PublisherId) {
        if self.vouched.remove(publisher).is_none() {
            self.backlog.retain(|waiting| waiting != publisher);
        }
        self.refill();
        self.knocking.remove(publisher);
    }

    /// Removes a disconnected peer.
    pub(crate) fn forget(&mut self, peer: &P) {
        self.asked.retain(|_, asking| asking.peer != *peer);
        self.knocking.retain(|_, knocking| knocking != peer);
    }

    /// Returns the number of inception requests in flight to a peer.
    pub(crate) fn under_way(&self, peer: &P) -> usize {
        answering(&self.asked, peer)
    }

    /// Returns the requests that have timed out.
    pub(crate) fn overdue(&self, now: u64) -> Vec<RequestId> {
        self.asked
            .iter()
            .filter(|(_, asking)| asking.due <= now)
            .map(|(request, _)| *request)
            .collect()
    }

    /// Returns the time of the next timeout.
    pub(crate) fn deadline(&self) -> u64 {
        self.asked
            .values()
            .map(|asking| asking.due)
            .min()
            .unwrap_or(u64::MAX)
    }
}

fn answering<P: PartialEq>(asked: &BTreeMap<RequestId, Asking<P>>, peer: &P) -> usize {
    asked.values().filter(|asking| asking.peer == *peer).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PEERS: [&str; 3] = ["coesfeld", "loerrach", "uelzen"];

    fn stranger(number: u8) -> PublisherId {
        PublisherId::from_bytes([number; 32])
    }

    /// Starts and returns all requests that can be sent.
    fn ask(
        strangers: &mut UnknownIdentities<&'static str>,
        peers: &[&'static str],
    ) -> Vec<(PublisherId, &'static str)> {
        let mut asked = Vec::new();
        while let Some((publisher, peer)) = strangers.next(peers, |_| 0) {
            strangers.asked(RequestId(asked.len() as u64), publisher, peer, 0);
            asked.push((publisher, peer));
        }
        asked
    }

    #[test]
    fn tries_each_peer_once_per_round() {
        let mut strangers = UnknownIdentities::new();
        strangers.want([stranger(1)]);
        for round in 0..2 {
            let mut told = BTreeSet::new();
            for _ in PEERS {
                assert_eq!(ask(&mut strangers, &PEERS).len(), 1, "round {round}");
                told.extend(strangers.end(RequestId(0)).map(|(_, peer)| peer));
                strangers.want([stranger(1)]);
            }
            assert_eq!(told, BTreeSet::from(PEERS));
            assert_eq!(
                ask(&mut strangers, &PEERS),
                [],
                "nobody knows it, and nobody is asked twice"
            );
            strangers.begin_round();
        }
        strangers.known(&stranger(1));
        assert_eq!(ask(&mut strangers, &PEERS), []);
    }

    #[test]
    fn limits_concurrent_requests() {
        let peers = [
            "bernkastel-wittlich",
            "coesfeld",
            "loerrach",
            "potsdam-mittelmark",
            "uelzen",
        ];
        let mut strangers = UnknownIdentities::new();
        strangers.want((0..200).map(stranger));
        let asked = ask(&mut strangers, &peers);
        assert_eq!(asked.len(), STRANGERS_AT_ONCE);
        assert!(
            peers.iter().all(
                |peer| asked.iter().filter(|(_, asked)| asked == peer).count()
                    <= QUESTIONS_PER_PEER
            ),
            "{asked:?}"
        );
        peers.iter().for_each(|peer| strangers.forget(peer));
        assert_eq!(
            ask(&mut strangers, &peers).len(),
            STRANGERS_AT_ONCE,
            "who is gone holds nobody up"
        );
    }

    #[test]
    fn limits_knocks_and_queries_announcer() {
        let mut strangers = UnknownIdentities::new();
        let let_in = (0..=u8::MAX)
            .filter(|number| strangers.knock(stranger(*number), &"luechow-dannenberg"))
            .count();
        assert_eq!(let_in, KNOCKS_MAX);
        let asked = ask(&mut strangers, &["luechow-dannenberg", "uelzen"]);
        assert!(asked.iter().all(|(_, peer)| *peer == "luechow-dannenberg") && !asked.is_empty());
    }

    #[test]
    fn invented_ids_do_not_starve_others() {
        let id = |number: usize| {
            let mut bytes = [0; 32];
            bytes[..8].copy_from_slice(&(number as u64).to_be_bytes());
            PublisherId::from_bytes(bytes)
        };
        let mut unknown = UnknownIdentities::new();
        let mut asked = BTreeSet::new();
        for _ in 0..2 {
            unknown.want((0..=STRANGERS_WANTED_MAX).map(id));
            asked.extend(std::iter::from_fn(|| unknown.next(&["uelzen"], |_| 0)));
            unknown.begin_round();
        }
        assert_eq!(asked.len(), STRANGERS_WANTED_MAX + 1);
    }
}
