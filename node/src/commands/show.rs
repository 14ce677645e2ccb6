//! `show`: displays one entry, or a county with what it offers and uses.

mod file;
mod users;

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, args, size, utc_day};
use kreisnetz_api::{
    Admission, AdoptionItem, AdoptionsRequest, ApiResponse, CharterRequest, FetchRequest, File,
    PublisherRequest, ShowData, ShowRequest, terminal,
};
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::text::{join_nonempty, line, truncate_words};
use kreisnetz_wording::{self as wording, costs, difference, entry};
use unicode_width::UnicodeWidthStr;

use super::list::{self, View, county, publisher};
use super::search::Query;
use crate::asset_files::fetch;
use crate::connect::{Backend, node_or_embedded, open};
use crate::page_url;
use crate::render::layout::{Fact, facts, hanging, message_line, next_hints, paragraphs, sources};
use crate::render::screen::{Layout, Mark, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;
use crate::shell::shell_quote;
use crate::update;

/// Minimum terminal height that the overview assumes, in rows.
const ROWS_MIN: usize = 24;

/// Rows that the shell prompt takes below the overview.
const PROMPT_ROWS: usize = 1;

/// Maximum number of lines that the overview reserves for warnings.
const NOTE_LINES_MAX: usize = 4;

/// Minimum terminal width that the overview assumes.
const COLUMNS_MIN: usize = 80;

/// Maximum number of items per list in an entry's overview.
const ITEMS_MAX: usize = 6;

/// Bounds on the length, in characters, to which values are truncated. The overview uses the
/// largest length that fits the screen.
const FACT_CHARS: std::ops::RangeInclusive<usize> = 50..=600;

/// Difference between the lengths that are tried, in characters.
const FACT_CHARS_STEP: usize = 10;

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
}

impl ShowArgs {
    /// Whether a flag is set that only applies to an entry.
    const fn wants_entry(&self) -> bool {
        self.files || self.diff
    }
}

pub(super) async fn run(session: &mut Session<'_>, args: ShowArgs) -> Result<u8, Failure> {
    if let Some(path) = args.file.clone() {
        return file::run(session, &args, &path).await;
    }
    if !args.wants_entry()
        && let Some(name) = explicit_county(&args.reference)
    {
        let backend = open(session).await?;
        return show_county(session, &backend, name, &args).await;
    }

    let request = ShowRequest {
        reference: session.reference(&args.reference)?,
        diff: args.diff,
        lang: session.lang(),
    };
    let backend = open(session).await?;
    let name = &request.reference;
    let is_bare = !name.contains(['/', '@', '#']) && !args.wants_entry();

    // An own entry wins, so that no publisher can take over a name by joining.
    let response = match backend.call(&request).await {
        Err(failure) if args.all && failure.code() == ErrorCode::Withdrawn => {
            return users::print_withdrawn(session, &backend, name, failure).await;
        }
        Err(failure) if is_bare => {
            return show_other(session, backend, name, &args, failure).await;
        }
        Ok(found) if is_bare && is_namesake(&found.data, name) => {
            note_also_entry(session, name, &shell_quote(&found.data.entry.reference));
            return show_other(session, backend, name, &args, ErrorCode::NotFound.into()).await;
        }
        result => result?,
    };

    if is_bare && let Ok(found) = county::find(&backend, name).await {
        let note = args!["name" => name, "county" => &found.publisher.slug];
        session
            .output
            .note(&session.screen.language.text("show-also-county", &note));
    }
    show_entry(session, backend, response, &args).await
}

/// Returns whether `found` is not ours and is named after a county or a task, as anybody can do.
fn is_namesake(found: &ShowData, name: &str) -> bool {
    !found.entry.is_own() && (county::is_official(name) || task::by_label(name).is_some())
}

/// Tells the user that `name` could also mean the entry `reference`.
fn note_also_entry(session: &mut Session<'_>, name: &str, reference: &str) {
    let values = args!["name" => name, "ref" => reference];
    let note = session.screen.language.text("show-also-entry", &values);
    session.output.note(&note);
}

