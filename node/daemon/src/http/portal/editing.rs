//! Serves `/edit/`, the only part of the portal that accepts POST.
//!
//! A user is identified by the county's web server (`login`) or by the owner's session (`owner`).
//! Browsers also attach credentials to cross-site forms, so a POST must be same-origin.

mod form;
pub(crate) mod login;
mod owner;

use std::sync::Arc;

use axum::Router;
use axum::extract::{Extension, Path, Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Redirect};
use axum::routing::{any, get};
use bytes::Bytes;
use kreisnetz_api::failure::Failure;
use kreisnetz_authoring::editing::{Rejection, Submission, User};
use kreisnetz_files::conversion::{Role, convert, media_type};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_web::Outcome;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::{Fetches, encoding, files, pages, routes, shared};
use crate::http::download;
use crate::http::reply::Reply;
use crate::service::Node;

/// Maximum number of concurrent connections per listener. Further ones wait.
const CONNECTIONS_MAX: usize = 32;
/// The `Referrer-Policy` of the editing pages. With `no-referrer`, browsers would send `Origin:
/// null` in POST requests and fail the same-origin check.
const REFERRER_POLICY: &str = "same-origin";

/// Lacks `form-action`, under which browsers refuse the redirect to an expired single sign-on.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; style-src 'self'; img-src 'self'; font-src 'self'; base-uri 'none'; frame-ancestors 'none'";
/// Size above which a page counts as large.
const LARGE_PAGE_BYTES: usize = 1024 * 1024;
/// Limits the number of large pages in memory, since a client may never read its response.
static LARGE_PAGES: Semaphore = Semaphore::const_new(4);

/// An SVG placeholder that is shown if an uploaded picture cannot be converted.
const NO_PICTURE: &str = r##"<svg xmlns="http://www.w3.org/2000/svg" width="96" height="60"><path d="M1 1h94v58H1zl94 58M1 59 95 1" fill="none" stroke="#748097" stroke-width="2"/></svg>"##;

/// A request extension that holds the result of user authentication. Requests without it are
/// rejected.
#[derive(Clone)]
struct Identified(Result<User, Rejection>);

/// Returns the routes below `/edit/`, with the staff pages as the fallback.
fn router(node: Node, fetches: Arc<Fetches>) -> Router {
    let downloads = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    let upload = move |state, user, path, headers| upload(state, user, path, headers, downloads);
    Router::new()
        .route("/edit", any(page))
        .route("/edit/", any(page))
        .route("/edit/{*path}", any(page))
        .route("/edit/proposals/{id}/files/{name}", get(upload))
        .route("/edit/proposals/{id}/pictures/{name}", get(picture))
        .layer(middleware::from_fn(encoding::encode))
        .layer(middleware::from_fn_with_state(node.clone(), guard))
        .with_state(node.clone())
        .fallback_service(routes(shared(node, fetches)))
}

/// Middleware that rejects unauthenticated requests and cross-origin form submissions.
async fn guard(State(node): State<Node>, mut request: Request, next: Next) -> Reply {
    let identified = request.extensions_mut().remove::<Identified>();
    let user = identified.map_or(Err(Rejection::Login), |Identified(user)| user);
    let user = user.and_then(|user| match *request.method() {
        Method::GET | Method::HEAD => Ok(user),
        Method::POST if is_same_origin(request.headers()) => Ok(user),
        Method::POST => Err(Rejection::Origin),
        _ => Err(Rejection::Method),
    });

    let mut reply = match user {
        Ok(user) => {
            request.extensions_mut().insert(user);
            next.run(request).await
        }
        Err(reason) => {
            let page = pages::request(request.uri(), request.headers());
            let form = if reason == Rejection::Host {
                Submission::default()
            } else {
                typed_text(&node, request).await
            };
            reject(&node, page, reason, form).await
        }
    };

    let policy = HeaderValue::from_static(REFERRER_POLICY);
    reply.headers_mut().insert(header::REFERRER_POLICY, policy);
    reply
        .headers_mut()
        .entry(header::CONTENT_SECURITY_POLICY)
        .or_insert(HeaderValue::from_static(CONTENT_SECURITY_POLICY));
    reply
}

