//! `backup`: creates, lists, verifies and restores backups of the home.

use std::fs::File;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, Value, msg, size, utc_day};
use kreisnetz_api::{
    AnswerSource, ApiResponse, BackupContents, BackupCreateData, BackupFilesData, BackupItem,
    BackupListData, BackupRestoreData, Document, ExportRequest, PublisherRequest, StatusRequest,
    terminal,
};
use kreisnetz_entries::Slug;
use kreisnetz_home::backup_files::remove_leftovers;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::load_lenient;
use kreisnetz_home::unfinished::RestoreMark;
use kreisnetz_home::{AtomicFile, FOLDER_MODE, Home, SECRET_MODE, create_folder};
use kreisnetz_lifecycle::backup::{self, Restore, belongs_to, file_name};
use kreisnetz_replica::bundle::Export;
use kreisnetz_replica::bundle::chunks::{self, ChunkReader};
use kreisnetz_wording::text::format_list;
use serde::Serialize;

use crate::client::unsafe_file;
use crate::connect::{Backend, open};
use crate::invocation::{Invocation, block_on};
use crate::render::layout::{Fact, facts, marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::session::Session;

/// Maximum number of missing files that the text names. JSON has them all.
const NAMES_MAX: usize = 20;
/// Alias for the local publisher.
const SELF_ALIAS: &str = "self";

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
        #[arg(long, conflicts_with = "replace")]
        files_only: bool,
        #[arg(long, conflicts_with = "files_only")]
        accept_settings: bool,
    },
}

/// A faulty setting must not also stop the backups.
pub(super) fn main(mut invocation: Invocation<'_, '_>, args: BackupArgs) -> Result<u8, Failure> {
    invocation.drop_root_for_user()?;
    let loaded = match args.action {
        // Whoever returns to an earlier release needs these in the home of the later one.
        None
        | Some(
            BackupAction::List { .. }
            | BackupAction::Verify { .. }
            | BackupAction::Restore { replace: true, .. },
        ) => invocation.load_in_any_format(load_lenient)?,
        Some(BackupAction::Restore {
            files_only: false, ..
        }) if RestoreMark::path(&invocation.home()).exists() => {
            invocation.load_in_any_format(load_lenient)?
        }
        _ => invocation.load_with(load_lenient)?,
    };
    invocation.with_settings(&loaded, |session| block_on(run(session, args)))
}

async fn run(session: &mut Session<'_>, args: BackupArgs) -> Result<u8, Failure> {
    session.note_ignored_settings();
    match args.action {
        None => print_list(session, None),
        Some(BackupAction::List { dir }) => print_list(session, dir),
        Some(BackupAction::Create { dir }) => create(session, dir).await,
        Some(BackupAction::Verify { file }) => {
            let file = file.map_or_else(|| latest_backup(session), Ok)?;
            let data = backup::access(session.loaded, &file, || backup::verify(&file))?;
            let code = exit_code(&data.contents);
            print(session, data, |data, screen| {
                render_verified(&data.file, &data.contents, screen)
            })?;
            Ok(code)
        }
        Some(BackupAction::Restore {
            file,
            files_only: true,
            ..
        }) => {
            let data =
                backup::restore_files(&Home::new(session.home()), &file, session.global.dry_run)?;
            let code = exit_code(&data.contents);
            print(session, data, render_files_restored)?;
            Ok(code)
        }
        Some(BackupAction::Restore {
            file,
            replace,
            accept_settings,
            ..
        }) => restore(session, &file, replace, accept_settings),
    }
}

fn restore(
    session: &mut Session<'_>,
    file: &Path,
    replace: bool,
    accepts_settings: bool,
) -> Result<u8, Failure> {
    let restore = Restore::plan(Home::new(session.home()), file, replace)?;
    let code = exit_code(&restore.preview.contents);
    if session.global.dry_run {
        print(session, restore.preview, |data, screen| {
            render_preview(data, screen) + &message_line(screen, msg!("nothing-written"))
        })?;
    } else if session.global.yes {
        let sensitive = restore.sensitive_settings();
        if !accepts_settings && !sensitive.is_empty() {
            return Err(failure!(
                "error-missing_input-backup_settings",
                names = sensitive.join(", ")
            )
            .hint(msg!("hint-missing_input-backup_settings")));
        }
        let data = restore.apply(session.output.now)?;
        print(session, data, |data, screen| {
            render_unsigned(data, screen) + &render_restored(data, screen)
        })?;
    } else {
        let preview = render_preview(&restore.preview, session.screen);
        session.confirm_plan(&preview, msg!("backup-go-on"))?;
        let data = restore.apply(session.output.now)?;
        print(session, data, render_restored)?;
    }
    Ok(code)
}

