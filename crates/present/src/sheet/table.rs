//! A localised table with typed cells.

use super::csv;
use kreisnetz_api::i18n::{Language, day};
use kreisnetz_api::{Day, UntrustedText, terminal};

/// The message key of a heading, and a function that returns an item's cell.
type Column<'a, T> = (&'a str, &'a dyn Fn(&T) -> Cell);

#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Cell {
    Empty,
    /// Text, even if it looks like a number.
    Text(String),
    Number(u64),
    /// An amount in euro cents.
    Cents(u64),
    Day(Day),
}

/// A table with a heading for each column.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Sheet {
    pub headings: Vec<String>,
    /// Each row has one cell per heading.
    pub rows: Vec<Vec<Cell>>,
}

impl Cell {
    /// Creates a sanitised text cell, or `Empty` if no text remains.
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

    pub(super) fn foreign<'a>(text: impl Into<Option<&'a UntrustedText>>) -> Self {
        Self::text(text.into().map_or("", UntrustedText::as_untrusted))
    }

    pub(super) fn cents(cents: Option<u64>) -> Self {
        cents.map_or(Self::Empty, Self::Cents)
    }

    /// Formats the cell as input for a spreadsheet that uses `language`.
    #[must_use]
    pub fn to_input_string(&self, language: Language) -> String {
        match (self, language) {
            (Self::Empty, _) => String::new(),
            (Self::Text(text), _) => text.clone(),
            (Self::Number(number), _) => number.to_string(),
            (Self::Cents(cents), _) if cents % 100 == 0 => (cents / 100).to_string(),
            (Self::Cents(cents), Language::German) => format!("{},{:02}", cents / 100, cents % 100),
            (Self::Cents(cents), Language::English) => {
                format!("{}.{:02}", cents / 100, cents % 100)
            }
            (Self::Day(date), Language::German) => day(language, *date),
            (Self::Day(date), Language::English) => date.to_string(),
        }
    }
}

impl Sheet {
    pub(super) fn from_items<T>(
        language: Language,
        items: &[T],
        columns: &[Column<'_, T>],
    ) -> Self {
        let row = |item| columns.iter().map(|(_, cell)| cell(item)).collect();
        Self {
            headings: columns.iter().map(|(key, _)| language.say(key)).collect(),
            rows: items.iter().map(row).collect(),
        }
    }

    /// Returns CSV for spreadsheets: UTF-8 with a byte order mark, using semicolons and decimal
    /// commas for German.
    #[must_use]
    pub fn csv(&self, language: Language) -> String {
        let separator = match language {
            Language::German => ";",
            Language::English => ",",
        };
        let mut text = format!("\u{feff}{}", csv::line(self.headings.clone(), separator));
        for row in &self.rows {
            text.push_str(&csv::line(
                row.iter().map(|cell| cell.to_input_string(language)),
                separator,
            ));
        }
        text
    }
}
