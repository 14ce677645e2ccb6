//! Actions for the caller to perform, and the reasons and offences that the engine reports.

use std::sync::Arc;

use kreisnetz_catalog::{Chain, Conflict, Delta, Head, Position, Rank, Since};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Identity, PublisherId, Verified};

use crate::{RequestId, StreamToken};

/// Data to read from the store for a peer.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum StoreRead {
    /// Several small deltas, to be encoded with
    /// [`ResponseFrames::batch`](crate::ResponseFrames::batch).
    Batch(Vec<BatchRead>),
    /// A delta, streamed as [`DeltaFrames`](crate::DeltaFrames).
    Delta {
        publisher: PublisherId,
        /// The head that the delta starts from. The response must be `Absent` if the
        /// stored catalog is older than this.
        since: Since,
    },
    /// The current versions of single entries, to be encoded with
    /// [`ResponseFrames::entries`](crate::ResponseFrames::entries).
    Entries(Vec<(PublisherId, Slug)>),
    /// A catalog that lost a fork, streamed as [`DeltaFrames`](crate::DeltaFrames).
    Loser {
        publisher: PublisherId,
        /// Digest of the signed head.
        head: Digest,
    },
}

/// The data to send for one publisher in a batch response.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct BatchRead {
    pub(crate) publisher: PublisherId,
    pub(crate) inception: Option<Vec<u8>>,
    /// The head that the delta starts from, or `None` if no delta is sent.
    pub(crate) since: Option<Since>,
}

/// An action for the caller. Actions must be performed in order.
#[derive(Debug)]
pub enum Output<P> {
    /// Tell the gossip layer whether to relay a message.
    Verdict {
        /// The token that came with the message.
        token: u64,
        /// The peer that forwarded the message.
        peer: P,
        verdict: Verdict,
    },
    /// Publish a gossip message.
    Announce {
        /// The encoded [`Announcement`](crate::Announcement).
        bytes: Vec<u8>,
    },
    /// Dial a peer, no matter how many other peers are connected.
    Connect { peer: P },
    /// Open a stream to a connected peer and send a request.
    Request {
        peer: P,
        /// Identifies the request in later inputs.
        request: RequestId,
        /// The encoded request.
        bytes: Vec<u8>,
    },
    /// Cancel a request and close its stream.
    Cancel { request: RequestId },
    /// Send these frames as the complete response, then close the stream.
    Respond {
        stream: StreamToken,
        /// Encoded frames, each within the size limit.
        frames: Vec<Vec<u8>>,
    },
    /// Respond with data from the store.
    Serve {
        stream: StreamToken,
        reading: StoreRead,
    },
    /// Dial a peer back to test its reachability, and respond with the results.
    DialBack { peer: P, stream: StreamToken },
    /// Persist an identity. It must be written before any data that depends on it.
    StoreIdentity { identity: Arc<Identity> },
    /// Delete the identity of a non-member to make room for another.
    ForgetIdentity { publisher: PublisherId },
    /// Store the new charter versions in `chain`, including any competing version. Then send
    /// a new [`View`](crate::View).
    StoreCharter {
        /// The engine's chain of charter versions, including the new ones received from a peer.
        chain: Arc<Chain>,
    },
    /// Store encoded entries that the [`View`](crate::View) lists as missing. Then send a new view.
    StoreEntries { entries: Vec<Vec<u8>> },
    /// Store the proof that a publisher has signed two conflicting catalogs. It replaces any
    /// earlier proof for that publisher.
    StoreConflict { conflict: Box<Conflict> },
    /// Check a head for a fork, then report [`Input::Examined`](crate::Input::Examined).
    ///
    /// If another machine signed the head with this node's key, also record the head.
    Examine {
        /// The peer that sent the head.
        peer: P,
        head: Box<Verified<Head>>,
    },
    /// Verify and store a fetched delta, then report `Stored`. If the delta is a fork of our own
    /// catalog, merge it.
    Store {
        /// The peer that sent the delta.
        peer: P,
        route: Route,
        delta: Box<Delta>,
    },
    /// Verify and merge a fork of our own catalog, then report
    /// [`Input::Merged`](crate::Input::Merged).
    Merge {
        /// The peer that sent the fork.
        peer: P,
        /// The full catalog.
        delta: Box<Delta>,
    },
    /// The node has reconciled with a peer, or is the only member, and is not waiting for a newer
    /// version of its own catalog.
    ///
    /// Signing before this event could fork the catalog. The event is emitted once, and only on
    /// nodes with a signing key.
    CaughtUp,
    /// Lower the score of a peer.
    Offence { peer: P, offence: Offence },
    /// An event for metrics and logs.
    Notice(Notice<P>),
}

