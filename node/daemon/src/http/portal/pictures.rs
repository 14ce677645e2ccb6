//! Serves re-encoded logos and screenshots from disk.

use std::path::PathBuf;

use axum::body::Body;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use futures::stream;
use kreisnetz_api::failure::Failure;
use kreisnetz_files::conversion::media_type;
use kreisnetz_home::blocking::spawn_blocking;
use tokio::io::AsyncReadExt;

use crate::http::reply::Reply;

pub(super) const ROUTE: &str = "/pictures/{publisher}/{slug}/{name}";

/// Size of the buffer for sending a picture.
const CHUNK_BYTES: usize = 16 * 1024;

/// Responds with the file at `path`, or with 404.
pub(super) async fn reply(path: Result<Option<PathBuf>, Failure>) -> Reply {
    let Ok(path) = path else {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    };

    let opened = spawn_blocking(move || {
        let path = path?;
        let file = kreisnetz_home::open_file(&path).ok()?;
        let size = file.metadata().ok()?.len();
        Some((file, size, media_type(path.to_str()?)))
    });
    let Ok(Some((file, size, content_type))) = opened.await else {
        return StatusCode::NOT_FOUND.into_response();
    };

    let chunks = stream::try_unfold(tokio::fs::File::from_std(file), |mut file| async move {
        let mut chunk = Vec::with_capacity(CHUNK_BYTES);
        let length = file.read_buf(&mut chunk).await?;
        Ok::<_, std::io::Error>((length > 0).then_some((chunk, file)))
    });
    let headers = [
        (header::CONTENT_TYPE, content_type),
        // Shared caches would outlive a withdrawal.
        (header::CACHE_CONTROL, "private, max-age=3600"),
    ];
    let length = [(header::CONTENT_LENGTH, size.to_string())];
    (headers, length, Body::from_stream(chunks)).into_response()
}
