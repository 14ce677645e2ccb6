//! Serves files to peers. Each stream handles requests in order, prepares one response ahead, and
//! applies backpressure.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures::future::BoxFuture;
use futures::{AsyncReadExt, AsyncWrite, AsyncWriteExt, FutureExt};
use kreisnetz_blobs::Audience;
use kreisnetz_blobs::{Blob, BlobStore, SliceError};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_identity::Digest;
use kreisnetz_net::compressors::{Encoded, Encoder};
use kreisnetz_net::frames::{self, FrameError};
use kreisnetz_net::limits::{FILE_RESPONSES_MAX, FILE_RESPONSES_TO_GUESTS_MAX};
use kreisnetz_net::storing::FileSource;
use kreisnetz_net::streams::SyncStream;
use kreisnetz_net::translate;
use kreisnetz_protocol::compression;
use kreisnetz_protocol::limits::{TRANSFER_FRAME_BYTES_MAX, TRANSFER_LISTS_PER_TEN_SECONDS};
use kreisnetz_protocol::{Have, MessageError, Offence, Reason, TransferRequest, TransferResponse};
use libp2p::PeerId;
use tokio::sync::watch;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, sleep_until, timeout_at};
use tracing::Instrument;

use super::lacking::LackingSets;
use super::session::idle_deadline;

/// Size of one write. The peer must accept each write within the idle timeout.
const WRITE_CHUNK_BYTES: usize = 128 * 1024;
/// Into how many writes a second's upload is divided if the rate is limited.
const LIMITED_WRITES_PER_SECOND: u64 = 10;

/// Serves files from the blob store.
#[derive(Clone, Debug)]
pub struct FileServer {
    pub(super) store: Arc<BlobStore>,
    /// Requests wait until this is set.
    pub(super) is_serving: watch::Sender<bool>,
    pub(super) lacking: LackingSets,
    /// The request rate limiter of each non-member. It is kept per peer, so that opening a new
    /// stream does not reset the limit.
    guest_limiters: Arc<Mutex<BTreeMap<PeerId, RequestLimiter>>>,
    slots: Slots,
    upload_limiter: UploadLimiter,
    sends_corrupt_data: bool,
}

impl FileServer {
    pub fn new(store: Arc<BlobStore>, loaded: &LoadedConfig) -> Self {
        Self {
            store,
            is_serving: watch::Sender::default(),
            lacking: LackingSets::default(),
            guest_limiters: Arc::default(),
            slots: Slots::new(),
            upload_limiter: UploadLimiter::new(loaded.config.assets.upload_rate.bytes()),
            sends_corrupt_data: loaded.test_variable("KREISNETZ_TEST_FILES") == Some("corrupt"),
        }
    }

    /// Whether `request` asks about a copy for which this node has no room. What it lacks for its own
    /// use is no business of its peers.
    fn has_no_room(&self, request: &TransferRequest) -> bool {
        let is_refused = self.lacking.is_refused_copy(request.set());
        is_refused && !matches!(request, TransferRequest::Groups { .. })
    }

    fn allows_guest_request(&self, guest: PeerId) -> bool {
        let mut guests = self
            .guest_limiters
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        guests.retain(|_, limiter| !limiter.is_expired());
        guests.entry(guest).or_default().try_acquire()
    }
}

impl FileSource for FileServer {
    fn serve(
        &self,
        peer: PeerId,
        is_member: bool,
        stream: SyncStream,
        encoder: Encoder,
    ) -> BoxFuture<'static, Option<Offence>> {
        let server = self.clone();
        async move {
            let guest = if is_member { None } else { Some(peer) };
            let Err(StreamError::Offence(offence)) =
                server.serve_stream(guest, stream, encoder).await
            else {
                return None;
            };
            tracing::debug!(%peer, reason = offence.reason.code(), "invalid file request");
            Some(offence)
        }
        .instrument(tracing::debug_span!("transfer", %peer))
        .boxed()
    }
}

/// Reason why a stream ended before the peer closed it.
enum StreamError {
    Offence(Offence),
    Closed,
}

/// A response header and body.
struct Response {
    header: TransferResponse,
    body: Vec<u8>,
}

impl Response {
    fn without_body(header: TransferResponse) -> Self {
        Self {
            header,
            body: Vec::new(),
        }
    }

