//! The driver's interface to storage: an ordered job queue, and sources that serve stored data.

use std::sync::Arc;

use futures::future::BoxFuture;
use kreisnetz_catalog::{Chain, Conflict, Delta, Head};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::{Offence, StoreOutcome, StoreRead};
use libp2p::PeerId;
use tokio::sync::oneshot;

use super::exchange::FrameSink;
use super::frames::FrameError;
use super::streams::SyncStream;

/// A job for the store. Jobs must run in order, because a publisher's identity must be stored
/// before its catalog.
#[derive(Debug)]
pub enum StoreJob {
    /// Store a new identity.
    Identity {
        /// The publisher's verified identity document.
        identity: Arc<Identity>,
    },
    /// Delete a publisher's identity document to make room for others. Nothing is deleted if the
    /// store has other data from that publisher.
    ForgetIdentity { publisher: PublisherId },
    /// Add new charter versions to the stored charter, including a conflicting version if there is
    /// one. Afterwards, call
    /// [`NetworkHandle::set_charter`](crate::handle::NetworkHandle::set_charter).
    Charter {
        /// The current charter, followed by the new versions that a peer sent.
        chain: Arc<Chain>,
    },
    /// Store the evidence that a publisher has signed two conflicting versions of its catalog.
    Conflict { conflict: Box<Conflict> },
    /// Check whether a signed catalog version conflicts with the stored versions of the same
    /// catalog.
    Examine {
        head: Box<Verified<Head>>,
        /// Receives the result. Dropping the sender means that nothing was found.
        reply: oneshot::Sender<Examined>,
    },
    /// Verify a downloaded catalog and store it atomically. If it is our own catalog, merge it with
    /// the stored version.
    Catalog {
        delta: Box<Delta>,
        /// Receives the outcome once the data is durable or the job has failed. Dropping the sender
        /// counts as [`StoreOutcome::Failed`].
        reply: oneshot::Sender<StoreOutcome>,
    },
}

/// Result of [`StoreJob::Examine`].
#[derive(Debug, Default)]
pub struct Examined {
    /// The conflict between the examined catalog version and a stored version, if there is one.
    pub conflict: Option<Box<Conflict>>,
    /// Whether the examined version belongs to our own catalog, although this node has neither
    /// signed nor merged it.
    pub is_unmerged: bool,
}

/// Answers peers' requests with catalog data from the store.
pub trait Source: Send + Sync {
    /// Sends the frames described by [`StoreRead`], then finishes the sink. Responds with
    /// [`ResponseFrames::absent`](kreisnetz_protocol::ResponseFrames::absent) if the data is not stored.
    ///
    /// Must not block the runtime. Buffer only one frame at a time, since a slow peer can stall
    /// sending for up to two minutes.
    fn serve(
        &self,
        reading: StoreRead,
        sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>>;
}

/// Serves files of assets to peers.
pub trait FileSource: Send + Sync {
    /// Serves requests on `stream` until it ends. Returns the peer's protocol violation, if there
    /// was one. Members have priority over other peers.
    ///
    /// Must not block the runtime. The implementation is responsible for limiting concurrent
    /// streams.
    fn serve(
        &self,
        peer: PeerId,
        is_member: bool,
        stream: SyncStream,
    ) -> BoxFuture<'static, Option<Offence>>;
}

/// A file source without any files.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoFiles;

impl FileSource for NoFiles {
    fn serve(&self, _: PeerId, _: bool, _: SyncStream) -> BoxFuture<'static, Option<Offence>> {
        Box::pin(std::future::ready(None))
    }
}
