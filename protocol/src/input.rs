//! Events that the caller reports to the engine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, Chain, Conflict, Head};
use kreisnetz_identity::{Identity, PublisherId, Signed, Verified};

use crate::{NodeOwners, SmallDelta};

/// Identifies an outbound request within one engine. Never sent on the wire.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct RequestId(pub(crate) u64);

/// Identifies an inbound stream that awaits a response. Assigned by the driver.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct StreamToken(pub u64);

/// An external event.
#[derive(Debug)]
pub enum Input<P> {
    /// The first connection to a peer was established.
    Connected {
        peer: P,
        /// Whether we dialled. The dialler sends the greeting.
        outbound: bool,
    },
    /// Reports the IP address block of a connected peer. When the engine evicts identities of
    /// non-members, it treats all senders in one block as a single source.
    Located {
        peer: P,
        /// Identifier of the block, or 0 for none.
        block: u64,
    },
    /// The last connection to a peer was closed.
    Disconnected { peer: P },
    /// A gossip message arrived.
    Gossip {
        /// The peer that forwarded the message.
        peer: P,
        /// Identifies the message in the verdict.
        token: u64,
        bytes: Vec<u8>,
    },
    /// A peer opened a stream and sent its request.
    Requested {
        peer: P,
        /// The stream to respond on.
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
    /// This node signed and stored a new head of its own.
    Published {
        head: Verified<Head>,
        /// The change, if it is small.
        change: Option<SmallDelta>,
    },
    /// The store has completed an [`Output::Examine`](crate::Output::Examine).
    Examined {
        /// The peer that sent the head.
        peer: P,
        head: Box<Verified<Head>>,
        /// Conflict with a head in the stored history, if any.
        conflict: Option<Box<Conflict>>,
        /// Whether the head is an unmerged foreign head. A head is foreign if another machine
        /// signed it with this node's key.
        is_unmerged: bool,
    },
    /// The store has completed an [`Output::Merge`](crate::Output::Merge).
    Merged { outcome: StoreOutcome },
    /// The set of stored catalogs that lost a fork has changed. The engine offers these catalogs to
    /// their publishers' nodes.
    Losers {
        /// Heads of all losing catalogs.
        heads: Vec<Signed<Head>>,
    },
    /// A catalog was imported from a file and stored.
    Imported { head: Verified<Head> },
    /// The store has saved an identity that was added locally.
    IdentityAdded { identity: Arc<Identity> },
    /// The set of members changed.
    AdmissionChanged { admission: Arc<Admission> },
    /// Sets the current charter. Send this at startup, and after each charter change has been
    /// stored.
    CharterChanged {
        /// The current version and its ancestors.
        chain: Arc<Chain>,
    },
    /// The store has deleted the catalog of a blocked publisher or a former member.
    CatalogDeleted { publisher: PublisherId },
    /// The mapping from peers to publishers changed.
    OwnersChanged {
        /// The complete new mapping.
        owners: NodeOwners<P>,
    },
    /// Sets the publishers whose inceptions this node needs, e.g. because a member vouches for
    /// them. The engine fetches the missing inceptions and protects the known ones from eviction.
    IdentitiesWanted {
        /// Replaces the previous list. Up to
        /// [`STRANGERS_WANTED_MAX`](crate::limits::STRANGERS_WANTED_MAX) inceptions are requested
        /// per reconciliation round.
        publishers: Vec<PublisherId>,
    },
    /// Asks peers for witnesses, i.e. signed evidence that they have seen this publisher's head.
    WitnessesWanted { publisher: PublisherId },
    /// Sets the publishers whose entries are in use locally. Their nodes are contacted in every
    /// round, and their updates are pulled first.
    Followed {
        /// Nodes of each publisher. Replaces the previous map.
        nodes: BTreeMap<PublisherId, BTreeSet<P>>,
    },
    /// Triggers an immediate reconciliation with a peer.
    ReconcileNow { peer: P },
    /// New data was stored, but gossip could not announce it. Prompts all connected peers to
    /// reconcile with us.
    Unannounced,
    /// Controls a sync. [`Engine::sync_status`](crate::Engine::sync_status) reports its progress.
    Sync(SyncCommand),
    /// Pauses or resumes pulling, e.g. while the store is full. Wanted catalogs stay queued.
    Intake {
        /// Whether pulling is enabled.
        is_open: bool,
    },
    /// Changes the interval between reconciliation rounds.
    ReconcileEvery { millis: u64 },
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
    /// The catalog was our own. The store merged it and signed this head for the result.
    Repaired(Verified<Head>),
    /// The stored catalog takes precedence and was kept.
    Superseded,
    /// The leaves do not match the root. Requesting the full catalog may help.
    RootMismatch,
    /// The catalog does not match its head. The sender is to blame.
    BadCatalog,
    /// An entry's bytes are missing. The sender is not penalised, because its charter may block the
    /// entry.
    Incomplete,
    /// A local error, reported to the driver separately.
    Failed,
}

/// A step of a sync.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum SyncCommand {
    /// Reconciles with the connected peers and starts recording which catalogs they offer.
    Start,
    /// Requests the missing data again now, instead of waiting for the next reconciliation round.
    Retry,
    End,
}
