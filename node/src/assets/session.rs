//! A download stream to one peer. Responses are verified and written on a blocking thread.

use std::io::{self, Read};
use std::sync::Arc;
use std::time::Duration;

use bytes::{Buf, Bytes};
use futures::{AsyncReadExt, AsyncWrite};
use kreisnetz_blobs::{Blob, BlobStore, ReceiveError, WriteError};
use kreisnetz_catalog::groups::Groups;
use kreisnetz_identity::Digest;
use kreisnetz_net::frames;
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_net::peer_address::Contact;
use kreisnetz_net::streams::{OpenError, SyncStream};
use kreisnetz_protocol::limits::{
    HAVE_BYTES_MAX, IDLE_MS_MAX, REQUESTS_PER_HOLDER, TRANSFER_REQUEST_BYTES_MAX,
};
use kreisnetz_protocol::{
    DownloadInput, MessageError, TransferId, TransferRequest, TransferResponse,
};
use libp2p::PeerId;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout_at};

/// Capacity of the request queue.
const REQUESTS_MAX: usize = REQUESTS_PER_HOLDER + 4;
/// Read buffer size. Equals yamux's initial window, so that one read can drain it.
const READ_BUFFER_BYTES: usize = 256 * 1024;
/// Capacity of the queue between the stream and the verifier thread.
const CHUNKS_MAX: usize = 4;
/// Number of verified 16 KiB chunk groups between two progress reports.
const REPORT_EVERY_GROUPS: u64 = 16;
/// Timeout for dialling a peer and opening a stream.
const DIAL_TIMEOUT: Duration = Duration::from_secs(8);
/// Interval for redialling a peer while waiting for a connection. If both sides dial at once, both
/// attempts may be dropped.
const REDIAL_INTERVAL: Duration = Duration::from_secs(2);
/// Interval for polling the connection while dialling.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A request to the peer of a session.
#[derive(Debug)]
pub(super) enum SessionRequest {
    /// Asks which files of this manifest the peer has.
    Have(Digest),
    /// Requests chunk groups of one file.
    Groups {
        request: TransferId,
        blob: Blob,
        groups: Groups,
    },
}

/// An event from one peer's download stream.
#[derive(Debug)]
pub(super) enum SessionEvent {
    Input(DownloadInput<PeerId>),
    /// Writing to the local disk failed.
    WriteFailed(WriteError),
}

/// An event, with its peer and session number. The number lets the receiver ignore events from
/// closed sessions.
pub(super) type SessionReport = (PeerId, u64, SessionEvent);

/// A stream to a peer, open or being opened. Dropping it closes the stream.
#[derive(Debug)]
pub(super) struct Session {
    pub(super) number: u64,
    requests: mpsc::Sender<SessionRequest>,
    task: JoinHandle<()>,
}

impl Session {
    pub(super) fn spawn(
        number: u64,
        net: NetworkHandle,
        contact: Contact,
        store: Arc<BlobStore>,
        events: mpsc::Sender<SessionReport>,
    ) -> Self {
        let (requests, queue) = mpsc::channel(REQUESTS_MAX);
        let peer = contact.peer();
        let verifier = Verifier {
            peer,
            number,
            store,
            events,
        };
        let task = tokio::spawn(run(net, contact, queue, verifier));
        Self {
            number,
            requests,
            task,
        }
    }

