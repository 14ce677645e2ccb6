//! `backup`: creates, lists, verifies and restores backups of the home.

use std::fs::File;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use kreisnetz_admin::backup::{self, BackupRequest, file_name, is_of};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, day_of, size};
use kreisnetz_api::{
    Answer, BackupData, BackupListData, ExportRequest, PublisherRequest, Source, StatusRequest,
    terminal,
};
use kreisnetz_home::{AtomicFile, FOLDER_MODE, Home, SECRET_MODE, create_folder};
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};

use crate::connect::open_after_start;
use crate::render::layout::{Fact, facts, marked, next, said};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Alias for the local publisher.
const OWN: &str = "self";

#[derive(clap::Parser, Debug)]
#[command(name = "backup", alias = "sicherung")]
pub(super) struct BackupArgs {
    #[command(subcommand)]
    action: Option<BackupAction>,
}

#[derive(Debug, clap::Subcommand)]
enum BackupAction {
    #[command(alias = "liste")]
    List {
        #[arg(value_name = "DIR")]
        dir: Option<PathBuf>,
    },
    #[command(alias = "anlegen")]
    Create {
        #[arg(value_name = "DIR")]
        dir: Option<PathBuf>,
    },
    #[command(alias = "pruefen")]
    Verify {
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
    },
    #[command(alias = "zurueckspielen")]
    Restore {
        #[arg(value_name = "FILE")]
        file: PathBuf,
        #[arg(long)]
        replace: bool,
        #[arg(long)]
        unsigned: bool,
    },
}

pub(super) async fn run(session: &mut Session<'_>, args: BackupArgs) -> Result<u8, Failure> {
    session.start("backup")?;
    match args.action {
        None => print_list(session, None),
        Some(BackupAction::List { dir }) => print_list(session, dir),
        Some(BackupAction::Create { dir }) => create(session, dir).await,
        Some(BackupAction::Verify { file }) => {
            let file = file.map_or_else(|| last_written(session), Ok)?;
            let data = backup::perform(session.loaded, BackupRequest::Verify { file })?;
            print(session, data, verified)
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
            let data = backup::perform(session.loaded, request)?;
            print(session, data, restored)
        }
    }
}

async fn create(session: &mut Session<'_>, dir: Option<PathBuf>) -> Result<u8, Failure> {
    let is_configured = dir.is_none();
    let folder = folder(session, dir)?;
    let access = open_after_start(session).await?;
    let own = access
        .call(&PublisherRequest {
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
        return print(session, data, created);
    }
    let export: Export = access
        .export(&ExportRequest {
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
    let mut data = backup::perform(session.loaded, request)?;
    drop(spool);
    // Query the status last, to catch an alarm raised during the export.
    let status = access.call(&StatusRequest::default()).await?.data;
    if status.keys.foreign_heads.count > 0 {
        let answer = Answer::new(data, session.output.now, Source::Node);
        let answer = answer.warn("backup_during_alarm", None);
        return session.print(&answer, created).map(|()| 0);
    }
    data.removed = prune(session, &folder, &data)?;
    print(session, data, created)
}

fn receive(mut pieces: ChunkReader, mut file: File) -> Result<(), Failure> {
    io::copy(&mut pieces, &mut file)
        .map_err(|error| chunks::failure_of(error, "writing the backup"))?;
    file.flush().map_err(Failure::internal)
}

/// Deletes this county's oldest backups beyond `backup.keep`. Does nothing unless `folder` is the
/// configured backup folder.
fn prune(
    session: &Session<'_>,
    folder: &Path,
    created: &BackupData,
) -> Result<Vec<String>, Failure> {
    let settings = &session.config().backup;
    if settings.dir.as_os_str().is_empty() || session.home().join(&settings.dir) != folder {
        return Ok(Vec::new());
    }
    let is_own = |path: &Path| {
        path.file_name()
            .and_then(|name| name.to_str())
            .is_some_and(|name| is_of(name, &created.slug))
    };
    // Always keep the new backup, even if older backups have later timestamps because the clock was
    // wrong.
    let others = backup::list(folder)?
        .into_iter()
        .filter(|note| note.file != created.file && is_own(Path::new(&note.file)));
    let mut removed = Vec::new();
    for note in others.skip(usize::try_from(settings.keep.saturating_sub(1)).unwrap_or(usize::MAX))
    {
        std::fs::remove_file(&note.file)
            .map_err(|error| kreisnetz_home::io_failure(Path::new(&note.file), &error))?;
        removed.push(note.file);
    }
    Ok(removed)
}

fn print_list(session: &mut Session<'_>, dir: Option<PathBuf>) -> Result<u8, Failure> {
    let items = backup::list(&folder(session, dir)?)?;
    let answer = Answer::new(BackupListData { items }, session.output.now, Source::Node);
    session.print(&answer, list)?;
    Ok(0)
}

/// Returns the most recently modified backup in the configured folder.
fn last_written(session: &Session<'_>) -> Result<PathBuf, Failure> {
    let folder =
        folder(session, None).map_err(|failure| failure.with("flag", "FILE").hint("flag"))?;
    backup::list(&folder)?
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
fn folder(session: &Session<'_>, named: Option<PathBuf>) -> Result<PathBuf, Failure> {
    let set = named.or_else(|| session.config().backup.folder(&Home::new(session.home())));
    set.ok_or_else(|| {
        Failure::new(ErrorCode::MissingInput)
            .with("flag", "DIR")
            .hint("backup_dir")
    })
}

fn print(
    session: &mut Session<'_>,
    data: BackupData,
    text: fn(&Answer<BackupData>, &Screen) -> String,
) -> Result<u8, Failure> {
    let answer = Answer::new(data, session.output.now, Source::Node);
    session.print(&answer, text).map(|()| 0)
}

/// Renders a new backup, what it excludes, and any old backups that were deleted.
fn created(answer: &Answer<BackupData>, screen: &Screen) -> String {
    let data = &answer.data;
    if data.dry_run {
        return said(screen, "backup-would", &args!["file" => &data.file])
            + &said(screen, "nothing-written", &Args::default());
    }
    let mut text = marked(
        screen,
        Mark::Good,
        "backup-done",
        &message_args(data, screen),
    );
    text.push_str(&said(screen, "backup-without", &Args::default()));
    if !data.signed {
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "backup-unsigned",
            &Args::default(),
        ));
    }
    if !data.outside.is_empty() {
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "backup-outside",
            &args!["paths" => data.outside.join(", ")],
        ));
    }
    for file in &data.removed {
        text.push_str(&said(
            screen,
            "backup-removed",
            &args!["file" => terminal::line(file)],
        ));
    }
    text + &next(screen, "backup-next", &args!["file" => &data.file])
}

