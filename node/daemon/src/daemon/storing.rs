//! Connects the protocol engine to storage: runs the engine's store jobs in order, and serves
//! catalogs to peers.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Chain, Conflict, Delta, Head, Since};
use kreisnetz_entries::Slug;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::{Identity, PublisherId, Verified};
use kreisnetz_net::exchange::FrameSink;
use kreisnetz_net::frames::FrameError;
use kreisnetz_net::storing::{Examined, StoreJob, StoreSource};
use kreisnetz_protocol::limits::{BATCH_CATALOG_BYTES_MAX, BATCH_CATALOG_LEAVES_MAX};
use kreisnetz_protocol::{DeltaFrames, ResponseFrames, SmallDelta, StoreOutcome, StoreRead};
use kreisnetz_store::{DeltaStream as StoredDelta, ReadError};
use tokio::sync::{mpsc, oneshot};
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep_until};

use kreisnetz_home::charter_file::Update;
use kreisnetz_replica::storage::{StorageHandle, StorageStopped, StoreView, WriteGroup};

/// Maximum number of response frames read ahead from the store.
const FRAMES_AHEAD: usize = 1;

/// Maximum number of store jobs in flight. The engine limits their total size.
const JOBS_IN_FLIGHT_MAX: usize = 64;

/// Delay before retrying to store an identity when the disk is full.
const IDENTITY_RETRY_DELAY: Duration = Duration::from_secs(5);

/// Forwards jobs from the network to the storage thread until the channel closes.
///
/// A job that stores an identity always reaches the storage thread before any later job.
pub async fn run(mut jobs: mpsc::Receiver<StoreJob>, storage: StorageHandle) {
    let mut tasks = JoinSet::new();
    // The network requests each identity only once. If the disk is too full to store an identity,
    // keep it here for a retry.
    let mut deferred: BTreeMap<PublisherId, Arc<Identity>> = BTreeMap::new();
    let mut retry_at = Instant::now();

    loop {
        let job = tokio::select! {
            biased;
            Some(result) = tasks.join_next() => {
                if let Some(identity) = identity_to_retry(result) {
                    retry_at = Instant::now() + IDENTITY_RETRY_DELAY;
                    deferred.insert(identity.publisher(), identity);
                }
                continue;
            }
            () = sleep_until(retry_at), if !deferred.is_empty() => {
                let Some((_, identity)) = deferred.pop_first() else { continue };
                StoreJob::Identity { identity }
            }
            job = jobs.recv(), if tasks.len() < JOBS_IN_FLIGHT_MAX => match job {
                Some(job) => job,
                None => break,
            },
        };

        let batch = with_queued(job, &mut jobs);
        for publisher in batch.iter().filter_map(identity_changed_by) {
            deferred.remove(&publisher);
        }

        if let Err(StorageStopped) = submit(batch, &storage, &mut tasks).await {
            break;
        }
    }

    while let Some(result) = tasks.join_next().await {
        identity_to_retry(result);
    }
}

/// Returns `first`, followed by the jobs that are already waiting.
fn with_queued(first: StoreJob, jobs: &mut mpsc::Receiver<StoreJob>) -> Vec<StoreJob> {
    let mut batch = vec![first];
    batch.extend((0..jobs.len()).map_while(|_| jobs.try_recv().ok()));
    batch
}

/// Returns the publisher whose identity `job` stores or deletes. Such a job supersedes a retry.
fn identity_changed_by(job: &StoreJob) -> Option<PublisherId> {
    match job {
        StoreJob::Identity { identity } => Some(identity.publisher()),
        StoreJob::ForgetIdentity { publisher } => Some(*publisher),
        _ => None,
    }
}

