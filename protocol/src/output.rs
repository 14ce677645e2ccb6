//! Actions that the engine asks its caller to perform, and the reasons and offences that it
//! reports.

use std::sync::Arc;

use kreisnetz_catalog::{Chain, Conflict, Delta, Head, Position, Since};
use kreisnetz_identity::{Digest, Identity, PublisherId, Verified};

use crate::{RequestId, StreamToken};

/// What is read from the store for a peer.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Reading {
    /// Several small deltas, as [`Answer::batch`](crate::Answer::batch).
    Batch(Vec<BatchReading>),
    /// A delta, streamed as [`DeltaFrames`](crate::DeltaFrames).
    Delta {
        /// The publisher of the catalog.
        publisher: PublisherId,
        /// From where; a store that holds less than this answers absent.
        since: Since,
    },
    /// A losing catalog, streamed whole as [`DeltaFrames`](crate::DeltaFrames).
    Loser {
        /// The publisher of the catalog.
        publisher: PublisherId,
        /// Digest of its head.
        head: Digest,
    },
    /// The newest head of our own that had seen a head of this publisher, as
    /// [`Answer::witness`](crate::Answer::witness).
    Witness {
        /// The publisher whose head is witnessed.
        publisher: PublisherId,
    },
}

/// What is read of one publisher for a batch.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct BatchReading {
    pub(crate) publisher: PublisherId,
    pub(crate) inception: Option<Vec<u8>>,
    /// From where its delta counts; `None` if none is sent.
    pub(crate) since: Option<Since>,
}

/// Something to do outside of the engine, in this order.
#[derive(Debug)]
pub enum Output<P> {
    /// Say what becomes of a gossip message. For a change, this comes after the store has answered.
    Judge {
        /// The token that came with the message.
        token: u64,
        /// Who passed it on.
        peer: P,
        /// What becomes of it.
        verdict: Verdict,
    },
    /// Publish a gossip message.
    Announce {
        /// The encoded [`Announcement`](crate::Announcement).
        bytes: Vec<u8>,
    },
    /// Connect to a peer, whatever else is connected, to ask it: it is the node of a publisher
    /// whose work is in use here, or whose losing catalog is kept here.
    Connect {
        /// The peer to dial.
        peer: P,
    },
    /// Open a stream to a connected peer and send a request.
    Request {
        /// The peer to ask.
        peer: P,
        /// Names the request for its answers.
        request: RequestId,
        /// The encoded request.
        bytes: Vec<u8>,
    },
    /// Forget a request and close its stream.
    Cancel {
        /// The request that is no longer needed.
        request: RequestId,
    },
    /// Send these frames as the whole answer, then close.
    Respond {
        /// The stream that waits for the answer.
        stream: StreamToken,
        /// The frames, each within the limit.
        frames: Vec<Vec<u8>>,
    },
    /// Read from the store and answer with it.
    Serve {
        /// The stream that waits for the answer.
        stream: StreamToken,
        /// What to read from the store.
        reading: Reading,
    },
    /// Dial a peer back that asks whether it is reached, and answer with what came of it.
    DialBack {
        /// Who asks.
        peer: P,
        /// The stream that waits for the answer.
        stream: StreamToken,
    },
    /// Make an identity durable, before anything that rests on it.
    StoreIdentity {
        /// The new identity.
        identity: Arc<Identity>,
    },
    /// A newcomer for whom nobody speaks gave way to another: its identity need not be kept.
    ForgetIdentity {
        /// The publisher whose identity may be deleted.
        publisher: PublisherId,
    },
    /// Extend the stored charter by the versions of this chain and its rival, then report
    /// [`Input::CharterChanged`](crate::Input::CharterChanged).
    StoreCharter {
        /// The engine's chain, extended by versions from a peer.
        chain: Arc<Chain>,
    },
    /// Store a conflict in place of the publisher's previous one.
    StoreConflict {
        /// The two heads.
        conflict: Box<Conflict>,
    },
    /// Compare a head with the history in the store, record it if it is a foreign own head, and report
    /// [`Input::Examined`](crate::Input::Examined).
    Examine {
        /// The peer that sent the head.
        peer: P,
        /// The head to compare.
        head: Box<Verified<Head>>,
    },
    /// A peer gave a witness; what it proves is for whoever asked to check.
    Witnessed {
        /// The peer that sent the witness.
        peer: P,
        /// Whose head is witnessed.
        publisher: PublisherId,
        /// The witness, at most [`WITNESS_BYTES_MAX`](crate::limits::WITNESS_BYTES_MAX) bytes.
        bytes: Vec<u8>,
    },
    /// Every peer that was asked for a witness has answered or is gone.
    WitnessesGathered {
        /// Whose head is witnessed.
        publisher: PublisherId,
    },
    /// Verify a pulled catalog against what is held, and make it durable; then tell `Stored`. An own
    /// catalog is merged with the stored one.
    Store {
        /// What was pulled.
        delta: Box<Delta>,
    },
    /// Verify a losing own catalog, merge it with the stored one, and report
    /// [`Input::Merged`](crate::Input::Merged).
    Merge {
        /// The whole catalog.
        delta: Box<Delta>,
    },
    /// The first comparison with a peer is over, and any newer own catalog has arrived. Automatic heads
    /// wait for this, to avoid needless forks. Reported once, and only by nodes that sign.
    CaughtUp,
    /// Something that counts against a peer, never against a publisher.
    Offence {
        /// The peer that misbehaved.
        peer: P,
        /// The reason, with the points that it costs.
        offence: Offence,
    },
    /// Something to count and to log.
    Notice(Notice<P>),
}