    /// Queues a request. Drops it if the queue is full. The download later treats a dropped request
    /// as timed out.
    pub(super) fn send(&self, next: SessionRequest) {
        if self.requests.try_send(next).is_err() {
            tracing::debug!("file request queue is full; dropping request");
        }
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// Opens a file transfer stream, dialling the peer first if necessary.
pub(super) async fn open(net: &NetworkHandle, contact: &Contact) -> Option<SyncStream> {
    let deadline = Instant::now() + DIAL_TIMEOUT;
    let mut dialled: Option<Instant> = None;
    loop {
        match timeout_at(deadline, net.open_files(contact.peer()))
            .await
            .ok()?
            .ok()?
        {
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
    let deadline = Instant::now() + Duration::from_millis(IDLE_MS_MAX);
    let header = frames::read(stream, HAVE_BYTES_MAX, deadline)
        .await
        .ok()??;
    TransferResponse::decode(&header).ok()
}

async fn run(
    net: NetworkHandle,
    contact: Contact,
    mut queue: mpsc::Receiver<SessionRequest>,
    verifier: Verifier,
) {
    let (peer, number, events) = (verifier.peer, verifier.number, verifier.events.clone());
    if let Some(stream) = open(&net, &contact).await {
        let (mut reader, mut writer) = stream.split();
        let (chunks, incoming) = mpsc::channel(CHUNKS_MAX);
        let (pending, open) = mpsc::channel(REQUESTS_MAX);
        let verifying = tokio::task::spawn_blocking(move || {
            verifier.run(
                open,
                Incoming {
                    chunks: incoming,
                    current: Bytes::new(),
                },
            )
        });
        let receive = async move {
            let mut buffer = vec![0; READ_BUFFER_BYTES];
            while let Ok(read @ 1..) = reader.read(&mut buffer).await {
                if chunks
                    .send(Bytes::copy_from_slice(&buffer[..read]))
                    .await
                    .is_err()
                {
                    return;
                }
            }
        };
        let send = async move {
            while let Some(next) = queue.recv().await {
                let request = to_wire(&next);
                if pending.send(next).await.is_err() || write(&mut writer, &request).await.is_err()
                {
                    return;
                }
            }
        };
        tokio::select! {
            () = receive => {}
            () = send => {}
        }
        let _ = verifying.await;
    }
    let _ = events
        .send((
            peer,
            number,
            SessionEvent::Input(DownloadInput::Lost { peer }),
        ))
        .await;
}

async fn write(
    writer: &mut (impl AsyncWrite + Unpin),
    request: &TransferRequest,
) -> Result<(), frames::FrameError> {
    let deadline = Instant::now() + Duration::from_millis(IDLE_MS_MAX);
    frames::write(
        writer,
        &request.encode(),
        TRANSFER_REQUEST_BYTES_MAX,
        deadline,
    )
    .await
}

fn to_wire(next: &SessionRequest) -> TransferRequest {
    match next {
        SessionRequest::Have(digest) => TransferRequest::Have { digest: *digest },
        SessionRequest::Groups { blob, groups, .. } => TransferRequest::Groups {
            root: *blob.root(),
            size: blob.size(),
            groups: groups.clone(),
        },
    }
}

/// Verifies and stores responses on a blocking thread.
struct Verifier {
    peer: PeerId,
    number: u64,
    store: Arc<BlobStore>,
    events: mpsc::Sender<SessionReport>,
}

/// The session has ended.
struct SessionEnded;

impl Verifier {
    fn run(self, mut in_flight: mpsc::Receiver<SessionRequest>, mut incoming: Incoming) {
        while let Some(next) = in_flight.blocking_recv() {
            if self.handle_response(&next, &mut incoming).is_err() {
                return;
            }
        }
    }

    fn handle_response(
        &self,
        next: &SessionRequest,
        incoming: &mut Incoming,
    ) -> Result<(), SessionEnded> {
        let peer = self.peer;
        let header = incoming.frame().map_err(|_| SessionEnded)?;
        match (next, TransferResponse::decode(&header)) {
            (_, Ok(TransferResponse::Busy(millis))) => {
                self.report(DownloadInput::Busy { peer, millis })?;
                Err(SessionEnded)
            }
            (SessionRequest::Have(_), Ok(TransferResponse::Have(have))) => {
                self.report(DownloadInput::Has { peer, have })
            }
            (SessionRequest::Groups { request, .. }, Ok(TransferResponse::Absent)) => {
                self.report(DownloadInput::Absent {
                    peer,
                    request: *request,
                })
            }
            (
                SessionRequest::Groups {
                    request,
                    blob,
                    groups,
                },
                Ok(TransferResponse::Follows(bytes)),
            ) if bytes == blob.slice_bytes(groups) => {
                self.receive_groups(*request, blob, groups, incoming)
            }
            // A body of unknown length may follow, so the stream is unusable. This is not an
            // offence.
            (_, Err(MessageError::UnknownType(_))) => Err(SessionEnded),
            // If a response does not match its request, later responses cannot be trusted either.
            _ => {
                self.report(DownloadInput::WrongGroup { peer })?;
                Err(SessionEnded)
            }
        }
    }

    fn receive_groups(
        &self,
        request: TransferId,
        blob: &Blob,
        groups: &Groups,
        incoming: &mut Incoming,
    ) -> Result<(), SessionEnded> {
        let peer = self.peer;
        let mut verified = Groups::none();
        let result = self
            .store
            .partial(blob)
            .map_err(ReceiveError::Write)
            .and_then(|partial| {
                partial.receive(groups, incoming, |group| {
                    verified.insert(group..group + 1);
                    if verified.count() >= REPORT_EVERY_GROUPS {
                        let groups = std::mem::take(&mut verified);
                        let _ = self.report(DownloadInput::Verified {
                            peer,
                            request,
                            groups,
                        });
                    }
                })
            });
        if !verified.is_empty() {
            self.report(DownloadInput::Verified {
                peer,
                request,
                groups: verified,
            })?;
        }
        match result {
            Ok(()) => self.report(DownloadInput::Completed { peer, request }),
            Err(ReceiveError::InvalidGroup { group }) => {
                tracing::warn!(%peer, group, "holder sent a corrupt chunk group");
                self.report(DownloadInput::WrongGroup { peer })?;
                Err(SessionEnded)
            }
            Err(ReceiveError::Truncated(_)) => Err(SessionEnded),
            Err(ReceiveError::Write(error)) => {
                let _ = self.events.blocking_send((
                    peer,
                    self.number,
                    SessionEvent::WriteFailed(error),
                ));
                Err(SessionEnded)
            }
        }
    }

    fn report(&self, input: DownloadInput<PeerId>) -> Result<(), SessionEnded> {
        self.events
            .blocking_send((self.peer, self.number, SessionEvent::Input(input)))
            .map_err(|_| SessionEnded)
    }
}

/// Blocking reader for the stream's incoming bytes.
struct Incoming {
    chunks: mpsc::Receiver<Bytes>,
    current: Bytes,
}

impl Incoming {
    /// Reads a length-prefixed response header.
    fn frame(&mut self) -> io::Result<Vec<u8>> {
        let mut length = [0; frames::LENGTH_BYTES];
        self.read_exact(&mut length)?;
        let length = usize::try_from(u32::from_be_bytes(length)).unwrap_or(usize::MAX);
        if length > HAVE_BYTES_MAX {
            return Err(io::ErrorKind::InvalidData.into());
        }
        let mut frame = vec![0; length];
        self.read_exact(&mut frame)?;
        Ok(frame)
    }
}

impl Read for Incoming {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.current.is_empty() {
            match self.chunks.blocking_recv() {
                Some(chunk) => self.current = chunk,
                None => return Ok(0),
            }
        }
        let length = buffer.len().min(self.current.len());
        self.current.copy_to_slice(&mut buffer[..length]);
        Ok(length)
    }
}
