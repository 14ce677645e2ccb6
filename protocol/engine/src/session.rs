//! Per-peer connection state and rate limits.

use std::collections::BTreeMap;

use crate::limits::{
    DELTAS_PER_TEN_SECONDS, EXAMINATIONS_PER_MINUTE, GUEST_LIST_MS, HELLOS_PER_TEN_SECONDS,
    IDENTITIES_PER_TEN_SECONDS, INQUIRIES_PER_TEN_SECONDS, INTRODUCTIONS_PER_MINUTE,
    LISTS_PER_TEN_SECONDS, OWN_REQUEST_MS, OWN_REQUESTS_BURST, PEERS_MAX, QUOTA_OFFENCE_FACTOR,
};
use crate::quota::{Bucket, Taken};

/// Class of requests that share a rate limit.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum RateClass {
    Hello,
    Frontier,
    Delta,
    Identity,
    Inquiry,
}

/// The rate limit of each [`RateClass`], as a number of requests and a period in milliseconds.
const RATES: [(u32, u64); 5] = [
    (HELLOS_PER_TEN_SECONDS, 10_000),
    (LISTS_PER_TEN_SECONDS, 10_000),
    (DELTAS_PER_TEN_SECONDS, 10_000),
    (IDENTITIES_PER_TEN_SECONDS, 10_000),
    (INQUIRIES_PER_TEN_SECONDS, 10_000),
];

/// Result of a quota check.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Allowance {
    /// Serve the request.
    Granted,
    /// Respond with BUSY and this delay in milliseconds.
    Busy(u64),
    /// Respond with BUSY and this delay in milliseconds, and penalise the peer.
    Abuse(u64),
}

/// The connection state and rate limits of each peer. Rate limits survive a reconnect.
#[derive(Debug)]
pub(crate) struct Sessions<P> {
    peers: BTreeMap<P, Session>,
}

#[derive(Debug)]
struct Session {
    connected: bool,
    /// The peer's IP address block, or 0 if unknown.
    block: u64,
    requests: [Bucket; RATES.len()],
    /// Rate limit on checking this peer's heads for forks.
    examinations: Bucket,
    /// Rate limit on the identities of unknown non-members that this peer submits.
    introductions: Bucket,
    /// Keeps our greetings within the peer's quota.
    our_greetings: Bucket,
    /// Keeps our requests for lists within the peer's quota.
    our_lists: Bucket,
    /// Limits the lists that a guest can make us fetch.
    our_guest_lists: Bucket,
    timed_out_at: Option<u64>,
    last_seen: u64,
}

impl Session {
    fn new(now: u64) -> Self {
        let bucket =
            |(count, period): (u32, u64)| Bucket::full(count, period / u64::from(count), now);
        Self {
            connected: false,
            block: 0,
            requests: RATES.map(bucket),
            examinations: bucket((EXAMINATIONS_PER_MINUTE, 60_000)),
            introductions: bucket((INTRODUCTIONS_PER_MINUTE, 60_000)),
            our_greetings: Bucket::full(OWN_REQUESTS_BURST, OWN_REQUEST_MS, now),
            our_lists: Bucket::full(OWN_REQUESTS_BURST, OWN_REQUEST_MS, now),
            our_guest_lists: Bucket::full(OWN_REQUESTS_BURST, GUEST_LIST_MS, now),
            timed_out_at: None,
            last_seen: now,
        }
    }
}

impl<P: Ord + Clone> Sessions<P> {
    pub(crate) const fn new() -> Self {
        Self {
            peers: BTreeMap::new(),
        }
    }

    pub(crate) fn connected(&mut self, peer: &P, now: u64) {
        self.session(peer, now).connected = true;
    }

    pub(crate) fn disconnected(&mut self, peer: &P, now: u64) {
        self.session(peer, now).connected = false;
    }

    pub(crate) fn located(&mut self, peer: &P, block: u64, now: u64) {
        self.session(peer, now).block = block;
    }

