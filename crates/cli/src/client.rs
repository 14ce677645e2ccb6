//! Control API client. Each request opens a new connection to the Unix socket.

mod streams;

use std::path::{Path, PathBuf};
use std::time::Duration;

use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::{Body, Bytes, Incoming};
use hyper::client::conn::http1;
use hyper::{HeaderMap, Request, Response, header};
use hyper_util::rt::TokioIo;
use kreisnetz_api::ApiResponse;
use kreisnetz_api::endpoint::{self, Cbor, Endpoint, Method, Rdf, Yaml};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_node::http::control::LEFT_OUT_HEADER;
use serde::de::DeserializeOwned;
use tokio::net::UnixStream;

use crate::shell::shell_quote;

/// Maximum size of a response body that is not streamed.
const RESPONSE_BYTES_MAX: usize = 64 * 1024 * 1024;
const JSON: &str = "application/json";

/// Client for a running node's Unix sockets.
#[derive(Clone, Debug)]
pub struct Client {
    read: PathBuf,
    control: PathBuf,
    timeout: Option<Duration>,
}

impl Client {
    /// Creates a client for the given sockets. `timeout` applies per request; `None` disables it.
    pub const fn new(read: PathBuf, control: PathBuf, timeout: Option<Duration>) -> Self {
        Self {
            read,
            control,
            timeout,
        }
    }

    pub fn with_timeout(self, timeout: Duration) -> Self {
        Self {
            timeout: Some(timeout),
            ..self
        }
    }

    pub(crate) const fn timeout(&self) -> Option<Duration> {
        self.timeout
    }

    pub fn without_timeout(self) -> Self {
        Self {
            timeout: None,
            ..self
        }
    }

    /// Returns whether the read socket accepts connections.
    pub async fn is_running(&self) -> bool {
        UnixStream::connect(&self.read).await.is_ok()
    }

    /// Sends a request and returns its response.
    ///
    /// # Errors
    ///
    /// The node's error, `node_not_running`, `permission_denied` or `timeout`. A write that gets no
    /// response fails with `outcome_unknown`.
    pub async fn call<E>(&self, request: &E) -> Result<E::Response, Failure>
    where
        E: Endpoint<Response: FromBody>,
    {
        let result = self
            .exchange(http_request(request)?)
            .await
            .and_then(|(headers, body)| FromBody::from_body(&headers, body));
        let Some(words) = request.check_command() else {
            return result;
        };
        let words: Vec<String> = words.iter().map(|word| shell_quote(word)).collect();
        map_lost_response(result, false, &format!("kreisnetz {}", words.join(" ")))
    }

    /// Sends a request and reads the complete response within the timeout.
    async fn exchange(&self, request: Request<Full<Bytes>>) -> Result<(HeaderMap, Bytes), Failure> {
        let exchange = async {
            let (parts, body) = self.send(request).await?.into_parts();
            Ok((parts.headers, read_body(body).await?))
        };
        let Some(timeout) = self.timeout else {
            return exchange.await;
        };
        tokio::time::timeout(timeout, exchange)
            .await
            .map_err(|_| Failure::new(ErrorCode::Timeout).with("seconds", timeout.as_secs()))?
    }

    /// Sends a request without a timeout, and converts an error response to a `Failure`.
    async fn send<B>(&self, request: Request<B>) -> Result<Response<Incoming>, Failure>
    where
        B: Body<Data = Bytes> + Send + 'static,
        B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        let socket = match *request.method() {
            hyper::Method::GET => &self.read,
            _ => &self.control,
        };
        Self::send_to(socket, request).await
    }

    /// Like [`Self::send`], but uses the given socket.
    async fn send_to<B>(socket: &Path, request: Request<B>) -> Result<Response<Incoming>, Failure>
    where
        B: Body<Data = Bytes> + Send + 'static,
        B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        let stream = UnixStream::connect(socket).await.map_err(|error| {
            let code = match error.kind() {
                std::io::ErrorKind::PermissionDenied => ErrorCode::PermissionDenied,
                _ => ErrorCode::NodeNotRunning,
            };
            Failure::new(code).with("socket", socket.display())
        })?;
        let (mut sender, connection) = http1::handshake(TokioIo::new(stream))
            .await
            .map_err(http_failure)?;
        tokio::spawn(connection);
        let response = sender.send_request(request).await.map_err(http_failure)?;

        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let body = read_body(response.into_body()).await?;
        Err(serde_json::from_slice(&body)
            .unwrap_or_else(|_| Failure::internal(format!("the node responded with {status}"))))
    }
}