/// What becomes of a gossip message.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Verdict {
    /// Pass it on.
    Accept,
    /// Do not pass it on; nobody is blamed.
    Ignore(Reason),
    /// Do not pass it on; the one who did is blamed.
    Reject(Reason),
}

/// Why something was not taken; the code is stable.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Reason {
    /// Longer than its limit.
    TooLarge,
    /// Not of the form.
    Malformed,
    /// A later version.
    UnknownVersion,
    /// Of another network.
    WrongNetwork,
    /// Of a publisher that is not a member.
    Unadmitted,
    /// Lower than what is held.
    Old,
    /// Held already.
    Known,
    /// The inception of its publisher is not known yet, or the catalog is still being stored.
    NeedIdentity,
    /// The signature of the head or of its delegation is invalid.
    BadSignature,
    /// The catalog is not the one of its head.
    BadCatalog,
    /// The inception is invalid, or belongs to another publisher.
    BadIdentity,
    /// An answer that does not fit its request.
    BrokenPromise,
    /// Too many heads of one publisher.
    Rate,
    /// Too many requests.
    Quota,
    /// Nothing came.
    Timeout,
    /// Bytes of a file that do not match its root.
    WrongGroup,
}

impl Reason {
    /// Returns the stable code, for counters and logs.
    #[must_use]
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
            Self::BrokenPromise => "broken_promise",
            Self::Rate => "rate",
            Self::Quota => "quota",
            Self::Timeout => "timeout",
            Self::WrongGroup => "wrong_group",
        }
    }
}

/// What counts against a peer's standing.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Offence {
    /// The rule that the peer broke.
    pub reason: Reason,
    /// Points taken from its standing.
    pub points: u32,
}

impl Offence {
    /// Returns the offence with the points for its reason (docs/protocol.md, "Reason codes").
    #[must_use]
    pub const fn of(reason: Reason) -> Self {
        let points = match reason {
            Reason::BadSignature | Reason::BadIdentity => 50,
            Reason::TooLarge
            | Reason::Malformed
            | Reason::WrongNetwork
            | Reason::BadCatalog
            | Reason::WrongGroup => 20,
            Reason::Quota | Reason::BrokenPromise => 5,
            Reason::Timeout => 2,
            _ => 0,
        };
        Self { reason, points }
    }
}

/// Something worth a counter and a line in the log.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Notice<P> {
    /// Something was not taken.
    Refused {
        /// From whom it came.
        peer: P,
        /// Whose it is, where that is known.
        publisher: Option<PublisherId>,
        /// Why it was refused.
        reason: Reason,
    },
    /// A reconciliation with a peer is complete: both hold the same, or what was missing has been
    /// asked for.
    Reconciled {
        /// The peer that was compared with.
        peer: P,
        /// Heads that the peer had newer.
        behind: usize,
        /// Heads that we had newer.
        ahead: usize,
        /// Whether the peer holds the newest own head.
        holds_own: bool,
    },
    /// A publisher has signed two heads with one number, and the pair is new here.
    Conflict {
        /// The publisher of the heads.
        publisher: PublisherId,
        /// Their epoch and number.
        position: Position,
    },
    /// A publisher changed so much that its next heads wait until the day is over.
    MuchChanged {
        /// The publisher whose heads wait.
        publisher: PublisherId,
    },
    /// Gossip brought a newer head, which is passed on; its catalog is not here yet.
    Heard {
        /// The publisher of the head.
        publisher: PublisherId,
        /// Epoch and number of the head.
        place: Position,
    },
    /// A newer catalog is stored.
    Replicated {
        /// The publisher of the catalog.
        publisher: PublisherId,
        /// Number of its head.
        seq: u64,
    },
}
