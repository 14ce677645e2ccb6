//! Signs and stores a new head of our catalog.

use std::ops::ControlFlow;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::{Change, Head, Position, Rank, Ranked};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::SmallDelta;
use kreisnetz_store::{Publication, PublishError, publish};
use tokio::sync::oneshot;

use super::Storage;
use super::state::{Step, respond, respond_and_stop};
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store;

/// A request to publish changes to our catalog.
#[derive(Debug)]
pub struct PublishCommand {
    /// The changes to publish. If empty, the catalog is only re-signed.
    pub changes: Vec<Change>,
    /// The head that the changes are based on. `None` for the first publication.
    pub based_on: Option<Rank>,
}

/// A signed and stored head, ready to be announced.
#[derive(Clone, Debug)]
pub struct PublishedHead {
    pub head: Verified<Head>,
    /// The catalog changes, if they are small enough to send with the announcement.
    pub change: Option<SmallDelta>,
}

/// Returns the error for a catalog that changed since the caller read it.
fn unexpected_head(expected: Option<Position>, actual: Option<Position>) -> Failure {
    let seq = |position: Option<Position>| position.map_or(0, |position| position.seq);
    failure!("error-expectation_failed-expected", expected = %seq(expected), actual = %seq(actual))
}

pub(super) fn failure(error: PublishError) -> Failure {
    match error {
        PublishError::Storage(fault) => store::storage_failure(&fault),
        PublishError::Blocked(slug) => {
            failure!("error-blocked-entry", ref = %slug)
        }
        PublishError::DelegationChanged { .. } => Failure::from(ErrorCode::Moved),
        PublishError::Revision(error) => store::revision_failure(error),
        PublishError::Read(error) => store::read_failure(error),
        error => Failure::internal(format!("failed to sign the new head: {error}")),
    }
}

impl Storage {
    /// Returns the epoch and sequence number of our next head.
    pub(super) fn next_position(&self) -> Result<Position, Failure> {
        let signer = self.signer.as_ref().ok_or_else(store::needs_identity)?;
        let derived = self.derived();
        let seq = match derived.head(&signer.publisher()) {
            Some(head) if !head.has_delegation(signer.delegation()) => {
                return Err(failure(PublishError::DelegationChanged {
                    epoch: head.epoch,
                }));
            }
            Some(head) => head.seq.checked_add(1).ok_or(ErrorCode::SeqExhausted)?,
            None => 1,
        };
        Ok(Position {
            epoch: signer.epoch(),
            seq,
        })
    }

    /// Fails unless we may sign a successor of `based_on`, and the store file is still in place.
    fn check_publishable(&self, based_on: Option<Rank>) -> Result<(), Failure> {
        self.next_position()?;

        let current = self.derived().head(&self.own()).map(Ranked::rank);
        if current != based_on {
            return Err(unexpected_head(
                based_on.map(Rank::position),
                current.map(Rank::position),
            ));
        }
        if let Some(lost) = self.files.lost().first() {
            return Err(failure!("error-store_damaged-lost", path = lost.display())
                .hint(msg!("hint-store_damaged-lost")));
        }
        Ok(())
    }

    /// Signs and stores a new version of our catalog. Replies once it is durable, without waiting
    /// for the index.
    pub(super) fn publish(
        &mut self,
        request: PublishCommand,
        reply: oneshot::Sender<Result<PublishedHead, Failure>>,
    ) -> Step {
        if !self.disk_space.make_space() {
            return respond(reply, Err(ErrorCode::DiskFull.into()));
        }

        let based_on = request.based_on;
        if let Err(failure) = self.check_publishable(based_on) {
            return respond(reply, Err(failure));
        }
        if let Err(failure) = self.pin_referenced(&request.changes) {
            return respond_and_stop(reply, failure);
        }

        let publication = Publication {
            changes: request.changes,
            issued: self.clock.now(),
        };
        let Some(signer) = &self.signer else {
            return respond(reply, Err(store::needs_identity()));
        };
        let published =
            Failpoint::Publication.during(|| publish(&mut self.store, signer, publication));
        let update = match published {
            Ok(update) => update,
            Err(error @ PublishError::Storage(_)) => {
                return respond_and_stop(reply, failure(error));
            }
            Err(error) => return respond(reply, Err(failure(error))),
        };

        let applied = self
            .apply_stored([], [&update])
            .and_then(|()| self.unpin_unreferenced());
        // The head is durable, so the caller gets it even if the thread must stop.
        let head = update.head().clone();
        let change = based_on.and_then(|previous| SmallDelta::for_gossip(&update, previous.seq));
        let _ = reply.send(Ok(PublishedHead { head, change }));
        applied.map_or_else(ControlFlow::Break, ControlFlow::Continue)
    }
}