/// Submits jobs in order. Consecutive identities and small catalogs share a transaction.
async fn submit(
    jobs: Vec<StoreJob>,
    storage: &StorageHandle,
    tasks: &mut JoinSet<Option<Arc<Identity>>>,
) -> Result<(), StorageStopped> {
    let mut writes = WriteGroup::default();
    for job in jobs {
        let is_small = is_small_write(&job);
        if !is_small {
            storage.send(std::mem::take(&mut writes)).await?;
        }

        match job {
            StoreJob::Identity { identity } => {
                tasks.spawn(store_identity(
                    Arc::clone(&identity),
                    writes.identity(identity),
                ));
            }
            StoreJob::ForgetIdentity { publisher } => {
                if let Err(failure) = storage.forget_identity(publisher).await {
                    tracing::warn!(event = "identity_kept", %publisher, %failure, "an unused identity was not deleted");
                }
            }
            StoreJob::Catalog { delta, reply } if is_small => writes.catalog(delta, reply),
            StoreJob::Catalog { delta, reply } => {
                tasks.spawn(store_catalog(storage.clone(), delta, reply));
            }
            StoreJob::Charter { chain } => {
                tasks.spawn(store_charter(storage.clone(), chain));
            }
            StoreJob::Entries { entries } => {
                tasks.spawn(store_entries(storage.clone(), entries));
            }
            StoreJob::Conflict { conflict } => {
                tasks.spawn(store_conflict(storage.clone(), conflict));
            }
            StoreJob::Examine { head, reply } => {
                tasks.spawn(examine(storage.clone(), head, reply));
            }
        }
    }

    storage.send(writes).await
}

fn is_small_write(job: &StoreJob) -> bool {
    match job {
        StoreJob::Identity { .. } => true,
        StoreJob::Catalog { delta, .. } => {
            delta.head.count.max(delta.leaves.len() as u64) <= BATCH_CATALOG_LEAVES_MAX
                && delta.entry_bytes() <= BATCH_CATALOG_BYTES_MAX as u64
        }
        _ => false,
    }
}

/// Waits until `identity` is stored. If the disk was full, returns the identity so that the caller
/// can retry.
async fn store_identity(
    identity: Arc<Identity>,
    response: oneshot::Receiver<Result<bool, Failure>>,
) -> Option<Arc<Identity>> {
    let Ok(Err(failure)) = response.await else {
        return None;
    };
    tracing::warn!(event = "identity_refused", publisher = %identity.publisher(), %failure, "an identity was not stored");
    (failure.code() == ErrorCode::DiskFull).then_some(identity)
}

async fn store_catalog(
    storage: StorageHandle,
    delta: Box<Delta>,
    reply: oneshot::Sender<StoreOutcome>,
) -> Option<Arc<Identity>> {
    let outcome = storage.put(delta).await.unwrap_or(StoreOutcome::Failed);
    // The network may have abandoned the pull. The catalog stays stored regardless.
    let _ = reply.send(outcome);
    None
}

async fn store_entries(storage: StorageHandle, entries: Vec<Vec<u8>>) -> Option<Arc<Identity>> {
    if let Err(failure) = storage.restore_entries(entries).await {
        tracing::warn!(event = "entries_not_stored", %failure, "unblocked entries were not stored, and will be fetched again");
    }
    None
}

async fn store_conflict(storage: StorageHandle, conflict: Box<Conflict>) -> Option<Arc<Identity>> {
    if let Err(failure) = storage.put_conflict(conflict).await {
        tracing::warn!(event = "conflict_not_stored", %failure, "a conflict was not stored");
    }
    None
}

async fn store_charter(storage: StorageHandle, chain: Arc<Chain>) -> Option<Arc<Identity>> {
    if let Err(failure) = storage.update_charter(Update::Extend(chain)).await {
        tracing::warn!(event = "charter_not_stored", %failure, "a new charter was not stored, so the previous one stays in force");
    }
    None
}

async fn examine(
    storage: StorageHandle,
    head: Box<Verified<Head>>,
    reply: oneshot::Sender<Examined>,
) -> Option<Arc<Identity>> {
    match storage.examine(head).await {
        Ok(found) => drop(reply.send(Examined {
            conflict: found.conflict.map(Box::new),
            is_unmerged: found.is_unmerged,
        })),
        Err(failure) => {
            tracing::warn!(event = "head_not_examined", %failure, "failed to check a head against the stored history")
        }
    }
    None
}

fn identity_to_retry(result: Result<Option<Arc<Identity>>, JoinError>) -> Option<Arc<Identity>> {
    result.unwrap_or_else(|error| {
        tracing::error!(%error, "storing failed");
        None
    })
}

/// Serves catalogs from the store. Each read runs on a blocking thread.
#[derive(Clone, Debug)]
pub struct CatalogServer {
    store_view: StoreView,
}

impl CatalogServer {
    pub const fn new(store_view: StoreView) -> Self {
        Self { store_view }
    }

    /// Returns the cached identity, which was verified on receipt.
    fn identity(&self, publisher: &PublisherId) -> Option<Arc<Identity>> {
        self.store_view
            .snapshot()
            .derived
            .publisher(publisher)
            .map(|known| Arc::clone(&known.identity))
    }

