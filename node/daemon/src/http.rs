//! The node's HTTP servers: the control API, metrics, and the portal for staff.
//!
//! `serve` enforces each listener's connection limit and the read and write timeouts.

pub mod control;
mod download;
pub(crate) mod metrics;
pub mod portal;
pub(crate) mod reply;
pub(crate) mod socket;

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, HttpBody};
use axum::http::{HeaderValue, header};
use axum::response::Response;
use axum::serve::Listener;
use http_body_util::BodyExt;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use hyper_util::service::TowerToHyperService;
use tokio::sync::Semaphore;
use tokio_io_timeout::TimeoutStream;
use tokio_util::sync::CancellationToken;

/// Timeout for receiving the request headers. It starts when the client connects, and again after
/// each response.
const HEADER_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum size of the request headers. Fits a 48 KB Kerberos ticket.
const HEADER_BYTES_MAX: usize = 64 * 1024;
/// Write timeout for clients that stop reading a response.
const WRITE_TIMEOUT: Duration = Duration::from_secs(30);

/// How long responses in flight may take once the node stops.
const STOP_TIMEOUT: Duration = Duration::from_secs(8);

/// The IP address of the other end of the connection, as a request extension. This may be a proxy.
/// `None` on a Unix socket.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Peer(Option<IpAddr>);

impl From<SocketAddr> for Peer {
    fn from(address: SocketAddr) -> Self {
        Self(Some(address.ip().to_canonical()))
    }
}

impl From<()> for Peer {
    fn from((): ()) -> Self {
        Self(None)
    }
}

/// A TCP listener or a Unix socket.
pub(crate) trait PeerListener: Listener<Addr: Into<Peer>> {}

impl<L: Listener<Addr: Into<Peer>>> PeerListener for L {}

/// Serves up to `connections` connections at once, until `stop` is cancelled. Responses in flight
/// then have [`STOP_TIMEOUT`] to finish. Excess connections wait for a free slot.
pub(crate) async fn serve(
    mut listener: impl PeerListener,
    router: Router,
    connections: usize,
    stop: CancellationToken,
) {
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(HEADER_TIMEOUT)
        .max_buf_size(HEADER_BYTES_MAX);
    let graceful = GracefulShutdown::new();
    let permits = Arc::new(Semaphore::new(connections));
    let cut = CancellationToken::new();

    loop {
        let accepted = async {
            let permit = Arc::clone(&permits).acquire_owned().await;
            (permit, listener.accept().await)
        };
        let (permit, (stream, address)) = tokio::select! {
            () = stop.cancelled() => break,
            accepted = accepted => accepted,
        };

        let mut stream = TimeoutStream::new(stream);
        stream.set_write_timeout(Some(WRITE_TIMEOUT));
        let peer: Peer = address.into();
        let routes = TowerToHyperService::new(router.clone());
        let service = service_fn(move |mut request: hyper::Request<Incoming>| {
            request.extensions_mut().insert(peer);
            routes.call(request)
        });

        let connection =
            graceful.watch(http.serve_connection(TokioIo::new(Box::pin(stream)), service));
        let connection = cut.clone().run_until_cancelled_owned(connection);
        tokio::spawn(async move {
            let _permit = permit;
            if let Some(Err(error)) = connection.await {
                tracing::debug!(%error, "an HTTP connection ended early");
            }
        });
    }

    let _ = tokio::time::timeout(STOP_TIMEOUT, graceful.shutdown()).await;
    cut.cancel();
}

/// Keeps `permit` alive until the response body is fully sent or dropped.
pub(crate) fn with_permit(mut response: Response, permit: impl Send + 'static) -> Response {
    // The wrapped body no longer knows its length.
    if let Some(length) = response.body().size_hint().exact()
        && !response.headers().contains_key(header::CONTENT_LENGTH)
    {
        response
            .headers_mut()
            .insert(header::CONTENT_LENGTH, HeaderValue::from(length));
    }

    response.map(|body| {
        Body::new(body.map_frame(move |frame| {
            let _held = &permit;
            frame
        }))
    })
}
