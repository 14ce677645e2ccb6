//! Commands for the storage thread, each with its reply channel.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Conflict, Delta, Head, Leaf, Position, VerifiedUpdate};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::Examined;
use tokio::sync::oneshot;

use super::verify::Checked;
use super::{PublishOrder, Signed, WitnessTaken};
use crate::derived::MembershipView;
use kreisnetz_home::charter_file::Update;

/// A verified catalog to be stored.
#[derive(Debug)]
pub(crate) struct Put {
    pub checked: Box<Checked>,
    pub reply: oneshot::Sender<StoreOutcome>,
}

/// An identity to be stored.
#[derive(Debug)]
pub(crate) struct PutIdentity {
    pub identity: Arc<Identity>,
    pub reply: oneshot::Sender<Result<bool, Failure>>,
}

/// A command of the storage thread. Catalogs and identities are stored in batches.
#[derive(Debug)]
pub(crate) enum Command {
    Put(Put),
    /// A catalog to be verified on the storage thread: either our own, or one so small that handing
    /// it to another thread would be slower.
    PutUnverified {
        delta: Box<Delta>,
        reply: oneshot::Sender<StoreOutcome>,
    },
    /// Commands to add to the same batch.
    Together(Vec<Command>),
    PutIdentity(PutIdentity),
    Other(Other),
}

/// A command that runs on its own, between two batches.
#[derive(Debug)]
pub(crate) enum Other {
    PutConflict {
        conflict: Box<Conflict>,
        reply: oneshot::Sender<Result<(), Failure>>,
    },
    Examine {
        head: Box<Verified<Head>>,
        reply: oneshot::Sender<Result<Examined, Failure>>,
    },
    Publish {
        order: Box<PublishOrder>,
        reply: oneshot::Sender<Result<Signed, Failure>>,
    },
    Import {
        parts: Vec<Import>,
        reply: oneshot::Sender<Result<Vec<Imported>, Failure>>,
    },
    Settle {
        reply: oneshot::Sender<()>,
    },
    CountForToday {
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
    Charter {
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
    Remember {
        name: String,
        bytes: Vec<u8>,
        reply: oneshot::Sender<Result<(), Failure>>,
    },
    KeepWitness {
        bytes: Vec<u8>,
        reply: oneshot::Sender<Result<WitnessTaken, Failure>>,
    },
    Admit {
        policy: Policy,
        reply: oneshot::Sender<Result<Arc<MembershipView>, Failure>>,
    },
    Sweep {
        is_settled: bool,
        reply: oneshot::Sender<Result<Vec<PublisherId>, Failure>>,
    },
    /// Wakes the thread to check whether the indexer has hit a store error.
    Wake,
}

impl Other {
    /// Rejects the command with `failure`.
    pub(crate) fn refuse(self, failure: &Failure) {
        fn answer<T>(reply: oneshot::Sender<Result<T, Failure>>, failure: &Failure) {
            // The caller may have stopped waiting.
            let _ = reply.send(Err(failure.clone()));
        }
        match self {
            Self::PutConflict { reply, .. } | Self::ForgetLost { reply, .. } => {
                answer(reply, failure)
            }
            Self::Acknowledge { reply, .. } | Self::Charter { reply, .. } => answer(reply, failure),
            Self::Examine { reply, .. } => answer(reply, failure),
            Self::Publish { reply, .. } => answer(reply, failure),
            Self::Import { reply, .. } => answer(reply, failure),
            Self::NextPosition { reply } => answer(reply, failure),
            Self::Remember { reply, .. } => answer(reply, failure),
            Self::KeepWitness { reply, .. } => answer(reply, failure),
            Self::Sweep { reply, .. } => answer(reply, failure),
            Self::Admit { reply, .. } => answer(reply, failure),
            // These replies cannot carry an error. Dropping the sender makes the caller see
            // `StorageStopped`.
            Self::Settle { .. }
            | Self::CountForToday { .. }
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
pub enum Import {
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
pub enum Imported {
    /// The newly stored head. For our own catalog, this may be a merge head.
    Stored(Verified<Head>),
    /// The same or a newer head is already stored.
    Held,
    /// Rejected, with the reason code.
    Refused(&'static str),
}

impl Imported {
    /// Returns the newly stored head, if any.
    #[must_use]
    pub const fn head(&self) -> Option<&Verified<Head>> {
        match self {
            Self::Stored(head) => Some(head),
            Self::Held | Self::Refused(_) => None,
        }
    }
}
