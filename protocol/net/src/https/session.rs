//! Server-side sessions. Each has one byte stream per direction, addressed by offset.

use std::collections::BTreeMap;
use std::io;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use bytes::{Buf, Bytes, BytesMut};
use futures::{FutureExt, Stream, StreamExt, stream};
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf};
use tokio::sync::Notify;
use tokio::time::timeout;
use tokio_util::sync::{CancellationToken, DropGuard};

use super::pipe::{PipeReader, PipeWriter, pipe};
use super::{HELD, gather};
use crate::limits::{CONNECTIONS_IN_MAX, PENDING_IN_MAX, TCP_SILENCE_MAX};

/// Maximum number of sessions, including those that are closing.
const SESSIONS_MAX: usize = 2 * (CONNECTIONS_IN_MAX as usize + PENDING_IN_MAX);

/// How long a client can still fetch buffered data after its connection has closed.
const LINGERS: Duration = Duration::from_secs(5);

/// A streamed response ends after this pause, so that a proxy that buffers it passes it on.
const STREAM_PAUSE_MAX: Duration = Duration::from_millis(250);

/// Maximum duration of a streamed response.
const STREAM_MAX: Duration = Duration::from_secs(5);

/// Why a request is refused.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub(super) enum Refused {
    /// The session has ended or never existed.
    #[error("this session has ended")]
    Ended,
    /// The requested bytes are no longer kept, so the session cannot go on.
    #[error("these bytes were lost on the way")]
    Lost,
    /// The stream cannot resume at the requested byte offset.
    #[error("bytes are missing before this place")]
    Misplaced,
    /// A newer request has replaced this one.
    #[error("a later request took the place of this one")]
    Replaced,
    /// The body was truncated. The bytes received so far are kept.
    #[error("the body broke off")]
    Broken,
    /// There are too many sessions.
    #[error("too many sessions")]
    Full,
    /// The sender has too many handshakes or test requests.
    #[error("too many requests")]
    Throttled,
}

/// The byte stream of an HTTPS session. Dropping it ends the session.
#[derive(Debug)]
pub(crate) struct SessionStream {
    up: PipeReader,
    down: PipeWriter,
    accepted: CancellationToken,
    _open: DropGuard,
}

impl SessionStream {
    /// Lets the session's requests proceed, because the handshake may begin.
    pub(super) fn accept(&self) {
        self.accepted.cancel();
    }
}

impl AsyncRead for SessionStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.up).poll_read(context, buffer)
    }
}

impl AsyncWrite for SessionStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.down).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.down).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.down).poll_shutdown(context)
    }
}

#[derive(Debug, Default)]
pub(super) struct Sessions(Mutex<BTreeMap<u128, Arc<Session>>>);

/// The state of one libp2p connection that is tunnelled through HTTP requests.
#[derive(Debug)]
pub(super) struct Session {
    up: Direction<Up>,
    down: Direction<Down>,
    /// When a request last began or ended.
    seen: Mutex<Instant>,
    /// A token that is cancelled when libp2p begins the handshake.
    accepted: CancellationToken,
    /// A token that is cancelled when libp2p drops the connection.
    closed: CancellationToken,
    /// Time of the first sweep after the connection closed.
    closed_at: OnceLock<Instant>,
}

/// The upload or download half of a session. Each half serves one request at a time, so a new
/// request cancels the previous one.
#[derive(Debug)]
struct Direction<T> {
    state: tokio::sync::Mutex<T>,
    later: Notify,
}

#[derive(Debug)]
struct Up {
    received: u64,
    pipe: PipeWriter,
}

#[derive(Debug)]
struct Down {
    /// The stream offset of `sent`. Earlier bytes cannot be sent again.
    offset: u64,
    /// The unacknowledged part of the last piece.
    sent: Bytes,
    /// The bytes for the next piece.
    kept: BytesMut,
    pipe: PipeReader,
    ended: Option<Instant>,
}

impl Down {
    /// Fills `kept`, waiting up to `patience` for the first byte. Cancel-safe.
    async fn gather_for(&mut self, patience: Duration) {
        if self.ended.is_none()
            && let Ok(Ok(false) | Err(_)) =
                timeout(patience, gather(&mut self.pipe, &mut self.kept)).await
        {
            self.ended = Some(Instant::now());
        }
    }
}

impl<T> Direction<T> {
    fn new(state: T) -> Self {
        Self {
            state: tokio::sync::Mutex::new(state),
            later: Notify::new(),
        }
    }

