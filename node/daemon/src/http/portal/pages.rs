//! Serves the pages for the staff.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::Extension;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::IntoResponse;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_web::{Request, Response};
use tokio::sync::Semaphore;
use tokio::time::timeout;

use super::encoding::Gzipped;
use crate::http::reply::Reply;

/// Maximum number of pages rendered concurrently. It is below the node's limit on concurrent
/// queries, so that web traffic cannot starve the command line.
const RENDERING_MAX: usize = 4;
/// Maximum time to wait for a render slot.
const SLOT_TIMEOUT: Duration = Duration::from_secs(20);

pub(super) struct Pages {
    permits: Arc<Semaphore>,
    /// Cache of compressed static files, by path.
    compressed: Mutex<BTreeMap<String, Option<Gzipped>>>,
}

impl Pages {
    pub(super) fn new() -> Self {
        Self {
            permits: Arc::new(Semaphore::new(RENDERING_MAX)),
            compressed: Mutex::default(),
        }
    }

    /// Returns the static file at `path`, if any.
    pub(super) fn asset(&self, path: &str) -> Option<Reply> {
        let asset = kreisnetz_web::asset(path)?;
        let compressed = self
            .compressed
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .entry(path.to_owned())
            .or_insert_with(|| Gzipped::compress(asset.bytes).ok())
            .clone();
        let headers = [
            (header::CONTENT_TYPE, asset.content_type),
            (header::CACHE_CONTROL, "public, max-age=31536000, immutable"),
        ];
        Some((headers, compressed.map(Extension), asset.bytes).into_response())
    }

    /// Waits for a free slot and renders the page.
    pub(super) async fn render(
        &self,
        page: impl Future<Output = Result<Response, Failure>> + Send + 'static,
    ) -> Reply {
        let Ok(permit) = timeout(SLOT_TIMEOUT, Arc::clone(&self.permits).acquire_owned()).await
        else {
            return unavailable(&ErrorCode::NodeBusy.into());
        };
        // Rendering continues if the client disconnects, so hold the permit in a separate task.
        let page = tokio::spawn(async move {
            let _permit = permit;
            page.await
        });
        match page.await.map_err(Failure::internal).flatten() {
            Ok(page) => to_reply(page),
            Err(failure) => unavailable(&failure),
        }
    }
}

pub(super) fn request(uri: &Uri, headers: &HeaderMap) -> Request {
    let languages = headers
        .get(header::ACCEPT_LANGUAGE)
        .and_then(|value| value.to_str().ok());
    Request {
        path: uri.path().to_owned(),
        query: uri.query().unwrap_or_default().to_owned(),
        accept_language: languages.unwrap_or_default().to_owned(),
        origin: None,
    }
}

pub(super) fn to_reply(page: Response) -> Reply {
    let status = StatusCode::from_u16(page.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let headers = [
        ("content-type", page.content_type),
        ("vary", "Accept-Language"),
        ("x-robots-tag", "noindex, nofollow"),
    ];
    (status, headers, page.body).into_response()
}

/// Logs `failure` and returns a generic 503 response. The response omits the cause, which may
/// contain file names.
fn unavailable(failure: &Failure) -> Reply {
    tracing::warn!(event = "page_failed", %failure, "failed to render a page");
    try_later()
}

/// Returns a 503 response without a body.
pub(super) fn try_later() -> Reply {
    let retry = [(header::RETRY_AFTER, "60")];
    (StatusCode::SERVICE_UNAVAILABLE, retry).into_response()
}
