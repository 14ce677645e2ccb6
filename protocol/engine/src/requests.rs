//! The table of outbound requests that await a response.
//!
//! Every request of the engine has exactly one row here, from sending until it completes, fails,
//! times out or is cancelled. `engine/responses.rs` handles all of these cases.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::Head;
use kreisnetz_identity::{PublisherId, Verified};

use crate::RequestId;
use crate::compression::Dictionary;
use crate::limits::{IDLE_MS_MAX, LATE_MS, REQUEST_MS_MAX, SMALL_REQUESTS_PER_PEER};
use crate::need::Need;
use crate::pull::Pull;
use crate::reconcile::List;

/// The immutable data of a sent request.
#[derive(Clone, Debug)]
pub(crate) struct Sent<P> {
    pub(crate) id: RequestId,
    pub(crate) peer: P,
    /// Time of sending.
    pub(crate) at: u64,
}

impl<P> Sent<P> {
    /// Returns the time at which the response becomes overdue.
    pub(crate) const fn late_at(&self) -> u64 {
        self.at + LATE_MS
    }

    pub(crate) const fn first_frame_deadline(&self) -> u64 {
        self.at + IDLE_MS_MAX
    }

    /// Returns the deadline for the next frame. `progress` is the time at which the request last
    /// made progress.
    pub(crate) fn next_frame_deadline(&self, progress: u64) -> u64 {
        (progress + IDLE_MS_MAX).min(self.at + REQUEST_MS_MAX)
    }
}

/// The purpose of a request, along with any partial response received so far.
#[derive(Debug)]
pub(crate) enum Purpose {
    Greeting,
    List(List),
    Delta(DeltaPull),
    Batch(Vec<PublisherId>),
    /// A request for a fork of our own catalog.
    Loser {
        head: Box<Verified<Head>>,
        /// The part of the catalog received so far. `None` until the first frame arrives.
        pull: Option<Box<Pull>>,
    },
    /// A request with a one-frame response.
    Inquiry(Need),
    Clock,
}

/// Progress of a request for one catalog.
#[derive(Debug)]
pub(crate) struct DeltaPull {
    pub(crate) publisher: PublisherId,
    /// Whether the whole catalog was requested.
    pub(crate) is_full: bool,
    /// The part of the catalog received so far. `None` until the signed head arrives.
    pub(crate) pull: Option<Box<Pull>>,
    /// Deadline after which the transfer counts as too slow. Incoming bytes extend it. `None` until
    /// the first frame.
    pub(crate) credit_until: Option<u64>,
}

/// A group of requests that share a concurrency limit.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Pool {
    Greeting,
    List,
    /// Requests for the catalogs of other publishers, single or in a batch.
    Fetch,
    /// All other requests. They are limited by [`SMALL_REQUESTS_PER_PEER`].
    Small,
}

/// The requests for catalogs that one peer is answering.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Load {
    pub(crate) requests: usize,
    /// Number of requests for a whole catalog whose head has not arrived.
    pub(crate) of_unknown_size: u64,
    /// Bytes reserved for the other requests.
    pub(crate) bytes: u64,
}

impl Purpose {
    const fn pool(&self) -> Pool {
        match self {
            Self::Greeting => Pool::Greeting,
            Self::List(_) => Pool::List,
            Self::Delta(_) | Self::Batch(_) => Pool::Fetch,
            Self::Loser { .. } | Self::Inquiry(_) | Self::Clock => Pool::Small,
        }
    }

    /// Whether the request asks for compression. Other responses are small, or mostly hashes.
    pub(crate) const fn asks_for_compression(&self) -> bool {
        matches!(self, Self::Delta(_) | Self::Batch(_) | Self::Loser { .. })
    }

    /// Returns the publisher that the request is about, if there is exactly one.
    pub(crate) fn publisher(&self) -> Option<PublisherId> {
        match self {
            Self::Delta(delta) => Some(delta.publisher),
            Self::Inquiry(need) => need.publisher(),
            Self::Loser { head, .. } => Some(head.publisher),
            _ => None,
        }
    }