/// Fetches what the flags ask for in addition to the entry in `response`, and prints it all.
async fn show_entry(
    session: &mut Session<'_>,
    backend: Backend,
    mut response: ApiResponse<ShowData>,
    args: &ShowArgs,
) -> Result<u8, Failure> {
    let ours = if args.versions {
        own_adoption(&backend, &response.data.entry.reference).await?
    } else {
        None
    };
    drop(backend);

    if let Some(update) = &mut response.data.update
        && update.earlier_files.is_some()
        && let Ok(client) = node_or_embedded(session).await
    {
        update::add_files(session, &client, &response.data.entry.reference, update).await;
    }

    let mut exit = 0;
    if args.files && has_files(&response.data) && response.data.files.is_empty() {
        match fetch_file_list(session, &response.data.entry.reference).await {
            Ok(files) => response.data.files = files,
            Err(failure) => {
                exit = failure.exit_code();
                let reason = failure.message(session.output.language);
                response = response.warn("files_not_listed", Some(reason));
            }
        }
    }

    session.print(&response, |_, screen| {
        render_selected(&response, args, ours.as_ref(), screen)
    })?;
    Ok(exit)
}

fn has_files(data: &ShowData) -> bool {
    data.entry.files.is_some_and(|files| files.count > 0)
}

/// Renders the parts of an entry that the flags select. `ours` is our adoption of it.
fn render_selected(
    response: &ApiResponse<ShowData>,
    args: &ShowArgs,
    ours: Option<&AdoptionItem>,
    screen: &Screen,
) -> String {
    let mut text = if args.diff {
        render_changes(response, screen)
    } else if args.all {
        render_full(response, screen)
    } else if args.files {
        render_files(&response.data, screen)
    } else if args.versions {
        heading(&response.data, screen)
    } else {
        render(response, screen)
    };
    if args.files {
        text += &file_lines(&response.data, screen);
    }
    if args.versions {
        text += &versions(&response.data, ours, screen);
    }
    text
}

/// Extracts the publisher name from `NAME/`, `self` or the URL of a publisher's page.
fn explicit_county(text: &str) -> Option<&str> {
    let before_slash = text.strip_suffix('/').filter(|name| !name.contains('/'));
    let own = (text == "self").then_some(text);
    before_slash.or(own).or_else(|| page_url::publisher(text))
}

async fn show_county(
    session: &mut Session<'_>,
    backend: &Backend,
    name: &str,
    args: &ShowArgs,
) -> Result<u8, Failure> {
    // A reader has no publisher document, so scripts get the error.
    if name == "self" && session.output.is_reader && !session.global.json {
        let charter = backend.call(&CharterRequest { contents: false }).await?;
        let network = args!["network" => &charter.data.name];
        let text = session.screen.language.text("publisher-reader", &network);
        return session.output.wrapped_text(&text).map(|()| 0);
    }

    let county = name.to_owned();
    let response = backend.call(&PublisherRequest { county }).await?;
    let admission = response.data.publisher.admission;
    // The entries of non-members are not searchable.
    if args.versions || matches!(admission, Admission::Pending | Admission::Blocked) {
        return session.print(&response, publisher::render).map(|()| 0);
    }
    county::print(session, backend, response.data, args.all).await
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
    let end = format!("/{name}");
    let entry = failure
        .suggestions()
        .iter()
        .find(|reference| reference.ends_with(&end));
    let is_county = county::is_official(name);
    let is_task = task::by_label(name).is_some();
    let is_view = failure.code() == ErrorCode::NotFound && View::by_name(name).is_some();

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
        Err(_) if is_task => list::tasks::show(session, &backend, name).await,
        Err(_) if is_view && entry.is_none() => {
            drop(backend);
            let query = Query {
                words: vec![name.to_owned()],
                ..Query::default()
            };
            list::browse(session, query).await
        }
        Err(_) => Err(failure),
    }
}

/// Fetches an asset's file list, but not its files.
async fn fetch_file_list(session: &mut Session<'_>, reference: &str) -> Result<Vec<File>, Failure> {
    let client = node_or_embedded(session).await?;
    let request = FetchRequest {
        reference: reference.to_owned(),
        entry: None,
        // The names and checksums help to find recalled files in an installation.
        despite_recall: true,
        path: None,
        dry_run: true,
    };
    Ok(fetch(session, &client, &request).await?.files)
}

