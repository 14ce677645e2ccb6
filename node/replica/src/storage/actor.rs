//! Main loop of the storage thread: receives commands, batches writes and sends replies.

use std::ops::ControlFlow;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Delta;
use kreisnetz_identity::{Delegation, Identity, PublisherId, Signed, Signer};
use kreisnetz_protocol::StoreOutcome;
use tokio::sync::{mpsc, oneshot};

use super::batch::Batch;
use super::command::{Command, Put};
use super::state::{Step, respond};
use super::verify::verify;
use super::{Storage, StorageHandle, admission};
use crate::derived::cache::ReceivedParts;
use crate::derived::{KnownPublisher, MembershipView};
use kreisnetz_home::disk_space::SpaceLevel;
use kreisnetz_home::failpoint::Failpoint;
use kreisnetz_home::store;

/// OS-level thread name.
const THREAD_NAME: &str = "storage";

impl Storage {
    /// Returns our own identity, or `None` on a reader.
    pub fn identity(&self) -> Option<&Arc<Identity>> {
        self.signer.as_ref().map(Signer::identity)
    }

    /// Returns the certificate for this node's signing key, or `None` on a reader.
    pub fn delegation(&self) -> Option<&Signed<Delegation>> {
        self.signer.as_ref().map(Signer::delegation)
    }

    /// Leaves the indexing of many changes until a search waits for it.
    pub fn pause_index(&self) {
        self.backlog.pause();
    }

    /// Saves the rows of new catalogs when the storage thread ends, for the next command.
    pub fn save_received_rows(&mut self) {
        self.received_parts = Some(ReceivedParts::default());
    }

    /// Sets the minimum time between two rewrites of the store file.
    pub fn with_rewrite_pause(mut self, pause: Duration) -> Self {
        self.erasure.rewrite_pause = pause;
        self
    }

    /// Starts the storage and index threads. They exit cleanly when the last handle is dropped, or
    /// with an error if the disk fails.
    pub fn start(mut self) -> Result<(StorageHandle, JoinHandle<Result<(), Failure>>), Failure> {
        let (handle, queue) = StorageHandle::new(self.snapshot.subscribe());

        let storage = handle.downgrade();
        let wake = move || {
            if let Some(storage) = storage.upgrade() {
                // Any command makes the storage thread look for the indexer's error. It may
                // already have exited on the same error.
                let _ = storage.blocking_send(Command::Group(Vec::new()));
            }
        };
        let index = self
            .indexer
            .take()
            .map(|indexer| indexer.start(wake))
            .transpose()?;

        let log = tracing::dispatcher::get_default(Clone::clone);
        let thread = std::thread::Builder::new()
            .name(THREAD_NAME.to_owned())
            .spawn(move || {
                let _log = tracing::dispatcher::set_default(&log);
                self.run_and_join(queue, index)
            })
            .map_err(Failure::internal)?;
        Ok((handle, thread))
    }

    /// Runs until the queue closes or either thread fails, then waits for the `index` thread.
    fn run_and_join(
        self,
        queue: mpsc::Receiver<Command>,
        index: Option<JoinHandle<()>>,
    ) -> Result<(), Failure> {
        let backlog = self.backlog.clone();
        let result = self.run(queue);
        backlog.shut_down();

        if let Some(index) = index
            && index.join().is_err()
        {
            tracing::error!(
                event = "index_failed",
                "index thread panicked; the index will catch up at the next start"
            );
        }
        result?;
        backlog.failure().map_or(Ok(()), Err)
    }

    fn run(mut self, mut queue: mpsc::Receiver<Command>) -> Result<(), Failure> {
        while let Some(first) = queue.blocking_recv() {
            let result = match self.backlog.failure() {
                Some(failure) => ControlFlow::Break(failure),
                None => self.process_queue(first, &mut queue),
            };
            if let ControlFlow::Break(failure) = result {
                tracing::error!(%failure, "storage thread failed");
                return Err(failure);
            }
        }
        if let Some(received) = &self.received_parts {
            received.save(&self.home);
        }
        Ok(())
    }

    /// Runs `first` and the commands queued behind it, batching their writes.
    fn process_queue(&mut self, first: Command, queue: &mut mpsc::Receiver<Command>) -> Step {
        let mut batch = Batch::default();
        self.dispatch(first, &mut batch)?;
        while !batch.is_full()
            && let Ok(command) = queue.try_recv()
        {
            self.dispatch(command, &mut batch)?;
        }
        self.commit_batch(batch)
    }

