//! Events that the caller reports to the engine.

use std::fmt;

use kreisnetz_catalog::{CatalogError, Conflict, Head, Since};
use kreisnetz_identity::{PublisherId, Verified};

use crate::{SmallDelta, View};

/// Identifies an outbound request within one engine. Never sent on the wire.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct RequestId(pub(crate) u64);

impl fmt::Display for RequestId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// Identifies an inbound stream that is waiting for a response. The caller chooses the value.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct StreamToken(pub u64);

/// An external event.
#[derive(Debug)]
pub enum Input<P> {
    /// What the node holds or wants may have changed.
    View(Box<View<P>>),
    /// The first connection to a peer was established.
    Connected {
        peer: P,
        /// Whether this node dialled the peer. The dialling side greets.
        outbound: bool,
    },
    /// The IP address block of a connected peer is now known. The engine needs this to limit how
    /// many identities it stores from any one block.
    Located {
        peer: P,
        /// Identifier of the address block, or 0 if there is none.
        block: u64,
    },
    /// The last connection to a peer was closed.
    Disconnected { peer: P },
    /// A gossip message arrived.
    Gossip {
        /// The peer that forwarded the message.
        peer: P,
        /// An ID for the message, which the engine returns with its verdict.
        token: u64,
        bytes: Vec<u8>,
    },
    /// A peer opened a stream and sent its request.
    Requested {
        peer: P,
        stream: StreamToken,
        /// The encoded request.
        request: Vec<u8>,
    },
    /// A response frame arrived for an outbound request.
    Received { request: RequestId, frame: Vec<u8> },
    /// An outbound request failed and will receive no more frames.
    Failed {
        request: RequestId,
        failure: Failure,
    },
    /// The store has completed an [`Output::Store`](crate::Output::Store).
    Stored {
        publisher: PublisherId,
        outcome: StoreOutcome,
    },
    /// This node has signed and stored a new version of its own catalog.
    Published {
        head: Verified<Head>,
        /// The changes since the previous version, if they are small enough for gossip.
        change: Option<SmallDelta>,
    },
    /// The store has completed an [`Output::Examine`](crate::Output::Examine).
    Examined {
        /// The peer that sent the head.
        peer: P,
        head: Box<Verified<Head>>,
        /// The conflict that the store found, if any.
        conflict: Option<Box<Conflict>>,
        /// Whether the head may be an unmerged fork of this node's own catalog.
        is_unmerged: bool,
    },
    /// The store has completed an [`Output::Merge`](crate::Output::Merge).
    Merged { outcome: StoreOutcome },
    /// Greets a peer now, because somebody waits to learn what it has.
    ReconcileNow { peer: P },
    /// Starts or ends an explicit sync with the connected peers.
    Sync(SyncCommand),
    /// The engine's deadline has passed.
    DeadlineReached,
}

/// Cause of a failed request.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Failure {
    /// The stream could not be opened, or broke.
    Broken,
    /// The peer was silent for too long.
    Timeout,
    /// A frame exceeded the size limit.
    TooLarge,
}

/// Result of storing a pulled catalog.
#[allow(
    clippy::large_enum_variant,
    reason = "one at a time, and the usual variant is the large one"
)]
#[derive(Clone, Debug)]
pub enum StoreOutcome {
    /// The catalog was verified and is durable.
    Stored(Verified<Head>),
    /// A fork of this node's own catalog was merged, resulting in this head.
    Repaired(Verified<Head>),
    /// The update was not applied, because the stored catalog takes precedence over it.
    Superseded,
    /// The resulting catalog does not match the signed Merkle root.
    RootMismatch,
    /// The catalog does not match its head. The sender is to blame.
    BadCatalog,
    /// The content of an entry is missing. The sender is not to blame, because it may have deleted
    /// the entry to comply with its charter.
    Incomplete,
    /// Storing failed because of a local error, which is reported separately.
    Failed,
}

impl StoreOutcome {
    /// Returns the outcome of a delta that failed verification, which decides whether its sender is
    /// penalised. `since` is that of the delta.
    pub fn of_error(error: &CatalogError, since: Since) -> Self {
        match error {
            // A partial delta may not fit because our own copy has forked.
            CatalogError::RootMismatch if since != Since::Start => Self::RootMismatch,
            CatalogError::MissingEntry(_) => Self::Incomplete,
            _ => Self::BadCatalog,
        }
    }
}

/// A command that controls an explicit sync with the connected peers.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum SyncCommand {
    /// Starts a sync with the connected peers.
    Start,
    End,
}