async fn create(session: &mut Session<'_>, dir: Option<PathBuf>) -> Result<u8, Failure> {
    if kreisnetz_home::Home::new(session.home()).is_reader() {
        return Err(kreisnetz_home::reader::needs_identity());
    }

    let is_configured_folder = dir.is_none();
    let folder = folder(session, dir)?;
    let backend = open(session).await?;
    let request = PublisherRequest {
        county: SELF_ALIAS.to_owned(),
    };
    let own = backend.call(&request).await?.data.publisher;
    // The node's answer becomes part of a path, which may be written with the caller's rights.
    let slug = own.stable_slug();
    if slug.parse::<Slug>().is_err() {
        return Err(unsafe_file(slug));
    }
    let target = folder.join(file_name(slug, session.output.now));
    if backup::access(session.loaded, &target, || target.exists()) {
        return Err(failure!("error-exists-path", path = target.display()));
    }

    if session.global.dry_run {
        let data = BackupCreateData {
            dry_run: true,
            file: target.display().to_string(),
            contents: None,
            outside: Vec::new(),
            removed: Vec::new(),
        };
        print(session, data, render_created)?;
        return Ok(0);
    }

    let export = export_catalog(&backend, &own.id).await?;

    // Only create folders inside the home. Elsewhere, a missing folder may be an unmounted disk.
    if is_configured_folder && folder.starts_with(session.home()) {
        create_folder(&folder, FOLDER_MODE)?;
    }
    let catalog = backup::access(session.loaded, &target, || {
        remove_leftovers(&folder, slug);
        create_spool(&target)
    })?;
    fill_spool(&catalog, ChunkReader::new(export.chunks)).await?;

    let now = session.output.now;
    let files = backend.call(&StatusRequest::default()).await?.data.files;
    let id = own.id.parse().map_err(Failure::internal)?;
    let mut data = backup::create(session.loaded, id, slug, catalog, &files, &target, now)?;

    // Query the status last, in case an alarm was raised during the export.
    let status = backend.call(&StatusRequest::default()).await?.data;
    let reason_to_keep_all = if status.keys.foreign_heads.count > 0 {
        Some(msg!("warning-backup_during_alarm"))
    } else if status.keys.moved {
        Some(msg!("warning-backup_after_move"))
    } else if session.loaded.require_valid().is_err() {
        // The faulty setting may be a misspelled `backup.keep`.
        Some(msg!("warning-backup_invalid_settings"))
    } else {
        None
    };

    let is_complete = data
        .contents
        .as_ref()
        .is_some_and(BackupContents::is_complete);
    if reason_to_keep_all.is_none() {
        data.removed = prune(session, &folder, slug, &data.file, is_complete)?;
    }

    let mut response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    if let Some(reason) = reason_to_keep_all {
        response = response.warn(reason);
    }
    session.print(&response, |response, screen| {
        render_created(&response.data, screen)
    })?;
    Ok(response.data.contents.as_ref().map_or(0, exit_code))
}

async fn export_catalog(backend: &Backend, publisher: &str) -> Result<Export, Failure> {
    let request = ExportRequest {
        publisher: vec![publisher.to_owned()],
        for_backup: true,
    };
    let export = backend.export(&request).await;
    export.map_err(|failure| match failure.code() {
        ErrorCode::NotFound => {
            failure!("error-not_found-unpublished").hint(msg!("hint-not_found-unpublished"))
        }
        _ => failure,
    })
}

/// Creates a file without a name on the disk of `target`.
fn create_spool(target: &Path) -> Result<File, Failure> {
    let mut spool = AtomicFile::create(&target.with_extension("catalog"), SECRET_MODE)?;
    spool.file().try_clone().map_err(Failure::internal)
}

async fn fill_spool(spool: &File, reader: ChunkReader) -> Result<(), Failure> {
    let writer = spool.try_clone().map_err(Failure::internal)?;
    spawn_blocking(move || copy_to_file(reader, writer))
        .await
        .map_err(Failure::internal)?
}

fn copy_to_file(mut reader: ChunkReader, mut file: File) -> Result<(), Failure> {
    io::copy(&mut reader, &mut file)
        .map_err(|error| chunks::into_failure(error, "writing the backup"))?;
    file.flush().map_err(Failure::internal)
}

