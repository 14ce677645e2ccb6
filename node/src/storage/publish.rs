//! Signs and stores a new head of the own catalog.

use std::ops::ControlFlow;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{
    Change, HEAD_LIFETIME_SECONDS_MAX, Head, HeadRefused, Position, RevisionError, VerifiedUpdate,
};
use kreisnetz_identity::{IdentityLog, NotDelegated, SecretKey, Timestamp, Verified};
use kreisnetz_protocol::SmallDelta;
use kreisnetz_store::{Guard, GuardError, Publication, PublishError, Store, publish};
use tokio::sync::oneshot;

use super::Storage;
use super::state::{Step, answer, fail};
use crate::derived::Derived;
use crate::home::failpoint::Failpoint;
use crate::home::store;
use crate::system::clock::local_time;

/// The changes to sign in a new head.
#[derive(Debug)]
pub struct PublishOrder {
    /// What changes; nothing renews the head.
    pub changes: Vec<Change>,
    /// The own head on which the changes were planned; none before the first.
    pub based_on: Option<Position>,
}

/// A signed and durable head that may be announced.
#[derive(Clone, Debug)]
pub struct Signed {
    /// The new head.
    pub head: Verified<Head>,
    /// What it changed, if that can travel with the announcement.
    pub change: Option<SmallDelta>,
}

/// Signs and stores, in the order of the signer guard.
pub(crate) fn sign(
    store: &mut Store,
    guard: &mut Guard,
    key: &SecretKey,
    log: &IdentityLog,
    derived: &Derived,
    order: PublishOrder,
    now: Timestamp,
) -> Result<VerifiedUpdate, PublishFailed> {
    let own = log.publisher();
    let held = derived.head(&own).map(|head| head.position());
    if held != order.based_on {
        return Err(PublishFailed::Refused(moved(order.based_on, held)));
    }
    let publication = Publication {
        identity: log,
        key,
        changes: order.changes,
        issued: now,
        expires: now.plus(HEAD_LIFETIME_SECONDS_MAX),
        seen: derived.frontier_without(own).collect(),
    };
    match Failpoint::Publication.during(|| publish(store, guard, publication)) {
        Ok(published) => Ok(published.update),
        Err(PublishError::Storage(fault)) => {
            Err(PublishFailed::Storage(store::fault_failure(&fault)))
        }
        Err(PublishError::NotDelegated(NotDelegated::Time)) => {
            Err(PublishFailed::Refused(out_of_term(log, now)))
        }
        Err(error) => Err(PublishFailed::Refused(failure(error))),
    }
}

/// The reasons why no head was signed.
pub(crate) enum PublishFailed {
    /// Everything is as before.
    Refused(Failure),
    /// The disk fails: nobody knows whether it was stored, until store and guard are opened again.
    Storage(Failure),
}

/// Says that the catalog is at another number than was expected.
#[must_use]
pub(crate) fn moved(expected: Option<Position>, actual: Option<Position>) -> Failure {
    let seq = |position: Option<Position>| position.map_or(0, |position| position.seq);
    Failure::new(ErrorCode::ExpectationFailed)
        .with("expected", seq(expected))
        .with("actual", seq(actual))
}

/// Says why the signer guard lets nothing through.
pub(crate) fn guard_failure(error: &GuardError) -> Failure {
    match error {
        GuardError::Storage(fault) => store::fault_failure(fault),
        GuardError::Missing(head) => Failure::new(ErrorCode::OwnHeadUnconfirmed)
            .detail("missing")
            .with("newer", head.seq),
        GuardError::Unconfirmed => Failure::new(ErrorCode::OwnHeadUnconfirmed),
        error => Failure::new(ErrorCode::SeqReserved).with("reason", error),
    }
}

