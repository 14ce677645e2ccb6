//! The driver's interface to storage: an ordered job queue, and sources that serve stored data.

use std::sync::Arc;

use futures::future::BoxFuture;
use kreisnetz_catalog::{Chain, Conflict, Delta, Head};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::{Offence, ResponseFrames, StoreOutcome, StoreRead};
use libp2p::PeerId;
use tokio::sync::oneshot;

use super::compressors::Encoder;
use super::exchange::FrameSink;
use super::frames::FrameError;
use super::streams::SyncStream;

/// A job for the store. Jobs must run in order. A publisher's identity has to be stored before its
/// catalog.
#[derive(Debug)]
pub enum StoreJob {
    Identity {
        /// The publisher's verified inception.
        identity: Arc<Identity>,
    },
    /// Delete the identity of a publisher that has no other stored data.
    ForgetIdentity { publisher: PublisherId },
    /// Store new charter versions, then call
    /// [`NetworkHandle::set_view`](crate::handle::NetworkHandle::set_view).
    Charter {
        /// The current charter, followed by the new versions that a peer sent.
        chain: Arc<Chain>,
    },
    /// Store encoded entries whose block has ended.
    Entries { entries: Vec<Vec<u8>> },
    /// Store the evidence that a publisher has signed two conflicting versions of its catalog.
    Conflict { conflict: Box<Conflict> },
    /// Check a head for conflicts with the stored versions.
    Examine {
        head: Box<Verified<Head>>,
        /// Channel for the result. The sender is dropped if the check fails.
        reply: oneshot::Sender<Examined>,
    },
    /// Verify and store a downloaded catalog. Our own catalog is merged instead.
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
    /// The conflict with a stored head, if any.
    pub conflict: Option<Box<Conflict>>,
    /// Whether this is a version of our own catalog that another machine signed and that we have
    /// not merged yet.
    pub is_unmerged: bool,
}

/// Answers peers' requests with catalog data from the store.
pub trait StoreSource: Send + Sync {
    /// Sends the data described by [`StoreRead`], then finishes the sink.
    ///
    /// Missing data is answered with
    /// [`ResponseFrames::absent`](kreisnetz_protocol::ResponseFrames::absent). Implementations must
    /// not block, and should buffer only one frame at a time.
    fn serve(
        &self,
        reading: StoreRead,
        sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>>;
}

/// A catalog source that serves nothing.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoCatalogs;

impl StoreSource for NoCatalogs {
    fn serve(
        &self,
        _: StoreRead,
        mut sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>> {
        Box::pin(async move {
            for frame in ResponseFrames::absent() {
                sink.send(frame).await?;
            }
            sink.finish().await
        })
    }
}

/// Serves files of assets to peers.
pub trait FileSource: Send + Sync {
    /// Serves file requests on `stream`. Returns the peer's protocol violation, if any.
    ///
    /// Implementations must not block, and must limit the number of concurrent streams.
    fn serve(
        &self,
        peer: PeerId,
        is_member: bool,
        stream: SyncStream,
        encoder: Encoder,
    ) -> BoxFuture<'static, Option<Offence>>;
}

/// A file source without any files.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoFiles;

impl FileSource for NoFiles {
    fn serve(
        &self,
        _: PeerId,
        _: bool,
        _: SyncStream,
        _: Encoder,
    ) -> BoxFuture<'static, Option<Offence>> {
        Box::pin(std::future::ready(None))
    }
}
