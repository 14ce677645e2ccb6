//! Entries side by side: one row for each property, one column for each entry.

use kreisnetz_api::i18n::args;
use kreisnetz_api::sheet::comparison::plain;
use kreisnetz_api::wording::text::joined;
use kreisnetz_api::wording::{comparison, costs};
use kreisnetz_api::{Answer, CompareData, Entry};
use kreisnetz_entries::kind::Kind;

use super::layout::{next_commands, said, sources};
use super::screen::{Layout, Screen};
use super::table::{Cell, Column, Table};

/// Rows that a terminal leaves to `show` and spreadsheets, because their words take too much room.
const TOO_WIDE: [&str; 3] = ["publisher", "used_by", "contact"];
/// Entries of a paper at most.
const PAPER_MAX: usize = 4;

/// Returns the rows, and how many are equal.
#[must_use]
pub fn text(answer: &Answer<CompareData>, screen: &Screen) -> String {
    let (data, language) = (&answer.data, screen.language);
    let of_solutions = data.items.iter().all(Entry::is_solution);
    let mut columns = vec![Column::text(screen, "column-compared")];
    columns.extend(data.items.iter().map(|item| Column::named(&item.reference)));
    let mut table = Table::new(screen, columns);
    let rows: Vec<_> = match screen.form() {
        Layout::Pipe => data.rows.iter().collect(),
        Layout::Terminal if of_solutions => comparison::rows(data)
            .filter(|row| !TOO_WIDE.contains(&row.key.as_str()))
            .collect(),
        _ => comparison::rows(data).collect(),
    };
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
    if of_solutions {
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
