//! `import`: sends a bundle to the node, which verifies and stores it. The CLI reads or downloads
//! the file itself, so the node needs no access to it.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{
    ApiResponse, BundleIntegrity, ImportData, ImportRequest, RejectedCatalog, terminal,
};

use crate::bundle_file::{self, Download, is_url};
use crate::client::map_lost_response;
use crate::connect::{Node, node_or_embedded};
use crate::progress::{Progress, Unit};
use crate::render::layout::{hanging, marked_line, message_line, next_hint};
use crate::render::screen::{Layout, Mark, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "import", alias = "importieren")]
pub(super) struct ImportArgs {
    #[arg(value_name = "FILE")]
    file: PathBuf,
}

pub(super) async fn run(session: &mut Session<'_>, args: ImportArgs) -> Result<u8, Failure> {
    let fetched = match args.file.to_str().filter(|text| is_url(text)) {
        Some(url) => Some(Download::start(session.loaded, url).await?),
        None => None,
    };
    let path = fetched.as_ref().map_or(&*args.file, Download::path);
    let (file, bytes) = match fetched {
        Some(_) => bundle_file::open(path)?,
        None => session.as_user(path, || bundle_file::open(path))?,
    };

    let request = ImportRequest {
        check: session.global.dry_run,
    };
    let client = node_or_embedded(session).await?;
    let sent = Arc::new(AtomicU64::new(0));
    let progress = Progress::start(
        if request.check {
            msg!("progress-check")
        } else {
            msg!("progress-import")
        },
        Unit::Bytes,
        Some(bytes),
    );
    let importing = client.import(&request, file, Arc::clone(&sent));
    let response = progress.track(importing, &sent, &mut session.output).await;
    let response = map_lost_response(response, request.check, &SuggestedCommand::new(["status"]))?;

    session.print(&response, render)?;
    Ok(exit_code(&response.data))
}

/// Sends the bundle at `path` to the node, and shows the progress.
pub(super) async fn send(
    session: &mut Session<'_>,
    node: &Node,
    path: &Path,
) -> Result<ApiResponse<ImportData>, Failure> {
    let (file, bytes) = session.as_user(path, || bundle_file::open(path))?;
    let request = ImportRequest { check: false };
    let sent = Arc::new(AtomicU64::new(0));
    let importing = node.import(&request, file, Arc::clone(&sent));
    Progress::start(msg!("progress-import"), Unit::Bytes, Some(bytes))
        .track(importing, &sent, &mut session.output)
        .await
}

/// Returns a nonzero exit code if any data was rejected.
const fn exit_code(data: &ImportData) -> u8 {
    if data.is_failed() {
        ErrorCode::HashMismatch.exit()
    } else if data.is_partial() {
        ErrorCode::Partial.exit()
    } else {
        0
    }
}

/// Renders the number of imported catalogs, and the reason for each rejected one.
pub(super) fn render(response: &ApiResponse<ImportData>, screen: &Screen) -> String {
    let data = &response.data;
    let counts = data.catalogs;
    let mut out = match (data.check, counts.stored) {
        (_, 0) if counts.held > 0 => {
            message_line(screen, msg!("import-nothing", held = counts.held))
        }
        (true, _) => message_line(
            screen,
            msg!("import-would", stored = counts.stored, held = counts.held),
        ),
        (false, 0) => String::new(),
        (false, _) => marked_line(
            screen,
            Mark::Success,
            msg!("import-done", stored = counts.stored, held = counts.held),
        ),
    };

    if !data.refused.is_empty() {
        out.push_str(&marked_line(
            screen,
            Mark::Error,
            msg!("import-refused", count = counts.refused),
        ));
        for refused in &data.refused {
            out.push_str(&render_rejection(refused, screen));
        }
    }

    let warning = match data.end {
        BundleIntegrity::Whole => None,
        BundleIntegrity::CutOff => Some(msg!("import-cut_off")),
        BundleIntegrity::Altered => Some(msg!("import-altered")),
    };
    if let Some(warning) = warning {
        out.push_str(&marked_line(screen, Mark::Warning, warning));
    }

    if data.check && data.end == BundleIntegrity::Whole {
        out + &next_hint(screen, msg!("import-next"))
    } else {
        out
    }
}

fn render_rejection(refused: &RejectedCatalog, screen: &Screen) -> String {
    let unknown = || {
        refused
            .id
            .clone()
            .unwrap_or_else(|| screen.say(msg!("import-nobody")))
    };
    let publisher_name = refused
        .publisher
        .as_ref()
        .map_or_else(unknown, |publisher| terminal::line(&publisher.slug));
    let reason = screen.say(&refused.message);

    let indent = if screen.layout() == Layout::Accessible {
        0
    } else {
        2
    };
    let code = terminal::line(&refused.reason);
    let text = format!("{publisher_name}: {reason} [{code}]");
    hanging(screen, &" ".repeat(indent), indent, &text, None)
}
