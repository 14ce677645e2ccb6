//! Output of `compare`: one row per property, one column per entry.

use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{Answer, CompareData, CompareRow, Entry};
use kreisnetz_entries::kind::Kind;
use kreisnetz_present::sheet::comparison::plain;
use kreisnetz_present::wording::entry::age_notes;
use kreisnetz_present::wording::text::joined;
use kreisnetz_present::wording::{comparison, costs};

use super::layout::{hanging, next_commands, said, sources};
use super::screen::{Layout, Screen};
use super::table::{Cell, Column, Table};

/// Rows that are too wide for a terminal. They remain available in `show` and in spreadsheets.
const TOO_WIDE: [&str; 3] = ["publisher", "used_by", "contact"];
/// Maximum number of entries in a council paper.
const PAPER_MAX: usize = 4;

/// Rows to keep when comparing solutions in a short terminal, most important first.
const IMPORTANT: [&str; 13] = [
    "mirrored_from",
    "title",
    "in_use",
    "year_range",
    "once_range",
    "unit_prices",
    "five_years_range",
    "state",
    "effort_days_range",
    "licence",
    "maintenance",
    "privacy",
    "accessibility",
];
/// Rows with the publisher's own costs. They are dropped first, because the cost range rows already
/// include them.
const OF_PUBLISHER: [&str; 3] = ["five_years", "once", "year"];
/// Minimum number of rows, regardless of terminal height.
const ROWS_MIN: usize = 4;

/// Renders the comparison and the number of equal rows. On a terminal, drops rows until the output
/// fits, so that the headings stay visible.
#[must_use]
pub fn text(answer: &Answer<CompareData>, screen: &Screen) -> String {
    let data = &answer.data;
    let of_solutions = data.items.iter().all(Entry::is_solution);
    let mut rows: Vec<_> = match screen.form() {
        Layout::Pipe => data.rows.iter().collect(),
        Layout::Terminal if of_solutions => comparison::rows(data)
            .filter(|row| !TOO_WIDE.contains(&row.key.as_str()))
            .collect(),
        _ => comparison::rows(data).collect(),
    };
    let mut text = page(data, &rows, false, screen);
    while screen.form() == Layout::Terminal && rows.len() > ROWS_MIN && !screen.fits(&text) {
        let least = (0..rows.len()).max_by_key(|place| rank(&rows[*place].key));
        rows.remove(least.unwrap_or_default());
        text = page(data, &rows, true, screen);
    }
    text
}

/// Rows with a higher rank are dropped first.
fn rank(key: &str) -> (bool, usize) {
    let place = IMPORTANT.iter().position(|important| *important == key);
    (OF_PUBLISHER.contains(&key), place.unwrap_or(usize::MAX))
}

fn page(data: &CompareData, rows: &[&CompareRow], is_shortened: bool, screen: &Screen) -> String {
    let language = screen.language;
    let mut columns = vec![Column::text(screen, "column-compared")];
    columns.extend(data.items.iter().map(|item| Column::named(&item.reference)));
    let mut table = Table::new(screen, columns);
    let mut common = Vec::new();
    for row in rows {
        if screen.form() != Layout::Pipe
            && let Some(words) = comparison::common(language, data, row)
        {
            common.push(words);
            continue;
        }
        let mut cells = vec![Cell::of(comparison::name(language, data, row), &row.key)];
        let words = comparison::cells(language, data, row);
        cells.extend(
            words
                .iter()
                .zip(&row.cells)
                .map(|(words, cell)| Cell::of(words, plain(cell))),
        );
        table.row(cells);
    }
    let mut text = table.across();
    if screen.form() == Layout::Pipe {
        return text;
    }
    for note in age_notes(language, &data.items) {
        text.push_str(&hanging(screen, "", 0, &note, None));
    }
    if !common.is_empty() {
        text.push_str(&said(
            screen,
            "compared-common",
            &args!["facts" => common.join("; ")],
        ));
    }
    if data.equal > 0 {
        text.push_str(&said(
            screen,
            "compare_equal",
            &args!["count" => data.equal],
        ));
    }
    if data.rows.iter().any(|row| row.key == "five_years_range") {
        text.push_str(&said(
            screen,
            "cost-compared",
            &args!["basis" => costs::basis(language, data.population)],
        ));
    }
    if data
        .items
        .iter()
        .any(|item| item.kind == Kind::County.name())
    {
        text.push_str(&sources(screen));
    }
    if is_shortened {
        text.push_str(&said(screen, "compared-shortened", &Args::default()));
    }
    if data.items.iter().all(Entry::is_solution) {
        let references = data
            .items
            .iter()
            .take(PAPER_MAX)
            .map(|item| item.reference.clone());
        text.push_str(&next_commands(
            screen,
            &["next-paper"],
            &args!["ref" => joined(references, " ")],
        ));
    }
    text
}
