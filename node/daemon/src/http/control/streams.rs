//! The endpoints that stream their request or response: lists, files, bundles and fetch progress.

use std::error::Error;
use std::time::Duration;

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::Next;
use futures::{StreamExt, stream};
use http_body_util::{BodyStream, StreamBody};
use hyper::body::Frame;
use kreisnetz_api::endpoint::kind::{Operation, Stream};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{
    ApiResult, ContentRequest, ExportRequest, FetchData, FetchLine, FetchProgress, FetchRequest,
    FileRequest, ImportRequest, ListLine, ListRequest, ManifestRequest, SiteRequest,
};
use kreisnetz_bundle::format::BUNDLE_BYTES_MAX;
use kreisnetz_query::{List, QueryView, describe_listed};
use kreisnetz_replica::bundle::chunks::{self, Chunk, ChunkReader};
use serde::Serialize;
use tokio::sync::{mpsc, watch};
use tokio_util::task::AbortOnDropHandle;

use super::call::{Call, Serve};
use crate::http::download;
use crate::http::reply::{self, IntoReply, Reply};
use crate::service::Node;

/// Name of the response header that describes an exported bundle's contents in JSON.
pub const PLAN_HEADER: HeaderName = HeaderName::from_static("kreisnetz-plan");

/// Name of the trailer with the error that has ended a response early, as JSON in hexadecimal.
pub const FAILURE_TRAILER: HeaderName = HeaderName::from_static("kreisnetz-failure");

const PROGRESS_INTERVAL: Duration = Duration::from_millis(500);

/// Number of entries of a list that are read at once. The client takes one portion while the node reads the next.
const LIST_PORTION: usize = 100;

const JSON_LINES: &str = "application/jsonl";

/// Ends a failing stream with [`FAILURE_TRAILER`] if the client has asked for trailers. Any other client
/// gets a broken connection, so that it cannot take a part for the whole.
pub(super) async fn name_cause(request: Request, next: Next) -> Reply {
    let headers = request.headers();
    let takes_trailers = headers.get(header::TE).is_some_and(|te| te == "trailers");
    let mut reply = next.run(request).await;
    if !takes_trailers || reply.body().size_hint().exact().is_some() {
        return reply;
    }

    reply
        .headers_mut()
        .insert(header::TRAILER, FAILURE_TRAILER.into());
    reply.map(|body| {
        let frames = BodyStream::new(body).map(|frame| {
            frame.or_else(|error| trailers_for(&error).map(Frame::trailers).ok_or(error))
        });
        Body::new(StreamBody::new(frames))
    })
}

fn trailers_for(error: &(dyn Error + 'static)) -> Option<HeaderMap> {
    let mut causes = std::iter::successors(Some(error), |&error| error.source());
    let failure = causes.find_map(|cause| cause.downcast_ref::<Failure>())?;
    let json = hex::encode(serde_json::to_vec(failure).ok()?);
    Some(HeaderMap::from_iter([(
        FAILURE_TRAILER,
        json.parse().ok()?,
    )]))
}

impl Serve<Operation> for ManifestRequest {
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let request: Self = call.parse()?;
        let requester = call.requester(request.despite_recall)?;
        Ok(node.manifest(request, requester).await?.into_reply())
    }
}

impl Serve<Stream> for ListRequest {
    /// Reads the entries as the client takes them, so a slow client occupies no thread.
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let request: Self = call.parse()?;
        let language = request.0.lang;
        let list = node.read(move |view| List::rank(view, &request)).await?;

        let summary = json_lines([ListLine::Summary(Box::new(list.summary))]);
        let portions = stream::iter(list.entries).chunks(LIST_PORTION);
        let entries = portions.then(move |keys| {
            let node = node.clone();
            let lines = move |view: &QueryView| {
                let entries = describe_listed(view, &keys, language)?;
                json_lines(entries.into_iter().map(Box::new).map(ListLine::Entry))
            };
            async move { node.read(lines).await }
        });
        let body = Body::from_stream(stream::iter([summary]).chain(entries));
        Ok(reply::with_type(StatusCode::OK, JSON_LINES, body))
    }
}

fn json_lines(lines: impl IntoIterator<Item = impl Serialize>) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    for line in lines {
        serde_json::to_writer(&mut bytes, &line).map_err(Failure::internal)?;
        bytes.push(b'\n');
    }
    Ok(bytes)
}

impl Serve<Stream> for FileRequest {
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let request: Self = call.parse()?;
        let requester = call.requester(request.despite_recall)?;
        let (file, size) = node.open_file(request, requester).await?;
        Ok(download::reply(file, size, &call.headers, ()))
    }
}

impl Serve<Stream> for ContentRequest {
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let request: Self = call.parse()?;
        let requester = call.requester(request.despite_recall)?;
        let only = request.only.as_ref().map(|value| {
            hex::decode(value)
                .map_err(|_| failure!("error-usage-query_value", field = "only", value))
        });
        let only = only.transpose()?;
        let archive = node.open_content(request, requester).await?;
        Ok(download::stream((), move |client| {
            archive.write_content(only.as_deref(), client)
        }))
    }
}

