//! Commands for the storage thread, each with its reply channel.

use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Delta;
use kreisnetz_identity::Identity;
use kreisnetz_protocol::StoreOutcome;
use tokio::sync::oneshot;

use super::state::{Step, Storage};
use super::verify::VerifiedCatalog;

/// A verified catalog to be stored.
#[derive(Debug)]
pub(crate) struct Put {
    pub checked: Box<VerifiedCatalog>,
    pub reply: oneshot::Sender<StoreOutcome>,
}

#[derive(Debug)]
pub(crate) struct PutIdentity {
    pub identity: Arc<Identity>,
    pub reply: oneshot::Sender<Result<bool, Failure>>,
}

/// A command sent to the storage thread.
///
/// The thread stores catalogs and identities in batches.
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
    /// Runs between two batches.
    Run(Box<dyn FnOnce(&mut Storage) -> Step + Send>),
}