/// Tells a key whose time is over from one whose time has not come.
fn out_of_term(log: &IdentityLog, now: Timestamp) -> Failure {
    let failure = Failure::new(ErrorCode::KeyExpired);
    match log
        .delegation()
        .filter(|delegation| now < delegation.not_before)
    {
        Some(delegation) => failure
            .detail("not_begun")
            .with("from", local_time(delegation.not_before))
            .with("now", local_time(now)),
        None => failure,
    }
}

fn failure(error: PublishError) -> Failure {
    match error {
        PublishError::Storage(fault) => store::fault_failure(&fault),
        PublishError::Guard(error) => guard_failure(&error),
        PublishError::Revision(RevisionError::EntryTooLarge { slug, actual }) => {
            let failure = Failure::new(ErrorCode::TooLarge)
                .detail("entry")
                .with("slug", slug)
                .with("actual", actual);
            failure.with("limit", kreisnetz_entries::ENTRY_BYTES_MAX)
        }
        PublishError::Revision(RevisionError::NotThere(slug)) => {
            Failure::new(ErrorCode::NotFound).with("ref", slug)
        }
        PublishError::Revision(RevisionError::TooMany) => {
            let failure = Failure::new(ErrorCode::TooLarge)
                .detail("catalog")
                .with("limit", kreisnetz_catalog::ENTRIES_MAX);
            failure.with("mib", kreisnetz_catalog::CATALOG_BYTES_MAX / 1024 / 1024)
        }
        PublishError::NotDelegated(NotDelegated::Revoked | NotDelegated::Closed) => {
            Failure::new(ErrorCode::KeyRevoked)
        }
        PublishError::Signature(HeadRefused::NotDelegated(
            NotDelegated::Revoked | NotDelegated::Closed,
        )) => Failure::new(ErrorCode::KeyRevoked),
        PublishError::NotDelegated(error) => Failure::new(ErrorCode::KeyMissing)
            .detail("delegation")
            .with("why", error),
        PublishError::OtherKey => Failure::new(ErrorCode::KeyMissing).detail("other_key"),
        PublishError::IdentityFrozen(_) => {
            Failure::new(ErrorCode::Frozen).detail("own").hint("own")
        }
        PublishError::Succeeded => Failure::new(ErrorCode::Frozen)
            .detail("succeeded")
            .hint("succeeded"),
        PublishError::Contradicted => Failure::new(ErrorCode::Equivocation)
            .detail("own")
            .hint("own"),
        PublishError::Read(error) => store::read_failure(error),
        PublishError::Refused(error) => Failure::new(ErrorCode::Equivocation).with("why", error),
        error => Failure::internal(format!("the new head: {error}")),
    }
}

impl Storage {
    /// Signs and stores a new own head. The asker hears of it once it is durable; the index follows.
    pub(super) fn publish(
        &mut self,
        order: PublishOrder,
        reply: oneshot::Sender<Result<Signed, Failure>>,
    ) -> Step {
        let derived = self.derived.borrow().clone();
        let now = self.clock.now();
        let based_on = order.based_on;
        if let Some(lost) = self.files.lost().next() {
            return answer(
                reply,
                Err(Failure::new(ErrorCode::StoreDamaged)
                    .detail("lost")
                    .hint("lost")
                    .with("path", lost.display())),
            );
        }
        if let Err(failure) = self.keep_named(&order.changes) {
            return fail(reply, failure);
        }
        let signed = sign(
            &mut self.store,
            &mut self.guard,
            &self.key,
            &self.log,
            &derived,
            order,
            now,
        );
        self.tell_guard();
        match signed {
            Ok(update) => {
                let followed = self
                    .follow_all([], [&update])
                    .and_then(|()| self.keep_named_only());
                let _ = reply.send(Ok(Signed {
                    head: update.head().clone(),
                    change: based_on.and_then(|held| SmallDelta::for_gossip(&update, held.seq)),
                }));
                followed.map_or_else(ControlFlow::Break, ControlFlow::Continue)
            }
            Err(PublishFailed::Refused(failure)) => answer(reply, Err(failure)),
            Err(PublishFailed::Storage(failure)) => fail(reply, failure),
        }
    }
}
