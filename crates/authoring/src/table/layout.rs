//! Finds the sheet, the headings and the meaning of the columns, and remembers the decisions on them.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Problem, ProblemLevel, TableColumn, TableData, TableInput};
use kreisnetz_entries::text::{shorten, slugify};

use super::choices::{Choices, invalid_choice};
use super::columns::{self, Column, Field, SECRET, has_unit, quote};
use super::formats;
use super::grid::{ReadError, Row, Sheet, column_name};
use super::property::Property;
use super::values::{self, CELL_CHARS_MAX, mentions};
use crate::import_memory::{Answers, ColumnAnswer, Fingerprint};

/// Maximum size of a table's file.
pub const BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Maximum number of rows below the headings.
const ROWS_MAX: usize = 2_000;
/// Stems that say that a product is no longer, or not yet, in use.
pub(super) const NOT_IN_USE: &str = "abgeloest abgeschaltet ausser-betrieb stillgelegt eingestellt gekuendigt ausgemustert altverfahren archiviert ehemalig nicht-mehr inaktiv geplant in-planung in-beschaffung in-einfuehrung pilot retired abgelehnt nicht-freigegeben nicht-im-einsatz beantragt";
pub(super) const TOTALS: &str = "summe- gesamt- gesamtsumme- zwischensumme- gesamtkosten- total-";

pub(super) struct Workbook {
    /// The visible sheets, beginning with the one to read.
    sheets: Vec<Sheet>,
    is_sheet_chosen: bool,
    /// The encoding, if neither the file nor the user determines it.
    assumed_encoding: Option<&'static str>,
}

impl Workbook {
    pub(super) fn read(
        bytes: &[u8],
        input: &TableInput,
        choices: &Choices<'_>,
        answers: &mut Answers,
    ) -> Result<Self, Failure> {
        let parse_as =
            |encoding: Option<&str>| parse(bytes, encoding).map_err(|error| failure(input, error));
        let (mut sheets, mut assumed_encoding) = parse_as(choices.encoding)?;
        if let Some(chosen) = choices.encoding {
            answers.encoding = Some(chosen.to_owned());
        } else if assumed_encoding.is_some() && answers.encoding.is_some() {
            (sheets, assumed_encoding) = parse_as(answers.encoding.as_deref())?;
        }
        sheets.retain(|sheet| !sheet.is_hidden && !sheet.rows.is_empty());
        if sheets.is_empty() {
            return Err(failure(input, ReadError::Format));
        }

        let position_of = |name: &str| {
            sheets
                .iter()
                .position(|sheet| quote(&sheet.name).eq_ignore_ascii_case(name))
        };
        if let Some(name) = choices.sheet {
            position_of(name).ok_or_else(|| invalid_choice(name))?;
            answers.sheet = Some(name.to_owned());
        }
        let chosen = answers.sheet.as_deref().and_then(position_of);
        let position = chosen.or_else(|| sheets.iter().position(is_table));
        sheets[..=position.unwrap_or(0)].rotate_right(1);
        Ok(Self {
            sheets,
            is_sheet_chosen: chosen.is_some(),
            assumed_encoding,
        })
    }
}

/// The sheet that is read, and how it is laid out.
pub(super) struct Table<'a> {
    workbook: &'a Workbook,
    sheet: &'a Sheet,
    /// Index of the row of headings, starting at 0.
    heading_row: u32,
    pub(super) columns: Vec<Column>,
}

