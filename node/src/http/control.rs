//! The control API: HTTP/1.1 with JSON on Unix sockets. The permissions of the socket files decide
//! who may use it.
//!
//! `read.sock` accepts only GET, `control.sock` everything. Under systemd there is a second
//! `read.sock` for the node's group. Request bodies are the same types as on the command line, and
//! a [`Service`] answers them. The server keeps no state except the answers that make a repeated
//! POST sign only once.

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

/// Header of an answer with RDF: how many files are not in it, for nobody could fetch them.
pub const LEFT_OUT_HEADER: HeaderName = HeaderName::from_static("kreisnetz-left-out");
/// Bytes of a request's body at most.
pub const BODY_BYTES_MAX: usize = 1024 * 1024;
/// Bytes of a request to publish at most: it holds all drafts of a catalog that may be full.
const DRAFTS_BYTES_MAX: usize = 2 * kreisnetz_catalog::CATALOG_BYTES_MAX as usize;

/// Connections to each socket at the same time at most.
const CONNECTIONS_MAX: usize = 128;

/// What every route shares.
struct Shared<S> {
    service: Arc<S>,
    recorded: RecordedAnswers,
}

/// Serves the API on all sockets until told to stop; answers under way are finished.
///
/// `requests` is how many are answered at the same time on each socket; one more is told to come
/// again. Whoever may only read keeps nobody from writing.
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
