//! Handle for sending commands to the storage thread.

use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::Resolution;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Conflict, Delta, Head, Leaf, Position};
use kreisnetz_entries::EntryKey;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::HeadInspection;
use tokio::sync::{Semaphore, mpsc, oneshot, watch};

use super::command::{Command, Put, PutIdentity};
use super::state::{Step, Storage, respond, respond_or_stop};
use super::verify::verify;
use super::{ImportOutcome, ImportPart, PublishCommand, PublishedHead};
use crate::Snapshot;
use crate::derived::{LocalRelease, LocalReleases, MembershipView};
use kreisnetz_home::charter_file::Update;
use kreisnetz_home::store::storage_failure;

/// Capacity of the command queue. Senders wait when it is full.
const COMMANDS_MAX: usize = 256;

/// Maximum number of catalogs that are verified concurrently.
const VERIFYING_MAX: usize = 2;

/// The storage thread has exited.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("the storage thread has stopped")]
pub struct StorageStopped;

impl From<StorageStopped> for Failure {
    fn from(_: StorageStopped) -> Self {
        Self::new(
            ErrorCode::NodeStarting,
            msg!("error-node_starting-stopping"),
        )
    }
}

/// Identities and small catalogs to write in one transaction.
#[derive(Default)]
pub struct WriteGroup(Vec<Command>);

impl WriteGroup {
    /// Adds an identity to the write group. The returned channel reports whether the identity was
    /// new.
    pub fn identity(
        &mut self,
        identity: Arc<Identity>,
    ) -> oneshot::Receiver<Result<bool, Failure>> {
        let (reply, response) = oneshot::channel();
        self.0
            .push(Command::PutIdentity(PutIdentity { identity, reply }));
        response
    }

    /// Adds an unverified catalog.
    pub fn catalog(&mut self, delta: Box<Delta>, reply: oneshot::Sender<StoreOutcome>) {
        self.0.push(Command::PutUnverified { delta, reply });
    }
}

/// Sends commands to the storage thread. The thread exits cleanly once the last handle is dropped.
///
/// Every write fails if the disk is full or failing, or if the thread has exited.
#[derive(Clone, Debug)]
pub struct StorageHandle {
    commands: mpsc::Sender<Command>,
    verifying: Arc<Semaphore>,
    snapshots: watch::Receiver<Snapshot>,
    own: PublisherId,
}

impl StorageHandle {
    pub(crate) fn new(snapshots: watch::Receiver<Snapshot>) -> (Self, mpsc::Receiver<Command>) {
        let own = snapshots.borrow().own_id();
        let (commands, queue) = mpsc::channel(COMMANDS_MAX);
        (
            Self {
                commands,
                verifying: Arc::new(Semaphore::new(VERIFYING_MAX)),
                snapshots,
                own,
            },
            queue,
        )
    }

    /// Verifies a downloaded catalog and stores it durably. If it is our own catalog, merges it
    /// with the local version instead.
    pub async fn put(&self, delta: Box<Delta>) -> Result<StoreOutcome, StorageStopped> {
        if delta.head.publisher == self.own {
            return self
                .call(|reply| Command::PutUnverified { delta, reply })
                .await;
        }
        let verified = {
            let _permit = self.verifying.acquire().await.map_err(|_| StorageStopped)?;
            let db = self.snapshots.borrow().db.clone();
            let charter = Arc::clone(&self.snapshots.borrow().membership.charter);
            spawn_blocking(move || verify(&db, &charter, *delta).map(Box::new)).await
        };
        match verified {
            Ok(Ok(checked)) => {
                self.call(|reply| Command::Put(Put { checked, reply }))
                    .await
            }
            Ok(Err(outcome)) => Ok(*outcome),
            Err(error) => {
                tracing::error!(%error, "verifying a catalog failed");
                Ok(StoreOutcome::Failed)
            }
        }
    }