/// Renders a verified backup's contents and its owner's check digits.
fn verified(answer: &Answer<BackupData>, screen: &Screen) -> String {
    let digits = Fact::new(screen, "backup-digits", &answer.data.check_digits);
    marked(
        screen,
        Mark::Good,
        "backup-holds",
        &message_args(&answer.data, screen),
    ) + &marked(screen, Mark::Good, "backup-rehearsed", &Args::default())
        + &facts(screen, &[digits])
}

/// Renders a restored backup, the location of the replaced data, and the steps required before the
/// node can sign.
fn restored(answer: &Answer<BackupData>, screen: &Screen) -> String {
    let mut args = message_args(&answer.data, screen);
    args.set("home", answer.data.home.as_deref().unwrap_or_default());
    let text = came_back(&answer.data, screen, &args);
    if answer.data.signed {
        text
    } else {
        text + &marked(
            screen,
            Mark::Warning,
            "backup-unsigned-restored",
            &Args::default(),
        )
    }
}

fn came_back(data: &BackupData, screen: &Screen, args: &Args) -> String {
    if data.dry_run {
        return said(screen, "backup-would-restore", args)
            + &said(screen, "nothing-written", &Args::default());
    }
    let mut text = marked(screen, Mark::Good, "backup-restored", args);
    let mut more = Vec::new();
    if !data.check_digits.is_empty() {
        more.push(Fact::new(screen, "backup-digits", &data.check_digits));
    }
    if let Some(replaced) = &data.replaced {
        more.push(Fact::new(screen, "backup-replaced", replaced));
    }
    text.push_str(&facts(screen, &more));
    text + &next(screen, "backup-restored-next", &Args::default())
}

/// Renders one line per backup, newest first.
fn list(answer: &Answer<BackupListData>, screen: &Screen) -> String {
    if answer.data.items.is_empty() {
        return said(screen, "backup-none", &Args::default());
    }
    let lines = answer.data.items.iter().map(|note| {
        let bytes = if screen.is_terminal {
            size(screen.language, note.bytes)
        } else {
            note.bytes.to_string()
        };
        format!("{}\t{bytes}\n", terminal::line(&note.file))
    });
    lines.collect()
}

fn message_args(data: &BackupData, screen: &Screen) -> Args {
    let day = data
        .created
        .map(|created| day_of(screen.language, created))
        .unwrap_or_default();
    args![
        "file" => &data.file,
        "size" => size(screen.language, data.bytes),
        "county" => &data.slug,
        "day" => day,
        "seq" => data.seq.to_string(),
        "entries" => data.entries,
        "members" => data.members,
    ]
}
