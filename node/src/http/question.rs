//! HTTP routes for `Question` types. A question has the same path on every listener.

use std::sync::Arc;

use axum::Router;
use axum::extract::{RawPathParams, State};
use axum::http::Uri;
use axum::routing::get;

use crate::http::reply::{self, Reply};
use crate::service::Reading;
use kreisnetz_query::Question;

/// Returns the route for `Q`. It can be merged into a router with any state type.
pub(crate) fn route<S, Q, T>(service: Arc<S>) -> Router<T>
where
    S: Reading + 'static,
    Q: Question,
    T: Clone + Send + Sync + 'static,
{
    Router::new()
        .route(Q::PATH, get(answer::<S, Q>))
        .with_state(service)
}

async fn answer<S: Reading + 'static, Q: Question>(
    State(service): State<Arc<S>>,
    parts: RawPathParams,
    uri: Uri,
) -> Reply {
    match Q::from_uri(parts.iter(), uri.query().unwrap_or_default()) {
        Ok(question) => reply::json(service.ask(question).await),
        Err(failure) => reply::failed(&failure),
    }
}
