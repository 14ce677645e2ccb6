//! Serves files to peers. Each stream handles requests in order, prepares one response ahead, and
//! applies backpressure.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures::future::BoxFuture;
use futures::{AsyncReadExt, AsyncWrite, AsyncWriteExt, FutureExt};
use kreisnetz_blobs::{Blob, BlobStore, SliceError};
use kreisnetz_identity::Digest;
use kreisnetz_net::frames::{self, FrameError};
use kreisnetz_net::limits::{FILE_RESPONSES_MAX, FILE_RESPONSES_TO_GUESTS_MAX};
use kreisnetz_net::storing::FileSource;
use kreisnetz_net::streams::SyncStream;
use kreisnetz_net::translate;
use kreisnetz_protocol::limits::{
    HAVE_BYTES_MAX, IDLE_MS_MAX, TRANSFER_LISTS_PER_TEN_SECONDS, TRANSFER_REQUEST_BYTES_MAX,
};
use kreisnetz_protocol::{Have, MessageError, Offence, Reason, TransferRequest, TransferResponse};
use libp2p::PeerId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, sleep_until, timeout_at};

use super::withheld::{self, Withheld};

/// Retry delay sent to a peer when all slots are in use, in milliseconds.
const BUSY_MS: u64 = 1_000;
/// Size of one write. The peer must accept each write within the idle timeout.
const PIECE_BYTES: usize = 128 * 1024;

/// Serves files from the blob store.
#[derive(Clone, Debug)]
pub(crate) struct FileServing {
    store: Arc<BlobStore>,
    withheld: withheld::Shared,
    /// Counted per guest, so that a new stream does not reset the limit.
    guest_lists: Arc<Mutex<BTreeMap<PeerId, Lists>>>,
    slots: Slots,
    pace: Pace,
    is_hostile: bool,
}

impl FileServing {
    /// `upload_rate` limits the total for all peers, in bytes per second.
    pub(crate) fn new(store: Arc<BlobStore>, upload_rate: Option<u64>) -> Self {
        Self {
            store,
            withheld: withheld::Shared::default(),
            guest_lists: Arc::default(),
            slots: Slots::new(),
            pace: Pace::new(upload_rate),
            is_hostile: is_hostile(),
        }
    }

    /// Returns the channel that sets the files to withhold. No files are served until the first set
    /// has been sent.
    pub(crate) fn withheld(&self) -> withheld::Shared {
        self.withheld.clone()
    }

    fn allows_list(&self, guest: PeerId) -> bool {
        let mut guests = self
            .guest_lists
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        guests.retain(|_, lists| !lists.is_expired());
        guests.entry(guest).or_default().may()
    }
}

impl FileSource for FileServing {
    fn serve(
        &self,
        peer: PeerId,
        is_member: bool,
        stream: SyncStream,
    ) -> BoxFuture<'static, Option<Offence>> {
        let serving = self.clone();
        async move {
            let ended = serving.converse((!is_member).then_some(peer), stream).await;
            if let Err(Ended::Offence(offence)) = ended { Some(offence) } else { None }
        }
        .map(move |offence| offence.inspect(|offence| tracing::debug!(%peer, reason = offence.reason.code(), "a question for files")))
        .boxed()
    }
}

/// Reason why a stream ended before the peer closed it.
enum Ended {
    Offence(Offence),
    Broken,
}

/// A response header and body.
struct Answer {
    head: TransferResponse,
    body: Vec<u8>,
}

/// A response and the slot it occupies until it is sent. Idle streams occupy no slot.
struct Ready {
    answer: Answer,
    _place: Option<Slot>,
}

/// Limits the number of responses in flight.
#[derive(Clone, Debug)]
struct Slots {
    all: Arc<Semaphore>,
    for_guests: Arc<Semaphore>,
}

/// A global permit, plus a guest permit if the peer is a guest.
type Slot = (OwnedSemaphorePermit, Option<OwnedSemaphorePermit>);

impl Slots {
    fn new() -> Self {
        Self {
            all: Arc::new(Semaphore::new(FILE_RESPONSES_MAX)),
            for_guests: Arc::new(Semaphore::new(FILE_RESPONSES_TO_GUESTS_MAX)),
        }
    }

    /// Acquires a slot, if one is free.
    fn take(&self, is_member: bool) -> Option<Slot> {
        let as_guest = if is_member {
            None
        } else {
            Some(Arc::clone(&self.for_guests).try_acquire_owned().ok()?)
        };
        Some((Arc::clone(&self.all).try_acquire_owned().ok()?, as_guest))
    }
}

