//! Files and pictures for staff. Files that are not stored locally are fetched first.
//!
//! A download is recorded before its bytes leave, so that the county hears of a recall.

use std::fs::File;
use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::{HeaderMap, Method, Uri, header};
use axum::response::IntoResponse;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FetchData, encode_path, terminal};
use kreisnetz_files::Archive;
use kreisnetz_query::PermittedAsset;
use kreisnetz_web::Request;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::{Shared, SharedState, pages, pictures};
use crate::http::download;
use crate::http::reply::Reply;

/// Maximum number of file requests that are being prepared. Each one may wait for peers.
pub(super) const DOWNLOADS_MAX: usize = 32;
/// Maximum number of files in all zip archives that a listener is sending. Each takes memory until its
/// archive ends. Sending a single file needs only its connection.
pub(super) const ARCHIVED_FILES_MAX: usize = 40_000;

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
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let reply = async {
        let _permit = permit(&shared)?;
        let (asset, (file, size)) = open(&shared, &format!("{county}/{slug}"), &path).await?;
        record(&shared, &method, &asset).await?;
        Ok(named(download::reply(file, size, &headers, ()), &path))
    };

    match reply.await {
        Ok(reply) => reply,
        Err(failure) => page(&shared, pages::request(&uri, &headers), Err(failure)).await,
    }
}

fn permit(shared: &Shared) -> Result<SemaphorePermit<'_>, Failure> {
    let permit = shared.staff_downloads.try_acquire();
    permit.map_err(|_| ErrorCode::NodeBusy.into())
}

async fn record(shared: &Shared, method: &Method, asset: &PermittedAsset) -> Result<(), Failure> {
    if method == Method::HEAD {
        return Ok(());
    }
    shared.node.record_browser_download(asset).await
}

/// Opens a file, and returns it with its size and the release that it belongs to.
async fn open(
    shared: &Shared,
    reference: &str,
    path: &str,
) -> Result<(PermittedAsset, (File, u64)), Failure> {
    let node = &shared.node;
    let open = || async {
        let asset = node.asset_for_staff(reference).await?;
        let file = node.assets.open_file(&asset, path).await?;
        Ok::<_, Failure>((asset, file))
    };
    match open().await {
        Err(failure) if failure.code() == ErrorCode::FilesIncomplete => {
            shared.fetches.files(node, reference, Some(path)).await?;
            open().await
        }
        opened => opened,
    }
}

/// `GET /entries/{county}/{slug}/read/{path}`.
pub(super) async fn text(
    State(shared): SharedState,
    Path((county, slug, path)): Path<(String, String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let reference = format!("{county}/{slug}");
    let request = pages::request(&uri, &headers);
    let Ok(_permit) = shared.staff_downloads.try_acquire() else {
        return page(&shared, request, Err(ErrorCode::NodeBusy.into())).await;
    };

    match open(&shared, &reference, &path).await {
        Ok((_, (file, _))) => {
            let node = shared.node.clone();
            let page = async move { node.text_page(request, (reference, path), file).await };
            shared.pages.render(page).await
        }
        Err(failure) => page(&shared, request, Err(failure)).await,
    }
}

/// `GET /entries/{county}/{slug}/files.zip`.
pub(super) async fn archive(
    State(shared): SharedState,
    Path((county, slug)): Path<(String, String)>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    let node = &shared.node;
    let reference = format!("{county}/{slug}");
    let open = || async {
        let asset = node.asset_for_staff(&reference).await?;
        let archive = node.assets.archive(&asset).await?;
        Ok::<_, Failure>((asset, archive))
    };
    let reply = async {
        let _permit = permit(&shared)?;
        let (asset, archive) = match open().await {
            Err(failure) if failure.code() == ErrorCode::FilesIncomplete => {
                shared.fetches.files(node, &reference, None).await?;
                open().await?
            }
            opened => opened?,
        };
        let reply = zip(archive, &shared.archived_files)?;
        record(&shared, &method, &asset).await?;
        Ok(reply)
    };

    match reply.await {
        Ok(reply) => reply,
        Err(failure) => page(&shared, pages::request(&uri, &headers), Err(failure)).await,
    }
}

/// Streams an archive, unless that would exceed [`ARCHIVED_FILES_MAX`].
pub(super) fn zip(archive: Archive, archived_files: &Arc<Semaphore>) -> Result<Reply, Failure> {
    let count = u32::try_from(archive.file_count()).unwrap_or(u32::MAX);
    let permit = Arc::clone(archived_files).try_acquire_many_owned(count);
    let permit = permit.map_err(|_| ErrorCode::NodeBusy)?;

    let name = format!("{}.zip", archive.name);
    let (zip, length) = archive.zip()?;
    Ok(named(download::read(zip, length, permit), &name))
}

/// `GET /pictures/{publisher}/{slug}/{name}`.
pub(super) async fn picture(
    State(shared): SharedState,
    Path((publisher, slug, name)): Path<(String, String, String)>,
) -> Reply {
    let path = shared
        .node
        .read(move |view| Ok(view.picture(&publisher, &slug, &name)));
    pictures::reply(path.await).await
}

/// Sets the file name of a download response to the last segment of `path`.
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