    /// Returns the publishers whose catalogs the request pulls.
    pub(crate) fn catalogs(&self) -> &[PublisherId] {
        match self {
            Self::Delta(delta) => std::slice::from_ref(&delta.publisher),
            Self::Batch(batch) => batch,
            _ => &[],
        }
    }

    fn reserved_bytes(&self) -> u64 {
        match self {
            Self::Delta(delta) => delta.pull.as_ref().map_or(0, |pull| pull.bytes_held()),
            _ => 0,
        }
    }
}

#[derive(Debug)]
pub(crate) struct Pending<P> {
    pub(crate) sent: Sent<P>,
    pub(crate) purpose: Purpose,
    /// Deadline for the next frame.
    pub(crate) deadline: u64,
    pub(crate) dictionary: Dictionary,
}

/// The requests that await a response. They can be looked up by ID, deadline or pool.
#[derive(Debug)]
pub(crate) struct Requests<P> {
    last_id: u64,
    pending: BTreeMap<RequestId, Pending<P>>,
    by_deadline: BTreeSet<(u64, RequestId)>,
    by_pool: BTreeSet<(Pool, RequestId)>,
}

impl<P: Clone + Ord> Requests<P> {
    pub(crate) const fn new() -> Self {
        Self {
            last_id: 0,
            pending: BTreeMap::new(),
            by_deadline: BTreeSet::new(),
            by_pool: BTreeSet::new(),
        }
    }

    /// Adds a request under a new ID.
    pub(crate) fn start(&mut self, peer: P, purpose: Purpose, now: u64) -> Sent<P> {
        self.last_id += 1;
        let id = RequestId(self.last_id);
        let sent = Sent { id, peer, at: now };
        self.insert(Pending {
            sent: sent.clone(),
            purpose,
            deadline: sent.first_frame_deadline(),
            dictionary: Dictionary::default(),
        });
        sent
    }

    /// Adds a request, or reinserts one after a response frame has been processed.
    pub(crate) fn insert(&mut self, pending: Pending<P>) {
        let id = pending.sent.id;
        self.by_deadline.insert((pending.deadline, id));
        self.by_pool.insert((pending.purpose.pool(), id));
        self.pending.insert(id, pending);
    }

    /// Removes and returns a request. Returns `None` if the request has already ended.
    pub(crate) fn remove(&mut self, id: RequestId) -> Option<Pending<P>> {
        let pending = self.pending.remove(&id)?;
        self.by_deadline.remove(&(pending.deadline, id));
        self.by_pool.remove(&(pending.purpose.pool(), id));
        Some(pending)
    }

    /// Removes all requests to a peer, oldest first.
    pub(crate) fn remove_peer(&mut self, peer: &P) -> Vec<Pending<P>> {
        let ids: Vec<RequestId> = self
            .pending
            .values()
            .filter(|pending| pending.sent.peer == *peer)
            .map(|pending| pending.sent.id)
            .collect();
        ids.into_iter().filter_map(|id| self.remove(id)).collect()
    }

    /// Removes the request with the earliest deadline, if it has timed out.
    pub(crate) fn pop_expired(&mut self, now: u64) -> Option<Pending<P>> {
        let (_, id) = *self.by_deadline.first().filter(|(due, _)| *due <= now)?;
        self.remove(id)
    }

    /// Returns the time of the next timeout.
    pub(crate) fn deadline(&self) -> u64 {
        self.by_deadline.first().map_or(u64::MAX, |(due, _)| *due)
    }

    pub(crate) fn in_pool(&self, pool: Pool) -> impl Iterator<Item = &Pending<P>> {
        let all = (pool, RequestId(0))..=(pool, RequestId(u64::MAX));
        let ids = self.by_pool.range(all);
        ids.filter_map(|(_, id)| self.pending.get(id))
    }

