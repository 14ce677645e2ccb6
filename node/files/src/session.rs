//! The requesting side of a file stream.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use futures::{AsyncRead, AsyncReadExt, AsyncWrite};
use kreisnetz_address::Contact;
use kreisnetz_blobs::Blob;
use kreisnetz_entries::manifest::MANIFEST_BYTES_MAX;
use kreisnetz_identity::Digest;
use kreisnetz_net::frames::{self, FrameError};
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_net::streams::OpenError;
use kreisnetz_protocol::compression::{self, Dictionary};
use kreisnetz_protocol::limits::{IDLE_MS_MAX, TRANSFER_FRAME_BYTES_MAX, TRANSFER_RATE_MIN};
use kreisnetz_protocol::{Have, MessageError, Offence, Reason, TransferRequest, TransferResponse};
use libp2p::PeerId;
use tokio::time::{Instant, sleep, timeout_at};
use tracing::Span;

use super::handles::Handles;
use super::lanes::{Lanes, Turn, Urgency};
use super::leased_stream::{LeasedStream, lease};

/// How long a peer may send nothing.
pub(super) const IDLE_TIMEOUT: Duration = Duration::from_millis(IDLE_MS_MAX);
/// Interval for redialling a peer while waiting for a connection. If both sides dial at once, both
/// attempts may be dropped.
const REDIAL_INTERVAL: Duration = Duration::from_secs(2);
/// Interval for polling the connection while dialling.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A stream to a holder, and what is needed to inflate its next response.
pub(super) struct FileStream<S = LeasedStream> {
    io: S,
    dictionary: Dictionary,
    span: Span,
    turn: Option<Arc<Turn>>,
}

impl<S> FileStream<S> {
    pub(super) fn new(io: S, peer: PeerId) -> Self {
        Self {
            io,
            dictionary: Dictionary::default(),
            span: tracing::debug_span!("transfer", %peer),
            turn: None,
        }
    }

    /// See [`Turn::is_short`].
    pub(super) fn has_short_turn(&self) -> bool {
        self.turn.as_deref().is_some_and(Turn::is_short)
    }
}

/// Why a stream can no longer be used.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum PeerError {
    /// The peer has become busy, has closed the stream, or speaks a later version.
    Unavailable,
    Stalled,
    /// The response does not match the request.
    Corrupt,
}

impl PeerError {
    /// Returns what this says in place of an answer. A peer answers one stream too many with BUSY, and
    /// resets any further one, so a reset means the same as BUSY.
    fn answer<T>(self) -> Option<Answer<T>> {
        (self == Self::Unavailable).then_some(Answer::Busy)
    }

    pub(super) const fn offence(self) -> Option<Offence> {
        match self {
            Self::Unavailable => None,
            Self::Stalled => Some(Offence::of(Reason::Timeout)),
            Self::Corrupt => Some(Offence::of(Reason::WrongGroup)),
        }
    }
}

impl From<FrameError> for PeerError {
    fn from(error: FrameError) -> Self {
        match error {
            FrameError::Deadline => Self::Stalled,
            _ => Self::Unavailable,
        }
    }
}

/// Opens all of this node's file streams, so that each of them waits for its turn.
#[derive(Debug)]
pub(super) struct Streams {
    net: NetworkHandle,
    lanes: Lanes,
    dial_timeout: Duration,
}

impl Streams {
    pub(super) fn new(handles: &Handles) -> Self {
        Self {
            net: handles.net.clone(),
            lanes: Lanes::default(),
            dial_timeout: handles.timing.dial_timeout,
        }
    }

