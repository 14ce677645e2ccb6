//! Fetches the files of an asset through the node and writes them to a folder.
//!
//! The CLI downloads the files from the node, verifies their SHA-256 and writes them itself, so the
//! node needs no access to the folder.

use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_api::{
    ContentRequest, FetchData, FetchProgress, FetchRequest, File, FileOrigin, FileRequest,
    FolderEvent, FolderRequest, ManifestRequest, ShowData, ShowRequest, Warning,
};
use kreisnetz_blobs::{Export, ExportError};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::Home;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_replica::bundle::chunks::{ChunkReader, into_failure};
use kreisnetz_replica::files::hazard_failure;
use kreisnetz_web::site::page_of;
use tokio::sync::watch;

use crate::client::Client;
use crate::folders;
use crate::progress::{Progress, Unit, waiting};
use crate::render::layout::command;
use crate::render::screen::Screen;
use crate::session::Session;

/// Interval between progress updates.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Asks the node to fetch an entry's files, and displays the progress.
pub(crate) async fn fetch(
    session: &mut Session<'_>,
    client: &Client,
    request: &FetchRequest,
) -> Result<FetchData, Failure> {
    let started = Instant::now();
    let (progress, mut progress_rx) = watch::channel(FetchProgress::default());
    let mut fetching = std::pin::pin!(client.fetch(request, session.time_spent, &progress));

    // New files can take minutes to reach a node that this one can dial.
    let first_byte = async {
        tokio::select! {
            fetched = &mut fetching => Some(fetched),
            _ = progress_rx.wait_for(|progress| progress.done > 0) => None,
        }
    };
    let fetched = match waiting(&mut session.output, msg!("progress-holder"), first_byte).await {
        Some(fetched) => fetched,
        None => show_download(session, fetching, &progress_rx).await,
    };
    session.time_spent += started.elapsed();

    let site = session.config().network.site.trim_end_matches('/');
    fetched.map_err(|failure| match failure.code() {
        ErrorCode::NoHolder if !site.is_empty() => {
            let url = format!("{site}/{}", page_of(&request.reference));
            failure.hint(msg!("hint-no_holder-site", url))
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
    let mut bar = Progress::start(msg!("progress-fetch"), Unit::Bytes, Some(total));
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

/// Says what a fetch would transfer, and from whom.
pub(crate) fn planned_fetch(
    files: &[File],
    total_bytes: u64,
    missing_bytes: u64,
    holders: &[kreisnetz_api::Publisher],
) -> Message {
    let count = files.len();
    let size = Value::size(total_bytes);
    if missing_bytes == 0 {
        return msg!("adopt-would-held", count, size);
    }
    let missing = Value::size(missing_bytes);
    let holders = Value::list(holders.iter().map(|holder| &holder.slug));
    msg!("adopt-would-fetch", count, size, missing, holders)
}

/// Returns what the user must know about the fetched files.
pub(crate) fn warnings(fetched: &FetchData) -> Vec<Warning> {
    let reference = &fetched.reference;
    let mut warnings = Vec::new();
    if fetched.recalled {
        warnings.push(Warning::new(msg!("warning-objection", where = reference)));
    }
    if fetched.out_of_touch {
        warnings.push(Warning::new(msg!("warning-no_contact", where = reference)));
    } else if fetched.behind {
        warnings.push(Warning::new(msg!("warning-behind", where = reference)));
    } else if fetched.refuses_changes {
        warnings.push(Warning::new(
            msg!("warning-refuses_changes", where = reference),
        ));
    }
    if fetched.origin != FileOrigin::Entry {
        warnings.push(Warning::new(
            msg!("warning-adopted_copy", where = reference),
        ));
    }
    if fetched.origin == FileOrigin::UnverifiedCopy {
        warnings.push(Warning::new(
            msg!("warning-unsigned_copy", where = reference),
        ));
    }
    warnings
}

/// Like [`warnings`], with those about this node's settings.
pub(crate) fn all_warnings(fetched: &FetchData) -> Vec<Warning> {
    let mut warnings = warnings(fetched);
    if fetched.lacks_mail {
        warnings.push(Warning::new(msg!("warning-no_mail")));
    }
    warnings
}

/// Returns the exit code of a command that has saved files.
pub(crate) const fn exit_code(is_out_of_touch: bool) -> u8 {
    if is_out_of_touch {
        ErrorCode::Degraded.exit()
    } else {
        0
    }
}

/// Whether the output may promise that the fetched files are genuine and fit for use.
pub(crate) fn is_verified(fetched: &FetchData) -> bool {
    !fetched.recalled && !fetched.out_of_touch && fetched.origin != FileOrigin::UnverifiedCopy
}

/// Returns the README among `files`. A link holds only the name of its target.
pub(crate) fn readme(files: &[File]) -> Option<&File> {
    let texts = files
        .iter()
        .filter(|file| file.link.is_none() && file.size_bytes > 0);
    let path = kreisnetz_entries::readme::pick(texts.map(|file| file.path.as_untrusted()))?;
    files.iter().find(|file| file.path.as_untrusted() == path)
}

/// Returns the entry with the release that was `saved`. The files are there, so an entry that cannot be
/// shown is no error.
pub(crate) async fn show_saved(
    session: &Session<'_>,
    client: &Client,
    saved: &FetchData,
) -> Option<ShowData> {
    let request = ShowRequest {
        reference: match &saved.release.release_id {
            Some(id) => format!("{}@{id}", saved.reference),
            None => saved.reference.to_string(),
        },
        diff: false,
        lang: session.output.language,
    };
    Some(client.call(&request).await.ok()?.data)
}

/// Names the file to read first in the folder `to`, and the packages.
pub(crate) fn first_steps(
    files: &[File],
    shown: Option<&ShowData>,
    to: &str,
    screen: &Screen,
) -> String {
    let saved = |path: &str| Path::new(to).join(path);
    let mut text = String::new();
    if let Some(path) = first_to_read(files, shown).map(saved) {
        text += &command(screen, msg!("download-start", path));
    }
    for path in shown.iter().flat_map(|shown| shown.packages()).map(saved) {
        text += &command(screen, msg!("download-package", path));
    }
    textwrap::indent(&text, "  ")
}

/// Returns the path of the README, or else that of the only file or the first documentation.
fn first_to_read<'a>(files: &'a [File], shown: Option<&'a ShowData>) -> Option<&'a str> {
    if let Some(file) = readme(files) {
        return Some(file.path.as_untrusted());
    }
    if let [only] = files {
        return Some(only.path.as_untrusted());
    }
    let listed = shown?.first_file.as_ref()?.as_untrusted();
    let mut saved = files.iter().map(|file| file.path.as_untrusted());
    saved.find(|path| Path::new(path).starts_with(listed))
}

/// Saves an asset's files as the folder `to`, and has the node record that.
pub(crate) async fn export(
    session: &mut Session<'_>,
    client: &Client,
    fetched: &FetchData,
    to: &Path,
) -> Result<(), Failure> {
    let manifest = manifest_of(client, fetched).await?;
    let source = content(session, client, fetched, None).await?;
    if let Err(unsaved) = write_folder(session, source, manifest, to).await {
        return Err(explain_unsaved(session, client, fetched, unsaved).await);
    }
    let request = FolderRequest {
        folder: folders::recorded_path(session, to)?,
        event: FolderEvent::Saved,
        reference: fetched.reference.to_string(),
        manifest: fetched.manifest.clone(),
        is_chosen: false,
    };
    client.call(&request).await.map(drop)
}

/// Returns the verified list of the `fetched` files.
pub(crate) async fn manifest_of(client: &Client, fetched: &FetchData) -> Result<Manifest, Failure> {
    let request = ManifestRequest {
        reference: fetched.reference.to_string(),
        manifest: fetched.manifest.clone(),
        despite_recall: fetched.recalled,
    };
    let document = client.as_owner().call(&request).await?;
    verified_manifest(&document, fetched.manifest.as_deref())
}

pub(crate) fn verified_manifest(
    Cbor(document): &Cbor,
    digest: Option<&str>,
) -> Result<Manifest, Failure> {
    let manifest = Manifest::decode(document)
        .map_err(|error| failure!("error-encoding_invalid-node_manifest", why = %error))?;
    if Some(manifest.digest().to_string().as_str()) != digest {
        return Err(Failure::from(ErrorCode::HashMismatch));
    }
    Ok(manifest)
}

/// Opens the bytes of the `fetched` files, or of those whose bits are set in `only`.
pub(crate) async fn content(
    session: &Session<'_>,
    client: &Client,
    fetched: &FetchData,
    only: Option<Vec<u8>>,
) -> Result<ChunkReader, Failure> {
    let request = ContentRequest {
        reference: fetched.reference.to_string(),
        manifest: fetched.manifest.clone(),
        despite_recall: fetched.recalled,
        only: only.map(hex::encode),
    };
    client
        .as_owner()
        .download(&request, session.time_spent)
        .await
}

/// Returns the true cause of a file that could not be written.
pub(crate) async fn explain_unsaved(
    session: &Session<'_>,
    client: &Client,
    fetched: &FetchData,
    Unsaved { failure, path }: Unsaved,
) -> Failure {
    // A stream that has begun cannot say what is wrong. When asked for the one file, the node
    // verifies it, and sets a damaged copy aside. It also says if the entry was erased.
    let Some(path) = path else {
        return failure;
    };
    let file = FileRequest {
        reference: fetched.reference.to_string(),
        manifest: fetched.manifest.clone(),
        despite_recall: fetched.recalled,
        path,
    };
    let opened = client.as_owner().download(&file, session.time_spent).await;
    opened.err().unwrap_or(failure)
}

/// Why a folder was not saved.
pub(crate) struct Unsaved {
    pub(crate) failure: Failure,
    /// The file that was being written, if any.
    pub(crate) path: Option<String>,
}

impl From<Failure> for Unsaved {
    fn from(failure: Failure) -> Self {
        Self {
            failure,
            path: None,
        }
    }
}

async fn write_folder(
    session: &mut Session<'_>,
    source: ChunkReader,
    manifest: Manifest,
    to: &Path,
) -> Result<(), Unsaved> {
    let total = manifest.bytes();
    let written = Arc::new(AtomicU64::new(0));
    let writer = FolderWriter {
        home: Home::new(session.home()),
        folder: to.to_owned(),
        written: Arc::clone(&written),
    };
    let mut write_task = spawn_blocking(move || writer.write(source, &manifest));

    let mut progress = Progress::start(msg!("progress-write"), Unit::Bytes, Some(total));
    let result = loop {
        tokio::select! {
            result = &mut write_task => break result,
            () = tokio::time::sleep(POLL_INTERVAL) => progress.update(&mut session.output, written.load(Ordering::Relaxed)),
        }
    };
    let result = result.unwrap_or_else(|error| Err(Failure::internal(error).into()));
    progress.finish(&mut session.output, result.is_ok());
    result
}

/// The blocking part of an export.
struct FolderWriter {
    home: Home,
    folder: PathBuf,
    /// Total size of the files that are complete in the folder.
    written: Arc<AtomicU64>,
}

impl FolderWriter {
    fn write(&self, mut source: ChunkReader, manifest: &Manifest) -> Result<(), Unsaved> {
        let Some(export) = self.as_user(|| Export::begin(&self.folder, manifest))? else {
            return Ok(());
        };
        let written = export.files().iter().try_for_each(|file| {
            let content = source.by_ref().take(file.size());
            self.as_user(|| export.write(file, content))
                .map_err(|failure| Unsaved {
                    failure,
                    path: Some(file.path().to_string()),
                })?;
            self.written.fetch_add(file.size(), Ordering::Relaxed);
            Ok(())
        });
        if written.is_err() {
            // Deleting the unfinished files needs the user's rights too.
            self.home.as_user(&self.folder, || drop(export));
            return written;
        }
        Ok(self.as_user(|| export.finish())?)
    }

    /// Runs `work` on the folder with the user's rights.
    fn as_user<T>(&self, work: impl FnOnce() -> Result<T, ExportError>) -> Result<T, Failure> {
        self.home
            .as_user(&self.folder, work)
            .map_err(|error| export_failure(&self.folder, error))
    }
}

pub(crate) fn export_failure(folder: &Path, error: ExportError) -> Failure {
    match error {
        ExportError::Occupied => failure!("error-exists-occupied", path = folder.display())
            .hint(msg!("hint-exists-occupied")),
        ExportError::Busy => failure!("error-exists-busy", folder).hint(msg!("hint-exists-busy")),
        ExportError::Rights { path, error } => {
            failure!("error-permission_denied-update", folder, path, why = %error)
                .hint(msg!("hint-permission_denied-update"))
        }
        ExportError::Hazard { path, hazard } => hazard_failure(&path, hazard),
        ExportError::Mismatch { path } => failure!("error-hash_mismatch-path", %path),
        ExportError::Name { path, error } => {
            failure!("error-permission_denied-file_name", folder, path, why = %error)
                .hint(msg!("hint-permission_denied-file_name"))
        }
        ExportError::Link { path, error } => {
            failure!("error-permission_denied-no_links", folder, path, why = %error)
                .hint(msg!("hint-permission_denied-no_links"))
        }
        ExportError::Io(error) if error.raw_os_error().is_some() => match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => {
                failure!("error-disk_full-not_saved", folder, why = %error)
                    .hint(msg!("hint-disk_full-not_saved"))
            }
            _ => failure!("error-permission_denied-not_saved", folder, why = %error)
                .hint(msg!("hint-permission_denied-not_saved")),
        },
        ExportError::Io(error) => into_failure(error, "receiving a file"),
    }
}