async fn page(State(node): State<Node>, mut request: Request) -> Reply {
    let mut page = pages::request(request.uri(), request.headers());
    page.origin = own_origin(request.headers());
    let Some(user) = request.extensions_mut().remove::<User>() else {
        return reject(&node, page, Rejection::Login, Submission::default()).await;
    };

    let mut form = None;
    if request.method() == Method::POST {
        match form::read(&node, request, true).await {
            Ok(read) => form = Some(read),
            Err(reason) => return reject(&node, page, reason, Submission::default()).await,
        }
    }

    match node.edit(page, user, form).await {
        Ok(Outcome::Page(page)) => bounded_reply(page),
        Ok(Outcome::SeeOther(address)) => Redirect::to(&address).into_response(),
        Err(failure) => failed(&failure),
    }
}

/// The body of a large page. It holds a `LARGE_PAGES` permit until its last byte is sent.
struct LargePage {
    body: Vec<u8>,
    _permit: SemaphorePermit<'static>,
}

impl AsRef<[u8]> for LargePage {
    fn as_ref(&self) -> &[u8] {
        &self.body
    }
}

fn bounded_reply(mut page: kreisnetz_web::Response) -> Reply {
    if page.body.len() <= LARGE_PAGE_BYTES {
        return pages::to_reply(page);
    }
    let Ok(permit) = LARGE_PAGES.try_acquire() else {
        return pages::try_later();
    };
    let body = Bytes::from_owner(LargePage {
        body: std::mem::take(&mut page.body),
        _permit: permit,
    });
    pages::to_reply(page).map(|_| body.into())
}

/// Serves a file that was uploaded to a proposal (`GET /edit/proposals/{id}/files/{name}`).
async fn upload(
    State(node): State<Node>,
    Extension(user): Extension<User>,
    Path((id, name)): Path<(String, String)>,
    headers: HeaderMap,
    downloads: Arc<Semaphore>,
) -> Reply {
    let Ok(permit) = downloads.try_acquire_owned() else {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    };
    let path = name.clone();
    let opened = spawn_blocking(move || node.proposals().open_upload(&user, &id, &path));
    match opened.await {
        Ok(Ok((file, size))) => files::named(download::reply(file, size, &headers, permit), &name),
        _ => StatusCode::NOT_FOUND.into_response(),
    }
}

/// `GET /edit/proposals/{id}/pictures/{name}`.
async fn picture(
    State(node): State<Node>,
    Extension(user): Extension<User>,
    Path((id, name)): Path<(String, String)>,
) -> Reply {
    let opened = spawn_blocking(move || node.proposals().open_upload(&user, &id, &name));
    let Ok(Ok((file, _))) = opened.await else {
        return StatusCode::NOT_FOUND.into_response();
    };
    let fallback = ([(header::CONTENT_TYPE, "image/svg+xml")], NO_PICTURE);
    let picture = convert(file, Role::Screenshot).await;
    let picture = picture.map(|picture| {
        let headers = [(header::CONTENT_TYPE, media_type(picture.extension))];
        (headers, picture.bytes)
    });
    picture.ok_or(fallback).into_response()
}

/// Returns the form of a refused request. The page shows it, so that an expired login loses no text.
async fn typed_text(node: &Node, request: Request) -> Submission {
    if request.method() != Method::POST {
        return Submission::default();
    }
    form::read(node, request, false)
        .await
        .map(|(submission, _)| submission)
        .unwrap_or_default()
}

async fn reject(
    node: &Node,
    page: kreisnetz_web::Request,
    reason: Rejection,
    form: Submission,
) -> Reply {
    let is_wrong_method = reason == Rejection::Method;
    let cause = match &reason {
        // Login names and groups stay out of the log.
        Rejection::Role { .. } => "Role".to_owned(),
        other => format!("{other:?}"),
    };
    tracing::info!(
        event = "edit_refused",
        reason = cause,
        "refused a request for the editing pages"
    );

    let page = node.rejection_page(page, reason, form).await;
    let mut reply = page.map_or_else(|failure| failed(&failure), pages::to_reply);
    if is_wrong_method {
        let allowed = HeaderValue::from_static("GET, HEAD, POST");
        reply.headers_mut().insert(header::ALLOW, allowed);
    }
    reply
}

