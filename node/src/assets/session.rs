//! A download stream to one peer. Responses are verified and written on a blocking thread.

use std::io::{self, Read};
use std::sync::Arc;
use std::time::Duration;

use bytes::{Buf, Bytes};
use futures::{AsyncReadExt, AsyncWrite};
use kreisnetz_blobs::{Blob, BlobStore, TakeError, WriteError};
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

/// Capacity of the request queue. Covers all outstanding group requests and a `Have` request.
const ASKS_MAX: usize = REQUESTS_PER_HOLDER + 4;
/// Read buffer size. Equals yamux's initial window, so that one read can drain it.
const PIECE_BYTES: usize = 256 * 1024;
/// Capacity of the queue between the stream and the verifier thread.
const PIECES_MAX: usize = 4;
/// Progress is reported each time this many groups have been verified.
const TELL_EVERY: u64 = 16;
/// Timeout for dialling a peer and opening a stream.
const DIAL_WITHIN: Duration = Duration::from_secs(8);
/// Redial interval. If both sides dial simultaneously, both attempts may be dropped.
const DIAL_AGAIN: Duration = Duration::from_secs(2);
/// Interval for polling the connection while dialling.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// A request to the peer of a session.
#[derive(Debug)]
pub(super) enum Ask {
    /// Asks which files of this manifest the peer has.
    Have(Digest),
    /// Requests chunk groups of one file.
    Groups {
        request: TransferId,
        blob: Blob,
        groups: Groups,
    },
}

/// An event that a session reports to the fetch.
#[derive(Debug)]
pub(super) enum SessionEvent {
    Happened(DownloadInput<PeerId>),
    /// Writing to the local disk failed.
    NotWritten(WriteError),
}

/// An event with its peer and session number. The number is used to ignore events from dropped
/// sessions.
pub(super) type SessionReport = (PeerId, u64, SessionEvent);

/// A stream to a peer, open or being opened. Dropping it closes the stream.
#[derive(Debug)]
pub(super) struct Session {
    pub(super) number: u64,
    asks: mpsc::Sender<Ask>,
    task: JoinHandle<()>,
}

impl Session {
    pub(super) fn begin(
        number: u64,
        net: NetworkHandle,
        contact: Contact,
        store: Arc<BlobStore>,
        told: mpsc::Sender<SessionReport>,
    ) -> Self {
        let (asks, questions) = mpsc::channel(ASKS_MAX);
        let peer = contact.peer();
        let taker = Taker {
            peer,
            number,
            store,
            told,
        };
        let task = tokio::spawn(run(net, contact, questions, taker));
        Self { number, asks, task }
    }