impl Serve<Stream> for ExportRequest {
    /// Streams a bundle of catalogs. An error truncates the body.
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let export = node.export(call.parse()?).await?;
        let plan = serde_json::to_string(&export.plan)
            .ok()
            .and_then(|plan| HeaderValue::from_str(&plan).ok());
        let mut reply = reply::octet_stream(export.chunks);
        if let Some(plan) = plan {
            reply.headers_mut().insert(PLAN_HEADER, plan);
        }
        Ok(reply)
    }
}

impl Serve<Stream> for SiteRequest {
    /// Streams the site as a tar archive. An error truncates the body.
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let request: Self = call.parse()?;
        // Fail with a status code if there is nothing to export.
        node.read(|catalogs| catalogs.export_plan(&ExportRequest::default()))
            .await?;
        let permit = node.begin_export()?;
        // A client that hangs up must not leave an entry marked as being converted.
        let pictures = node.assets.pictures.clone();
        let converting = tokio::spawn(async move { pictures.keep_own().await });
        converting.await.map_err(Failure::internal)?;

        Ok(download::stream(permit, move |client| {
            node.write_site(request, client).inspect_err(|failure| {
                tracing::error!(event = "site_failed", %failure, "failed to export the site");
            })
        }))
    }
}

impl Serve<Stream> for ImportRequest {
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let (sender, receiver) = chunks::channel();
        let import = node.import(call.parse()?, ChunkReader::new(receiver));
        let (result, ()) = tokio::join!(import, forward_bundle(call.stream, sender));
        Ok(result?.into_reply())
    }
}

/// Forwards the request body to `chunks`, stopping at a read error or the size limit.
///
/// Keeps reading even if `chunks` is closed, because clients only read the response once they have
/// sent the whole body.
async fn forward_bundle(body: Body, chunks: mpsc::Sender<Chunk>) {
    let mut body = body.into_data_stream();
    let mut size = 0;
    while let Some(chunk) = body.next().await {
        size += chunk.as_ref().map_or(0, |chunk| chunk.len() as u64);
        let chunk = if size > BUNDLE_BYTES_MAX {
            Err(failure!("error-too_large-limit", limit = %BUNDLE_BYTES_MAX))
        } else {
            chunk.map_err(|error| Failure::internal(format!("receiving the bundle: {error}")))
        };
        let is_error = chunk.is_err();
        let _ = chunks.send(chunk).await;
        if is_error {
            return;
        }
    }
}

impl Serve<Stream> for FetchRequest {
    async fn serve(node: Node, call: Call) -> Result<Reply, Failure> {
        let request: Self = call.parse()?;
        let requester = call.requester(request.despite_recall)?;
        let (sender, mut progress) = watch::channel(FetchProgress::default());
        // A disconnect aborts the fetch. Data fetched so far is kept.
        let fetch = tokio::spawn(async move { node.fetch(request, requester, sender).await });
        let mut fetch = AbortOnDropHandle::new(fetch);

        // Delay the response until holders are being asked, so that early errors get a status code.
        let started = async {
            tokio::time::sleep(PROGRESS_INTERVAL).await;
            progress
                .wait_for(|now| now.total > 0 || !now.asked.is_empty())
                .await
                .is_ok()
        };
        let lines = tokio::select! {
            result = &mut fetch => {
                let data = result.map_err(Failure::internal)??.data;
                stream::iter([FetchLine::Done(Box::new(data))]).left_stream()
            }
            true = started => fetch_lines(fetch, progress).right_stream(),
        };

        let body = Body::from_stream(lines.map(|line| json_lines([line])));
        Ok(reply::with_type(StatusCode::OK, JSON_LINES, body))
    }
}

/// Yields the progress until the fetch ends, and then its result.
fn fetch_lines(
    fetch: AbortOnDropHandle<ApiResult<FetchData>>,
    progress: watch::Receiver<FetchProgress>,
) -> impl futures::Stream<Item = FetchLine> {
    let first = FetchLine::Progress(progress.borrow().clone());
    let rest = stream::unfold(Some((fetch, progress)), |state| async {
        let (mut fetch, progress) = state?;
        let result = tokio::time::timeout(PROGRESS_INTERVAL, &mut fetch).await;
        match result.map(|joined| joined.map_err(Failure::internal).flatten()) {
            Ok(Ok(response)) => Some((FetchLine::Done(Box::new(response.data)), None)),
            Ok(Err(failure)) => Some((FetchLine::Failed(failure), None)),
            Err(_) => {
                let line = FetchLine::Progress(progress.borrow().clone());
                Some((line, Some((fetch, progress))))
            }
        }
    });
    stream::iter([first]).chain(rest)
}