    /// Returns the ID of the IP address block that `peer` belongs to.
    pub(crate) fn block(&self, peer: &P) -> u64 {
        self.peers.get(peer).map_or(0, |session| session.block)
    }

    pub(crate) fn timed_out(&mut self, peer: &P, now: u64) {
        self.session(peer, now).timed_out_at = Some(now);
    }

    /// Returns when a request to `peer` last timed out.
    pub(crate) fn timed_out_at(&self, peer: &P) -> Option<u64> {
        self.peers.get(peer)?.timed_out_at
    }

    /// Counts a request against the peer's quota.
    pub(crate) fn allow(&mut self, peer: &P, class: RateClass, now: u64) -> Allowance {
        let bucket = &mut self.session(peer, now).requests[class as usize];
        let (quota, _) = RATES[class as usize];
        match bucket.take(now) {
            Taken::Yes => Allowance::Granted,
            Taken::Wait(millis) if bucket.refused() > quota * QUOTA_OFFENCE_FACTOR => {
                Allowance::Abuse(millis)
            }
            Taken::Wait(millis) => Allowance::Busy(millis),
        }
    }

    /// Rate-limits fork checks on the heads that `peer` sends. Returns whether a check is allowed
    /// now.
    pub(crate) fn allow_examination(&mut self, peer: &P, now: u64) -> bool {
        self.session(peer, now).examinations.take(now) == Taken::Yes
    }

    /// Returns whether the rate limit allows `peer` to introduce another unknown non-member, and
    /// counts the attempt if so.
    pub(crate) fn allow_introduction(&mut self, peer: &P, now: u64) -> bool {
        self.session(peer, now).introductions.take(now) == Taken::Yes
    }

    /// Counts a greeting that we are about to send.
    pub(crate) fn take_greeting(&mut self, peer: &P, now: u64) -> Taken {
        self.session(peer, now).our_greetings.take(now)
    }

    /// Counts a list that we are about to request.
    pub(crate) fn take_list(&mut self, peer: &P, is_known_node: bool, now: u64) -> Taken {
        let session = self.session(peer, now);
        if is_known_node {
            session.our_lists.take(now)
        } else {
            session.our_guest_lists.take(now)
        }
    }

    fn session(&mut self, peer: &P, now: u64) -> &mut Session {
        if self.peers.len() >= PEERS_MAX && !self.peers.contains_key(peer) {
            self.evict_oldest_disconnected();
        }
        let session = self
            .peers
            .entry(peer.clone())
            .or_insert_with(|| Session::new(now));
        session.last_seen = now;
        session
    }

    fn evict_oldest_disconnected(&mut self) {
        let gone = self.peers.iter().filter(|(_, session)| !session.connected);
        if let Some(peer) = gone
            .min_by_key(|(_, session)| session.last_seen)
            .map(|(peer, _)| peer.clone())
        {
            self.peers.remove(&peer);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reconnect_does_not_reset_quota() {
        let mut sessions = Sessions::new();
        for _ in 0..HELLOS_PER_TEN_SECONDS {
            sessions.connected(&"coesfeld", 0);
            assert_eq!(
                sessions.allow(&"coesfeld", RateClass::Hello, 0),
                Allowance::Granted
            );
            sessions.disconnected(&"coesfeld", 0);
        }
        assert!(matches!(
            sessions.allow(&"coesfeld", RateClass::Hello, 1),
            Allowance::Busy(_)
        ));
    }

    #[test]
    fn flags_excessive_request_rate_as_abuse() {
        let mut sessions = Sessions::new();
        let verdicts: Vec<Allowance> = (0..20 * HELLOS_PER_TEN_SECONDS)
            .map(|_| sessions.allow(&"coesfeld", RateClass::Hello, 0))
            .collect();
        assert!(
            verdicts
                .iter()
                .any(|verdict| matches!(verdict, Allowance::Abuse(_)))
        );
    }
}
