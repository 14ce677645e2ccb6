//! Limits the time for closing a multiplexed connection.
//!
//! Yamux flushes its pending frames before it closes, and libp2p waits for that without a timeout.
//! A peer that does not read could otherwise keep its connection slot.

use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use futures::FutureExt;
use libp2p::core::muxing::{StreamMuxer, StreamMuxerEvent};
use tokio::time::{Sleep, sleep};

/// A multiplexer that abandons a graceful close after a timeout.
pub(crate) struct CloseTimeout<M> {
    inner: M,
    timeout: Duration,
    /// Started by the first call to `poll_close`.
    timer: Option<Pin<Box<Sleep>>>,
}

impl<M> CloseTimeout<M> {
    pub(crate) fn new(inner: M, timeout: Duration) -> Self {
        Self {
            inner,
            timeout,
            timer: None,
        }
    }
}

impl<M: StreamMuxer + Unpin> StreamMuxer for CloseTimeout<M> {
    type Substream = M::Substream;
    type Error = M::Error;

    fn poll_inbound(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<Self::Substream, Self::Error>> {
        Pin::new(&mut self.inner).poll_inbound(context)
    }

    fn poll_outbound(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<Self::Substream, Self::Error>> {
        Pin::new(&mut self.inner).poll_outbound(context)
    }

    fn poll_close(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<(), Self::Error>> {
        if let Poll::Ready(closed) = Pin::new(&mut self.inner).poll_close(context) {
            return Poll::Ready(closed);
        }
        let timeout = self.timeout;
        let timer = self.timer.get_or_insert_with(|| Box::pin(sleep(timeout)));
        // The caller then drops the multiplexer, which closes the socket.
        timer.poll_unpin(context).map(Ok)
    }

    fn poll(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<StreamMuxerEvent, Self::Error>> {
        Pin::new(&mut self.inner).poll(context)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use libp2p::core::muxing::StreamMuxerExt;
    use libp2p::core::upgrade::OutboundConnectionUpgrade;
    use libp2p::yamux;
    use tokio::time::timeout;
    use tokio_util::compat::TokioAsyncReadCompatExt;

    use super::CloseTimeout;

    #[tokio::test]
    async fn close_ends_if_peer_does_not_read() {
        let (near, _far) = tokio::io::duplex(1);
        let upgrade = yamux::Config::default().upgrade_outbound(near.compat(), "/yamux/1.0.0");
        let close = CloseTimeout::new(upgrade.await.unwrap(), Duration::ZERO).close();
        let closed = timeout(Duration::from_secs(60), close).await;
        assert!(matches!(closed, Ok(Ok(()))));
    }
}
