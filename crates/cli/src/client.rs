//! Control API client. Each request opens a new connection to the Unix socket.

mod bundle;
mod files;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use http_body_util::{BodyExt, Empty, Full, Limited};
use hyper::body::{Body, Bytes, Incoming};
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    AcknowledgeData, AcknowledgeRequest, AdoptData, AdoptRequest, CatalogueRequest, CharterData,
    CharterOperation, DialRequest, EventsData, EventsRequest, ExportRequest, ImportData,
    ImportRequest, InboxData, PeersData, PubliccodeRequest, PublishData, PublishRequest, Query,
    ReachData, ReadRequest, TrustData, TrustRequest, VouchData, VouchRequest, WithdrawRequest,
    encode_path, path_of_entry,
};
use kreisnetz_node::http::control::LEFT_OUT_HEADER;
use kreisnetz_node::service::Reading;
use kreisnetz_query::{Answered, Question, Rdf};
use kreisnetz_replica::bundle::Export;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::net::UnixStream;

use crate::shell::shell_word;

/// Maximum size of a response body.
const ANSWER_BYTES_MAX: usize = 64 * 1024 * 1024;

/// Client for a running node's Unix sockets.
#[derive(Clone, Debug)]
pub struct Client {
    read: PathBuf,
    control: PathBuf,
    timeout: Option<Duration>,
}