impl FileServing {
    async fn converse(&self, guest: Option<PeerId>, stream: SyncStream) -> Result<(), Ended> {
        let (mut reading, mut writing) = stream.split();
        let mut lists = Lists::default();
        let mut answer = self.next(guest, &mut reading, &mut lists).await?;
        while let Some(ready) = answer {
            // Read the next response from disk while sending this one.
            let (sent, next) = tokio::join!(
                self.send(&mut writing, ready),
                self.next(guest, &mut reading, &mut lists)
            );
            sent?;
            answer = next?;
        }
        Ok(frames::finish(&mut writing, idle()).await?)
    }

    async fn next(
        &self,
        guest: Option<PeerId>,
        reading: &mut (impl futures::AsyncRead + Unpin),
        lists: &mut Lists,
    ) -> Result<Option<Ready>, Ended> {
        let Some(request) = frames::read(reading, TRANSFER_REQUEST_BYTES_MAX, idle()).await? else {
            return Ok(None);
        };
        let request = TransferRequest::decode(&request).map_err(|error| match error {
            MessageError::UnknownType(_) => Ended::Broken,
            MessageError::Malformed(_) => Ended::Offence(Offence::of(Reason::Malformed)),
        })?;
        let busy = |millis| Ready {
            answer: Answer {
                head: TransferResponse::Busy(millis),
                body: Vec::new(),
            },
            _place: None,
        };
        if !matches!(request, TransferRequest::Groups { .. })
            && !guest.map_or_else(|| lists.may(), |guest| self.allows_list(guest))
        {
            return Ok(Some(busy(10_000)));
        }
        let mut withheld = self.withheld.subscribe();
        let withheld = timeout_at(idle(), withheld.wait_for(Option::is_some))
            .await
            .ok()
            .and_then(|withheld| withheld.ok()?.clone());
        let Some(withheld) = withheld else {
            return Ok(Some(busy(BUSY_MS)));
        };
        let Some(slot) = self.slots.take(guest.is_none()) else {
            return Ok(Some(busy(BUSY_MS)));
        };
        let store = Arc::clone(&self.store);
        let answer = tokio::task::spawn_blocking(move || answer(&store, &withheld, &request))
            .await
            .map_err(|_| Ended::Broken)?;
        Ok(Some(Ready {
            answer,
            _place: Some(slot),
        }))
    }

    async fn send(
        &self,
        writing: &mut (impl AsyncWrite + Unpin),
        ready: Ready,
    ) -> Result<(), Ended> {
        let Ready { mut answer, _place } = ready;
        if let Some(last) = answer.body.last_mut().filter(|_| self.is_hostile) {
            *last ^= 1;
        }
        self.pace.wait(answer.body.len()).await;
        frames::write(writing, &answer.head.encode(), HAVE_BYTES_MAX, idle()).await?;
        for piece in answer.body.chunks(PIECE_BYTES) {
            timeout_at(idle(), writing.write_all(piece))
                .await
                .map_err(|_| Ended::Broken)?
                .map_err(|_| Ended::Broken)?;
        }
        timeout_at(idle(), writing.flush())
            .await
            .map_err(|_| Ended::Broken)?
            .map_err(|_| Ended::Broken)?;
        if matches!(answer.head, TransferResponse::Busy(_)) {
            Err(Ended::Broken)
        } else {
            Ok(())
        }
    }
}

impl From<FrameError> for Ended {
    fn from(error: FrameError) -> Self {
        match translate::request_offence(&error) {
            // Leaving a stream open for further requests is not an offence.
            Some(offence) if !matches!(error, FrameError::Deadline) => Self::Offence(offence),
            _ => Self::Broken,
        }
    }
}

fn answer(store: &BlobStore, withheld: &Withheld, request: &TransferRequest) -> Answer {
    let absent = || Answer {
        head: TransferResponse::Absent,
        body: Vec::new(),
    };
    match request {
        TransferRequest::Have { .. } if withheld.covers(request) => Answer {
            head: TransferResponse::Have(Have::default()),
            body: Vec::new(),
        },
        _ if withheld.covers(request) => absent(),
        TransferRequest::Manifest { digest } => match store.manifest(digest) {
            Ok(Some(manifest)) => {
                let body = manifest.encode();
                Answer {
                    head: TransferResponse::Follows(body.len() as u64),
                    body,
                }
            }
            Ok(None) => absent(),
            Err(error) => {
                tracing::error!(event = "integrity_failed", %error, "a list of files could not be read for a peer");
                absent()
            }
        },
        TransferRequest::Have { digest } => Answer {
            head: TransferResponse::Have(have(store, digest)),
            body: Vec::new(),
        },
        TransferRequest::Groups { root, size, groups } => {
            match store.slice(&Blob::new(*root, *size), groups) {
                Ok(body) => Answer {
                    head: TransferResponse::Follows(body.len() as u64),
                    body,
                },
                Err(SliceError::NotHeld) => absent(),
                Err(error) => {
                    tracing::error!(event = "integrity_failed", %error, "a file could not be read for a peer");
                    absent()
                }
            }
        }
    }
}

