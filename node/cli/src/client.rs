//! Control API client. Each request opens a new connection to the Unix socket.
//!
//! Without `--timeout`, a request may take any time. While it is pending, the client asks the node
//! whether it makes progress, and gives up only if the node stops confirming that.

mod streams;

use std::path::{Path, PathBuf};
use std::time::Duration;

use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::{Body, Bytes, Incoming};
use hyper::client::conn::http1;
use hyper::header::HeaderValue;
use hyper::{Request, Response, header};
use hyper_util::rt::TokioIo;
use kreisnetz_api::endpoint::{self, Cbor, Endpoint, Method, VERSION, VERSION_HEADER};
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{AliveRequest, ApiResponse};
use kreisnetz_home::config::LoadedConfig;
use serde::de::DeserializeOwned;
use tokio::net::UnixStream;
use tokio::time::sleep;

use crate::embedded;

/// Maximum size of a response body that is not streamed.
const RESPONSE_BYTES_MAX: usize = 64 * 1024 * 1024;
const JSON: &str = "application/json";
/// How long a command without `--timeout` waits for a node that shows no progress.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// Number of intervals into which that time is divided. The node is asked once per interval.
const INTERVALS: u32 = 6;

/// How long a client waits for a response.
#[derive(Clone, Debug)]
enum Patience {
    Unlimited,
    Fixed(Duration),
    /// Until the node of `home` has shown no progress for `silence_max`.
    WhileAlive {
        home: PathBuf,
        silence_max: Duration,
    },
}

/// Client for a running node's Unix sockets.
#[derive(Clone, Debug)]
pub struct Client {
    read: PathBuf,
    control: PathBuf,
    patience: Patience,
}

impl Client {
    /// Creates a client for the given sockets. `timeout` applies per request; `None` disables it.
    pub fn new(read: PathBuf, control: PathBuf, timeout: Option<Duration>) -> Self {
        Self {
            read,
            control,
            patience: timeout.map_or(Patience::Unlimited, Patience::Fixed),
        }
    }

    /// Creates the client of a command. `timeout` is the value of `--timeout`, if given.
    pub(crate) fn for_command(
        read: PathBuf,
        loaded: &LoadedConfig,
        timeout: Option<Duration>,
    ) -> Self {
        let patience = match timeout {
            Some(timeout) if timeout.is_zero() => Patience::Unlimited,
            Some(timeout) => Patience::Fixed(timeout),
            None => Patience::WhileAlive {
                home: loaded.home().to_owned(),
                silence_max: SILENCE_MAX,
            },
        };
        Self {
            read,
            control: loaded.control_socket(),
            patience,
        }
    }

    /// Returns a client that also reads through the control socket. The node gives some files only to
    /// its owner.
    pub(crate) fn as_owner(&self) -> Self {
        Self {
            read: self.control.clone(),
            ..self.clone()
        }
    }