/// Logs `failure` and returns a generic error response. The response omits the cause, which may
/// contain file names.
fn failed(failure: &Failure) -> Reply {
    tracing::warn!(event = "page_failed", %failure, "failed to render a page");
    pages::try_later()
}

/// Whether the request's `Origin` matches its `Host`. The caller must validate `Host`.
fn is_same_origin(headers: &HeaderMap) -> bool {
    let (Some(host), Some(origin)) = (single(headers, "host"), single(headers, "origin")) else {
        return false;
    };
    let schemes = [("https://", ":443"), ("http://", ":80")];
    let is_ours = schemes.iter().any(|(scheme, default_port)| {
        let host = host.strip_suffix(default_port).unwrap_or(host);
        origin.eq_ignore_ascii_case(&format!("{scheme}{host}"))
    });

    // Browsers send this header only over HTTPS and to loopback. It also settles `Origin: null`,
    // which they send if the web server adds a stricter `Referrer-Policy`.
    let mut sites = headers.get_all("sec-fetch-site").iter().peekable();
    (is_ours || origin == "null" && sites.peek().is_some())
        && sites.all(|site| site == "same-origin")
}

/// Returns the scheme and host under which the browser sees us, if it comes from one of our pages.
/// The web server passes on `Host`, but not the scheme.
fn own_origin(headers: &HeaderMap) -> Option<String> {
    let host = single(headers, "host")?;
    let referrer = single(headers, "referer")?;
    let origins = ["https", "http"].map(|scheme| format!("{scheme}://{host}"));
    origins
        .into_iter()
        .find(|origin| referrer.starts_with(&format!("{origin}/")))
}

/// Returns the value of a header that occurs exactly once and is UTF-8.
fn single<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let mut values = headers.get_all(name).iter();
    let value = values.next()?;
    if values.next().is_some() {
        return None;
    }
    str::from_utf8(value.as_bytes()).ok()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn limits_concurrent_large_responses() {
        let reply = |bytes| {
            bounded_reply(kreisnetz_web::Response {
                status: 200,
                content_type: "text/html",
                body: vec![0; bytes],
            })
        };
        let mut unread: Vec<_> = (0..4).map(|_| reply(LARGE_PAGE_BYTES + 1)).collect();
        assert_eq!(reply(LARGE_PAGE_BYTES + 1).status(), 503);
        assert_eq!(reply(LARGE_PAGE_BYTES).status(), 200);
        unread.pop();
        assert_eq!(reply(LARGE_PAGE_BYTES + 1).status(), 200);
    }

    #[test]
    fn same_origin_check_rejects_foreign_or_missing_origins() {
        for (host, origin, site, expected) in [
            ("intranet", "https://intranet", "same-origin", true),
            ("Intranet:443", "https://intranet", "", true),
            ("127.0.0.1:4711", "http://127.0.0.1:4711", "", true),
            ("127.0.0.1:4711", "http://127.0.0.1:4712", "", false),
            ("intranet", "", "same-origin", false),
            ("intranet", "null", "", false),
            ("intranet", "null", "same-origin", true),
            ("intranet", "null", "cross-site", false),
            ("intranet", "https://intranet.evil.example", "", false),
            ("intranet", "https://intranet:8443", "", false),
            ("intranet", "https://intranet", "same-site", false),
        ] {
            let mut headers = HeaderMap::new();
            for (name, value) in [("host", host), ("origin", origin), ("sec-fetch-site", site)] {
                if !value.is_empty() {
                    headers.insert(name, value.parse().unwrap());
                }
            }
            assert_eq!(is_same_origin(&headers), expected, "{headers:?}");
        }
    }
}
