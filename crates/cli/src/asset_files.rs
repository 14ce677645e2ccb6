//! Fetches the files of an asset through the node and writes them to a folder.
//!
//! The CLI downloads the files from the node, verifies their SHA-256 and writes them itself, so the
//! node needs no access to the folder.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{FetchData, FetchProgress, FetchRequest, FileRequest, ManifestRequest, Unit};
use kreisnetz_blobs::{Export, ExportError};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_replica::bundle::chunks::failure_of;
use tokio::runtime::Handle;
use tokio::sync::watch;

use crate::client::Client;
use crate::progress::Progress;
use crate::session::Session;

/// Interval between progress updates.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// Asks the node to fetch an entry's files, and displays the progress.
pub(crate) async fn fetch(
    session: &mut Session<'_>,
    client: &Client,
    asked: &FetchRequest,
) -> Result<FetchData, Failure> {
    let (progress, seen) = watch::channel(FetchProgress::default());
    let mut fetching = std::pin::pin!(client.fetch(asked, &progress));
    let mut shown: Option<Progress> = None;
    let fetched = loop {
        tokio::select! {
            fetched = &mut fetching => break fetched,
            () = tokio::time::sleep(LOOK_EVERY) => {}
        }
        let FetchProgress { done, total, .. } = *seen.borrow();
        if total > 0 {
            shown
                .get_or_insert_with(|| Progress::begin("fetch", Unit::Bytes, Some(total)))
                .show(&mut session.output, done)?;
        }
    };
    if let Some(shown) = shown {
        shown.end(&mut session.output, fetched.is_ok());
    }
    fetched
}

/// Writes any missing files to `to`, along with a checksum list for `sha256sum -c`.
pub(crate) async fn export(
    session: &mut Session<'_>,
    client: &Client,
    fetched: &FetchData,
    to: &Path,
) -> Result<(), Failure> {
    let request = ManifestRequest {
        reference: fetched.reference.clone(),
        entry: fetched.entry.clone(),
    };
    let Cbor(document) = client.call(&request).await?;
    let manifest = Manifest::decode(&document)
        .map_err(|error| Failure::new(ErrorCode::EncodingInvalid).with("why", error))?;
    if Some(manifest.digest().to_string()) != fetched.manifest {
        return Err(Failure::new(ErrorCode::HashMismatch));
    }
    let (written, folder, runtime) = (
        Arc::new(AtomicU64::new(0)),
        to.to_owned(),
        Handle::current(),
    );
    let (client, counter, fetched) = (client.clone(), Arc::clone(&written), fetched.clone());
    let total = manifest.bytes();
    let mut writing = tokio::task::spawn_blocking(move || {
        let export =
            Export::into_folder(&folder, &manifest).map_err(|error| failed(&folder, error))?;
        let missing = export.missing().map_err(|error| failed(&folder, error))?;
        counter.store(
            total - missing.iter().map(|file| file.size()).sum::<u64>(),
            Ordering::Relaxed,
        );
        for file in missing {
            let source = runtime.block_on(client.file(&FileRequest {
                reference: fetched.reference.clone(),
                entry: fetched.entry.clone(),
                path: file.path().as_str().to_owned(),
            }))?;
            export
                .write(file, source)
                .map_err(|error| failed(&folder, error))?;
            counter.fetch_add(file.size(), Ordering::Relaxed);
        }
        export.finish().map_err(|error| failed(&folder, error))
    });
    let mut progress = Progress::begin("write", Unit::Bytes, Some(total));
    let done = loop {
        tokio::select! {
            done = &mut writing => break done,
            () = tokio::time::sleep(LOOK_EVERY) => progress.show(&mut session.output, written.load(Ordering::Relaxed))?,
        }
    };
    let done = done.map_err(Failure::internal).flatten();
    progress.end(&mut session.output, done.is_ok());
    done
}

fn failed(folder: &Path, error: ExportError) -> Failure {
    let at = |path: &str| folder.join(path).display().to_string();
    match error {
        ExportError::Exists { path } => Failure::new(ErrorCode::Exists)
            .detail("foreign")
            .with("path", at(&path)),
        ExportError::NotPlain { path } => Failure::new(ErrorCode::Exists)
            .detail("link")
            .with("path", at(&path)),
        ExportError::Mismatch { path } => Failure::new(ErrorCode::HashMismatch).with("path", path),
        ExportError::DiskFull => Failure::new(ErrorCode::DiskFull).with("path", folder.display()),
        ExportError::Io { path, source }
            if source.kind() == std::io::ErrorKind::PermissionDenied =>
        {
            Failure::new(ErrorCode::PermissionDenied).with("path", path)
        }
        ExportError::Io { path, source } => failure_of(source, &path),
    }
}
