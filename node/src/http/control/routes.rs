//! Routes and handlers of the control API.

use std::sync::Arc;

use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{DefaultBodyLimit, Path, Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::routing::{get, post};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    AcknowledgeRequest, AdoptRequest, Answer, CatalogueRequest, CharterOperation, DialRequest,
    EventsRequest, ExportRequest, ImportRequest, PubliccodeRequest, PublishRequest, ReadRequest,
    Source, TrustRequest, VersionData, VouchRequest, WithdrawRequest,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::request::{expected, idempotency_key, parameters, read, reference, wants_lines};
use super::{BODY_BYTES_MAX, DRAFTS_BYTES_MAX, LEFT_OUT_HEADER, Shared, bundle, files};
use crate::http::reply::{self, Reply};
use crate::http::{holding, question};
use crate::service::Service;
use kreisnetz_query::{Answered, Question, SignedBytes, Visitor};

/// Body limit for a hex-encoded charter file plus the other request fields.
const CHARTER_BYTES_MAX: usize = 2 * kreisnetz_catalog::CHAIN_BYTES_MAX + BODY_BYTES_MAX;

type Owned<S> = State<Arc<Shared<S>>>;

/// Returns the read-only routes.
pub(super) fn reading<S: Service>(shared: Arc<Shared<S>>, places: Places) -> Router {
    finished(questions(Arc::clone(&shared.service)), shared, places)
}

/// Returns all routes.
pub(super) fn all<S: Service>(shared: Arc<Shared<S>>, places: Places) -> Router {
    let writing = Router::new()
        .route(
            "/v1/publish",
            post(publish::<S>).layer(DefaultBodyLimit::max(DRAFTS_BYTES_MAX)),
        )
        .route("/v1/withdraw", post(withdraw::<S>))
        .route("/v1/acknowledge", post(acknowledge::<S>))
        .route(
            "/v1/charter/file",
            post(charter::<S>).layer(DefaultBodyLimit::max(CHARTER_BYTES_MAX)),
        )
        .route("/v1/adopt", post(adopt::<S>))
        .route("/v1/vouch", post(vouch::<S>))
        .route("/v1/trust", post(set_trust::<S>))
        .route("/v1/fetch", post(files::fetch::<S>))
        .route("/v1/import", post(import::<S>))
        .route("/v1/inbox/{id}", post(read_message::<S>))
        .route("/v1/peers/dial", post(dial::<S>))
        .route("/v1/reach", post(reach::<S>))
        .route("/v1/stop", post(stop::<S>));
    finished(
        questions(Arc::clone(&shared.service)).merge(writing),
        shared,
        places,
    )
}

/// Visitor that adds a route for each `Question` type.
struct Questions<S> {
    service: Arc<S>,
    router: Router<Arc<Shared<S>>>,
}

impl<S: Service> Visitor for Questions<S> {
    fn visit<Q: Question>(&mut self) {
        let route = question::route::<S, Q, _>(Arc::clone(&self.service));
        self.router = std::mem::take(&mut self.router).merge(route);
    }
}

fn questions<S: Service>(service: Arc<S>) -> Router<Arc<Shared<S>>> {
    let router = Router::new();
    let mut questions = Questions { service, router };
    kreisnetz_query::each(&mut questions);
    questions
        .router
        .route("/v1/version", get(version))
        .route("/v1/events", get(changes::<S>))
        .route("/v1/export", get(export::<S>))
        .route("/v1/export/dcat", get(catalogue::<S>))
        .route("/v1/publishers/{county}/conflict", get(conflict::<S>))
        .route("/v1/entries/{county}/{slug}/proof", get(proof::<S>))
        .route(
            "/v1/entries/{county}/{slug}/publiccode",
            get(publiccode::<S>),
        )
        .route(
            "/v1/entries/{county}/{slug}/manifest",
            get(files::manifest::<S>),
        )
        .route(
            "/v1/entries/{county}/{slug}/files/{*path}",
            get(files::file::<S>),
        )
        .route("/v1/publishers/{county}/head", get(head::<S>))
        .route("/v1/publishers/{county}/leaves", get(leaves::<S>))
        .route("/v1/publishers/{county}/inception", get(inception::<S>))
        .route("/v1/bytes/{digest}", get(bytes::<S>))
}

fn finished<S: Service>(
    router: Router<Arc<Shared<S>>>,
    shared: Arc<Shared<S>>,
    places: Places,
) -> Router {
    router
        .fallback(unknown)
        .method_not_allowed_fallback(unknown)
        .layer(middleware::from_fn_with_state(places, bounded))
        .layer(DefaultBodyLimit::max(BODY_BYTES_MAX))
        .with_state(shared)
}

/// Limits the number of concurrent requests on one socket.
#[derive(Clone, Debug)]
pub(super) struct Places {
    all: Arc<Semaphore>,
    /// Permits for requests whose duration the client controls. Limited to half of `all`, so that
    /// they cannot starve short requests.
    long: Arc<Semaphore>,
}

impl Places {
    pub(super) fn new(requests: usize) -> Self {
        Self {
            all: Arc::new(Semaphore::new(requests)),
            long: Arc::new(Semaphore::new(requests.div_ceil(2))),
        }
    }

    fn take(self, path: &str) -> Option<(OwnedSemaphorePermit, Option<OwnedSemaphorePermit>)> {
        let is_long =
            path == "/v1/events" || path.starts_with("/v1/export") || path.contains("/files/");
        let long = if is_long {
            Some(self.long.try_acquire_owned().ok()?)
        } else {
            None
        };
        Some((self.all.try_acquire_owned().ok()?, long))
    }
}

/// Middleware that rejects a request as busy if no permit is free. The permit is held until the
/// response is sent.
async fn bounded(State(places): State<Places>, request: Request, next: Next) -> Reply {
    if let Some(place) = places.take(request.uri().path()) {
        return holding(next.run(request).await, place);
    }
    let mut busy = reply::busy();
    busy.headers_mut()
        .insert(header::CONNECTION, HeaderValue::from_static("close"));
    busy
}

async fn unknown(method: Method, uri: Uri) -> Reply {
    reply::failed(
        &Failure::new(ErrorCode::NotFound)
            .detail("route")
            .with("route", format!("{method} {}", uri.path())),
    )
}

async fn version() -> Reply {
    reply::json(Ok(Answer::new(
        VersionData::current(),
        kreisnetz_api::Moment::now(),
        Source::Node,
    )))
}

async fn changes<S: Service>(State(shared): Owned<S>, uri: Uri) -> Reply {
    match parameters::<EventsRequest>(&uri) {
        Ok(request) => reply::json(shared.service.events(request).await),
        Err(failure) => reply::failed(&failure),
    }
}

async fn proof<S: Service>(State(shared): Owned<S>, Path(place): Path<(String, String)>) -> Reply {
    reply::cbor(shared.service.proof(reference(place)).await)
}

/// Media type registered by RFC 9512.
const YAML: &str = "application/yaml";

async fn publiccode<S: Service>(
    State(shared): Owned<S>,
    Path(place): Path<(String, String)>,
    uri: Uri,
) -> Reply {
    let found = async {
        let request = parameters::<PubliccodeRequest>(&uri)?;
        shared
            .service
            .publiccode(PubliccodeRequest {
                reference: reference(place),
                ..request
            })
            .await
    };
    match found.await {
        Ok(bytes) => reply::with_type(StatusCode::OK, YAML, bytes),
        Err(failure) => reply::failed(&failure),
    }
}

async fn catalogue<S: Service>(State(shared): Owned<S>, uri: Uri) -> Reply {
    let written = async {
        let request = parameters::<CatalogueRequest>(&uri)?;
        let kind = kreisnetz_query::catalogue::format(request.format.as_deref())?.media_type();
        Ok((kind, shared.service.catalogue(request).await?))
    };
    match written.await {
        Ok((kind, rdf)) => {
            let mut reply = reply::with_type(StatusCode::OK, kind, rdf.bytes);
            reply
                .headers_mut()
                .insert(LEFT_OUT_HEADER, HeaderValue::from(rdf.left_out));
            reply
        }
        Err(failure) => reply::failed(&failure),
    }
}

async fn head<S: Service>(State(shared): Owned<S>, Path(county): Path<String>) -> Reply {
    reply::cbor(shared.service.signed_bytes(county, SignedBytes::Head).await)
}

async fn leaves<S: Service>(State(shared): Owned<S>, Path(county): Path<String>) -> Reply {
    reply::cbor(
        shared
            .service
            .signed_bytes(county, SignedBytes::Leaves)
            .await,
    )
}

async fn inception<S: Service>(State(shared): Owned<S>, Path(county): Path<String>) -> Reply {
    reply::cbor(
        shared
            .service
            .signed_bytes(county, SignedBytes::Inception)
            .await,
    )
}

async fn conflict<S: Service>(State(shared): Owned<S>, Path(county): Path<String>) -> Reply {
    reply::cbor(
        shared
            .service
            .signed_bytes(county, SignedBytes::Conflict)
            .await,
    )
}

async fn bytes<S: Service>(State(shared): Owned<S>, Path(digest): Path<String>) -> Reply {
    match digest.parse() {
        Ok(digest) => reply::cbor(shared.service.entry_bytes(digest).await),
        Err(_) => reply::failed(
            &Failure::new(ErrorCode::NotFound)
                .detail("route")
                .with("route", digest),
        ),
    }
}

async fn publish<S: Service>(State(shared): Owned<S>, headers: HeaderMap, body: Bytes) -> Reply {
    let make = |request: PublishRequest| {
        let service = Arc::clone(&shared.service);
        let expect = expected(&headers);
        async move {
            service
                .publish(PublishRequest {
                    expect: expect?.or(request.expect),
                    ..request
                })
                .await
        }
    };
    written(&shared, "publish", &headers, &body, make).await
}

async fn withdraw<S: Service>(State(shared): Owned<S>, headers: HeaderMap, body: Bytes) -> Reply {
    let make = |request: WithdrawRequest| {
        let service = Arc::clone(&shared.service);
        let expect = expected(&headers);
        async move {
            service
                .withdraw(WithdrawRequest {
                    expect: expect?.or(request.expect),
                    ..request
                })
                .await
        }
    };
    written(&shared, "withdraw", &headers, &body, make).await
}

async fn adopt<S: Service>(State(shared): Owned<S>, headers: HeaderMap, body: Bytes) -> Reply {
    let make = |request: AdoptRequest| {
        let service = Arc::clone(&shared.service);
        async move { service.adopt(request).await }
    };
    written(&shared, "adopt", &headers, &body, make).await
}

async fn vouch<S: Service>(State(shared): Owned<S>, headers: HeaderMap, body: Bytes) -> Reply {
    let make = |request: VouchRequest| {
        let service = Arc::clone(&shared.service);
        let expect = expected(&headers);
        async move {
            service
                .vouch(VouchRequest {
                    expect: expect?.or(request.expect),
                    ..request
                })
                .await
        }
    };
    written(&shared, "vouch", &headers, &body, make).await
}

async fn acknowledge<S: Service>(State(shared): Owned<S>, body: Bytes) -> Reply {
    match read::<AcknowledgeRequest>(&body) {
        Ok(request) => reply::json(shared.service.acknowledge(request).await),
        Err(failure) => reply::failed(&failure),
    }
}

async fn charter<S: Service>(State(shared): Owned<S>, body: Bytes) -> Reply {
    match read::<CharterOperation>(&body) {
        Ok(operation) => reply::json(shared.service.charter(operation).await),
        Err(failure) => reply::failed(&failure),
    }
}

async fn set_trust<S: Service>(State(shared): Owned<S>, body: Bytes) -> Reply {
    match read::<TrustRequest>(&body) {
        Ok(request) => reply::json(shared.service.set_trust(request).await),
        Err(failure) => reply::failed(&failure),
    }
}

async fn export<S: Service>(State(shared): Owned<S>, uri: Uri) -> Reply {
    match parameters::<ExportRequest>(&uri) {
        Ok(request) => bundle::sent(shared.service.export(request).await),
        Err(failure) => reply::failed(&failure),
    }
}

/// Imports a bundle. The body is streamed rather than buffered, and has its own size limit.
async fn import<S: Service>(State(shared): Owned<S>, uri: Uri, body: Body) -> Reply {
    match parameters::<ImportRequest>(&uri) {
        Ok(request) => {
            reply::json(bundle::taken(body, |bundle| shared.service.import(request, bundle)).await)
        }
        Err(failure) => reply::failed(&failure),
    }
}

async fn read_message<S: Service>(
    State(shared): Owned<S>,
    Path(id): Path<String>,
    body: Bytes,
) -> Reply {
    match read::<ReadRequest>(&body) {
        Ok(request) => reply::json(
            shared
                .service
                .read_message(ReadRequest { id, ..request })
                .await,
        ),
        Err(failure) => reply::failed(&failure),
    }
}

async fn dial<S: Service>(State(shared): Owned<S>, body: Bytes) -> Reply {
    match read::<DialRequest>(&body) {
        Ok(request) => reply::json(shared.service.dial(request).await),
        Err(failure) => reply::failed(&failure),
    }
}

async fn reach<S: Service>(State(shared): Owned<S>) -> Reply {
    reply::json(shared.service.reach().await)
}

async fn stop<S: Service>(State(shared): Owned<S>) -> Reply {
    reply::json(shared.service.stop().await)
}

/// Handles a POST, replaying the cached response if its `Idempotency-Key` is known. Responds with
/// JSON or JSON lines, depending on `Accept`.
async fn written<S, Q, T, F>(
    shared: &Shared<S>,
    route: &str,
    headers: &HeaderMap,
    body: &Bytes,
    make: impl FnOnce(Q) -> F,
) -> Reply
where
    Q: DeserializeOwned,
    T: Serialize,
    F: Future<Output = Answered<T>>,
{
    let key = match idempotency_key(headers) {
        Ok(key) => key,
        Err(failure) => return reply::failed(&failure),
    };
    let Some(key) = key else {
        return answered(route, headers, body, make).await;
    };
    let mut kept = shared.recorded.kept.lock().await;
    if let Some(kept) = kept.find(route, &key) {
        return reply::with_type(kept.status, "application/json", kept.body);
    }
    let answer = answered(route, headers, body, make).await;
    let (parts, body) = answer.into_parts();
    let bytes = to_bytes(body, usize::MAX).await.unwrap_or_default();
    if parts.status.is_success() {
        kept.keep(route, &key, parts.status, bytes.to_vec());
    }
    Reply::from_parts(parts, Body::from(bytes))
}

async fn answered<Q, T, F>(
    route: &str,
    headers: &HeaderMap,
    body: &Bytes,
    make: impl FnOnce(Q) -> F,
) -> Reply
where
    Q: DeserializeOwned,
    T: Serialize,
    F: Future<Output = Answered<T>>,
{
    let answer = match read::<Q>(body) {
        Ok(request) => make(request).await,
        Err(failure) => Err(failure),
    };
    match answer {
        Ok(answer) if wants_lines(headers) => reply::lines(route, &answer),
        answer => reply::json(answer),
    }
}
