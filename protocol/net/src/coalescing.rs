//! Coalesces yamux writes to reduce the number of TLS records and system calls.
//!
//! Yamux writes a frame's header and body separately and flushes after each frame. TLS sends every
//! write immediately, so a small response would otherwise take a dozen packets.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::{Buf, BytesMut};
use futures::{AsyncRead, AsyncWrite};
use libp2p::core::UpgradeInfo;
use libp2p::core::upgrade::{InboundConnectionUpgrade, OutboundConnectionUpgrade};

/// Maximum size of the write buffer: four full TLS records.
const BUFFER_BYTES_MAX: usize = 64 * 1024;
/// Once the write buffer exceeds this size, it is grown to its maximum capacity in one step.
const BULK_BYTES: usize = 8 * 1024;

/// A connection upgrade that adds [`Coalescing`] below the multiplexer `U`.
#[derive(Clone, Debug)]
pub(crate) struct Coalesced<U>(pub(crate) U);

impl<U: UpgradeInfo> UpgradeInfo for Coalesced<U> {
    type Info = U::Info;
    type InfoIter = U::InfoIter;

    fn protocol_info(&self) -> Self::InfoIter {
        self.0.protocol_info()
    }
}

impl<S, U: InboundConnectionUpgrade<Coalescing<S>>> InboundConnectionUpgrade<S> for Coalesced<U> {
    type Output = U::Output;
    type Error = U::Error;
    type Future = U::Future;

    fn upgrade_inbound(self, stream: S, info: Self::Info) -> Self::Future {
        self.0.upgrade_inbound(Coalescing::new(stream), info)
    }
}

impl<S, U: OutboundConnectionUpgrade<Coalescing<S>>> OutboundConnectionUpgrade<S> for Coalesced<U> {
    type Output = U::Output;
    type Error = U::Error;
    type Future = U::Future;

    fn upgrade_outbound(self, stream: S, info: Self::Info) -> Self::Future {
        self.0.upgrade_outbound(Coalescing::new(stream), info)
    }
}

/// A stream that combines small writes into larger ones.
///
/// A flush yields once, so that further writes can join the buffer.
#[derive(Debug)]
pub(crate) struct Coalescing<S> {
    inner: S,
    buffer: BytesMut,
    /// Whether something was written since the last attempt to flush.
    has_grown: bool,
}

impl<S> Coalescing<S> {
    fn new(inner: S) -> Self {
        Self {
            inner,
            buffer: BytesMut::new(),
            has_grown: false,
        }
    }
}

impl<S: AsyncWrite + Unpin> Coalescing<S> {
    fn poll_drain(&mut self, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        while !self.buffer.is_empty() {
            match ready!(Pin::new(&mut self.inner).poll_write(context, &self.buffer))? {
                0 => return Poll::Ready(Err(io::ErrorKind::WriteZero.into())),
                written => self.buffer.advance(written),
            }
        }
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Coalescing<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.inner).poll_read(context, buffer)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Coalescing<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        if self.buffer.len() == BUFFER_BYTES_MAX {
            ready!(self.poll_drain(context))?;
        }
        let taken = bytes.len().min(BUFFER_BYTES_MAX - self.buffer.len());
        if self.buffer.len() + taken > BULK_BYTES {
            let spare = BUFFER_BYTES_MAX - self.buffer.len();
            self.buffer.reserve(spare);
        }
        self.buffer.extend_from_slice(&bytes[..taken]);
        self.has_grown = true;
        Poll::Ready(Ok(taken))
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        if std::mem::take(&mut self.has_grown) {
            context.waker().wake_by_ref();
            return Poll::Pending;
        }
        ready!(self.poll_drain(context))?;
        self.buffer = BytesMut::new();
        Pin::new(&mut self.inner).poll_flush(context)
    }

    fn poll_close(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        ready!(self.poll_drain(context))?;
        Pin::new(&mut self.inner).poll_close(context)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures::{AsyncReadExt, AsyncWriteExt, FutureExt};
    use tokio_util::compat::TokioAsyncReadCompatExt;

    use super::*;

    #[tokio::test]
    async fn coalesces_consecutive_frames() {
        let mut stream = Coalescing::new(Vec::new());
        for frame in [b"kuu", b"bu!"] {
            stream.write_all(frame).await.unwrap();
            assert!(stream.flush().now_or_never().is_none());
        }
        assert!(stream.inner.is_empty());
        stream.flush().await.unwrap();
        assert_eq!(stream.inner, b"kuubu!");
        assert_eq!(stream.buffer.capacity(), 0);
    }

    #[tokio::test]
    async fn close_flushes_buffered_data() {
        let (near, far) = tokio::io::duplex(1_000);
        let sent: Vec<u8> = (0..=250).cycle().take(3 * BUFFER_BYTES_MAX + 7).collect();
        let mut near = Coalescing::new(near.compat());
        let mut far = far.compat();
        let mut received = Vec::new();
        let sending = async {
            near.write_all(&sent).await?;
            near.close().await
        };
        tokio::try_join!(sending, far.read_to_end(&mut received)).unwrap();
        assert_eq!(received, sent);
    }
}
