//! `export bundle`: writes catalogs to a single file for offline transfer. The CLI writes the file
//! itself, so the node needs no access to it.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{ApiResponse, ExportData, ExportRequest, terminal};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::{AtomicFile, PLAIN_MODE};
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::ChunkReader;

use crate::bundle_file::{self, VerifiedBundle};
use crate::connect::open;
use crate::progress::{Progress, Unit};
use crate::render::layout::{Fact, facts, marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Writes the bundle to a temporary file, verifies it, then renames it to `file`.
pub(super) async fn run(
    session: &mut Session<'_>,
    request: ExportRequest,
    file: PathBuf,
) -> Result<u8, Failure> {
    let dry_run = session.global.dry_run;
    if !dry_run && !session.global.yes && file.exists() {
        return Err(
            failure!("error-exists-path", path = file.display()).hint(msg!("hint-exists-yes"))
        );
    }

    let export: Export = open(session).await?.export(&request).await?;
    let plan = export.plan.clone();
    let source = export.source;
    let as_of = export.as_of;

    let target = if dry_run {
        None
    } else {
        Some(session.as_user(&file, || AtomicFile::create(&file, PLAIN_MODE))?)
    };
    let reader = ChunkReader::new(export.chunks);
    let received = receive(session, reader, target, plan.catalogs).await?;

    let data = ExportData {
        dry_run,
        file: file.display().to_string(),
        bytes: received.bytes,
        catalogs: received.catalogs,
        records: received.entries,
        sha256: received.sha256,
        skipped: plan.skipped,
    };
    if let Some(temp_file) = received.temp_file {
        session.as_user(&file, || temp_file.commit(&file))?;
    }
    let response = ApiResponse::new(data, as_of, source);
    session.print(&response, render)?;
    Ok(0)
}

/// Verifies a bundle of `total` catalogs while copying it to `target`, and shows the progress.
async fn receive(
    session: &mut Session<'_>,
    reader: ChunkReader,
    target: Option<AtomicFile>,
    total: u64,
) -> Result<VerifiedBundle, Failure> {
    let counter = Arc::new(AtomicU64::new(0));
    let on_progress = {
        let counter = Arc::clone(&counter);
        move |catalogs: u64| counter.store(catalogs, Ordering::Relaxed)
    };
    let task = spawn_blocking(move || bundle_file::receive(reader, target, on_progress));
    let writing = async { task.await.map_err(Failure::internal)? };

    let progress = Progress::start(
        msg!("progress-export"),
        Unit::Items,
        (total > 0).then_some(total),
    );
    progress.track(writing, &counter, &mut session.output).await
}

/// Renders the exported bundle's contents and SHA-256.
pub(in crate::commands) fn render(response: &ApiResponse<ExportData>, screen: &Screen) -> String {
    let data = &response.data;
    let size = Value::size(data.bytes);

    let mut out = if data.dry_run {
        message_line(
            screen,
            msg!(
                "export-would",
                catalogs = data.catalogs,
                size,
                file = data.file
            ),
        ) + &message_line(screen, msg!("nothing-written"))
    } else {
        let done = msg!(
            "export-done",
            catalogs = data.catalogs,
            size,
            file = data.file
        );
        marked_line(screen, Mark::Success, done)
    };
    out.push_str(&facts(
        screen,
        &[Fact::new(screen, msg!("export-sha256"), &data.sha256)],
    ));

    if !data.skipped.is_empty() {
        let names: Vec<_> = data
            .skipped
            .iter()
            .map(|skipped| terminal::line(&skipped.publisher))
            .collect();
        out.push_str(&marked_line(
            screen,
            Mark::Warning,
            msg!("export-skipped", names = names.join(", ")),
        ));
    }

    if data.dry_run {
        out
    } else {
        out + &next_hint(screen, msg!("export-next", file = data.file))
    }
}
