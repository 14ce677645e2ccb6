//! Writes sheets as an `.xlsx` workbook (ISO/IEC 29500).
//!
//! Spreadsheet applications guess the cell types of a CSV file, turning the AGS `03360` into 3360
//! and the version `2.1.0` into a date. Workbook cells have explicit types, and text is never a
//! formula.

use kreisnetz_api::Day;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use rust_xlsxwriter::{
    ExcelDateTime, Format, FormatAlign, FormatBorder, IgnoreError, Workbook, Worksheet, XlsxError,
};

use super::{Cell, Sheet};
use crate::wording::text::truncate_words;

/// Maximum number of characters per cell. Stays within the XLSX limit of 32,767 UTF-16 code units.
const CELL_CHARS_MAX: usize = 16_000;
/// Minimum column width in characters.
const COLUMN_CHARS_MIN: usize = 11;
/// Maximum column width in characters. Longer text wraps.
const COLUMN_CHARS_MAX: usize = 42;
/// Maximum number of lines per row, given the format's height limit of 409 points.
const ROW_LINES_MAX: usize = 27;
/// Width of a printed page, in characters.
const PAGE_CHARS: usize = 220;
/// The code for the paper size A4 in the `.xlsx` format.
const A4: u8 = 9;

/// Encodes `sheets` as a workbook.
///
/// # Errors
///
/// `internal` if a sheet has more than 1,048,575 rows or 16,384 columns.
pub fn xlsx(sheets: &[Sheet], language: Language) -> Result<Vec<u8>, Failure> {
    let mut workbook = Workbook::new();
    for sheet in sheets {
        write(workbook.add_worksheet(), sheet, language).map_err(Failure::internal)?;
    }
    workbook.save_to_buffer().map_err(Failure::internal)
}

fn write(out: &mut Worksheet, sheet: &Sheet, language: Language) -> Result<(), XlsxError> {
    let formats = Formats::new(sheet, language);
    let widths: Vec<usize> = (0..sheet.headings.len())
        .map(|column| width(sheet, column))
        .collect();
    out.set_name(&sheet.name)?;

    let headings = sheet.headings.iter().map(String::as_str);
    out.set_row_height(0, height(headings, &widths))?;
    for (column, (name, width)) in (0..).zip(sheet.headings.iter().zip(&widths)) {
        out.write_string_with_format(0, column, name, &formats.heading)?;
        out.set_column_width(column, *width as f64)?;
    }

    for (row, cells) in (1..).zip(&sheet.rows) {
        out.set_row_height(row, height(cells.iter().map(text), &widths))?;
        for (column, cell) in (0..).zip(cells) {
            formats.write(out, row, column, cell)?;
        }
    }

    let pages = widths.iter().sum::<usize>().div_ceil(PAGE_CHARS);
    out.set_paper_size(A4)
        .set_landscape()
        .set_print_fit_to_pages(u16::try_from(pages).unwrap_or(u16::MAX), 0)
        .set_repeat_rows(0, 0)?
        .set_repeat_columns(0, 0)?
        .set_freeze_panes(1, 1)?;

    let rows = u32::try_from(sheet.rows.len()).unwrap_or(u32::MAX);
    let columns = u16::try_from(sheet.headings.len()).unwrap_or(u16::MAX);
    if rows > 0 && columns > 0 {
        out.autofilter(0, 0, rows, columns - 1)?;
        // Suppress the "number stored as text" warning on numeric keys.
        out.ignore_error_range(0, 0, rows, columns - 1, IgnoreError::NumberStoredAsText)?;
    }
    Ok(())
}

struct Formats {
    heading: Format,
    text: Format,
    alert: Format,
    number: Format,
    euros: Format,
    day: Format,
}

