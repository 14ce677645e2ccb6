//! Embeds the pages in the county's site: below a sub-path, and in the frames of its portals.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, Uri, header};
use axum::middleware::{self, Next};
use kreisnetz_home::config::Web;
use kreisnetz_web::Refusal;

use crate::http::reply::Reply;

const NO_FRAMES: &str = "frame-ancestors 'none'";

struct Mount {
    base_path: String,
    headers: Vec<(&'static str, HeaderValue)>,
}

/// Serves `routes` with default headers and error pages. The `base_path` prefix is optional in
/// requests, because some proxies strip it.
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

    let is_for_programs = is_for_programs(request.uri().path());
    let mut reply = next.run(request).await;
    if reply.status().as_u16() >= 400 {
        explain(&mut reply, is_for_programs);
    }
    for (name, value) in &mount.headers {
        reply.headers_mut().entry(*name).or_insert(value.clone());
    }
    reply
}

fn is_for_programs(path: &str) -> bool {
    let is_file = path.contains("/files/") || path.contains("/read/");
    path.ends_with(".json") && !is_file
}

/// Replaces the body of an error response with an HTML error page.
///
/// An HTML body is left unchanged. If `is_for_programs` is set, so is any other body with a content
/// type.
fn explain(reply: &mut Reply, is_for_programs: bool) {
    let media_type = reply.headers().get(header::CONTENT_TYPE);
    let media_type = media_type.and_then(|value| value.to_str().ok());
    if media_type.is_some_and(|name| is_for_programs || name.starts_with("text/html")) {
        return;
    }

    let stated = reply.extensions().get::<Refusal>().copied();
    let reason = stated.unwrap_or(Refusal::of_status(reply.status().as_u16()));
    *reply.body_mut() = reason.html().into();

    let headers = reply.headers_mut();
    for name in [
        header::CONTENT_LENGTH,
        header::CONTENT_ENCODING,
        header::CONTENT_DISPOSITION,
        header::ETAG,
    ] {
        headers.remove(name);
    }
    for (name, value) in [
        (header::CONTENT_TYPE, "text/html; charset=utf-8"),
        (header::CONTENT_SECURITY_POLICY, Refusal::POLICY),
    ] {
        headers.insert(name, HeaderValue::from_static(value));
    }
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