/// How a delta has arrived.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Route {
    /// Together with the announcement of its head.
    Gossip,
    /// In response to a request for several catalogs.
    Batch(RequestId),
    /// In response to a request for this catalog alone.
    Pull(RequestId),
}

/// Validation result for a gossip message.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Verdict {
    /// Relay the message.
    Accept,
    /// Drop the message without a penalty.
    Ignore(Reason),
    /// Drop the message and penalise the peer that forwarded it.
    Reject(Reason),
}

/// Reason for refusing data or a request. Each has a stable code.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Reason {
    /// A size limit was exceeded.
    TooLarge,
    /// The data could not be parsed.
    Malformed,
    /// The data requires a newer software version.
    UnknownVersion,
    /// The data belongs to another network.
    WrongNetwork,
    /// The publisher is not a member.
    Unadmitted,
    /// The head is older than the stored one.
    Old,
    /// The head is already stored.
    Known,
    /// The publisher is not known to this node yet.
    NeedIdentity,
    /// The head is not validly signed by its publisher.
    BadSignature,
    /// The catalog does not match its head.
    BadCatalog,
    /// The inception is invalid or belongs to another publisher.
    BadIdentity,
    /// The response does not match the request.
    UnexpectedResponse,
    /// The publisher exceeded its rate limit.
    Rate,
    /// The peer exceeded its request quota.
    Quota,
    /// The peer did not respond in time.
    Timeout,
    /// File data does not match the file's root hash.
    WrongGroup,
}

impl Reason {
    /// Returns the stable code, for counters and logs.
    pub const fn code(self) -> &'static str {
        match self {
            Self::TooLarge => "too_large",
            Self::Malformed => "malformed",
            Self::UnknownVersion => "unknown_version",
            Self::WrongNetwork => "wrong_network",
            Self::Unadmitted => "unadmitted",
            Self::Old => "old",
            Self::Known => "known",
            Self::NeedIdentity => "need_identity",
            Self::BadSignature => "bad_signature",
            Self::BadCatalog => "bad_catalog",
            Self::BadIdentity => "bad_identity",
            Self::UnexpectedResponse => "broken_promise",
            Self::Rate => "rate",
            Self::Quota => "quota",
            Self::Timeout => "timeout",
            Self::WrongGroup => "wrong_group",
        }
    }
}

/// A rule violation by a peer, and the penalty for it.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Offence {
    /// The rule that the peer broke.
    pub reason: Reason,
    /// Points deducted from the peer's score.
    pub points: u32,
}

impl Offence {
    /// Looks up the penalty for a reason. See "Reason codes" in docs/protocol.md.
    pub const fn of(reason: Reason) -> Self {
        let points = match reason {
            Reason::BadSignature | Reason::BadIdentity => 50,
            Reason::TooLarge
            | Reason::Malformed
            | Reason::WrongNetwork
            | Reason::BadCatalog
            | Reason::WrongGroup => 20,
            Reason::Quota | Reason::UnexpectedResponse => 5,
            Reason::Timeout => 2,
            _ => 0,
        };
        Self { reason, points }
    }
}

/// An event for metrics and logs.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Notice<P> {
    /// Data or a request from a peer was refused.
    Refused {
        peer: P,
        /// The affected publisher, if known.
        publisher: Option<PublisherId>,
        reason: Reason,
    },
    /// A reconciliation with a peer has finished.
    Reconciled {
        peer: P,
        /// Number of publishers for which the peer has a newer head.
        behind: usize,
        /// Number of publishers for which we had a newer head than the peer's last list.
        ahead: usize,
        /// The peer's version of our own catalog.
        own_rank: Option<Rank>,
    },
    /// A new conflict was detected: a publisher signed two heads with the same sequence number.
    Conflict {
        publisher: PublisherId,
        /// Epoch and sequence number of both heads.
        position: Position,
    },
    /// A publisher has used up its daily download quota.
    QuotaExhausted { publisher: PublisherId },
    /// A newer head arrived by gossip and is being relayed. Its catalog is not stored yet.
    HeadReceived {
        /// The peer that forwarded the head.
        peer: P,
        publisher: PublisherId,
        /// Epoch and sequence number of the head.
        position: Position,
    },
    /// A newer catalog was stored.
    Replicated {
        publisher: PublisherId,
        /// Sequence number of the new head.
        seq: u64,
    },
}
