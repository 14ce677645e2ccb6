//! Tables, figures and key data, as the templates in `parts.html` show them.

use kreisnetz_api::ContactNote;
use kreisnetz_api::wording::text::line;

use crate::links::{label, mailto};
use crate::rich_text::Span;

/// A table whose first cell heads each row. On a narrow screen each row becomes a card.
#[derive(Default)]
pub(crate) struct Table {
    pub(crate) caption: String,
    pub(crate) headings: Vec<Cell>,
    pub(crate) rows: Vec<Row>,
}

#[derive(Default)]
pub(crate) struct Row {
    /// The heading of a group of rows that begins here.
    pub(crate) group: String,
    pub(crate) cells: Vec<Cell>,
    /// Whether it is about the reader's county.
    pub(crate) is_ours: bool,
}

/// A cell; what is empty is left out.
#[derive(Clone, Default)]
pub(crate) struct Cell {
    pub(crate) text: String,
    pub(crate) href: String,
    /// Small print below the text.
    pub(crate) note: String,
    /// "die meisten".
    pub(crate) praise: String,
    /// A picture of what the row says in words.
    pub(crate) bars: Vec<Bar>,
    /// Of a heading: whether its column holds numbers.
    pub(crate) is_numeric: bool,
}

/// A rectangle in a picture of 100 by 16 units, centred vertically.
#[derive(Clone)]
pub(crate) struct Bar {
    pub(crate) class: &'static str,
    pub(crate) from: f64,
    pub(crate) width: f64,
    pub(crate) height: f64,
}

/// A large number with its meaning.
pub(crate) struct Figure {
    pub(crate) value: String,
    pub(crate) label: String,
    pub(crate) note: String,
}

/// Key data under one heading.
pub(crate) struct Detail {
    pub(crate) name: String,
    pub(crate) lines: Vec<Vec<Span>>,
}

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

    /// Adds a bar that shows a value in relation to the highest one.
    pub(crate) fn share(self, value: u64, highest: u64) -> Self {
        let bar = |class, width, height| Bar {
            class,
            from: 0.0,
            width,
            height,
        };
        let width = 100.0 * value as f64 / highest.max(1) as f64;
        Self {
            bars: vec![bar("grid", 100.0, 1.0), bar("full", width, 10.0)],
            ..self
        }
    }
}

impl Bar {
    pub(crate) fn path(&self) -> String {
        let Self {
            from,
            width,
            height,
            ..
        } = self;
        format!(
            "M{from:.1} {}h{width:.1}v{height}H{from:.1}z",
            (16.0 - height) / 2.0
        )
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

    pub(crate) fn contact(name: String, contact: &ContactNote) -> Self {
        let mut detail = Self::new(
            name,
            [&contact.role].into_iter().chain(&contact.phone).map(line),
        );
        let email = contact.email.as_untrusted();
        detail.lines.push(vec![Span::link(email, mailto(email))]);
        detail
    }
}
