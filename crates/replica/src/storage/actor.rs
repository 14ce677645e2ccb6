//! Main loop of the storage thread: receives commands, batches writes and sends replies.

use std::ops::ControlFlow;
use std::sync::Arc;
use std::thread::JoinHandle;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_identity::{Delegation, Identity, PublisherId, Signed};
use kreisnetz_protocol::StoreOutcome;
use tokio::sync::mpsc;

use super::batch::Batch;
use super::command::{Command, Other, Put};
use super::state::{Step, answer, fail, finished};
use super::verify::verify;
use super::{Storage, StorageHandle, admission, keep_witness};
use crate::derived::{KnownPublisher, MembershipView};
use kreisnetz_home::disk_space::Space;
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store;

/// OS-level thread name.
const THREAD: &str = "storage";

impl Storage {
    /// Returns our own identity.
    #[must_use]
    pub const fn identity(&self) -> &Arc<Identity> {
        self.signer.identity()
    }

    /// Returns the delegation under which this node signs.
    #[must_use]
    pub const fn delegation(&self) -> &Signed<Delegation> {
        self.signer.delegation()
    }

    /// Pauses indexing, except for our own entries, to measure its cost. The index catches up on
    /// the next run.
    pub fn pause_index(&self) {
        self.backlog.pause();
    }

    /// Starts the storage and index threads. They exit cleanly when the last handle is dropped, or
    /// with an error if the disk fails.
    ///
    /// # Errors
    ///
    /// Returns `internal` if a thread cannot be spawned.
    pub fn start(mut self) -> Result<(StorageHandle, JoinHandle<Result<(), Failure>>), Failure> {
        let (handle, queue) =
            StorageHandle::new(self.store.reader().clone(), self.signer.publisher());
        let storage = handle.downgrade();
        let wake = move || {
            if let Some(storage) = storage.upgrade() {
                // The storage thread may already have exited on the same error.
                let _ = storage.blocking_send(Command::Other(Other::Wake));
            }
        };
        let index = self
            .indexer
            .take()
            .map(|indexer| indexer.start(wake))
            .transpose()?;
        let thread = std::thread::Builder::new()
            .name(THREAD.to_owned())
            .spawn(move || {
                let backlog = self.backlog.clone();
                let ended = self.run(queue);
                backlog.end();
                if index.is_some_and(|index| index.join().is_err()) {
                    tracing::error!(
                        event = "index_failed",
                        "the thread of the index ended with a panic; the next start makes up for it"
                    );
                }
                ended.and_then(|()| backlog.failure().map_or(Ok(()), Err))
            });
        thread
            .map(|thread| (handle, thread))
            .map_err(Failure::internal)
    }

    fn run(mut self, mut queue: mpsc::Receiver<Command>) -> Result<(), Failure> {
        while let Some(first) = queue.blocking_recv() {
            let ended = match self.backlog.failure() {
                Some(failure) => ControlFlow::Break(failure),
                None => self.perform_all(first, &mut queue),
            };
            if let ControlFlow::Break(failure) = ended {
                tracing::error!(%failure, "storage ends");
                return Err(failure);
            }
        }
        Ok(())
    }

    /// Runs `first` and the commands queued behind it, batching their writes.
    fn perform_all(&mut self, first: Command, queue: &mut mpsc::Receiver<Command>) -> Step {
        let mut batch = Batch::default();
        self.take(first, &mut batch)?;
        while !batch.is_full()
            && let Ok(command) = queue.try_recv()
        {
            self.take(command, &mut batch)?;
        }
        self.put_all(batch)
    }

    /// Adds a write to the batch. For any other command, commits the batch and then runs the
    /// command.
    fn take(&mut self, command: Command, batch: &mut Batch) -> Step {
        match command {
            Command::Together(commands) => {
                for command in commands {
                    self.take(command, batch)?;
                }
            }
            Command::PutUnverified { delta, reply }
                if delta.head.publisher == self.signer.publisher() =>
            {
                self.put_all(std::mem::take(batch))?;
                match self.repair(*delta) {
                    Ok(outcome) => answer(reply, outcome)?,
                    Err(failure) => return ControlFlow::Break(failure),
                }
            }
            Command::PutUnverified { delta, reply } => {
                match verify(self.store.reader(), *delta).map(Box::new) {
                    Ok(checked) => self.take(Command::Put(Put { checked, reply }), batch)?,
                    Err(outcome) => drop(reply.send(*outcome)),
                }
            }
            // The publisher may have been blocked while the pull was in progress.
            Command::Put(put) if self.refuses(&put.checked.update.head().publisher) => {
                drop(put.reply.send(StoreOutcome::Failed));
            }
            Command::Put(put) if self.room.space() == Space::Plenty => {
                if !batch.has_room_for(&put) {
                    self.put_all(std::mem::take(batch))?;
                }
                batch.push(put);
            }
            Command::Put(put) => drop(put.reply.send(StoreOutcome::Failed)),
            Command::PutIdentity(put) if self.room.has_some() => batch.push_identity(put),
            Command::PutIdentity(put) => {
                drop(put.reply.send(Err(Failure::new(ErrorCode::DiskFull))))
            }
            Command::Other(other) => {
                self.put_all(std::mem::take(batch))?;
                self.perform(other)?;
            }
        }
        ControlFlow::Continue(())
    }