    /// Handles one command. A write is added to `batch`, while any other command causes `batch` to
    /// be committed first.
    fn dispatch(&mut self, command: Command, batch: &mut Batch) -> Step {
        match command {
            Command::Group(commands) => {
                for command in commands {
                    self.dispatch(command, batch)?;
                }
            }
            Command::PutUnverified { delta, reply } => self.put_unverified(*delta, reply, batch)?,
            Command::Put(put) => self.put_verified(put, batch)?,
            Command::PutIdentity(put) if self.disk_space.can_write() => batch.push_identity(put),
            Command::PutIdentity(put) => {
                drop(put.reply.send(Err(Failure::from(ErrorCode::DiskFull))))
            }
            Command::Run(job) => {
                self.commit_batch(std::mem::take(batch))?;
                job(self)?;
            }
        }
        ControlFlow::Continue(())
    }

    /// Merges a version of our own catalog, or verifies another publisher's and adds it to `batch`.
    fn put_unverified(
        &mut self,
        delta: Delta,
        reply: oneshot::Sender<StoreOutcome>,
        batch: &mut Batch,
    ) -> Step {
        if delta.head.publisher == self.own() {
            self.commit_batch(std::mem::take(batch))?;
            return match self.repair(delta) {
                Ok(outcome) => respond(reply, outcome),
                Err(failure) => ControlFlow::Break(failure),
            };
        }

        let charter = Arc::clone(&self.membership().charter);
        match verify(self.store.reader(), &charter, delta).map(Box::new) {
            Ok(checked) => self.put_verified(Put { checked, reply }, batch),
            Err(outcome) => respond(reply, *outcome),
        }
    }

    /// Adds a catalog to `batch`, unless it is refused or disk space is short.
    fn put_verified(&mut self, put: Put, batch: &mut Batch) -> Step {
        let update = &put.checked.update;
        let has_space = if self.membership().is_member_or_own(&update.head().publisher) {
            self.disk_space.fits_members(update.entry_bytes())
        } else {
            self.disk_space.level() == SpaceLevel::Plenty
        };
        if !has_space || self.refuses(update) {
            return respond(put.reply, StoreOutcome::Failed);
        }

        if !batch.can_accept(&put) {
            self.commit_batch(std::mem::take(batch))?;
        }
        batch.push(put);
        ControlFlow::Continue(())
    }

    /// Commits a batch in one transaction, then sends the replies.
    fn commit_batch(&mut self, batch: Batch) -> Step {
        if batch.is_empty() {
            return ControlFlow::Continue(());
        }

        let stored = match Failpoint::Replication.during(|| batch.commit(&mut self.store)) {
            Ok(stored) => stored,
            Err((error, batch)) => {
                let failure = store::storage_failure(&error);
                batch.fail(&failure);
                return ControlFlow::Break(failure);
            }
        };

        let catalogs = stored.catalogs().map(|checked| &checked.update);
        let mut applied = self.apply_stored(stored.identities(), catalogs);
        if stored.has_loser() {
            applied = applied.and_then(|()| self.expire_losers());
        }
        stored.send_replies();
        applied.map_or_else(ControlFlow::Break, ControlFlow::Continue)
    }

    /// Deletes a publisher's identity unless it is still in use.
    pub(super) fn forget_identity(&mut self, publisher: &PublisherId) -> Result<(), Failure> {
        let is_bare = |known: &KnownPublisher| known.head.is_none() && *publisher != self.own();
        let is_removable = self.derived().publisher(publisher).is_some_and(is_bare)
            && !self.admission.is_referenced(publisher);
        if !is_removable {
            return Ok(());
        }

        let is_removed = self
            .store
            .remove_identity(publisher)
            .map_err(|error| store::storage_failure(&error))?;
        if is_removed {
            self.snapshot.send_modify(|now| {
                drop(Arc::make_mut(&mut now.derived).publishers.remove(publisher))
            });
            self.admission.forget(publisher);
        }
        Ok(())
    }

    /// Recomputes the membership and makes the result visible to all readers.
    pub(crate) fn readmit(&mut self) -> Result<Arc<MembershipView>, Failure> {
        let before = self.membership();
        let after = Arc::new(self.admission.view(before.own));
        let has_changed = before.admission != after.admission;

        let mut next = self.snapshot.borrow().clone();
        next.membership = Arc::clone(&after);
        if next.derived.has_outdated_disputes(&after.admission) {
            Arc::make_mut(&mut next.derived).mark_disputes(&after.admission);
        }
        if has_changed {
            Arc::make_mut(&mut next.derived).redirect(&after);
        }
        self.replace_snapshot(next)?;

        if has_changed {
            admission::log_changes(&before.admission, &after.admission);
        }
        let affects_index = !before.admission.has_same_outcome(&after.admission)
            || before.charter.digest() != after.charter.digest();
        if affects_index {
            self.backlog.record(1);
        }

        if self.apply_blocks()? {
            return self.readmit();
        }
        self.update_former_members()?;
        Ok(after)
    }
}
