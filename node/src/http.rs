//! The node's HTTP servers: the control API, metrics, and the portal for staff and harvesters.
//!
//! `serve` enforces each listener's connection limit and the read and write timeouts.

pub mod control;
mod download;
pub(crate) mod metrics;
pub mod portal;
pub(crate) mod reply;
pub(crate) mod socket;

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, HttpBody};
use axum::http::{HeaderValue, header};
use axum::response::Response;
use axum::serve::Listener;
use http_body_util::BodyExt;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use hyper_util::service::TowerToHyperService;
use tokio::sync::Semaphore;
use tokio_io_timeout::TimeoutStream;
use tokio_util::sync::CancellationToken;

/// Timeout for receiving the request headers, counted from the connect or the previous response.
const HEAD_WITHIN: Duration = Duration::from_secs(10);
/// Maximum size of the request line and headers. Kerberos tickets can take 48 KB.
const HEAD_BYTES_MAX: usize = 64 * 1024;
/// Write timeout for clients that stop reading a response.
const TAKEN_WITHIN: Duration = Duration::from_secs(30);

/// Serves until `stop` is cancelled, then completes in-flight responses.
///
/// Once `connections` connections are open, new ones wait for a free slot.
pub(crate) async fn serve(
    mut listener: impl Listener,
    router: Router,
    connections: usize,
    stop: CancellationToken,
) {
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new())
        .header_read_timeout(HEAD_WITHIN)
        .max_buf_size(HEAD_BYTES_MAX);
    let (open, places) = (
        GracefulShutdown::new(),
        Arc::new(Semaphore::new(connections)),
    );
    loop {
        let accepted = async {
            let place = Arc::clone(&places).acquire_owned().await;
            (place, listener.accept().await.0)
        };
        let (place, stream) = tokio::select! {
            () = stop.cancelled() => break,
            accepted = accepted => accepted,
        };
        let mut stream = TimeoutStream::new(stream);
        stream.set_write_timeout(Some(TAKEN_WITHIN));
        let service = TowerToHyperService::new(router.clone());
        let connection = open.watch(http.serve_connection(TokioIo::new(Box::pin(stream)), service));
        tokio::spawn(async move {
            let _place = place;
            if let Err(error) = connection.await {
                tracing::debug!(%error, "an HTTP connection ended early");
            }
        });
    }
    open.shutdown().await;
}

/// Keeps the permit `place` alive until the response body is fully sent or dropped.
pub(crate) fn holding(mut answer: Response, place: impl Send + 'static) -> Response {
    if let (Some(length), false) = (
        answer.body().size_hint().exact(),
        answer.headers().contains_key(header::CONTENT_LENGTH),
    ) {
        answer
            .headers_mut()
            .insert(header::CONTENT_LENGTH, HeaderValue::from(length));
    }
    answer.map(|body| {
        Body::new(body.map_frame(move |frame| {
            let _held = &place;
            frame
        }))
    })
}