    /// Queues a request. If the queue is full, the request is dropped and times out in the download
    /// state machine.
    pub(super) fn ask(&self, ask: Ask) {
        if self.asks.try_send(ask).is_err() {
            tracing::debug!("a question for files found no room");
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
    let deadline = Instant::now() + DIAL_WITHIN;
    let mut dialled: Option<Instant> = None;
    loop {
        match timeout_at(deadline, net.open_files(contact.peer()))
            .await
            .ok()?
            .ok()?
        {
            Ok(stream) => return Some(stream),
            Err(OpenError::NotConnected) if Instant::now() < deadline => {
                if dialled.is_none_or(|dialled| dialled.elapsed() >= DIAL_AGAIN) {
                    dialled = Some(Instant::now());
                    if !net.connect(contact.clone()).await.ok()? {
                        return None;
                    }
                }
                sleep(LOOK_EVERY).await;
            }
            Err(OpenError::TooMany) if Instant::now() < deadline => sleep(LOOK_EVERY).await,
            Err(error) => {
                tracing::debug!(peer = %contact.peer(), %error, "no stream of files");
                return None;
            }
        }
    }
}

/// Sends one request and returns the response header.
pub(super) async fn ask(
    stream: &mut SyncStream,
    request: &TransferRequest,
) -> Option<TransferResponse> {
    write(stream, request).await.ok()?;
    let deadline = Instant::now() + Duration::from_millis(IDLE_MS_MAX);
    let head = frames::read(stream, HAVE_BYTES_MAX, deadline)
        .await
        .ok()??;
    TransferResponse::decode(&head).ok()
}

async fn run(
    net: NetworkHandle,
    contact: Contact,
    mut questions: mpsc::Receiver<Ask>,
    taker: Taker,
) {
    let (peer, number, told) = (taker.peer, taker.number, taker.told.clone());
    if let Some(stream) = open(&net, &contact).await {
        let (mut reading, mut writing) = stream.split();
        let (pieces, incoming) = mpsc::channel(PIECES_MAX);
        let (pending, open) = mpsc::channel(ASKS_MAX);
        let taking = tokio::task::spawn_blocking(move || {
            taker.take_all(
                open,
                Incoming {
                    pieces: incoming,
                    current: Bytes::new(),
                },
            )
        });
        let pumping = async move {
            let mut buffer = vec![0; PIECE_BYTES];
            while let Ok(read @ 1..) = reading.read(&mut buffer).await {
                if pieces
                    .send(Bytes::copy_from_slice(&buffer[..read]))
                    .await
                    .is_err()
                {
                    return;
                }
            }
        };
        let asking = async move {
            while let Some(ask) = questions.recv().await {
                let request = request(&ask);
                if pending.send(ask).await.is_err() || write(&mut writing, &request).await.is_err()
                {
                    return;
                }
            }
        };
        tokio::select! {
            () = pumping => {}
            () = asking => {}
        }
        let _ = taking.await;
    }
    let _ = told
        .send((
            peer,
            number,
            SessionEvent::Happened(DownloadInput::Lost { peer }),
        ))
        .await;
}

async fn write(
    writing: &mut (impl AsyncWrite + Unpin),
    request: &TransferRequest,
) -> Result<(), frames::FrameError> {
    let deadline = Instant::now() + Duration::from_millis(IDLE_MS_MAX);
    frames::write(
        writing,
        &request.encode(),
        TRANSFER_REQUEST_BYTES_MAX,
        deadline,
    )
    .await
}

fn request(ask: &Ask) -> TransferRequest {
    match ask {
        Ask::Have(digest) => TransferRequest::Have { digest: *digest },
        Ask::Groups { blob, groups, .. } => TransferRequest::Groups {
            root: *blob.root(),
            size: blob.size(),
            groups: groups.clone(),
        },
    }
}

/// Verifies and stores responses on a blocking thread.
struct Taker {
    peer: PeerId,
    number: u64,
    store: Arc<BlobStore>,
    told: mpsc::Sender<SessionReport>,
}

/// The session has ended.
struct Over;

impl Taker {
    fn take_all(self, mut open: mpsc::Receiver<Ask>, mut incoming: Incoming) {
        while let Some(ask) = open.blocking_recv() {
            if self.take(&ask, &mut incoming).is_err() {
                return;
            }
        }
    }

    fn take(&self, ask: &Ask, incoming: &mut Incoming) -> Result<(), Over> {
        let peer = self.peer;
        let head = incoming.frame().map_err(|_| Over)?;
        match (ask, TransferResponse::decode(&head)) {
            (_, Ok(TransferResponse::Busy(millis))) => {
                self.tell(DownloadInput::Busy { peer, millis })?;
                Err(Over)
            }
            (Ask::Have(_), Ok(TransferResponse::Have(have))) => {
                self.tell(DownloadInput::Has { peer, have })
            }
            (Ask::Groups { request, .. }, Ok(TransferResponse::Absent)) => {
                self.tell(DownloadInput::Absent {
                    peer,
                    request: *request,
                })
            }
            (
                Ask::Groups {
                    request,
                    blob,
                    groups,
                },
                Ok(TransferResponse::Follows(bytes)),
            ) if bytes == blob.slice_bytes(groups) => {
                self.take_groups(*request, blob, groups, incoming)
            }
            // A body of unknown length may follow, so the stream is unusable. This is not an
            // offence.
            (_, Err(MessageError::UnknownType(_))) => Err(Over),
            // After a response that does not match its request, later ones cannot be trusted
            // either.
            _ => {
                self.tell(DownloadInput::WrongGroup { peer })?;
                Err(Over)
            }
        }
    }

    fn take_groups(
        &self,
        request: TransferId,
        blob: &Blob,
        groups: &Groups,
        incoming: &mut Incoming,
    ) -> Result<(), Over> {
        let peer = self.peer;
        let mut came = Groups::none();
        let taken = self
            .store
            .partial(blob)
            .map_err(TakeError::Write)
            .and_then(|partial| {
                partial.take(groups, incoming, |group| {
                    came.insert(group..group + 1);
                    if came.count() >= TELL_EVERY {
                        let groups = std::mem::take(&mut came);
                        let _ = self.tell(DownloadInput::Verified {
                            peer,
                            request,
                            groups,
                        });
                    }
                })
            });
        if !came.is_empty() {
            self.tell(DownloadInput::Verified {
                peer,
                request,
                groups: came,
            })?;
        }
        match taken {
            Ok(()) => self.tell(DownloadInput::Completed { peer, request }),
            Err(TakeError::WrongGroup { group }) => {
                tracing::warn!(%peer, group, "a holder sent a wrong group");
                self.tell(DownloadInput::WrongGroup { peer })?;
                Err(Over)
            }
            Err(TakeError::BrokenOff(_)) => Err(Over),
            Err(TakeError::Write(error)) => {
                let _ =
                    self.told
                        .blocking_send((peer, self.number, SessionEvent::NotWritten(error)));
                Err(Over)
            }
        }
    }

    fn tell(&self, input: DownloadInput<PeerId>) -> Result<(), Over> {
        self.told
            .blocking_send((self.peer, self.number, SessionEvent::Happened(input)))
            .map_err(|_| Over)
    }
}

/// Blocking reader for the stream's incoming bytes.
struct Incoming {
    pieces: mpsc::Receiver<Bytes>,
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
            match self.pieces.blocking_recv() {
                Some(piece) => self.current = piece,
                None => return Ok(0),
            }
        }
        let length = buffer.len().min(self.current.len());
        self.current.copy_to_slice(&mut buffer[..length]);
        Ok(length)
    }
}
