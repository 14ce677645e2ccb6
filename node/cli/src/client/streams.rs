//! The requests that stream their body or response. For a streamed response, `--timeout` limits
//! the wait for each piece. It limits a fetch as a whole.

use std::fs::File;
use std::future::pending;
use std::io::{self, BufRead, BufReader, Read};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::{FutureExt, stream};
use http_body_util::{BodyExt, Full, StreamBody};
use hyper::Request;
use hyper::body::{Bytes, Frame, Incoming};
use hyper::header::{self, HeaderValue};
use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{
    AnswerSource, ApiResult, Entry, ExportRequest, FetchData, FetchLine, FetchProgress,
    FetchRequest, ImportData, ImportRequest, ListLine, ListRequest, Moment, SiteRequest,
};
use kreisnetz_daemon::http::control::{FAILURE_TRAILER, PLAN_HEADER};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_query::List;
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::{self, Chunk, ChunkReader};
use tokio::sync::{mpsc, watch};

use super::{Client, Patience, http_request, malformed_response, read_body};

const UPLOAD_CHUNK_BYTES: usize = 128 * 1024;
/// Maximum length of a line in a streamed response. Enough to list 10,000 files with their digests.
const LINE_BYTES_MAX: usize = 16 * 1024 * 1024;
/// Lets a node answer from its own disk after a sync has taken the whole `--timeout`.
const FETCH_TIME_MIN: Duration = Duration::from_secs(1);

/// Streaming requests. These methods return the same errors as [`Client::call`].
#[allow(clippy::missing_errors_doc)]
impl Client {
    /// Lists all entries that `request` finds.
    pub async fn list(&self, request: &ListRequest) -> Result<List<Entry>, Failure> {
        let body = self.open_stream(request).await?;
        let reader = ChunkReader::new(self.receive(body, pending()));
        let list = spawn_blocking(|| read_list(BufReader::new(reader)));
        list.await.map_err(Failure::internal)?
    }

    /// Starts downloading a bundle.
    pub async fn export(&self, request: &ExportRequest) -> Result<Export, Failure> {
        // Only the control socket exports erased entries.
        let socket = if request.for_backup {
            &self.control
        } else {
            &self.read
        };
        let response = self
            .wait(Self::send_to(socket, stream_request(request)?))
            .await??;

        let plan = response
            .headers()
            .get(PLAN_HEADER)
            .and_then(|plan| serde_json::from_slice(plan.as_bytes()).ok());
        Ok(Export {
            plan: plan.unwrap_or_default(),
            chunks: self.receive(response.into_body(), pending()),
            source: AnswerSource::Node,
            as_of: Moment::now(),
        })
    }

    /// Opens a reader for the tar archive of an exported site.
    pub async fn site(&self, request: &SiteRequest) -> Result<ChunkReader, Failure> {
        let body = self.open_stream(request).await?;
        Ok(ChunkReader::new(self.receive(body, pending())))
    }

    /// Uploads a bundle, counting the uploaded bytes in `sent`.
    pub async fn import(
        &self,
        request: &ImportRequest,
        mut file: File,
        sent: Arc<AtomicU64>,
    ) -> ApiResult<ImportData> {
        let frames = std::iter::from_fn(move || read_frame(&mut file, &sent).transpose());
        let request = http_request(request)?.map(|_| StreamBody::new(stream::iter(frames)));
        let exchange = async { read_body(self.send(request).await?.into_body()).await };
        let body = self.wait(exchange).await??;
        serde_json::from_slice(&body).map_err(malformed_response)
    }

    /// Opens a reader for one or all files of a locally stored asset. For `spent`, see [`Self::fetch`].
    pub async fn download(
        &self,
        request: &impl Endpoint,
        spent: Duration,
    ) -> Result<ChunkReader, Failure> {
        let mut expiry = Box::pin(
            self.expiry(spent)
                .map(|limit| failure!("error-timeout-saving", seconds = %limit.as_secs())),
        );
        let body = tokio::select! {
            body = self.open_stream(request) => body?,
            failure = &mut expiry => return Err(failure),
        };
        let chunks = self.receive(body, expiry);
        Ok(ChunkReader::new(chunks))
    }

