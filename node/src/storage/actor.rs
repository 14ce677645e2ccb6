//! The loop of the storage thread: takes commands, stores together what arrives together, and
//! answers.

use std::ops::ControlFlow;
use std::sync::Arc;
use std::thread::JoinHandle;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Position;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_identity::{IdentityLog, PublisherId};
use kreisnetz_net::pulse::Pulse;
use kreisnetz_protocol::{OwnLineStart, StoreOutcome};
use kreisnetz_store::{BootRecord, GuardError, GuardState};
use tokio::sync::mpsc;

use super::batch::Batch;
use super::command::{Command, Other, Put};
use super::state::{Step, answer, fail, finished};
use super::verify::verify;
use super::{Storage, StorageHandle, admission, keep_witness, publish};
use crate::derived::{KnownPublisher, MembershipView};
use crate::home::disk_space::Space;
use crate::home::failpoint::Failpoint;
use crate::home::store;

/// Name of the thread, as the system shows it.
const THREAD: &str = "storage";

impl Storage {
    /// Returns one's own identity.
    #[must_use]
    pub fn identity(&self) -> &Arc<IdentityLog> {
        &self.log
    }

    /// Returns whether own heads can be signed, and if not why.
    #[must_use]
    pub fn guard_state(&self) -> GuardState {
        self.guard.state()
    }

    /// Notes in this record which number was taken last, so that a plain restart needs less
    /// confirmation.
    #[must_use]
    pub fn with_boot_record(mut self, record: BootRecord) -> Self {
        self.guard = self.guard.with_boot_record(record);
        self
    }

    /// Returns what is certain of the last own head before anybody was asked.
    #[must_use]
    pub fn own_line(&self) -> OwnLineStart {
        if self.guard.is_continued() && self.guard.missing_from_store(self.log.epoch()).is_none() {
            return OwnLineStart::Continued;
        }
        if let Some(Position { epoch, seq }) = self.guard.set_back_from() {
            tracing::warn!(
                event = "home_set_back",
                epoch,
                seq,
                "this machine has signed a later head than this home knows"
            );
        }
        OwnLineStart::Unknown
    }

    /// Asks peers again after every pause of the process that this tells of.
    #[must_use]
    pub fn with_pulse(mut self, pulse: Pulse) -> Self {
        self.pulse = pulse;
        self
    }

    /// Signs nothing after a pause before peers have confirmed the own head: another copy of the
    /// home may have signed meanwhile.
    fn notice_pause(&mut self) {
        if self.pulse.pauses() != self.pauses && self.guard.state() == GuardState::Ready {
            tracing::warn!(
                event = "own_head_doubted",
                "this process stood still; nothing is signed until peers have confirmed the own head"
            );
            self.guard.doubt();
            self.tell_guard();
        }
    }

    /// Leaves the index where it is but for own entries; the next run follows. This is for
    /// measuring what the index costs.
    pub fn pause_index(&self) {
        self.backlog.pause();
    }

    /// Lets own heads be signed, since peers know no newer one.
    pub fn confirm(&mut self) {
        if let Some(Position { epoch, seq }) = self.guard.missing_from_store(self.log.epoch()) {
            tracing::warn!(
                event = "own_head_missing",
                epoch,
                seq,
                "nothing is signed until a peer brings the own head that the store lacks"
            );
            return;
        }
        if self.guard.state() == GuardState::Quarantine {
            tracing::info!(event = "own_head_confirmed", "peers know no newer own head");
        }
        self.guard.confirm();
        self.tell_guard();
    }

