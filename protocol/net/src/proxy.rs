//! HTTP proxy support. Decides which destinations go through the proxy, and opens tunnels to them
//! with `CONNECT` (RFC 9110 §9.3.6). A request for an `http:` URL is handed to the proxy instead.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;

use http_body_util::Empty;
use hyper::body::{Bytes, Incoming};
use hyper::header::{HOST, PROXY_AUTHENTICATE, PROXY_AUTHORIZATION, USER_AGENT};
use hyper::http::uri::Authority;
use hyper::{Method, Request, Response, StatusCode, Uri, client, upgrade};
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::TokioIo;
use kreisnetz_address::WebAddress;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::net::{TcpStream, lookup_host};

use super::happy_eyeballs::race;

/// The `User-Agent` header. Some proxies and firewalls reject requests without one.
pub(super) const AGENT: &str = concat!("kreisnetz/", env!("CARGO_PKG_VERSION"));

/// Default proxy port.
const PORT: u16 = 80;

/// Stands for an [`UnusableProxy`] in the matcher, which still applies the exceptions. Never dialled.
const UNUSABLE_URL: &str = "http://unusable.invalid";

/// Proxy configuration. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Proxy {
    matcher: Arc<Matcher>,
    address: Option<Arc<str>>,
    /// The scheme whose proxy is used. All connections between nodes count as `https`.
    scheme: &'static str,
    unusable_for_http: Option<UnusableProxy>,
}

/// The proxy for `http:` URLs is of a kind that we do not support, such as SOCKS. Downloads return
/// this wrapped in an [`io::Error`].
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("{variable} names no proxy that the node can use")]
pub struct UnusableProxy {
    pub variable: &'static str,
}

/// Error opening a tunnel. Dials return it wrapped in an [`io::Error`].
#[derive(Debug, thiserror::Error)]
pub enum ProxyError {
    #[error("the proxy cannot be reached: {0}")]
    Unreachable(io::Error),
    /// Credentials are missing or wrong.
    #[error("the proxy requires authentication ({schemes})")]
    Password {
        /// The authentication schemes offered, such as `Basic` or `Negotiate`.
        schemes: String,
    },
    /// The proxy denied access to the destination.
    #[error("the proxy denied access ({0})")]
    Refused(StatusCode),
    /// The proxy could not reach the destination.
    #[error("the proxy did not reach the destination ({0})")]
    NotReached(StatusCode),
    /// The proxy's response was not valid HTTP.
    #[error("invalid response from the proxy: {0}")]
    Broken(hyper::Error),
}

impl ProxyError {
    /// Whether the proxy asks for the only login that we support (RFC 7617).
    pub fn accepts_basic(&self) -> bool {
        matches!(self, Self::Password { schemes } if schemes.to_ascii_lowercase().contains("basic"))
    }
}

impl Default for Proxy {
    fn default() -> Self {
        Self::none()
    }
}

impl Proxy {
    /// No proxy: all connections are direct.
    pub fn none() -> Self {
        Self {
            matcher: Arc::new(Matcher::builder().build_lossy()),
            address: None,
            scheme: "https",
            unusable_for_http: None,
        }
    }

    /// Creates a configuration with the proxy for `tunnels`, and that for `http:` URLs.
    ///
    /// `except` lists the hosts that bypass them, in the syntax of `NO_PROXY`. `password` has
    /// the form `name:password` and overrides any credentials in their addresses.
    pub fn new(
        tunnels: Option<&Authority>,
        http: Option<Result<&Authority, UnusableProxy>>,
        except: &str,
        password: Option<&str>,
    ) -> Self {
        let url = |authority: &Authority| match password {
            Some(password) => format!("http://{}@{}", userinfo(password), host_of(authority)),
            None => format!("http://{authority}"),
        };
        let http_url = match http {
            Some(Ok(authority)) => url(authority),
            Some(Err(_)) => UNUSABLE_URL.to_owned(),
            None => String::new(),
        };
        let matcher = Matcher::builder()
            .https(tunnels.map(url).unwrap_or_default())
            .http(http_url)
            .no(except);
        Self {
            matcher: Arc::new(matcher.build_lossy()),
            address: tunnels.map(|authority| host_of(authority).into()),
            unusable_for_http: http.and_then(Result::err),
            ..Self::none()
        }
    }

