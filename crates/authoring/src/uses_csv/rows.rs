//! Splits the CSV file into rows.

use csv::{ReaderBuilder, StringRecord, Trim};
use kreisnetz_api::{Problem, ProblemLevel, UsesInput};
use kreisnetz_catalog::ENTRIES_MAX;

use super::layout::{COLUMNS, Column};

pub(super) struct Row {
    /// Its number in a spreadsheet program, where the headings are row 1.
    pub(super) line: u32,
    pub(super) cells: Vec<(&'static Column, String)>,
}

impl Row {
    /// Returns the cell for `field`, unless it is missing or empty.
    pub(super) fn get(&self, field: &str) -> Option<String> {
        let (column, cell) = self
            .cells
            .iter()
            .find(|(column, _)| column.field == field)?;
        column
            .read(cell)
            .remove(field)
            .filter(|value| !value.is_empty())
    }
}

/// Returns the rows that are not empty, or all errors in the structure of the file.
pub(super) fn parse(input: &UsesInput) -> Result<Vec<Row>, Vec<Problem>> {
    let error = |line, slug: &str, args: &[(&str, &str)]| {
        Problem::with_args(ProblemLevel::Error, &input.path, slug, args).at(Some(line), None)
    };
    let text = input.text.replace("\r\n", "\n");
    let mut records = records(&text);
    let Some((line, headings)) = records.next() else {
        return Err(vec![error(1, "csv_empty", &[])]);
    };

    let mut problems = Vec::new();
    let mut columns: Vec<&Column> = Vec::new();
    for heading in headings
        .iter()
        .take(width(&headings).min(COLUMNS.len() + 1))
    {
        match Column::by_heading(heading) {
            Some(column) if columns.iter().any(|other| other.field == column.field) => {
                problems.push(error(line, "csv_column_twice", &[("actual", heading)]))
            }
            Some(column) => columns.push(column),
            None => problems.push(error(line, "csv_column", &[("actual", heading)])),
        }
    }
    if !problems.is_empty() {
        let allowed = COLUMNS.each_ref().map(|column| column.heading).join("; ");
        problems.push(Problem::with_args(
            ProblemLevel::Note,
            &input.path,
            "csv_columns",
            &[("allowed", &allowed)],
        ));
        return Err(problems);
    }

    let mut rows = Vec::new();
    for (line, record) in records.by_ref().take(ENTRIES_MAX) {
        // A lost or stray separator would move values into other fields.
        if record.len() < columns.len() || width(&record) > columns.len() {
            problems.push(error(line, "csv_cells", &[]));
        }
        // The reader lets an open quotation mark run to the end of the file.
        let start = record
            .position()
            .map_or(0, |position| position.byte() as usize);
        let is_multiline = record
            .iter()
            .next_back()
            .is_some_and(|cell| cell.contains('\n'));
        if is_multiline && text[start..].matches('"').count() % 2 == 1 {
            problems.push(error(line, "csv_quote", &[]));
        }
        let cells = columns
            .iter()
            .copied()
            .zip(record.iter().map(str::to_owned));
        rows.push(Row {
            line,
            cells: cells.collect(),
        });
    }
    if let Some((line, _)) = records.next() {
        problems.push(error(
            line,
            "csv_rows",
            &[("max", &ENTRIES_MAX.to_string())],
        ));
    }
    if problems.is_empty() {
        Ok(rows)
    } else {
        Err(problems)
    }
}

/// Returns the records that are not empty, each with its number.
fn records(text: &str) -> impl Iterator<Item = (u32, StringRecord)> {
    // The separator depends on the program and its locale. No heading contains one.
    let mut first_line = text.trim_start().bytes().take_while(|byte| *byte != b'\n');
    let separator = first_line.find(|byte| b";,\t".contains(byte));
    let reader = ReaderBuilder::new()
        .delimiter(separator.unwrap_or(b';'))
        .has_headers(false)
        .flexible(true)
        .trim(Trim::All)
        .from_reader(text.as_bytes());

    let mut number = 0;
    let numbered = reader.into_records().map(move |record| {
        let record = record.expect("a flexible reader accepts any UTF-8");
        // The reader skips blank lines, which count as rows.
        let start = record
            .position()
            .map_or(0, |position| position.byte() as usize);
        let blank = text.as_bytes()[start..]
            .iter()
            .take_while(|byte| **byte == b'\n');
        number += 1 + blank.count() as u32;
        (number, record)
    });
    numbered.filter(|(_, record)| width(record) > 0)
}

/// Counts the cells up to the last one that is not empty.
fn width(record: &StringRecord) -> usize {
    record
        .iter()
        .rev()
        .skip_while(|cell| cell.is_empty())
        .count()
}