    /// Starts the threads of store and index. They end in order when the last handle is gone, and
    /// with a failure when the disk fails.
    ///
    /// # Errors
    ///
    /// `internal` where the system gives no thread.
    pub fn start(mut self) -> Result<(StorageHandle, JoinHandle<Result<(), Failure>>), Failure> {
        let (handle, queue) =
            StorageHandle::new(self.store.reader().clone(), self.guard_state.subscribe());
        let storage = handle.downgrade();
        let wake = move || {
            if let Some(storage) = storage.upgrade() {
                // It may have ended for the same reason.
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

    /// Performs a command and what waits behind it; what is to be stored and waits together is
    /// stored together.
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

    /// Adds a command to the batch, or stores the batch and performs the command.
    fn take(&mut self, command: Command, batch: &mut Batch) -> Step {
        match command {
            Command::Together(commands) => {
                for command in commands {
                    self.take(command, batch)?;
                }
            }
            Command::PutSmall { delta, reply } => {
                match verify(self.store.reader(), *delta).map(Box::new) {
                    Ok(checked) => self.take(Command::Put(Put { checked, reply }), batch)?,
                    Err(outcome) => drop(reply.send(*outcome)),
                }
            }
            Command::Put(put) => {
                if let Some(put) = self.require_room(put)
                    && let Some(put) = self.require_guard(put)?
                    && let Some(put) = self.require_no_contradiction(put)?
                {
                    if !batch.has_room_for(&put) {
                        self.put_all(std::mem::take(batch))?;
                    }
                    batch.push(put);
                }
            }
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
        self.notice_pause();
        match command {
            Other::PutEquivocation { proof, reply } => finished(self.keep(&proof), reply),
            Other::Examine { head, reply } => finished(self.examine(&head), reply),
            Other::Publish { order, reply } => self.publish(*order, reply),
            Other::Import { parts, reply } => self.import(parts, reply),
            Other::Settle { reply } => {
                self.backlog.followed(Box::new(move || {
                    let _ = reply.send(());
                }));
                ControlFlow::Continue(())
            }
            Other::CountForToday { reply } => {
                self.count_for_today();
                answer(reply, ())
            }
            Other::ForgetIdentity { publisher, reply } => match self.forget_identity(&publisher) {
                Ok(()) => answer(reply, ()),
                Err(failure) => ControlFlow::Break(failure),
            },
            Other::Doubt { reply } => {
                tracing::warn!(
                    event = "own_head_doubted",
                    "nothing is signed until peers have confirmed the own head"
                );
                self.pauses = self.pulse.pauses();
                self.guard.doubt();
                self.tell_guard();
                answer(reply, ())
            }
            Other::Confirm { reply } => {
                // One that is about the time before a pause confirms nothing.
                if self.pulse.pauses() == self.pauses {
                    self.confirm();
                }
                answer(reply, ())
            }
            Other::SetBackFrom { reply } => answer(reply, self.guard.set_back_from()),
            Other::NextPosition { reply } => {
                let next = self
                    .guard
                    .next_position(self.log.epoch())
                    .map(|next| next.position);
                let next = next.map_err(|error| publish::guard_failure(&error));
                answer(reply, self.require_one_story().and(next))
            }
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
            Other::Wake => ControlFlow::Continue(()),
        }
    }

    /// Says whether the disk has room for a command. To begin one without would close the store,
    /// and end the process.
    fn has_room_for(&self, command: &Other) -> bool {
        match command {
            Other::Publish { .. } => self.room.claim(),
            Other::Import { .. } => self.room.space() == Space::Plenty,
            Other::PutEquivocation { .. }
            | Other::Examine { .. }
            | Other::Remember { .. }
            | Other::KeepWitness { .. }
            | Other::ForgetIdentity { .. }
            | Other::Admit { .. } => self.room.has_some(),
            Other::Settle { .. }
            | Other::CountForToday { .. }
            | Other::Doubt { .. }
            | Other::Confirm { .. }
            | Other::SetBackFrom { .. }
            | Other::NextPosition { .. }
            | Other::Wake => true,
        }
    }

    /// Takes a catalog on if there is room for it: for others' only while there is plenty, for
    /// one's own that a peer brings back always.
    fn require_room(&self, put: Put) -> Option<Put> {
        let is_own = put.checked.update.head().publisher == self.log.publisher();
        let has_room = if is_own {
            self.room.claim()
        } else {
            self.room.space() == Space::Plenty
        };
        if has_room {
            return Some(put);
        }
        let _ = put.reply.send(StoreOutcome::Failed);
        None
    }

    /// Makes identities and catalogs durable in one transaction, and answers once they are.
    fn put_all(&mut self, batch: Batch) -> Step {
        if batch.is_empty() {
            return ControlFlow::Continue(());
        }
        let stored = match Failpoint::Replication.during(|| batch.store(&mut self.store)) {
            Ok(stored) => stored,
            Err((fault, batch)) => {
                let failure = store::fault_failure(&fault);
                batch.fail(&failure);
                return ControlFlow::Break(failure);
            }
        };
        let catalogs = stored.catalogs().map(|checked| &checked.update);
        let is_other = |log: &Arc<IdentityLog>| {
            (log.length(), log.tip()) != (self.log.length(), self.log.tip())
        };
        if let Some(log) = stored
            .identities()
            .filter(|log| log.publisher() == self.log.publisher())
            .find(is_other)
        {
            // Root keys spoke in another life of this home.
            self.log = log;
        }
        let followed = self.follow_all(stored.identities(), catalogs);
        stored.answer();
        followed.map_or_else(ControlFlow::Break, ControlFlow::Continue)
    }

    /// Removes a stranger of which nothing but its identity is held and for which nobody speaks.
    fn forget_identity(&mut self, publisher: &PublisherId) -> Result<(), Failure> {
        let is_alone = |known: &KnownPublisher| {
            known.head.is_none() && !known.is_contradicted() && *publisher != self.log.publisher()
        };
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

    /// Takes an own catalog on that a peer brought, once the guard signs no number of it again: it
    /// was signed in another life of this home.
    fn require_guard(&mut self, put: Put) -> ControlFlow<Failure, Option<Put>> {
        let head = put.checked.update.head();
        if head.publisher != self.log.publisher() {
            return ControlFlow::Continue(Some(put));
        }
        let followed = self.guard.follow(head);
        self.tell_guard();
        match followed {
            // Without a guard that knows what was signed nothing is signed; what the county said
            // all the same is taken, and the guard that root keys let begin anew will go on from
            // there.
            Ok(()) | Err(GuardError::Orphan) => {
                tracing::warn!(
                    event = "own_head_followed",
                    seq = head.seq,
                    epoch = head.epoch,
                    "a newer own head came from a peer"
                );
                ControlFlow::Continue(Some(put))
            }
            Err(GuardError::Storage(fault)) => {
                let _ = put.reply.send(StoreOutcome::Failed);
                ControlFlow::Break(store::fault_failure(&fault))
            }
            Err(error) => {
                tracing::warn!(event = "own_head_refused", seq = head.seq, %error, "a newer own head came from a peer, and is not taken");
                let _ = put.reply.send(StoreOutcome::Failed);
                ControlFlow::Continue(None)
            }
        }
    }

    /// Takes a catalog on, unless its head contradicts one that is kept: what is held of the two
    /// stays then, and the asker is told of the proof, which is durable.
    fn require_no_contradiction(&mut self, put: Put) -> ControlFlow<Failure, Option<Put>> {
        match self.examine(put.checked.update.head()) {
            Ok(None) => ControlFlow::Continue(Some(put)),
            Ok(Some(proof)) => {
                let _ = put.reply.send(StoreOutcome::Contradicted(Box::new(proof)));
                ControlFlow::Continue(None)
            }
            Err(failure) => {
                let _ = put.reply.send(StoreOutcome::Failed);
                ControlFlow::Break(failure)
            }
        }
    }

    /// Runs the rule. What the next run is to know of this one is durable before anybody is told of
    /// it.
    pub(crate) fn admit(&mut self, policy: Policy) -> Result<Arc<MembershipView>, Failure> {
        let admitted = self.admitting.admit(policy, self.clock.today());
        if admitted.are_holds_new {
            self.store
                .keep_holds(&admitted.outcome.holds)
                .map_err(|fault| store::fault_failure(&fault))?;
        }
        let (admission, register) = (
            admitted.outcome.admission.clone(),
            Arc::clone(&admitted.register),
        );
        self.admitting.hold(admitted);
        let before = self.membership.borrow().clone();
        let is_moved = before.admission != admission;
        let now = Arc::new(MembershipView {
            own: before.own,
            admission,
            register,
        });
        self.membership.send_replace(Arc::clone(&now));
        if is_moved {
            admission::report(&before.admission, &now.admission);
            self.backlog.recount();
        }
        Ok(now)
    }
}
