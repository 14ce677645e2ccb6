//! Embeds the pages in the county's site: below a sub-path, and in the frames of its portals.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, Uri};
use axum::middleware::{self, Next};
use kreisnetz_home::config::Web;

use crate::http::reply::Reply;

const NO_FRAMES: &str = "frame-ancestors 'none'";

struct Mount {
    base_path: String,
    headers: Vec<(&'static str, HeaderValue)>,
}

/// Serves `routes` below `base_path`, and adds the default headers that a response lacks.
///
/// The routes also answer without the prefix, since some proxies remove it.
pub(super) fn mount(routes: Router, base_path: &str, web: &Web) -> Router {
    let frames = match web.frame_ancestors.as_slice() {
        [] => NO_FRAMES.to_owned(),
        origins => format!("frame-ancestors {}", origins.join(" ")),
    };
    let headers = kreisnetz_web::HEADERS.map(|(name, value)| {
        let configured = HeaderValue::try_from(value.replace(NO_FRAMES, &frames));
        (name, configured.unwrap_or(HeaderValue::from_static(value)))
    });
    let mount = Arc::new(Mount {
        base_path: base_path.trim_end_matches('/').to_owned(),
        headers: headers.into(),
    });
    // The outer router lets the middleware change the path before `routes` sees it.
    Router::new()
        .fallback_service(routes)
        .layer(middleware::from_fn_with_state(mount, forward))
}

async fn forward(State(mount): State<Arc<Mount>>, mut request: Request, next: Next) -> Reply {
    if let Some(uri) = strip_prefix(request.uri(), &mount.base_path) {
        *request.uri_mut() = uri;
    }
    let mut reply = next.run(request).await;
    for (name, value) in &mount.headers {
        reply.headers_mut().entry(*name).or_insert(value.clone());
    }
    reply
}

fn strip_prefix(uri: &Uri, prefix: &str) -> Option<Uri> {
    let rest = uri.path_and_query()?.as_str().strip_prefix(prefix)?;
    match rest.chars().next() {
        _ if prefix.is_empty() => None,
        Some('/') => rest.parse().ok(),
        Some('?') | None => format!("/{rest}").parse().ok(),
        Some(_) => None,
    }
}