    async fn compress(self, encoder: &mut Encoder) -> Result<Self, StreamError> {
        match encoder.encode(self.body).await {
            Ok(Encoded::Raw(body)) => Ok(Self {
                header: self.header,
                body,
            }),
            Ok(Encoded::Deflated(body)) => Ok(Self {
                header: TransferResponse::Deflated(body.len() as u64),
                body,
            }),
            Err(_) => Err(StreamError::Closed),
        }
    }
}

/// A response that is ready to be sent, with its concurrency permit.
struct PreparedResponse {
    response: Response,
    _slot: Option<Slot>,
}

/// Limits the number of responses in flight.
#[derive(Clone, Debug)]
struct Slots {
    all: Arc<Semaphore>,
    for_guests: Arc<Semaphore>,
}

/// The permits held while sending one response. Responses to non-members need a second permit.
type Slot = (OwnedSemaphorePermit, Option<OwnedSemaphorePermit>);

impl Slots {
    fn new() -> Self {
        Self {
            all: Arc::new(Semaphore::new(FILE_RESPONSES_MAX)),
            for_guests: Arc::new(Semaphore::new(FILE_RESPONSES_TO_GUESTS_MAX)),
        }
    }

    /// Acquires a slot, if one is free.
    fn try_acquire(&self, is_member: bool) -> Option<Slot> {
        let guest_permit = if is_member {
            None
        } else {
            Some(Arc::clone(&self.for_guests).try_acquire_owned().ok()?)
        };
        let permit = Arc::clone(&self.all).try_acquire_owned().ok()?;
        Some((permit, guest_permit))
    }
}

impl FileServer {
    async fn serve_stream(
        &self,
        guest: Option<PeerId>,
        stream: SyncStream,
        mut encoder: Encoder,
    ) -> Result<(), StreamError> {
        let (mut reader, mut writer) = stream.split();
        let mut limiter = RequestLimiter::default();
        let mut response = self
            .prepare_next(guest, &mut reader, &mut limiter, &mut encoder)
            .await?;
        while let Some(ready) = response {
            // Read and compress the next response while sending this one.
            let (sent, next) = tokio::join!(
                self.send(&mut writer, ready),
                self.prepare_next(guest, &mut reader, &mut limiter, &mut encoder)
            );
            sent?;
            response = next?;
        }
        Ok(frames::finish(&mut writer, idle_deadline()).await?)
    }

    async fn prepare_next(
        &self,
        guest: Option<PeerId>,
        reader: &mut (impl futures::AsyncRead + Unpin),
        limiter: &mut RequestLimiter,
        encoder: &mut Encoder,
    ) -> Result<Option<PreparedResponse>, StreamError> {
        let Some(frame) = frames::read(reader, TRANSFER_FRAME_BYTES_MAX, idle_deadline()).await?
        else {
            return Ok(None);
        };
        let request = TransferRequest::decode(&frame).map_err(|error| match error {
            MessageError::UnknownType(_) => StreamError::Closed,
            MessageError::Malformed(_) => StreamError::Offence(Offence::of(Reason::Malformed)),
        })?;
        tracing::trace!(kind = request.type_name(), set = %request.set(), bytes = frame.len(), "request received");

        let Some(slot) = self.admit(&request, guest, limiter).await else {
            return Ok(Some(PreparedResponse {
                response: Response::without_body(TransferResponse::Busy),
                _slot: None,
            }));
        };

        if self.has_no_room(&request) {
            return Ok(Some(PreparedResponse {
                response: Response::without_body(TransferResponse::NoRoom),
                _slot: Some(slot),
            }));
        }

        let store = Arc::clone(&self.store);
        let mut response =
            spawn_blocking(move || build_response(&store, guest.is_none(), &request))
                .await
                .map_err(|_| StreamError::Closed)?;
        if self.sends_corrupt_data
            && let Some(last) = response.body.last_mut()
        {
            *last ^= 1;
        }

        if compression::is_asked(&frame) {
            response = response.compress(encoder).await?;
        }
        Ok(Some(PreparedResponse {
            response,
            _slot: Some(slot),
        }))
    }

