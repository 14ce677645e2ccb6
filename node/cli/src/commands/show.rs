//! `show`: displays one entry, or a county with what it offers and uses.

mod entry;
mod file;
mod readme;
mod users;
mod versions;

use std::path::PathBuf;

use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{msg, size};
use kreisnetz_api::{
    Admission, ApiResponse, CharterRequest, FetchRequest, File, PublisherRequest, ShowData,
    ShowRequest, WarningKind, terminal,
};
use kreisnetz_entries::reference::{OWN_NAME, Reference};
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::TOPIC;
use kreisnetz_wording::{self as wording, difference};

pub use self::entry::render;
use self::entry::{heading, next_step, render_facts};
use super::list::{self, View, county, publisher};
use super::search::Query;
use crate::args::{parse_limit, parse_number};
use crate::asset_files::fetch;
use crate::connect::{Backend, node_or_embedded, open};
use crate::render::layout::{hanging, message_line};
use crate::render::page::{Page, Window};
use crate::render::screen::Screen;
use crate::row_numbers::parse_row_number;
use crate::session::Session;
use crate::{page_url, update};

/// Flags that print one part of an entry, which has no rows.
const PARTS: [&str; 4] = ["files", "versions", "diff", "file"];

/// Warnings of a response that the view of an entry states itself.
const WARNINGS_IN_VIEW: [WarningKind; 2] = [WarningKind::Recalled, WarningKind::Mirrored];

#[derive(clap::Parser, Debug)]
#[command(name = "show", aliases = ["zeige", "zeigen", "anzeigen", "info", "view"])]
pub(super) struct ShowArgs {
    #[arg(value_name = "REF")]
    reference: String,
    #[arg(long, conflicts_with_all = ["diff", "file"])]
    all: bool,
    #[arg(long)]
    files: bool,
    #[arg(long)]
    versions: bool,
    #[arg(long)]
    diff: bool,
    #[arg(long, value_name = "PATH", conflicts_with_all = ["files", "versions", "diff"])]
    file: Option<String>,
    #[arg(short = 'o', value_name = "FILE", requires = "file")]
    output: Option<PathBuf>,
    #[arg(long, requires = "file")]
    despite_recall: bool,
    #[arg(long, conflicts_with_all = PARTS, conflicts_with_all = ["all", "limit", "offset"])]
    readme: bool,
    #[arg(long, value_name = "10", conflicts_with_all = PARTS, value_parser = parse_limit)]
    limit: Option<u64>,
    #[arg(long, value_name = "0", conflicts_with_all = PARTS, value_parser = parse_number)]
    offset: Option<u64>,
}

impl ShowArgs {
    /// Whether a flag is set that only applies to an entry.
    const fn wants_entry(&self) -> bool {
        self.files || self.diff || self.readme
    }

    fn window(&self, session: &Session<'_>) -> Window {
        let mut window = session.window(self.offset, self.limit);
        if self.all {
            window.limit = self.limit;
        }
        window
    }
}

pub(super) async fn run(session: &mut Session<'_>, args: ShowArgs) -> Result<u8, Failure> {
    if let Some(path) = args.file.clone() {
        return file::run(session, &args, &path).await;
    }

    let is_row = parse_row_number(&args.reference).is_some();
    let reference = session.reference(&args.reference)?;
    if !args.wants_entry()
        && let Some(name) = explicit_county(&args.reference).or(explicit_county(&reference))
    {
        let backend = open(session).await?;
        return show_county(session, &backend, name, &args).await;
    }
    // The row of a topic or a task never means an entry of the same name.
    if is_row && !args.wants_entry() {
        if TOPIC.term(&reference).is_some() {
            return show_list(session, &reference, &args).await;
        }
        if task::by_id(&reference).is_some() {
            let backend = open(session).await?;
            return list::tasks::show(session, &backend, &reference, args.window(session)).await;
        }
    }

    let request = ShowRequest {
        reference,
        diff: args.diff,
        lang: session.output.language,
    };
    let backend = open(session).await?;
    let name = &request.reference;
    let is_bare = Reference::split(name).slug == name && !args.wants_entry();

    // An own entry wins, so that no publisher can take over a name by joining.
    let response = match backend.call(&request).await {
        Err(failure) => {
            if args.all
                && !args.diff
                && Reference::split(name).version.is_none()
                && users::print_withdrawn(session, &backend, name, &failure).await?
            {
                return Ok(0);
            }
            if !is_bare {
                return Err(failure);
            }
            return show_other(session, backend, name, &args, failure).await;
        }
        Ok(found) if is_bare && is_namesake(&found.data, name) => {
            note_also_entry(session, name, &found.data.entry.reference);
            return show_other(session, backend, name, &args, ErrorCode::NotFound.into()).await;
        }
        Ok(found) => found,
    };

    if is_bare && let Ok(found) = county::find(&backend, name).await {
        session.output.note(&session.screen.say(msg!(
            "show-also-county",
            name,
            county = found.publisher.slug
        )));
    }
    show_entry(session, backend, response, &args).await
}

