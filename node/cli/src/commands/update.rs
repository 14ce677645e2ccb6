//! `update`: lists the saved folders, or brings one of them to another release.

mod conflicts;
mod folder;
mod list;
mod render;

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AnswerSource, ApiResponse, FolderEvent, FolderItem, FolderRequest, FolderState, FoldersRequest,
};
use kreisnetz_entries::path::SafePath;
use kreisnetz_home::io_failure;

use crate::client::Client;
use crate::connect::node_or_embedded;
use crate::folders::{ask_whether_gone, recorded_path};
use crate::handover::connect_for_files;
use crate::render::layout::{marked_line, message_line};
use crate::render::screen::Mark;
use crate::session::Session;
use folder::Updater;

#[derive(clap::Parser, Debug)]
#[command(name = "update", aliases = ["aktualisieren", "upgrade", "outdated"])]
pub(super) struct UpdateArgs {
    #[arg(value_name = "DIR")]
    folder: Option<PathBuf>,
    #[arg(long, value_name = "V", requires = "folder")]
    version: Option<String>,
    #[arg(long, value_name = "PATH", requires = "folder")]
    keep: Vec<String>,
    #[arg(long, value_name = "REF@VERSION", requires = "folder")]
    from: Option<String>,
    #[arg(long, requires = "version")]
    despite_recall: bool,
    #[arg(long, requires = "folder", conflicts_with_all = ["version", "keep", "from"])]
    forget: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: UpdateArgs) -> Result<u8, Failure> {
    let Some(named) = &args.folder else {
        return list::run(session).await;
    };
    if args.forget {
        return forget(session, named).await;
    }

    let path = recorded_path(session, named).map_err(|failure| match failure.code() {
        ErrorCode::NotFound => failure.hint(msg!("hint-not_found-update_folder")),
        _ => failure,
    })?;
    let keep = args.keep.iter().map(|typed| kept_path(named, &path, typed));
    let keep = keep.collect::<Result<Vec<_>, _>>()?.concat();
    let node = connect_for_files(session).await?;
    let mut updater = Updater::open(session, &node, named, path.clone(), keep)?;

    let item = match &args.from {
        Some(release) => match updater.declare(session, release).await? {
            Some(item) => item,
            None => return Ok(0),
        },
        None => confirmed(named, find(&node, &path).await?)?,
    };
    let version = args.version.as_deref();
    let mut data = updater
        .run(session, item, version, args.despite_recall)
        .await?;
    data.earlier = ask_whether_gone(session, &node, updater.left).await?;

    let needs_attention = data.item.has_warning || updater.is_out_of_touch;
    let mut response = ApiResponse::new(data, session.output.now, AnswerSource::Node);
    response.warnings = updater.warnings;
    let was_previewed = session.needs_confirmation();
    session.print(&response, |response, screen| {
        render::result(&response.data, named, was_previewed, screen)
    })?;
    Ok(exit_code(needs_attention && !session.global.dry_run))
}

const fn exit_code(needs_attention: bool) -> u8 {
    if needs_attention {
        ErrorCode::Degraded.exit()
    } else {
        0
    }
}

async fn find(client: &Client, path: &str) -> Result<Option<FolderItem>, Failure> {
    let items = client.call(&FoldersRequest {}).await?.data.items;
    let mut items = items.into_iter();
    Ok(items.find(|item| item.folder.as_deref() == Some(path)))
}

/// Fails unless the node knows what the folder holds.
fn confirmed(folder: &Path, item: Option<FolderItem>) -> Result<FolderItem, Failure> {
    let failure = match item {
        Some(item) if item.state != FolderState::Unconfirmed => return Ok(item),
        Some(item) => failure!(
            "error-not_found-restored_folder",
            folder,
            release = format!("{}@{}", item.reference, item.release.pin())
        ),
        None => failure!("error-not_found-saved_folder", folder),
    };
    Err(failure.hint(msg!("hint-not_found-saved_folder", folder)))
}

/// Reads a value of `--keep`. A shell completes it with the folder in front, so that is accepted too.
fn kept_path(named: &Path, recorded: &str, typed: &str) -> Result<Vec<SafePath>, Failure> {
    let path = Path::new(typed);
    let inner = [named, Path::new(recorded)].map(|folder| path.strip_prefix(folder).ok());
    let readings = inner.into_iter().flatten().chain([path]);
    let paths: Vec<_> = readings
        .filter_map(|path| SafePath::parse_lenient(path.to_str()?.trim_end_matches('/')).ok())
        .collect();
    if paths.is_empty() {
        return Err(failure!(
            "error-usage-keep_path",
            path = typed,
            folder = named
        ));
    }
    Ok(paths)
}

async fn forget(session: &mut Session<'_>, named: &Path) -> Result<u8, Failure> {
    // The folder may be gone, and then only its parent has links to resolve.
    let path = recorded_path(session, named).or_else(|_| {
        let absolute = std::path::absolute(named).map_err(|error| io_failure(named, &error))?;
        let parent = absolute
            .parent()
            .map(|parent| recorded_path(session, parent));
        let path: PathBuf = match (parent, absolute.file_name()) {
            (Some(Ok(parent)), Some(name)) => Path::new(&parent).join(name),
            _ => absolute.components().collect(),
        };
        Ok::<_, Failure>(path.display().to_string())
    })?;

    let node = node_or_embedded(session).await?;
    let Some(item) = find(&node, &path).await? else {
        return Err(failure!("error-not_found-saved_folder", folder = named)
            .hint(msg!("hint-not_found-update_folder")));
    };
    if session.global.dry_run {
        let response = node.call(&FoldersRequest {}).await?;
        session.print(&response, |_, screen| {
            message_line(screen, msg!("nothing-written"))
        })?;
        return Ok(0);
    }
    let request = FolderRequest {
        folder: path,
        event: FolderEvent::Forgotten,
        ..FolderRequest::default()
    };
    let response = node.call(&request).await?;
    session.print(&response, |_, screen| {
        let version = item.release.name();
        let done = msg!("update-forgotten", folder = named, ref = item.reference, version);
        marked_line(screen, Mark::Success, done)
    })?;
    Ok(0)
}
