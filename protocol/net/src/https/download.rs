//! Downloads a file from a user-supplied URL, through the proxy if one is configured.

use std::io;
use std::pin::pin;
use std::time::Duration;

use futures::TryStreamExt;
use http_body_util::BodyExt;
use hyper::body::Incoming;
use hyper::header::LOCATION;
use hyper::http::uri::PathAndQuery;
use hyper::{Method, Response, StatusCode};
use kreisnetz_address::WebAddress;
use tokio::io::{AsyncWrite, AsyncWriteExt};
use tokio::time::timeout;
use url::{Position, Url};

use super::client::{HttpsError, Requests, Web, request};
use super::paced;
use crate::dial_rules::DialRules;
use crate::proxy::{Proxy, check_login};

/// Idle timeout.
const SILENCE_MAX: Duration = Duration::from_secs(30);

/// Maximum number of redirects that a download follows.
const REDIRECTS_MAX: usize = 3;

/// Why a redirect is not followed.
#[derive(Debug, Eq, PartialEq, thiserror::Error)]
enum RedirectError {
    #[error("the server redirects more than {REDIRECTS_MAX} times")]
    TooMany,
    #[error("the server redirects to an invalid address")]
    Invalid,
    #[error("the server redirects from https to http")]
    Downgrade,
}

/// Downloads up to `limit` bytes from an `https:` or `http:` URL.
///
/// Follows up to three redirects (RFC 9110 §15.4), to the same host or to public addresses, and never
/// from `https:` to `http:`.
///
/// Returns the number of bytes written, or `limit + 1` if the file is too large.
///
/// # Errors
///
/// Write errors and connection errors. The latter may wrap a
/// [`ProxyError`](crate::proxy::ProxyError) or an [`HttpsError`].
pub async fn download(
    proxy: Proxy,
    url: &str,
    limit: u64,
    into: impl AsyncWrite + Unpin,
) -> io::Result<u64> {
    // Keep the connection open while reading the body.
    let (_, response, _requests) = follow_redirects(proxy, url).await?;
    copy_body(response.into_body(), limit, into).await
}

/// Returns the URL from which [`download`] would get `url`.
///
/// # Errors
///
/// The connection errors of [`download`].
pub async fn final_url(proxy: Proxy, url: &str) -> io::Result<String> {
    let (url, ..) = follow_redirects(proxy, url).await?;
    Ok(url.into())
}

/// Returns the first successful response, with its URL and its connection.
async fn follow_redirects(
    proxy: Proxy,
    url: &str,
) -> io::Result<(Url, Response<Incoming>, Requests)> {
    let typed = Url::parse(url).map_err(|_| invalid_url())?;
    let mut url = typed.clone();
    for _ in 0..=REDIRECTS_MAX {
        let is_typed_host = url.host() == typed.host();
        let response = timeout(SILENCE_MAX, get(proxy.clone(), &url, is_typed_host));
        let (response, requests) = response.await??;

        let status = response.status();
        match response.headers().get(LOCATION) {
            _ if status == StatusCode::OK => return Ok((url, response, requests)),
            Some(location) if status.is_redirection() => {
                url = redirected(&url, location.as_bytes()).map_err(io::Error::other)?;
            }
            _ => return Err(io::Error::other(HttpsError::Status(status))),
        }
    }
    Err(io::Error::other(RedirectError::TooMany))
}

fn invalid_url() -> io::Error {
    io::Error::new(io::ErrorKind::InvalidInput, "invalid file URL")
}

fn redirected(from: &Url, location: &[u8]) -> Result<Url, RedirectError> {
    let location = str::from_utf8(location).map_err(|_| RedirectError::Invalid)?;
    let to = from.join(location).map_err(|_| RedirectError::Invalid)?;
    match (from.scheme(), to.scheme()) {
        (_, "https") | ("http", "http") => Ok(to),
        (_, "http") => Err(RedirectError::Downgrade),
        _ => Err(RedirectError::Invalid),
    }
}

