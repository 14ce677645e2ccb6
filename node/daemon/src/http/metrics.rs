//! Listener for metrics (OpenMetrics 1.0 text format) and health endpoints.
//!
//! All metrics derive from the same data as `kreisnetz status`. Peer addresses and names are not
//! exposed.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::get;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{Check, Level, NodeState, StatusData, StatusRequest};
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::ConstCounter;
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

type SharedState = State<Arc<Shared>>;

/// Serves until `stop` is cancelled. If `token` is set, `/metrics` requires it as a bearer token.
pub(crate) async fn serve(
    listener: TcpListener,
    node: Node,
    (token, hosts): (Option<String>, Hosts),
    stop: CancellationToken,
) {
    let shared = Arc::new(Shared { node, token });
    let router = Router::new()
        .route("/metrics", get(metrics))
        .route("/health/live", get(live))
        .route("/health/ready", get(ready))
        .layer(middleware::from_fn_with_state(Arc::new(hosts), check_host))
        .with_state(shared);
    http::serve(listener, router, CONNECTIONS_MAX, stop).await;
}

/// Middleware that rejects unknown host names to prevent DNS rebinding. A missing `Host` is
/// allowed. Browsers always send that header, but simple HTTP/1.0 monitors do not.
async fn check_host(State(hosts): State<Arc<Hosts>>, request: Request, next: Next) -> Response {
    match request
        .headers()
        .get(header::HOST)
        .map(|host| host.to_str().unwrap_or_default())
    {
        Some(host) if !hosts.accepts_name_or_ip(host) => {
            tracing::info!(
                event = "metrics_refused",
                reason = "host",
                "rejected request for an unknown host"
            );
            misdirected(host)
        }
        _ => next.run(request).await,
    }
}