    /// Returns how long to wait if there is no node to ask about its progress.
    pub(crate) const fn timeout(&self) -> Option<Duration> {
        match &self.patience {
            Patience::Unlimited => None,
            Patience::Fixed(timeout) => Some(*timeout),
            Patience::WhileAlive { silence_max, .. } => Some(*silence_max),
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
            .and_then(FromBody::from_body);
        let Some(words) = request.check_command() else {
            return result;
        };
        map_lost_response(result, false, &SuggestedCommand::new(words))
    }

    /// Sends a request and reads the complete response.
    async fn exchange(&self, request: Request<Full<Bytes>>) -> Result<Bytes, Failure> {
        let exchange = async {
            let response = self.send(request).await?;
            read_body(response.into_body()).await
        };
        self.wait(exchange).await?
    }

    /// Awaits `work`, which depends on the node. Fails with `timeout` if the client gives up.
    fn wait<T>(&self, work: impl Future<Output = T>) -> impl Future<Output = Result<T, Failure>> {
        // Boxed to keep the futures of the commands small.
        let work = Box::pin(work);
        let give_up = Box::pin(self.give_up());
        async move {
            tokio::select! {
                biased;
                output = work => Ok(output),
                failure = give_up => Err(failure),
            }
        }
    }

    /// Completes when the client should stop waiting, and returns the reason.
    async fn give_up(&self) -> Failure {
        match &self.patience {
            Patience::Unlimited => std::future::pending().await,
            Patience::Fixed(timeout) => {
                sleep(*timeout).await;
                let seconds = timeout.as_secs();
                failure!("error-timeout-seconds", %seconds)
                    .with_cause(Cause::NoResponse { seconds })
            }
            Patience::WhileAlive { home, silence_max } => {
                while self.shows_progress(*silence_max).await {}
                embedded::abandon(home);
                node_stuck()
            }
        }
    }

    /// Returns whether the node confirms within `limit` that it makes progress.
    async fn shows_progress(&self, limit: Duration) -> bool {
        let interval = limit / INTERVALS;
        let confirmation = async {
            // Pause first, so that a quick request causes no second one.
            sleep(interval).await;
            while self.ask_alive().await.is_err() {
                sleep(interval).await;
            }
        };
        // Time during which this process is suspended counts as one interval at most.
        let silence = async {
            for _ in 0..INTERVALS {
                sleep(interval).await;
            }
        };

        tokio::select! {
            biased;
            () = confirmation => true,
            () = silence => false,
        }
    }

    async fn ask_alive(&self) -> Result<Bytes, Failure> {
        let request = http_request(&AliveRequest {})?;
        read_body(self.send(request).await?.into_body()).await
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
    async fn send_to<B>(
        socket: &Path,
        mut request: Request<B>,
    ) -> Result<Response<Incoming>, Failure>
    where
        B: Body<Data = Bytes> + Send + 'static,
        B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        let stream = UnixStream::connect(socket)
            .await
            .map_err(|error| match error.kind() {
                std::io::ErrorKind::PermissionDenied => {
                    failure!("error-permission_denied-socket", socket)
                }
                _ => failure!("error-node_not_running-socket", socket),
            })?;
        let (mut sender, connection) = http1::handshake(TokioIo::new(stream))
            .await
            .map_err(http_failure)?;
        tokio::spawn(connection);
        let version = HeaderValue::from_static(VERSION);
        request
            .headers_mut()
            .insert(VERSION_HEADER, version.clone());
        let response = sender.send_request(request).await.map_err(http_failure)?;
        if response.headers().get(VERSION_HEADER) != Some(&version) {
            return Err(endpoint::other_version());
        }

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
    /// Decodes the response from its body.
    ///
    /// # Errors
    ///
    /// `internal` if the body is malformed.
    fn from_body(body: Bytes) -> Result<Self, Failure>;
}

impl<T: DeserializeOwned> FromBody for ApiResponse<T> {
    fn from_body(body: Bytes) -> Result<Self, Failure> {
        serde_json::from_slice(&body).map_err(malformed_response)
    }
}

impl FromBody for Cbor {
    fn from_body(body: Bytes) -> Result<Self, Failure> {
        Ok(Self(body.into()))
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
    check: &SuggestedCommand,
) -> Result<T, Failure> {
    if dry_run {
        return response;
    }
    response.map_err(|failure| {
        let message = match failure.cause() {
            Some(Cause::NoResponse { seconds }) => msg!("error-outcome_unknown-seconds", %seconds),
            _ if failure == node_stuck() => msg!("error-outcome_unknown-stuck"),
            _ if failure == connection_lost() || failure == response_too_large() => {
                ErrorCode::OutcomeUnknown.message()
            }
            _ => return failure,
        };
        Failure::new(ErrorCode::OutcomeUnknown, message)
            .hint(msg!("hint-outcome_unknown-check", check))
    })
}

/// Returns the error for a connection that closed early.
fn connection_lost() -> Failure {
    failure!("error-node_not_running-broken_off").hint(msg!("hint-node_not_running-broken_off"))
}

/// Returns the error for a node that is frozen, or of which a part hangs.
fn node_stuck() -> Failure {
    failure!("error-timeout-stuck").hint(msg!("hint-timeout-stuck"))
}

fn response_too_large() -> Failure {
    failure!("error-too_large-response", mib = RESPONSE_BYTES_MAX >> 20)
        .hint(msg!("hint-too_large-response"))
}

fn http_failure(error: hyper::Error) -> Failure {
    if error.is_parse() || error.is_user() {
        Failure::internal(format!("HTTP exchange with the node: {error}"))
    } else {
        connection_lost()
    }
}

/// The error for a file, or part of a file name, that no honest node sends.
pub(crate) fn unsafe_file(name: &str) -> Failure {
    failure!("error-encoding_invalid-node_file", name = %name.escape_debug())
        .hint(msg!("hint-encoding_invalid-node_file"))
}

fn malformed_response(error: serde_json::Error) -> Failure {
    Failure::internal(format!("decoding the node's response: {error}"))
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::SyncRequest;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::UnixListener;

    use super::*;

    /// Returns a client with little patience, and the read and control sockets of its fake node.
    fn fake_node(home: &Path) -> (Client, UnixListener, UnixListener) {
        let client = Client {
            read: home.join("read.sock"),
            control: home.join("control.sock"),
            patience: Patience::WhileAlive {
                home: home.to_owned(),
                silence_max: Duration::from_millis(1_200),
            },
        };
        let read = UnixListener::bind(&client.read).unwrap();
        let control = UnixListener::bind(&client.control).unwrap();
        (client, read, control)
    }

    /// Responds to one request, which must begin with `expected`.
    async fn respond(socket: &UnixListener, expected: &str) {
        let (mut stream, _) = socket.accept().await.unwrap();
        let mut request = [0; 1024];
        let length = stream.read(&mut request).await.unwrap();
        assert!(request[..length].starts_with(expected.as_bytes()));
        let response = format!(
            "HTTP/1.1 200 OK\r\n{VERSION_HEADER}: {VERSION}\r\ncontent-length: 2\r\n\r\nok"
        );
        stream.write_all(response.as_bytes()).await.unwrap();
    }

    async fn sync(client: &Client) -> Result<Bytes, Failure> {
        client.exchange(http_request(&SyncRequest {})?).await
    }

    #[tokio::test]
    async fn waits_for_a_slow_node() {
        let home = tempfile::tempdir().unwrap();
        let (client, read, control) = fake_node(home.path());
        tokio::spawn(async move {
            // This takes twice as long as the client waits for a silent node.
            for _ in 0..2 * INTERVALS {
                respond(&read, "GET /v1/alive").await;
            }
            respond(&control, "POST /v1/sync").await;
        });
        assert_eq!(sync(&client).await.unwrap(), "ok");
    }

    #[tokio::test]
    async fn node_of_another_version_is_not_read() {
        let home = tempfile::tempdir().unwrap();
        let (client, _read, control) = fake_node(home.path());
        for header in ["", "kreisnetz-version: 0.0.1\r\n"] {
            let answer = async {
                let (mut stream, _) = control.accept().await.unwrap();
                assert!(stream.read(&mut [0; 1024]).await.unwrap() > 0);
                let response = format!("HTTP/1.1 200 OK\r\n{header}content-length: 0\r\n\r\n");
                stream.write_all(response.as_bytes()).await.unwrap();
            };
            let (result, ()) = tokio::join!(sync(&client), answer);
            assert_eq!(result.unwrap_err(), endpoint::other_version());
        }
    }

    #[tokio::test]
    async fn gives_up_on_a_node_that_freezes() {
        let home = tempfile::tempdir().unwrap();
        let (client, read, _control) = fake_node(home.path());
        let (result, ()) = tokio::join!(sync(&client), respond(&read, "GET /v1/alive"));
        assert_eq!(result.as_ref().unwrap_err(), &node_stuck());

        let write = map_lost_response(result, false, &SuggestedCommand::new(["status"]));
        assert_eq!(write.unwrap_err().code(), ErrorCode::OutcomeUnknown);
    }

    #[tokio::test]
    async fn download_from_a_frozen_node_fails() {
        let home = tempfile::tempdir().unwrap();
        let (client, _read, _control) = fake_node(home.path());
        let request = kreisnetz_api::SiteRequest::default();
        assert_eq!(client.site(&request).await.unwrap_err(), node_stuck());
    }

    #[tokio::test]
    async fn oversized_response_is_too_large() {
        let body = Full::new(Bytes::from(vec![0; RESPONSE_BYTES_MAX + 1]));
        let result = read_body(body).await.map(|bytes| bytes.len());
        assert_eq!(result.as_ref().unwrap_err().code(), ErrorCode::TooLarge);
        // A write may have succeeded, so it must not be reported as rejected.
        let write = map_lost_response(result, false, &SuggestedCommand::new(["status"]));
        assert_eq!(write.unwrap_err().code(), ErrorCode::OutcomeUnknown);
    }
}
