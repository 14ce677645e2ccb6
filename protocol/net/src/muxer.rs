//! yamux with a limit on its receive windows.
//!
//! A peer can make a window grow, and then fill it with bytes that we do not read. `libp2p-yamux` has no
//! setting for the total, which is 1 GiB for each connection, so we adapt the `yamux` crate ourselves.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::future::{Ready, ready};
use std::pin::Pin;
use std::task::{Context, Poll};

use futures::{AsyncRead, AsyncWrite};
use libp2p::core::UpgradeInfo;
use libp2p::core::muxing::{StreamMuxer, StreamMuxerEvent};
use libp2p::core::upgrade::{InboundConnectionUpgrade, OutboundConnectionUpgrade};
use yamux::{Config, Connection, ConnectionError, DEFAULT_CREDIT, Mode, Stream};

use super::limits::{CONNECTION_STREAMS_MAX, WINDOW_GROWTH_MAX};

/// The upgrade of a connection to a [`Muxer`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct Yamux;

impl UpgradeInfo for Yamux {
    type Info = &'static str;
    type InfoIter = [&'static str; 1];

    fn protocol_info(&self) -> Self::InfoIter {
        ["/yamux/1.0.0"]
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> InboundConnectionUpgrade<S> for Yamux {
    type Output = Muxer<S>;
    type Error = Infallible;
    type Future = Ready<Result<Muxer<S>, Infallible>>;

    fn upgrade_inbound(self, socket: S, _: Self::Info) -> Self::Future {
        ready(Ok(Muxer::new(socket, Mode::Server)))
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> OutboundConnectionUpgrade<S> for Yamux {
    type Output = Muxer<S>;
    type Error = Infallible;
    type Future = Ready<Result<Muxer<S>, Infallible>>;

    fn upgrade_outbound(self, socket: S, _: Self::Info) -> Self::Future {
        ready(Ok(Muxer::new(socket, Mode::Client)))
    }
}

#[derive(Debug)]
pub(crate) struct Muxer<S> {
    connection: Connection<S>,
    /// The peer's streams that libp2p has not taken yet. They count against the limit on streams.
    arrived: VecDeque<Stream>,
}

impl<S: AsyncRead + AsyncWrite + Unpin> Muxer<S> {
    fn new(socket: S, mode: Mode) -> Self {
        let initial = CONNECTION_STREAMS_MAX * DEFAULT_CREDIT as usize;
        let mut config = Config::default();
        config.set_max_num_streams(CONNECTION_STREAMS_MAX);
        config.set_max_connection_receive_window(Some(initial + WINDOW_GROWTH_MAX));
        Self {
            connection: Connection::new(socket, config, mode),
            arrived: VecDeque::new(),
        }
    }

    /// Does all reading and writing of the connection, until the peer opens a stream.
    fn drive(&mut self, context: &mut Context<'_>) -> Poll<Result<Stream, ConnectionError>> {
        let next = self.connection.poll_next_inbound(context);
        next.map(|stream| stream.unwrap_or(Err(ConnectionError::Closed)))
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> StreamMuxer for Muxer<S> {
    type Substream = Stream;
    type Error = ConnectionError;

    fn poll_inbound(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<Stream, ConnectionError>> {
        match self.arrived.pop_front() {
            Some(stream) => Poll::Ready(Ok(stream)),
            None => self.drive(context),
        }
    }

    fn poll_outbound(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<Stream, ConnectionError>> {
        self.connection.poll_new_outbound(context)
    }

    fn poll_close(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<(), ConnectionError>> {
        self.connection.poll_close(context)
    }

    fn poll(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Result<StreamMuxerEvent, ConnectionError>> {
        if let Poll::Ready(stream) = self.drive(context)? {
            self.arrived.push_back(stream);
            // The connection has more to do, and the same task takes the stream.
            context.waker().wake_by_ref();
        }
        Poll::Pending
    }
}