/// Returns which files of a manifest are stored, fully or partially.
fn have(store: &BlobStore, digest: &Digest) -> Have {
    let Ok(Some(manifest)) = store.manifest(digest) else {
        return Have::default();
    };
    let mut have = Have::default();
    for (slot, file) in (0_u64..).zip(manifest.files()) {
        let blob = Blob::from(file);
        if store.is_whole(&blob) {
            have.whole.insert(slot..slot + 1);
        } else if let Ok(held) = store.held(&blob)
            && !held.is_empty()
        {
            have.partial.insert(slot, held);
        }
    }
    have.fitting()
}

/// Whether to send corrupt data, for integration tests. Always `false` in release builds.
fn is_hostile() -> bool {
    cfg!(debug_assertions)
        && std::env::var_os("KREISNETZ_TEST_FILES").is_some_and(|value| value == "corrupt")
}

fn idle() -> Instant {
    Instant::now() + Duration::from_millis(IDLE_MS_MAX)
}

/// Rate limiter for `Have` and `Manifest` requests. There is one per guest, and one for each stream
/// that a member opens.
#[derive(Debug, Default)]
struct Lists {
    since: Option<Instant>,
    count: u32,
}

impl Lists {
    fn is_expired(&self) -> bool {
        self.since
            .is_none_or(|since| since.elapsed() > Duration::from_secs(10))
    }

    fn may(&mut self) -> bool {
        if self.is_expired() {
            *self = Self {
                since: Some(Instant::now()),
                count: 0,
            };
        }
        self.count += 1;
        self.count <= TRANSFER_LISTS_PER_TEN_SECONDS
    }
}

/// Limits the combined upload rate of all streams.
#[derive(Clone, Debug)]
struct Pace {
    bytes_per_second: Option<u64>,
    free: Arc<Mutex<Option<Instant>>>,
}

impl Pace {
    fn new(bytes_per_second: Option<u64>) -> Self {
        Self {
            bytes_per_second: bytes_per_second.filter(|rate| *rate > 0),
            free: Arc::default(),
        }
    }

    async fn wait(&self, bytes: usize) {
        let Some(rate) = self.bytes_per_second else {
            return;
        };
        let mine = {
            let mut free = self.free.lock().unwrap_or_else(PoisonError::into_inner);
            let now = Instant::now();
            let mine = free.unwrap_or(now).max(now);
            *free = Some(mine + Duration::from_secs_f64(bytes as f64 / rate as f64));
            mine
        };
        sleep_until(mine).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn streams_share_rate_limit() {
        let pace = Pace::new(Some(1_000_000));
        let begin = Instant::now();
        tokio::join!(pace.wait(100_000), pace.wait(50_000), pace.wait(1));
        assert!(
            begin.elapsed().as_millis() >= 150,
            "the third waits for the first two"
        );
        let unlimited = Pace::new(None).wait(usize::MAX).now_or_never();
        assert!(unlimited.is_some(), "without a rate nobody waits");
    }

    #[test]
    fn reserves_slots_for_members() {
        let slots = Slots::new();
        let guests: Vec<_> = (0..FILE_RESPONSES_MAX)
            .map_while(|_| slots.take(false))
            .collect();
        assert_eq!(guests.len(), FILE_RESPONSES_TO_GUESTS_MAX);
        let members: Vec<_> = (0..FILE_RESPONSES_MAX)
            .map_while(|_| slots.take(true))
            .collect();
        assert_eq!(
            members.len(),
            FILE_RESPONSES_MAX - FILE_RESPONSES_TO_GUESTS_MAX
        );
        drop(members);
        assert!(slots.take(true).is_some() && slots.take(false).is_none());
    }

    #[test]
    fn rate_limits_list_requests() {
        let mut lists = Lists::default();
        let answered = (0..100).filter(|_| lists.may()).count();
        assert_eq!(answered, TRANSFER_LISTS_PER_TEN_SECONDS as usize);
    }
}
