//! Downloads a file from a user-supplied URL, through the proxy if one is configured.

use std::io;
use std::time::Duration;

use http_body_util::BodyExt;
use hyper::body::Incoming;
use hyper::http::uri::Scheme;
use hyper::{Method, Response, StatusCode, Uri};
use kreisnetz_protocol::limits::TRANSFER_RATE_MIN;
use tokio::io::{AsyncWrite, AsyncWriteExt};
use tokio::time::{Instant, timeout, timeout_at};

use super::client::{HttpsError, Requests, Web, request};
use crate::dial_rules::DialRules;
use crate::proxy::Proxy;
use crate::web_address::{PORT_HTTPS, WebAddress};

const PORT_HTTP: u16 = 80;
/// Idle timeout.
const SILENCE_MAX: Duration = Duration::from_secs(30);

/// Downloads up to `limit` bytes from an `https:` or `http:` URL, without following redirects.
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
    let wrong = || io::Error::new(io::ErrorKind::InvalidInput, "invalid file URL");
    let url: Uri = url.parse().map_err(|_| wrong())?;
    let is_plain = url.scheme() == Some(&Scheme::HTTP);
    let default_port = if is_plain { PORT_HTTP } else { PORT_HTTPS };
    let address = WebAddress {
        name: url.host().ok_or_else(wrong)?.to_owned(),
        port: url.port_u16().unwrap_or(default_port),
    };
    let path = url.path_and_query().map_or("/", |path| path.as_str());

    let web = Web::new(DialRules::unrestricted().with_proxy(proxy));
    let response = timeout(SILENCE_MAX, get(&web, &address, path, is_plain));
    // Keep the connection open while reading the body.
    let (response, _requests) = response.await??;
    if response.status() != StatusCode::OK {
        return Err(io::Error::other(HttpsError::Status(response.status())));
    }
    copy_body(response.into_body(), limit, into).await
}

/// Sends a GET request on a new connection. Returns the response and that connection.
async fn get(
    web: &Web,
    address: &WebAddress,
    path: &str,
    is_plain: bool,
) -> io::Result<(Response<Incoming>, Requests)> {
    let mut requests = if is_plain {
        Requests::handshake(web.open_socket(address).await?).await?
    } else {
        web.connect(address).await?
    };
    let response = requests
        .send_request(request(Method::GET, address, path, None))
        .await;
    Ok((response.map_err(io::Error::other)?, requests))
}

/// Returns the number of bytes copied, or `limit + 1` if `body` is too large.
async fn copy_body(
    mut body: Incoming,
    limit: u64,
    mut into: impl AsyncWrite + Unpin,
) -> io::Result<u64> {
    let mut written = 0;
    let start = Instant::now();
    // Also enforce a minimum average rate, or a server could trickle bytes forever.
    let deadline = |written: u64| {
        let earned = start + Duration::from_secs(written / TRANSFER_RATE_MIN);
        earned.min(Instant::now()) + SILENCE_MAX
    };
    while let Some(frame) = timeout_at(deadline(written), body.frame()).await? {
        let Ok(bytes) = frame.map_err(io::Error::other)?.into_data() else {
            continue;
        };
        written += bytes.len() as u64;
        if written > limit {
            return Ok(limit + 1);
        }
        into.write_all(&bytes).await?;
    }
    into.flush().await?;
    Ok(written)
}