    /// Whether `peer` is below its limit of in-flight [`Pool::Small`] requests.
    pub(crate) fn has_small_slot(&self, peer: &P) -> bool {
        let small = self.in_pool(Pool::Small);
        small.filter(|pending| pending.sent.peer == *peer).count() < SMALL_REQUESTS_PER_PEER
    }

    /// Returns the inquiries in flight for `need`.
    pub(crate) fn sent_for(&self, need: Need) -> impl Iterator<Item = &Sent<P>> {
        self.in_pool(Pool::Small)
            .filter(move |pending| matches!(pending.purpose, Purpose::Inquiry(of) if of == need))
            .map(|pending| &pending.sent)
    }

    /// Returns the total bytes reserved for the catalogs that are being received.
    pub(crate) fn receiving_bytes(&self) -> u64 {
        let pulls = self.in_pool(Pool::Fetch);
        pulls.map(|pending| pending.purpose.reserved_bytes()).sum()
    }

    /// Returns the load of each peer that is answering a request for catalogs.
    pub(crate) fn loads(&self) -> BTreeMap<&P, Load> {
        let mut loads: BTreeMap<&P, Load> = BTreeMap::new();
        for Pending { sent, purpose, .. } in self.in_pool(Pool::Fetch) {
            let load = loads.entry(&sent.peer).or_default();
            load.requests += 1;
            load.bytes += purpose.reserved_bytes();
            if matches!(purpose, Purpose::Delta(delta) if delta.is_full && delta.pull.is_none()) {
                load.of_unknown_size += 1;
            }
        }
        loads
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const COUNTY: PublisherId = PublisherId::from_bytes([1; 32]);

    #[test]
    fn requests_expire_in_deadline_order() {
        let mut requests = Requests::new();
        let first = requests.start("uelzen", Purpose::Clock, 0).id;
        let second = requests.start("uelzen", Purpose::Clock, 1).id;
        let mut extended = requests.remove(first).unwrap();
        extended.deadline += 5;
        requests.insert(extended);
        assert_eq!(requests.deadline(), IDLE_MS_MAX + 1);
        assert!(requests.pop_expired(IDLE_MS_MAX).is_none());
        let expired = std::iter::from_fn(|| requests.pop_expired(IDLE_MS_MAX + 5));
        let expired: Vec<_> = expired.map(|pending| pending.sent.id).collect();
        assert_eq!(expired, [second, first]);
        assert!(requests.remove(first).is_none());
        assert_eq!(requests.deadline(), u64::MAX);
    }

    #[test]
    fn limits_pending_small_requests_per_peer() {
        let mut requests = Requests::new();
        requests.start("uelzen", Purpose::Batch(vec![COUNTY]), 0);
        for _ in 1..SMALL_REQUESTS_PER_PEER {
            requests.start("uelzen", Purpose::Clock, 0);
        }
        assert!(requests.has_small_slot(&"uelzen"));

        requests.start("uelzen", Purpose::Inquiry(Need::Identity(COUNTY)), 0);
        assert!(!requests.has_small_slot(&"uelzen"));
        assert!(requests.has_small_slot(&"coesfeld"));
    }

    #[test]
    fn removing_a_peer_cancels_only_its_own_requests() {
        let mut requests = Requests::new();
        requests.start("uelzen", Purpose::Greeting, 0);
        requests.start("uelzen", Purpose::Inquiry(Need::Charter), 0);
        requests.start("coesfeld", Purpose::Inquiry(Need::Charter), 7);

        assert_eq!(requests.remove_peer(&"uelzen").len(), 2);
        assert_eq!(requests.in_pool(Pool::Greeting).count(), 0);
        assert_eq!(requests.sent_for(Need::Charter).count(), 1);
        assert_eq!(requests.deadline(), 7 + IDLE_MS_MAX);
    }
}