    async fn work<R>(
        &self,
        work: impl AsyncFnOnce(&mut T) -> Result<R, Refused>,
    ) -> Result<R, Refused> {
        self.later.notify_waiters();
        let later = self.later.notified();
        tokio::select! {
            biased;
            () = later => Err(Refused::Replaced),
            done = async { work(&mut *self.state.lock().await).await } => done,
        }
    }
}

impl Session {
    /// Creates a session, along with the byte stream through which libp2p uses it.
    fn begin() -> (Self, SessionStream) {
        let (to_connection, up) = pipe();
        let (down, from_connection) = pipe();
        let session = Self {
            up: Direction::new(Up {
                received: 0,
                pipe: to_connection,
            }),
            down: Direction::new(Down {
                offset: 0,
                sent: Bytes::new(),
                kept: BytesMut::new(),
                pipe: from_connection,
                ended: None,
            }),
            seen: Mutex::new(Instant::now()),
            accepted: CancellationToken::new(),
            closed: CancellationToken::new(),
            closed_at: OnceLock::new(),
        };

        let stream = SessionStream {
            up,
            down,
            accepted: session.accepted.clone(),
            _open: session.closed.clone().drop_guard(),
        };
        (session, stream)
    }

    /// Waits until the limits on handshakes have been checked, and fails if they refuse the session.
    pub(super) async fn accepted(&self) -> Result<(), Refused> {
        tokio::select! {
            biased;
            () = self.accepted.cancelled() => Ok(()),
            () = self.closed.cancelled() => Err(Refused::Throttled),
        }
    }

    /// Writes `body` to the connection, skipping bytes that were already received. `at` is the
    /// stream offset at which `body` starts.
    pub(super) async fn receive(
        &self,
        at: u64,
        mut body: impl Stream<Item = io::Result<Bytes>> + Unpin,
    ) -> Result<(), Refused> {
        self.touch();
        let received = self.up.work(async |up| {
            let mut known = up.received.checked_sub(at).ok_or(Refused::Misplaced)?;
            while let Some(bytes) = body.next().await {
                let mut bytes = bytes.map_err(|_| Refused::Broken)?;
                let skipped = usize::try_from(known)
                    .unwrap_or(usize::MAX)
                    .min(bytes.len());
                bytes.advance(skipped);
                known -= skipped as u64;

                while !bytes.is_empty() {
                    let written = up.pipe.write(&bytes).await.map_err(|_| Refused::Ended)?;
                    up.received += written as u64;
                    bytes.advance(written);
                }
            }
            Ok(())
        });

        let received = self.closed.run_until_cancelled(received).await;
        self.touch();
        received.unwrap_or(Err(Refused::Ended))
    }

    /// Returns the outgoing bytes from offset `at` onwards, and discards the earlier ones.
    ///
    /// Waits a limited time for new bytes, so the result may be empty.
    pub(super) async fn send(&self, at: u64) -> Result<Bytes, Refused> {
        self.touch();
        let sent = self.down.work(async |down| {
            let taken = at.checked_sub(down.offset).ok_or(Refused::Lost)?;
            let taken = usize::try_from(taken).unwrap_or(usize::MAX);
            if taken > down.sent.len() {
                return Err(Refused::Misplaced);
            }
            // Unlike `advance`, this frees the buffer once all of it is acknowledged.
            down.sent = down.sent.slice(taken..);
            down.offset = at;
            if !down.sent.is_empty() {
                return Ok(down.sent.clone());
            }

            down.gather_for(HELD).await;
            if down.kept.is_empty() && down.ended.is_some() {
                return Err(Refused::Ended);
            }
            down.sent = std::mem::take(&mut down.kept).freeze();
            Ok(down.sent.clone())
        });

        let sent = sent.await;
        self.touch();
        sent
    }

    /// Continues a response that has reached offset `at`, for as long as more bytes follow.
    ///
    /// Only the last piece is kept. If more than that is lost on the way, the session ends.
    pub(super) fn pieces_from(self: Arc<Self>, at: u64) -> impl Stream<Item = Bytes> + Send {
        let begun = Instant::now();
        stream::unfold((self, at), move |(session, at)| async move {
            if begun.elapsed() > STREAM_MAX {
                return None;
            }
            let piece = session.next_piece(at).await?;
            let at = at + piece.len() as u64;
            Some((piece, (session, at)))
        })
    }

