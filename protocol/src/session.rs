//! Per-peer connection state and rate limits.

use std::collections::BTreeMap;

use crate::limits::{
    DELTAS_PER_TEN_SECONDS, EXAMINATIONS_PER_MINUTE, HELLOS_PER_MINUTE, IDENTITIES_PER_TEN_SECONDS,
    INQUIRIES_PER_TEN_SECONDS, LISTS_PER_TEN_SECONDS, PEERS_MAX, QUOTA_OFFENCE_FACTOR,
    REVERSE_SYNC_MS_MIN, SELF_ANNOUNCEMENTS_PER_MINUTE,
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
    (HELLOS_PER_MINUTE, 60_000),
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
    /// Rate limit on the identities of unknown non-members that this peer announces or submits.
    self_announcements: Bucket,
    /// Limits how often we start an extra reconciliation with this peer. We start one when we
    /// refuse its handshake or cannot read its gossip.
    reverse_syncs: Bucket,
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
            self_announcements: bucket((SELF_ANNOUNCEMENTS_PER_MINUTE, 60_000)),
            reverse_syncs: bucket((1, REVERSE_SYNC_MS_MIN)),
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

    pub(crate) fn is_connected(&self, peer: &P) -> bool {
        self.peers
            .get(peer)
            .is_some_and(|session| session.connected)
    }

    /// Returns the connected peers in sorted order.
    pub(crate) fn peers(&self) -> impl Iterator<Item = &P> + Clone {
        self.peers
            .iter()
            .filter(|(_, session)| session.connected)
            .map(|(peer, _)| peer)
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
    pub(crate) fn allow_self_announcement(&mut self, peer: &P, now: u64) -> bool {
        self.session(peer, now).self_announcements.take(now) == Taken::Yes
    }

    /// Checks the rate limit for extra reconciliations with `peer`, such as after a refused
    /// handshake. Returns `true` and consumes a token if one is allowed.
    pub(crate) fn allow_reverse_sync(&mut self, peer: &P, now: u64) -> bool {
        self.session(peer, now).reverse_syncs.take(now) == Taken::Yes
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
        for _ in 0..HELLOS_PER_MINUTE {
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
        let verdicts: Vec<Allowance> = (0..20 * HELLOS_PER_MINUTE)
            .map(|_| sessions.allow(&"coesfeld", RateClass::Hello, 0))
            .collect();
        assert!(
            verdicts
                .iter()
                .any(|verdict| matches!(verdict, Allowance::Abuse(_)))
        );
    }
}
