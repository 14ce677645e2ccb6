//! Tables: aligned columns on a terminal, tab-separated when piped, and `name: value` lines for
//! screen readers.

mod wrapping;

use std::borrow::Borrow;

use kreisnetz_api::i18n::Message;
use kreisnetz_api::terminal;
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use super::layout::{hanging, padded};
use super::screen::{Layout, Screen};

/// Number of spaces between cells.
const GAP: usize = 2;
/// Maximum width of a text cell. On wide terminals, the limit is half the terminal width instead.
const TEXT_MAX: usize = 48;
/// Minimum width to which a text column is shrunk.
const TEXT_MIN: usize = 8;

#[derive(Clone, Copy, Eq, PartialEq)]
enum ColumnKind {
    Reference,
    Text,
    Number,
}

pub(crate) struct Column {
    heading: String,
    kind: ColumnKind,
    layouts: &'static [Layout],
}

/// A table cell, with a display text and a machine-readable value.
pub(crate) struct Cell {
    text: String,
    plain: String,
}

pub(crate) struct Table<'a> {
    screen: &'a Screen,
    columns: Vec<Column>,
    rows: Vec<Vec<Cell>>,
}

impl Column {
    /// Creates a column that is never truncated.
    pub(crate) fn reference(screen: &Screen, heading: impl Borrow<Message>) -> Self {
        Self::new(screen, heading, ColumnKind::Reference)
    }

    pub(crate) fn text(screen: &Screen, heading: impl Borrow<Message>) -> Self {
        Self::new(screen, heading, ColumnKind::Text)
    }

    /// Creates a text column with an entry's reference or title as its heading.
    pub(crate) fn named(name: &str) -> Self {
        Self {
            heading: terminal::line(name),
            kind: ColumnKind::Text,
            layouts: &[Layout::Terminal, Layout::Pipe, Layout::Accessible],
        }
    }

    /// Creates a right-aligned numeric column.
    pub(crate) fn number(screen: &Screen, heading: impl Borrow<Message>) -> Self {
        Self::new(screen, heading, ColumnKind::Number)
    }

    /// Hides the column on a terminal, to save space.
    pub(crate) const fn hide_on_terminal(mut self) -> Self {
        self.layouts = &[Layout::Pipe, Layout::Accessible];
        self
    }

    /// Shows the column only in piped output.
    pub(crate) const fn pipe_only(mut self) -> Self {
        self.layouts = &[Layout::Pipe];
        self
    }

    fn new(screen: &Screen, heading: impl Borrow<Message>, kind: ColumnKind) -> Self {
        Self {
            heading: screen.say(heading),
            kind,
            layouts: &[Layout::Terminal, Layout::Pipe, Layout::Accessible],
        }
    }
}

impl Cell {
    /// Creates a cell whose display text and machine-readable value are the same.
    pub(crate) fn literal(text: impl AsRef<str>) -> Self {
        Self::new(text.as_ref(), text.as_ref())
    }

    /// Creates a cell with display text `text` and machine-readable value `plain`.
    pub(crate) fn new(text: impl AsRef<str>, plain: impl AsRef<str>) -> Self {
        Self {
            text: terminal::line(text.as_ref()),
            plain: terminal::line(plain.as_ref()),
        }
    }
}

impl<'a> Table<'a> {
    pub(crate) const fn new(screen: &'a Screen, columns: Vec<Column>) -> Self {
        Self {
            screen,
            columns,
            rows: Vec::new(),
        }
    }

    /// Adds a row with one cell per column.
    pub(crate) fn row(&mut self, cells: Vec<Cell>) {
        self.rows.push(cells);
    }

    /// Renders the table. Empty if it has no rows.
    pub(crate) fn render(&self) -> String {
        if self.rows.is_empty() {
            return String::new();
        }
        match self.screen.layout() {
            Layout::Terminal => self.render_aligned(),
            Layout::Pipe => self
                .rows
                .iter()
                .map(|row| self.render_tabbed(row))
                .collect(),
            Layout::Accessible => self
                .rows
                .iter()
                .map(|row| self.render_accessible(row))
                .collect::<Vec<_>>()
                .join("\n"),
        }
    }