    /// Stores an identity durably. Returns whether it was new.
    ///
    /// # Errors
    ///
    /// The outer error means that the thread has exited, the inner one that the disk is full or
    /// failing.
    pub async fn put_identity(
        &self,
        identity: Arc<Identity>,
    ) -> Result<Result<bool, Failure>, StorageStopped> {
        self.call(|reply| Command::PutIdentity(PutIdentity { identity, reply }))
            .await
    }

    /// Queues a group of writes. They become durable before the writes of any later command.
    pub async fn send(&self, WriteGroup(commands): WriteGroup) -> Result<(), StorageStopped> {
        if commands.is_empty() {
            return Ok(());
        }
        self.commands
            .send(Command::Group(commands))
            .await
            .map_err(|_| StorageStopped)
    }

    /// Stores a conflict between two versions of a catalog. Does nothing if a stored conflict takes
    /// precedence.
    pub async fn put_conflict(&self, conflict: Box<Conflict>) -> Result<(), Failure> {
        self.write(|storage| storage.put_conflict(*conflict)).await
    }

    /// Stores those of the encoded `entries` whose block has ended, and ignores the others.
    pub async fn restore_entries(&self, entries: Vec<Vec<u8>>) -> Result<(), Failure> {
        self.write(|storage| storage.restore_entries(entries)).await
    }

    /// Compares a head with the stored history. Raises an alarm if another machine signed
    /// it in our name.
    pub async fn examine(&self, head: Box<Verified<Head>>) -> Result<HeadInspection, Failure> {
        self.write(move |storage| storage.examine(&head)).await
    }

    /// Clears the alarm about another machine signing our catalog.
    ///
    /// Returns `false` and does nothing if `count` is not the current number of incidents.
    pub async fn acknowledge(&self, count: u64) -> Result<bool, Failure> {
        self.write(move |storage| storage.acknowledge(count)).await
    }

    /// Stores a charter update durably and recomputes the membership. Returns whether anything
    /// changed.
    pub async fn update_charter(&self, update: Update) -> Result<bool, Failure> {
        self.run_with_reply(|storage, reply| storage.update_charter(update, reply))
            .await?
    }

    /// Deletes entries that were overwritten in a merge. The caller must save them as drafts first.
    pub async fn forget_lost(&self, leaves: Vec<Leaf>) -> Result<(), Failure> {
        self.write(move |storage| storage.forget_lost(&leaves))
            .await
    }

    /// Signs a new version of our catalog and stores it durably.
    ///
    /// # Errors
    ///
    /// Returns `expectation_failed` if the current head is not the expected one, or `moved`,
    /// `seq_exhausted`, `too_large` or `disk_full`. Nothing was published unless the error states
    /// otherwise.
    pub async fn publish(&self, request: PublishCommand) -> Result<PublishedHead, Failure> {
        self.run_with_reply(|storage, reply| storage.publish(request, reply))
            .await?
    }

    /// Durably stores identities and catalogs from a bundle. Returns one outcome per part.
    pub async fn import(&self, parts: Vec<ImportPart>) -> Result<Vec<ImportOutcome>, Failure> {
        self.run_with_reply(|storage, reply| {
            let bytes = parts.iter().map(ImportPart::entry_bytes).sum();
            if !storage.disk_space.fits_members(bytes) {
                let failure = failure!("error-disk_full-others");
                return respond(reply, Err(failure));
            }
            respond_or_stop(storage.import(parts), reply)
        })
        .await?
    }

    /// Waits until everything stored so far is searchable.
    pub async fn wait_indexed(&self) -> Result<(), StorageStopped> {
        self.run_with_reply(|storage, reply| {
            let notify = move || drop(respond(reply, ()));
            storage.backlog.when_indexed(Box::new(notify));
            Step::Continue(())
        })
        .await
    }

    /// Deletes a publisher's identity unless it is still in use. It is in use if it has a catalog,
    /// or if a vouch, the charter or the policy refers to it.
    pub async fn forget_identity(&self, publisher: PublisherId) -> Result<(), Failure> {
        self.write(move |storage| storage.forget_identity(&publisher))
            .await
    }