    /// Returns the piece that begins at `at`, unless none comes in time or a later request has taken over.
    async fn next_piece(&self, at: u64) -> Option<Bytes> {
        let later = self.down.later.notified();
        let mut down = self.down.state.try_lock().ok()?;
        if down.offset + down.sent.len() as u64 != at {
            return None;
        }

        tokio::select! {
            biased;
            () = later => return None,
            () = down.gather_for(STREAM_PAUSE_MAX) => self.touch(),
        }
        if down.kept.is_empty() {
            return None;
        }
        down.offset = at;
        down.sent = std::mem::take(&mut down.kept).freeze();
        Some(down.sent.clone())
    }

    fn touch(&self) {
        *self.seen.lock().unwrap_or_else(PoisonError::into_inner) = Instant::now();
    }

    /// Returns whether the connection has been closed for longer than [`LINGERS`].
    fn is_expired(&self, now: Instant) -> bool {
        self.closed.is_cancelled() && now > *self.closed_at.get_or_init(|| now) + LINGERS
    }

    /// Returns whether an idle session has timed out or finished. Call this only while no request
    /// is in flight.
    fn is_over(&self) -> bool {
        let seen = *self.seen.lock().unwrap_or_else(PoisonError::into_inner);
        if seen.elapsed() > TCP_SILENCE_MAX {
            return true;
        }

        let Ok(mut down) = self.down.state.try_lock() else {
            return false;
        };
        let down = &mut *down;
        if down.ended.is_none()
            && let Some(Ok(false) | Err(_)) = gather(&mut down.pipe, &mut down.kept).now_or_never()
        {
            down.ended = Some(Instant::now());
        }
        let is_delivered = down.sent.is_empty() && down.kept.is_empty();
        down.ended
            .is_some_and(|ended| is_delivered || ended.elapsed() > LINGERS)
    }
}

impl Sessions {
    /// Returns the session with this number, creating it if it is unknown and the offset `at` is 0.
    /// The stream is returned only for a new session.
    pub(super) fn get(
        &self,
        number: u128,
        at: u64,
    ) -> Result<(Arc<Session>, Option<SessionStream>), Refused> {
        let mut sessions = self.lock();
        if let Some(session) = sessions.get(&number) {
            return Ok((Arc::clone(session), None));
        }
        if at > 0 {
            return Err(Refused::Ended);
        }
        if sessions.len() >= SESSIONS_MAX {
            return Err(Refused::Full);
        }

        let (session, connection) = Session::begin();
        let session = Arc::new(session);
        sessions.insert(number, Arc::clone(&session));
        Ok((session, Some(connection)))
    }

    /// Removes a session whose connection was refused or cannot go on.
    pub(super) fn forget(&self, number: u128) {
        self.lock().remove(&number);
    }