/// Renders a one-screen overview of an entry.
pub fn render(response: &ApiResponse<ShowData>, screen: &Screen) -> String {
    let data = &response.data;
    let mut fixed: Vec<_> = entry::files(screen.language, data).into_iter().collect();
    fixed.extend(entry::contacts(screen.language, data));

    let page = |overview: &[wording::Fact], figures: &str, screen: &Screen| {
        [
            heading(data, screen),
            introduction(data, screen),
            render_facts(screen, &[overview, &fixed].concat()),
            figures.to_owned(),
            credits(data, screen),
            next_steps(data, screen, true),
        ]
        .concat()
    };

    let measured = Screen {
        width: screen.width.max(COLUMNS_MIN),
        color: false,
        ..*screen
    };
    let available = available_rows(response, &measured);
    let fits = |overview: &[wording::Fact], figures: &str| {
        screen.layout() != Layout::Terminal
            || text_rows(&page(overview, figures, &measured), &measured) <= available
    };

    // The facts already name one or two plain amounts, so their table yields to a full screen.
    let mut priced = costs::rows_of_entry(screen.language, data);
    priced.retain(costs::Row::has_amount);
    let is_plain = priced.iter().all(|row| row.note.is_empty());
    let mut figures = users::cost_table(data, screen, ITEMS_MAX);
    let shortest = entry::overview(screen.language, data, 1);
    if is_plain && (priced.len() == 1 || (priced.len() == 2 && !fits(&shortest, &figures))) {
        figures.clear();
    }

    let overview = fit_overview(data, screen, |overview| fits(overview, &figures));
    page(&overview, &figures, screen)
}

/// Returns the number of rows that remain for the overview beside the warnings and the prompt.
fn available_rows(response: &ApiResponse<ShowData>, screen: &Screen) -> usize {
    // Warnings go to stderr, but take up space on the same screen.
    let mut note_rows: usize = 0;
    for warning in &response.warnings {
        let text = args!["text" => warning.text(screen.language)];
        note_rows += line_rows(&screen.language.text("note-line", &text), screen);
    }

    let height = screen.height.unwrap_or_default().max(ROWS_MIN);
    height - PROMPT_ROWS - note_rows.min(NOTE_LINES_MAX)
}

fn text_rows(text: &str, screen: &Screen) -> usize {
    text.lines().map(|line| line_rows(line, screen)).sum()
}

/// Returns the number of rows that the terminal needs for `line`.
fn line_rows(line: &str, screen: &Screen) -> usize {
    line.width().div_ceil(screen.width).max(1)
}

/// Returns an entry's overview, shortened until the `fits` predicate holds.
fn fit_overview(
    data: &ShowData,
    screen: &Screen,
    fits: impl Fn(&[wording::Fact]) -> bool,
) -> Vec<wording::Fact> {
    let overview = |items| entry::overview(screen.language, data, items);
    if let Some(untruncated) = (1..=ITEMS_MAX)
        .rev()
        .map(overview)
        .find(|facts| fits(facts))
    {
        return untruncated;
    }

    let mut facts = overview(1);
    let is_solution = data.entry.is_adoptable();
    // Truncating a solution's use or costs could cut off former users or the source of an amount.
    let protected = ["heading-use", "heading-costs"].map(|key| screen.language.say(key));
    for limit in FACT_CHARS.rev().step_by(FACT_CHARS_STEP) {
        for fact in &mut facts {
            let is_protected = is_solution && protected.contains(&fact.name);
            if !is_protected {
                fact.text = truncate_words(&fact.text, limit);
            }
        }
        if fits(&facts) {
            return facts;
        }
    }

    // For solutions, prefer scrolling to dropping facts.
    if !is_solution {
        while !facts.is_empty() && !fits(&facts) {
            facts.pop();
        }
    }
    facts
}