/// Deletes all but the newest `backup.keep` backups of this county, and the last complete one. Does
/// nothing unless `folder` is the configured backup folder.
fn prune(
    session: &Session<'_>,
    folder: &Path,
    slug: &str,
    new_file: &str,
    is_new_complete: bool,
) -> Result<Vec<String>, Failure> {
    let settings = &session.config().backup;
    if settings.dir.as_os_str().is_empty() || session.home().join(&settings.dir) != folder {
        return Ok(Vec::new());
    }

    let is_own = |path: &Path| {
        path.file_name()
            .and_then(|name| name.to_str())
            .is_some_and(|name| belongs_to(name, slug))
    };
    // Always keep the new backup. Older backups can have later timestamps if the clock was wrong.
    let others = backup::list(folder)?
        .into_iter()
        .filter(|backup_file| backup_file.file != new_file && is_own(Path::new(&backup_file.file)));

    let others_kept = usize::try_from(settings.keep.saturating_sub(1)).unwrap_or(usize::MAX);
    let others: Vec<_> = others.collect();
    let is_complete = |other: &&BackupItem| {
        backup::verify(Path::new(&other.file)).is_ok_and(|data| data.contents.is_complete())
    };
    let last_complete = if is_new_complete {
        None
    } else {
        others.iter().find(is_complete)
    };

    let mut removed = Vec::new();
    for backup_file in others
        .iter()
        .skip(others_kept)
        .filter(|other| Some(*other) != last_complete)
    {
        std::fs::remove_file(&backup_file.file)
            .map_err(|error| kreisnetz_home::io_failure(Path::new(&backup_file.file), &error))?;
        removed.push(backup_file.file.clone());
    }
    Ok(removed)
}

fn print_list(session: &mut Session<'_>, dir: Option<PathBuf>) -> Result<u8, Failure> {
    let folder = folder(session, dir)?;
    let items = backup::access(session.loaded, &folder, || backup::list(&folder))?;
    let response = ApiResponse::new(
        BackupListData { items },
        session.output.now,
        AnswerSource::Node,
    );
    session.print(&response, render_list)?;
    Ok(0)
}

/// Returns the most recently modified backup in the configured folder.
pub(super) fn latest_backup(session: &Session<'_>) -> Result<PathBuf, Failure> {
    let folder = folder(session, None).map_err(|failure| match failure.code() {
        ErrorCode::MissingInput => crate::prompts::missing("FILE"),
        _ => failure,
    })?;
    backup::list(&folder)?
        .into_iter()
        .map(|backup_file| PathBuf::from(backup_file.file))
        .max_by_key(|file| {
            let modified = file.metadata().and_then(|metadata| metadata.modified());
            (modified.ok(), file.clone())
        })
        .ok_or_else(|| {
            failure!("error-not_found-no_backup", folder = folder.display())
                .hint(msg!("hint-not_found-no_backup"))
        })
}

/// Returns the folder `explicit` if given, or else the configured backup folder.
fn folder(session: &Session<'_>, explicit: Option<PathBuf>) -> Result<PathBuf, Failure> {
    let folder = explicit.or_else(|| session.config().backup.folder(&Home::new(session.home())));
    if folder.is_none() {
        // The faulty setting or file may be the one that names the folder.
        session.loaded.require_valid()?;
    }
    folder.ok_or_else(|| {
        failure!("error-missing_input-flag", flag = "DIR")
            .hint(msg!("hint-missing_input-backup_dir"))
    })
}

fn print<T: Document + Serialize>(
    session: &mut Session<'_>,
    data: T,
    render: impl Fn(&T, &Screen) -> String,
) -> Result<(), Failure> {
    let response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    session.print(&response, |response, screen| render(&response.data, screen))
}

const fn exit_code(contents: &BackupContents) -> u8 {
    if contents.is_complete() {
        0
    } else {
        ErrorCode::FilesIncomplete.exit()
    }
}

/// Renders `message`, and the files that the backup lacks. Only a complete one gets a ✓.
fn outcome(contents: &BackupContents, message: Message, screen: &Screen) -> String {
    let mark = if contents.is_complete() {
        Mark::Success
    } else {
        Mark::Warning
    };
    let mut text = marked_line(screen, mark, message);
    let listed = |names: &[String]| format_list(screen.language, names.iter().cloned(), NAMES_MAX);
    if !contents.lacking_files.is_empty() {
        let names = listed(&contents.lacking_files);
        text += &marked_line(screen, Mark::Warning, msg!("backup-lacking-files", names));
    }
    if !contents.left_out.is_empty() {
        let names = listed(&contents.left_out);
        text += &marked_line(screen, Mark::Warning, msg!("backup-left-out", names));
    }
    text
}

