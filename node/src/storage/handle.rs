//! The handle through which the rest of the node talks to the storage thread.

use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Conflict, Delta, Head, Leaf, Position};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{Examined, Reader};
use tokio::sync::{Semaphore, mpsc, oneshot};

use super::command::{Command, Other, Put, PutIdentity};
use super::verify::verify;
use super::{Import, Imported, PublishOrder, Signed, WitnessTaken};
use crate::derived::MembershipView;
use crate::home::charter_file::Update;

/// Commands waiting for the storage thread at most; a full queue slows the sender down.
pub const COMMANDS_MAX: usize = 256;

/// Catalogs that are verified at the same time at most: as many as it takes to keep the storage
/// thread busy.
const VERIFYING_MAX: usize = 2;

/// The storage thread has ended and takes no more commands.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("the storage thread has ended")]
pub struct StorageStopped;

impl From<StorageStopped> for Failure {
    fn from(_: StorageStopped) -> Self {
        Self::new(ErrorCode::NodeStarting).detail("stopping")
    }
}

/// Identities and small catalogs that are to share a transaction.
#[derive(Debug, Default)]
pub(crate) struct Writes(Vec<Command>);

impl Writes {
    /// Adds an identity, and returns whether it was new.
    pub(crate) fn identity(
        &mut self,
        identity: Arc<Identity>,
    ) -> oneshot::Receiver<Result<bool, Failure>> {
        let (reply, answer) = oneshot::channel();
        self.0
            .push(Command::PutIdentity(PutIdentity { identity, reply }));
        answer
    }

    /// Adds a catalog that is not verified yet.
    pub(crate) fn catalog(&mut self, delta: Box<Delta>, reply: oneshot::Sender<StoreOutcome>) {
        self.0.push(Command::PutUnverified { delta, reply });
    }
}

/// Sends commands to the storage thread. The thread ends in order after the last handle is dropped.
#[derive(Clone, Debug)]
pub struct StorageHandle {
    commands: mpsc::Sender<Command>,
    reader: Reader,
    verifying: Arc<Semaphore>,
    own: PublisherId,
}

impl StorageHandle {
    pub(crate) fn new(reader: Reader, own: PublisherId) -> (Self, mpsc::Receiver<Command>) {
        let (commands, queue) = mpsc::channel(COMMANDS_MAX);
        (
            Self {
                commands,
                reader,
                verifying: Arc::new(Semaphore::new(VERIFYING_MAX)),
                own,
            },
            queue,
        )
    }

    /// Verifies a pulled catalog against the stored one and stores it durably. An own catalog is
    /// merged with the stored one.
    ///
    /// # Errors
    ///
    /// [`StorageStopped`].
    pub async fn put(&self, delta: Box<Delta>) -> Result<StoreOutcome, StorageStopped> {
        if delta.head.publisher == self.own {
            return self
                .ask_for(|reply| Command::PutUnverified { delta, reply })
                .await;
        }
        let verified = {
            let _place = self.verifying.acquire().await.map_err(|_| StorageStopped)?;
            let reader = self.reader.clone();
            tokio::task::spawn_blocking(move || verify(&reader, *delta).map(Box::new)).await
        };
        match verified {
            Ok(Ok(checked)) => {
                self.ask_for(|reply| Command::Put(Put { checked, reply }))
                    .await
            }
            Ok(Err(outcome)) => Ok(*outcome),
            Err(error) => {
                tracing::error!(%error, "verifying a catalog failed");
                Ok(StoreOutcome::Failed)
            }
        }
    }

    /// Stores an identity durably, before any of its catalogs. Returns whether it was new.
    ///
    /// # Errors
    ///
    /// [`StorageStopped`]; inside, a full or failing disk.
    pub async fn put_identity(
        &self,
        identity: Arc<Identity>,
    ) -> Result<Result<bool, Failure>, StorageStopped> {
        self.ask_for(|reply| Command::PutIdentity(PutIdentity { identity, reply }))
            .await
    }

    /// Hands writes over to be made durable before whatever is handed over from now on.
    pub(crate) async fn send(&self, Writes(commands): Writes) -> Result<(), StorageStopped> {
        if commands.is_empty() {
            return Ok(());
        }
        self.commands
            .send(Command::Together(commands))
            .await
            .map_err(|_| StorageStopped)
    }

