//! A connection to a node over TCP, TLS 1.3 and yamux, from any loopback address.
//!
//! Outbound streams are not throttled. Inbound requests go to a handler supplied by the attack.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::io;
use std::task::Poll;
use std::time::Duration;

use ciborium::Value;
use futures::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use libp2p::core::muxing::StreamMuxerExt;
use libp2p::core::upgrade::{OutboundConnectionUpgrade, Version};
use libp2p::{tcp, tls, yamux};
use multistream_select::{dialer_select_proto, listener_select_proto};
use tokio::sync::{mpsc, oneshot};
use tokio::time::timeout;

use super::sync::{self, Handler};
use super::{Stream, Target, Visitor};

/// Timeout for the handshake and for each step of opening a stream.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Timeout for the first frame of a response.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);
const PING: &str = "/ipfs/ping/1.0.0";
pub(crate) const FILE_PROTOCOL: &str = "/kreisnetz/files/2";
/// Offset that distinguishes the type codes of file requests from those of sync requests.
pub(super) const FILE_REQUESTS: u64 = 1_000;
const FILE_ABSENT: u64 = 3;
/// The gossipsub protocol id.
pub(super) const GOSSIP: &str = "/meshsub/1.2.0";

/// A connection that stays open until it is dropped or the node closes it.
#[derive(Debug)]
pub(crate) struct Connection {
    open_requests: mpsc::UnboundedSender<oneshot::Sender<yamux::Stream>>,
}

impl Connection {
    /// Dials a node and negotiates TLS and yamux.
    ///
    /// This succeeds even if the node is at its connection limit, but the node then closes the
    /// connection.
    ///
    /// # Errors
    ///
    /// Fails if a handshake fails or times out.
    pub(crate) async fn open(
        target: &Target,
        visitor: &Visitor,
        handler: Handler,
    ) -> io::Result<Self> {
        let socket = timeout(TIMEOUT, visitor.connect(target.address)).await??;
        Self::over(tcp::tokio::TcpStream(socket), visitor, handler).await
    }

    /// Negotiates TLS and yamux on any byte stream.
    pub(crate) async fn over(
        socket: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
        visitor: &Visitor,
        handler: Handler,
    ) -> io::Result<Self> {
        let connecting = async {
            let (tls, socket) = dialer_select_proto(socket, ["/tls/1.0.0"], Version::V1).await?;
            let security = tls::Config::new(&visitor.key).map_err(io::Error::other)?;
            let (_, socket) = security
                .upgrade_outbound(socket, tls)
                .await
                .map_err(io::Error::other)?;

            let (yamux, socket) =
                dialer_select_proto(socket, ["/yamux/1.0.0"], Version::V1).await?;
            yamux::Config::default()
                .upgrade_outbound(socket, yamux)
                .await
        };
        let muxer = timeout(TIMEOUT, connecting).await??;
        tokio::time::sleep(visitor.delay).await;

        let (open_requests, wished) = mpsc::unbounded_channel();
        tokio::spawn(drive(muxer, wished, handler, visitor.is_deaf));
        Ok(Self { open_requests })
    }

    /// Opens a stream and negotiates `protocol`.
    ///
    /// # Errors
    ///
    /// Fails if the connection is closed, the protocol is unsupported, or the node accepts no more
    /// streams.
    pub(crate) async fn stream(&self, protocol: &'static str) -> io::Result<Stream> {
        let (wish, granted) = oneshot::channel();
        self.open_requests
            .send(wish)
            .map_err(|_| io::ErrorKind::NotConnected)?;
        let stream = timeout(TIMEOUT, granted)
            .await?
            .map_err(|_| io::ErrorKind::NotConnected)?;
        let (_, stream) = timeout(
            TIMEOUT,
            dialer_select_proto(stream, [protocol], Version::V1),
        )
        .await??;
        Ok(stream)
    }

    /// Sends a sync request and returns the type and body of the first response frame.
    ///
    /// # Errors
    ///
    /// Fails if no stream can be opened or the response times out.
    pub(crate) async fn ask(&self, request: &[u8]) -> io::Result<(u64, Value)> {
        let mut stream = self.stream(sync::PROTOCOL).await?;
        sync::write(&mut stream, request).await?;
        stream.close().await?;
        timeout(RESPONSE_TIMEOUT, sync::read(&mut stream)).await?
    }

    /// Waits until the node has closed the connection.
    pub(crate) async fn closed(&self) {
        self.open_requests.closed().await;
    }
}

/// Drives the muxer until either side closes the connection.
async fn drive<C>(
    mut muxer: yamux::Muxer<C>,
    mut wished: mpsc::UnboundedReceiver<oneshot::Sender<yamux::Stream>>,
    handler: Handler,
    is_deaf: bool,
) where
    C: AsyncRead + AsyncWrite + Unpin + 'static,
{
    let mut open = VecDeque::new();
    poll_fn(|context| {
        while let Poll::Ready(wish) = wished.poll_recv(context) {
            match wish {
                Some(wish) => open.push_back(wish),
                None => return Poll::Ready(()),
            }
        }

        while !open.is_empty() {
            match muxer.poll_outbound_unpin(context) {
                Poll::Ready(Ok(stream)) => {
                    if let Some(wish) = open.pop_front() {
                        let _ = wish.send(stream);
                    }
                }
                Poll::Ready(Err(_)) => return Poll::Ready(()),
                Poll::Pending => break,
            }
        }

        while let Poll::Ready(stream) = muxer.poll_inbound_unpin(context) {
            match stream {
                // Errors on inbound streams are ignored.
                Ok(stream) => drop(tokio::spawn(serve_stream(stream, handler.clone(), is_deaf))),
                Err(_) => return Poll::Ready(()),
            }
        }
        Poll::Pending
    })
    .await;
}

/// Serves an inbound stream: echoes pings, discards gossip and passes requests to `handler`.
async fn serve_stream(stream: yamux::Stream, handler: Handler, is_deaf: bool) -> io::Result<()> {
    let (protocol, mut stream) =
        listener_select_proto(stream, [PING, sync::PROTOCOL, FILE_PROTOCOL, GOSSIP]).await?;
    match protocol {
        PING => {
            let mut ping = [0; 32];
            loop {
                stream.read_exact(&mut ping).await?;
                stream.write_all(&ping).await?;
                stream.flush().await?;
            }
        }
        sync::PROTOCOL => sync::serve(stream, &handler).await,
        FILE_PROTOCOL => serve_files(stream, &handler).await,
        _ if is_deaf => std::future::pending().await,
        _ => futures::io::copy(stream, &mut futures::io::sink())
            .await
            .map(drop),
    }
}

/// Serves file requests on an inbound stream.
async fn serve_files(mut stream: Stream, handler: &Handler) -> io::Result<()> {
    let unknown = sync::message(sync::ABSENT, Value::Array(Vec::new()));
    loop {
        let (kind, body) = sync::read(&mut stream).await?;
        let mut response = handler(FILE_REQUESTS + kind, &body);
        let header = response.next().filter(|header| *header != unknown);
        let header = header.unwrap_or_else(|| sync::message(FILE_ABSENT, Value::Array(Vec::new())));
        sync::write(&mut stream, &header).await?;
        stream
            .write_all(&response.next().unwrap_or_default())
            .await?;
        stream.flush().await?;
    }
}
