//! Builds the control API's router from the endpoint table.

use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::http::{HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::routing::{MethodFilter, on};
use futures::future::BoxFuture;
use kreisnetz_api::endpoint::{self, Endpoint, Route, VERSION, VERSION_HEADER, Visit, kind};
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::{AliveRequest, ExportRequest, OpenApiRequest, openapi};
use kreisnetz_query::Query;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::call::{Access, Call, Serve};
use crate::http::reply::{self, IntoReply, Reply};
use crate::http::with_permit;
use crate::service::{Handler, Node};

impl<Q: Query<Response: IntoReply>> Serve<kind::Query> for Q {
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        Ok(node.query(call.parse::<Q>()?).await?.into_reply())
    }
}

impl<H: Handler<Response: IntoReply>> Serve<kind::Operation> for H {
    const BODY_BYTES_MAX: usize = <H as Handler>::BODY_BYTES_MAX;

    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        Ok(call.parse::<H>()?.handle(&node).await?.into_reply())
    }
}

/// Maximum number of concurrent requests per socket. Further requests get `node_busy`. Read-only
/// clients cannot starve writers, because they use their own socket.
const REQUESTS_MAX: usize = 64;

pub(super) fn router(node: Node, access: Access) -> Router {
    let mut endpoints = Endpoints::default();
    kreisnetz_api::visit_endpoints(&mut endpoints);
    let socket = Arc::new(Socket {
        node,
        access,
        slots: Arc::new(Semaphore::new(REQUESTS_MAX)),
        long_slots: Arc::new(Semaphore::new(REQUESTS_MAX / 2)),
    });

    let mut router = Router::new();
    for mut endpoint in endpoints.0 {
        if access == Access::ReadOnly && endpoint.route == OpenApiRequest::ROUTE {
            endpoint.serve = |_, call| Box::pin(read_only_openapi(call));
        }
        if access == Access::ReadOnly && endpoint.route == ExportRequest::ROUTE {
            endpoint.serve = |node, call| Box::pin(read_only_export(node, call));
        }

        let method = match (endpoint.route.method, access) {
            (endpoint::Method::Get, _) => MethodFilter::GET,
            (endpoint::Method::Post, Access::Full) => MethodFilter::POST,
            (endpoint::Method::Post, Access::ReadOnly) => continue,
        };
        let socket = Arc::clone(&socket);
        let handler = move |request| async move { socket.respond(endpoint, request).await };
        router = router.route(endpoint.route.path, on(method, handler));
    }

    router
        .fallback(unknown_route)
        .method_not_allowed_fallback(wrong_method)
        .layer(middleware::from_fn(compare_versions))
}

/// Refuses the command line of another version, which would misread the response. Other clients name none.
async fn compare_versions(request: Request, next: Next) -> Reply {
    let mut reply = match request.headers().get(VERSION_HEADER) {
        Some(version) if version != VERSION => reply::error(&endpoint::other_version()),
        _ => next.run(request).await,
    };
    let version = HeaderValue::from_static(VERSION);
    reply.headers_mut().insert(VERSION_HEADER, version);
    reply
}

/// An API endpoint with its types erased, to reduce compile time.
#[derive(Clone, Copy)]
struct ErasedEndpoint {
    route: Route,
    body_bytes_max: usize,
    serve: fn(Node, Call) -> BoxFuture<'static, Result<Reply, Failure>>,
}

#[derive(Default)]
struct Endpoints(Vec<ErasedEndpoint>);

impl<E: Endpoint + Serve<<E as Endpoint>::Kind>> Visit<E> for Endpoints {
    fn visit(&mut self) {
        self.0.push(ErasedEndpoint {
            route: E::ROUTE,
            body_bytes_max: E::BODY_BYTES_MAX,
            serve: |node, call| Box::pin(E::serve(node, call)),
        });
    }
}

struct Socket {
    node: Node,
    access: Access,
    slots: Arc<Semaphore>,
    /// Permits for long-running requests. They may use only half of all request slots, so they
    /// cannot starve short requests.
    long_slots: Arc<Semaphore>,
}

impl Socket {
    /// Serves a request if a slot is free, and holds the slot until the response is sent.
    async fn respond(&self, endpoint: ErasedEndpoint, request: Request) -> Reply {
        // A client must be able to tell a busy node from a stuck one while all slots are taken.
        if endpoint.route == AliveRequest::ROUTE {
            return self.serve(endpoint, request).await.into_reply();
        }
        let Some(permits) = self.acquire(endpoint.route) else {
            let mut busy = reply::busy();
            busy.headers_mut()
                .insert(header::CONNECTION, HeaderValue::from_static("close"));
            return busy;
        };
        let result = self.serve(endpoint, request).await;
        with_permit(result.into_reply(), permits)
    }

    fn acquire(
        &self,
        route: Route,
    ) -> Option<(OwnedSemaphorePermit, Option<OwnedSemaphorePermit>)> {
        let acquire = |slots: &Arc<Semaphore>| Arc::clone(slots).try_acquire_owned().ok();
        let long = if route.long {
            Some(acquire(&self.long_slots)?)
        } else {
            None
        };
        Some((acquire(&self.slots)?, long))
    }

    async fn serve(&self, endpoint: ErasedEndpoint, request: Request) -> Result<Reply, Failure> {
        let call = Call::receive(
            request,
            self.access,
            endpoint.route.body,
            endpoint.body_bytes_max,
        )
        .await?;
        (endpoint.serve)(self.node.clone(), call).await
    }
}

/// Serves an OpenAPI document that lists only the endpoints of a read-only socket.
async fn read_only_openapi(call: Call) -> Result<Reply, Failure> {
    call.parse::<OpenApiRequest>()?;
    Ok(openapi::json(&[endpoint::Method::Get]).into_reply())
}

/// Serves a bundle, but refuses `for_backup`, which could reveal erased entries.
async fn read_only_export(node: Node, call: Call) -> Result<Reply, Failure> {
    let request: ExportRequest = call.parse()?;
    if request.for_backup {
        return Err(ErrorCode::PermissionDenied.into());
    }
    <ExportRequest as Serve<kind::Stream>>::serve(node, call).await
}

async fn unknown_route(method: Method, uri: Uri) -> Reply {
    reply::error(&failure!(
        "error-not_found-route",
        route = format!("{method} {}", uri.path())
    ))
}

/// Responds with 405 Method Not Allowed. The router adds the `Allow` header.
async fn wrong_method(method: Method, uri: Uri) -> Reply {
    let mut reply = unknown_route(method, uri).await;
    *reply.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
    reply
}
