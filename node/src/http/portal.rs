//! The portal: read-only pages for other catalogues, on a listener of its own, without state,
//! sessions or cookies.
//!
//! It listens on loopback, behind the county's own web server, and answers only to host names that
//! it knows. It serves nothing but what is searched here, in the formats of other catalogues.

mod hosts;
mod pages;
pub(crate) mod proposals;
mod rdf;
mod software;

pub use hosts::Hosts;
pub(crate) use hosts::misdirected;

use std::sync::Arc;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{HeaderName, HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::get;
use axum::serve::Listener;
use kreisnetz_api::failure::{ErrorCode, Failure};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use crate::http::{self, reply};
use crate::service::Service;

/// Connections at the same time at most.
const CONNECTIONS_MAX: usize = 64;
/// Requests that are answered at the same time; one more is told to come again.
const REQUESTS_MAX: usize = 16;
/// Files that are given out at the same time; each has a thread for as long as its taker takes.
const DOWNLOADS_MAX: usize = 4;
/// Where the routes begin whose errors have the shape of another API.
const API: &str = "/api/";
/// What every answer carries.
const HEADERS: [(&str, &str); 6] = [
    (
        "content-security-policy",
        "default-src 'none'; style-src 'self'; img-src 'self'; font-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    ("cross-origin-opener-policy", "same-origin"),
    ("cross-origin-resource-policy", "same-origin"),
    ("permissions-policy", ""),
];

/// What every route shares.
struct Shared<S> {
    service: Arc<S>,
    hosts: Hosts,
    requests: Arc<Semaphore>,
    downloads: Arc<Semaphore>,
}

type Owned<S> = State<Arc<Shared<S>>>;

/// Serves until told to stop; answers under way are finished.
pub async fn serve<S: Service>(
    listener: impl Listener,
    service: Arc<S>,
    hosts: Hosts,
    stop: CancellationToken,
) {
    let shared = Arc::new(Shared {
        service,
        hosts,
        requests: Arc::new(Semaphore::new(REQUESTS_MAX)),
        downloads: Arc::new(Semaphore::new(DOWNLOADS_MAX)),
    });
    http::serve(listener, routes(shared), CONNECTIONS_MAX, stop).await;
}

fn routes<S: Service>(shared: Arc<Shared<S>>) -> Router {
    Router::new()
        .route("/api/v1/software", get(software::list::<S>))
        .route("/api/v1/software/{id}", get(software::one::<S>))
        .route("/api/v1/publishers", get(software::publishers::<S>))
        .route("/api/v1/publishers/{id}", get(software::publisher::<S>))
        .route("/dcat/{document}", get(rdf::catalogue::<S>))
        .route("/dcat/entry/{document}", get(rdf::entry::<S>))
        .route("/dcat/entry/{slug}/files/{*path}", get(rdf::file::<S>))
        .route("/api/{*rest}", get(unknown))
        .fallback(get(pages::page::<S>))
        .method_not_allowed_fallback(unknown)
        .layer(middleware::from_fn_with_state(
            Arc::clone(&shared),
            guarded::<S>,
        ))
        .layer(DefaultBodyLimit::max(0))
        .with_state(shared)
}

/// Knows whom it is for, keeps to its bound, and says what a browser may do with the answer.
async fn guarded<S: Service>(State(shared): Owned<S>, request: Request, next: Next) -> Response {
    let host = request
        .headers()
        .get(header::HOST)
        .and_then(|host| host.to_str().ok())
        .unwrap_or_default();
    let is_api = request.uri().path().starts_with(API);
    let mut answer = match Arc::clone(&shared.requests).try_acquire_owned() {
        _ if !shared.hosts.knows(host) => {
            tracing::info!(
                event = "web_refused",
                reason = "host",
                "a request for a host that is not ours"
            );
            misdirected(host)
        }
        Ok(place) => http::holding(next.run(request).await, place),
        Err(_) => reply::busy(),
    };
    // What keeps a catalog back passes; to a harvester 409 is a fault of its own, and 503 says to
    // come again.
    if answer.status() == StatusCode::CONFLICT {
        *answer.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
    }
    if is_api {
        answer = software::problem(answer);
    }
    for (name, value) in HEADERS {
        answer.headers_mut().insert(
            HeaderName::from_static(name),
            HeaderValue::from_static(value),
        );
    }
    answer
}

async fn unknown(method: Method, uri: Uri) -> Response {
    reply::failed(
        &Failure::new(ErrorCode::NotFound)
            .detail("route")
            .with("route", format!("{method} {}", uri.path())),
    )
}
