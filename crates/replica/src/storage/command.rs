//! Commands for the storage thread, each with its reply channel.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Conflict, Delta, Head, Leaf, Position, VerifiedUpdate};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::HeadInspection;
use tokio::sync::oneshot;

use super::verify::VerifiedCatalog;
use super::{PublishCommand, PublishedHead};
use crate::derived::MembershipView;
use kreisnetz_home::charter_file::Update;

/// A verified catalog to be stored.
#[derive(Debug)]
pub(crate) struct Put {
    pub checked: Box<VerifiedCatalog>,
    pub reply: oneshot::Sender<StoreOutcome>,
}

/// An identity to be stored.
#[derive(Debug)]
pub(crate) struct PutIdentity {
    pub identity: Arc<Identity>,
    pub reply: oneshot::Sender<Result<bool, Failure>>,
}

/// A command sent to the storage thread.
///
/// The thread stores catalogs and identities in batches.
#[derive(Debug)]
pub(crate) enum Command {
    Put(Put),
    /// Verify a catalog on the storage thread, then store it.
    PutUnverified {
        delta: Box<Delta>,
        reply: oneshot::Sender<StoreOutcome>,
    },
    /// Several commands that are processed in the same batch.
    Group(Vec<Command>),
    PutIdentity(PutIdentity),
    Exclusive(Exclusive),
}

/// A command that cannot be batched with others. It runs between two batches.
#[derive(Debug)]
pub(crate) enum Exclusive {
    PutConflict {
        conflict: Box<Conflict>,
        reply: oneshot::Sender<Result<(), Failure>>,
    },
    Examine {
        head: Box<Verified<Head>>,
        reply: oneshot::Sender<Result<HeadInspection, Failure>>,
    },
    Publish {
        request: Box<PublishCommand>,
        reply: oneshot::Sender<Result<PublishedHead, Failure>>,
    },
    Import {
        parts: Vec<ImportPart>,
        reply: oneshot::Sender<Result<Vec<ImportOutcome>, Failure>>,
    },
    WaitIndexed {
        reply: oneshot::Sender<()>,
    },
    RunDailyTasks {
        reply: oneshot::Sender<()>,
    },
    ForgetIdentity {
        publisher: PublisherId,
        reply: oneshot::Sender<()>,
    },
    Acknowledge {
        count: u64,
        reply: oneshot::Sender<Result<bool, Failure>>,
    },
    UpdateCharter {
        update: Update,
        reply: oneshot::Sender<Result<bool, Failure>>,
    },
    ForgetLost {
        leaves: Vec<Leaf>,
        reply: oneshot::Sender<Result<(), Failure>>,
    },
    NextPosition {
        reply: oneshot::Sender<Result<Position, Failure>>,
    },
    PutRecord {
        name: String,
        bytes: Vec<u8>,
        reply: oneshot::Sender<Result<(), Failure>>,
    },
    RecordVersion {
        slug: Slug,
        about: EntryRef,
        name: Option<String>,
        reply: oneshot::Sender<Result<(), Failure>>,
    },
    Admit {
        /// The new local policy, or `None` to keep the current one.
        policy: Option<Policy>,
        reply: oneshot::Sender<Result<Arc<MembershipView>, Failure>>,
    },
    Sweep {
        is_settled: bool,
        reply: oneshot::Sender<Result<Vec<PublisherId>, Failure>>,
    },
    /// Wakes the thread to check whether the indexer has hit a store error.
    Wake,
}

impl Exclusive {
    /// Rejects the command with `failure`.
    pub(crate) fn reject(self, failure: &Failure) {
        fn send_error<T>(reply: oneshot::Sender<Result<T, Failure>>, failure: &Failure) {
            // The caller may have stopped waiting.
            let _ = reply.send(Err(failure.clone()));
        }
        match self {
            Self::PutConflict { reply, .. } | Self::ForgetLost { reply, .. } => {
                send_error(reply, failure)
            }
            Self::Acknowledge { reply, .. } | Self::UpdateCharter { reply, .. } => {
                send_error(reply, failure)
            }
            Self::Examine { reply, .. } => send_error(reply, failure),
            Self::Publish { reply, .. } => send_error(reply, failure),
            Self::Import { reply, .. } => send_error(reply, failure),
            Self::NextPosition { reply } => send_error(reply, failure),
            Self::PutRecord { reply, .. } => send_error(reply, failure),
            Self::RecordVersion { reply, .. } => send_error(reply, failure),
            Self::Sweep { reply, .. } => send_error(reply, failure),
            Self::Admit { reply, .. } => send_error(reply, failure),
            // These replies cannot carry an error. Dropping the sender makes the caller see
            // `StorageStopped`.
            Self::WaitIndexed { .. }
            | Self::RunDailyTasks { .. }
            | Self::ForgetIdentity { .. }
            | Self::Wake => {}
        }
    }
}

/// One publisher's catalog from a bundle.
#[allow(
    clippy::large_enum_variant,
    reason = "the usual variant is the large one"
)]
#[derive(Debug)]
pub enum ImportPart {
    /// The catalog of another publisher.
    Catalog {
        identity: Arc<Identity>,
        update: VerifiedUpdate,
    },
    /// A complete version of our own catalog, to be verified and merged with the stored one.
    Own(Box<Delta>),
}

/// The outcome for one publisher of a bundle.
#[allow(
    clippy::large_enum_variant,
    reason = "a few at a time, and the usual variant is the large one"
)]
#[derive(Clone, Debug)]
pub enum ImportOutcome {
    /// The catalog was stored with this head. For our own catalog, the head may be the result of a
    /// merge.
    Stored(Verified<Head>),
    /// The same or a newer version is already stored.
    AlreadyStored,
    /// Rejected, with the reason code.
    Rejected(&'static str),
}

impl ImportOutcome {
    /// Returns the newly stored head, if any.
    #[must_use]
    pub const fn head(&self) -> Option<&Verified<Head>> {
        match self {
            Self::Stored(head) => Some(head),
            Self::AlreadyStored | Self::Rejected(_) => None,
        }
    }
}
