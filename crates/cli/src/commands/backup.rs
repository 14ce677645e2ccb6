//! `backup`: creates, lists, verifies and restores backups of the home.

use std::fs::File;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use kreisnetz_admin::backup::{BackupRequest, file_name, is_of, list};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Answer, BackupData, BackupListData, ExportRequest, PublisherRequest, Source, StatusRequest,
};
use kreisnetz_home::{AtomicFile, FOLDER_MODE, Home, SECRET_MODE, create_folder};
use kreisnetz_node::service::Reading;
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};

use crate::args::{BackupAction, BackupArgs};
use crate::backend::Backend;
use crate::connect::open_after_start;
use crate::render;
use crate::session::Session;

/// Alias for the local publisher.
const OWN: &str = "self";

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: BackupArgs,
) -> Result<u8, Failure> {
    session.start("backup")?;
    match given.action {
        None => listed(session, None),
        Some(BackupAction::List { dir }) => listed(session, dir),
        Some(BackupAction::Create { dir }) => create(session, dir).await,
        Some(BackupAction::Verify { file }) => {
            let file = file.map_or_else(|| last_written(session), Ok)?;
            let data = session
                .backend
                .backup(session.loaded, BackupRequest::Verify { file })?;
            answered(session, data, render::backup::verified)
        }
        Some(BackupAction::Restore {
            file,
            replace,
            unsigned,
        }) => {
            let dry_run = session.global.dry_run;
            let request = BackupRequest::Restore {
                file,
                replace,
                unsigned,
                dry_run,
                now: session.output.now,
            };
            let data = session.backend.backup(session.loaded, request)?;
            answered(session, data, render::backup::restored)
        }
    }
}

async fn create<B: Backend>(
    session: &mut Session<'_, B>,
    dir: Option<PathBuf>,
) -> Result<u8, Failure> {
    let is_configured = dir.is_none();
    let folder = folder(session, dir)?;
    let access = open_after_start(session).await?;
    let own = access
        .ask(PublisherRequest {
            county: OWN.to_owned(),
        })
        .await?
        .data
        .publisher;
    let target = folder.join(file_name(own.stable_slug(), session.output.now));
    if target.exists() {
        return Err(Failure::new(ErrorCode::Exists).with("path", target.display()));
    }
    if session.global.dry_run {
        let data = BackupData {
            dry_run: true,
            file: target.display().to_string(),
            publisher: own.id.clone(),
            slug: own.stable_slug().to_owned(),
            ..BackupData::default()
        };
        return answered(session, data, render::backup::created);
    }
    let export: Export = access
        .export(ExportRequest {
            publisher: vec![own.id.clone()],
            before_erasure: None,
        })
        .await
        .map_err(|failure| match failure.slug() {
            ErrorCode::NotFound => failure.detail("unpublished").hint("unpublished"),
            _ => failure,
        })?;
    // Only create folders inside the home. Elsewhere, a missing folder may be an unmounted disk.
    if is_configured && folder.starts_with(session.home()) {
        create_folder(&folder, FOLDER_MODE)?;
    }
    let mut spool = AtomicFile::beside(&target.with_extension("catalog"), SECRET_MODE)?;
    let catalog = spool
        .file()
        .map(|file| file.try_clone())
        .transpose()
        .map_err(Failure::internal)?;
    let catalog = catalog.ok_or_else(|| Failure::internal("a new file without a file"))?;
    let (pieces, copy) = (
        ChunkReader::new(export.chunks),
        catalog.try_clone().map_err(Failure::internal)?,
    );
    tokio::task::spawn_blocking(move || receive(pieces, copy))
        .await
        .map_err(Failure::internal)??;
    let request = BackupRequest::Create {
        slug: own.stable_slug().to_owned(),
        catalog,
        target,
        now: session.output.now,
    };
    let mut data = session.backend.backup(session.loaded, request)?;
    drop(spool);
    // Query the status last, to catch an alarm raised during the export.
    let status = access.ask(StatusRequest::default()).await?.data;
    if status.keys.foreign_heads.count > 0 {
        let answer = Answer::new(data, session.output.now, Source::Node);
        let answer = answer.warn("backup_during_alarm", None);
        return print(session, &answer, render::backup::created);
    }
    data.removed = thin_out(session, &folder, &data)?;
    answered(session, data, render::backup::created)
}

