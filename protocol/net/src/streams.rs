//! Streams for `/kreisnetz/sync/2` and `/kreisnetz/files/2` over existing connections.
//!
//! This replaces `libp2p-stream`, which leaks a channel per connection (so reconnecting exhausts
//! memory), dials disconnected peers implicitly, picks a connection at random, and drops inbound
//! streams when its queue is full.
//!
//! Our behaviour never dials and delivers every stream as a swarm event. Streams over the limit are
//! marked so that the driver can respond with BUSY.

mod behaviour;
mod handler;

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::{fmt, io};

use futures::{AsyncRead, AsyncReadExt, AsyncWrite};
use libp2p::{PeerId, StreamProtocol};
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, timeout_at};

use super::frames::{self, FrameError};
use super::traffic::Traffic;

pub use behaviour::Streams;

/// The protocol of a stream. Each protocol has its own limits, so file transfers never block
/// catalogs.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum StreamKind {
    /// The protocol for replicating catalogs.
    #[default]
    Sync,
    /// The protocol for transferring files.
    Files,
}

impl StreamKind {
    pub const fn protocol(self) -> StreamProtocol {
        match self {
            Self::Sync => StreamProtocol::new("/kreisnetz/sync/2"),
            Self::Files => StreamProtocol::new("/kreisnetz/files/2"),
        }
    }
}

/// A stream event, tagged with its protocol.
#[derive(Debug)]
pub struct ProtocolEvent {
    pub kind: StreamKind,
    pub event: StreamEvent,
}

/// Maximum number of bytes drained from a refused request. Draining ensures that the peer receives
/// the response instead of a reset.
const REFUSED_BYTES_MAX: usize = 8 * 1024;

/// Maximum size of a write, and thus of a yamux frame.
///
/// Larger frames would make jemalloc request each receive buffer from the kernel, which costs an
/// eighth of a transfer's CPU time.
const WRITE_BYTES_MAX: usize = 14 * 1024;

/// A bidirectional byte stream.
pub trait Duplex: AsyncRead + AsyncWrite + Send + Unpin {}

impl<S: AsyncRead + AsyncWrite + Send + Unpin> Duplex for S {}

/// Identifies a pending request to open a stream.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct OpenId(u64);

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum OpenError {
    /// The peer is not connected, or the connection closed.
    #[error("not connected")]
    NotConnected,
    /// The connection's stream limit was reached.
    #[error("too many open streams")]
    TooMany,
    #[error("the peer did not answer in time")]
    Timeout,
    #[error("the stream failed: {0}")]
    Failed(String),
}

/// A stream event. Each stream should be handled in its own task.
#[derive(Debug)]
pub enum StreamEvent {
    Arrived {
        peer: PeerId,
        stream: SyncStream,
    },
    /// A peer opened more streams than allowed. The stream should be passed to [`refuse`].
    Excess {
        stream: SyncStream,
    },
    /// An outbound stream is ready.
    Opened {
        id: OpenId,
        stream: SyncStream,
    },
    OpenFailed {
        id: OpenId,
        error: OpenError,
    },
}

/// A stream that counts against its connection's limit until it is dropped.
pub struct SyncStream {
    stream: libp2p::Stream,
    traffic: Traffic,
    _counted: OwnedSemaphorePermit,
    /// Marks the peer as in use while the stream exists.
    _used: Option<Arc<()>>,
}

impl SyncStream {
    fn new(stream: libp2p::Stream, traffic: Traffic, counted: OwnedSemaphorePermit) -> Self {
        Self {
            stream,
            traffic,
            _counted: counted,
            _used: None,
        }
    }
}

impl fmt::Debug for SyncStream {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("SyncStream")
    }
}

impl AsyncRead for SyncStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<usize>> {
        let read = Pin::new(&mut self.stream).poll_read(context, buffer);
        if let Poll::Ready(Ok(bytes)) = read {
            self.traffic.stream_in(bytes);
        }
        read
    }
}

impl AsyncWrite for SyncStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &[u8],
    ) -> Poll<io::Result<usize>> {
        let buffer = &buffer[..buffer.len().min(WRITE_BYTES_MAX)];
        let written = Pin::new(&mut self.stream).poll_write(context, buffer);
        if let Poll::Ready(Ok(bytes)) = written {
            self.traffic.stream_out(bytes);
        }
        written
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_close(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_close(context)
    }
}

/// Responds with a single frame (normally BUSY) and closes the stream, without parsing the request.
///
/// # Errors
///
/// As for [`frames::write`]. Errors can be ignored.
pub async fn refuse(
    mut stream: impl Duplex,
    response: &[u8],
    deadline: Instant,
) -> Result<(), FrameError> {
    frames::write(&mut stream, response, response.len(), deadline).await?;
    frames::finish(&mut stream, deadline).await?;
    let request = stream.take(REFUSED_BYTES_MAX as u64);
    let mut nowhere = futures::io::sink();
    let reading = futures::io::copy(request, &mut nowhere);
    timeout_at(deadline, reading)
        .await
        .map_err(|_| FrameError::Deadline)??;
    Ok(())
}