/// Returns whether `found` is not ours and is named after a county or a task, as anybody can do.
fn is_namesake(found: &ShowData, name: &str) -> bool {
    !found.entry.is_own() && (county::is_official(name) || task::by_label(name).is_some())
}

/// Tells the user that `name` could also mean the entry `reference`.
fn note_also_entry(session: &mut Session<'_>, name: &str, reference: &str) {
    let note = session
        .screen
        .say(msg!("show-also-entry", name, ref = reference));
    session.output.note(&note);
}

/// Fetches what the flags ask for in addition to the entry in `response`, and prints it all.
async fn show_entry(
    session: &mut Session<'_>,
    backend: Backend,
    mut response: ApiResponse<ShowData>,
    args: &ShowArgs,
) -> Result<u8, Failure> {
    drop(backend);
    if args.readme {
        return readme::print(session, response, args.despite_recall).await;
    }

    let reference = response.data.pinned_reference();
    if let Some(update) = &mut response.data.update
        && update.earlier_files.is_some()
        && let Ok(client) = node_or_embedded(session).await
    {
        update::add_files(session, &client, &reference, update).await;
    }

    let mut exit = 0;
    if args.files && has_files(&response.data) && response.data.files.is_empty() {
        match fetch_file_list(session, &reference).await {
            Ok(files) => response.data.files = files,
            Err(failure) => {
                exit = failure.exit_code();
                let reason = failure.message();
                response = response.warn(msg!("warning-files_not_listed", where = reason));
            }
        }
    }

    let is_view = args.all || !(args.diff || args.files || args.versions);
    if is_view && !session.global.json {
        let warnings = &mut response.warnings;
        warnings.retain(|warning| {
            warning
                .kind
                .is_none_or(|kind| !WARNINGS_IN_VIEW.contains(&kind))
        });
    }
    let page = render_selected(&response, args, session);
    session.print_page(
        &format!("show {}", response.data.entry.reference),
        &response,
        page,
    )?;
    Ok(exit)
}

fn has_files(data: &ShowData) -> bool {
    data.entry.files.is_some_and(|files| files.count > 0)
}

/// Renders the parts of an entry that the flags select.
fn render_selected(
    response: &ApiResponse<ShowData>,
    args: &ShowArgs,
    session: &Session<'_>,
) -> Page {
    let data = &response.data;
    let screen = session.screen;
    let mut page = if args.diff {
        render_changes(response, screen).into()
    } else if args.files && !args.all {
        render_files(data, screen).into()
    } else if args.versions && !args.all {
        Page::from(heading(data, screen)).with_footer(String::new(), screen.say(next_step(data)))
    } else {
        render(data, args.all, args.window(session), screen)
    };
    if args.files {
        page.text += &file_lines(data, screen);
    }
    if args.versions {
        page.text += &versions::render(data, screen);
    }
    page
}

/// Extracts the publisher name from `NAME/`, `self` or the URL of a publisher's page.
fn explicit_county(text: &str) -> Option<&str> {
    if text == OWN_NAME {
        return Some(text);
    }
    page_url::publisher(text).or_else(|| Reference::split(text).only_publisher())
}

async fn show_county(
    session: &mut Session<'_>,
    backend: &Backend,
    name: &str,
    args: &ShowArgs,
) -> Result<u8, Failure> {
    // A reader has no publisher document, so scripts get the error.
    if name == OWN_NAME && session.output.is_reader && !session.global.json {
        let charter = backend.call(&CharterRequest { contents: false }).await?;
        let text = session
            .screen
            .say(msg!("publisher-reader", network = charter.data.name));
        return session.output.wrapped_text(&text).map(|()| 0);
    }

    let county = name.to_owned();
    let response = backend.call(&PublisherRequest { county }).await?;
    let admission = response.data.publisher.admission;
    // The entries of non-members are not searchable.
    if args.versions || matches!(admission, Admission::Pending | Admission::Blocked) {
        return session.print(&response, publisher::render).map(|()| 0);
    }
    county::print(
        session,
        backend,
        response.data,
        args.all,
        args.window(session),
    )
    .await
}