    /// Asks the node to fetch an asset's files, and reports to `progress`. `spent` is the part of
    /// `--timeout` that the command has used up.
    pub async fn fetch(
        &self,
        request: &FetchRequest,
        spent: Duration,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<FetchData, Failure> {
        tokio::select! {
            fetched = self.read_fetch(request, progress) => fetched,
            limit = self.expiry(spent) => Err(unfinished(&progress.borrow(), limit)),
        }
    }

    /// Yields the `--timeout` when it is over, of which `spent` is used up. Never ends without one.
    fn expiry(&self, spent: Duration) -> impl Future<Output = Duration> + use<> {
        let patience = self.patience.clone();
        async move {
            let Patience::Fixed(limit) = patience else {
                return pending().await;
            };
            tokio::time::sleep(limit.saturating_sub(spent).max(FETCH_TIME_MIN)).await;
            limit
        }
    }

    async fn read_fetch(
        &self,
        request: &FetchRequest,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<FetchData, Failure> {
        let mut body = self.open_stream(request).await?;
        let mut buffer = Vec::new();
        while let Some(line) = self.wait(read_line(&mut body, &mut buffer)).await?? {
            match serde_json::from_slice(&line).map_err(malformed_response)? {
                FetchLine::Progress(now) => progress.send_modify(|shown| *shown = now),
                FetchLine::Done(data) => return Ok(*data),
                FetchLine::Failed(failure) => return Err(failure),
            }
        }
        Err(failure!("error-node_starting-stopping"))
    }

    /// Sends a request and returns the unread body of its response.
    async fn open_stream<E: Endpoint>(&self, request: &E) -> Result<Incoming, Failure> {
        let response = self.wait(self.send(stream_request(request)?)).await??;
        Ok(response.into_body())
    }

    /// Forwards a response body to a channel. If the body ends early, sends the cause that the
    /// node gives, or the error of `expiry` if that comes first.
    fn receive(
        &self,
        mut body: Incoming,
        mut expiry: impl Future<Output = Failure> + Send + Unpin + 'static,
    ) -> mpsc::Receiver<Chunk> {
        let (sender, receiver) = chunks::channel();
        let client = self.clone();
        tokio::spawn(async move {
            loop {
                let frame = tokio::select! {
                    frame = client.wait(body.frame()) => frame,
                    failure = &mut expiry => Err(failure),
                };
                let chunk = match frame {
                    Ok(None) => return,
                    Ok(Some(Ok(frame))) => match frame.into_data() {
                        Ok(data) => Ok(data),
                        Err(trailers) => Err(failure_in(&trailers).unwrap_or_else(truncated)),
                    },
                    Ok(Some(Err(_))) => Err(truncated()),
                    Err(failure) => Err(failure),
                };
                let is_last = chunk.is_err();
                if sender.send(chunk).await.is_err() || is_last {
                    return;
                }
            }
        });
        receiver
    }
}

/// Asks the node to name the cause if it cannot finish its response.
fn stream_request<E: Endpoint>(request: &E) -> Result<Request<Full<Bytes>>, Failure> {
    let mut request = http_request(request)?;
    let trailers = HeaderValue::from_static("trailers");
    request.headers_mut().insert(header::TE, trailers);
    Ok(request)
}

fn failure_in(trailers: &Frame<Bytes>) -> Option<Failure> {
    let json = hex::decode(trailers.trailers_ref()?.get(FAILURE_TRAILER)?).ok()?;
    serde_json::from_slice(&json).ok()
}

fn truncated() -> Failure {
    failure!("error-node_not_running-stream")
}

/// Returns the failure of a fetch that has only got as far as `progress` within `limit`.
fn unfinished(progress: &FetchProgress, limit: Duration) -> Failure {
    let seconds = limit.as_secs();
    let summary = if progress.done > 0 {
        msg!("error-timeout-download", %seconds, held = Value::size(progress.done), total = Value::size(progress.total))
    } else {
        msg!("error-timeout-seconds", %seconds)
    };
    progress.failure(ErrorCode::Timeout, summary)
}

fn read_list(body: impl BufRead) -> Result<List<Entry>, Failure> {
    let mut summary = None;
    let mut entries = Vec::new();
    for line in body.lines() {
        let line = line.map_err(|error| chunks::into_failure(error, "reading the list"))?;
        match serde_json::from_str(&line).map_err(malformed_response)? {
            ListLine::Summary(response) => summary = Some(*response),
            ListLine::Entry(entry) => entries.push(*entry),
        }
    }
    let summary = summary.ok_or_else(truncated)?;
    Ok(List { summary, entries })
}

fn read_frame(file: &mut File, sent: &AtomicU64) -> io::Result<Option<Frame<Bytes>>> {
    let mut bytes = vec![0; UPLOAD_CHUNK_BYTES];
    let length = file.read(&mut bytes)?;
    bytes.truncate(length);
    sent.fetch_add(length as u64, Ordering::Relaxed);
    Ok((length > 0).then(|| Frame::data(bytes.into())))
}

/// Reads the next line of `body`. Leftover bytes stay in `buffer`.
async fn read_line(body: &mut Incoming, buffer: &mut Vec<u8>) -> Result<Option<Vec<u8>>, Failure> {
    loop {
        if let Some(end) = buffer.iter().position(|byte| *byte == b'\n') {
            let rest = buffer.split_off(end + 1);
            return Ok(Some(std::mem::replace(buffer, rest)));
        }
        let Some(frame) = body.frame().await else {
            return Ok(None);
        };
        let frame = frame.map_err(|_| ErrorCode::NodeNotRunning)?;
        buffer.extend_from_slice(frame.into_data().as_deref().unwrap_or_default());
        if buffer.len() > LINE_BYTES_MAX {
            return Err(Failure::internal("response line too long"));
        }
    }
}
