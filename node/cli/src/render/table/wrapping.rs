//! Tables whose cells wrap instead of being truncated.

use unicode_width::UnicodeWidthStr;

use super::{GAP, Table};
use crate::fit;
use crate::render::layout::{Fact, facts, padded};
use crate::render::screen::Layout;

/// Minimum width at which wrapped text is still readable.
const READABLE_WIDTH_MIN: usize = 16;
/// Maximum number of lines per cell.
const LINES_MAX: usize = 12;

impl Table<'_> {
    /// Renders the table with wrapped cells. If the terminal is too narrow, the columns are printed
    /// one below the other.
    pub(crate) fn render_wrapped(&self) -> String {
        if self.screen.layout() != Layout::Terminal || self.rows.is_empty() {
            return self.render();
        }
        // Split the headings, and then long words, if that preserves the side-by-side layout.
        match self
            .column_widths(widest_word, UnicodeWidthStr::width)
            .or_else(|| self.column_widths(widest_word, widest_part))
            .or_else(|| self.column_widths(|_| 0, widest_part))
        {
            Some(widths) => self.render_side_by_side(&widths),
            None => self.render_blocks(),
        }
    }

    /// Returns column widths that fit the terminal, or `None` if that is impossible.
    ///
    /// `cell` and `heading` compute the minimum width of each.
    fn column_widths(
        &self,
        cell: fn(&str) -> usize,
        heading: fn(&str) -> usize,
    ) -> Option<Vec<usize>> {
        let full: Vec<usize> = self.widest(UnicodeWidthStr::width, UnicodeWidthStr::width);
        let unsplit = self.widest(cell, heading);
        let mut widths = Vec::new();
        for (unsplit_width, full_width) in unsplit.into_iter().zip(&full) {
            let readable_width = READABLE_WIDTH_MIN.min(*full_width);
            widths.push(unsplit_width.max(readable_width));
        }

        let gaps = GAP * widths.len().saturating_sub(1);
        let spare = self
            .screen
            .width
            .checked_sub(gaps + widths.iter().sum::<usize>())?;
        widen_narrowest(&mut widths, &full, spare);
        Some(widths)
    }

    fn widest(&self, cell: impl Fn(&str) -> usize, heading: impl Fn(&str) -> usize) -> Vec<usize> {
        let cells = |index: usize| {
            self.rows
                .iter()
                .filter_map(move |row| row.get(index))
                .map(|value| cell(&value.text))
        };
        let columns = self.columns.iter().enumerate();
        columns
            .map(|(index, column)| {
                cells(index)
                    .chain([heading(&column.heading)])
                    .max()
                    .unwrap_or_default()
            })
            .collect()
    }

    fn render_side_by_side(&self, widths: &[usize]) -> String {
        let headings = self
            .columns
            .iter()
            .zip(widths)
            .map(|(column, width)| heading(&column.heading, *width));
        let mut text: String = lines(&headings.collect::<Vec<_>>(), widths)
            .iter()
            .map(|line| self.screen.bold(line) + "\n")
            .collect();

        for row in &self.rows {
            let cells = row
                .iter()
                .zip(widths)
                .map(|(cell, width)| limit_lines(wrapped(&cell.text, *width)));
            for line in lines(&cells.collect::<Vec<_>>(), widths) {
                text.push_str(&line);
                text.push('\n');
            }
        }
        text
    }

    fn render_blocks(&self) -> String {
        let block = |(index, column): (usize, &super::Column)| {
            let rows = self.rows.iter().filter_map(|row| {
                Some(Fact::with_label(&row.first()?.text, &row.get(index)?.text))
            });
            format!(
                "{}\n{}",
                self.screen.bold(&column.heading),
                facts(self.screen, &rows.collect::<Vec<_>>())
            )
        };
        self.columns.iter().enumerate().skip(1).map(block).collect()
    }
}

/// Gives `spare` cells, one at a time, to the narrowest column that is below its `full` width.
fn widen_narrowest(widths: &mut [usize], full: &[usize], spare: usize) {
    for _ in 0..spare {
        let too_narrow = widths
            .iter_mut()
            .zip(full)
            .filter(|(width, full)| **width < **full);
        let Some((narrowest, _)) = too_narrow.min_by_key(|(width, _)| **width) else {
            break;
        };
        *narrowest += 1;
    }
}

fn widest_word(text: &str) -> usize {
    text.split(' ')
        .map(UnicodeWidthStr::width)
        .max()
        .unwrap_or_default()
}

/// Returns the width of the longest part of a heading that is split after blanks and slashes.
fn widest_part(heading: &str) -> usize {
    let parts = heading.split_inclusive('/');
    parts.map(widest_word).max().unwrap_or_default()
}

/// Splits a heading after its slash, and then between words, if it exceeds `width`.
fn heading(text: &str, width: usize) -> Vec<String> {
    if text.width() <= width {
        return vec![text.to_owned()];
    }
    let parts = text.split_inclusive('/');
    parts.flat_map(|part| wrapped(part, width)).collect()
}

/// Wraps `text`. A word that exceeds `width` is split, because it would shift the columns beside it.
fn wrapped(text: &str, width: usize) -> Vec<String> {
    let lines = textwrap::wrap(text, fit::options(width).break_words(true));
    lines.into_iter().map(String::from).collect()
}

/// Joins the wrapped cells of one row into output lines.
fn lines(cells: &[Vec<String>], widths: &[usize]) -> Vec<String> {
    let height = cells.iter().map(Vec::len).max().unwrap_or_default();
    let line = |number: usize| {
        let parts = cells
            .iter()
            .zip(widths)
            .map(|(cell, width)| padded(cell.get(number).map_or("", String::as_str), *width));
        parts
            .collect::<Vec<_>>()
            .join(&" ".repeat(GAP))
            .trim_end()
            .to_owned()
    };
    (0..height).map(line).collect()
}

fn limit_lines(mut lines: Vec<String>) -> Vec<String> {
    if lines.len() > LINES_MAX {
        lines.truncate(LINES_MAX - 1);
        lines.push("…".to_owned());
    }
    lines
}
