//! A table for people, with typed cells.

use super::csv;
use crate::i18n::{Language, day};
use crate::{Day, terminal};

/// The message of a heading, and the cell of an item below it.
type Column<'a, T> = (&'a str, &'a dyn Fn(&T) -> Cell);

/// A typed cell.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Cell {
    /// An empty cell.
    Empty,
    /// A text, whatever it looks like.
    Text(String),
    /// A whole number.
    Number(u64),
    /// An amount of euros.
    Cents(u64),
    /// A day.
    Day(Day),
}

/// A table with a heading for each column.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Sheet {
    /// Headings of the columns.
    pub headings: Vec<String>,
    /// The rows, a cell for each heading.
    pub rows: Vec<Vec<Cell>>,
}

impl Cell {
    /// Returns a text, empty where it has no letter.
    pub(super) fn text(text: impl AsRef<str>) -> Self {
        let clean = terminal::line(text.as_ref());
        if clean.is_empty() {
            Self::Empty
        } else {
            Self::Text(clean)
        }
    }

    pub(super) fn optional(text: Option<String>) -> Self {
        text.map_or(Self::Empty, Self::text)
    }

    /// Returns the cell as it is typed into a spreadsheet that is set to this language.
    #[must_use]
    pub fn typed(&self, language: Language) -> String {
        match (self, language) {
            (Self::Empty, _) => String::new(),
            (Self::Text(text), _) => text.clone(),
            (Self::Number(number), _) => number.to_string(),
            (Self::Cents(cents), _) if cents % 100 == 0 => (cents / 100).to_string(),
            (Self::Cents(cents), Language::German) => format!("{},{:02}", cents / 100, cents % 100),
            (Self::Cents(cents), Language::English) => {
                format!("{}.{:02}", cents / 100, cents % 100)
            }
            (Self::Day(on), Language::German) => day(language, *on),
            (Self::Day(on), Language::English) => on.to_string(),
        }
    }
}

impl Sheet {
    pub(super) fn of<T>(language: Language, items: &[T], columns: &[Column<'_, T>]) -> Self {
        let row = |item| columns.iter().map(|(_, cell)| cell(item)).collect();
        Self {
            headings: columns.iter().map(|(key, _)| language.say(key)).collect(),
            rows: items.iter().map(row).collect(),
        }
    }

    /// Returns CSV as spreadsheets of this language expect it: UTF-8 with a byte order mark, and in
    /// German with semicolons and decimal commas.
    #[must_use]
    pub fn csv(&self, language: Language) -> String {
        let separator = match language {
            Language::German => ";",
            Language::English => ",",
        };
        let mut text = format!("\u{feff}{}", csv::line(self.headings.clone(), separator));
        for row in &self.rows {
            text.push_str(&csv::line(
                row.iter().map(|cell| cell.typed(language)),
                separator,
            ));
        }
        text
    }
}
