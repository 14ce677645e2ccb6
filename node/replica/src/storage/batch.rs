//! Batches identities and catalogs into one transaction, and replies once they are durable.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{ApplyOutcome, Rejection, StorageError, Store};
use tokio::sync::oneshot;

use super::command::{Put, PutIdentity};
use crate::storage::verify::VerifiedCatalog;

/// Maximum number of catalogs in one batch. The same limit applies separately to identities.
const PUTS_PER_COMMIT: usize = 64;
/// Total size of entries, in bytes, at which a batch is full.
const BYTES_PER_COMMIT: u64 = 32 * 1024 * 1024;

/// The pending writes for one transaction. Identities are written before catalogs.
#[derive(Debug, Default)]
pub(crate) struct Batch {
    identities: Vec<PutIdentity>,
    puts: Vec<Put>,
    publishers: BTreeSet<PublisherId>,
    bytes: u64,
}

/// A committed batch whose replies have not been sent yet.
#[derive(Debug)]
pub(crate) struct CommittedBatch {
    identities: Vec<(PutIdentity, bool)>,
    puts: Vec<(Put, Result<ApplyOutcome, Rejection>)>,
}

impl Batch {
    pub(crate) const fn is_empty(&self) -> bool {
        self.identities.is_empty() && self.puts.is_empty()
    }

    pub(crate) fn is_full(&self) -> bool {
        self.identities.len() >= PUTS_PER_COMMIT
            || self.puts.len() >= PUTS_PER_COMMIT
            || self.bytes >= BYTES_PER_COMMIT
    }

    /// Whether `put` can join this batch. A batch takes only one catalog per publisher, because
    /// each catalog is verified against the committed state.
    pub(crate) fn can_accept(&self, put: &Put) -> bool {
        !self
            .publishers
            .contains(&put.checked.update.head().publisher)
    }

    pub(crate) fn push(&mut self, put: Put) {
        let update = &put.checked.update;
        self.publishers.insert(update.head().publisher);
        self.bytes += update
            .entries()
            .values()
            .map(|entry| entry.len() as u64)
            .sum::<u64>();
        self.puts.push(put);
    }

    pub(crate) fn push_identity(&mut self, identity: PutIdentity) {
        self.identities.push(identity);
    }

    /// Commits all writes that the store accepts. On a disk error, returns the batch to the caller.
    pub(crate) fn commit(self, store: &mut Store) -> Result<CommittedBatch, (StorageError, Self)> {
        match self.write(store) {
            Ok((identities, puts)) => Ok(CommittedBatch {
                identities: self.identities.into_iter().zip(identities).collect(),
                puts: self.puts.into_iter().zip(puts).collect(),
            }),
            Err(error) => Err((error, self)),
        }
    }

    #[expect(
        clippy::type_complexity,
        reason = "the only caller destructures the tuple"
    )]
    fn write(
        &self,
        store: &mut Store,
    ) -> Result<(Vec<bool>, Vec<Result<ApplyOutcome, Rejection>>), StorageError> {
        let mut group = store.batch()?;
        let identities = self
            .identities
            .iter()
            .map(|put| group.put_identity(&put.identity))
            .collect::<Result<_, _>>()?;
        let puts = self
            .puts
            .iter()
            .map(|put| group.put(&put.checked.update, put.checked.base))
            .collect::<Result<_, _>>()?;
        group.commit()?;
        Ok((identities, puts))
    }

    /// Replies to all callers with a failure.
    pub(crate) fn fail(self, failure: &Failure) {
        for put in self.identities {
            send_reply(put.reply, Err(failure.clone()));
        }
        for put in self.puts {
            send_reply(put.reply, StoreOutcome::Failed);
        }
    }
}

impl CommittedBatch {
    pub(crate) fn identities(&self) -> impl Iterator<Item = Arc<Identity>> {
        self.identities
            .iter()
            .map(|(put, _)| Arc::clone(&put.identity))
    }

    /// Whether the batch replaced a stored catalog with a conflicting version.
    pub(crate) fn has_loser(&self) -> bool {
        let mut outcomes = self.puts.iter().map(|(_, outcome)| outcome);
        outcomes.any(|outcome| {
            matches!(
                outcome,
                Ok(ApplyOutcome::Stored {
                    has_loser: true,
                    ..
                })
            )
        })
    }

    /// Returns the newly stored catalogs.
    pub(crate) fn catalogs(&self) -> impl Iterator<Item = &VerifiedCatalog> {
        self.puts
            .iter()
            .filter(|(_, outcome)| matches!(outcome, Ok(ApplyOutcome::Stored { .. })))
            .map(|(put, _)| &*put.checked)
    }

    /// Sends each caller its result.
    pub(crate) fn send_replies(self) {
        for (put, is_new) in self.identities {
            send_reply(put.reply, Ok(is_new));
        }
        for (put, outcome) in self.puts {
            send_reply(put.reply, to_outcome(put.checked.update.head(), outcome));
        }
    }
}

/// Sends a reply, ignoring a dropped receiver.
fn send_reply<T>(reply: oneshot::Sender<T>, answer: T) {
    let _ = reply.send(answer);
}

/// Converts a store result into the outcome reported to the network.
fn to_outcome(
    head: &Verified<kreisnetz_catalog::Head>,
    outcome: Result<ApplyOutcome, Rejection>,
) -> StoreOutcome {
    match outcome {
        Ok(_) => StoreOutcome::Stored(head.clone()),
        Err(Rejection::Superseded { .. }) => StoreOutcome::Superseded,
        Err(Rejection::EntryMissing(_)) => StoreOutcome::RootMismatch,
        Err(refusal @ Rejection::IdentityMissing) => {
            tracing::warn!(publisher = %head.publisher, %refusal, "received a catalog before its identity");
            StoreOutcome::Failed
        }
    }
}
