//! Requests for asset files: fetching with progress, manifests and file contents.

use http_body_util::{BodyExt, Empty, Full};
use hyper::Method;
use hyper::body::{Bytes, Frame, Incoming};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Event, FetchData, FetchProgress, FetchRequest, encode_path, path_of_entry};
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};
use tokio::sync::watch;

use super::bundle::send;
use super::{Client, refused, request, whole};

/// Maximum length of a line in a streamed response, enough for 10,000 files with their digests.
const LINE_BYTES_MAX: usize = 16 * 1024 * 1024;

impl Client {
    /// Plans or performs a fetch, reporting to `progress`. There is no timeout; the caller monitors
    /// progress instead.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn fetch(
        &self,
        asked: &FetchRequest,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<FetchData, Failure> {
        let body = serde_json::to_vec(asked)
            .map_err(|error| Failure::internal(format!("writing a request: {error}")))?;
        let mut request = request(
            Method::POST,
            "/v1/fetch",
            "application/json",
            Full::new(Bytes::from(body)),
        )?;
        request.headers_mut().insert(
            "accept",
            hyper::header::HeaderValue::from_static("application/jsonl"),
        );
        let answer = send(&self.control, request).await?;
        if !answer.status().is_success() {
            let (status, bytes) = whole(answer).await?;
            return Err(refused(status, &bytes));
        }
        let mut lines = Lines {
            body: answer.into_body(),
            read: Vec::new(),
        };
        while let Some(line) = lines.next().await? {
            match serde_json::from_slice(&line)
                .map_err(|error| Failure::internal(format!("reading the node's answer: {error}")))?
            {
                Event::Progress {
                    done,
                    total,
                    sources,
                    ..
                } => {
                    progress.send_replace(FetchProgress {
                        done,
                        total: total.unwrap_or(done),
                        sources: sources.unwrap_or_default(),
                    });
                }
                Event::Summary { data, .. } => {
                    return serde_json::from_value(data).map_err(|error| {
                        Failure::internal(format!("reading the node's answer: {error}"))
                    });
                }
                Event::Error { failure, .. } => return Err(failure),
                Event::Start { .. } | Event::Item { .. } | Event::Warning { .. } => {}
            }
        }
        Err(Failure::new(ErrorCode::NodeStarting).detail("stopping"))
    }

    /// Returns the manifest of a locally stored asset, in the exact bytes that were hashed.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn manifest(&self, reference: &str, entry: Option<&str>) -> Result<Vec<u8>, Failure> {
        self.get_bytes(&format!(
            "{}{}",
            path_of_entry("/v1/entries/{county}/{slug}/manifest", reference),
            of(entry)
        ))
        .await
    }

    /// Opens a reader for one file of a locally stored asset.
    ///
    /// # Errors
    ///
    /// As [`Self::publish`].
    pub async fn file(
        &self,
        reference: &str,
        entry: Option<&str>,
        path: &str,
    ) -> Result<ChunkReader, Failure> {
        let path: Vec<String> = path.split('/').map(encode_path).collect();
        let uri = format!(
            "{}/{}{}",
            path_of_entry("/v1/entries/{county}/{slug}/files", reference),
            path.join("/"),
            of(entry)
        );
        let answer = send(
            &self.read,
            request(Method::GET, &uri, "application/json", Empty::<Bytes>::new())?,
        )
        .await?;
        if !answer.status().is_success() {
            let (status, bytes) = whole(answer).await?;
            return Err(refused(status, &bytes));
        }
        let (sender, pieces) = chunks::queue();
        tokio::spawn(async move {
            let mut body = answer.into_body();
            while let Some(frame) = body.frame().await {
                let piece = match frame.map(Frame::into_data) {
                    Ok(Ok(data)) => Ok(data),
                    Ok(Err(_)) => continue,
                    Err(_) => Err(Failure::new(ErrorCode::NodeNotRunning)),
                };
                if sender.send(piece).await.is_err() {
                    return;
                }
            }
        });
        Ok(ChunkReader::new(pieces))
    }
}

fn of(entry: Option<&str>) -> String {
    entry
        .map(|entry| format!("?entry={entry}"))
        .unwrap_or_default()
}

/// Splits a response body into lines.
struct Lines {
    body: Incoming,
    read: Vec<u8>,
}

impl Lines {
    async fn next(&mut self) -> Result<Option<Vec<u8>>, Failure> {
        loop {
            if let Some(end) = self.read.iter().position(|byte| *byte == b'\n') {
                let rest = self.read.split_off(end + 1);
                return Ok(Some(std::mem::replace(&mut self.read, rest)));
            }
            match self.body.frame().await {
                None => return Ok(None),
                Some(Err(_)) => return Err(Failure::new(ErrorCode::NodeNotRunning)),
                Some(Ok(frame)) => self
                    .read
                    .extend_from_slice(frame.into_data().as_deref().unwrap_or_default()),
            }
            if self.read.len() > LINE_BYTES_MAX {
                return Err(Failure::internal("a line of the node's answer is too long"));
            }
        }
    }
}
