//! Fetches the files of an asset through the node and writes them to a folder.
//!
//! The CLI downloads the files from the node, verifies their SHA-256 and writes them itself, so the
//! node needs no access to the folder.

use std::io::ErrorKind;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    AdoptionsRequest, ContentRequest, FetchData, FetchProgress, FetchRequest, ManifestRequest,
    TrustRequest, Warning,
};
use kreisnetz_blobs::{Export, ExportError, Purpose, read_all, read_manifest, stored_path};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_entries::reference::Reference;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::{Home, io_failure, open_file};
use kreisnetz_query::describe_file;
use kreisnetz_replica::bundle::chunks::{ChunkReader, into_failure};
use kreisnetz_replica::files::hazard_failure;
use kreisnetz_web::site::page_of;
use tokio::sync::watch;

use crate::client::Client;
use crate::progress::{Progress, Unit, waiting};
use crate::session::Session;

/// Interval between progress updates.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Asks the node to fetch an entry's files, and displays the progress.
pub(crate) async fn fetch(
    session: &mut Session<'_>,
    client: &Client,
    request: &FetchRequest,
) -> Result<FetchData, Failure> {
    let (progress, mut progress_rx) = watch::channel(FetchProgress::default());
    let mut fetching = std::pin::pin!(client.fetch(request, &progress));

    // New files can take minutes to reach a node that this one can dial.
    let first_byte = async {
        tokio::select! {
            fetched = &mut fetching => Some(fetched),
            _ = progress_rx.wait_for(|progress| progress.done > 0) => None,
        }
    };
    let fetched = match waiting(&mut session.output, "holder", first_byte).await {
        Some(fetched) => fetched,
        None => show_download(session, fetching, &progress_rx).await,
    };

    let site = session.config().network.site.trim_end_matches('/');
    fetched.map_err(|failure| match failure.code() {
        ErrorCode::NoHolder if !site.is_empty() => {
            let name = failure.context().get("ref").unwrap_or(&request.reference);
            let url = format!("{site}/{}", page_of(name));
            failure.hint("site").with("url", url)
        }
        _ => failure,
    })
}

/// Awaits a download that has begun, and displays its `progress`.
async fn show_download(
    session: &mut Session<'_>,
    mut fetching: impl Future<Output = Result<FetchData, Failure>> + Unpin,
    progress: &watch::Receiver<FetchProgress>,
) -> Result<FetchData, Failure> {
    let total = progress.borrow().total;
    let mut bar = Progress::start("fetch", Unit::Bytes, Some(total));
    let fetched = loop {
        tokio::select! {
            fetched = &mut fetching => break fetched,
            () = tokio::time::sleep(POLL_INTERVAL) => {}
        }
        bar.update(&mut session.output, progress.borrow().done);
    };
    bar.finish(&mut session.output, fetched.is_ok());
    fetched
}

/// Returns a warning if the files are recalled.
pub(crate) fn recall_warning(fetched: &FetchData) -> Option<Warning> {
    fetched
        .recalled
        .then(|| Warning::new("recalled", Some(fetched.reference.clone())))
}

/// Saves an asset's files as the folder `to`.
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

    let request = ContentRequest {
        reference: request.reference,
        entry: request.entry,
    };
    let source = Source::Node(client.download(&request).await?);
    write_folder(session, source, manifest, to).await
}

/// The adopted files of an erased or blocked entry. The node hands them to nobody, but whoever can
/// read its home can save them: the erasure may be the work of a thief.
pub(crate) struct HiddenCopy {
    reference: String,
    manifest: Manifest,
    is_recalled: bool,
}

