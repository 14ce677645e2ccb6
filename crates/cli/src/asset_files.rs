//! Fetches the files of an asset through the node and writes them to a folder.
//!
//! The CLI downloads the files from the node, verifies their SHA-256 and writes them itself, so the
//! node needs no access to the folder.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    AdoptersRequest, FetchData, FetchProgress, FetchRequest, FileRequest, ManifestRequest, Warning,
};
use kreisnetz_blobs::{Export, ExportError};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::Home;
use kreisnetz_replica::bundle::chunks::into_failure;
use tokio::runtime::Handle;
use tokio::sync::watch;

use crate::client::Client;
use crate::progress::{Progress, Unit};
use crate::session::Session;

/// Interval between progress updates.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Asks the node to fetch an entry's files, and displays the progress.
pub(crate) async fn fetch(
    session: &mut Session<'_>,
    client: &Client,
    request: &FetchRequest,
) -> Result<FetchData, Failure> {
    let (progress, progress_rx) = watch::channel(FetchProgress::default());
    let mut fetching = std::pin::pin!(client.fetch(request, &progress));
    let mut bar: Option<Progress> = None;
    let fetched = loop {
        tokio::select! {
            fetched = &mut fetching => break fetched,
            () = tokio::time::sleep(POLL_INTERVAL) => {}
        }
        let FetchProgress { done, total } = *progress_rx.borrow();
        if total > 0 {
            bar.get_or_insert_with(|| Progress::start("fetch", Unit::Bytes, Some(total)))
                .update(&mut session.output, done);
        }
    };

    if let Some(bar) = bar {
        bar.finish(&mut session.output, fetched.is_ok());
    }
    fetched
}

/// Returns a warning if the entry `reference` was recalled.
pub(crate) async fn recall_warnings(
    session: &Session<'_>,
    client: &Client,
    reference: &str,
) -> Vec<Warning> {
    let usage = AdoptersRequest {
        reference: reference.to_owned(),
        all: false,
        lang: session.lang(),
    };
    let warnings = client.call(&usage).await.map(|usage| usage.warnings);
    let mut warnings = warnings.unwrap_or_default();
    warnings.retain(|warning| warning.slug == "recalled");
    warnings
}

/// Exports an asset's files and a checksum list to the folder `to`. Skips files that are already
/// there.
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

    let total = manifest.bytes();
    let written = Arc::new(AtomicU64::new(0));
    let writer = FolderWriter {
        client: client.clone(),
        runtime: Handle::current(),
        fetched: fetched.clone(),
        home: Home::new(session.home()),
        folder: to.to_owned(),
        written: Arc::clone(&written),
    };
    let mut write_task = tokio::task::spawn_blocking(move || writer.write(&manifest));

    let mut progress = Progress::start("write", Unit::Bytes, Some(total));
    let result = loop {
        tokio::select! {
            result = &mut write_task => break result,
            () = tokio::time::sleep(POLL_INTERVAL) => progress.update(&mut session.output, written.load(Ordering::Relaxed)),
        }
    };
    let result = result.map_err(Failure::internal).flatten();
    progress.finish(&mut session.output, result.is_ok());
    result
}

/// The blocking part of an export.
struct FolderWriter {
    client: Client,
    runtime: Handle,
    fetched: FetchData,
    home: Home,
    folder: PathBuf,
    /// Total size of the files that are complete in the folder.
    written: Arc<AtomicU64>,
}

impl FolderWriter {
    /// Downloads the files that the folder lacks, then writes the checksum list.
    fn write(&self, manifest: &Manifest) -> Result<(), Failure> {
        let export = self.as_user(|| Export::open(&self.folder, manifest))?;
        let missing = self.as_user(|| export.missing())?;
        let missing_bytes: u64 = missing.iter().map(|file| file.size()).sum();
        let present_bytes = manifest.bytes() - missing_bytes;
        self.written.store(present_bytes, Ordering::Relaxed);

        for file in missing {
            let request = FileRequest {
                reference: self.fetched.reference.clone(),
                entry: self.fetched.entry.clone(),
                path: file.path().as_str().to_owned(),
            };
            let source = self.runtime.block_on(self.client.file(&request))?;
            self.as_user(|| export.write(file, source))?;
            self.written.fetch_add(file.size(), Ordering::Relaxed);
        }
        self.as_user(|| export.finish())
    }

    /// Runs `work` on the folder with the user's rights.
    fn as_user<T>(&self, work: impl FnOnce() -> Result<T, ExportError>) -> Result<T, Failure> {
        self.home
            .as_user(&self.folder, work)
            .map_err(|error| export_failure(&self.folder, error))
    }
}

fn export_failure(folder: &Path, error: ExportError) -> Failure {
    let full_path = |path: &str| folder.join(path).display().to_string();
    match error {
        ExportError::Exists { path } => Failure::new(ErrorCode::Exists)
            .detail("foreign")
            .with("path", full_path(&path)),
        ExportError::UnsafePath { path } => Failure::new(ErrorCode::Exists)
            .detail("link")
            .with("path", full_path(&path)),
        ExportError::Mismatch { path } => Failure::new(ErrorCode::HashMismatch).with("path", path),
        ExportError::DiskFull => Failure::new(ErrorCode::DiskFull).with("path", folder.display()),
        ExportError::Io { path, source }
            if source.kind() == std::io::ErrorKind::PermissionDenied =>
        {
            Failure::new(ErrorCode::PermissionDenied).with("path", path)
        }
        ExportError::Io { path, source } => into_failure(source, &path),
    }
}
