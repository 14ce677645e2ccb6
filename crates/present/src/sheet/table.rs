//! A localised table with typed cells.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Day, Entry, UntrustedText, terminal};

use crate::wording::recalls;
use crate::wording::text::line;

/// A column: the message key of its heading, and a function that builds its cells.
type Column<'a, T> = (&'a str, &'a dyn Fn(&T) -> Cell);

#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Cell {
    Empty,
    /// A text cell. It is never converted to a number.
    Text(String),
    /// Highlighted text about a recall.
    Alert(String),
    Number(u64),
    /// An amount in euro cents.
    Cents(u64),
    Day(Day),
}

/// A table with a heading for each column.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Sheet {
    /// Label of the tab: up to 31 characters, without any of `[]:*?/\`.
    pub name: String,
    pub headings: Vec<String>,
    /// The data rows. Each row has one cell per heading.
    pub rows: Vec<Vec<Cell>>,
}

impl Cell {
    /// Creates a sanitised text cell, or `Empty` if no text remains.
    pub fn text(text: impl AsRef<str>) -> Self {
        let clean = terminal::line(text.as_ref());
        if clean.is_empty() {
            Self::Empty
        } else {
            Self::Text(clean)
        }
    }

    pub(crate) fn optional(text: Option<String>) -> Self {
        text.map_or(Self::Empty, Self::text)
    }

    pub(crate) fn alert(text: Option<String>) -> Self {
        text.map_or(Self::Empty, |text| Self::Alert(terminal::line(&text)))
    }

    /// Creates a cell with a solution's name, highlighted if the solution is recalled.
    pub(crate) fn marked(language: Language, name: String, is_recalled: bool) -> Self {
        if is_recalled {
            Self::alert(Some(recalls::marked(language, name, true)))
        } else {
            Self::text(name)
        }
    }

    pub(crate) fn title(language: Language, entry: &Entry) -> Self {
        Self::marked(language, line(&entry.title), entry.recalled)
    }

    pub(crate) fn foreign<'a>(text: impl Into<Option<&'a UntrustedText>>) -> Self {
        Self::text(text.into().map_or("", UntrustedText::as_untrusted))
    }

    pub(crate) fn cents(cents: Option<u64>) -> Self {
        cents.map_or(Self::Empty, Self::Cents)
    }

    pub(crate) fn day(day: Option<Day>) -> Self {
        day.map_or(Self::Empty, Self::Day)
    }
}

impl Sheet {
    /// Builds a sheet with one row per item. `name` is a message key.
    pub(crate) fn from_items<T>(
        language: Language,
        name: &str,
        items: &[T],
        columns: &[Column<'_, T>],
    ) -> Self {
        let row = |item| columns.iter().map(|(_, cell)| cell(item)).collect();
        Self {
            name: language.say(name),
            headings: columns.iter().map(|(key, _)| language.say(key)).collect(),
            rows: items.iter().map(row).collect(),
        }
    }
}
