//! The control API: JSON over HTTP/1.1 on Unix sockets. Access is controlled by the permissions of
//! the socket files.
//!
//! `read.sock` accepts only GET; `control.sock` accepts all requests. Under systemd there is a
//! second `read.sock` for the node's group. The routes are derived from the endpoint table in
//! `node/api/src/request.rs`, so a new endpoint needs no change here unless it streams.

mod call;
mod routes;
mod sockets;
mod streams;

pub(crate) use sockets::Sockets;
pub use streams::{FAILURE_TRAILER, PLAN_HEADER};

use axum::middleware::from_fn;
use futures::future::OptionFuture;
use tokio_util::sync::CancellationToken;

use crate::http;
use crate::service::Node;
use call::Access;

/// Maximum number of concurrent connections per socket.
const CONNECTIONS_MAX: usize = 128;

/// Serves the API on all sockets until `stop` is cancelled, then completes in-flight responses.
pub(crate) async fn serve(sockets: Sockets, node: Node, stop: CancellationToken) {
    let serve = |socket, access| {
        let router = routes::router(node.clone(), access).layer(from_fn(streams::name_cause));
        http::serve(socket, router, CONNECTIONS_MAX, stop.clone())
    };
    let group = sockets.group.map(|socket| serve(socket, Access::ReadOnly));
    tokio::join!(
        OptionFuture::from(group),
        serve(sockets.read, Access::ReadOnly),
        serve(sockets.control, Access::Full)
    );
}
