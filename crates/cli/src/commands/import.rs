//! `import`: sends a bundle to the node, which verifies and stores it. The CLI reads or downloads
//! the file itself, so the node needs no access to it.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ImportData, ImportRequest, Unit};
use kreisnetz_bundle::format::BUNDLE_BYTES_MAX;
use kreisnetz_home::Scratch;
use kreisnetz_home::config::Loaded;
use kreisnetz_node::download;
use tempfile::NamedTempFile;

use crate::args::ImportArgs;
use crate::backend::Backend;
use crate::client::outcome;
use crate::commands::bundle_file;
use crate::connect::node;
use crate::progress::Progress;
use crate::render;
use crate::session::Session;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: ImportArgs,
) -> Result<u8, Failure> {
    session.start("import")?;
    let fetched = fetch(session.loaded, &given.file).await?;
    let _scratch = fetched.as_ref().map(|file| Scratch::mark(file.path()));
    let path = fetched.as_ref().map_or(&*given.file, NamedTempFile::path);
    let (file, bytes) = bundle_file::open(path)?;
    let request = ImportRequest {
        check: given.check || session.global.dry_run,
    };
    let client = node(session).await?;
    let sent = Arc::new(AtomicU64::new(0));
    let progress = Progress::begin(
        if request.check { "check" } else { "import" },
        Unit::Bytes,
        Some(bytes),
    );
    let importing = async {
        let answer = client.import(&request, file, Arc::clone(&sent)).await;
        answer.map_err(|failure| named(failure, &given.file))
    };
    let answer = progress
        .follow(importing, &sent, session.timeout(), &mut session.output)
        .await;
    let answer = outcome(answer, request.check, "kreisnetz status")?;
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::bundle::import(&answer, screen)
    })?;
    Ok(exit_of(&answer.data))
}

/// Downloads `named` if it is an HTTPS URL. Returns `None` for a local path.
async fn fetch(loaded: &Loaded, named: &Path) -> Result<Option<NamedTempFile>, Failure> {
    let url = named.to_str().filter(|text| text.starts_with("https://"));
    let Some(url) = url else {
        return Ok(None);
    };
    let failed = |why: &dyn std::fmt::Display| {
        Failure::new(ErrorCode::ImportInvalid)
            .detail("download")
            .with("url", url)
            .with("why", why)
    };
    let file = NamedTempFile::new().map_err(|error| failed(&error))?;
    let _scratch = Scratch::mark(file.path());
    let into = file.reopen().map_err(|error| failed(&error))?;
    let into = tokio::fs::File::from_std(into);
    match download(loaded.proxy()?, url, BUNDLE_BYTES_MAX, into).await {
        Ok(bytes) if bytes > BUNDLE_BYTES_MAX => {
            Err(Failure::new(ErrorCode::TooLarge).with("limit", BUNDLE_BYTES_MAX))
        }
        Ok(_) => Ok(Some(file)),
        Err(error) => Err(failed(&error)),
    }
}

/// Returns a nonzero exit code if any data was rejected. The response lists the details.
const fn exit_of(data: &ImportData) -> u8 {
    if data.is_worthless() {
        ErrorCode::HashMismatch.exit()
    } else if data.is_partial() {
        ErrorCode::Partial.exit()
    } else {
        0
    }
}

fn named(failure: Failure, file: &Path) -> Failure {
    if failure.slug() == ErrorCode::ImportInvalid {
        failure.with("file", file.display())
    } else {
        failure
    }
}
