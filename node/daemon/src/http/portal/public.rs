//! The public page. It has its own listener and limits, so that a flood from the internet slows
//! neither the staff pages nor replication.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Bytes, HttpBody, to_bytes};
use axum::extract::{Path, Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::response::IntoResponse;
use axum::routing::get;
use kreisnetz_api::failure::Failure;
use kreisnetz_query::PublicViews;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::{encoding, files, mount, pages, pictures};
use crate::http::reply::Reply;
use crate::http::{self, PeerListener, download};
use crate::service::Node;

/// Maximum number of concurrent connections. Further ones wait.
const CONNECTIONS_MAX: usize = 256;
/// Number of responses that are computed at the same time. A single worker leaves the other cores
/// free for the node.
const WORKERS: usize = 1;
/// Maximum time to wait for a worker.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum total size of the responses that clients have not read yet.
const UNSENT_BYTES_MAX: usize = 16 << 20;

/// Response headers that allow cross-origin reads from any site. This is safe because the public
/// page uses no credentials.
const CORS_HEADERS: [(&str, &str); 3] = [
    ("access-control-allow-origin", "*"),
    ("access-control-allow-headers", "*"),
    ("cross-origin-resource-policy", "cross-origin"),
];

struct Shared {
    node: Node,
    views: Arc<PublicViews>,
    assets: pages::Pages,
    workers: Arc<Semaphore>,
    unsent_bytes: Arc<Semaphore>,
    archived_files: Arc<Semaphore>,
}

/// A response body that counts against [`UNSENT_BYTES_MAX`] until it is freed.
struct Unsent {
    bytes: Bytes,
    _permit: OwnedSemaphorePermit,
}

impl AsRef<[u8]> for Unsent {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

/// Serves until `stop` is cancelled, then completes in-flight responses.
pub(crate) async fn serve(listener: impl PeerListener, node: Node, stop: CancellationToken) {
    node.fetch_pictures();
    let web = node.web_config();
    let shared = Arc::new(Shared {
        views: Arc::new(PublicViews::offering(node.assets.clone())),
        node,
        assets: pages::Pages::new(),
        workers: Arc::new(Semaphore::new(WORKERS)),
        unsent_bytes: Arc::new(Semaphore::new(UNSENT_BYTES_MAX)),
        archived_files: Arc::new(Semaphore::new(files::ARCHIVED_FILES_MAX)),
    });

    let routes = Router::new()
        .route("/entries/{county}/{slug}/files/{*path}", get(file))
        .route("/entries/{county}/{slug}/files.zip", get(archive))
        .route("/entries/{county}/{slug}/read/{*path}", get(text))
        .route(pictures::ROUTE, get(picture))
        .fallback(page)
        .layer(middleware::from_fn(encoding::encode))
        .layer(middleware::from_fn_with_state(Arc::clone(&shared), guard))
        .with_state(shared);

    let (_, base_path) = web.public_site().unwrap_or_default();
    let routes = mount::mount(routes, base_path, &web);
    http::serve(listener, routes, CONNECTIONS_MAX, stop).await;
}

async fn guard(State(shared): State<Arc<Shared>>, request: Request, next: Next) -> Reply {
    let mut reply = match *request.method() {
        Method::GET | Method::HEAD => limited(&shared, request, next).await.unwrap_or_else(busy),
        Method::OPTIONS => StatusCode::NO_CONTENT.into_response(),
        _ => (
            StatusCode::METHOD_NOT_ALLOWED,
            [(header::ALLOW, "GET, HEAD")],
        )
            .into_response(),
    };
    for (name, value) in CORS_HEADERS {
        reply
            .headers_mut()
            .insert(name, HeaderValue::from_static(value));
    }
    reply
}

/// Runs the request handler. Returns `None` if the server is overloaded.
async fn limited(shared: &Shared, request: Request, next: Next) -> Option<Reply> {
    let worker = timeout(QUEUE_TIMEOUT, Arc::clone(&shared.workers).acquire_owned());
    let worker = worker.await.ok()?.ok()?;

    // Blocking work continues if the client disconnects, so hold the permit in a separate task.
    let reply = tokio::spawn(async move {
        let _worker = worker;
        next.run(request).await
    });
    let (head, body) = reply.await.ok()?.into_parts();

    let Some(length) = body.size_hint().exact() else {
        return Some(Reply::from_parts(head, body));
    };
    let permit = Arc::clone(&shared.unsent_bytes).try_acquire_many_owned(length.try_into().ok()?);
    let unsent = Unsent {
        _permit: permit.ok()?,
        bytes: to_bytes(body, UNSENT_BYTES_MAX).await.ok()?,
    };
    Some(Reply::from_parts(head, Bytes::from_owner(unsent).into()))
}

async fn page(State(shared): State<Arc<Shared>>, uri: Uri, headers: HeaderMap) -> Reply {
    if let Some(asset) = shared.assets.asset(uri.path()) {
        return asset;
    }
    let request = pages::request(&uri, &headers);
    match shared.node.public_page(&shared.views, request, None).await {
        Ok(page) => {
            let mut reply = pages::to_reply(page);
            // Parameters select filters, of which there are countless combinations.
            if uri.query().is_none() || uri.path() == "/sitemap.xml" {
                reply.headers_mut().remove("x-robots-tag");
            }
            reply
        }
        Err(failure) => failed(&failure),
    }
}

/// Serves an offered file. The file is never downloaded from a peer.
async fn file(
    State(shared): State<Arc<Shared>>,
    Path((county, slug, path)): Path<(String, String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let reference = format!("{county}/{slug}");
    match shared
        .node
        .public_file(&shared.views, reference, &path)
        .await
    {
        Ok((file, size)) => files::named(download::reply(file, size, &headers, ()), &path),
        Err(failure) if failure.http_status() >= 500 => failed(&failure),
        // No page has this path, so the response is the same whatever the reason.
        Err(_) => page(State(shared), uri, headers).await,
    }
}

/// Serves all files of an offered entry as a zip archive.
async fn archive(
    State(shared): State<Arc<Shared>>,
    Path((county, slug)): Path<(String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let reference = format!("{county}/{slug}");
    match shared.node.public_archive(&shared.views, reference).await {
        Ok(archive) => files::zip(archive, &shared.archived_files).unwrap_or_else(|_| busy()),
        Err(failure) if failure.http_status() >= 500 => failed(&failure),
        Err(_) => page(State(shared), uri, headers).await,
    }
}

/// Shows an offered text file as a web page.
async fn text(
    State(shared): State<Arc<Shared>>,
    Path((county, slug, path)): Path<(String, String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let node = &shared.node;
    let reference = format!("{county}/{slug}");
    let opened = node.public_file(&shared.views, reference.clone(), &path);
    let shown = match opened.await {
        Ok((file, _)) => {
            let request = pages::request(&uri, &headers);
            let text = ((reference, path), file);
            node.public_page(&shared.views, request, Some(text)).await
        }
        Err(failure) => Err(failure),
    };

    match shown {
        Ok(page) => pages::to_reply(page),
        Err(failure) if failure.http_status() >= 500 => failed(&failure),
        Err(_) => page(State(shared), uri, headers).await,
    }
}

async fn picture(
    State(shared): State<Arc<Shared>>,
    Path((publisher, slug, name)): Path<(String, String, String)>,
) -> Reply {
    let path = shared.node.read_in_public(&shared.views, move |view| {
        Ok(view.picture(&publisher, &slug, &name))
    });
    pictures::reply(path.await).await
}

fn failed(failure: &Failure) -> Reply {
    tracing::warn!(event = "page_failed", %failure, "failed to render a public page");
    busy()
}

fn busy() -> Reply {
    pages::try_later()
}