    /// Returns a slot for the response to `request`, or `None` if the peer must try again later.
    async fn admit(
        &self,
        request: &TransferRequest,
        guest: Option<PeerId>,
        limiter: &mut RequestLimiter,
    ) -> Option<Slot> {
        let is_allowed = match (request, guest) {
            (TransferRequest::Groups { .. }, _) => true,
            (_, Some(guest)) => self.allows_guest_request(guest),
            (_, None) => limiter.try_acquire(),
        };
        if !is_allowed {
            return None;
        }

        let mut is_serving = self.is_serving.subscribe();
        let started = timeout_at(idle_deadline(), is_serving.wait_for(|serving| *serving));
        if !started.await.is_ok_and(|waited| waited.is_ok()) {
            return None;
        }
        self.slots.try_acquire(guest.is_none())
    }

    async fn send(
        &self,
        writer: &mut (impl AsyncWrite + Unpin),
        ready: PreparedResponse,
    ) -> Result<(), StreamError> {
        let PreparedResponse { response, _slot } = ready;
        tracing::trace!(header = ?response.header, bytes = response.body.len(), "sending a response");
        frames::write(
            writer,
            &response.header.encode(),
            TRANSFER_FRAME_BYTES_MAX,
            idle_deadline(),
        )
        .await?;
        self.upload_limiter.write(writer, &response.body).await?;
        timeout_at(idle_deadline(), writer.flush())
            .await
            .map_err(|_| StreamError::Closed)?
            .map_err(|_| StreamError::Closed)?;

        if response.header == TransferResponse::Busy {
            Err(StreamError::Closed)
        } else {
            Ok(())
        }
    }
}

impl From<FrameError> for StreamError {
    fn from(error: FrameError) -> Self {
        match translate::request_offence(&error) {
            // Leaving a stream open for further requests is not an offence.
            Some(offence) if !matches!(error, FrameError::Deadline) => Self::Offence(offence),
            _ => Self::Closed,
        }
    }
}

fn build_response(store: &BlobStore, is_member: bool, request: &TransferRequest) -> Response {
    let set = request.set();
    let kept = store.get(set).filter(|kept| match kept.retention.audience {
        Audience::Everybody => true,
        Audience::Members => is_member,
        Audience::Nobody => false,
    });

    let body = match request {
        TransferRequest::Have { .. } => {
            let held = kept.and_then(|kept| have(store, set, kept.received));
            return Response::without_body(TransferResponse::Have(held.unwrap_or_default()));
        }
        _ if kept.is_none() => Ok(None),
        TransferRequest::Manifest { .. } => read_manifest(store, set),
        TransferRequest::Groups {
            root, size, groups, ..
        } => read_groups(store, set, &Blob::new(*root, *size), groups),
    };

    match body {
        Ok(Some(body)) => Response {
            header: TransferResponse::Follows(body.len() as u64),
            body,
        },
        Ok(None) => Response::without_body(TransferResponse::Absent),
        Err(error) => {
            tracing::error!(event = "integrity_failed", %error, "a file could not be read for a peer");
            Response::without_body(TransferResponse::Absent)
        }
    }
}

/// Returns the encoded manifest of a set, or `None` if it is not stored.
fn read_manifest(store: &BlobStore, set: &Digest) -> Result<Option<Vec<u8>>, String> {
    let manifest = store.manifest(set).map_err(|error| error.to_string())?;
    Ok(manifest.map(|manifest| manifest.encode()))
}

/// Returns the encoded groups of a file, or `None` if they are not held for `set`.
fn read_groups(
    store: &BlobStore,
    set: &Digest,
    blob: &Blob,
    groups: &Range<u64>,
) -> Result<Option<Vec<u8>>, String> {
    if !store.get(set).is_some_and(|kept| kept.holds(blob)) {
        return Ok(None);
    }
    match store.slice(blob, groups) {
        Ok(slice) => Ok(Some(slice)),
        Err(SliceError::NotStored) => Ok(None),
        Err(error) => Err(error.to_string()),
    }
}

fn have(store: &BlobStore, set: &Digest, received: u64) -> Option<Have> {
    let manifest = store.manifest(set).ok()??;
    let blobs = manifest.files().iter().map(Blob::from);
    let files = blobs.filter(|blob| store.holds(set, blob)).count();
    let bytes = if files == manifest.files().len() {
        manifest.bytes()
    } else {
        received.min(manifest.bytes().saturating_sub(1))
    };
    Some(Have {
        files: files as u64,
        bytes,
    })
}