/// Shows the publisher, task or list called `name`. This is the fallback when `name` does not resolve to
/// an entry.
async fn show_other(
    session: &mut Session<'_>,
    backend: Backend,
    name: &str,
    args: &ShowArgs,
    failure: Failure,
) -> Result<u8, Failure> {
    let namesake = failure.namesakes().find(|parts| parts.slug == name);
    let entry = namesake.map(|parts| parts.name);
    let is_county = county::is_official(name);
    let is_task = task::by_label(name).is_some();
    let is_list = View::by_name(name).is_some() || TOPIC.term(name).is_some();
    let is_view = is_list && matches!(failure.cause(), Some(Cause::UnknownEntry { .. }));

    match county::find(&backend, name).await {
        Ok(found) => {
            if let Some(entry) = entry {
                // Anybody can choose a partner's name, and a prefix is only a guess.
                let is_certain = is_county || found.publisher.slug == name;
                if !is_certain {
                    return Err(failure);
                }
                note_also_entry(session, name, entry);
            }
            show_county(session, &backend, name, args).await
        }
        Err(unknown) if is_county && entry.is_none() => Err(unknown),
        Err(_) if is_task => list::tasks::show(session, &backend, name, args.window(session)).await,
        Err(_) if is_view && entry.is_none() => {
            drop(backend);
            show_list(session, name, args).await
        }
        Err(_) => Err(failure),
    }
}

async fn show_list(session: &mut Session<'_>, name: &str, args: &ShowArgs) -> Result<u8, Failure> {
    let query = Query {
        words: vec![name.to_owned()],
        all: args.all,
        limit: args.limit,
        offset: args.offset,
        ..Query::default()
    };
    list::browse(session, query).await
}

/// Fetches an asset's file list, but not its files.
async fn fetch_file_list(session: &mut Session<'_>, reference: &str) -> Result<Vec<File>, Failure> {
    let client = node_or_embedded(session).await?;
    let request = FetchRequest {
        reference: reference.to_owned(),
        manifest: None,
        // The names and checksums help to find recalled files in an installation.
        despite_recall: true,
        path: None,
        is_tentative: false,
        dry_run: true,
    };
    Ok(fetch(session, &client, &request).await?.files)
}

/// Renders the header of an entry's file list.
pub fn render_files(data: &ShowData, screen: &Screen) -> String {
    let text = heading(data, screen);
    let Some(summary) = wording::entry::files(screen.language, data) else {
        return text + &message_line(screen, msg!("show-no-files"));
    };
    let text = text + &render_facts(screen, &[summary]);
    if data.files.is_empty() {
        return text + &message_line(screen, msg!("show-files-not-listed"));
    }
    text
}

/// Renders the changes since the version that this county adopted.
pub fn render_changes(response: &ApiResponse<ShowData>, screen: &Screen) -> String {
    let data = &response.data;
    let lines: Vec<String> = data
        .diff
        .iter()
        .flatten()
        .filter_map(|change| difference::change_text(&data.entry.kind, change, screen.language))
        .map(|change| hanging(screen, "  ~ ", 4, &change, None))
        .collect();
    let summary = match lines.len() {
        0 => message_line(screen, msg!("show-diff-none")),
        count => message_line(screen, msg!("show-diff", count)),
    };
    let update = data
        .update
        .as_ref()
        .map(|update| update::render(update, screen));
    heading(data, screen) + &summary + &lines.concat() + &update.unwrap_or_default()
}

fn file_lines(data: &ShowData, screen: &Screen) -> String {
    let mut text = String::new();
    for file in &data.files {
        let bytes = if screen.is_terminal {
            size(screen.language, file.size_bytes)
        } else {
            file.size_bytes.to_string()
        };
        let path = terminal::line(file.path.as_untrusted());
        text.push_str(&detail_line(screen, &[&file.sha256, &bytes, &path]));
    }
    text
}

fn detail_line(screen: &Screen, cells: &[&str]) -> String {
    if screen.is_terminal {
        format!("  {}\n", cells.join("  "))
    } else {
        format!("{}\n", cells.join("\t"))
    }
}
