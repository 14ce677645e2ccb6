//! Connects the protocol engine with the storage: performs its jobs in order, and reads catalogs
//! for peers.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Delta, Equivocation, Head, Position, Since, VerifiedWitness};
use kreisnetz_identity::{IdentityLog, PublisherId, Verified};
use kreisnetz_net::exchange::FrameSink;
use kreisnetz_net::frames::FrameError;
use kreisnetz_net::storing::{Source, StoreJob};
use kreisnetz_protocol::limits::{BATCH_CATALOG_BYTES_MAX, BATCH_CATALOG_LEAVES_MAX};
use kreisnetz_protocol::{Answer, DeltaFrames, Reading, SmallDelta, StoreOutcome};
use kreisnetz_store::ReadError;
use tokio::sync::{mpsc, oneshot};
use tokio::task::{JoinError, JoinSet};
use tokio::time::{Instant, sleep_until};

use crate::storage::{StorageHandle, StorageStopped, StoreView, Writes};

/// Frames read ahead of a slow peer at most.
const FRAMES_AHEAD: usize = 1;

/// Catalogs on their way into the store at the same time at most; what they weigh, the engine
/// bounds.
const CATALOGS_AT_ONCE: usize = 64;

/// Time after which an identity is handed over again for which the disk had no room.
const IDENTITIES_AGAIN_AFTER: Duration = Duration::from_secs(5);

/// Hands jobs to the storage thread until there are no more. An identity reaches it before the jobs
/// behind it; large catalogs are verified beside each other, and what waits together is stored together.
pub async fn keep(mut jobs: mpsc::Receiver<StoreJob>, storage: StorageHandle) {
    let mut storing = JoinSet::new();
    // The network asks for an identity once: what the disk had no room for is kept here.
    let mut left: BTreeMap<PublisherId, Arc<IdentityLog>> = BTreeMap::new();
    let mut again_at = Instant::now();
    loop {
        let job = tokio::select! {
            biased;
            Some(ended) = storing.join_next() => {
                if let Some(log) = left_over(ended) {
                    again_at = Instant::now() + IDENTITIES_AGAIN_AFTER;
                    left.insert(log.publisher(), log);
                }
                continue;
            }
            () = sleep_until(again_at), if !left.is_empty() => {
                let Some((_, log)) = left.pop_first() else { continue };
                StoreJob::Identity { log }
            }
            job = jobs.recv(), if storing.len() < CATALOGS_AT_ONCE => match job {
                Some(job) => job,
                None => break,
            },
        };
        let mut waiting = vec![job];
        waiting.extend((0..jobs.len()).map_while(|_| jobs.try_recv().ok()));
        for job in &waiting {
            match job {
                StoreJob::Identity { log } => left.remove(&log.publisher()),
                StoreJob::ForgetIdentity { publisher } => left.remove(publisher),
                _ => None,
            };
        }
        if let Err(StorageStopped) = hand_over(waiting, &storage, &mut storing).await {
            break;
        }
    }
    while let Some(ended) = storing.join_next().await {
        left_over(ended);
    }
}