/// Limits the rate of `Have` and `Manifest` requests. The limit applies per stream for members, and
/// per peer for non-members.
#[derive(Debug, Default)]
struct RequestLimiter {
    since: Option<Instant>,
    count: u32,
}

impl RequestLimiter {
    fn is_expired(&self) -> bool {
        self.since
            .is_none_or(|since| since.elapsed() > Duration::from_secs(10))
    }

    fn try_acquire(&mut self) -> bool {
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
struct UploadLimiter {
    bytes_per_second: Option<u64>,
    next_free: Arc<Mutex<Option<Instant>>>,
}

impl UploadLimiter {
    fn new(bytes_per_second: Option<u64>) -> Self {
        Self {
            bytes_per_second: bytes_per_second.filter(|rate| *rate > 0),
            next_free: Arc::default(),
        }
    }

    /// Writes `body` evenly. A burst would make the peer request too far ahead, and every other response
    /// would have to wait until it is paid for.
    async fn write(
        &self,
        writer: &mut (impl AsyncWrite + Unpin),
        body: &[u8],
    ) -> Result<(), StreamError> {
        let chunk_bytes = self.bytes_per_second.map_or(WRITE_CHUNK_BYTES, |rate| {
            rate.div_ceil(LIMITED_WRITES_PER_SECOND)
                .min(WRITE_CHUNK_BYTES as u64) as usize
        });
        for chunk in body.chunks(chunk_bytes) {
            self.wait(chunk.len()).await;
            timeout_at(idle_deadline(), writer.write_all(chunk))
                .await
                .map_err(|_| StreamError::Closed)?
                .map_err(|_| StreamError::Closed)?;
        }
        Ok(())
    }

    async fn wait(&self, bytes: usize) {
        let Some(rate) = self.bytes_per_second else {
            return;
        };
        let send_at = {
            let mut next_free = self
                .next_free
                .lock()
                .unwrap_or_else(PoisonError::into_inner);
            let now = Instant::now();
            let send_at = next_free.unwrap_or(now).max(now);
            *next_free = Some(send_at + Duration::from_secs_f64(bytes as f64 / rate as f64));
            send_at
        };
        sleep_until(send_at).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn all_streams_share_one_rate_limit() {
        let upload_limiter = UploadLimiter::new(Some(1_000_000));
        let start = Instant::now();
        tokio::join!(
            upload_limiter.wait(100_000),
            upload_limiter.wait(50_000),
            upload_limiter.wait(1)
        );
        assert!(
            start.elapsed().as_millis() >= 150,
            "the third waits for the first two"
        );
        let unlimited = UploadLimiter::new(None).wait(usize::MAX).now_or_never();
        assert!(unlimited.is_some(), "no delay without a rate limit");
    }

    #[tokio::test]
    async fn small_response_passes_a_large_one_at_a_limited_rate() {
        let limiter = UploadLimiter::new(Some(64 * 1024));
        let (mut large, mut small) = (Vec::new(), Vec::new());
        let body = vec![0; 256 * 1024];
        tokio::select! {
            biased;
            _ = limiter.write(&mut large, &body) => {}
            _ = limiter.write(&mut small, &body[..1_000]) => {}
        }
        assert_eq!(small.len(), 1_000);
        assert!(large.len() < body.len());
    }

    #[test]
    fn non_members_cannot_use_all_response_slots() {
        let slots = Slots::new();
        let guests: Vec<_> = (0..FILE_RESPONSES_MAX)
            .map_while(|_| slots.try_acquire(false))
            .collect();
        assert_eq!(guests.len(), FILE_RESPONSES_TO_GUESTS_MAX);
        let members: Vec<_> = (0..FILE_RESPONSES_MAX)
            .map_while(|_| slots.try_acquire(true))
            .collect();
        assert_eq!(
            members.len(),
            FILE_RESPONSES_MAX - FILE_RESPONSES_TO_GUESTS_MAX
        );
        drop(members);
        assert!(slots.try_acquire(true).is_some() && slots.try_acquire(false).is_none());
    }

    #[test]
    fn metadata_requests_are_rate_limited() {
        let mut limiter = RequestLimiter::default();
        let allowed = (0..100).filter(|_| limiter.try_acquire()).count();
        assert_eq!(allowed, TRANSFER_LISTS_PER_TEN_SECONDS as usize);
    }
}
