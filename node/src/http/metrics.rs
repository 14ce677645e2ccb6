//! Listener for metrics (OpenMetrics 1.0 text format) and health endpoints.
//!
//! All metrics derive from the same data as `kreisnetz status`. Peer addresses and names are not
//! exposed.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::get;
use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Check, Level, NodeState, StatusData, StatusRequest};
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::metrics::info::Info;
use prometheus_client::registry::Registry;
use serde::Serialize;
use subtle::ConstantTimeEq;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::http::portal::{Hosts, misdirected};
use crate::http::{self, reply};
use crate::service::Node;

const OPEN_METRICS: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// Maximum number of concurrent connections.
const CONNECTIONS_MAX: usize = 16;

struct Shared {
    node: Node,
    token: Option<String>,
}

type Owned = State<Arc<Shared>>;

/// Serves until `stop` is cancelled. If `token` is set, `/metrics` requires it as a bearer token.
pub(crate) async fn serve(
    listener: TcpListener,
    node: Node,
    (token, hosts): (Option<String>, Hosts),
    stop: CancellationToken,
) {
    let shared = Arc::new(Shared { node, token });
    let router = Router::new()
        .route("/metrics", get(figures))
        .route("/health/live", get(live))
        .route("/health/ready", get(ready))
        .layer(middleware::from_fn_with_state(Arc::new(hosts), guarded))
        .with_state(shared);
    http::serve(listener, router, CONNECTIONS_MAX, stop).await;
}

/// Rejects unknown host names to prevent DNS rebinding.
///
/// Requests without `Host` are allowed: browsers always send it, but simple HTTP/1.0 monitors do
/// not.
async fn guarded(State(hosts): State<Arc<Hosts>>, request: Request, next: Next) -> Response {
    match request
        .headers()
        .get(header::HOST)
        .map(|host| host.to_str().unwrap_or_default())
    {
        Some(host) if !hosts.knows_or_is_address(host) => {
            tracing::info!(
                event = "metrics_refused",
                reason = "host",
                "a request for a host that is not ours"
            );
            misdirected(host)
        }
        _ => next.run(request).await,
    }
}

async fn figures(State(shared): Owned, request: Request) -> Response {
    if let Some(token) = &shared.token
        && !has_token(request.headers(), token)
    {
        let mut refused =
            reply::failed(&Failure::new(ErrorCode::PermissionDenied).with("path", "/metrics"));
        *refused.status_mut() = StatusCode::UNAUTHORIZED;
        return refused;
    }
    match shared.node.query(StatusRequest::default()).await {
        Ok(answer) => match text(&answer.data) {
            Ok(text) => reply::with_type(StatusCode::OK, OPEN_METRICS, text.into_bytes()),
            Err(failure) => reply::failed(&failure),
        },
        Err(failure) => reply::failed(&failure),
    }
}

/// Checks the bearer token in constant time. Only its length can leak.
fn has_token(headers: &HeaderMap, token: &str) -> bool {
    headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.as_bytes().strip_prefix(b"Bearer "))
        .is_some_and(|presented| presented.ct_eq(token.as_bytes()).into())
}

async fn live() -> StatusCode {
    StatusCode::OK
}

/// Returns the node's state and checks in the language given by `?lang=`. A degraded node counts as
/// ready.
async fn ready(State(shared): Owned, uri: Uri) -> Response {
    let request = match StatusRequest::from_uri(&[], uri.query().unwrap_or_default()) {
        Ok(request) => request,
        Err(failure) => return reply::failed(&failure),
    };
    match shared.node.query(request).await {
        Ok(answer) => {
            let StatusData { state, checks, .. } = answer.data;
            let status = if serves(state) {
                StatusCode::OK
            } else {
                StatusCode::SERVICE_UNAVAILABLE
            };
            reply::document(status, &Readiness { state, checks })
        }
        Err(failure) => {
            let mut refused = reply::failed(&failure);
            *refused.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
            refused
        }
    }
}

