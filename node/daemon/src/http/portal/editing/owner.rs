//! The session of the node's owner, on a loopback port of its own.
//!
//! The one-time link redirects to a secret path and sets a cookie, and every request needs both.
//! Browsers send a cookie to all ports of a host, but only below its path. The path alone would
//! leak through the browser's history and through copied links.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Redirect};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{AnswerSource, ApiResponse, ApiResult, EditRequest, WebData, moment_of};
use kreisnetz_authoring::editing::{OWNER, Rejection, User};
use kreisnetz_home::entropy::token;
use subtle::ConstantTimeEq;
use tokio::net::TcpListener;
use tokio::time::sleep;

use super::{CONNECTIONS_MAX, Identified, reject, router, single};
use crate::http::portal::hosts::is_loopback_name;
use crate::http::portal::{mount, pages};
use crate::http::{self, reply::Reply};
use crate::service::{Handler, Node};

const LINK_LIFETIME: Duration = Duration::from_hours(1);
const SESSION_LIFETIME: Duration = Duration::from_hours(12);
const COOKIE: &str = "kreisnetz";

struct Secrets {
    /// URL path of the single-use login link.
    link: String,
    is_link_used: AtomicBool,
    base_path: String,
    /// The cookie as `name=value`.
    cookie: String,
}

#[derive(Debug, Eq, PartialEq)]
enum Admission {
    Link,
    Session,
    Refused,
}

impl Secrets {
    fn new() -> Result<Self, Failure> {
        Ok(Self {
            link: format!("/{}", token()),
            is_link_used: AtomicBool::new(false),
            base_path: format!("/{}", token()),
            cookie: format!("{COOKIE}={}", token()),
        })
    }

    fn admit(&self, method: &Method, path: &str, headers: &HeaderMap) -> Admission {
        let is_equal = |sent: &[u8], secret: &str| bool::from(sent.ct_eq(secret.as_bytes()));
        // The cookies of other programs on this host come along, and need not be ASCII.
        let lines = headers.get_all(header::COOKIE).iter();
        let mut cookies = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
        let prefix = path.get(..self.base_path.len()).unwrap_or_default();

        if !single(headers, "host").is_some_and(is_loopback_name) {
            Admission::Refused
        } else if is_equal(prefix.as_bytes(), &self.base_path)
            && cookies.any(|cookie| is_equal(cookie.trim_ascii(), &self.cookie))
        {
            Admission::Session
        } else if method == Method::GET
            && is_equal(path.as_bytes(), &self.link)
            && !self.is_link_used.swap(true, Ordering::SeqCst)
        {
            Admission::Link
        } else {
            Admission::Refused
        }
    }

    /// Waits until the session expires, or until the login link expires without having been used.
    async fn expired(&self) {
        sleep(LINK_LIFETIME).await;
        if self.is_link_used.swap(true, Ordering::SeqCst) {
            sleep(SESSION_LIFETIME - LINK_LIFETIME).await;
        }
    }
}

impl Handler for EditRequest {
    async fn handle(self, node: &Node) -> ApiResult<WebData> {
        let secrets = Arc::new(Secrets::new()?);
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await;
        let listener = listener.map_err(Failure::internal)?;
        let address = listener.local_addr().map_err(Failure::internal)?;
        let data = WebData {
            url: Some(format!("http://{address}{}", secrets.link)),
            socket: None,
        };

        let (pages, end) = node.start_session(&secrets.base_path)?;
        let mut web = node.web_config();
        web.frame_ancestors.clear();
        let mounted = mount::mount(router(pages, Arc::default()), &secrets.base_path, &web);
        // Refusals are rendered by `node`, whose links do not contain the secret path.
        let state = (node.clone(), Arc::clone(&secrets));
        let routes = Router::new().fallback_service(mounted);
        let routes = routes.layer(middleware::from_fn_with_state(state, admit));

        let running = node.clone();
        tokio::spawn(async move {
            let ending = async {
                tokio::select! {
                    () = secrets.expired() => {}
                    () = running.stopping() => {}
                    () = end.cancelled() => {}
                }
                end.cancel();
            };
            tokio::join!(
                ending,
                http::serve(listener, routes, CONNECTIONS_MAX, end.clone())
            );
        });

        Ok(ApiResponse::new(
            data,
            moment_of(node.now()),
            AnswerSource::Node,
        ))
    }
}

async fn admit(
    State((node, secrets)): State<(Node, Arc<Secrets>)>,
    mut request: Request,
    next: Next,
) -> Reply {
    match secrets.admit(request.method(), request.uri().path(), request.headers()) {
        Admission::Session => {
            request.extensions_mut().insert(Identified(Ok(User {
                name: OWNER.to_owned(),
                is_approver: true,
                four_eyes: false,
            })));
            next.run(request).await
        }
        Admission::Link => {
            let cookie = &secrets.cookie;
            let path = &secrets.base_path;
            let cookie = format!("{cookie}; Path={path}; HttpOnly; SameSite=Lax");
            let start = Redirect::to(&format!("{path}/edit/"));
            with_page_headers(([(header::SET_COOKIE, cookie)], start).into_response())
        }
        Admission::Refused => refuse(&node, request).await,
    }
}

/// Answers a request from outside the session with the rejection page, or with one of the assets
/// that this page needs.
async fn refuse(node: &Node, request: Request) -> Reply {
    let mut page = pages::request(request.uri(), request.headers());
    let base_path = node.web_config().base_path;
    let path = page.path.strip_prefix(base_path.trim_end_matches('/'));
    if let Some(asset) = kreisnetz_web::asset(path.unwrap_or(&page.path)) {
        return ([(header::CONTENT_TYPE, asset.content_type)], asset.bytes).into_response();
    }

    page.path = "/edit/".to_owned();
    let form = super::typed_text(node, request).await;
    with_page_headers(reject(node, page, Rejection::Link, form).await)
}

fn with_page_headers(mut reply: Reply) -> Reply {
    for (name, value) in kreisnetz_web::HEADERS {
        reply
            .headers_mut()
            .insert(name, HeaderValue::from_static(value));
    }
    reply
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn admit(secrets: &Secrets, host: &str, path: &str, cookie: &str) -> Admission {
        let mut headers = HeaderMap::new();
        headers.insert(header::HOST, host.parse().unwrap());
        let cookie = HeaderValue::from_bytes(cookie.as_bytes()).unwrap();
        headers.insert(header::COOKIE, cookie);
        secrets.admit(&Method::GET, path, &headers)
    }

    #[test]
    fn session_requires_secret_path_and_cookie() {
        use Admission::{Link, Refused, Session};
        let secrets = Secrets::new().unwrap();
        let local = "127.0.0.1:4711";
        let page = format!("{}/edit/", secrets.base_path);
        let cookies = format!("other=1; {}", secrets.cookie);
        let beside_umlaut = format!("{}; ort=Lüchow", secrets.cookie);
        for (host, path, cookie, expected) in [
            ("evil.example:4711", &*secrets.link, "", Refused),
            (local, &*secrets.link, "", Link),
            (local, &*secrets.link, "", Refused),
            (local, &*page, &*cookies, Session),
            (local, &*page, &*beside_umlaut, Session),
            (local, &*page, "kreisnetz=", Refused),
            (local, "/edit/", &*cookies, Refused),
            ("evil.example:4711", &*page, &*cookies, Refused),
        ] {
            assert_eq!(
                admit(&secrets, host, path, cookie),
                expected,
                "{host}{path}"
            );
        }
    }
}
