//! `import`: sends a bundle to the node, which verifies and stores it. The CLI reads or downloads
//! the file itself, so the node needs no access to it.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{Answer, ImportData, ImportEnd, ImportRefused, ImportRequest, Unit, terminal};
use kreisnetz_bundle::format::BUNDLE_BYTES_MAX;
use kreisnetz_home::Scratch;
use kreisnetz_home::config::Loaded;
use kreisnetz_node::download;
use tempfile::NamedTempFile;

use crate::bundle_file;
use crate::client::outcome;
use crate::connect::node;
use crate::progress::Progress;
use crate::render::layout::{hanging, marked, next, said};
use crate::render::screen::{Layout, Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "import", alias = "importieren")]
pub(super) struct ImportArgs {
    #[arg(value_name = "FILE")]
    file: PathBuf,
    #[arg(long)]
    check: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: ImportArgs) -> Result<u8, Failure> {
    session.start("import")?;
    let fetched = fetch(session.loaded, &args.file).await?;
    let _scratch = fetched.as_ref().map(|file| Scratch::mark(file.path()));
    let path = fetched.as_ref().map_or(&*args.file, NamedTempFile::path);
    let (file, bytes) = bundle_file::open(path)?;
    let request = ImportRequest {
        check: args.check || session.global.dry_run,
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
        answer.map_err(|failure| named(failure, &args.file))
    };
    let answer = progress
        .follow(importing, &sent, session.timeout(), &mut session.output)
        .await;
    let answer = outcome(answer, request.check, "kreisnetz status")?;
    session.print(&answer, text)?;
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

/// Renders the number of imported catalogs, and the reason for each rejected one.
pub(super) fn text(answer: &Answer<ImportData>, screen: &Screen) -> String {
    let data = &answer.data;
    let counts = data.catalogs;
    let told = args!["stored" => counts.stored, "held" => counts.held, "entries" => data.entries];
    let mut text = match (data.check, counts.stored) {
        (_, 0) if counts.held > 0 => said(screen, "import-nothing", &told),
        (true, _) => said(screen, "import-would", &told),
        (false, 0) => String::new(),
        (false, _) => marked(screen, Mark::Good, "import-done", &told),
    };
    if !data.refused.is_empty() {
        text.push_str(&marked(
            screen,
            Mark::Error,
            "import-refused",
            &args!["count" => counts.refused],
        ));
        text.extend(data.refused.iter().map(|refused| refusal(refused, screen)));
    }
    let end = match data.end {
        ImportEnd::Whole => "",
        ImportEnd::CutOff => "import-cut_off",
        ImportEnd::Altered => "import-altered",
    };
    if !end.is_empty() {
        text.push_str(&marked(screen, Mark::Warning, end, &Args::default()));
    }
    if data.check && data.end == ImportEnd::Whole {
        text + &next(screen, "import-next", &Args::default())
    } else {
        text
    }
}

fn refusal(refused: &ImportRefused, screen: &Screen) -> String {
    let unknown = || {
        refused
            .id
            .clone()
            .unwrap_or_else(|| screen.language.say("import-nobody"))
    };
    let whose = refused
        .publisher
        .as_ref()
        .map_or_else(unknown, |publisher| terminal::line(&publisher.slug));
    let why = screen
        .language
        .try_text(&format!("refused-{}", refused.reason), &Args::default());
    let why = why.unwrap_or_else(|| terminal::line(&refused.message));
    let indent = if screen.form() == Layout::Accessible {
        0
    } else {
        2
    };
    hanging(
        screen,
        &" ".repeat(indent),
        indent,
        &format!("{whose}: {why} [{}]", terminal::line(&refused.reason)),
        None,
    )
}