impl Client {
    /// Overrides the response timeout.
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        Self {
            timeout: Some(timeout),
            ..self
        }
    }

    /// Creates a client for the given sockets. `timeout` applies per request; `None` disables it.
    #[must_use]
    pub const fn new(read: PathBuf, control: PathBuf, timeout: Option<Duration>) -> Self {
        Self {
            read,
            control,
            timeout,
        }
    }

    /// Returns whether the read socket accepts connections.
    pub async fn is_running(&self) -> bool {
        UnixStream::connect(&self.read).await.is_ok()
    }

    /// Publishes drafts.
    ///
    /// # Errors
    ///
    /// Like all requests, returns the node's error, `node_not_running`, `permission_denied` or
    /// `timeout`. A write that gets no response fails with `outcome_unknown`.
    pub async fn publish(&self, request: &PublishRequest) -> Answered<PublishData> {
        let response = self.post("/v1/publish", request).await;
        outcome(response, request.dry_run, "kreisnetz draft list")
    }

    /// Withdraws an entry.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn withdraw(&self, request: &WithdrawRequest) -> Answered<PublishData> {
        let check = match request.source {
            Some(_) => "kreisnetz draft list".to_owned(),
            None => {
                let slug = request.slug.rsplit('/').next().unwrap_or_default();
                format!("kreisnetz show self/{}", shell_word(slug))
            }
        };
        let response = self.post("/v1/withdraw", request).await;
        outcome(response, request.dry_run, &check)
    }

    /// Acknowledges heads of this publisher that the node did not sign.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn acknowledge(&self, request: &AcknowledgeRequest) -> Answered<AcknowledgeData> {
        let response = self.post("/v1/acknowledge", request).await;
        outcome(response, request.dry_run, "kreisnetz status")
    }

    /// Examines, proposes or accepts a charter.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn charter(&self, operation: &CharterOperation) -> Answered<CharterData> {
        let writes = matches!(operation, CharterOperation::Take(take) if !take.dry_run);
        let response = self.post("/v1/charter/file", operation).await;
        outcome(response, !writes, "kreisnetz charter show")
    }

    /// Declares an adoption.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn adopt(&self, request: &AdoptRequest) -> Answered<AdoptData> {
        let response = self.post("/v1/adopt", request).await;
        outcome(response, request.dry_run, "kreisnetz adoptions")
    }

    /// Vouches for a publisher.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn vouch(&self, request: &VouchRequest) -> Answered<VouchData> {
        let response = self.post("/v1/vouch", request).await;
        outcome(response, request.dry_run, "kreisnetz vouch")
    }

    /// Sets the local policy for a publisher.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn set_trust(&self, request: &TrustRequest) -> Answered<TrustData> {
        let response = self.post("/v1/trust", request).await;
        outcome(
            response,
            request.dry_run,
            &format!("kreisnetz trust {}", shell_word(&request.county)),
        )
    }

    /// Marks a message as read.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn read_message(&self, request: &ReadRequest) -> Answered<InboxData> {
        let path = format!("/v1/inbox/{}", encode_path(&request.id));
        outcome(self.post(&path, request).await, false, "kreisnetz inbox")
    }

    /// Polls for changes. If the request asks for a long poll, the wait counts towards the response
    /// timeout.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn events(&self, request: &EventsRequest) -> Answered<EventsData> {
        let uri = request.to_uri("/v1/events");
        self.call(&self.read, Method::GET, &uri, Vec::new()).await
    }

    /// Dials a peer.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn dial(&self, request: &DialRequest) -> Answered<PeersData> {
        self.post("/v1/peers/dial", request).await
    }

    /// Asks other nodes to check whether this node is reachable.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn reach(&self) -> Answered<ReachData> {
        self.post("/v1/reach", &()).await
    }

    /// Uploads a bundle for import, counting the uploaded bytes in `sent`. There is no timeout; the
    /// caller monitors progress instead.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`]. Also fails if the file cannot be read.
    pub async fn import(
        &self,
        request: &ImportRequest,
        file: std::fs::File,
        sent: Arc<AtomicU64>,
    ) -> Answered<ImportData> {
        bundle::import(&self.control, request, file, sent).await
    }

    async fn get_bytes(&self, path: &str) -> Result<Vec<u8>, Failure> {
        self.exchange(&self.read, Method::GET, path, Vec::new())
            .await
            .map(|bytes| bytes.to_vec())
    }

    async fn post<Q: Serialize + Sync, T: DeserializeOwned>(
        &self,
        path: &str,
        request: &Q,
    ) -> Result<T, Failure> {
        let body = serde_json::to_vec(request)
            .map_err(|error| Failure::internal(format!("writing a request: {error}")))?;
        self.call(&self.control, Method::POST, path, body).await
    }

    async fn call<T: DeserializeOwned>(
        &self,
        socket: &Path,
        method: Method,
        uri: &str,
        body: Vec<u8>,
    ) -> Result<T, Failure> {
        let bytes = self.exchange(socket, method, uri, body).await?;
        serde_json::from_slice(&bytes)
            .map_err(|error| Failure::internal(format!("reading the node's answer: {error}")))
    }

    /// Returns the body of a successful response. Error responses are always parsed as JSON.
    async fn exchange(
        &self,
        socket: &Path,
        method: Method,
        uri: &str,
        body: Vec<u8>,
    ) -> Result<Bytes, Failure> {
        let (status, bytes) = self.in_time(exchange(socket, method, uri, body)).await?;
        if status.is_success() {
            Ok(bytes)
        } else {
            Err(refused(status, &bytes))
        }
    }

    async fn in_time<T>(
        &self,
        call: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        let Some(timeout) = self.timeout else {
            return call.await;
        };
        tokio::time::timeout(timeout, call)
            .await
            .map_err(|_| Failure::new(ErrorCode::Timeout).with("seconds", timeout.as_secs()))?
    }
}

async fn exchange(
    socket: &Path,
    method: Method,
    uri: &str,
    body: Vec<u8>,
) -> Result<(StatusCode, Bytes), Failure> {
    let stream = UnixStream::connect(socket)
        .await
        .map_err(|error| unreachable_node(socket, &error))?;
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream))
        .await
        .map_err(broken)?;
    let request = request(
        method,
        uri,
        "application/json",
        Full::new(Bytes::from(body)),
    )?;
    // The connection future drives the I/O and completes with the response.
    let (answer, _) = tokio::join!(
        async {
            let answer = sender.send_request(request).await.map_err(broken)?;
            drop(sender);
            whole(answer).await
        },
        connection
    );
    answer
}

async fn whole(answer: Response<Incoming>) -> Result<(StatusCode, Bytes), Failure> {
    let status = answer.status();
    let body = Limited::new(answer.into_body(), ANSWER_BYTES_MAX)
        .collect()
        .await;
    body.map(|body| (status, body.to_bytes()))
        .map_err(|_| broken_off())
}

