//! What the browsing commands print: a heading, numbered rows and one footer line.

use kreisnetz_api::i18n::msg;
use kreisnetz_api::terminal;
use kreisnetz_wording::text::join_nonempty;
use unicode_width::UnicodeWidthStr;

use super::layout::{hanging, wrapped};
use super::screen::{Layout, Mark, Screen};

/// Number of rows on a terminal, unless `--limit` is given.
pub(crate) const ROWS: u64 = 10;

/// A rendered list or view.
#[derive(Debug, Default)]
pub struct Page {
    pub text: String,
    /// A count and the next command. It goes to stderr, so that a pipe gets only `text`.
    pub footer: String,
    /// What `show` opens for each row.
    pub(crate) references: Vec<String>,
}

/// An entry, a message, a topic, a task or a county in a list. All texts may be untrusted.
#[derive(Default)]
pub(crate) struct Row {
    /// What `show` opens for this row.
    pub(crate) reference: String,
    pub(crate) needs_action: bool,
    pub(crate) title: String,
    pub(crate) sort: String,
    /// Each text begins a new line.
    pub(crate) texts: Vec<String>,
    /// The parts of the last line.
    pub(crate) details: Vec<String>,
    /// Lines with commands, which must stay in one piece to be copied.
    pub(crate) steps: String,
}

impl Page {
    /// Renders `rows` below the text `above`, numbered from 1.
    pub(crate) fn new(screen: &Screen, above: String, rows: Vec<Row>) -> Self {
        let digits = rows.len().to_string().len().max(2);
        let mut page = Self::from(above);
        for (number, row) in (1_usize..).zip(rows) {
            page.text += &row.render(screen, &format!("{number:>digits$}  "));
            page.references.push(row.reference);
        }
        page
    }

    /// Renders `rows` without numbers, so that those of the previous list stay valid.
    pub(crate) fn unnumbered(screen: &Screen, above: String, rows: &[Row]) -> Self {
        let mut page = Self::from(above);
        for row in rows {
            page.text += &row.render(screen, "  - ");
        }
        page
    }

    /// In a pipe, replaces the text with the tab-separated `records`.
    pub(crate) fn or_records(
        mut self,
        screen: &Screen,
        records: impl Iterator<Item = Vec<String>>,
    ) -> Self {
        if screen.layout() == Layout::Pipe {
            self.text.clear();
            for record in records {
                let cells: Vec<_> = record.iter().map(|cell| terminal::line(cell)).collect();
                self.text += &(cells.join("\t") + "\n");
            }
        }
        self
    }

    /// Sets the footer. Either part may be empty.
    pub(crate) fn with_footer(mut self, count: String, next: String) -> Self {
        self.footer = join_nonempty([count, next], " ");
        self
    }

    /// Sets a footer whose command opens the first row.
    pub(crate) fn with_details_footer(self, screen: &Screen, count: String) -> Self {
        let name = match self.references.first() {
            None => return self.with_footer(count, String::new()),
            Some(_) if screen.is_terminal => "1".to_owned(),
            // Row numbers work only on a terminal.
            Some(reference) => reference.clone(),
        };
        let next = screen.say(msg!("next-details", ref = name));
        self.with_footer(count, next)
    }
}

impl From<String> for Page {
    fn from(text: String) -> Self {
        Self {
            text,
            ..Self::default()
        }
    }
}

impl Row {
    fn render(&self, screen: &Screen, number: &str) -> String {
        let margin = " ".repeat(number.len());
        let mut text = self.title_lines(screen, number);

        let details = detail_lines(screen, &self.details, margin.len());
        for line in self.texts.iter().chain(&details) {
            if !terminal::is_blank(line) {
                text += &hanging(screen, &margin, margin.len(), &terminal::line(line), None);
            }
        }
        for line in terminal::block(&self.steps).lines() {
            text += &format!("{margin}{line}\n");
        }
        text
    }

    fn title_lines(&self, screen: &Screen, number: &str) -> String {
        let mut prefix = number.to_owned();
        let mut indent = number.len();
        if self.needs_action {
            prefix += &screen.mark(Mark::Warning);
            indent += "! ".width();
        }

        let mut title = terminal::line(&self.title).trim().to_owned();
        // An author must not be able to imitate the mark.
        if title.starts_with('!') {
            title = screen.say(msg!("quotation", text = title));
        }
        // A pager ends bold type at each line break, so the title is wrapped first.
        let parts = wrapped(&title, screen.columns().saturating_sub(indent));
        let bold = join_nonempty(parts.iter().map(|part| screen.bold(part)), "\n");
        let line = joined(screen, [bold, terminal::line(&self.sort)]);
        hanging(screen, &prefix, indent, &line, None)
    }
}

/// Renders the first two lines of a view. The texts may be untrusted.
pub(crate) fn heading(screen: &Screen, title: &str, details: Vec<String>) -> String {
    let mut text = String::new();
    for line in wrapped(&terminal::line(title), screen.columns()) {
        text += &(screen.bold(&line) + "\n");
    }
    for line in detail_lines(screen, &details, 0) {
        text += &hanging(screen, "", 0, &line, None);
    }
    text
}

/// Sanitises `parts` and joins them into lines. A break between two parts keeps a price with its source.
fn detail_lines(screen: &Screen, parts: &[String], indent: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for part in parts.iter().filter(|part| !part.is_empty()) {
        let part = terminal::line(part);
        match lines.last_mut() {
            Some(last)
                if indent + last.width() + " · ".width() + part.width() <= screen.columns() =>
            {
                *last = joined(screen, [last.clone(), part]);
            }
            _ => lines.push(part),
        }
    }
    lines
}

/// Joins the parts of a line that are not empty.
pub(crate) fn joined(screen: &Screen, parts: impl IntoIterator<Item = String>) -> String {
    // A screen reader would pronounce the dot.
    let separator = if screen.accessible { "; " } else { " · " };
    join_nonempty(parts, separator)
}

/// The rows that `--offset` and `--limit` select.
#[derive(Clone, Copy, Debug, Default)]
pub struct Window {
    pub offset: u64,
    pub limit: Option<u64>,
}

impl Window {
    pub(crate) fn select<T>(self, rows: impl IntoIterator<Item = T>) -> Vec<T> {
        let size = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
        let rest = rows.into_iter().skip(size(self.offset));
        rest.take(self.limit.map_or(usize::MAX, size)).collect()
    }

    /// Says how many of `total` rows are `shown`, and how to get the next ones.
    pub(crate) fn count(self, screen: &Screen, shown: usize, total: u64) -> String {
        let end = self.offset.saturating_add(shown as u64);
        let message = match shown {
            0 if total == 0 => msg!("list-none"),
            0 => msg!("list-past-end", total),
            _ if end < total => msg!("list-count-more", shown, total, offset = %end),
            _ => msg!("list-count", shown, total),
        };
        screen.say(message)
    }
}