    /// Stores a pair of conflicting heads, unless the stored pair takes precedence.
    ///
    /// # Errors
    ///
    /// A full or failing disk, or a thread that has ended.
    pub async fn put_conflict(&self, conflict: Box<Conflict>) -> Result<(), Failure> {
        self.ask(|reply| Other::PutConflict { conflict, reply })
            .await?
    }

    /// Compares a head with the stored history of its publisher. An own head that this machine did
    /// not sign raises the alarm.
    ///
    /// # Errors
    ///
    /// A full or failing disk, or a thread that has ended.
    pub async fn examine(&self, head: Box<Verified<Head>>) -> Result<Examined, Failure> {
        self.ask(|reply| Other::Examine { head, reply }).await?
    }

    /// Ends the alarm. Returns `false`, and changes nothing, if `count` is not the current number of
    /// foreign heads.
    ///
    /// # Errors
    ///
    /// A full or failing disk, or a thread that has ended.
    pub async fn acknowledge(&self, count: u64) -> Result<bool, Failure> {
        self.ask(|reply| Other::Acknowledge { count, reply })
            .await?
    }

    /// Changes the charter durably and runs admission. Returns whether anything changed.
    pub(crate) async fn update_charter(&self, update: Update) -> Result<bool, Failure> {
        self.ask(|reply| Other::Charter { update, reply }).await?
    }

    /// Releases entries that lost a merge, once they are saved as drafts.
    ///
    /// # Errors
    ///
    /// A full or failing disk, or a thread that has ended.
    pub async fn forget_lost(&self, leaves: Vec<Leaf>) -> Result<(), Failure> {
        self.ask(|reply| Other::ForgetLost { leaves, reply })
            .await?
    }

    /// Signs a new head of the own catalog and makes it durable. What comes back may be announced.
    ///
    /// # Errors
    ///
    /// `expectation_failed` where the catalog is not at the expected number, `moved`,
    /// `seq_exhausted`, `too_large`, `disk_full`; nothing was published then, unless it says
    /// otherwise.
    pub async fn publish(&self, order: PublishOrder) -> Result<Signed, Failure> {
        self.ask(|reply| Other::Publish {
            order: Box::new(order),
            reply,
        })
        .await?
    }

    /// Makes identities and verified catalogs durable that came in a file; says of each what became
    /// of it.
    ///
    /// # Errors
    ///
    /// A failing disk, or a thread that has ended.
    pub async fn import(&self, parts: Vec<Import>) -> Result<Vec<Imported>, Failure> {
        self.ask(|reply| Other::Import { parts, reply }).await?
    }

    /// Waits until everything that was stored before can be searched.
    ///
    /// # Errors
    ///
    /// [`StorageStopped`].
    pub async fn settled(&self) -> Result<(), StorageStopped> {
        self.ask(|reply| Other::Settle { reply }).await
    }

    /// Keeps the identity of a stranger no longer, unless more than that is held of it or somebody
    /// speaks for it.
    ///
    /// # Errors
    ///
    /// [`StorageStopped`].
    pub async fn forget_identity(&self, publisher: PublisherId) -> Result<(), StorageStopped> {
        self.ask(|reply| Other::ForgetIdentity { publisher, reply })
            .await
    }

    /// Returns the place that the next own head will have, so that references between new entries
    /// can name it.
    ///
    /// # Errors
    ///
    /// `moved` or `seq_exhausted`.
    pub async fn next_position(&self) -> Result<Position, Failure> {
        self.ask(|reply| Other::NextPosition { reply }).await?
    }

