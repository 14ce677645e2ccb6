//! View models for the tables, figures and details in `parts.html`.

use kreisnetz_api::ContactInfo;
use kreisnetz_wording::text::line;

use crate::links::{label, mailto};
use crate::rich_text::Span;

/// A table whose first column contains row headers.
#[derive(Default)]
pub(crate) struct Table {
    pub(crate) caption: String,
    pub(crate) headings: Vec<Cell>,
    pub(crate) rows: Vec<Row>,
}

#[derive(Default)]
pub(crate) struct Row {
    /// Heading of the row group that starts here, if any.
    pub(crate) group: String,
    pub(crate) cells: Vec<Cell>,
    /// Whether the row is about the reader's county.
    pub(crate) is_ours: bool,
}

/// A table cell. Empty fields are not rendered.
#[derive(Clone, Default)]
pub(crate) struct Cell {
    pub(crate) text: String,
    pub(crate) href: String,
    /// Small print below the text.
    pub(crate) note: String,
    /// Badge for the best value in a row, such as "die meisten".
    pub(crate) badge: String,
    /// Whether this heading cell belongs to a numeric column.
    pub(crate) is_numeric: bool,
}

/// A prominently displayed number with its label.
pub(crate) struct Figure {
    pub(crate) value: String,
    pub(crate) label: String,
    /// Where the page lists what is counted. May be empty.
    pub(crate) href: &'static str,
}

impl Figure {
    pub(crate) const fn new(value: String, label: String, href: &'static str) -> Self {
        Self { value, label, href }
    }
}

/// Lines of text under one heading.
pub(crate) struct Detail {
    pub(crate) name: String,
    pub(crate) lines: Vec<Vec<Span>>,
}

impl Table {}

impl Row {
    pub(crate) fn new(cells: Vec<Cell>, is_ours: bool) -> Self {
        Self {
            cells,
            is_ours,
            ..Self::default()
        }
    }
}

impl Cell {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    pub(crate) fn link(self, href: String) -> Self {
        Self {
            text: label(self.text, &href),
            href,
            ..self
        }
    }

    pub(crate) fn note(self, note: impl Into<String>) -> Self {
        Self {
            note: note.into(),
            ..self
        }
    }

    pub(crate) fn numeric(self) -> Self {
        Self {
            is_numeric: true,
            ..self
        }
    }
}

impl Detail {
    pub(crate) fn new(name: String, lines: impl IntoIterator<Item = String>) -> Self {
        Self {
            name,
            lines: lines
                .into_iter()
                .map(|text| vec![Span::plain(&text)])
                .collect(),
        }
    }

    pub(crate) fn contact(name: String, contact: &ContactInfo) -> Self {
        let mut detail = Self::new(
            name,
            [&contact.role].into_iter().chain(&contact.phone).map(line),
        );
        let email = contact.email.as_untrusted();
        detail.lines.push(vec![Span::link(email, mailto(email))]);
        detail
    }
}

/// Whether any of `details` has something to show.
pub(crate) fn has_lines(details: &[Detail]) -> bool {
    details.iter().any(|detail| !detail.lines.is_empty())
}