impl<'a> Table<'a> {
    /// Lays out the first sheet of `workbook`, and completes `choices`.
    pub(super) fn new<'i>(
        workbook: &'a Workbook,
        input: &'i TableInput,
        choices: &mut Choices<'i>,
        answers: &mut Answers,
    ) -> Result<Self, Failure> {
        let sheet = &workbook.sheets[0];
        let chosen_row = chosen_heading_row(sheet, choices.headings, answers);
        let heading_row = chosen_row.unwrap_or_else(|| {
            let (_score, row) = columns::find_headings(sheet);
            row
        });
        let mut table = Self {
            workbook,
            sheet,
            heading_row,
            columns: columns::list(sheet, heading_row),
        };
        if table.rows().count() > ROWS_MAX {
            return Err(failure(input, ReadError::TooLarge));
        }

        choices.complete(input, &mut table.columns)?;
        table.assign_fields(answers, chosen_row.is_some());
        Ok(table)
    }

    /// Returns the rows below the headings, each after its number.
    pub(super) fn rows(&self) -> impl Iterator<Item = (u32, &'a Row)> + use<'a> {
        let below = self.sheet.rows.range(self.heading_row.saturating_add(1)..);
        below.map(|(index, row)| (index.saturating_add(1), row))
    }

    pub(super) fn row(&self, number: u32) -> Option<&'a Row> {
        self.sheet.rows.get(&(number - 1))
    }

    pub(super) fn column(&self, field: Field) -> Option<&Column> {
        self.columns
            .iter()
            .find(|column| column.field == Some(field))
    }

    /// Whether a column states `property` itself.
    pub(super) fn has_column_for(&self, property: Property) -> bool {
        let mut fields = self.columns.iter().filter_map(|column| column.field);
        fields.any(|field| field.states() == Some(property))
    }

    /// Returns the sheet's name, which acts as a subheading unless the user has chosen the sheet.
    pub(super) fn title(&self) -> &str {
        if self.workbook.is_sheet_chosen {
            ""
        } else {
            &self.sheet.name
        }
    }

    /// Whether the cells of a CSV record may stand below the wrong headings.
    pub(super) fn is_shifted(&self, row: &Row) -> bool {
        let headings = self.sheet.rows.get(&self.heading_row);
        row.has_open_quote || row.fields > headings.map_or(0, |headings| headings.fields)
    }

    pub(super) fn may_be_garbled(&self, text: &str) -> bool {
        text.contains(['Ã', '\u{fffd}'])
            || (self.workbook.assumed_encoding.is_some() && !text.is_ascii())
    }

    /// Returns the report on the file at `path`, without its rows.
    pub(super) fn describe(&self, path: &str) -> TableData {
        let sheets = self.workbook.sheets.iter();
        TableData {
            sheets: sheets
                .filter(|sheet| !sheet.name.is_empty())
                .map(|sheet| quote(&sheet.name).into())
                .collect(),
            heading_row: self.heading_row.saturating_add(1),
            encoding: self.workbook.assumed_encoding.map(str::to_owned),
            columns: self.columns.iter().map(describe_column).collect(),
            problems: [self.title_problems(), self.file_problems(path)].concat(),
            ..TableData::default()
        }
    }

    /// Applies the earlier decisions to the columns that have no new one, and proposes fields for the
    /// rest. `is_confirmed` says that the user has named the row of headings.
    fn assign_fields(&mut self, answers: &mut Answers, is_confirmed: bool) {
        let keys = self.column_keys();
        let is_new: Vec<bool> = self.columns.iter().map(|column| column.is_chosen).collect();
        let taken: Vec<Field> = self
            .columns
            .iter()
            .filter_map(|column| column.field)
            .collect();
        let is_taken =
            |field: Field| taken.contains(&field) && !field.is_repeatable() && !field.is_cost();

        for (column, key) in self.columns.iter_mut().zip(&keys) {
            if !column.is_chosen
                && let Some(answer) = answers.columns.get(&key.in_any_list)
            {
                let mut field = chosen_field(answer);
                if field.is_some_and(Field::is_cost)
                    && let Some(answer) = answers.columns.get(&key.in_this_list)
                {
                    field = chosen_field(answer);
                }
                column.field = field.filter(|field| !is_taken(*field));
                column.is_chosen = true;
            }
        }
        columns::propose(
            &mut self.columns,
            self.sheet,
            self.heading_row,
            is_confirmed,
        );

        let text = self.text_about_units().unwrap_or_default();
        let units = columns::units_in(&text);
        for ((column, key), is_new) in self.columns.iter_mut().zip(keys).zip(is_new) {
            let is_cost = column.field.is_some_and(Field::is_cost);
            let is_unit_known = match answers.columns.get(&key.in_this_list) {
                Some(answer) => answer.units == units,
                None => units.is_empty() && !column.is_chosen,
            };
            if is_cost && !is_new && !is_unit_known {
                if text.is_empty() {
                    column.ask("table_cost_heading", "");
                } else {
                    column.ask("table_unit", &text);
                }
            } else if column.is_chosen && !column.heading.is_empty() {
                let answer = ColumnAnswer {
                    field: column.field.map(Field::name),
                    units: units.clone(),
                };
                if is_cost {
                    answers.columns.insert(key.in_this_list, answer.clone());
                }
                answers.columns.insert(key.in_any_list, answer);
            }
        }
    }

    /// Returns what each column is remembered by: its headings, and how many equal ones stand on
    /// either side. If one of two equal headings goes, the other does not inherit its decision.
    fn column_keys(&self) -> Vec<ColumnKey> {
        let full_heading = |column: &Column| {
            let group = columns::group_heading(self.sheet, self.heading_row, column.index);
            let group = group.map_or("", |cell| &cell.text);
            format!("{group}/{}", column.heading).to_lowercase()
        };
        let headings: Vec<String> = self.columns.iter().map(full_heading).collect();
        let mut sorted = headings.clone();
        sorted.sort();
        let list = sorted.join("\n");

        let mut keys = Vec::new();
        for (position, heading) in headings.iter().enumerate() {
            let equal = |others: &[String]| others.iter().filter(|other| *other == heading).count();
            let before = equal(&headings[..position]);
            let after = equal(&headings[position + 1..]);
            let column = format!("{heading}/{before}/{after}");
            keys.push(ColumnKey {
                in_any_list: Fingerprint::of(&column),
                in_this_list: Fingerprint::of(&format!("{column}\n{list}")),
            });
        }
        keys
    }

    /// Returns the first text that may change what the amounts mean. It may stand around the rows, or
    /// on a sheet that is no table.
    fn text_about_units(&self) -> Option<String> {
        let above = self
            .sheet
            .rows
            .range(..self.heading_row)
            .filter(|(index, row)| *index + 1 < self.heading_row || row.cells.len() == 1);
        let covers = self.workbook.sheets[1..]
            .iter()
            .filter(|sheet| !is_table(sheet))
            .flat_map(|sheet| &sheet.rows);
        let name = self.column(Field::Name);
        let between = self
            .rows()
            .filter(|(_, row)| name.is_some_and(|name| is_text(row, name.index, &self.columns)));
        // Beside other cells, a unit in a column such as `Kündigungsfrist` says nothing about amounts.
        let is_relevant = |index: u32| {
            let column = self.columns.iter().find(|column| column.index == index);
            column.is_some_and(|column| matches!(column.field, Some(Field::Name | Field::Cost(_))))
        };
        let between = between.flat_map(|(_, row)| {
            let cells = row.cells.iter();
            cells
                .filter(|(index, _)| row.cells.len() == 1 || is_relevant(**index))
                .map(|(_, cell)| shorten(&cell.text, CELL_CHARS_MAX))
        });

        above
            .chain(covers)
            .map(|(_, row)| text_of(row))
            .chain(between)
            .chain([self.sheet.name.clone()])
            .find(|text| has_unit(text))
    }

    /// Quotes the rows above the headings.
    fn title_problems(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        for (index, row) in self.sheet.rows.range(..self.heading_row) {
            let text = text_of(row);
            let level = if mentions(&text, SECRET) {
                ProblemLevel::Warning
            } else {
                ProblemLevel::Note
            };
            let number = (index + 1).to_string();
            problems.push(problem(level, &number, "table_title", &quote(&text)));
        }
        problems
    }

    /// Warns about what the file at `path` lacks, and about what is not read.
    fn file_problems(&self, path: &str) -> Vec<Problem> {
        let warning = |slug: &str, actual: &str| problem(ProblemLevel::Warning, path, slug, actual);
        let mut problems = Vec::new();
        for other in &self.workbook.sheets[1..] {
            problems.push(warning("table_sheet", &quote(&other.name)));
        }
        if let Some(encoding) = self.workbook.assumed_encoding {
            problems.push(warning("table_encoding", encoding));
        }

        let Some(name) = self.column(Field::Name) else {
            problems.push(warning("table_no_name", ""));
            return problems;
        };
        if self.column(Field::Stage).is_none() {
            problems.push(warning("table_no_stage", ""));
        }

        let coloured_product = self.rows().find(|(_, row)| {
            !is_text(row, name.index, &self.columns)
                && row.cells.values().any(|cell| cell.font.is_coloured)
        });
        if let Some((number, _)) = coloured_product {
            problems.push(warning("table_colours", &number.to_string()));
        }
        problems
    }
}

