//! The cells of a spreadsheet, independent of the file format, and the limits on their size.

use std::collections::BTreeMap;

/// Maximum number of non-empty cells in a file. The node parses uploaded tables, so they must fit
/// into its memory.
const CELLS_MAX: usize = 150_000;
/// Each row counts as this many extra cells towards `CELLS_MAX`, to account for its memory
/// overhead.
const CELLS_PER_ROW: usize = 8;
/// Maximum total size of the text in all cells. Repeated cells and shared strings count each time.
const TEXT_BYTES_MAX: usize = 8 * 1024 * 1024;
/// Maximum number of sheets in a file.
pub(super) const SHEETS_MAX: usize = 64;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum ReadError {
    Format,
    TooLarge,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Cell {
    /// The cell's value as text. Dates are in ISO format, and numbers look like `1234.5 €`.
    pub(super) text: String,
    pub(super) font: Font,
    /// Whether the cell has an error value, or a formula without a stored result.
    pub(super) is_error: bool,
    /// Whether the cell is merged with cells above or below it.
    pub(super) spans_rows: bool,
    /// Number of cells to its right that it is merged with.
    pub(super) spans_columns: u32,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Font {
    pub(super) is_bold: bool,
    /// Whether any of the text is struck through.
    pub(super) is_struck: bool,
    /// Whether the text or its background has a colour.
    pub(super) is_coloured: bool,
}

impl Cell {
    pub(super) fn from_text(text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// Creates a cell from a number and its unit.
    ///
    /// The number is rounded to two decimal places, because a dot followed by three digits would be
    /// parsed as a thousands separator.
    pub(super) fn from_number(number: f64, unit: &str) -> Self {
        let number = number * if unit.contains('%') { 100.0 } else { 1.0 };
        let number = format!("{number:.2}");
        let text = format!("{} {unit}", number.trim_end_matches(".00"));
        Self::from_text(text.trim_end())
    }

    pub(super) fn error() -> Self {
        Self {
            is_error: true,
            ..Self::default()
        }
    }

    fn size(&self) -> usize {
        self.text.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        !self.is_error && self.text.trim().is_empty()
    }
}

#[derive(Debug, Default)]
pub(super) struct Row {
    /// The non-empty cells, by 0-based column index.
    pub(super) cells: BTreeMap<u32, Cell>,
    pub(super) is_hidden: bool,
    /// Number of fields in a CSV record, including empty ones. 0 for other formats.
    pub(super) fields: usize,
    /// Whether this CSV record has an unclosed quotation mark.
    pub(super) has_open_quote: bool,
}

#[derive(Debug, Default)]
pub(super) struct Sheet {
    pub(super) name: String,
    pub(super) is_hidden: bool,
    /// The non-empty rows, by 0-based index.
    pub(super) rows: BTreeMap<u32, Row>,
    /// Maps the first index of each range of hidden columns to its last index.
    pub(super) hidden_columns: BTreeMap<u32, u32>,
}

/// Enforces the size limits while a file is read.
#[derive(Default)]
pub(super) struct Budget {
    cells: usize,
    bytes: usize,
}

impl Budget {
    pub(super) fn charge(&mut self, bytes: usize) -> Result<(), ReadError> {
        self.cells += 1;
        self.bytes += bytes;
        if self.cells > CELLS_MAX || self.bytes > TEXT_BYTES_MAX {
            return Err(ReadError::TooLarge);
        }
        Ok(())
    }
}

impl Sheet {
    /// Stores a cell, unless it is empty.
    pub(super) fn insert(
        &mut self,
        (row, column): (u32, u32),
        cell: Cell,
        budget: &mut Budget,
    ) -> Result<(), ReadError> {
        if !cell.is_empty() && !self.rows.contains_key(&row) {
            budget.cells += CELLS_PER_ROW;
        }
        if cell.is_error || !cell.text.is_empty() {
            budget.charge(cell.size())?;
        }
        if !cell.is_empty() {
            self.rows.entry(row).or_default().cells.insert(column, cell);
        }
        Ok(())
    }

    pub(super) fn is_column_hidden(&self, column: u32) -> bool {
        let run = self.hidden_columns.range(..=column).next_back();
        run.is_some_and(|(_, last)| column <= *last)
    }

    fn cell_mut(&mut self, (row, column): (u32, u32)) -> Option<&mut Cell> {
        self.rows.get_mut(&row)?.cells.get_mut(&column)
    }

    /// Merges the cells from `first` to `last`. The first cell's value is copied to each non-empty
    /// row in the range.
    pub(super) fn merge(
        &mut self,
        first: (u32, u32),
        last: (u32, u32),
        budget: &mut Budget,
    ) -> Result<(), ReadError> {
        if last <= first {
            return Ok(());
        }
        let Some(cell) = self.cell_mut(first) else {
            return Ok(());
        };

        let (first_row, first_column) = first;
        let (last_row, last_column) = last;
        budget.charge(cell.size())?;
        cell.spans_rows = last_row > first_row;
        cell.spans_columns = last_column.saturating_sub(first_column);

        let cell = cell.clone();
        let covered = self.rows.range(first_row..=last_row).skip(1);
        for row in covered.map(|(row, _)| *row).collect::<Vec<_>>() {
            self.insert((row, first_column), cell.clone(), budget)?;
        }
        Ok(())
    }
}

/// Returns the letters of a column, such as `C` for 2.
pub(super) fn column_name(column: u32) -> String {
    let mut letters = String::new();
    let mut rest = u64::from(column) + 1;
    while rest > 0 {
        letters.insert(0, char::from(b'A' + ((rest - 1) % 26) as u8));
        rest = (rest - 1) / 26;
    }
    letters
}