/// Sends a GET request on a new connection. Returns the response and that connection.
async fn get(
    proxy: Proxy,
    url: &Url,
    is_typed_host: bool,
) -> io::Result<(Response<Incoming>, Requests)> {
    let address = &WebAddress {
        name: url.host_str().ok_or_else(invalid_url)?.to_owned(),
        port: url.port_or_known_default().ok_or_else(invalid_url)?,
    };
    let path: PathAndQuery = url[Position::BeforePath..Position::AfterQuery]
        .parse()
        .map_err(|_| invalid_url())?;
    let path = path.as_str();

    let rules = if is_typed_host {
        DialRules::unrestricted()
    } else {
        DialRules::public_web()
    };
    let is_plain = url.scheme() == "http";
    let proxy = if is_plain { proxy.for_http() } else { proxy };
    let web = Web::new(rules.with_proxy(proxy.clone()));
    if !is_typed_host {
        web.require_public_behind_proxy(address).await?;
    }

    let mut request = request(Method::GET, address, path, None);
    let is_forwarded = is_plain && proxy.is_for(&address.name, address.port);
    let mut requests = if is_forwarded {
        Requests::handshake(proxy.forward(address, &mut request).await?).await?
    } else if is_plain {
        Requests::handshake(web.connect_directly(address).await?).await?
    } else {
        web.connect(address).await?
    };

    let response = requests.send_request(request).await;
    let response = response.map_err(io::Error::other)?;
    if is_forwarded {
        check_login(&response).map_err(io::Error::other)?;
    }
    Ok((response, requests))
}

/// Returns the number of bytes copied, or `limit + 1` if `body` is too large.
async fn copy_body(
    body: Incoming,
    limit: u64,
    mut into: impl AsyncWrite + Unpin,
) -> io::Result<u64> {
    let mut written = 0;
    let mut body = pin!(paced(body.into_data_stream(), SILENCE_MAX));
    while let Some(bytes) = body.try_next().await? {
        written += bytes.len() as u64;
        if written > limit {
            return Ok(limit + 1);
        }
        into.write_all(&bytes).await?;
    }
    into.flush().await?;
    Ok(written)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use tokio::io::AsyncReadExt;
    use tokio::net::TcpListener;
    use tokio_util::task::AbortOnDropHandle;

    use super::*;
    use crate::proxy::UnusableProxy;

    async fn follow(locations: &'static [&'static str]) -> io::Result<u64> {
        follow_through(Proxy::default(), locations).await
    }

    /// Downloads from a server that answers with these redirects, and then with a file.
    async fn follow_through(proxy: Proxy, locations: &'static [&'static str]) -> io::Result<u64> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let port = listener.local_addr()?.port().to_string();
        let url = format!("http://127.0.0.1:{port}/start");

        let redirects = locations.iter().map(move |location| {
            let location = location.replace("PORT", &port);
            format!("HTTP/1.1 301 Moved\r\nLocation: {location}\r\nContent-Length: 0\r\n\r\n")
        });
        let file = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nfile".to_owned();
        let responses: Vec<_> = redirects.chain([file]).collect();
        let _server = AbortOnDropHandle::new(tokio::spawn(async move {
            for response in responses {
                let (mut stream, _) = listener.accept().await.unwrap();
                assert!(stream.read(&mut [0; 1024]).await.unwrap() > 0);
                stream.write_all(response.as_bytes()).await.unwrap();
            }
        }));
        download(proxy, &url, 10, Vec::new()).await
    }

    #[tokio::test]
    async fn only_exceptions_bypass_an_unusable_proxy() {
        let unusable = UnusableProxy {
            variable: "http_proxy",
        };
        let proxy = |except| Proxy::new(None, Some(Err(unusable)), except, None);

        let error = follow_through(proxy(""), &[]).await.unwrap_err();
        assert_eq!(error.downcast::<UnusableProxy>().unwrap(), unusable);
        assert_eq!(follow_through(proxy("127.0.0.1"), &[]).await.unwrap(), 4);
    }

    #[tokio::test]
    async fn follows_three_redirects() {
        let three = follow(&["/a", "b", "http://127.0.0.1:PORT/c"]).await;
        assert_eq!(three.unwrap(), 4);
        let four = follow(&["/a", "/b", "/c", "/d"]).await;
        assert!(four.unwrap_err().to_string().contains("more than 3"));
    }

    #[tokio::test]
    async fn redirect_cannot_lead_into_the_intranet() {
        let error = follow(&["http://localhost:PORT/"]).await.unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::AddrNotAvailable);
    }

    /// Needs no IPv6 on the machine: only connecting may fail.
    #[tokio::test]
    async fn ipv6_address_needs_no_lookup() {
        let result = download(Proxy::default(), "http://[::1]:1/", 10, Vec::new()).await;
        let error = result.unwrap_err().to_string();
        assert!(!error.contains("cannot resolve"), "{error}");
    }

    #[test]
    fn redirect_cannot_drop_encryption() {
        let from = Url::parse("https://kreis.example/").unwrap();
        let to = |location: &str| redirected(&from, location.as_bytes());
        assert_eq!(to("http://kreis.example/"), Err(RedirectError::Downgrade));
        assert_eq!(to("file:///etc/passwd"), Err(RedirectError::Invalid));
        assert!(to("//www.kreis.example/").is_ok());
    }
}