    /// Says whether a command would have to wait: then a server answers "busy".
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.commands.capacity() == 0
    }

    /// Says whether the thread answers within this time: a disk that hangs makes it wait for ever.
    pub async fn answers_within(&self, patience: Duration) -> bool {
        tokio::time::timeout(patience, self.count_for_today())
            .await
            .is_ok()
    }

    /// Waits until the thread has ended, which it does before the last handle is gone only when the
    /// disk fails.
    pub async fn ended(&self) {
        self.commands.closed().await;
    }

    /// Keeps opaque bytes under a name, in place of those kept before.
    ///
    /// # Errors
    ///
    /// A failing disk, or a thread that has ended.
    pub async fn remember(&self, name: &str, bytes: Vec<u8>) -> Result<(), Failure> {
        let name = name.to_owned();
        self.ask(|reply| Other::Remember { name, bytes, reply })
            .await?
    }

    /// Verifies the word of another county about a head, as a peer brought it, and keeps it where
    /// it says something new.
    ///
    /// # Errors
    ///
    /// A failing disk, or a thread that has ended.
    pub async fn keep_witness(&self, bytes: Vec<u8>) -> Result<WitnessTaken, Failure> {
        self.ask(|reply| Other::KeepWitness { bytes, reply })
            .await?
    }

    /// Runs the daily work if a new day has begun: counts adopters and expires losing catalogs.
    ///
    /// # Errors
    ///
    /// [`StorageStopped`].
    pub async fn count_for_today(&self) -> Result<(), StorageStopped> {
        self.ask(|reply| Other::CountForToday { reply }).await
    }

    /// Says who belongs to the network today under a local policy; everybody who reads sees it so
    /// from now on.
    ///
    /// # Errors
    ///
    /// A failing disk, or a thread that has ended.
    pub async fn admit(&self, policy: Policy) -> Result<Arc<MembershipView>, Failure> {
        self.ask(|reply| Other::Admit { policy, reply }).await?
    }

    /// Deletes what is due and destroys its bytes on the disk. The catalogs of former members are
    /// deleted only if membership `is_settled`. Returns the catalogs deleted since the last call.
    ///
    /// # Errors
    ///
    /// A failing disk, or a thread that has ended.
    pub async fn sweep(&self, is_settled: bool) -> Result<Vec<PublisherId>, Failure> {
        self.ask(|reply| Other::Sweep { is_settled, reply }).await?
    }

    pub(crate) fn downgrade(&self) -> mpsc::WeakSender<Command> {
        self.commands.downgrade()
    }

    async fn ask<T>(
        &self,
        other: impl FnOnce(oneshot::Sender<T>) -> Other,
    ) -> Result<T, StorageStopped> {
        self.ask_for(|reply| Command::Other(other(reply))).await
    }

    async fn ask_for<T>(
        &self,
        command: impl FnOnce(oneshot::Sender<T>) -> Command,
    ) -> Result<T, StorageStopped> {
        let (reply, answer) = oneshot::channel();
        self.commands
            .send(command(reply))
            .await
            .map_err(|_| StorageStopped)?;
        answer.await.map_err(|_| StorageStopped)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_identity::NetworkId;
    use kreisnetz_store::Store;

    use super::*;

    #[tokio::test]
    async fn whoever_asks_a_thread_that_has_ended_is_told_so() {
        let folder = tempfile::tempdir().unwrap();
        let network = NetworkId::derive("ended", &[1; 16]);
        let store = Store::create(&folder.path().join("store.redb"), network).unwrap();
        let (handle, queue) =
            StorageHandle::new(store.reader().clone(), PublisherId::from_bytes([1; 32]));
        drop(queue);
        handle.ended().await;
        assert!(
            handle
                .next_position()
                .await
                .is_err_and(|failure| failure.slug() == ErrorCode::NodeStarting)
        );
    }

    #[tokio::test]
    async fn a_thread_that_hangs_is_found_out() {
        let folder = tempfile::tempdir().unwrap();
        let network = NetworkId::derive("hangs", &[1; 16]);
        let store = Store::create(&folder.path().join("store.redb"), network).unwrap();
        let (handle, mut queue) =
            StorageHandle::new(store.reader().clone(), PublisherId::from_bytes([1; 32]));
        assert!(!handle.answers_within(Duration::from_millis(10)).await);
        let works = std::thread::spawn(move || {
            while let Some(command) = queue.blocking_recv() {
                if let Command::Other(Other::CountForToday { reply }) = command {
                    let _ = reply.send(());
                }
            }
        });
        assert!(handle.answers_within(Duration::from_secs(60)).await);
        drop(handle);
        works.join().unwrap();
    }
}