    /// Returns the epoch and sequence number of our next head.
    ///
    /// # Errors
    ///
    /// Returns `moved` or `seq_exhausted` if no further head can be signed.
    pub async fn next_position(&self) -> Result<Position, Failure> {
        self.run_with_reply(|storage, reply| respond(reply, storage.next_position()))
            .await?
    }

    /// Whether the command queue is full.
    pub fn is_full(&self) -> bool {
        self.commands.capacity() == 0
    }

    /// Whether the thread responds within `limit`. Detects a hung disk.
    pub async fn responds_within(&self, limit: Duration) -> bool {
        tokio::time::timeout(limit, self.run_daily_tasks())
            .await
            .is_ok()
    }

    /// Waits until the storage thread exits. As long as a handle exists, the thread only exits on a
    /// disk failure.
    pub async fn stopped(&self) {
        self.commands.closed().await;
    }

    /// Stores opaque bytes under `name`, replacing any previous value.
    pub async fn put_record(&self, name: &str, bytes: Vec<u8>) -> Result<(), Failure> {
        let name = name.to_owned();
        self.write(move |storage| {
            let stored = storage.store.put_peer_state(&name, &bytes);
            stored.map_err(|error| storage_failure(&error))
        })
        .await
    }

    /// See [`LocalReleases::add`].
    pub async fn add_local_release(
        &self,
        entry_key: EntryKey,
        local_release: LocalRelease,
    ) -> Result<(), Failure> {
        self.change_local_releases(move |local_releases, _| {
            local_releases.add(&entry_key, &local_release);
            Ok(())
        })
        .await
    }

    /// See [`LocalReleases::adopt`].
    pub async fn adopt_local_release(
        &self,
        entry_key: EntryKey,
        local_release: LocalRelease,
    ) -> Result<(), Failure> {
        self.change_local_releases(move |local_releases, _| {
            local_releases.adopt(&entry_key, &local_release);
            Ok(())
        })
        .await
    }

    /// See [`LocalReleases::resolve`].
    pub async fn resolve(
        &self,
        selected: Vec<(EntryKey, LocalRelease)>,
        resolution: Resolution,
    ) -> Result<(), Failure> {
        self.change_local_releases(move |local_releases, snapshot| {
            local_releases.resolve(&selected, resolution, snapshot)
        })
        .await
    }

    /// Changes the record of a folder. `manifest` is that of a release which it gets.
    pub async fn change_folder(
        &self,
        manifest: Option<Vec<u8>>,
        change: impl FnOnce(&mut LocalReleases) + Send + 'static,
    ) -> Result<(), Failure> {
        self.write(move |storage| {
            if let Some(manifest) = manifest {
                storage.keep_manifest(&manifest)?;
            }
            storage.change_local_releases(|local_releases, _| {
                change(local_releases);
                Ok(())
            })
        })
        .await
    }

    async fn change_local_releases(
        &self,
        change: impl FnOnce(&mut LocalReleases, &Snapshot) -> Result<(), Failure> + Send + 'static,
    ) -> Result<(), Failure> {
        self.write(|storage| storage.change_local_releases(change))
            .await
    }

    /// Runs the daily tasks, such as recounting adopters, if the date has changed.
    pub async fn run_daily_tasks(&self) -> Result<(), Failure> {
        self.run(Storage::run_daily_tasks).await
    }

    /// Recomputes membership under `policy` and publishes the result to all readers.
    pub async fn admit(&self, policy: Policy) -> Result<Arc<MembershipView>, Failure> {
        self.write(|storage| {
            storage.admission.set_policy(policy);
            storage.readmit()
        })
        .await
    }

    /// Recomputes the membership under the current policy.
    pub async fn readmit(&self) -> Result<Arc<MembershipView>, Failure> {
        self.write(Storage::readmit).await
    }