pub fn render_full(response: &ApiResponse<ShowData>, screen: &Screen) -> String {
    let data = &response.data;
    let language = screen.language;
    let mut text = heading(data, screen) + &introduction(data, screen);
    if let Some(description) = &data.description {
        text.push_str(&format!(
            "\n{}",
            paragraphs(screen, description.as_untrusted())
        ));
    }
    text.push_str(&format!(
        "\n{}",
        render_facts(screen, &entry::all_facts(language, data))
    ));
    if data.costs.has_price() {
        text.push('\n');
        text += &users::cost_table(data, screen, usize::MAX);
    }
    for adopter in data.all_adopters() {
        text += &users::section(screen, adopter);
    }
    text + &credits(data, screen) + &next_steps(data, screen, false)
}

/// Renders the header of an entry's file list.
pub fn render_files(data: &ShowData, screen: &Screen) -> String {
    let text = heading(data, screen);
    let Some(summary) = entry::files(screen.language, data) else {
        return text + &message_line(screen, "show-no-files", &Args::default());
    };
    let summary = wording::Fact {
        text: format!("{}, {}", summary.text, entry::copies(screen.language, data)),
        ..summary
    };
    let text = text + &render_facts(screen, &[summary]);
    if data.files.is_empty() {
        return text + &message_line(screen, "show-files-not-listed", &Args::default());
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
        0 => message_line(screen, "show-diff-none", &Args::default()),
        count => message_line(screen, "show-diff", &args!["count" => count]),
    };
    let update = data
        .update
        .as_ref()
        .map(|update| update::render(update, screen));
    heading(data, screen) + &summary + &lines.concat() + &update.unwrap_or_default()
}

/// Renders the entry's name and its warnings.
pub fn heading(data: &ShowData, screen: &Screen) -> String {
    let summary = &data.entry;
    let name = join_nonempty(
        [
            Some(terminal::line(&summary.reference)),
            summary.version.as_ref().map(line),
        ],
        " ",
    );
    let mut title = line(&summary.title);
    if summary.lang != screen.language.tag() {
        title.push_str(&format!(" ({})", terminal::line(&summary.lang)));
    }

    let mut text = if screen.layout() == Layout::Accessible {
        format!("{name}\n{title}\n")
    } else if name.width() + 3 + title.width() <= screen.columns() {
        format!("{}   {title}\n", screen.bold(&name))
    } else {
        format!("{}\n{}", screen.bold(&name), paragraphs(screen, &title))
    };

    for warning in entry::warnings(screen.language, data) {
        text.push_str(&hanging(
            screen,
            &screen.mark(Mark::Warning),
            2,
            &warning,
            None,
        ));
    }
    text
}

fn introduction(data: &ShowData, screen: &Screen) -> String {
    let lines = [
        data.entry.summary.as_ref().map(line),
        Some(entry::byline(screen.language, data)),
    ];
    paragraphs(screen, &join_nonempty(lines, "\n"))
}

/// Renders a list of labelled values.
fn render_facts(screen: &Screen, items: &[wording::Fact]) -> String {
    let mut lines = Vec::new();
    for group in items.chunk_by(|a, b| a.name == b.name && screen.layout() != Layout::Accessible) {
        for (index, fact) in group.iter().enumerate() {
            let line = Fact::with_label(if index == 0 { &fact.name } else { "" }, &fact.text);
            lines.push(match &fact.see {
                Some(reference) => line.with_hint(
                    screen
                        .language
                        .text("show-command", &args!["ref" => shell_quote(reference)]),
                ),
                None => line,
            });
        }
    }
    facts(screen, &lines)
}

fn credits(data: &ShowData, screen: &Screen) -> String {
    if data.similar_list.is_empty() {
        String::new()
    } else {
        sources(screen)
    }
}

fn next_steps(data: &ShowData, screen: &Screen, is_overview: bool) -> String {
    let entry = &data.entry;
    let is_offered = entry.is_offered();
    let ours = data
        .adopters_list
        .iter()
        .find(|adopter| adopter.publisher.admission == Admission::Own);
    let subject = subject_of(data);
    let rival = rival_of(data);

    let mut keys = Vec::new();
    if is_overview {
        keys.push("next-all");
    } else if has_files(data) {
        keys.push("next-files");
    }
    if subject.is_some() {
        keys.push("next-subject");
    } else if rival.is_some() {
        keys.push("next-compare");
    }

    if is_offered && ours.is_none() {
        keys.push(if entry.is_joinable() {
            "next-join"
        } else {
            "next-adopt"
        });
    }
    if ours.is_some_and(|ours| ours.version != entry.version) {
        keys.push("next-diff");
    }

    let other = subject.or(rival).unwrap_or_default();
    let args = args!["ref" => shell_quote(&entry.reference), "other" => shell_quote(other)];
    next_hints(screen, &keys, &args)
}