async fn metrics(State(shared): SharedState, request: Request) -> Response {
    if let Some(token) = &shared.token
        && !has_token(request.headers(), token)
    {
        let mut rejection =
            reply::error(&failure!("error-permission_denied-path", path = "/metrics"));
        *rejection.status_mut() = StatusCode::UNAUTHORIZED;
        return rejection;
    }

    match shared.node.query(StatusRequest::default()).await {
        Ok(response) => match encode_metrics(&response.data) {
            Ok(text) => reply::with_type(StatusCode::OK, OPEN_METRICS, text.into_bytes()),
            Err(failure) => reply::error(&failure),
        },
        Err(failure) => reply::error(&failure),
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

/// Handles `/health/ready`. A degraded node counts as ready.
async fn ready(State(shared): SharedState) -> Response {
    match shared.node.query(StatusRequest {}).await {
        Ok(response) => {
            let StatusData { state, checks, .. } = response.data;
            let status = if is_serving(state) {
                StatusCode::OK
            } else {
                StatusCode::SERVICE_UNAVAILABLE
            };
            reply::document(status, &Readiness { state, checks })
        }
        Err(failure) => {
            let mut rejection = reply::error(&failure);
            *rejection.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
            rejection
        }
    }
}

/// The body of `/health/ready`.
#[derive(Serialize)]
struct Readiness {
    state: NodeState,
    checks: Vec<Check>,
}

const fn is_serving(state: NodeState) -> bool {
    matches!(state, NodeState::Ready | NodeState::Degraded)
}

/// Encodes a status as OpenMetrics text.
fn encode_metrics(data: &StatusData) -> Result<String, Failure> {
    let mut scrape = Scrape(Registry::with_prefix("kreisnetz"));
    let revision = data.revision.clone().unwrap_or_default();
    scrape.0.register(
        "build",
        "What runs here",
        Info::new(vec![
            ("version", data.version.clone()),
            ("revision", revision),
        ]),
    );
    scrape.add(
        "ready",
        "Whether the node serves",
        i64::from(is_serving(data.state)),
    );

    let level = |level: &Level| match level {
        Level::Ok | Level::Notice => 0,
        Level::Warning => 1,
        Level::Error => 2,
    };
    let checks = data
        .checks
        .iter()
        .map(|check| (check.id.to_string(), level(&check.level)));
    scrape.add_family(
        "check",
        "Outcome of a check: 0 is fine, 1 a warning, 2 an error",
        "id",
        checks,
    );

    scrape.add(
        "peers",
        "Peers that are connected",
        saturating_i64(data.peers.connected),
    );
    let members = &data.members;
    let standings = [
        ("admitted", members.admitted),
        ("pending", members.pending),
        ("disputed", members.disputed),
    ];
    let standings =
        standings.map(|(admission, count)| (admission.to_owned(), saturating_i64(count)));
    scrape.add_family(
        "publishers",
        "Publishers that are known",
        "admission",
        standings,
    );

    scrape.add(
        "entries",
        "Entries held",
        saturating_i64(data.replica.entries),
    );
    scrape.add_optional(
        "reconcile_lag_seconds",
        "Time since the catalogs were last compared with a peer's",
        data.replica.lag_s.map(saturating_i64),
    );
    scrape.add(
        "store_bytes",
        "Size of the store",
        saturating_i64(data.store.bytes),
    );
    scrape.add_optional(
        "inbox_unread",
        "Messages that nobody has read",
        data.inbox.unread.map(saturating_i64),
    );
    scrape.add_optional(
        "backup_age_seconds",
        "Time since the last backup",
        data.backup.age_s.map(saturating_i64),
    );

    add_members(&mut scrape, data);
    add_files(&mut scrape, data);
    add_traffic(&mut scrape, data);

    let mut text = String::new();
    encode(&mut text, &scrape.0).map_err(Failure::internal)?;
    Ok(text)
}

fn add_members(scrape: &mut Scrape, data: &StatusData) {
    let silent = &data.members.silent;
    scrape.add(
        "silent_members",
        "Members without a signature or a connection for nine days",
        saturating_i64(silent.len() as u64),
    );
    let times = silent
        .iter()
        .map(|member| (member.publisher.slug.clone(), member.last_heard.unix()));
    scrape.add_family(
        "silent_member_last_heard_timestamp_seconds",
        "When a silent member was last heard of",
        "county",
        times,
    );
}

fn add_files(scrape: &mut Scrape, data: &StatusData) {
    let files = &data.files;
    for (name, help, count) in [
        ("file_sets", "File sets that are kept", files.sets),
        (
            "file_sets_no_copy",
            "File sets that should be kept, and that nobody supplies",
            files.no_copy,
        ),
        (
            "file_sets_damaged",
            "File sets that are damaged on this disk",
            files.damaged,
        ),
    ] {
        scrape.add(name, help, saturating_i64(count));
    }
    scrape.add_counter("repairs", "File sets that were repaired", files.repairs);
}

fn add_traffic(scrape: &mut Scrape, data: &StatusData) {
    let traffic = data.traffic.unwrap_or_default();
    scrape.add_counter(
        "sent_bytes",
        "Payload sent to peers",
        traffic.stream_sent_bytes + traffic.gossip_sent_bytes,
    );
    scrape.add_counter(
        "received_bytes",
        "Payload received from peers",
        traffic.stream_received_bytes + traffic.gossip_received_bytes,
    );
    scrape.add_counter(
        "pulls",
        "Catalogs that were fetched and stored",
        traffic.pulls,
    );
    scrape.add_counter(
        "rejections",
        "Messages that were rejected as invalid",
        traffic.rejections,
    );
    scrape.add_counter("bans", "Peers that were banned", traffic.bans);
    scrape.add_counter(
        "turned_away",
        "Members that were refused or disconnected for lack of slots",
        traffic.turned_away,
    );
}

fn saturating_i64(count: u64) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

/// Metrics registry for a single scrape.
struct Scrape(Registry);

impl Scrape {
    fn add(&mut self, name: &str, help: &str, value: i64) {
        self.0.register(name, help, ConstGauge::new(value));
    }

    /// The encoder appends `_total` to `name`.
    fn add_counter(&mut self, name: &str, help: &str, value: u64) {
        self.0.register(name, help, ConstCounter::new(value));
    }

    fn add_optional(&mut self, name: &str, help: &str, value: Option<i64>) {
        if let Some(value) = value {
            self.add(name, help, value);
        }
    }

    fn add_family(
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
