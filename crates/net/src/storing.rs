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

/// A job for the store. Jobs must run in order, because a catalog depends on the identity stored
/// before it.
#[derive(Debug)]
pub enum StoreJob {
    /// Store a new identity.
    Identity {
        /// The verified inception.
        identity: Arc<Identity>,
    },
    /// Delete an identity to free capacity, unless other data of the publisher is stored.
    ForgetIdentity { publisher: PublisherId },
    /// Extend the stored charter with these versions and any competing version, then call
    /// [`NetworkHandle::set_charter`](crate::handle::NetworkHandle::set_charter).
    Charter {
        /// The most recently set chain, extended by versions from a peer.
        chain: Arc<Chain>,
    },
    /// Store a pair of conflicting heads.
    Conflict { conflict: Box<Conflict> },
    /// Compare a head with the stored history of its publisher.
    Examine {
        head: Box<Verified<Head>>,
        /// Receives the result. Dropping the sender means that nothing was found.
        reply: oneshot::Sender<Examined>,
    },
    /// Verify a pulled catalog and store it atomically. Our own catalog is merged with the stored
    /// one.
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
    /// The conflict between the head and a stored one.
    pub conflict: Option<Box<Conflict>>,
    /// Whether the head is in our name but unknown here: this node neither signed nor merged it.
    pub is_unmerged: bool,
}

/// Serves peers from the store.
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
    /// Serves requests on a stream until it ends, and returns the peer's offence, if any. Members
    /// have priority over guests.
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
