//! The requesting side of a file stream.

use std::ops::Range;
use std::time::Duration;

use futures::{AsyncRead, AsyncReadExt, AsyncWrite};
use kreisnetz_address::Contact;
use kreisnetz_blobs::Blob;
use kreisnetz_identity::Digest;
use kreisnetz_net::frames::{self, FrameError};
use kreisnetz_net::streams::{OpenError, SyncStream};
use kreisnetz_protocol::limits::{IDLE_MS_MAX, TRANSFER_FRAME_BYTES_MAX, TRANSFER_RATE_MIN};
use kreisnetz_protocol::{Have, MessageError, Offence, Reason, TransferRequest, TransferResponse};
use tokio::time::{Instant, sleep, timeout_at};

use super::Assets;

/// How long a peer may send nothing.
pub(super) const IDLE_TIMEOUT: Duration = Duration::from_millis(IDLE_MS_MAX);
/// Interval for redialling a peer while waiting for a connection. If both sides dial at once, both
/// attempts may be dropped.
const REDIAL_INTERVAL: Duration = Duration::from_secs(2);
/// Interval for polling the connection while dialling.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Why a stream can no longer be used.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum PeerError {
    /// The peer is busy, has closed the stream, or speaks a later version.
    Unavailable,
    Stalled,
    /// The response does not match the request.
    Corrupt,
}

impl PeerError {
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

/// Opens a file transfer stream, dialling the peer first if necessary.
pub(super) async fn open(assets: &Assets, contact: &Contact) -> Option<SyncStream> {
    let net = &assets.net;
    let deadline = Instant::now() + assets.timing.dial_timeout;
    let mut dialled: Option<Instant> = None;

    loop {
        let opened = timeout_at(deadline, net.open_files(contact.peer())).await;
        match opened.ok()?.ok()? {
            Ok(stream) => return Some(stream),
            Err(OpenError::NotConnected) if Instant::now() < deadline => {
                if dialled.is_none_or(|dialled| dialled.elapsed() >= REDIAL_INTERVAL) {
                    dialled = Some(Instant::now());
                    if !net.connect(contact.clone()).await.ok()? {
                        return None;
                    }
                }
                sleep(POLL_INTERVAL).await;
            }
            Err(OpenError::TooMany) if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
            Err(error) => {
                tracing::debug!(peer = %contact.peer(), %error, "failed to open a file stream");
                return None;
            }
        }
    }
}

/// Sends one request and returns the response header.
pub(super) async fn round_trip(
    stream: &mut SyncStream,
    request: &TransferRequest,
) -> Option<TransferResponse> {
    write(stream, request).await.ok()?;
    read_header(stream, idle_deadline()).await.ok()
}

pub(super) async fn have(stream: &mut SyncStream, set: Digest) -> Option<Have> {
    match round_trip(stream, &TransferRequest::Have { set }).await? {
        TransferResponse::Have(have) => Some(have),
        _ => None,
    }
}

pub(super) async fn request_slice(
    stream: &mut (impl AsyncWrite + Unpin),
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
    stream: &mut (impl AsyncRead + Unpin),
    blob: &Blob,
    groups: &Range<u64>,
    idle_timeout: Duration,
) -> Result<Option<Vec<u8>>, PeerError> {
    let bytes = blob.slice_bytes(groups);
    let idle_deadline = || Instant::now() + idle_timeout;
    match read_header(stream, idle_deadline()).await? {
        TransferResponse::Follows(announced) if announced == bytes => {}
        TransferResponse::Absent => return Ok(None),
        TransferResponse::Busy => return Err(PeerError::Unavailable),
        _ => return Err(PeerError::Corrupt),
    }

    let deadline = idle_deadline() + Duration::from_secs(bytes / TRANSFER_RATE_MIN);
    let mut slice = vec![0; bytes as usize];
    let mut filled = 0;
    while filled < slice.len() {
        let read = stream.read(&mut slice[filled..]);
        match timeout_at(deadline.min(idle_deadline()), read).await {
            Ok(Ok(read @ 1..)) => filled += read,
            Ok(_) => return Err(PeerError::Unavailable),
            Err(_) => return Err(PeerError::Stalled),
        }
    }
    Ok(Some(slice))
}

async fn write(
    stream: &mut (impl AsyncWrite + Unpin),
    request: &TransferRequest,
) -> Result<(), PeerError> {
    let frame = request.encode();
    Ok(frames::write(stream, &frame, TRANSFER_FRAME_BYTES_MAX, idle_deadline()).await?)
}

async fn read_header(
    stream: &mut (impl AsyncRead + Unpin),
    deadline: Instant,
) -> Result<TransferResponse, PeerError> {
    let frame = frames::read(stream, TRANSFER_FRAME_BYTES_MAX, deadline).await?;
    let frame = frame.ok_or(PeerError::Unavailable)?;
    TransferResponse::decode(&frame).map_err(|error| match error {
        MessageError::UnknownType(_) => PeerError::Unavailable,
        MessageError::Malformed(_) => PeerError::Corrupt,
    })
}

pub(super) fn idle_deadline() -> Instant {
    Instant::now() + IDLE_TIMEOUT
}
