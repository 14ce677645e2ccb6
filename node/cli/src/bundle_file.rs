//! Bundle file I/O. Exports are written under a temporary name until they are complete.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek, SeekFrom, Write};
use std::path::Path;

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Day, moment_of};
use kreisnetz_bundle::format::{BUNDLE_BYTES_MAX, MAGIC, is_bundle};
use kreisnetz_bundle::{Bundle, BundleReport, Integrity, VerifyError};
use kreisnetz_daemon::download;
use kreisnetz_entries::lenient::mask_login;
use kreisnetz_home::Scratch;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::{AtomicFile, io_failure, open_file};
use kreisnetz_lifecycle::outbound;
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};
use kreisnetz_web::site::BUNDLE_PATH;
use tempfile::NamedTempFile;

/// Buffer size for copying a bundle to its file.
const BUFFER_BYTES: usize = 64 * 1024;

pub(crate) struct VerifiedBundle {
    pub(crate) bytes: u64,
    pub(crate) catalogs: u64,
    pub(crate) entries: u64,
    pub(crate) sha256: String,
    pub(crate) temp_file: Option<AtomicFile>,
}

pub(crate) fn is_url(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    text.starts_with("https://") || text.starts_with("http://")
}

/// Refuses an address with `user:password@`, which would not be sent but appear in messages.
pub(crate) fn require_no_login(url: &str) -> Result<(), Failure> {
    if mask_login(url).is_some() {
        return Err(failure!("error-import_invalid-login").hint(msg!("hint-import_invalid-login")));
    }
    Ok(())
}

/// A downloaded bundle. It is deleted on drop.
pub(crate) struct Download {
    file: NamedTempFile,
    _scratch: Scratch,
    /// The day on which the newest catalog of a site was signed.
    pub(crate) newest: Option<Day>,
    /// The ids of the publishers whose catalogs a site has.
    pub(crate) publishers: BTreeSet<String>,
}

impl Download {
    pub(crate) async fn start(loaded: &LoadedConfig, url: &str) -> Result<Self, Failure> {
        require_no_login(url)?;
        let to_failure = |cause: io::Error| {
            let hint = outbound::download_hint(&cause);
            failure!("error-import_invalid-download", %url, why = %cause)
                .hint(hint.unwrap_or_else(|| msg!("hint-import_invalid-download")))
                .with_cause(Cause::Download {
                    url: url.to_owned(),
                    why: cause.to_string(),
                })
        };
        let file = NamedTempFile::new().map_err(to_failure)?;
        let scratch = Scratch::mark(file.path());
        let target = tokio::fs::File::from_std(file.reopen().map_err(to_failure)?);

        let bytes = download(outbound::proxy(loaded)?, url, BUNDLE_BYTES_MAX, target).await;
        if bytes.map_err(to_failure)? > BUNDLE_BYTES_MAX {
            return Err(failure!("error-too_large-limit", limit = %BUNDLE_BYTES_MAX));
        }
        Ok(Self {
            file,
            _scratch: scratch,
            newest: None,
            publishers: BTreeSet::new(),
        })
    }

    /// Downloads and verifies the bundle of the exported site at `base`.
    ///
    /// # Errors
    ///
    /// `import_invalid` if the site has no bundle, `hash_mismatch` if any part of it is invalid.
    pub(crate) async fn of_site(loaded: &LoadedConfig, base: &str) -> Result<Self, Failure> {
        let url = format!("{}{BUNDLE_PATH}", base.trim_end_matches('/'));
        let bundle = Self::start(loaded, &url).await?;
        let (file, _) = open(bundle.path())?;
        match Bundle::verify(BufReader::new(file), None) {
            Ok(report) if report.is_valid() => {
                let issued = report.catalogs.iter().map(|catalog| catalog.head.issued);
                let newest = issued.max().map(|issued| moment_of(issued).day());
                let publishers = report
                    .catalogs
                    .iter()
                    .map(|catalog| catalog.head.publisher.to_string())
                    .collect();
                Ok(Self {
                    newest,
                    publishers,
                    ..bundle
                })
            }
            _ => {
                Err(failure!("error-hash_mismatch-site", %url)
                    .hint(msg!("hint-hash_mismatch-site")))
            }
        }
    }

    pub(crate) fn path(&self) -> &Path {
        self.file.path()
    }
}

/// Opens a bundle for import. Returns the file and its length.
pub(crate) fn open(path: &Path) -> Result<(File, u64), Failure> {
    let to_failure = |error: io::Error| io_failure(path, &error);
    let mut file = open_file(path).map_err(to_failure)?;
    let length = file.metadata().map_err(to_failure)?.len();

    let mut magic = Vec::new();
    (&file)
        .take(MAGIC.len() as u64)
        .read_to_end(&mut magic)
        .map_err(to_failure)?;
    file.seek(SeekFrom::Start(0)).map_err(to_failure)?;

    if !is_bundle(&magic) {
        return Err(
            failure!("error-import_invalid-bundle").hint(msg!("hint-import_invalid-bundle"))
        );
    }
    if length > BUNDLE_BYTES_MAX {
        return Err(failure!("error-too_large-limit", limit = %BUNDLE_BYTES_MAX));
    }
    Ok((file, length))
}

/// Verifies every catalog in a streamed bundle, copying it to `target` if given.
pub(crate) fn receive(
    reader: ChunkReader,
    mut target: Option<AtomicFile>,
    progress: impl Fn(u64),
) -> Result<VerifiedBundle, Failure> {
    let file = target.as_mut().map(AtomicFile::file);
    let source = BufReader::with_capacity(
        BUFFER_BYTES,
        Tee {
            source: reader,
            target: file,
        },
    );
    let report = Bundle::verify_with_progress(source, None, |catalogs| progress(catalogs as u64))
        .map_err(verify_failure)?;
    check_report(&report)?;

    Ok(VerifiedBundle {
        bytes: report.bytes,
        catalogs: report.catalogs.len() as u64,
        entries: report.entries(),
        sha256: report.sha256.to_string(),
        temp_file: target,
    })
}

/// Fails if `report` shows that the exported bundle is invalid.
fn check_report(report: &BundleReport) -> Result<(), Failure> {
    if report.is_valid() {
        return Ok(());
    }
    match report.integrity {
        Integrity::Truncated => Err(failure!("error-node_not_running-stream")),
        Integrity::Intact | Integrity::Altered => {
            let publisher = report
                .refused
                .first()
                .and_then(|refused| refused.publisher)
                .map(|id| id.to_string())
                .unwrap_or_default();
            Err(failure!("error-store_damaged-ref", ref = %publisher))
        }
    }
}

fn verify_failure(error: VerifyError) -> Failure {
    match error {
        VerifyError::Read(error) => chunks::into_failure(error.0, "writing the bundle"),
        VerifyError::Open(kreisnetz_bundle::OpenError::Source(error)) => {
            chunks::into_failure(error, "writing the bundle")
        }
        error => Failure::internal(format!("writing the bundle: {error}")),
    }
}

/// Reader that copies its input to `target`.
struct Tee<'a> {
    source: ChunkReader,
    target: Option<&'a mut File>,
}

impl Read for Tee<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.source.read(buffer)?;
        if let Some(file) = &mut self.target {
            file.write_all(&buffer[..length])?;
        }
        Ok(length)
    }
}