/// A response type that can be decoded from a buffered HTTP body.
pub trait FromBody: Sized {
    /// Decodes the response from its headers and body.
    ///
    /// # Errors
    ///
    /// `internal` if the body is malformed.
    fn from_body(headers: &HeaderMap, body: Bytes) -> Result<Self, Failure>;
}

impl<T: DeserializeOwned> FromBody for ApiResponse<T> {
    fn from_body(_: &HeaderMap, body: Bytes) -> Result<Self, Failure> {
        serde_json::from_slice(&body).map_err(malformed_response)
    }
}

impl FromBody for Cbor {
    fn from_body(_: &HeaderMap, body: Bytes) -> Result<Self, Failure> {
        Ok(Self(body.into()))
    }
}

impl FromBody for Yaml {
    fn from_body(_: &HeaderMap, body: Bytes) -> Result<Self, Failure> {
        Ok(Self(body.into()))
    }
}

impl FromBody for Rdf {
    fn from_body(headers: &HeaderMap, body: Bytes) -> Result<Self, Failure> {
        let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
        Ok(Self {
            bytes: body.into(),
            media_type: text(header::CONTENT_TYPE).unwrap_or_default().to_owned(),
            left_out: text(LEFT_OUT_HEADER)
                .and_then(|count| count.parse().ok())
                .unwrap_or_default(),
        })
    }
}

fn http_request<E: Endpoint>(request: &E) -> Result<Request<Full<Bytes>>, Failure> {
    let method = match E::ROUTE.method {
        Method::Get => hyper::Method::GET,
        Method::Post => hyper::Method::POST,
    };
    let (media_type, body) = match E::ROUTE.body {
        endpoint::Body::Json => (
            JSON,
            serde_json::to_vec(request).map_err(Failure::internal)?,
        ),
        endpoint::Body::None => (JSON, Vec::new()),
        endpoint::Body::Bundle => ("application/octet-stream", Vec::new()),
    };

    Request::builder()
        .method(method)
        .uri(request.to_uri())
        .header(header::HOST, "node")
        .header(header::CONTENT_TYPE, media_type)
        .body(Full::from(body))
        .map_err(|error| Failure::internal(format!("encoding a request: {error}")))
}

async fn read_body<B>(body: B) -> Result<Bytes, Failure>
where
    B: Body<Data = Bytes>,
    B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
{
    match Limited::new(body, RESPONSE_BYTES_MAX).collect().await {
        Ok(body) => Ok(body.to_bytes()),
        Err(error) if error.is::<LengthLimitError>() => Err(response_too_large()),
        Err(_) => Err(connection_lost()),
    }
}

/// Converts a timeout, lost connection or oversized response into the error `outcome_unknown`.
///
/// The error suggests `check_command` for finding out whether the write succeeded.
pub(crate) fn map_lost_response<T>(
    response: Result<T, Failure>,
    dry_run: bool,
    check_command: &str,
) -> Result<T, Failure> {
    if dry_run {
        return response;
    }
    response.map_err(|failure| {
        let unknown = Failure::new(ErrorCode::OutcomeUnknown).with("check", check_command);
        match failure.context().get("seconds") {
            Some(seconds) if failure.code() == ErrorCode::Timeout => {
                unknown.with("seconds", seconds)
            }
            _ if failure == connection_lost() || failure == response_too_large() => unknown,
            _ => failure,
        }
    })
}

/// Returns the error for a connection that closed early.
fn connection_lost() -> Failure {
    Failure::new(ErrorCode::NodeNotRunning)
        .detail("broken_off")
        .hint("broken_off")
}

fn response_too_large() -> Failure {
    Failure::new(ErrorCode::TooLarge)
        .detail("response")
        .hint("response")
        .with("mib", RESPONSE_BYTES_MAX >> 20)
}

fn http_failure(error: hyper::Error) -> Failure {
    if error.is_parse() || error.is_user() {
        Failure::internal(format!("HTTP exchange with the node: {error}"))
    } else {
        connection_lost()
    }
}

fn malformed_response(error: serde_json::Error) -> Failure {
    Failure::internal(format!("decoding the node's response: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn oversized_response_is_too_large() {
        let body = Full::new(Bytes::from(vec![0; RESPONSE_BYTES_MAX + 1]));
        let result = read_body(body).await.map(|bytes| bytes.len());
        assert_eq!(result.as_ref().unwrap_err().code(), ErrorCode::TooLarge);
        // A write may have succeeded, so it must not be reported as rejected.
        let write = map_lost_response(result, false, "kreisnetz status");
        assert_eq!(write.unwrap_err().code(), ErrorCode::OutcomeUnknown);
    }
}