impl Formats {
    fn new(sheet: &Sheet, language: Language) -> Self {
        let top = Format::new()
            .set_align(FormatAlign::Top)
            .set_border(FormatBorder::Thin)
            .set_border_color("#D6DBE6");
        // The `@` format keeps a cell as text when it is edited.
        let text = top.clone().set_num_format("@").set_text_wrap();

        // In columns that mix text and numbers, a right-aligned number appears to belong to the
        // next column.
        let is_mixed = (0..sheet.headings.len()).any(|column| {
            let cells = || sheet.rows.iter().filter_map(|row| row.get(column));
            cells().any(|cell| matches!(cell, Cell::Text(_)))
                && cells().any(|cell| matches!(cell, Cell::Number(_) | Cell::Cents(_)))
        });
        let figure = if is_mixed {
            top.set_align(FormatAlign::Left)
        } else {
            top.set_align(FormatAlign::Right).set_indent(1)
        };

        let (euros, day) = match language {
            Language::German => ("#,##0.00 \"€\"", "dd.mm.yyyy"),
            Language::English => ("\"€\"#,##0.00", "yyyy-mm-dd"),
        };
        Self {
            heading: text.clone().set_bold().set_background_color("#E7EDF9"),
            alert: text.clone().set_bold().set_font_color("#A61E18"),
            text,
            number: figure.clone().set_num_format("#,##0"),
            euros: figure.clone().set_num_format(euros),
            day: figure.set_num_format(day),
        }
    }

    fn write(
        &self,
        out: &mut Worksheet,
        row: u32,
        column: u16,
        cell: &Cell,
    ) -> Result<(), XlsxError> {
        let short = |text: &str| truncate_words(text, CELL_CHARS_MAX);
        match cell {
            Cell::Empty => out.write_blank(row, column, &self.number),
            Cell::Text(text) => out.write_string_with_format(row, column, short(text), &self.text),
            Cell::Alert(text) => {
                out.write_string_with_format(row, column, short(text), &self.alert)
            }
            Cell::Number(value) => {
                out.write_number_with_format(row, column, *value as f64, &self.number)
            }
            Cell::Cents(cents) => {
                out.write_number_with_format(row, column, *cents as f64 / 100.0, &self.euros)
            }
            Cell::Day(day) => match excel_day(*day) {
                Some(date) => out.write_datetime_with_format(row, column, date, &self.day),
                None => out.write_string_with_format(row, column, day.to_string(), &self.text),
            },
        }?;
        Ok(())
    }
}

/// Returns the content of a text cell, or an empty string for any other cell.
fn text(cell: &Cell) -> &str {
    match cell {
        Cell::Text(text) | Cell::Alert(text) => text,
        _ => "",
    }
}

/// Returns a column's width in characters, with padding for a filter button.
fn width(sheet: &Sheet, column: usize) -> usize {
    let cells = sheet.rows.iter().filter_map(|row| row.get(column));
    let lengths = cells.map(|cell| match cell {
        // Allow for separators and the currency symbol.
        Cell::Number(value) | Cell::Cents(value) => value.to_string().len() * 4 / 3 + 2,
        _ => text(cell).chars().count(),
    });
    let words = sheet.headings[column].split(' ');
    let widest = lengths.chain(words.map(|word| word.chars().count())).max();
    widest
        .unwrap_or_default()
        .clamp(COLUMN_CHARS_MIN, COLUMN_CHARS_MAX)
        + 3
}

/// Returns the row height in points that fits `texts` when wrapped. LibreOffice does not adjust the
/// height automatically.
fn height<'a>(texts: impl Iterator<Item = &'a str>, widths: &[usize]) -> f64 {
    let lines = texts
        .zip(widths)
        .map(|(text, width)| textwrap::wrap(text, *width).len());
    (lines.max().unwrap_or_default().clamp(1, ROW_LINES_MAX) * 15 + 2) as f64
}

/// Converts `day` to an Excel date. Returns `None` for days before 1900, which Excel cannot
/// represent.
fn excel_day(day: Day) -> Option<ExcelDateTime> {
    let date = day.date();
    let year = u16::try_from(date.year())
        .ok()
        .filter(|year| *year >= 1900)?;
    ExcelDateTime::from_ymd(year, date.month().unsigned_abs(), date.day().unsigned_abs()).ok()
}
