//! `compare`: shows entries side by side, as text, JSON or a table.

use std::collections::BTreeSet;
use std::iter::once;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, CompareData, CompareKey, CompareRequest, Entry};
use kreisnetz_entries::county;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::text::shorten;
use kreisnetz_wording::comparison;
use kreisnetz_wording::comparison::Row;
use kreisnetz_wording::entry::age_notes;
use kreisnetz_wording::text::line;

use crate::connect::open;
use crate::render::layout::{hanging, message_line, sources};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Keys of the rows that are too wide for a terminal.
const WIDE_ROWS: [CompareKey; 2] = [CompareKey::UsedBy, CompareKey::Contact];

/// Keys of the rows whose text is shortened if the table does not fit the screen.
const LONG_ROWS: [CompareKey; 2] = [CompareKey::Summary, CompareKey::Requirements];
/// Number of lines that such a text keeps, roughly.
const SHORTENED_LINES: usize = 3;
/// Width of the labels and of the ends of lines that stay empty, roughly.
const UNUSED_WIDTH: usize = 30;

/// Keys of the comparison rows, most important first.
const ROW_PRIORITY: [CompareKey; 19] = [
    CompareKey::Summary,
    CompareKey::Requirements,
    CompareKey::Changed,
    CompareKey::Title,
    CompareKey::InUse,
    CompareKey::Year,
    CompareKey::Once,
    CompareKey::Available,
    CompareKey::Joinable,
    CompareKey::Licence,
    CompareKey::Conditions,
    CompareKey::Covers,
    CompareKey::NamedUsers,
    CompareKey::Publisher,
    CompareKey::MirroredFrom,
    CompareKey::State,
    CompareKey::MaintainedUntil,
    CompareKey::Privacy,
    CompareKey::Accessibility,
];

/// Minimum number of rows, regardless of terminal height.
const ROWS_MIN: usize = 4;

#[derive(clap::Parser, Debug)]
#[command(name = "compare", aliases = ["vergleiche", "vergleichen", "vergleich"])]
pub(super) struct CompareArgs {
    #[arg(value_name = "REF", required = true)]
    references: Vec<String>,
    #[arg(long)]
    only_diff: bool,
    #[arg(long)]
    all: bool,
}

pub(super) async fn run(session: &mut Session<'_>, args: CompareArgs) -> Result<u8, Failure> {
    let mut references = session.references(&args.references)?;
    let are_counties = references
        .iter()
        .all(|name| Reference::split(name).publisher.is_none() && county::find(name).is_ok());
    if are_counties {
        for name in &mut references {
            *name = format!("{name}/{}", Kind::County.name());
        }
    }

    let request = CompareRequest {
        references,
        only_diff: args.only_diff,
        lang: session.output.language,
    };
    let result = open(session).await?.call(&request).await;
    let response = result.map_err(|failure| match failure.code() {
        // The profiles of other counties are no substitute.
        ErrorCode::NotFound if are_counties => {
            Failure::new(ErrorCode::NotFound, failure.message().clone())
                .hint(msg!("hint-not_found-compare_counties"))
        }
        _ => failure,
    })?;

    let mut screen = session.screen.clone();
    if args.all {
        screen.height = None;
    }
    session
        .output
        .write_response(&response, || render(&response, &screen))?;
    Ok(0)
}

/// Renders the comparison table. Drops rows that do not fit on the terminal.
pub fn render(response: &ApiResponse<CompareData>, screen: &Screen) -> String {
    let data = &response.data;
    let mut rows = comparison::rows(screen.language, data);
    if screen.layout() == Layout::Pipe {
        let mut table = empty_table(data, screen);
        for row in rows {
            let texts = once(row.key.name().to_owned()).chain(row.texts);
            table.row(texts.map(Cell::literal).collect());
        }
        return table.render();
    }

    if screen.layout() == Layout::Terminal && data.items.iter().all(Entry::is_adoptable) {
        rows.retain(|row| !WIDE_ROWS.contains(row.key));
    }
    if has_title_headings(data, screen) {
        rows.retain(|row| *row.key != CompareKey::Title);
    }

    let mut out = render_page(data, &rows, false, screen);
    if screen.layout() == Layout::Terminal && !screen.fits(&out) {
        let line_chars = screen.width.saturating_sub(UNUSED_WIDTH) / data.items.len();
        let chars = (SHORTENED_LINES * line_chars).max(UNUSED_WIDTH);
        let long = rows.iter_mut().filter(|row| LONG_ROWS.contains(row.key));
        for text in long.flat_map(|row| &mut row.texts) {
            *text = shorten(text, chars).to_string();
        }
        out = render_page(data, &rows, true, screen);
    }
    while screen.layout() == Layout::Terminal && rows.len() > ROWS_MIN && !screen.fits(&out) {
        let least_important = (0..rows.len()).max_by_key(|index| drop_order(rows[*index].key));
        rows.remove(least_important.unwrap_or_default());
        out = render_page(data, &rows, true, screen);
    }
    out
}

/// Ranks a row for removal when the table does not fit the screen. The row with the greatest value
/// is dropped first.
fn drop_order(key: &CompareKey) -> usize {
    let position = ROW_PRIORITY.iter().position(|important| important == key);
    position.unwrap_or(usize::MAX)
}

fn empty_table<'a>(data: &CompareData, screen: &'a Screen) -> Table<'a> {
    let mut columns = vec![Column::text(screen, msg!("column-compared"))];
    if has_title_headings(data, screen) {
        columns.extend(
            data.items
                .iter()
                .map(|item| Column::named(item.title.as_untrusted())),
        );
    } else {
        columns.extend(data.items.iter().map(|item| Column::named(&item.reference)));
    }
    Table::new(screen, columns)
}

/// Whether the titles head the columns. References are longer, but always tell the entries apart.
fn has_title_headings(data: &CompareData, screen: &Screen) -> bool {
    let titles: BTreeSet<String> = data.items.iter().map(|item| line(&item.title)).collect();
    screen.layout() == Layout::Terminal
        && data.items.iter().all(Entry::is_adoptable)
        && titles.len() == data.items.len()
}

fn render_page(
    data: &CompareData,
    rows: &[Row<'_>],
    is_truncated: bool,
    screen: &Screen,
) -> String {
    let mut table = empty_table(data, screen);
    for row in rows.iter().filter(|row| row.common.is_none()) {
        let texts = once(&row.label).chain(&row.texts);
        table.row(texts.map(Cell::literal).collect());
    }
    let mut text = table.render_wrapped();
    text += &render_notes(data, rows, screen);
    if is_truncated {
        text.push_str(&message_line(screen, msg!("compared-shortened")));
    }

    text
}

/// Renders what the table leaves out, and how to read its figures.
fn render_notes(data: &CompareData, rows: &[Row<'_>], screen: &Screen) -> String {
    let mut text = String::new();
    for note in age_notes(screen.language, &data.items) {
        text.push_str(&hanging(screen, "", 0, &note, None));
    }

    let common: Vec<_> = rows
        .iter()
        .filter_map(|row| row.common.as_deref())
        .collect();
    if !common.is_empty() {
        text.push_str(&message_line(
            screen,
            msg!("compared-common", facts = common.join("; ")),
        ));
    }
    if data.equal > 0 {
        text.push_str(&message_line(
            screen,
            msg!("compare_equal", count = data.equal),
        ));
    }

    if let Some(note) = comparison::price_note(screen.language, data) {
        text.push_str(&hanging(screen, "", 0, &note, None));
    }
    let has_counties = data.items.iter().any(|item| item.kind == Kind::County);
    if has_counties {
        text.push_str(&sources(screen));
    }
    text
}