    /// Removes finished sessions. Requests keep a session alive only until it expires.
    pub(super) fn sweep(&self, now: Instant) {
        self.lock().retain(|_, session| {
            !session.is_expired(now) && (Arc::strong_count(session) > 1 || !session.is_over())
        });
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<u128, Arc<Session>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io;
    use std::sync::Arc;
    use std::time::Instant;

    use bytes::Bytes;
    use futures::stream;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::{LINGERS, Refused, Session, Sessions};

    async fn receive(session: &Session, at: u64, body: &[&'static str]) -> Result<(), Refused> {
        let chunks = body.iter().map(|text| match *text {
            "cut" => Err(io::ErrorKind::UnexpectedEof.into()),
            text => Ok(Bytes::from_static(text.as_bytes())),
        });
        session.receive(at, stream::iter(chunks)).await
    }

    #[tokio::test]
    async fn retried_upload_is_deduplicated() {
        let (session, mut connection) = Session::begin();
        assert_eq!(
            receive(&session, 0, &["Uel", "cut"]).await,
            Err(Refused::Broken)
        );
        receive(&session, 0, &["Uelzen"]).await.unwrap();
        receive(&session, 0, &["Uelzen"]).await.unwrap();
        receive(&session, 6, &[", Coesfeld"]).await.unwrap();
        let mut read = [0; 16];
        connection.read_exact(&mut read).await.unwrap();
        assert_eq!(&read, b"Uelzen, Coesfeld");
        assert_eq!(receive(&session, 17, &["!"]).await, Err(Refused::Misplaced));
    }

    #[tokio::test]
    async fn resends_unacknowledged_bytes() {
        let (session, mut connection) = Session::begin();
        connection.write_all(b"Uelzen").await.unwrap();
        assert_eq!(session.send(0).await.unwrap(), "Uelzen");
        assert_eq!(session.send(2).await.unwrap(), "lzen");
        connection.write_all(b", Coesfeld").await.unwrap();
        assert_eq!(session.send(6).await.unwrap(), ", Coesfeld");
        assert_eq!(session.send(5).await, Err(Refused::Lost), "forgotten");
        assert_eq!(
            session.send(17).await,
            Err(Refused::Misplaced),
            "not acknowledged"
        );
        drop(connection);
        assert_eq!(session.send(6).await.unwrap(), ", Coesfeld");
        assert_eq!(session.send(16).await, Err(Refused::Ended));
    }

    #[tokio::test]
    async fn new_request_replaces_pending_request() {
        let (session, mut connection) = Session::begin();
        let session = Arc::new(session);
        let waiting = tokio::spawn({
            let session = Arc::clone(&session);
            async move { session.send(0).await }
        });
        tokio::task::yield_now().await;
        let later = tokio::spawn({
            let session = Arc::clone(&session);
            async move { session.send(0).await }
        });
        assert_eq!(waiting.await.unwrap(), Err(Refused::Replaced));
        connection.write_all(b"Uelzen").await.unwrap();
        assert_eq!(later.await.unwrap().unwrap(), "Uelzen");
    }

    #[tokio::test]
    async fn last_piece_of_a_stream_can_be_sent_again() {
        let (session, mut connection) = Session::begin();
        connection.write_all(b"Uelzen").await.unwrap();
        session.send(0).await.unwrap();
        connection.write_all(b"Celle").await.unwrap();
        assert_eq!(session.next_piece(6).await.unwrap(), "Celle");
        assert_eq!(session.next_piece(11).await, None);
        assert_eq!(session.send(8).await.unwrap(), "lle");
    }

    #[tokio::test]
    async fn broken_stream_does_not_replace_a_later_request() {
        let (session, mut connection) = Session::begin();
        let (later, piece, ()) = tokio::join!(session.send(0), session.next_piece(0), async {
            connection.write_all(b"Uelzen").await.unwrap();
        });
        assert_eq!((later, piece), (Ok(Bytes::from("Uelzen")), None));
    }

    #[tokio::test]
    async fn sweep_removes_closed_session() {
        let sessions = Sessions::default();
        let connection = sessions.get(7, 0).unwrap().1.unwrap();
        sessions.sweep(Instant::now());
        assert!(sessions.get(7, 100).is_ok(), "its connection is open");
        drop(connection);
        sessions.sweep(Instant::now());
        assert_eq!(sessions.get(7, 100).err(), Some(Refused::Ended));
    }

    #[test]
    fn closed_session_expires_despite_requests() {
        let sessions = Sessions::default();
        let now = Instant::now();
        let (_in_flight, connection) = sessions.get(7, 0).unwrap();
        drop(connection);
        sessions.sweep(now);
        assert!(sessions.lock().contains_key(&7));
        sessions.sweep(now + 2 * LINGERS);
        assert!(sessions.lock().is_empty());
    }

    #[tokio::test]
    async fn stalled_upload_fails_when_the_connection_is_dropped() {
        let (session, connection) = Session::begin();
        let (received, ()) = tokio::join!(session.receive(0, stream::pending()), async {
            drop(connection)
        });
        assert_eq!(received, Err(Refused::Ended));
    }

    #[test]
    fn rejects_unknown_session() {
        let sessions = Sessions::default();
        assert_eq!(sessions.get(7, 100).err(), Some(Refused::Ended));
    }

    #[test]
    fn new_session_is_refused_at_the_session_limit() {
        let sessions = Sessions::default();
        let begun: Vec<_> = (0..10_000)
            .map_while(|number| sessions.get(number, 0).ok())
            .collect();
        assert_eq!(begun.len(), super::SESSIONS_MAX);
        assert_eq!(sessions.get(20_000, 0).err(), Some(Refused::Full));
    }

    #[tokio::test]
    async fn acknowledged_response_is_freed() {
        let (session, mut connection) = Session::begin();
        connection.write_all(b"Uelzen").await.unwrap();
        let response = session.send(0).await.unwrap();
        assert!(!response.is_unique(), "the session keeps no second copy");
        assert!(futures::FutureExt::now_or_never(session.send(6)).is_none());
        assert!(response.is_unique());
    }
}