/// The body of `/health/ready`.
#[derive(Serialize)]
struct Readiness {
    state: NodeState,
    checks: Vec<Check>,
}

const fn serves(state: NodeState) -> bool {
    matches!(state, NodeState::Ready | NodeState::Degraded)
}

/// Encodes a status as OpenMetrics text.
fn text(data: &StatusData) -> Result<String, Failure> {
    let mut figures = Figures(Registry::with_prefix("kreisnetz"));
    let revision = data.revision.clone().unwrap_or_default();
    figures.0.register(
        "build",
        "What runs here",
        Info::new(vec![
            ("version", data.version.clone()),
            ("revision", revision),
        ]),
    );
    figures.one(
        "ready",
        "Whether the node serves",
        i64::from(serves(data.state)),
    );
    let level = |level: &Level| match level {
        Level::Ok => 0,
        Level::Warning => 1,
        Level::Error => 2,
    };
    let checks = data
        .checks
        .iter()
        .map(|check| (check.id.clone(), level(&check.level)));
    figures.many(
        "check",
        "Outcome of a check: 0 is fine, 1 a warning, 2 an error",
        "id",
        checks,
    );
    figures.one(
        "peers",
        "Peers that are connected",
        whole(data.peers.connected),
    );
    let members = &data.members;
    let standings = [
        ("admitted", members.admitted),
        ("pending", members.pending),
        ("disputed", members.disputed),
    ];
    let standings = standings.map(|(admission, count)| (admission.to_owned(), whole(count)));
    figures.many(
        "publishers",
        "Publishers that are known",
        "admission",
        standings,
    );
    figures.one("entries", "Entries held", whole(data.replica.entries));
    figures.maybe(
        "reconcile_lag_seconds",
        "Time since the catalogs were last compared with a peer's",
        data.replica.lag_s.map(whole),
    );
    figures.one("store_bytes", "Size of the store", whole(data.store.bytes));
    figures.maybe(
        "inbox_unread",
        "Messages that nobody has read",
        data.inbox.unread.map(whole),
    );
    figures.one(
        "foreign_heads",
        "Own heads that this machine did not sign and nobody has acknowledged",
        whole(data.keys.foreign_heads.count),
    );
    figures.one(
        "moved",
        "Whether the county has moved to another machine",
        i64::from(data.keys.moved),
    );
    figures.maybe(
        "backup_age_seconds",
        "Time since the last backup",
        data.backup.age_s.map(whole),
    );
    let mut text = String::new();
    encode(&mut text, &figures.0).map_err(Failure::internal)?;
    Ok(text)
}

fn whole(count: u64) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

/// Metrics registry for a single scrape.
struct Figures(Registry);

impl Figures {
    fn one(&mut self, name: &str, help: &str, value: i64) {
        self.0.register(name, help, ConstGauge::new(value));
    }

    fn maybe(&mut self, name: &str, help: &str, value: Option<i64>) {
        if let Some(value) = value {
            self.one(name, help, value);
        }
    }

    fn many(
        &mut self,
        name: &str,
        help: &str,
        label: &'static str,
        values: impl IntoIterator<Item = (String, i64)>,
    ) {
        let family = Family::<[(&'static str, String); 1], Gauge>::default();
        for (value, count) in values {
            family.get_or_create(&[(label, value)]).set(count);
        }
        self.0.register(name, help, family);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_must_match_exactly() {
        let accepts = |value| {
            let header = (
                header::AUTHORIZATION,
                header::HeaderValue::from_static(value),
            );
            has_token(&HeaderMap::from_iter([header]), "secret")
        };
        assert!(accepts("Bearer secret"));
        for value in [
            "Bearer secreT",
            "Bearer secre",
            "Bearer secrets",
            "Bearer ",
            "secret",
        ] {
            assert!(!accepts(value), "{value}");
        }
        assert!(!has_token(&HeaderMap::new(), "secret"));
    }
}