    fn visible_cells<'b>(
        &'b self,
        row: &'b [Cell],
    ) -> impl Iterator<Item = (&'b Column, &'b Cell)> {
        self.columns
            .iter()
            .zip(row)
            .filter(|(column, _)| column.layouts.contains(&self.screen.layout()))
    }

    fn render_tabbed(&self, row: &[Cell]) -> String {
        let cells: Vec<&str> = self
            .visible_cells(row)
            .map(|(_, cell)| cell.plain.as_str())
            .collect();
        cells.join("\t") + "\n"
    }

    fn render_accessible(&self, row: &[Cell]) -> String {
        self.visible_cells(row)
            .filter(|(_, cell)| !cell.text.is_empty())
            .map(|(column, cell)| format!("{}: {}\n", column.heading, cell.text))
            .collect()
    }

    fn render_aligned(&self) -> String {
        let widths = self.widths();
        if widths.iter().map(|width| width + GAP).sum::<usize>() > self.screen.width + GAP {
            return self.render_stacked();
        }

        let visible: Vec<&Column> = self
            .columns
            .iter()
            .filter(|column| column.layouts.contains(&Layout::Terminal))
            .collect();
        let headings: Vec<&str> = visible
            .iter()
            .map(|column| column.heading.as_str())
            .collect();
        let mut text = self.screen.bold(&join_cells(&visible, &headings, &widths)) + "\n";

        for row in &self.rows {
            let cells: Vec<&str> = self
                .visible_cells(row)
                .map(|(_, cell)| cell.text.as_str())
                .collect();
            text.push_str(&join_cells(&visible, &cells, &widths));
            text.push('\n');
        }
        text
    }

    /// Renders each row as a separate block, for terminals too narrow for the columns.
    fn render_stacked(&self) -> String {
        let rows = self.rows.iter();
        rows.map(|row| self.render_stacked_row(row)).collect()
    }

    /// Renders the row's name in bold, and below it its other cells.
    fn render_stacked_row(&self, row: &[Cell]) -> String {
        let cells: Vec<_> = self
            .visible_cells(row)
            .filter(|(_, cell)| !cell.text.is_empty())
            .collect();
        let is_numbered = cells
            .first()
            .is_some_and(|(column, _)| column.heading == "#");
        let name_length = if is_numbered { 2 } else { 1 };
        let (name_cells, other_cells) = cells.split_at(cells.len().min(name_length));

        let labelled: Vec<String> = other_cells
            .iter()
            .map(|(column, cell)| format!("{}: {}", column.heading, cell.text))
            .collect();

        let name: Vec<&str> = name_cells
            .iter()
            .map(|(_, cell)| cell.text.as_str())
            .collect();
        let mut text = self.screen.bold(&name.join(" ")) + "\n";
        if !labelled.is_empty() {
            text += &hanging(
                self.screen,
                &" ".repeat(GAP),
                GAP,
                &labelled.join(", "),
                None,
            );
        }
        text
    }

    fn widths(&self) -> Vec<usize> {
        let visible = self
            .columns
            .iter()
            .enumerate()
            .filter(|(_, column)| column.layouts.contains(&Layout::Terminal));
        let mut widths: Vec<(usize, ColumnKind)> = visible
            .map(|(index, column)| (self.preferred_width(index, column), column.kind))
            .collect();

        let total = widths
            .iter()
            .map(|(width, _)| width + GAP)
            .sum::<usize>()
            .saturating_sub(GAP);
        let mut excess = total.saturating_sub(self.screen.width);
        for (width, kind) in widths.iter_mut().rev() {
            if *kind == ColumnKind::Text && *width > TEXT_MIN {
                let reduction = excess.min(*width - TEXT_MIN);
                *width -= reduction;
                excess -= reduction;
            }
        }
        widths.into_iter().map(|(width, _)| width).collect()
    }

    /// Returns the width of `column`, which is at `index`, before the table is shrunk to fit.
    fn preferred_width(&self, index: usize, column: &Column) -> usize {
        let cells = self.rows.iter().filter_map(|row| row.get(index));
        let widest = cells
            .map(|cell| cell.text.width())
            .chain([column.heading.width()])
            .max()
            .unwrap_or_default();
        if column.kind == ColumnKind::Text {
            widest.min(TEXT_MAX.max(self.screen.width / 2))
        } else {
            widest
        }
    }
}

fn join_cells(columns: &[&Column], cells: &[&str], widths: &[usize]) -> String {
    let cells = columns
        .iter()
        .zip(cells)
        .zip(widths)
        .map(|((column, cell), width)| match column.kind {
            ColumnKind::Number => {
                format!("{}{cell}", " ".repeat(width.saturating_sub(cell.width())))
            }
            ColumnKind::Reference => padded(cell, *width),
            ColumnKind::Text => padded(&truncate(cell, *width), *width),
        });
    let line = cells.collect::<Vec<_>>().join(&" ".repeat(GAP));
    line.trim_end().to_owned()
}

/// Truncates `text` to `width` columns, ending in `…` if it was cut.
pub(crate) fn truncate(text: &str, width: usize) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let mut truncated = String::new();
    let mut used = 1;
    for character in text.chars() {
        used += character.width().unwrap_or_default();
        if used > width {
            break;
        }
        truncated.push(character);
    }
    truncated + "…"
}

#[cfg(test)]
mod tests {
    use super::truncate;

    #[test]
    fn truncates_by_display_width() {
        assert_eq!(truncate("Übergröße", 9), "Übergröße");
        assert_eq!(truncate("Übergröße", 5), "Über…");
        assert_eq!(truncate("漢字漢字", 5), "漢字…");
    }
}
