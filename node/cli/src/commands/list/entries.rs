//! Lists of entries, with one line for each.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::search_limits::HITS_MAX;
use kreisnetz_api::{Admission, Entry, ListRequest, SearchData, SearchRequest, terminal};
use kreisnetz_query::List;
use kreisnetz_wording::labels;
use kreisnetz_wording::text::line;
use unicode_width::UnicodeWidthStr;

use crate::commands::search::{self, Query};
use crate::connect::open;
use crate::render::layout::{message_line, padded};
use crate::render::page::{Page, Window};
use crate::render::screen::{Layout, Screen};
use crate::render::table::truncate;
use crate::session::Session;

/// Maximum width of the column of types.
const TYPE_WIDTH_MAX: usize = 11;
/// A summary is left out if less than this much of it would fit.
const SUMMARY_WIDTH_MIN: usize = 12;
const SEPARATOR: &str = " · ";

/// Prints the entries that `query` selects. `list` is the command that asked for them.
pub(super) async fn print(
    session: &mut Session<'_>,
    list: &str,
    query: Query,
) -> Result<u8, Failure> {
    if session.global.json || session.screen.layout() == Layout::Accessible {
        return search::print(session, list, query).await;
    }

    let window = session.list_window(query.offset, query.limit);
    let request = ListRequest(SearchRequest {
        limit: window.limit,
        no_facets: true,
        ..search::request(session, query)
    });
    let backend = open(session).await?;
    let List { summary, entries } = backend.list(&request).await?;
    // A program that reads the list, such as a preview, may need the store meanwhile.
    drop(backend);

    let screen = session.screen;
    let page = if entries.is_empty() {
        search::render(&request.0, &summary.data, session.output.is_reader, screen)
    } else {
        render(&summary.data, &entries, window, screen)
    };
    session.print_page(list, &summary, page)?;
    crate::commands::first_step::note(session).await;
    Ok(0)
}

/// Renders a table on a terminal, and tab-separated records in a pipe.
fn render(data: &SearchData, entries: &[Entry], window: Window, screen: &Screen) -> Page {
    let mut page = Page::default();
    if screen.layout() == Layout::Terminal {
        page.text = heading(data, entries.len(), window, screen) + &table(entries, screen);
    }
    page.references = entries
        .iter()
        .map(|entry| entry.reference.to_string())
        .collect();
    if (entries.len() as u64) < data.total {
        page.footer = window.count(screen, entries.len(), data.total);
    }
    page.or_records(screen, entries.iter().map(record))
}

fn heading(data: &SearchData, shown: usize, window: Window, screen: &Screen) -> String {
    let total = data.total;
    let mark = files_mark(screen);
    let is_longer_than_any_list = shown == HITS_MAX && window.offset + (shown as u64) < total;
    if is_longer_than_any_list {
        message_line(screen, msg!("list-total-cut", total, shown))
            + &message_line(screen, msg!("list-legend", mark))
    } else {
        message_line(
            screen,
            msg!("list-total", total, files = data.with_files, mark),
        )
    }
}

fn table(entries: &[Entry], screen: &Screen) -> String {
    let language = screen.language;
    let number_width = entries.len().to_string().len().max(3);
    let types: Vec<String> = entries.iter().map(|entry| type_of(entry, screen)).collect();
    let type_heading = language.say(msg!("list-column-type"));
    let type_widths = types.iter().chain([&type_heading]).map(|text| text.width());
    let type_width = type_widths.max().unwrap_or_default();
    let users_heading = language.say(msg!("list-column-users"));
    let users_width = users_heading.width();

    let columns = |number: &str, mark: &str, sort: &str, users: &str| {
        let sort = padded(sort, type_width);
        format!("{number:>number_width$} {mark} {sort} {users:>users_width$}  ")
    };
    let number_heading = language.say(msg!("list-column-number"));
    let margin = columns(&number_heading, " ", &type_heading, &users_heading);
    let text_width = screen.width.saturating_sub(margin.width());

    let title_heading = language.say(msg!("list-column-title"));
    let mut text = format!("{margin}{}\n", truncate(&title_heading, text_width));
    for (number, (entry, sort)) in (1_usize..).zip(entries.iter().zip(&types)) {
        let users = match entry.adopters.in_use {
            0 => String::new(),
            count => count.to_string(),
        };
        text += &columns(&number.to_string(), mark(entry, screen), sort, &users);
        text += &title_and_summary(entry, text_width, screen);
        text.push('\n');
    }
    text
}

fn type_of(entry: &Entry, screen: &Screen) -> String {
    // The full names, such as "service to join", would take the room of the summary.
    let name = if entry.is_joinable() {
        labels::kind(
            screen.language,
            kreisnetz_entries::kind::Kind::Service.name(),
        )
    } else {
        labels::sort(screen.language, entry)
    };
    let first_of_several = [" or ", " oder "]
        .iter()
        .find_map(|or| Some(name.split_once(or)?.0));
    truncate(
        &terminal::line(first_of_several.unwrap_or(&name)),
        TYPE_WIDTH_MAX,
    )
}

const fn files_mark(screen: &Screen) -> &'static str {
    if screen.is_utf8 { "↓" } else { "*" }
}

const fn mark(entry: &Entry, screen: &Screen) -> &'static str {
    if entry.recalled || entry.publisher.disputed {
        "!"
    } else if entry.files.is_some() {
        files_mark(screen)
    } else {
        " "
    }
}

/// Fits both into `width` columns. Beside a summary, the title gets at most three fifths of them.
fn title_and_summary(entry: &Entry, width: usize, screen: &Screen) -> String {
    let title = line(&entry.title);
    let short_title = truncate(title.trim(), width * 3 / 5);
    let room = width.saturating_sub(short_title.width() + SEPARATOR.width());
    match &entry.summary {
        Some(summary) if room >= SUMMARY_WIDTH_MIN => {
            let summary = truncate(&line(summary), room);
            screen.bold(&short_title) + SEPARATOR + &screen.dim(&summary)
        }
        _ => screen.bold(&truncate(title.trim(), width)),
    }
}

/// Returns the columns of an entry in a pipe. Only title and summary depend on the language.
fn record(entry: &Entry) -> Vec<String> {
    let standing = search::objection(entry).unwrap_or(match entry.publisher.admission {
        Admission::Own | Admission::Founding | Admission::Admitted => "ok",
        Admission::Pending | Admission::Blocked => "not-admitted",
    });
    let source = if entry.files.is_some() {
        "files"
    } else {
        "link"
    };
    vec![
        entry.reference.to_string(),
        entry
            .subtype
            .clone()
            .unwrap_or_else(|| entry.kind.to_string()),
        entry.adopters.in_use.to_string(),
        source.to_owned(),
        entry
            .last_change()
            .unwrap_or(entry.updated.day())
            .to_string(),
        standing.to_owned(),
        line(&entry.title),
        entry.summary.as_ref().map(line).unwrap_or_default(),
    ]
}