fn render_files_restored(data: &BackupFilesData, screen: &Screen) -> String {
    if data.dry_run {
        return render_verified(&data.file, &data.contents, screen)
            + &message_line(screen, msg!("nothing-written"));
    }
    let day = utc_day(screen.language, data.contents.created);
    outcome(&data.contents, msg!("backup-files-restored", day), screen)
}

fn render_created(data: &BackupCreateData, screen: &Screen) -> String {
    let Some(contents) = &data.contents else {
        return message_line(screen, msg!("backup-would", file = data.file))
            + &message_line(screen, msg!("nothing-written"));
    };

    let done = msg!(
        "backup-done",
        file = data.file,
        size = Value::size(contents.bytes),
        seq = %contents.seq,
        records = contents.records,
        members = contents.members
    );
    let mut text = outcome(contents, done, screen);
    text.push_str(&message_line(screen, msg!("backup-without")));
    if !data.outside.is_empty() {
        text.push_str(&marked_line(
            screen,
            Mark::Warning,
            msg!("backup-outside", paths = data.outside.join(", ")),
        ));
    }
    for file in &data.removed {
        text.push_str(&message_line(
            screen,
            msg!("backup-removed", file = terminal::line(file)),
        ));
    }

    text + &next_hint(screen, msg!("backup-next", file = data.file))
}

/// Renders the result of verifying a backup.
fn render_verified(file: &str, contents: &BackupContents, screen: &Screen) -> String {
    let digits = Fact::new(screen, msg!("backup-digits"), &contents.check_digits);
    let BackupContents {
        slug: county,
        seq,
        records,
        members,
        ..
    } = contents;
    let day = utc_day(screen.language, contents.created);
    let verdict = if contents.is_complete() {
        msg!("backup-holds", file, county, day, %seq, records, members)
    } else {
        msg!("backup-incomplete", file, county, day, %seq)
    };
    outcome(contents, verdict, screen) + &facts(screen, &[digits])
}

fn render_preview(data: &BackupRestoreData, screen: &Screen) -> String {
    let plan = msg!(
        "backup-would-restore",
        county = data.contents.slug,
        day = utc_day(screen.language, data.contents.created),
        home = data.home,
        seq = %data.contents.seq,
        records = data.contents.records
    );
    message_line(screen, plan) + &render_unsigned(data, screen)
}

/// Renders the parts of a backup that control the node, but that no signature covers.
fn render_unsigned(data: &BackupRestoreData, screen: &Screen) -> String {
    let mut text = marked_line(screen, Mark::Warning, msg!("backup-review"));
    if let Some(digits) = &data.network_check_digits {
        text += &message_line(screen, msg!("backup-charter", digits));
    }
    for (name, content) in [
        ("config.toml", &data.settings),
        ("policy.toml", &data.policy),
    ] {
        let Some(content) = content else { continue };
        text += &format!("{name}:\n");
        for line in content.lines().filter(|line| !terminal::is_blank(line)) {
            text += &format!("  {}\n", terminal::line(line));
        }
    }
    text
}

fn render_restored(data: &BackupRestoreData, screen: &Screen) -> String {
    let mut details = vec![Fact::new(
        screen,
        msg!("backup-digits"),
        &data.contents.check_digits,
    )];
    if let Some(replaced) = &data.replaced {
        details.push(Fact::new(screen, msg!("backup-replaced"), replaced));
    }

    let done = msg!(
        "backup-restored",
        county = data.contents.slug,
        day = utc_day(screen.language, data.contents.created),
        home = data.home,
        seq = %data.contents.seq,
        records = data.contents.records
    );
    let mut text = outcome(&data.contents, done, screen) + &facts(screen, &details);
    let has_kept_record = |folder| Home::new(folder).local_releases().exists();
    if !data.replaced.as_ref().is_some_and(has_kept_record) {
        text += &message_line(screen, msg!("backup-restored-downloads"));
    }
    text + &next_hint(screen, msg!("backup-restored-next"))
}

/// Renders one line per backup, newest first.
fn render_list(response: &ApiResponse<BackupListData>, screen: &Screen) -> String {
    if response.data.items.is_empty() {
        return message_line(screen, msg!("backup-none"));
    }
    let lines = response.data.items.iter().map(|backup_file| {
        let bytes = if screen.is_terminal {
            size(screen.language, backup_file.bytes)
        } else {
            backup_file.bytes.to_string()
        };
        format!("{}\t{bytes}\n", terminal::line(&backup_file.file))
    });
    lines.collect()
}