    fn perform(&mut self, command: Other) -> Step {
        if !self.has_room_for(&command) {
            let refusal = Failure::new(ErrorCode::DiskFull);
            let refusal = if matches!(command, Other::Import { .. }) {
                refusal.detail("others")
            } else {
                refusal
            };
            command.refuse(&refusal);
            return ControlFlow::Continue(());
        }
        match command {
            Other::PutConflict { conflict, reply } => finished(self.put_conflict(*conflict), reply),
            Other::Examine { head, reply } => finished(self.examine(&head), reply),
            Other::Publish { order, reply } => self.publish(*order, reply),
            Other::Import { parts, reply } => finished(self.import(parts), reply),
            Other::Settle { reply } => {
                self.backlog.followed(Box::new(move || {
                    let _ = reply.send(());
                }));
                ControlFlow::Continue(())
            }
            Other::CountForToday { reply } => match self.count_for_today() {
                Ok(()) => answer(reply, ()),
                Err(failure) => ControlFlow::Break(failure),
            },
            Other::ForgetIdentity { publisher, reply } => match self.forget_identity(&publisher) {
                Ok(()) => answer(reply, ()),
                Err(failure) => ControlFlow::Break(failure),
            },
            Other::Acknowledge { count, reply } => finished(self.acknowledge(count), reply),
            Other::Charter { update, reply } => self.update_charter(update, reply),
            Other::ForgetLost { leaves, reply } => finished(self.forget_lost(&leaves), reply),
            Other::NextPosition { reply } => answer(reply, self.next_position()),
            Other::Remember { name, bytes, reply } => match self.store.remember(&name, &bytes) {
                Ok(()) => answer(reply, Ok(())),
                Err(fault) => fail(reply, store::fault_failure(&fault)),
            },
            Other::KeepWitness { bytes, reply } => {
                let (derived, membership) = (
                    self.derived.borrow().clone(),
                    self.membership.borrow().clone(),
                );
                match keep_witness(&mut self.store, &derived, &membership, &bytes) {
                    Ok(taken) => answer(reply, Ok(taken)),
                    Err(fault) => fail(reply, store::fault_failure(&fault)),
                }
            }
            Other::Admit { policy, reply } => finished(self.admit(policy), reply),
            Other::Sweep { is_settled, reply } => finished(self.sweep(is_settled), reply),
            Other::Wake => ControlFlow::Continue(()),
        }
    }

    /// Whether there is enough disk space for a command. Running out of space during a write would
    /// close the store and terminate the process.
    fn has_room_for(&self, command: &Other) -> bool {
        match command {
            Other::Publish { .. } | Other::Charter { .. } => self.room.claim(),
            Other::Import { .. } => self.room.space() == Space::Plenty,
            Other::PutConflict { .. }
            | Other::Acknowledge { .. }
            | Other::ForgetLost { .. }
            | Other::Examine { .. }
            | Other::Remember { .. }
            | Other::KeepWitness { .. }
            | Other::ForgetIdentity { .. }
            | Other::Admit { .. } => self.room.has_some(),
            Other::Settle { .. }
            | Other::CountForToday { .. }
            | Other::NextPosition { .. }
            | Other::Sweep { .. }
            | Other::Wake => true,
        }
    }

    /// Commits a batch in one transaction, then sends the replies.
    fn put_all(&mut self, batch: Batch) -> Step {
        if batch.is_empty() {
            return ControlFlow::Continue(());
        }
        self.store.set_time(self.clock.now());
        let stored = match Failpoint::Replication.during(|| batch.store(&mut self.store)) {
            Ok(stored) => stored,
            Err((fault, batch)) => {
                let failure = store::fault_failure(&fault);
                batch.fail(&failure);
                return ControlFlow::Break(failure);
            }
        };
        let catalogs = stored.catalogs().map(|checked| &checked.update);
        let mut followed = self.follow_all(stored.identities(), catalogs);
        if stored.has_loser() {
            followed = followed.and_then(|()| self.expire_losers());
        }
        stored.answer();
        followed.map_or_else(ControlFlow::Break, ControlFlow::Continue)
    }

    /// Deletes an identity, unless it is ours, has a catalog, or is named by a vouch, the charter
    /// or the policy.
    fn forget_identity(&mut self, publisher: &PublisherId) -> Result<(), Failure> {
        let is_alone =
            |known: &KnownPublisher| known.head.is_none() && *publisher != self.signer.publisher();
        let may_go = self
            .derived
            .borrow()
            .publisher(publisher)
            .is_some_and(is_alone)
            && !self.admitting.is_spoken_for(publisher);
        if may_go
            && self
                .store
                .forget_identity(publisher)
                .map_err(|fault| store::fault_failure(&fault))?
        {
            self.derived
                .send_modify(|derived| drop(Arc::make_mut(derived).publishers.remove(publisher)));
            self.admitting.forget(publisher);
        }
        Ok(())
    }

    /// Runs admission under a new local policy.
    pub fn admit(&mut self, policy: Policy) -> Result<Arc<MembershipView>, Failure> {
        self.admitting.set_policy(policy);
        self.readmit()
    }

    /// Runs admission and publishes the result.
    pub(crate) fn readmit(&mut self) -> Result<Arc<MembershipView>, Failure> {
        let before = self.membership.borrow().clone();
        let now = Arc::new(self.admitting.view(before.own));
        if self.derived.borrow().has_outdated_disputes(&now.admission) {
            self.change(|derived| derived.mark_disputes(&now.admission));
        }
        if before.admission != now.admission {
            let mut touched = Vec::new();
            self.change(|derived| touched = derived.redirect(&now));
            let sequence = self.store.reader().sequence();
            self.backlog
                .stored(sequence.map_err(store::read_failure)?, touched);
        }
        self.membership.send_replace(Arc::clone(&now));
        if before.admission != now.admission {
            admission::report(&before.admission, &now.admission);
            self.backlog.recount();
        }
        if self.apply_blocks()? {
            return self.readmit();
        }
        self.inherit_blocks()?;
        Ok(now)
    }
}