    /// Performs the deletions that are due. Returns the publishers whose catalogs were deleted
    /// since the last call.
    ///
    /// Set `is_settled` once membership is stable. Until then, the catalogs of former members are
    /// kept.
    pub async fn sweep(&self, is_settled: bool) -> Result<Vec<PublisherId>, Failure> {
        self.run(move |storage| storage.sweep(is_settled)).await
    }

    /// Purges erased entries from the store file at once, if it has any. Returns `false` if the file
    /// could not be copied.
    pub async fn purge(&self) -> Result<bool, Failure> {
        self.run(Storage::rewrite_now).await
    }

    pub(crate) fn downgrade(&self) -> mpsc::WeakSender<Command> {
        self.commands.downgrade()
    }

    /// Like [`Self::run`], but refuses with `disk_full` if there is no space for a small write.
    /// Running out of space during a write would stop the thread.
    async fn write<T: Send + 'static>(
        &self,
        job: impl FnOnce(&mut Storage) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        self.run_with_reply(|storage, reply| {
            if !storage.disk_space.can_write() {
                return respond(reply, Err(ErrorCode::DiskFull.into()));
            }
            respond_or_stop(job(storage), reply)
        })
        .await?
    }

    /// Runs `job` on the storage thread. An error from `job` also stops the thread.
    async fn run<T: Send + 'static>(
        &self,
        job: impl FnOnce(&mut Storage) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        self.run_with_reply(|storage, reply| respond_or_stop(job(storage), reply))
            .await?
    }

    /// Runs `job` on the storage thread, after the writes queued before it are durable.
    async fn run_with_reply<T: Send + 'static>(
        &self,
        job: impl FnOnce(&mut Storage, oneshot::Sender<T>) -> Step + Send + 'static,
    ) -> Result<T, StorageStopped> {
        self.call(|reply| Command::Run(Box::new(|storage| job(storage, reply))))
            .await
    }

    async fn call<T>(
        &self,
        command: impl FnOnce(oneshot::Sender<T>) -> Command,
    ) -> Result<T, StorageStopped> {
        let (reply, response) = oneshot::channel();
        self.commands
            .send(command(reply))
            .await
            .map_err(|_| StorageStopped)?;
        response.await.map_err(|_| StorageStopped)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_identity::NetworkId;
    use kreisnetz_store::Store;

    use super::*;

    fn snapshots(store: &Store) -> watch::Receiver<Snapshot> {
        let db = store.reader().clone();
        let charter = Arc::new(kreisnetz_catalog::Chain::unfounded(db.network(), "test"));
        let own = PublisherId::from_bytes([1; 32]);
        watch::channel(Snapshot::new(
            db,
            Default::default(),
            own,
            charter,
            Policy::default(),
        ))
        .1
    }

    #[tokio::test]
    async fn requests_fail_after_thread_exit() {
        let folder = tempfile::tempdir().unwrap();
        let network = NetworkId::derive("ended", &[1; 16]);
        let store = Store::create(&folder.path().join("store.redb"), network).unwrap();
        let (handle, queue) = StorageHandle::new(snapshots(&store));
        drop(queue);
        handle.stopped().await;
        assert!(
            handle
                .next_position()
                .await
                .is_err_and(|failure| failure.code() == ErrorCode::NodeStarting)
        );
    }

    #[tokio::test]
    async fn detects_hung_thread() {
        let folder = tempfile::tempdir().unwrap();
        let network = NetworkId::derive("hangs", &[1; 16]);
        let store = Store::create(&folder.path().join("store.redb"), network).unwrap();
        let (handle, mut queue) = StorageHandle::new(snapshots(&store));
        assert!(!handle.responds_within(Duration::from_millis(10)).await);
        // A dropped command ends the wait just as a reply does.
        let worker = std::thread::spawn(move || while queue.blocking_recv().is_some() {});
        assert!(handle.responds_within(Duration::from_secs(60)).await);
        drop(handle);
        worker.join().unwrap();
    }
}
