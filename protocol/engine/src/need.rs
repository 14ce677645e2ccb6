//! Needs: what a node has to get from a neighbour, or to hand to it.

use kreisnetz_identity::{Digest, PublisherId};

/// The reason for a request. `engine/needs.rs` derives these from the view and a neighbour's offers.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Need {
    /// The neighbour has a charter version that we lack.
    Charter,
    Identity(PublisherId),
    Catalog(PublisherId),
    /// The neighbour has a proof that this publisher signed two conflicting heads.
    Conflict(PublisherId),
    /// The neighbour has a fork of our own catalog, with this head.
    Loser(Digest),
    /// We have a fork of the neighbour's own catalog, with this head.
    Handback(Digest),
    /// We lack entries whose block has ended. The neighbour may have them.
    Entries,
    /// We are no member, and the neighbour's county may want to vouch for us.
    Introduction,
}

/// A queue of needs. Each has its own limits, so that one cannot hold up another.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Lane {
    Charter,
    Loser,
    /// Requests with a one-frame response.
    Inquiry,
    /// Identities that the neighbour has not offered. They may be invented.
    Guess,
    /// Catalogs of followed publishers.
    Followed,
    Catalog,
}

impl Lane {
    pub(crate) const ALL: [Self; 6] = [
        Self::Charter,
        Self::Loser,
        Self::Inquiry,
        Self::Guess,
        Self::Followed,
        Self::Catalog,
    ];
}

impl Need {
    /// The lowest value, for range queries.
    pub(crate) const MIN: Self = Self::Charter;

    /// Returns the needs that can be about `publisher`.
    pub(crate) fn all_about(publisher: PublisherId) -> impl Iterator<Item = Self> {
        [Self::Identity, Self::Catalog, Self::Conflict]
            .into_iter()
            .map(move |need| need(publisher))
    }

    /// Returns the publisher that the need is about, if it names one.
    pub(crate) const fn publisher(self) -> Option<PublisherId> {
        match self {
            Self::Identity(publisher) | Self::Catalog(publisher) | Self::Conflict(publisher) => {
                Some(publisher)
            }
            Self::Charter
            | Self::Loser(_)
            | Self::Handback(_)
            | Self::Entries
            | Self::Introduction => None,
        }
    }
}