impl HiddenCopy {
    /// Looks for the copy of the entry `name`, if `refusal` says that the entry or its version is gone.
    pub(crate) async fn find(
        session: &Session<'_>,
        client: &Client,
        name: &str,
        refusal: &Failure,
    ) -> Option<Self> {
        let is_gone = matches!(refusal.code(), ErrorCode::Withdrawn | ErrorCode::Blocked);
        if !is_gone && refusal.code() != ErrorCode::NotFound {
            return None;
        }
        // If only the version is gone, the refusal names its digest.
        let resolved = refusal
            .context()
            .get("ref")
            .filter(|name| name.contains('/'));
        let name = resolved.map_or(name, String::as_str);
        let reference: Reference = name.parse().ok()?;
        let county = reference.publisher()?.to_owned();
        let publisher = client
            .call(&TrustRequest { county })
            .await
            .ok()?
            .data
            .publisher;

        // A backup has the files of a superseded version, but not its entry.
        let entry = format!("{}/{}", publisher.slug, reference.slug());
        let adoptions = client
            .call(&AdoptionsRequest {
                newer: false,
                stage: None,
            })
            .await
            .ok()?
            .data
            .items;
        let is_in_use = adoptions.iter().any(|item| {
            item.reference == entry
                && item.version.as_ref().is_some_and(|version| {
                    Some(version.as_untrusted()) == reference.pin().map(|pin| pin.version())
                })
        });
        let is_recalled = adoptions.iter().any(|item| {
            item.reference == entry && item.provider_state.as_deref() == Some("recalled")
        });

        let folder = Home::new(session.home()).blobs();
        let mut records = read_all(&folder).ok()?.into_iter();
        let (id, _) = records.find(|(_, kept)| {
            kept.retention.purpose == Purpose::Adopted
                && (is_gone || is_in_use || kept.retention.is_erased)
                && kept.set.publisher.to_string() == publisher.id
                && kept.set.slug == *reference.slug()
        })?;
        Some(Self {
            reference: entry,
            manifest: read_manifest(&folder, &id).ok()??,
            is_recalled,
        })
    }

    pub(crate) fn describe(&self, dry_run: bool) -> FetchData {
        let files = self
            .manifest
            .files()
            .iter()
            .map(|file| describe_file(file, file.size()));
        FetchData {
            reference: self.reference.clone(),
            version: None,
            recalled: self.is_recalled,
            entry: None,
            manifest: Some(self.manifest.digest().to_string()),
            dry_run,
            files: files.collect(),
            total_bytes: self.manifest.bytes(),
            fetched_bytes: 0,
            resumed_bytes: self.manifest.bytes(),
            holders: Vec::new(),
            to: None,
        }
    }

    pub(crate) async fn export(self, session: &mut Session<'_>, to: &Path) -> Result<(), Failure> {
        write_folder(session, Source::Home, self.manifest, to).await
    }
}

async fn write_folder(
    session: &mut Session<'_>,
    source: Source,
    manifest: Manifest,
    to: &Path,
) -> Result<(), Failure> {
    let total = manifest.bytes();
    let written = Arc::new(AtomicU64::new(0));
    let writer = FolderWriter {
        home: Home::new(session.home()),
        folder: to.to_owned(),
        written: Arc::clone(&written),
    };
    let mut write_task = spawn_blocking(move || writer.write(source, &manifest));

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

/// Where an export reads the files.
enum Source {
    /// All files, one after the other.
    Node(ChunkReader),
    Home,
}

impl Source {
    fn open(&mut self, home: &Home, file: &ManifestFile) -> Result<Box<dyn Read + '_>, Failure> {
        Ok(match self {
            Self::Node(content) => Box::new(content.take(file.size())),
            Self::Home => {
                let path = stored_path(&home.blobs(), file);
                Box::new(open_file(&path).map_err(|error| io_failure(&path, &error))?)
            }
        })
    }
}

/// The blocking part of an export.
struct FolderWriter {
    home: Home,
    folder: PathBuf,
    /// Total size of the files that are complete in the folder.
    written: Arc<AtomicU64>,
}

impl FolderWriter {
    fn write(&self, mut source: Source, manifest: &Manifest) -> Result<(), Failure> {
        let Some(export) = self.as_user(|| Export::begin(&self.folder, manifest))? else {
            return Ok(());
        };
        let written = export.files().iter().try_for_each(|file| {
            let content = source.open(&self.home, file)?;
            self.as_user(|| export.write(file, content))?;
            self.written.fetch_add(file.size(), Ordering::Relaxed);
            Ok(())
        });
        if written.is_err() {
            // Deleting the unfinished files needs the user's rights too.
            self.home.as_user(&self.folder, || drop(export));
            return written;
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
    match error {
        ExportError::Occupied => Failure::new(ErrorCode::Exists)
            .detail("occupied")
            .with("path", folder.display()),
        ExportError::Hazard { path, hazard } => hazard_failure(&path, hazard),
        ExportError::Mismatch { path } => Failure::new(ErrorCode::HashMismatch).with("path", path),
        ExportError::Io(error) if error.raw_os_error().is_some() => {
            let code = match error.kind() {
                ErrorKind::StorageFull | ErrorKind::QuotaExceeded => ErrorCode::DiskFull,
                _ => ErrorCode::PermissionDenied,
            };
            Failure::new(code)
                .detail("not_saved")
                .with("folder", folder.display())
                .with("why", error)
        }
        ExportError::Io(error) => into_failure(error, "receiving a file"),
    }
}