    fn delta(&self, identity: &Identity, since: Since) -> Result<Option<StoredDelta>, ReadError> {
        let derived = self.store_view.snapshot().derived;
        let known_head = derived.head(&identity.publisher());
        self.store_view
            .db
            .delta_with_identity(identity, known_head, since)
    }

    fn read(&self, request: StoreRead, frames: &mpsc::Sender<Vec<u8>>) {
        let db = &self.store_view.db;
        match request {
            StoreRead::Batch(requests) => send_all(
                frames,
                ResponseFrames::batch(requests, |publisher, since| {
                    self.read_small(publisher, since)
                }),
            ),
            StoreRead::Delta { publisher, since } => {
                let read = |identity: &Identity| self.delta(identity, since);
                self.send_catalog(&publisher, since, read, frames);
            }
            StoreRead::Entries(wanted) => {
                let entries = wanted
                    .iter()
                    .filter_map(|(publisher, slug)| self.read_entry(publisher, slug));
                send_all(frames, ResponseFrames::entries(entries));
            }
            StoreRead::Loser { publisher, head } => {
                let read = |identity: &Identity| db.loser(identity, &head);
                self.send_catalog(&publisher, Since::Start, read, frames);
            }
        }
    }

    /// Reads the current version of an entry. Returns `None` if it is withdrawn, blocked or unreadable.
    fn read_entry(&self, publisher: &PublisherId, slug: &Slug) -> Option<Vec<u8>> {
        let db = &self.store_view.db;
        let (digest, _) = db.leaf(publisher, slug).ok()??.entry()?;
        db.entry(&digest).ok()?
    }

    /// Reads a catalog's changes since `since` for a batch response. Returns `None` if they are
    /// unreadable, are too large or contain a blocked entry.
    fn read_small(&self, publisher: &PublisherId, since: Since) -> Option<SmallDelta> {
        let identity = self.identity(publisher)?;
        let mut delta = self.delta(&identity, since).ok()??;
        if !delta.is_complete() {
            return None;
        }
        let head = delta.head().clone();
        let leaves = delta.leaves().to_vec();
        SmallDelta::collect(&head, since, &leaves, BATCH_CATALOG_BYTES_MAX, |_| {
            delta.next()?.ok()
        })
    }

    /// Streams a catalog frame by frame, until done or the receiver is dropped.
    fn send_catalog(
        &self,
        publisher: &PublisherId,
        since: Since,
        read: impl FnOnce(&Identity) -> Result<Option<StoredDelta>, ReadError>,
        frames: &mpsc::Sender<Vec<u8>>,
    ) {
        let Some(identity) = self.identity(publisher) else {
            return send_all(frames, ResponseFrames::absent());
        };
        let delta = match read(&identity) {
            Ok(Some(delta)) => delta,
            Ok(None) => return send_all(frames, ResponseFrames::absent()),
            Err(error) => {
                tracing::error!(event = "integrity_failed", %publisher, %error, "a catalog could not be read for a peer");
                return send_all(frames, ResponseFrames::absent());
            }
        };

        send_all(
            frames,
            DeltaFrames::opening(delta.head().bytes(), since, delta.leaves()),
        );
        let mut body = DeltaFrames::entries();
        for entry in delta {
            let Ok(entry) = entry else {
                // Omit the final frame, so that the peer sees a truncated response and tries
                // another source.
                tracing::error!(event = "integrity_failed", %publisher, "an entry could not be read for a peer");
                return;
            };
            if let Some(frame) = body.push(entry)
                && frames.blocking_send(frame).is_err()
            {
                return;
            }
        }
        send_all(frames, body.finish());
    }
}

fn send_all(frames: &mpsc::Sender<Vec<u8>>, all: Vec<Vec<u8>>) {
    for frame in all {
        if frames.blocking_send(frame).is_err() {
            return;
        }
    }
}

impl StoreSource for CatalogServer {
    fn serve(
        &self,
        request: StoreRead,
        mut sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>> {
        let source = self.clone();
        async move {
            let (sender, mut frames) = mpsc::channel(FRAMES_AHEAD);
            let request = spawn_blocking(move || source.read(request, &sender));
            while let Some(frame) = frames.recv().await {
                sink.send(frame).await?;
            }
            if let Err(error) = request.await {
                tracing::error!(%error, "reading for a peer failed");
            }
            sink.finish().await
        }
        .boxed()
    }
}
