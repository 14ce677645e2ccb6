//! The portal: web pages for staff. Accepts only GET and HEAD, and has no sessions or cookies. The
//! exception is `editing`, which has listeners of its own.
//!
//! It listens on loopback or a Unix socket behind the county's web server. `access` keeps the staff
//! pages on the intranet. The page for the internet has its own listener, in `public`.

mod access;
pub(crate) mod editing;
mod encoding;
mod fetches;
mod files;
mod hosts;
mod mount;
mod pages;
mod pictures;
pub(crate) mod public;

pub(crate) use fetches::Fetches;
pub use hosts::Hosts;
pub(crate) use hosts::misdirected;

use std::sync::Arc;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::get;
use kreisnetz_api::failure::failure;
use kreisnetz_api::i18n::msg;
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use self::access::Access;
use crate::http::{self, PeerListener, reply};
use crate::service::Node;

/// Maximum number of concurrent connections. Further ones wait.
const CONNECTIONS_MAX: usize = 256;

/// State shared by all routes.
struct Shared {
    node: Node,
    access: Access,
    pages: pages::Pages,
    fetches: Arc<Fetches>,
    staff_downloads: Semaphore,
    archived_files: Arc<Semaphore>,
}

type SharedState = State<Arc<Shared>>;

/// Serves until `stop` is cancelled, then completes in-flight responses.
pub(crate) async fn serve(
    listener: impl PeerListener,
    node: Node,
    fetches: Arc<Fetches>,
    stop: CancellationToken,
) {
    let web = node.web_config();
    let routes = mount::mount(routes(shared(node, fetches)), &web.base_path, &web);
    http::serve(listener, routes, CONNECTIONS_MAX, stop).await;
}

fn shared(node: Node, fetches: Arc<Fetches>) -> Arc<Shared> {
    node.fetch_pictures();
    Arc::new(Shared {
        access: Access::new(&node.web_config()),
        node,
        pages: pages::Pages::new(),
        fetches,
        staff_downloads: Semaphore::new(files::DOWNLOADS_MAX),
        archived_files: Arc::new(Semaphore::new(files::ARCHIVED_FILES_MAX)),
    })
}

fn routes(shared: Arc<Shared>) -> Router {
    Router::new()
        .route("/entries/{county}/{slug}/files", get(files::list))
        .route("/entries/{county}/{slug}/files/{*path}", get(files::file))
        .route("/entries/{county}/{slug}/files.zip", get(files::archive))
        .route("/entries/{county}/{slug}/read/{*path}", get(files::text))
        .route(pictures::ROUTE, get(files::picture))
        .fallback(fallback)
        .layer(middleware::from_fn(encoding::encode))
        .layer(middleware::from_fn_with_state(Arc::clone(&shared), guard))
        .layer(DefaultBodyLimit::max(0))
        .with_state(shared)
}

/// Middleware that checks the host name, client address and method.
async fn guard(State(shared): SharedState, request: Request, next: Next) -> Response {
    if let Some(refusal) = shared.access.refuse(&request) {
        return refusal;
    }
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        return read_only();
    }
    next.run(request).await
}

fn read_only() -> Response {
    let mut response =
        reply::error(&failure!("error-usage-read_only").hint(msg!("hint-usage-read_only")));
    *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
    response
        .headers_mut()
        .insert(header::ALLOW, HeaderValue::from_static("GET, HEAD"));
    response
}

async fn fallback(State(shared): SharedState, uri: Uri, headers: HeaderMap) -> Response {
    if let Some(asset) = shared.pages.asset(uri.path()) {
        asset
    } else {
        let node = shared.node.clone();
        let request = pages::request(&uri, &headers);
        shared
            .pages
            .render(async move { node.page(request).await })
            .await
    }
}