/// The keys of a column in [`Answers::columns`].
struct ColumnKey {
    in_any_list: Fingerprint,
    /// Covers the other headings too. `Preis` may be thousands in one list and euros in another.
    in_this_list: Fingerprint,
}

fn chosen_field(answer: &ColumnAnswer) -> Option<Field> {
    answer.field.as_deref().and_then(Field::parse)
}

/// Returns the index of the row that the user has named as the headings, by `number` or earlier.
fn chosen_heading_row(sheet: &Sheet, number: Option<u32>, answers: &mut Answers) -> Option<u32> {
    let key = |row: &Row| Fingerprint::of(&slugify(&text_of(row)));
    let Some(number) = number else {
        let mut rows = sheet.rows.iter();
        let (index, _) = rows.find(|(_, row)| answers.heading_rows.contains(&key(row)))?;
        return Some(*index);
    };

    for row in sheet.rows.values() {
        answers.heading_rows.remove(&key(row));
    }
    answers
        .heading_rows
        .extend(sheet.rows.get(&(number - 1)).map(key));
    Some(number - 1)
}

/// Parses a workbook or a CSV file. Also returns the encoding if it had to be assumed.
fn parse(
    bytes: &[u8],
    encoding: Option<&str>,
) -> Result<(Vec<Sheet>, Option<&'static str>), ReadError> {
    if bytes.len() as u64 > BYTES_MAX {
        return Err(ReadError::TooLarge);
    }
    if let Some(sheets) = formats::read_workbook(bytes) {
        return Ok((sheets?, None));
    }

    let (text, assumed) = formats::decode(bytes, encoding)?;
    let sheets = formats::read_text(&text, |sheet| {
        let (score, _row) = columns::find_headings(sheet);
        score
    })?;
    Ok((sheets, assumed))
}