    /// Returns the configuration for `http:` URLs.
    pub(super) fn for_http(self) -> Self {
        Self {
            scheme: "http",
            ..self
        }
    }

    /// Returns the configured host and port, without credentials.
    pub fn address(&self) -> Option<&str> {
        self.address.as_deref()
    }

    /// Returns whether a destination is reached through the proxy.
    pub fn is_for(&self, host: &str, port: u16) -> bool {
        self.before(host, port).is_some()
    }

    /// Opens a tunnel to a destination. Errors wrap a [`ProxyError`].
    pub(super) async fn tunnel(&self, host: &str, port: u16) -> io::Result<TcpStream> {
        let Some(proxy) = self.before(host, port) else {
            return Err(io::ErrorKind::AddrNotAvailable.into());
        };
        open(&proxy, &destination(host, port))
            .await
            .map_err(io::Error::other)
    }

    /// Connects to the proxy, and makes `request` one that the proxy forwards to `address` (RFC 9112 §3.2.2).
    /// Squid opens tunnels only to port 443.
    pub(super) async fn forward<B>(
        &self,
        address: &WebAddress,
        request: &mut Request<B>,
    ) -> io::Result<TcpStream> {
        if let Some(unusable) = self.unusable_for_http {
            return Err(io::Error::other(unusable));
        }
        let Some(proxy) = self.before(&address.name, address.port) else {
            return Err(io::ErrorKind::AddrNotAvailable.into());
        };
        let origin = destination(&address.name, address.port);
        let url = format!("http://{}{}", origin.trim_end_matches(":80"), request.uri());
        *request.uri_mut() = url.parse().map_err(io::Error::other)?;
        if let Some(login) = proxy.basic_auth() {
            let headers = request.headers_mut();
            headers.insert(PROXY_AUTHORIZATION, login.clone());
        }

        let stream = connect(&proxy).await;
        stream.map_err(|error| io::Error::other(ProxyError::Unreachable(error)))
    }

    fn before(&self, host: &str, port: u16) -> Option<Intercept> {
        let uri = format!("{}://{}/", self.scheme, destination(host, port));
        self.matcher.intercept(&uri.parse().ok()?)
    }
}

/// Returns host and port, without credentials.
fn host_of(authority: &Authority) -> &str {
    let text = authority.as_str();
    text.rsplit_once('@').map_or(text, |(_, host)| host)
}

fn destination(host: &str, port: u16) -> String {
    if host.contains(':') && !host.starts_with('[') {
        format!("[{host}]:{port}")
    } else {
        format!("{host}:{port}")
    }
}

/// Percent-encodes `name:password` for a URL. Only the first colon is a separator.
fn userinfo(credentials: &str) -> String {
    let encode = |part| utf8_percent_encode(part, NON_ALPHANUMERIC).to_string();
    let parts: Vec<_> = credentials.splitn(2, ':').map(encode).collect();
    parts.join(":")
}

/// Connects to the proxy itself. Its address comes from the settings, so no dial rule applies.
async fn connect(proxy: &Intercept) -> io::Result<TcpStream> {
    let host = proxy.uri().host().unwrap_or_default();
    let host = host.trim_start_matches('[').trim_end_matches(']');
    let port = proxy.uri().port_u16().unwrap_or(PORT);
    let sockets: Vec<SocketAddr> = lookup_host((host, port)).await?.collect();
    race(sockets, TcpStream::connect).await
}