/// Hands jobs over in their order. Identities and small catalogs that follow each other share a
/// transaction.
async fn hand_over(
    jobs: Vec<StoreJob>,
    storage: &StorageHandle,
    storing: &mut JoinSet<Option<Arc<IdentityLog>>>,
) -> Result<(), StorageStopped> {
    let mut writes = Writes::default();
    for job in jobs {
        let is_small = is_small_write(&job);
        if !is_small {
            storage.send(std::mem::take(&mut writes)).await?;
        }
        match job {
            StoreJob::Identity { log } => {
                storing.spawn(keep_identity(Arc::clone(&log), writes.identity(log)));
            }
            StoreJob::ForgetIdentity { publisher } => storage.forget_identity(publisher).await?,
            StoreJob::Catalog { delta, reply } if is_small => writes.catalog(delta, reply),
            StoreJob::Catalog { delta, reply } => {
                storing.spawn(keep_catalog(storage.clone(), delta, reply));
            }
            StoreJob::Proof { proof } => {
                storing.spawn(keep_proof(storage.clone(), proof));
            }
            StoreJob::Examine { head, reply } => {
                storing.spawn(examine(storage.clone(), head, reply));
            }
            StoreJob::OwnLineDoubted => storage.doubt().await?,
            StoreJob::OwnLineConfirmed => storage.confirm().await?,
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

/// Returns the identity if the disk had no room for it.
async fn keep_identity(
    log: Arc<IdentityLog>,
    answer: oneshot::Receiver<Result<bool, Failure>>,
) -> Option<Arc<IdentityLog>> {
    let Ok(Err(failure)) = answer.await else {
        return None;
    };
    tracing::warn!(event = "identity_refused", publisher = %log.publisher(), %failure, "an identity was not stored");
    (failure.slug() == ErrorCode::DiskFull).then_some(log)
}

async fn keep_catalog(
    storage: StorageHandle,
    delta: Box<Delta>,
    reply: oneshot::Sender<StoreOutcome>,
) -> Option<Arc<IdentityLog>> {
    let outcome = storage.put(delta).await.unwrap_or(StoreOutcome::Failed);
    // The network may have given the pull up meanwhile; what is stored stays.
    let _ = reply.send(outcome);
    None
}

async fn keep_proof(storage: StorageHandle, proof: Box<Equivocation>) -> Option<Arc<IdentityLog>> {
    if let Ok(Err(failure)) = storage.put_equivocation(*proof).await {
        tracing::warn!(event = "proof_refused", %failure, "a proof of a contradiction was not stored");
    }
    None
}

async fn examine(
    storage: StorageHandle,
    head: Box<Verified<Head>>,
    reply: oneshot::Sender<Option<Box<Equivocation>>>,
) -> Option<Arc<IdentityLog>> {
    let found = storage.examine(*head).await;
    let _ = reply.send(found.ok().and_then(Result::ok).flatten().map(Box::new));
    None
}

fn left_over(ended: Result<Option<Arc<IdentityLog>>, JoinError>) -> Option<Arc<IdentityLog>> {
    ended.unwrap_or_else(|error| {
        tracing::error!(%error, "storing failed");
        None
    })
}

/// Serves catalogs from the store. Each read runs on a thread that may block.
#[derive(Clone, Debug)]
pub struct Serving {
    store_view: StoreView,
}

impl Serving {
    /// Serves what is on this shelf.
    #[must_use]
    pub const fn new(store_view: StoreView) -> Self {
        Self { store_view }
    }

    /// Returns an identity as it was verified when it came.
    fn identity(&self, publisher: &PublisherId) -> Option<Arc<IdentityLog>> {
        self.store_view
            .derived()
            .publisher(publisher)
            .map(|known| Arc::clone(&known.log))
    }

    fn read(&self, reading: Reading, frames: &mpsc::Sender<Vec<u8>>) {
        match reading {
            Reading::Batch(readings) => send_all(
                frames,
                Answer::batch(readings, |publisher, since| {
                    self.read_small(publisher, since)
                }),
            ),
            Reading::Delta { publisher, since } => self.read_delta(&publisher, since, frames),
            Reading::Heads { publisher, from } => {
                send_all(frames, self.read_heads(&publisher, from))
            }
            Reading::Witness { publisher } => send_all(frames, self.read_witness(&publisher)),
        }
    }

    fn read_witness(&self, publisher: &PublisherId) -> Vec<Vec<u8>> {
        match self.earliest_witness(publisher) {
            Ok(witness) => Answer::witness(witness.map(|witness| witness.encode())),
            Err(error) => {
                tracing::error!(event = "integrity_failed", %publisher, %error, "a frontier of an own head could not be read for a peer");
                Answer::absent()
            }
        }
    }

    /// Of the newest head held the first own word: the same statement, with the earlier time.
    fn earliest_witness(
        &self,
        publisher: &PublisherId,
    ) -> Result<Option<VerifiedWitness>, ReadError> {
        let Some(log) = self.identity(publisher) else {
            return Ok(None);
        };
        let Some(newest) = self.store_view.reader.head_of(&log)? else {
            return Ok(None);
        };
        match self
            .store_view
            .reader
            .witness_since(publisher, newest.position())?
        {
            None => self.store_view.reader.witness(publisher),
            found => Ok(found),
        }
    }

    fn read_heads(&self, publisher: &PublisherId, from: Position) -> Vec<Vec<u8>> {
        self.store_view.reader.heads_from(publisher, from).map_or_else(
            |error| {
                tracing::error!(event = "integrity_failed", %publisher, %error, "the kept heads could not be read for a peer");
                Answer::absent()
            },
            Answer::heads,
        )
    }

    /// Reads a delta for a batch. One that cannot be read is asked for on its own, and reported then.
    fn read_small(&self, publisher: &PublisherId, since: Since) -> Option<SmallDelta> {
        let log = self.identity(publisher)?;
        let mut delta = self.store_view.reader.delta_of(&log, since).ok()??;
        let (head, leaves) = (delta.head().clone(), delta.leaves().to_vec());
        SmallDelta::collect(&head, since, &leaves, BATCH_CATALOG_BYTES_MAX, |_| {
            delta.next()?.ok()
        })
    }

    /// Reads a catalog frame by frame; stops when nobody takes them any more.
    fn read_delta(&self, publisher: &PublisherId, since: Since, frames: &mpsc::Sender<Vec<u8>>) {
        let Some(log) = self.identity(publisher) else {
            return send_all(frames, Answer::absent());
        };
        let delta = match self.store_view.reader.delta_of(&log, since) {
            Ok(Some(delta)) => delta,
            Ok(None) => return send_all(frames, Answer::absent()),
            Err(error) => {
                tracing::error!(event = "integrity_failed", %publisher, %error, "a catalog could not be read for a peer");
                return send_all(frames, Answer::absent());
            }
        };
        send_all(
            frames,
            DeltaFrames::opening(delta.head().bytes(), since, delta.leaves()),
        );
        let mut body = DeltaFrames::entries();
        for entry in delta {
            let Ok(entry) = entry else {
                // Cut off without its end: the peer sees a broken answer and asks somebody else.
                return tracing::error!(event = "integrity_failed", %publisher, "an entry could not be read for a peer");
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

impl Source for Serving {
    fn serve(
        &self,
        reading: Reading,
        mut sink: FrameSink,
    ) -> BoxFuture<'static, Result<(), FrameError>> {
        let source = self.clone();
        async move {
            let (sender, mut frames) = mpsc::channel(FRAMES_AHEAD);
            let reading = tokio::task::spawn_blocking(move || source.read(reading, &sender));
            while let Some(frame) = frames.recv().await {
                sink.send(&frame).await?;
            }
            if let Err(error) = reading.await {
                tracing::error!(%error, "reading for a peer failed");
            }
            sink.finish().await
        }
        .boxed()
    }
}
