//! What the driver needs of the storage side: a queue of jobs in order, and a reader that serves
//! what is stored.

use std::sync::Arc;

use futures::future::BoxFuture;
use kreisnetz_catalog::{Chain, Conflict, Delta, Head};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::{Offence, Reading, StoreOutcome};
use libp2p::PeerId;
use tokio::sync::oneshot;

use super::exchange::FrameSink;
use super::frames::FrameError;
use super::streams::SyncStream;

/// Something to make durable. Jobs are done in the order in which they were sent: a catalog rests
/// on the identity before it.
#[derive(Debug)]
pub enum StoreJob {
    /// Store a new identity.
    Identity {
        /// The verified inception.
        identity: Arc<Identity>,
    },
    /// Room is needed: keep the identity no longer, unless more than that is held of the publisher.
    ForgetIdentity {
        /// Whose.
        publisher: PublisherId,
    },
    /// Extend the stored charter by these versions and their rival, then call
    /// [`NetworkHandle::set_charter`](crate::handle::NetworkHandle::set_charter).
    Charter {
        /// The chain that was last set, extended by versions from a peer.
        chain: Arc<Chain>,
    },
    /// Store a pair of conflicting heads.
    Conflict {
        /// The pair.
        conflict: Box<Conflict>,
    },
    /// Compare a head with the stored history of its publisher.
    Examine {
        /// The head.
        head: Box<Verified<Head>>,
        /// Receives the result. Dropping it counts as no finding.
        reply: oneshot::Sender<Examined>,
    },
    /// Verify a pulled catalog and store it atomically. An own catalog is merged with the stored one.
    Catalog {
        /// What was pulled.
        delta: Box<Delta>,
        /// Told when it is durable, or why it is not. Dropped unsaid, it counts as
        /// [`StoreOutcome::Failed`].
        reply: oneshot::Sender<StoreOutcome>,
    },
}

/// Result of [`StoreJob::Examine`].
#[derive(Debug, Default)]
pub struct Examined {
    /// The conflict between the head and a stored one.
    pub conflict: Option<Box<Conflict>>,
    /// Whether it is an own head that this node has neither signed nor merged.
    pub is_unmerged: bool,
}

/// Serves peers from the store.
pub trait Source: Send + Sync {
    /// Reads what a peer asks for and sends it as the frames that [`Reading`] names, then ends the
    /// sink. What is not held is [`Answer::absent`](kreisnetz_protocol::Answer::absent).
    ///
    /// The reader must not block the runtime, and holds one frame at a time: sending waits for the
    /// peer, for up to two minutes.
    fn serve(
        &self,
        reading: Reading,
        sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>>;
}

/// Serves files of assets to peers.
pub trait FileSource: Send + Sync {
    /// Answers what a peer asks on one stream until it ends, and returns what counts against the
    /// peer. Members are served while guests wait.
    ///
    /// Must not block the runtime; how many streams are served at once is the source's to bound.
    fn serve(
        &self,
        peer: PeerId,
        is_member: bool,
        stream: SyncStream,
    ) -> BoxFuture<'static, Option<Offence>>;
}

/// Holds no files.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoFiles;

impl FileSource for NoFiles {
    fn serve(&self, _: PeerId, _: bool, _: SyncStream) -> BoxFuture<'static, Option<Offence>> {
        Box::pin(std::future::ready(None))
    }
}
