//! The portal: web pages for staff and the catalog for harvesters. Accepts only GET and HEAD, and
//! has no sessions or cookies. The exception is `editing`, which has listeners of its own.
//!
//! It listens on loopback or a Unix socket behind the county's web server. `access` keeps the staff
//! pages on the intranet. `/dcat/` is open to any client, so that path never returns staff pages.
//! The page for the internet has its own listener, in `public`.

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
mod rdf;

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
use kreisnetz_api::failure::{ErrorCode, Failure};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use self::access::Access;
use crate::http::{self, PeerListener, reply};
use crate::service::Node;

/// Maximum number of concurrent connections. Further ones wait.
const CONNECTIONS_MAX: usize = 256;
/// Maximum number of concurrent requests from open-data portals.
const HARVESTS_MAX: usize = 16;
/// Maximum number of concurrent file downloads by data portals. Each download occupies a thread.
const DOWNLOADS_MAX: usize = 4;
const DCAT_PREFIX: &str = "/dcat/";

/// State shared by all routes.
struct Shared {
    node: Node,
    access: Access,
    pages: pages::Pages,
    fetches: Arc<Fetches>,
    staff_downloads: Arc<Semaphore>,
    harvests: Arc<Semaphore>,
    downloads: Arc<Semaphore>,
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
        staff_downloads: Arc::new(Semaphore::new(files::DOWNLOADS_MAX)),
        harvests: Arc::new(Semaphore::new(HARVESTS_MAX)),
        downloads: Arc::new(Semaphore::new(DOWNLOADS_MAX)),
    })
}

fn routes(shared: Arc<Shared>) -> Router {
    Router::new()
        .route("/dcat/{document}", get(rdf::dcat))
        .route("/dcat/entry/{document}", get(rdf::entry))
        .route("/dcat/entry/{slug}/files/{*path}", get(rdf::file))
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

/// Middleware that checks the host name, client address, method and concurrency limit.
async fn guard(State(shared): SharedState, request: Request, next: Next) -> Response {
    let host = access::host(&request);
    let is_staff_page = !is_for_harvesters(request.uri());
    let mut response = if is_staff_page && let Some(refusal) = shared.access.refuse(&request) {
        refusal
    } else if !shared.access.hosts.accepts(host) {
        tracing::info!(
            event = "web_refused",
            reason = "host",
            "rejected request for an unknown host"
        );
        misdirected(host)
    } else if !matches!(*request.method(), Method::GET | Method::HEAD) {
        read_only()
    } else if is_staff_page {
        next.run(request).await
    } else if let Ok(permit) = Arc::clone(&shared.harvests).try_acquire_owned() {
        http::with_permit(next.run(request).await, permit)
    } else {
        reply::busy()
    };

    // Conflicts are transient here, so respond with 503, which makes harvesters retry. Harvesters
    // would interpret 409 as a mistake on their side.
    if response.status() == StatusCode::CONFLICT {
        *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
    }
    response
}

fn is_for_harvesters(uri: &Uri) -> bool {
    uri.path().starts_with(DCAT_PREFIX)
}

fn read_only() -> Response {
    let mut response = reply::error(&Failure::new(ErrorCode::Usage).detail("read_only"));
    *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
    response
        .headers_mut()
        .insert(header::ALLOW, HeaderValue::from_static("GET, HEAD"));
    response
}

async fn fallback(State(shared): SharedState, uri: Uri, headers: HeaderMap) -> Response {
    if is_for_harvesters(&uri) {
        reply::error(
            &Failure::new(ErrorCode::NotFound)
                .detail("route")
                .with("route", format!("GET {}", uri.path())),
        )
    } else if let Some(asset) = shared.pages.asset(uri.path()) {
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