async fn open(proxy: &Intercept, destination: &str) -> Result<TcpStream, ProxyError> {
    let stream = connect(proxy).await.map_err(ProxyError::Unreachable)?;
    let _ = stream.set_nodelay(true);

    let (mut sender, connection) = client::conn::http1::handshake(TokioIo::new(stream))
        .await
        .map_err(ProxyError::Broken)?;
    tokio::spawn(connection.with_upgrades());

    let response = sender
        .send_request(connect_request(proxy, destination))
        .await
        .map_err(ProxyError::Broken)?;
    check_status(&response)?;

    let tunnel = upgrade::on(response).await.map_err(ProxyError::Broken)?;
    // The client speaks first in every tunnelled protocol, so no data was buffered beyond the
    // response.
    match tunnel.downcast::<TokioIo<TcpStream>>() {
        Ok(parts) => Ok(parts.io.into_inner()),
        Err(_) => Err(ProxyError::Unreachable(io::ErrorKind::Unsupported.into())),
    }
}

/// Fails unless the proxy has agreed to open the tunnel.
fn check_status(response: &Response<Incoming>) -> Result<(), ProxyError> {
    check_login(response)?;
    match response.status() {
        status if status.is_success() => Ok(()),
        status if status.is_server_error() => Err(ProxyError::NotReached(status)),
        status => Err(ProxyError::Refused(status)),
    }
}

/// Fails if the proxy asks for a login.
pub(super) fn check_login(response: &Response<Incoming>) -> Result<(), ProxyError> {
    if response.status() != StatusCode::PROXY_AUTHENTICATION_REQUIRED {
        return Ok(());
    }
    // One header may list several challenges, and their parameters (RFC 9110, section 11.6.1).
    let headers = response.headers().get_all(PROXY_AUTHENTICATE).iter();
    let schemes: Vec<&str> = headers
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .filter_map(|challenge| challenge.split_whitespace().next())
        .filter(|word| !word.contains(['=', '"']))
        .collect();
    Err(ProxyError::Password {
        schemes: schemes.join(", "),
    })
}

fn connect_request(proxy: &Intercept, destination: &str) -> Request<Empty<Bytes>> {
    let mut request = Request::builder()
        .method(Method::CONNECT)
        .header(HOST, destination)
        .header(USER_AGENT, AGENT);
    if let Some(authorization) = proxy.basic_auth() {
        request = request.header(PROXY_AUTHORIZATION, authorization);
    }
    let mut request = request.body(Empty::<Bytes>::new()).unwrap_or_default();
    // Destinations were validated when parsed. The proxy rejects any that are still invalid.
    if let Ok(authority) = Authority::try_from(destination) {
        *request.uri_mut() = Uri::from(authority);
    }
    request
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::{Proxy, userinfo};

    #[test]
    fn excluded_hosts_bypass_the_proxy() {
        let proxy = Proxy::new(
            Some(&"proxy.intern:3128".parse().unwrap()),
            None,
            "intern.landkreis-uelzen.de, 10.0.0.0/8",
            None,
        );
        assert!(proxy.is_for("kreisnetz.landkreis-coesfeld.de", 443));
        assert!(proxy.is_for("84.200.69.80", 4480));
        assert!(proxy.is_for("2003:e5::1", 443));
        assert!(!proxy.is_for("nas.intern.landkreis-uelzen.de", 443));
        assert!(!proxy.is_for("10.1.2.3", 443));
        assert!(!Proxy::none().is_for("84.200.69.80", 443));
    }

    #[test]
    fn password_may_contain_any_character() {
        let proxy = Proxy::new(
            Some(&"other:one@proxy:80".parse().unwrap()),
            None,
            "",
            Some("uelzen:a@b:c/d é"),
        );
        let header = proxy.before("kreisnetz.de", 443).unwrap();
        // printf 'uelzen:a@b:c/d é' | base64
        assert_eq!(
            header.basic_auth().unwrap(),
            "Basic dWVsemVuOmFAYjpjL2Qgw6k="
        );
        assert_eq!(userinfo("a@:b:/"), "a%40:b%3A%2F");
    }
}