fn receive(mut pieces: ChunkReader, mut file: File) -> Result<(), Failure> {
    io::copy(&mut pieces, &mut file)
        .map_err(|error| chunks::failure_of(error, "writing the backup"))?;
    file.flush().map_err(Failure::internal)
}

/// Deletes this county's oldest backups beyond `backup.keep`. Does nothing unless `folder` is the
/// configured backup folder.
fn thin_out<B>(
    session: &Session<'_, B>,
    folder: &Path,
    made: &BackupData,
) -> Result<Vec<String>, Failure> {
    let settings = &session.config().backup;
    if settings.dir.as_os_str().is_empty() || session.home().join(&settings.dir) != folder {
        return Ok(Vec::new());
    }
    let is_own = |path: &Path| {
        path.file_name()
            .and_then(|name| name.to_str())
            .is_some_and(|name| is_of(name, &made.slug))
    };
    // Always keep the new backup, even if older backups have later timestamps because the clock was
    // wrong.
    let others = list(folder)?
        .into_iter()
        .filter(|note| note.file != made.file && is_own(Path::new(&note.file)));
    let mut removed = Vec::new();
    for note in others.skip(usize::try_from(settings.keep.saturating_sub(1)).unwrap_or(usize::MAX))
    {
        std::fs::remove_file(&note.file)
            .map_err(|error| kreisnetz_home::io_failure(Path::new(&note.file), &error))?;
        removed.push(note.file);
    }
    Ok(removed)
}

fn listed<B: Backend>(session: &mut Session<'_, B>, dir: Option<PathBuf>) -> Result<u8, Failure> {
    let items = list(&folder(session, dir)?)?;
    let answer = Answer::new(BackupListData { items }, session.output.now, Source::Node);
    let screen = session.screen;
    session.output.answer(&answer, &session.global.fields, || {
        render::backup::list(&answer, screen)
    })?;
    Ok(0)
}

/// Returns the most recently modified backup in the configured folder.
fn last_written<B>(session: &Session<'_, B>) -> Result<PathBuf, Failure> {
    let folder =
        folder(session, None).map_err(|failure| failure.with("flag", "FILE").hint("flag"))?;
    list(&folder)?
        .into_iter()
        .map(|note| PathBuf::from(note.file))
        .max_by_key(|file| {
            (
                file.metadata().and_then(|file| file.modified()).ok(),
                file.clone(),
            )
        })
        .ok_or_else(|| {
            Failure::new(ErrorCode::NotFound)
                .detail("no_backup")
                .hint("no_backup")
                .with("folder", folder.display())
        })
}

/// Returns `named`, falling back to the configured backup folder.
fn folder<B>(session: &Session<'_, B>, named: Option<PathBuf>) -> Result<PathBuf, Failure> {
    let set = named.or_else(|| session.config().backup.folder(&Home::new(session.home())));
    set.ok_or_else(|| {
        Failure::new(ErrorCode::MissingInput)
            .with("flag", "DIR")
            .hint("backup_dir")
    })
}

fn answered<B: Backend>(
    session: &mut Session<'_, B>,
    data: BackupData,
    text: fn(&Answer<BackupData>, &render::screen::Screen) -> String,
) -> Result<u8, Failure> {
    let answer = Answer::new(data, session.output.now, Source::Node);
    print(session, &answer, text)
}

fn print<B: Backend>(
    session: &mut Session<'_, B>,
    answer: &Answer<BackupData>,
    text: fn(&Answer<BackupData>, &render::screen::Screen) -> String,
) -> Result<u8, Failure> {
    let screen = session.screen;
    session
        .output
        .answer(answer, &session.global.fields, || text(answer, screen))?;
    Ok(0)
}
