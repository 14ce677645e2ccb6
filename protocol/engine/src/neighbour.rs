//! What the engine knows about one connected peer.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Fingerprint, FrontierItem, Head, Rank};
use kreisnetz_identity::{Digest, PublisherId, Verified};

use crate::retries::Retries;
use crate::{Buckets, Hello};

/// A connected peer. All of this ends with the connection.
#[derive(Debug, Default)]
pub(crate) struct Neighbour {
    /// Whether this node dialled the peer. Only the dialling side greets at intervals.
    pub(crate) is_dialled: bool,
    pub(crate) connected_at: u64,
    pub(crate) greeting: Timer,
    /// Our latest greeting to the peer, as a request or as a response.
    pub(crate) told: Option<Hello>,
    /// Until this time the peer is not greeted, even if there is news.
    pub(crate) left_alone_until: u64,
    pub(crate) comparison: Comparison,
    /// What the peer has that this node lacks. The claims are unverified.
    pub(crate) offers: BTreeMap<PublisherId, Offer>,
    /// The forks of our own catalog that the peer has shown, by the digest of their head.
    pub(crate) losers: BTreeMap<Digest, Verified<Head>>,
    /// Whether the peer has answered without a charter version that we can use.
    pub(crate) is_charter_exhausted: bool,
    /// Size of the last full catalog from this peer, as an estimate for the next one.
    pub(crate) catalog_bytes: Option<u64>,
    pub(crate) retries: Retries,
}

/// The next try of a greeting or a list.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Timer {
    /// `None` if no request is planned.
    pub(crate) due: Option<u64>,
    pub(crate) failures: u32,
}

impl Timer {
    /// Plans a request for `at`, unless an earlier one is planned.
    pub(crate) fn plan(&mut self, at: u64) {
        self.due = Some(self.due.map_or(at, |due| due.min(at)));
    }
}

/// The state of comparing a peer's frontier with ours.
#[derive(Debug, Default)]
pub(crate) struct Comparison {
    /// The peer's latest greeting.
    pub(crate) hello: Option<Hello>,
    /// The greeting describes the peer at this time or later.
    pub(crate) greeted_as_of: u64,
    /// The peer's fingerprint when we last learnt its list.
    pub(crate) listed: Option<Fingerprint>,
    /// The offers describe the peer at this time or later. `None` before the first comparison.
    pub(crate) compared_as_of: Option<u64>,
    /// Due from a greeting until the offers match it.
    pub(crate) list: Timer,
    /// The buckets to request next, and the fingerprint that they belong to.
    pub(crate) differing: Option<(Buckets, Fingerprint)>,
    /// Whether the peer has listed more than we keep.
    pub(crate) is_truncated: bool,
    /// Number of catalogs in which the last list was behind us.
    pub(crate) ahead: usize,
    /// The members among the publishers of those catalogs.
    pub(crate) lacking: Vec<PublisherId>,
    /// The peer's version of our own catalog.
    pub(crate) own_rank: Option<Rank>,
}

/// What a peer claims to have of one publisher.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(crate) struct Offer {
    /// The head in the peer's last list.
    pub(crate) listed: Option<Rank>,
    /// The ID of the conflict in the peer's last list.
    pub(crate) conflict: Option<Digest>,
    pub(crate) announced: Option<Announced>,
}

/// A head that a peer has relayed. It may still be fetching the catalog itself.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct Announced {
    pub(crate) rank: Rank,
    pub(crate) at: u64,
    /// Whether we only assume that the peer has seen the head. Gossip reports just the first peer
    /// that relays a message.
    pub(crate) is_guess: bool,
}

impl Offer {
    pub(crate) const fn listed(item: &FrontierItem) -> Self {
        Self {
            listed: Some(item.rank),
            conflict: item.conflict,
            announced: None,
        }
    }

    pub(crate) const fn without_announcement(self) -> Self {
        Self {
            announced: None,
            ..self
        }
    }

    /// Returns the newest head on offer.
    pub(crate) fn rank(&self) -> Option<Rank> {
        self.listed
            .max(self.announced.map(|announced| announced.rank))
    }

    pub(crate) fn is_guess(&self) -> bool {
        self.announced
            .is_some_and(|announced| announced.is_guess && Some(announced.rank) > self.listed)
    }
}

impl Neighbour {
    /// Returns the newest head of `publisher` that the peer offers.
    pub(crate) fn offered(&self, publisher: &PublisherId) -> Option<Rank> {
        self.offers.get(publisher)?.rank()
    }

    /// Returns the first bytes of the digest of the peer's charter.
    pub(crate) fn charter(&self) -> Option<u64> {
        self.comparison.hello.as_ref()?.charter
    }

    /// Returns when a greeting or a need next becomes due.
    pub(crate) fn deadline(&self, now: u64) -> u64 {
        let greeting = self.greeting.due.filter(|due| *due > now);
        greeting.unwrap_or(u64::MAX).min(self.retries.deadline(now))
    }
}