/// Whether `sheet` has known headings.
fn is_table(sheet: &Sheet) -> bool {
    let ((has_headings, ..), _row) = columns::find_headings(sheet);
    has_headings
}

fn describe_column(column: &Column) -> TableColumn {
    TableColumn {
        name: column_name(column.index),
        heading: column.heading.as_str().into(),
        sample: column.sample.as_str().into(),
        field: column.field.map(Field::name),
        question: column.question.clone(),
    }
}

pub(super) fn problem(level: ProblemLevel, place: &str, slug: &str, actual: &str) -> Problem {
    Problem::with_args(level, place, slug, &[("actual", actual)])
}

fn failure(input: &TableInput, error: ReadError) -> Failure {
    let failure = match error {
        ReadError::Format => Failure::new(ErrorCode::ImportInvalid).detail("table_format"),
        ReadError::TooLarge => Failure::new(ErrorCode::TooLarge)
            .detail("table")
            .with("rows", ROWS_MAX)
            .with("megabytes", BYTES_MAX >> 20),
    };
    failure.with("file", &input.path)
}

pub(super) fn text_of(row: &Row) -> String {
    let cells = row.cells.values();
    let texts: Vec<_> = cells
        .map(|cell| shorten(&cell.text, CELL_CHARS_MAX))
        .collect();
    texts.join(" ")
}

/// Whether a row is a subheading, a total or a remark rather than a product.
pub(super) fn is_text(row: &Row, name: u32, columns: &[Column]) -> bool {
    let Some(cell) = row
        .cells
        .get(&name)
        .filter(|cell| !values::is_placeholder(&cell.text))
    else {
        return true;
    };
    let text = quote(&cell.text);

    let is_label =
        text.ends_with(':') || text.contains(": ") || !text.contains(char::is_alphabetic);
    let is_prose = !text.starts_with(char::is_alphanumeric) || text.split(' ').count() > 5;
    let looks_like_text = cell.spans_columns > 0
        || cell.font.is_bold
        || is_prose
        || has_unit(&text)
        || mentions(&text, SECRET)
        || mentions(&text, NOT_IN_USE);
    is_headings(row, name, columns)
        || is_label
        || mentions(&text, TOTALS)
        || row.cells.len() == 1 && looks_like_text
}

/// Whether a row continues or repeats the headings, or begins another table.
pub(super) fn is_headings(row: &Row, name: u32, columns: &[Column]) -> bool {
    row.cells
        .get(&name)
        .map(|cell| quote(&cell.text))
        .is_some_and(|text| {
            !columns::candidates(&text).is_empty()
                || columns
                    .iter()
                    .any(|column| column.index == name && column.heading == text)
        })
}