fn document<T: DeserializeOwned>(status: StatusCode, bytes: &[u8]) -> Result<T, Failure> {
    if status.is_success() {
        serde_json::from_slice(bytes)
            .map_err(|error| Failure::internal(format!("reading the node's answer: {error}")))
    } else {
        Err(refused(status, bytes))
    }
}

fn refused(status: StatusCode, bytes: &[u8]) -> Failure {
    serde_json::from_slice(bytes)
        .unwrap_or_else(|_| Failure::internal(format!("the node answered {status}")))
}

fn request<B: Body>(method: Method, uri: &str, kind: &str, body: B) -> Result<Request<B>, Failure> {
    let request = Request::builder()
        .method(method)
        .uri(uri)
        .header("host", "node")
        .header("content-type", kind)
        .body(body);
    request.map_err(|error| Failure::internal(format!("writing a request: {error}")))
}

/// Returns `outcome_unknown` if a write request got no response. `check` is the command that shows
/// whether the write took effect.
pub(crate) fn outcome<T>(
    response: Result<T, Failure>,
    dry_run: bool,
    check: &str,
) -> Result<T, Failure> {
    response.map_err(|failure| {
        let unknown = Failure::new(ErrorCode::OutcomeUnknown).with("check", check);
        match failure.context().get("seconds") {
            _ if dry_run => failure,
            Some(seconds) if failure.slug() == ErrorCode::Timeout => {
                unknown.with("seconds", seconds)
            }
            _ if failure == broken_off() => unknown,
            _ => failure,
        }
    })
}

/// Error for a connection that closed before the response was complete.
fn broken_off() -> Failure {
    Failure::new(ErrorCode::NodeNotRunning)
        .detail("broken_off")
        .hint("broken_off")
}

fn broken(error: hyper::Error) -> Failure {
    if !error.is_parse() && !error.is_user() {
        broken_off()
    } else {
        Failure::internal(format!("talking to the node: {error}"))
    }
}

fn unreachable_node(socket: &Path, error: &std::io::Error) -> Failure {
    let slug = match error.kind() {
        std::io::ErrorKind::PermissionDenied => ErrorCode::PermissionDenied,
        _ => ErrorCode::NodeNotRunning,
    };
    Failure::new(slug).with("socket", socket.display())
}

impl Reading for Client {
    async fn ask<Q: Question>(&self, question: Q) -> Answered<Q::Data> {
        let uri = question.to_uri(Q::PATH);
        self.call(&self.read, Method::GET, &uri, Vec::new()).await
    }

    async fn export(&self, request: ExportRequest) -> Result<Export, Failure> {
        bundle::export(&self.read, &request).await
    }

    async fn catalogue(&self, asked: CatalogueRequest) -> Result<Rdf, Failure> {
        let uri = format!("/v1/export/dcat?{}", asked.to_query());
        let call = async {
            let answer = bundle::send(
                &self.read,
                request(Method::GET, &uri, "application/json", Empty::<Bytes>::new())?,
            )
            .await?;
            let left_out = answer
                .headers()
                .get(LEFT_OUT_HEADER)
                .and_then(|count| count.to_str().ok()?.parse().ok());
            Ok((left_out.unwrap_or_default(), whole(answer).await?))
        };
        let (left_out, (status, bytes)) = self.in_time(call).await?;
        if status.is_success() {
            Ok(Rdf {
                bytes: bytes.to_vec(),
                left_out,
            })
        } else {
            Err(refused(status, &bytes))
        }
    }

    async fn proof(&self, reference: String) -> Result<Vec<u8>, Failure> {
        let path = path_of_entry("/v1/entries/{county}/{slug}/proof", &reference);
        self.get_bytes(&path).await
    }

    async fn publiccode(&self, request: PubliccodeRequest) -> Result<Vec<u8>, Failure> {
        self.get_bytes(&request.to_uri("/v1/entries/{county}/{slug}/publiccode"))
            .await
    }
}
