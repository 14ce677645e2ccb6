//! Catalogs that lost a fork. This module schedules offers of such catalogs to their publishers'
//! nodes. It also pulls the catalogs that peers offer to this node.

use std::collections::{BTreeMap, VecDeque};

use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Signed, Verified};

use crate::backoff::exponential;
use crate::limits::{DAY_MS, LOSERS_QUEUED_PER_PEER, OFFER_DIALS_MAX, OFFER_MS_MIN};

/// Schedules when each losing fork of a catalog is offered to its publisher.
#[derive(Debug, Default)]
pub(crate) struct Offers(BTreeMap<(PublisherId, Digest), Offer>);

#[derive(Debug)]
struct Offer {
    head: Vec<u8>,
    tries: u32,
    /// Number of times that the publisher's nodes have acknowledged the offer.
    acknowledgements: u32,
    due: u64,
}

impl Offers {
    pub(crate) fn set(&mut self, heads: &[Signed<Head>], now: u64) {
        let mut before = std::mem::take(&mut self.0);
        for head in heads {
            let key = (head.claims().publisher, head.digest());
            let new = || Offer {
                head: head.bytes().to_vec(),
                tries: 0,
                acknowledgements: 0,
                due: now,
            };
            self.0.insert(key, before.remove(&key).unwrap_or_else(new));
        }
    }

    pub(crate) fn head(&self, publisher: PublisherId, digest: Digest) -> Option<&[u8]> {
        self.0
            .get(&(publisher, digest))
            .map(|offer| offer.head.as_slice())
    }

    pub(crate) fn acknowledged(&mut self, publisher: PublisherId, head: Digest) {
        if let Some(offer) = self.0.get_mut(&(publisher, head)) {
            offer.acknowledgements = offer.acknowledgements.saturating_add(1);
        }
    }

    /// Whether we should dial the publisher's nodes to offer them a catalog that lost a fork.
    /// `head` identifies that catalog.
    pub(crate) fn needs_dial(&self, publisher: PublisherId, head: Digest) -> bool {
        self.0
            .get(&(publisher, head))
            .is_some_and(|offer| offer.acknowledgements < OFFER_DIALS_MAX)
    }

    /// Resets the back-off for offering `publisher` the forks of its catalog. The offers become due
    /// immediately.
    pub(crate) fn restart(&mut self, publisher: PublisherId, now: u64) {
        let range = (publisher, Digest::default())..=(publisher, Digest::from_bytes([u8::MAX; 32]));
        for (_, offer) in self.0.range_mut(range) {
            offer.tries = 0;
            offer.due = now;
        }
    }

    pub(crate) fn take_due(&mut self, now: u64) -> Vec<(PublisherId, Digest)> {
        let mut due = Vec::new();
        for (key, offer) in &mut self.0 {
            if offer.due <= now {
                offer.due = now + exponential(OFFER_MS_MIN, offer.tries, DAY_MS);
                offer.tries = offer.tries.saturating_add(1);
                due.push(*key);
            }
        }
        due
    }

    pub(crate) fn deadline(&self) -> u64 {
        self.0
            .values()
            .map(|offer| offer.due)
            .min()
            .unwrap_or(u64::MAX)
    }
}

/// A queue of forks of our own catalog, to be fetched and merged one at a time.
///
/// A failed fetch is not retried, because the peer will offer the fork again.
#[derive(Debug)]
pub(crate) struct LoserPulls<P> {
    queue: VecDeque<(P, Verified<Head>)>,
    /// The sender, head and size of the catalog that is being merged.
    pub(crate) merging: Option<(P, Verified<Head>, u64)>,
}

impl<P: Clone + Eq> LoserPulls<P> {
    pub(crate) const fn new() -> Self {
        Self {
            queue: VecDeque::new(),
            merging: None,
        }
    }

    pub(crate) fn push(&mut self, peer: &P, head: Verified<Head>) {
        let mut of_peer = self.queue.iter().filter(|(other, _)| other == peer);
        if of_peer.clone().count() < LOSERS_QUEUED_PER_PEER
            && of_peer.all(|(_, queued)| queued.digest() != head.digest())
        {
            self.queue.push_back((peer.clone(), head));
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }

    /// Removes and returns the next catalog to fetch. Returns `None` while another catalog is being
    /// merged.
    pub(crate) fn next(&mut self) -> Option<(P, Verified<Head>)> {
        if self.merging.is_some() {
            return None;
        }
        self.queue.pop_front()
    }

    /// Removes a merged catalog from the queue.
    pub(crate) fn merged(&mut self, head: Digest) {
        self.queue.retain(|(_, queued)| queued.digest() != head);
    }

    pub(crate) fn forget(&mut self, peer: &P) {
        self.queue.retain(|(other, _)| other != peer);
    }
}