/// Returns the entry that a service or report refers to. The costs and files are found there.
fn subject_of(data: &ShowData) -> Option<&str> {
    ["successor", "uses", "about"].iter().find_map(|field| {
        let value = data.body.get(*field)?;
        value.get(0).unwrap_or(value).get("ref")?.as_str()
    })
}

/// Returns another solution for the tasks of a solution.
fn rival_of(data: &ShowData) -> Option<&str> {
    if !data.entry.is_adoptable() {
        return None;
    }
    let mut rivals = data.tasks_list.iter().flat_map(|task| &task.solutions);
    rivals.next().map(|solution| solution.reference.as_str())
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

/// Returns our active adoption of the entry `reference`, if any.
async fn own_adoption(backend: &Backend, reference: &str) -> Result<Option<AdoptionItem>, Failure> {
    let request = AdoptionsRequest {
        newer: false,
        stage: None,
    };
    let items = match backend.call(&request).await {
        Ok(response) => response.data.items,
        // A reader has no adoptions.
        Err(failure) if failure.code() == ErrorCode::NotInitialised => Vec::new(),
        Err(failure) => return Err(failure),
    };
    Ok(items
        .into_iter()
        .find(|item| item.reference == reference && item.stage != Stage::Ended))
}

/// Renders a table with the entry's current version and the version that this county uses.
fn versions(data: &ShowData, ours: Option<&AdoptionItem>, screen: &Screen) -> String {
    let screen = &screen.amid_text();
    let language = screen.language;
    let columns = vec![
        Column::text(screen, "column-version"),
        Column::number(screen, "column-seq"),
        Column::text(screen, "column-updated"),
        Column::text(screen, "column-state"),
    ];

    let in_use = ours.and_then(|item| item.version.as_ref());
    let mut table = Table::new(screen, columns);
    for version in &data.versions {
        let name = version.version.as_ref();
        let day = version.at.map(|at| utc_day(language, at));
        let state = VersionState {
            is_current: true,
            is_ours: name.is_some() && name == in_use,
            is_recalled: data.entry.recalled,
        };
        table.row(vec![
            Cell::literal(name.map(line).unwrap_or_default()),
            Cell::literal(version.seq.to_string()),
            Cell::literal(day.unwrap_or_default()),
            state.cell(screen),
        ]);
    }

    let is_listed = data
        .versions
        .iter()
        .any(|listed| listed.version.as_ref() == in_use);
    if let Some(item) = ours
        && let Some(name) = in_use
        && !is_listed
    {
        let state = VersionState {
            is_current: false,
            is_ours: true,
            is_recalled: item.provider_state.as_deref() == Some("recalled"),
        };
        table.row(vec![
            Cell::literal(line(name)),
            Cell::literal(""),
            Cell::literal(""),
            state.cell(screen),
        ]);
    }

    let mut out = table.render();
    for recall in &data.other_recalls {
        out += &hanging(
            screen,
            "",
            0,
            &kreisnetz_wording::recalls::text(language, recall),
            None,
        );
    }
    out + &message_line(screen, "show-versions-note", &Args::default())
}

/// The marks of a row in the table of versions.
struct VersionState {
    is_current: bool,
    is_ours: bool,
    is_recalled: bool,
}

impl VersionState {
    fn cell(&self, screen: &Screen) -> Cell {
        let marks = [
            (self.is_current, "show-version-current"),
            (self.is_ours, "show-version-ours"),
            (self.is_recalled, "freshness-recalled"),
        ];
        let texts = marks.map(|(is_set, key)| is_set.then(|| screen.language.say(key)));
        Cell::literal(join_nonempty(texts, ", "))
    }
}

fn detail_line(screen: &Screen, cells: &[&str]) -> String {
    if screen.is_terminal {
        format!("  {}\n", cells.join("  "))
    } else {
        format!("{}\n", cells.join("\t"))
    }
}
