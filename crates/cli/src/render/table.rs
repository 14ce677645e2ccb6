//! Tables: aligned columns on a terminal, tab-separated when piped, and `name: value` lines for
//! screen readers.

mod across;

use kreisnetz_api::terminal;
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use super::layout::{hanging, padded, wrapped};
use super::screen::{Layout, Screen};

/// Number of spaces between cells.
const GAP: usize = 2;
/// Maximum width of a text cell, or half the terminal width if that is larger. References are never
/// truncated.
const TEXT_MAX: usize = 48;
/// Minimum width to which a text column is shrunk.
const TEXT_MIN: usize = 8;

/// Content type of a column.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Holds {
    Reference,
    Text,
    Number,
}

pub(crate) struct Column {
    heading: String,
    holds: Holds,
    forms: &'static [Layout],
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
    /// Text shown below each row on a terminal: a truncated title and wrapped details.
    below: Vec<(String, Vec<String>)>,
}

impl Column {
    /// Creates a column that is never truncated. `key` is the message key of its heading.
    pub(crate) fn reference(screen: &Screen, key: &str) -> Self {
        Self::new(screen, key, Holds::Reference)
    }

    /// Creates a text column.
    pub(crate) fn text(screen: &Screen, key: &str) -> Self {
        Self::new(screen, key, Holds::Text)
    }

    /// Creates a text column with `reference` as its heading.
    pub(crate) fn named(reference: &str) -> Self {
        Self {
            heading: terminal::line(reference),
            holds: Holds::Text,
            forms: &[Layout::Terminal, Layout::Pipe, Layout::Accessible],
        }
    }

    /// Creates a right-aligned numeric column.
    pub(crate) fn number(screen: &Screen, key: &str) -> Self {
        Self::new(screen, key, Holds::Number)
    }

    /// Creates a row number column, which is shown only on a terminal.
    pub(crate) fn row_number() -> Self {
        Self {
            heading: "#".to_owned(),
            holds: Holds::Text,
            forms: &[Layout::Terminal],
        }
    }

    /// Hides the column on a terminal, to save space.
    pub(crate) const fn beyond_terminal(mut self) -> Self {
        self.forms = &[Layout::Pipe, Layout::Accessible];
        self
    }

    /// Shows the column only to screen readers. Terminals show the content below the row, and
    /// programs can get it from JSON.
    pub(crate) const fn aloud(mut self) -> Self {
        self.forms = &[Layout::Accessible];
        self
    }

    /// Shows the column only in piped output.
    pub(crate) const fn for_programs(mut self) -> Self {
        self.forms = &[Layout::Pipe];
        self
    }

    fn new(screen: &Screen, key: &str, holds: Holds) -> Self {
        Self {
            heading: screen.language.say(key),
            holds,
            forms: &[Layout::Terminal, Layout::Pipe, Layout::Accessible],
        }
    }
}

impl Cell {
    /// Creates a cell whose display text and machine-readable value are the same.
    pub(crate) fn same(text: impl AsRef<str>) -> Self {
        Self::of(text.as_ref(), text.as_ref())
    }

