//! Streams bundles in HTTP bodies.

use axum::body::Body;
use axum::http::{HeaderName, HeaderValue, Response, header};
use futures::{StreamExt, stream};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_bundle::format::BUNDLE_BYTES_MAX;
use tokio::sync::mpsc;

use crate::http::reply::{self, Reply};
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::{self, Chunk, ChunkReader};

/// Header on bundle responses: the export plan as JSON.
pub const PLAN_HEADER: HeaderName = HeaderName::from_static("kreisnetz-plan");

/// Streams a bundle as the response. An error mid-stream truncates the body, which the client
/// detects by the missing trailer.
pub(super) fn sent(export: Result<Export, Failure>) -> Reply {
    let export = match export {
        Ok(export) => export,
        Err(failure) => return reply::failed(&failure),
    };
    let plan = serde_json::to_string(&export.plan)
        .ok()
        .and_then(|plan| HeaderValue::from_str(&plan).ok());
    let pieces = stream::unfold(export.chunks, |mut chunks| async {
        chunks.recv().await.map(|chunk| (chunk, chunks))
    });
    let mut answer = Response::new(Body::from_stream(pieces));
    answer.headers_mut().insert(
        header::CONTENT_TYPE,
        HeaderValue::from_static("application/octet-stream"),
    );
    answer
        .headers_mut()
        .extend(plan.map(|plan| (PLAN_HEADER, plan)));
    answer
}

/// Streams the request body to `take`.
///
/// The body is drained even if `take` returns early, because a client that is still sending does
/// not read the response.
pub(super) async fn taken<T, F>(body: Body, take: impl FnOnce(ChunkReader) -> F) -> T
where
    F: Future<Output = T>,
{
    let (sender, pieces) = chunks::queue();
    tokio::join!(take(ChunkReader::new(pieces)), pass_on(body, sender)).0
}

async fn pass_on(body: Body, pieces: mpsc::Sender<Chunk>) {
    let (mut data, mut passed) = (body.into_data_stream(), 0);
    while let Some(piece) = data.next().await {
        let piece =
            piece.map_err(|error| Failure::internal(format!("the bundle broke off: {error}")));
        passed += piece.as_ref().map_or(0, |piece| piece.len() as u64);
        let is_over = piece.is_err() || passed > BUNDLE_BYTES_MAX;
        let piece = if passed > BUNDLE_BYTES_MAX {
            Err(Failure::new(ErrorCode::TooLarge).with("limit", BUNDLE_BYTES_MAX))
        } else {
            piece
        };
        // The receiver may have finished early.
        let _ = pieces.send(piece).await;
        if is_over {
            return;
        }
    }
}
