//! Fetches the files of an asset through the node and writes them to a folder.
//!
//! The CLI downloads the files from the node, verifies their SHA-256 and writes them itself, so the
//! node needs no access to the folder.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptRequest, FetchData, FetchProgress, FetchRequest, Unit};
use kreisnetz_blobs::{Export, ExportError};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_replica::bundle::chunks::failure_of;
use tokio::runtime::Handle;
use tokio::sync::watch;

use crate::backend::Backend;
use crate::client::Client;
use crate::progress::Progress;
use crate::session::Session;

/// Interval between progress updates.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// Fetches an entry's files before the adoption is signed, and writes them to `to` if given.
///
/// The node would also fetch them by itself, but without reporting progress. Returns the digest of
/// the planned adoption and the fetch result, or `None` if no files are needed.
pub(crate) async fn bring<B: Backend>(
    session: &mut Session<'_, B>,
    client: &Client,
    adoption: &AdoptRequest,
    to: Option<&Path>,
) -> Result<Option<(String, FetchData)>, Failure> {
    let plan = client
        .adopt(&AdoptRequest {
            dry_run: true,
            ..adoption.clone()
        })
        .await?
        .data;
    if let (Some(offered), Some(to)) = (&plan.offered, to) {
        let failure = Failure::new(ErrorCode::Usage)
            .detail("offered")
            .with("offered", offered.as_untrusted())
            .with("path", to.display());
        return Err(failure.with(
            "version",
            plan.version
                .as_ref()
                .map(|version| version.as_untrusted())
                .unwrap_or_default(),
        ));
    }
    if adoption.no_files || plan.total_bytes == 0 {
        return Ok(None);
    }
    let asked = FetchRequest {
        reference: plan.reference,
        entry: Some(plan.digest),
        path: None,
        dry_run: adoption.dry_run,
    };
    let fetched = fetch(session, client, &asked).await?;
    if let Some(to) = to.filter(|_| !adoption.dry_run && fetched.manifest.is_some()) {
        export(session, client, &fetched, to).await?;
    }
    Ok(Some((plan.entry, fetched)))
}

/// Asks the node to fetch an entry's files, and displays the progress.
pub(crate) async fn fetch<B: Backend>(
    session: &mut Session<'_, B>,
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
async fn export<B: Backend>(
    session: &mut Session<'_, B>,
    client: &Client,
    fetched: &FetchData,
    to: &Path,
) -> Result<(), Failure> {
    let document = client
        .manifest(&fetched.reference, fetched.entry.as_deref())
        .await?;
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
            let source = runtime.block_on(client.file(
                &fetched.reference,
                fetched.entry.as_deref(),
                file.path().as_str(),
            ))?;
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
