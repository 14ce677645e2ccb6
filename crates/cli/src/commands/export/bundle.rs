//! `export bundle`: writes catalogs to a single file for offline transfer. The CLI writes the file
//! itself, so the node needs no access to it.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{Answer, ExportData, ExportRequest, Unit, terminal};
use kreisnetz_home::{AtomicFile, PLAIN_MODE};
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::ChunkReader;

use crate::bundle_file;
use crate::connect::open;
use crate::progress::Progress;
use crate::render::layout::{Fact, facts, marked, next, said};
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
        return Err(Failure::new(ErrorCode::Exists)
            .with("path", file.display())
            .hint("yes"));
    }
    let export: Export = open(session).await?.export(&request).await?;
    let (plan, source, as_of) = (export.plan.clone(), export.source, export.as_of);
    let counter = Arc::new(AtomicU64::new(0));
    let target = if dry_run {
        None
    } else {
        Some(AtomicFile::beside(&file, PLAIN_MODE)?)
    };
    let writing = {
        let (counter, pieces) = (Arc::clone(&counter), ChunkReader::new(export.chunks));
        tokio::task::spawn_blocking(move || {
            bundle_file::receive(pieces, target, |catalogs| {
                counter.store(catalogs, Ordering::Relaxed)
            })
        })
    };
    let writing = async { writing.await.map_err(Failure::internal)? };
    let progress = Progress::begin(
        "export",
        Unit::Publishers,
        Some(plan.catalogs).filter(|count| *count > 0),
    );
    let received = progress
        .follow(writing, &counter, None, &mut session.output)
        .await?;
    let data = ExportData {
        dry_run,
        file: file.display().to_string(),
        bytes: received.bytes,
        catalogs: received.catalogs,
        entries: received.entries,
        sha256: received.sha256,
        skipped: plan.skipped,
    };
    if let Some(unfinished) = received.unfinished {
        unfinished.finish(&file)?;
    }
    let answer = Answer::new(data, as_of, source);
    session.print(&answer, text)?;
    Ok(0)
}

/// Renders the exported bundle's contents and SHA-256.
#[must_use]
pub(in crate::commands) fn text(answer: &Answer<ExportData>, screen: &Screen) -> String {
    let data = &answer.data;
    let mut told = args!["catalogs" => data.catalogs, "entries" => data.entries, "size" => size(screen.language, data.bytes)];
    told.set("file", &data.file);
    let mut text = if data.dry_run {
        said(screen, "export-would", &told) + &said(screen, "nothing-written", &Args::default())
    } else {
        marked(screen, Mark::Good, "export-done", &told)
    };
    text.push_str(&facts(
        screen,
        &[Fact::new(screen, "export-sha256", &data.sha256)],
    ));
    if !data.skipped.is_empty() {
        let names: Vec<_> = data
            .skipped
            .iter()
            .map(|skipped| terminal::line(&skipped.publisher))
            .collect();
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "export-skipped",
            &args!["names" => names.join(", ")],
        ));
    }
    if data.dry_run {
        text
    } else {
        text + &next(screen, "export-next", &args!["file" => &data.file])
    }
}
