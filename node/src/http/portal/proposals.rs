//! The proposals socket, the only portal listener that accepts POST.
//!
//! File permissions let only the county's web server connect, so `Remote-User` is trusted here and
//! nowhere else. Browsers also attach credentials to cross-site forms, so a POST must be
//! same-origin to prevent CSRF.

use std::time::Duration;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode};
use axum::middleware;
use axum::response::{IntoResponse, Redirect};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use kreisnetz_api::terminal;
use kreisnetz_web::{FormRequest, Outcome, Rejection};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use super::access::Access;
use super::{Hosts, encoding, mount, pages};
use crate::http::PeerListener;
use crate::http::reply::{self, Reply};
use crate::service::Node;

const CONNECTIONS_MAX: usize = 16;
const BODY_BYTES_MAX: usize = 64 * 1024;
const BODY_TIMEOUT: Duration = Duration::from_secs(10);
const USER_BYTES_MAX: usize = 256;
const FORM_MEDIA_TYPE: &str = "application/x-www-form-urlencoded";
/// Referrer policy for the forms. Under `no-referrer`, browsers would send `Origin: null` with a
/// POST (Fetch Standard), which fails the same-origin check.
const REFERRER_POLICY: (&str, &str) = ("referrer-policy", "same-origin");

/// Serves until `stop` is cancelled, then completes in-flight responses.
pub(crate) async fn serve(listener: impl PeerListener, node: Node, stop: CancellationToken) {
    let web = node.web_config();
    let routes = Router::new()
        .fallback(handle)
        .layer(middleware::from_fn(encoding::encode))
        .with_state((node, Access::new(&web)));
    let routes = mount::mount(routes, &web.base_path, &web);
    crate::http::serve(listener, routes, CONNECTIONS_MAX, stop).await;
}

async fn handle(State((node, access)): State<(Node, Access)>, request: Request) -> Reply {
    let mut reply = match access.refuse(&request) {
        Some(refusal) => refusal,
        None => respond(&node, &access.hosts, request).await,
    };
    let allow =
        (reply.status() == StatusCode::METHOD_NOT_ALLOWED).then_some(("allow", "GET, HEAD, POST"));
    for (name, value) in allow.into_iter().chain([REFERRER_POLICY]) {
        reply
            .headers_mut()
            .insert(name, HeaderValue::from_static(value));
    }
    reply
}

async fn respond(node: &Node, hosts: &Hosts, request: Request) -> Reply {
    let page = pages::request(request.uri(), request.headers());
    let form_request = validate(hosts, request).await.inspect_err(|reason| {
        tracing::info!(
            event = "proposal_refused",
            ?reason,
            "a request for a form was refused"
        );
    });
    if let (Ok(FormRequest { form: None, .. }), Some(asset)) =
        (&form_request, kreisnetz_web::asset(&page.path))
    {
        return reply::with_type(StatusCode::OK, asset.content_type, asset.bytes.to_vec());
    }
    match node.contribute(page, form_request).await {
        Ok(Outcome::Page(page)) => pages::to_reply(page),
        Ok(Outcome::SeeOther(address)) => Redirect::to(&address).into_response(),
        Err(failure) => reply::error(&failure),
    }
}

async fn validate(hosts: &Hosts, request: Request) -> Result<FormRequest, Rejection> {
    let user = user(request.headers()).ok_or(Rejection::Login)?.to_owned();
    let form = match *request.method() {
        Method::GET | Method::HEAD => None,
        Method::POST => {
            require_same_origin(hosts, request.headers())?;
            Some(read_form(request).await?)
        }
        _ => return Err(Rejection::Method),
    };
    Ok(FormRequest { user, form })
}

fn user(headers: &HeaderMap) -> Option<&str> {
    single_header(headers, "remote-user")
        .map(str::trim)
        .filter(|user| {
            // Proxies join repeated headers with commas, and Apache renders an unset variable as
            // "(null)".
            (1..=USER_BYTES_MAX).contains(&user.len())
                && !user.contains(',')
                && *user != "(null)"
                && !terminal::is_altered(user)
        })
}

fn require_same_origin(hosts: &Hosts, headers: &HeaderMap) -> Result<(), Rejection> {
    let host = single_header(headers, "host")
        .filter(|host| hosts.is_configured(host))
        .ok_or(Rejection::Host)?;
    let origin = single_header(headers, "origin").ok_or(Rejection::Origin)?;
    let is_ours =
        [("https://", ":443"), ("http://", ":80")]
            .iter()
            .any(|(scheme, default_port)| {
                let host = host.strip_suffix(default_port).unwrap_or(host);
                origin.eq_ignore_ascii_case(&format!("{scheme}{host}"))
            });
    // Browsers send this header over HTTPS only.
    let is_same_origin = headers
        .get_all("sec-fetch-site")
        .iter()
        .all(|site| site == "same-origin");
    (is_ours && is_same_origin)
        .then_some(())
        .ok_or(Rejection::Origin)
}

async fn read_form(request: Request) -> Result<Vec<u8>, Rejection> {
    let media_type =
        single_header(request.headers(), "content-type").and_then(|value| value.split(';').next());
    if !media_type.is_some_and(|given| given.trim().eq_ignore_ascii_case(FORM_MEDIA_TYPE)) {
        return Err(Rejection::Body);
    }
    match timeout(
        BODY_TIMEOUT,
        Limited::new(request.into_body(), BODY_BYTES_MAX).collect(),
    )
    .await
    {
        Ok(Ok(body)) => Ok(body.to_bytes().into()),
        Ok(Err(error)) if error.is::<LengthLimitError>() => Err(Rejection::Size),
        _ => Err(Rejection::Body),
    }
}

/// Returns the value of a header that occurs exactly once and is UTF-8.
fn single_header<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    let mut values = headers.get_all(name).iter();
    let value = values.next().filter(|_| values.next().is_none())?;
    str::from_utf8(value.as_bytes()).ok()
}