    /// Creates a cell with display text `text` and machine-readable value `plain`.
    pub(crate) fn of(text: impl AsRef<str>, plain: impl AsRef<str>) -> Self {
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
            below: Vec::new(),
        }
    }

    /// Adds a row with one cell per column.
    pub(crate) fn row(&mut self, cells: Vec<Cell>) {
        self.rows.push(cells);
    }

    /// Adds a row with extra text, which a terminal shows below it, aligned with the second column.
    /// `title` is truncated and `more` is wrapped.
    pub(crate) fn row_over(&mut self, cells: Vec<Cell>, title: &str, more: &[String]) {
        self.rows.push(cells);
        self.below.push((
            terminal::line(title),
            more.iter().map(|text| terminal::line(text)).collect(),
        ));
    }

    /// Renders the table. Empty if it has no rows.
    pub(crate) fn text(&self) -> String {
        if self.rows.is_empty() {
            return String::new();
        }
        match self.screen.form() {
            Layout::Terminal => self.aligned(),
            Layout::Pipe => self.rows.iter().map(|row| self.tabbed(row)).collect(),
            Layout::Accessible => self
                .rows
                .iter()
                .map(|row| self.spoken(row))
                .collect::<Vec<_>>()
                .join("\n"),
        }
    }

    fn shown<'b>(&'b self, row: &'b [Cell]) -> impl Iterator<Item = (&'b Column, &'b Cell)> {
        self.columns
            .iter()
            .zip(row)
            .filter(|(column, _)| column.forms.contains(&self.screen.form()))
    }

    fn tabbed(&self, row: &[Cell]) -> String {
        let cells: Vec<&str> = self
            .shown(row)
            .map(|(_, cell)| cell.plain.as_str())
            .collect();
        cells.join("\t") + "\n"
    }

    fn spoken(&self, row: &[Cell]) -> String {
        self.shown(row)
            .filter(|(_, cell)| !cell.text.is_empty())
            .map(|(column, cell)| format!("{}: {}\n", column.heading, cell.text))
            .collect()
    }

    fn aligned(&self) -> String {
        let widths = self.widths();
        if widths.iter().map(|width| width + GAP).sum::<usize>() > self.screen.width + GAP {
            return self.stacked();
        }
        let visible: Vec<&Column> = self
            .columns
            .iter()
            .filter(|column| column.forms.contains(&Layout::Terminal))
            .collect();
        let headings: Vec<&str> = visible
            .iter()
            .map(|column| column.heading.as_str())
            .collect();
        let mut text = self.screen.strong(&joined(&visible, &headings, &widths)) + "\n";
        let indent = widths.first().map_or(0, |width| width + GAP);
        for (number, row) in self.rows.iter().enumerate() {
            let cells: Vec<&str> = self
                .shown(row)
                .map(|(_, cell)| cell.text.as_str())
                .collect();
            text.push_str(&joined(&visible, &cells, &widths));
            text.push('\n');
            let room = self.screen.width.saturating_sub(indent);
            let Some((title, more)) = self.below.get(number) else {
                continue;
            };
            let lines = std::iter::once(cut(title, room))
                .chain(more.iter().flat_map(|text| wrapped(text, room)));
            text.extend(
                lines
                    .filter(|line| !line.is_empty())
                    .map(|line| format!("{}{line}\n", " ".repeat(indent))),
            );
        }
        text
    }

    /// Renders each row as a separate block, for terminals too narrow for the columns.
    fn stacked(&self) -> String {
        let mut text = String::new();
        let indented = |line: &str| hanging(self.screen, &" ".repeat(GAP), GAP, line, None);
        for (number, row) in self.rows.iter().enumerate() {
            let cells: Vec<_> = self
                .shown(row)
                .filter(|(_, cell)| !cell.text.is_empty())
                .collect();
            let is_numbered = cells
                .first()
                .is_some_and(|(column, _)| column.heading == "#");
            let (name, others) = cells.split_at(cells.len().min(1 + usize::from(is_numbered)));
            let name: Vec<&str> = name.iter().map(|(_, cell)| cell.text.as_str()).collect();
            text += &(self.screen.strong(&name.join(" ")) + "\n");
            let others: Vec<String> = others
                .iter()
                .map(|(column, cell)| format!("{}: {}", column.heading, cell.text))
                .collect();
            let others = others.join(", ");
            let below = self
                .below
                .get(number)
                .into_iter()
                .flat_map(|(title, more)| std::iter::once(title).chain(more));
            text.extend(
                below
                    .chain([&others])
                    .filter(|line| !line.is_empty())
                    .map(|line| indented(line)),
            );
        }
        text
    }

    fn widths(&self) -> Vec<usize> {
        let visible = self
            .columns
            .iter()
            .enumerate()
            .filter(|(_, column)| column.forms.contains(&Layout::Terminal));
        let mut widths: Vec<(usize, Holds)> = visible
            .map(|(index, column)| {
                let cells = self
                    .rows
                    .iter()
                    .filter_map(|row| row.get(index))
                    .map(|cell| cell.text.width());
                let widest = cells
                    .chain([column.heading.width()])
                    .max()
                    .unwrap_or_default();
                (
                    if column.holds == Holds::Text {
                        widest.min(TEXT_MAX.max(self.screen.width / 2))
                    } else {
                        widest
                    },
                    column.holds,
                )
            })
            .collect();
        let total = widths
            .iter()
            .map(|(width, _)| width + GAP)
            .sum::<usize>()
            .saturating_sub(GAP);
        let mut excess = total.saturating_sub(self.screen.width);
        for (width, holds) in widths.iter_mut().rev() {
            if *holds == Holds::Text && *width > TEXT_MIN {
                let less = excess.min(*width - TEXT_MIN);
                *width -= less;
                excess -= less;
            }
        }
        widths.into_iter().map(|(width, _)| width).collect()
    }
}

fn joined(columns: &[&Column], cells: &[&str], widths: &[usize]) -> String {
    let cells = columns
        .iter()
        .zip(cells)
        .zip(widths)
        .map(|((column, cell), width)| match column.holds {
            Holds::Number => format!("{}{cell}", " ".repeat(width.saturating_sub(cell.width()))),
            Holds::Reference => padded(cell, *width),
            Holds::Text => padded(&cut(cell, *width), *width),
        });
    let line = cells.collect::<Vec<_>>().join(&" ".repeat(GAP));
    line.trim_end().to_owned()
}

/// Truncates `text` to `width` columns, ending in `…` if it was cut.
pub(crate) fn cut(text: &str, width: usize) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let mut kept = String::new();
    let mut used = 1;
    for character in text.chars() {
        used += character.width().unwrap_or_default();
        if used > width {
            break;
        }
        kept.push(character);
    }
    kept + "…"
}

#[cfg(test)]
mod tests {
    use super::cut;

    #[test]
    fn truncates_by_display_width() {
        assert_eq!(cut("Übergröße", 9), "Übergröße");
        assert_eq!(cut("Übergröße", 5), "Über…");
        assert_eq!(cut("漢字漢字", 5), "漢字…");
    }
}
