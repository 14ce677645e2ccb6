//! Writes tables as `.xlsx` workbooks (ISO/IEC 29500).
//!
//! Spreadsheet applications guess the cell types of a CSV file, turning the AGS `03360` into 3360
//! and the version `2.1.0` into a date. Workbook cells have explicit types.

use kreisnetz_api::Day;
use kreisnetz_api::i18n::Language;
use kreisnetz_present::sheet::{Cell, Sheet};
use kreisnetz_present::wording::text::truncate_words;
use rust_xlsxwriter::{
    ExcelDateTime, Format, FormatAlign, FormatBorder, IgnoreError, Workbook, XlsxError,
};

use super::layout::wrapped;

/// Maximum number of characters per cell. Stays below the format's limit of 32,767 UTF-16 code
/// units.
const CELL_CHARS_MAX: usize = 16_000;
/// Minimum and maximum column width in characters. Longer text wraps.
const COLUMN_CHARS: (usize, usize) = (11, 42);
/// Maximum number of lines per row, given the format's height limit of 409 points.
const ROW_LINES_MAX: usize = 27;
/// Number of columns per printed page.
const COLUMNS_PER_PAGE: u16 = 8;
/// Paper size code.
const A4: u8 = 9;

/// Encodes `table` as a workbook.
///
/// # Errors
///
/// Fails if the table has more than 1,048,575 rows or 16,384 columns.
pub(crate) fn encode(table: &Sheet, language: Language) -> Result<Vec<u8>, XlsxError> {
    let mut workbook = Workbook::new();
    let sheet = workbook.add_worksheet();
    let top = Format::new()
        .set_align(FormatAlign::Top)
        .set_border(FormatBorder::Thin)
        .set_border_color("#D6DBE6");
    // The `@` format keeps a cell as text when it is edited.
    let text = top.clone().set_num_format("@").set_text_wrap();
    let heading = text.clone().set_bold().set_background_color("#E7EDF9");
    // In columns that mix text and numbers, a right-aligned number appears to belong to the next
    // column.
    let is_mixed = (0..table.headings.len()).any(|column| {
        let cells = || table.rows.iter().filter_map(|row| row.get(column));
        cells().any(|cell| matches!(cell, Cell::Text(_)))
            && cells().any(|cell| matches!(cell, Cell::Number(_) | Cell::Cents(_)))
    });
    let top = if is_mixed {
        top.set_align(FormatAlign::Left)
    } else {
        top.set_align(FormatAlign::Right).set_indent(1)
    };
    let number = top.clone().set_num_format("#,##0");
    let euros = top.clone().set_num_format(if language == Language::German {
        "#,##0.00 \"€\""
    } else {
        "\"€\"#,##0.00"
    });
    let day = top.set_num_format(if language == Language::German {
        "dd.mm.yyyy"
    } else {
        "yyyy-mm-dd"
    });
    let widths: Vec<usize> = (0..table.headings.len())
        .map(|column| width(table, column, language))
        .collect();
    sheet.set_row_height(0, height(table.headings.iter().cloned(), &widths))?;
    for (column, name) in (0..).zip(&table.headings) {
        sheet.write_string_with_format(0, column, name, &heading)?;
        sheet.set_column_width(column, widths[usize::from(column)] as f64)?;
    }
    for (row, cells) in (1..).zip(&table.rows) {
        sheet.set_row_height(
            row,
            height(
                cells.iter().map(|cell| cell.to_input_string(language)),
                &widths,
            ),
        )?;
        for (column, cell) in (0..).zip(cells) {
            match cell {
                Cell::Empty => sheet.write_blank(row, column, &number)?,
                Cell::Text(words) => sheet.write_string_with_format(
                    row,
                    column,
                    truncate_words(words, CELL_CHARS_MAX),
                    &text,
                )?,
                Cell::Number(value) => {
                    sheet.write_number_with_format(row, column, *value as f64, &number)?
                }
                Cell::Cents(cents) => {
                    sheet.write_number_with_format(row, column, *cents as f64 / 100.0, &euros)?
                }
                Cell::Day(date) => {
                    sheet.write_datetime_with_format(row, column, excel_day(*date)?, &day)?
                }
            };
        }
    }
    let (rows, columns) = (
        u32::try_from(table.rows.len()).unwrap_or(u32::MAX),
        u16::try_from(table.headings.len()).unwrap_or(u16::MAX),
    );
    sheet
        .set_paper_size(A4)
        .set_landscape()
        .set_print_fit_to_pages(columns.div_ceil(COLUMNS_PER_PAGE), 0)
        .set_repeat_rows(0, 0)?
        .set_repeat_columns(0, 0)?;
    sheet.set_freeze_panes(1, 1)?;
    if rows > 0 && columns > 0 {
        sheet.autofilter(0, 0, rows, columns - 1)?;
        // Suppress the "number stored as text" warning on numeric keys.
        sheet.ignore_error_range(0, 0, rows, columns - 1, IgnoreError::NumberStoredAsText)?;
    }
    workbook.save_to_buffer()
}

/// Returns a column's width in characters, with padding for a currency symbol or filter button.
fn width(table: &Sheet, column: usize, language: Language) -> usize {
    let cells = table
        .rows
        .iter()
        .filter_map(|row| row.get(column))
        .map(|cell| cell.to_input_string(language).chars().count());
    let words = table.headings[column]
        .split(' ')
        .map(|word| word.chars().count());
    let widest = cells.chain(words).max().unwrap_or_default();
    widest.clamp(COLUMN_CHARS.0, COLUMN_CHARS.1) + 3
}

/// Returns a row's height in points. LibreOffice does not auto-fit rows to wrapped text.
fn height(texts: impl Iterator<Item = String>, widths: &[usize]) -> f64 {
    let lines = texts.zip(widths).map(|(text, width)| {
        wrapped(&text, *width)
            .iter()
            .map(|line| line.chars().count().div_ceil(*width))
            .sum::<usize>()
    });
    (lines.max().unwrap_or_default().clamp(1, ROW_LINES_MAX) * 15 + 2) as f64
}

fn excel_day(day: Day) -> Result<ExcelDateTime, XlsxError> {
    let date = day.date();
    ExcelDateTime::from_ymd(
        date.year().unsigned_abs(),
        date.month().unsigned_abs(),
        date.day().unsigned_abs(),
    )
}
