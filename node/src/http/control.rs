//! The control API: JSON over HTTP/1.1 on Unix sockets. Access is controlled by the permissions of
//! the socket files.
//!
//! `read.sock` accepts only GET; `control.sock` accepts all requests. Under systemd there is a
//! second `read.sock` for the node's group. Requests use the same types as the command line and are
//! handled by a [`Service`]. The server's only state is the response cache for idempotent POSTs.

mod bundle;
pub(crate) mod download;
mod files;
mod idempotency;
mod request;
mod routes;
mod sockets;

pub use bundle::PLAN_HEADER;
pub use sockets::Sockets;

use std::sync::Arc;

use axum::http::HeaderName;
use futures::future::OptionFuture;
use tokio_util::sync::CancellationToken;

use crate::http;
use crate::http::socket::KeptSocket;
use crate::service::Service;
use idempotency::RecordedAnswers;

/// Header on RDF responses: the number of files omitted because they cannot be downloaded.
pub const LEFT_OUT_HEADER: HeaderName = HeaderName::from_static("kreisnetz-left-out");
/// Maximum size of a request body.
pub const BODY_BYTES_MAX: usize = 1024 * 1024;
/// Maximum size of a publish request, which may contain the drafts of a full catalog.
const DRAFTS_BYTES_MAX: usize = 2 * kreisnetz_catalog::CATALOG_BYTES_MAX as usize;

/// Maximum number of concurrent connections per socket.
const CONNECTIONS_MAX: usize = 128;

/// State shared by all routes.
struct Shared<S> {
    service: Arc<S>,
    recorded: RecordedAnswers,
}

/// Serves the API on all sockets until `stop` is cancelled, then completes in-flight responses.
///
/// `requests` limits concurrent requests; excess ones get `node_busy`. The limit is per socket, so
/// read-only clients cannot starve writers.
pub async fn serve<S: Service>(
    sockets: Sockets,
    service: Arc<S>,
    requests: usize,
    stop: CancellationToken,
) {
    let shared = Arc::new(Shared {
        service,
        recorded: RecordedAnswers::default(),
    });
    let places = || routes::Places::new(requests);
    let reading = |socket: KeptSocket| {
        http::serve(
            socket,
            routes::reading(Arc::clone(&shared), places()),
            CONNECTIONS_MAX,
            stop.clone(),
        )
    };
    let for_group = OptionFuture::from(sockets.group.map(reading));
    let all = http::serve(
        sockets.control,
        routes::all(Arc::clone(&shared), places()),
        CONNECTIONS_MAX,
        stop.clone(),
    );
    tokio::join!(for_group, reading(sockets.read), all);
}
