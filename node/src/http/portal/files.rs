//! File downloads for staff. Files that are not stored locally are fetched first.

use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::{HeaderMap, Uri, header};
use axum::response::IntoResponse;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FetchData, FileRequest, encode_path, terminal};
use kreisnetz_web::Request;

use super::{Shared, SharedState, pages};
use crate::http::download;
use crate::http::reply::Reply;

/// Maximum number of concurrent file requests. Each one waits for peers or occupies a thread.
pub(super) const DOWNLOADS_MAX: usize = 32;

/// `GET /entries/{county}/{slug}/files`.
pub(super) async fn list(
    State(shared): SharedState,
    Path((county, slug)): Path<(String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let list = match shared.staff_downloads.try_acquire() {
        Ok(_permit) => {
            shared
                .fetches
                .list(&shared.node, &format!("{county}/{slug}"))
                .await
        }
        Err(_) => Err(ErrorCode::NodeBusy.into()),
    };
    page(&shared, pages::request(&uri, &headers), list).await
}

/// `GET /entries/{county}/{slug}/files/{path}`.
pub(super) async fn file(
    State(shared): SharedState,
    Path((county, slug, path)): Path<(String, String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    match attachment(&shared, &format!("{county}/{slug}"), &path, &headers).await {
        Ok(file) => file,
        Err(failure) => page(&shared, pages::request(&uri, &headers), Err(failure)).await,
    }
}

async fn attachment(
    shared: &Shared,
    reference: &str,
    path: &str,
    headers: &HeaderMap,
) -> Result<Reply, Failure> {
    let permit = Arc::clone(&shared.staff_downloads)
        .try_acquire_owned()
        .map_err(|_| ErrorCode::NodeBusy)?;
    let node = &shared.node;
    let open = || {
        node.open_file(FileRequest {
            reference: reference.to_owned(),
            entry: None,
            path: path.to_owned(),
        })
    };
    let (file, size) = match open().await {
        Err(failure) if failure.code() == ErrorCode::FilesIncomplete => {
            shared.fetches.file(node, reference, path).await?;
            open().await?
        }
        opened => opened?,
    };
    Ok(named(download::reply(file, size, headers, permit), path))
}

/// Names a download after the last segment of `path`.
pub(super) fn named(download: Reply, path: &str) -> Reply {
    // Bidi control characters could disguise the file extension. RFC 8187 does not allow a bare
    // `@`.
    let name = terminal::line(path.rsplit('/').next().unwrap_or(path));
    let disposition = format!(
        "attachment; filename*=UTF-8''{}",
        encode_path(&name).replace('@', "%40")
    );
    ([(header::CONTENT_DISPOSITION, disposition)], download).into_response()
}

async fn page(shared: &Shared, request: Request, list: Result<FetchData, Failure>) -> Reply {
    let node = shared.node.clone();
    shared
        .pages
        .render(async move { node.files_page(request, list).await })
        .await
}
