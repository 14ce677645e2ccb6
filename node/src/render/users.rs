//! The table of a solution's users and their prices.

use kreisnetz_api::i18n::args;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_wording::costs::{FIGURE_HEADINGS, Row};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::{join_nonempty, line};

use super::screen::{Layout, Screen};
use super::table::{Cell, Column, Table};

/// What a table says about a user besides its price.
#[derive(Clone, Copy, Eq, PartialEq)]
pub(crate) enum Details {
    None,
    /// Its provider and its contact.
    Contacts,
}

/// Renders `rows`, indented by `indent` except for a screen reader.
///
/// A terminal has no room for texts beside the figures, so they stand below their row.
pub(crate) fn table(screen: &Screen, rows: &[Row<'_>], details: Details, indent: usize) -> String {
    let screen = &screen.amid_text();
    let is_terminal = screen.layout() == Layout::Terminal;
    let indent = if is_terminal { indent } else { 0 };
    let inner = Screen {
        width: screen.width.saturating_sub(indent),
        ..*screen
    };

    let figures: Vec<usize> = (0..FIGURE_HEADINGS.len())
        .filter(|column| rows.iter().any(|row| !row.figures()[*column].is_empty()))
        .collect();
    let mut columns = vec![Column::text(screen, "column-county")];
    for column in &figures {
        columns.push(Column::number(screen, FIGURE_HEADINGS[*column]));
    }
    columns.push(Column::text(screen, "heading-notes").hide_on_terminal());

    let mut table = Table::new(&inner, columns);
    for row in rows {
        let notes = notes(screen, row, details);
        let mut cells = vec![Cell::literal(line(&row.user.publisher.name))];
        for column in &figures {
            cells.push(Cell::literal(row.figures()[*column]));
        }
        cells.push(Cell::literal(notes.join("; ")));
        table.row_with_details(cells, "", &notes);
    }

    let mut text = String::new();
    for table_line in table.render().split_inclusive('\n') {
        text += &" ".repeat(indent);
        text += table_line;
    }
    text
}

fn notes(screen: &Screen, row: &Row<'_>, details: Details) -> Vec<String> {
    let language = screen.language;
    let user = row.user;
    let mut terms = Vec::new();
    if user.stage != Stage::Operation {
        terms.push(labels::stage(language, user.stage));
    }
    terms.push(row.note.clone());

    let mut contact = None;
    if details == Details::Contacts {
        if let Some(name) = &user.provider {
            terms.push(language.text("sourcing-provider", &args!["name" => name]));
        }
        contact = user.contact.as_ref().map(labels::format_contact);
    }

    let mut notes = vec![join_nonempty(terms, "; ")];
    notes.extend(contact);
    notes.retain(|note| !note.is_empty());
    notes
}