    /// Opens a file transfer stream, dialling the peer first if necessary. Returns `None` if it is not reached.
    ///
    /// Waiting for a free stream has no time limit, because our other transfers take turns.
    pub(super) async fn open(
        &self,
        contact: &Contact,
        urgency: Urgency,
    ) -> Option<Answer<FileStream>> {
        let net = &self.net;
        let peer = contact.peer();
        let place = self.lanes.enter(peer, urgency).await;
        // Those who wait behind a dial that fails do not dial one after the other.
        let deadline = Instant::now() + self.dial_timeout;
        let turn = Arc::new(place.wait().await);
        let mut dialled: Option<Instant> = None;

        loop {
            match net.open_files(peer).await.ok()? {
                Ok(stream) => {
                    return Some(Answer::Has(FileStream {
                        turn: Some(Arc::clone(&turn)),
                        ..FileStream::new(lease(stream, turn), peer)
                    }));
                }
                Err(OpenError::NotConnected) if Instant::now() >= deadline => return None,
                Err(OpenError::NotConnected) => {
                    if dialled.is_none_or(|dialled| dialled.elapsed() >= REDIAL_INTERVAL) {
                        dialled = Some(Instant::now());
                        if !net.connect(contact.clone()).await.ok()? {
                            return None;
                        }
                    }
                }
                Err(OpenError::TooMany) => {}
                Err(error @ (OpenError::Timeout | OpenError::Failed(_))) => {
                    tracing::debug!(%peer, %error, "failed to open a file stream");
                    return Some(Answer::Busy);
                }
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

/// What a peer says about a file set.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Answer<T> {
    Has(T),
    Lacks,
    NoRoom,
    /// It takes no further request at present, so it may well have the files.
    Busy,
}

/// Requests the manifest of `set`, and returns it without verifying it.
pub(super) async fn manifest(stream: &mut FileStream, set: Digest) -> Option<Answer<Vec<u8>>> {
    let request = TransferRequest::Manifest { set };
    let answer = async {
        write(stream, &request).await?;
        read_body(stream, MANIFEST_BYTES_MAX, IDLE_TIMEOUT).await
    };
    answer.await.map_or_else(PeerError::answer, Some)
}

pub(super) async fn have(stream: &mut FileStream, set: Digest) -> Option<Answer<Have>> {
    let header = async {
        write(stream, &TransferRequest::Have { set }).await?;
        read_header(stream, idle_deadline()).await
    };
    match header.await {
        Ok(TransferResponse::Have(Have { files: 0, bytes: 0 })) => Some(Answer::Lacks),
        Ok(TransferResponse::Have(have)) => Some(Answer::Has(have)),
        Ok(TransferResponse::NoRoom) => Some(Answer::NoRoom),
        Ok(TransferResponse::Busy) => Some(Answer::Busy),
        Ok(_) => None,
        Err(error) => error.answer(),
    }
}

pub(super) async fn request_slice(
    stream: &mut FileStream<impl AsyncWrite + Unpin>,
    set: Digest,
    blob: &Blob,
    groups: &Range<u64>,
) -> Result<(), PeerError> {
    let request = TransferRequest::Groups {
        set,
        root: *blob.root(),
        size: blob.size(),
        groups: groups.clone(),
    };
    write(stream, &request).await
}

/// Reads the response to [`request_slice`] without verifying it. Returns `None` if the peer does
/// not have the file.
pub(super) async fn read_slice(
    stream: &mut FileStream<impl AsyncRead + Unpin>,
    blob: &Blob,
    groups: &Range<u64>,
    idle_timeout: Duration,
) -> Result<Option<Vec<u8>>, PeerError> {
    let bytes = blob.slice_bytes(groups) as usize;
    match read_body(stream, bytes, idle_timeout).await? {
        Answer::Has(slice) if slice.len() != bytes => Err(PeerError::Corrupt),
        Answer::Has(slice) => Ok(Some(slice)),
        Answer::Lacks | Answer::NoRoom => Ok(None),
        Answer::Busy => Err(PeerError::Unavailable),
    }
}

/// Reads a response of at most `limit` bytes, both on the line and after inflating.
async fn read_body(
    stream: &mut FileStream<impl AsyncRead + Unpin>,
    limit: usize,
    idle_timeout: Duration,
) -> Result<Answer<Vec<u8>>, PeerError> {
    let header = read_header(stream, Instant::now() + idle_timeout).await?;
    let FileStream { io, dictionary, .. } = stream;
    match header {
        TransferResponse::Follows(bytes) if bytes <= limit as u64 => {
            read_bytes(io, bytes, idle_timeout).await.map(Answer::Has)
        }
        TransferResponse::Deflated(bytes) if bytes <= limit as u64 => {
            let deflated = read_bytes(io, bytes, idle_timeout).await?;
            let body = dictionary.inflate(&deflated, limit);
            body.map(Answer::Has).map_err(|_| PeerError::Corrupt)
        }
        TransferResponse::Absent => Ok(Answer::Lacks),
        TransferResponse::NoRoom => Ok(Answer::NoRoom),
        TransferResponse::Busy => Ok(Answer::Busy),
        _ => Err(PeerError::Corrupt),
    }
}

/// Reads exactly `bytes` bytes, which must arrive at the minimum rate.
async fn read_bytes(
    stream: &mut (impl AsyncRead + Unpin),
    bytes: u64,
    idle_timeout: Duration,
) -> Result<Vec<u8>, PeerError> {
    let idle_deadline = || Instant::now() + idle_timeout;
    let deadline = idle_deadline() + Duration::from_secs(bytes / TRANSFER_RATE_MIN);
    let mut body = vec![0; bytes as usize];
    let mut filled = 0;
    while filled < body.len() {
        let read = stream.read(&mut body[filled..]);
        match timeout_at(deadline.min(idle_deadline()), read).await {
            Ok(Ok(read @ 1..)) => filled += read,
            Ok(_) => return Err(PeerError::Unavailable),
            Err(_) => return Err(PeerError::Stalled),
        }
    }
    Ok(body)
}

async fn write(
    stream: &mut FileStream<impl AsyncWrite + Unpin>,
    request: &TransferRequest,
) -> Result<(), PeerError> {
    let frame = compression::ask(request.encode());
    tracing::trace!(parent: &stream.span, kind = request.type_name(), set = %request.set(), bytes = frame.len(), "request sent");
    let io = &mut stream.io;
    Ok(frames::write(io, &frame, TRANSFER_FRAME_BYTES_MAX, idle_deadline()).await?)
}

async fn read_header(
    stream: &mut FileStream<impl AsyncRead + Unpin>,
    deadline: Instant,
) -> Result<TransferResponse, PeerError> {
    let frame = frames::read(&mut stream.io, TRANSFER_FRAME_BYTES_MAX, deadline).await?;
    let frame = frame.ok_or(PeerError::Unavailable)?;
    let header = TransferResponse::decode(&frame).map_err(|error| match error {
        MessageError::UnknownType(_) => PeerError::Unavailable,
        MessageError::Malformed(_) => PeerError::Corrupt,
    })?;

    tracing::trace!(parent: &stream.span, ?header, "response received");
    Ok(header)
}

pub(super) fn idle_deadline() -> Instant {
    Instant::now() + IDLE_TIMEOUT
}
