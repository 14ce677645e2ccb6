//! Converts a county's list of software into adoptions.
//!
//! What the importer does not understand is named and left out until the user decides. A decision is
//! one of [`TableInput::choices`]. A row changes only the fields that it has a value for, and never
//! becomes the adoption of an entry, because anybody can claim an address.

use std::collections::{BTreeMap, btree_map};

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    KnownRequest, Problem, ProblemLevel, ShowRequest, TableColumn, TableData, TableInput, TableRow,
};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text::{shorten, slugify};
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_entries::{ProductKey, Slug};
use kreisnetz_home::{io_failure, read_prefix};
use kreisnetz_query::suggest_task;

use self::columns::{Column, Field, SECRET, UNITS, quote};
use self::grid::{ReadError, Row, Sheet, column_name};
use self::row::RowReader;
use self::values::{is_one_of, mentions};
use crate::desk::Values;
use crate::planner::uses;
use crate::planner::{Planner, has_errors, is_error, stem};
use crate::{form_values, privacy};

mod columns;
mod formats;
mod grid;
mod ods;
mod row;

mod values;
mod xlsx;

pub use columns::field_names;
pub use formats::ENCODINGS;

/// Maximum size of a table's file.
pub const BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Maximum number of rows below the headings.
const ROWS_MAX: usize = 2_000;
/// Maximum length of a name, or of a cell that is searched for stems, in characters.
const CELL_CHARS_MAX: usize = 300;
/// Number of days after which an import confirms again that an unchanged product is in use.
const RECONFIRM_AFTER_DAYS: i32 = 300;
/// Stems that say that a product is no longer, or not yet, in use.
const NOT_IN_USE: &str = "abgeloest abgeschaltet ausser-betrieb stillgelegt eingestellt gekuendigt ausgemustert altverfahren archiv- archiviert ehemalig nicht-mehr inaktiv geplant in-planung in-beschaffung in-einfuehrung pilot retired";
const TOTALS: &str = "summe- gesamt- gesamtsumme- zwischensumme- gesamtkosten- total-";

/// The user's decisions, except those on columns.
#[derive(Default)]
struct Choices<'a> {
    sheet: Option<&'a str>,
    headings: Option<u32>,
    encoding: Option<&'a str>,
    /// `yes`, `no` or the address of a product, by row number.
    rows: BTreeMap<u32, &'a str>,
    /// Whether a row without a task gets the suggested one.
    suggests_tasks: bool,
    /// Corrected cells, by row number and column.
    cells: BTreeMap<u32, BTreeMap<u32, &'a str>>,
}

/// The choices that concern the whole file.
const SETTINGS: &str = "sheet blatt headings kopfzeile encoding kodierung suggest vorschlagen";

/// Adds the rows of a table to the plan, and a report on how it was read.
///
/// # Errors
///
/// `usage` for an invalid choice, `too_large`, and `import_invalid` if the file is not a table.
pub(crate) fn add(planner: &mut Planner<'_>, input: &TableInput) -> Result<(), Failure> {
    let mut choices = Choices::from_settings(input)?;
    let (sheets, assumed_encoding) = read(planner, input, &choices)?;
    let mut table = Table::new(&sheets, choices.headings, assumed_encoding);
    if table.rows().count() > ROWS_MAX {
        return Err(failure(input, ReadError::TooLarge));
    }
    table.assign_fields(input, &mut choices)?;

    let mut problems = table.title_problems();
    problems.extend(table.file_problems(&input.path));

    let mut rows = Vec::new();
    if let Some(name) = table.column(Field::Name) {
        let mut import = Import::new(&table, name, &choices);
        for (index, row) in table.rows() {
            let number = index.saturating_add(1);
            let next = table.sheet.rows.get(&number);
            rows.push(import.add(planner, number, row, next)?);
        }
        if import.lacks_task && !choices.suggests_tasks {
            problems.push(problem(
                ProblemLevel::Note,
                &input.path,
                "table_no_task",
                "",
            ));
        }
    }

    let named_sheets = sheets.iter().filter(|sheet| !sheet.name.is_empty());
    planner.set.table = Some(TableData {
        sheets: named_sheets
            .map(|sheet| quote(&sheet.name).into())
            .collect(),
        heading_row: table.heading_row.saturating_add(1),
        encoding: assumed_encoding.map(str::to_owned),
        columns: table.columns.into_iter().map(describe_column).collect(),
        rows,
        problems,
    });
    Ok(())
}

/// Returns the visible sheets, beginning with the one to read, and a doubtful encoding.
fn read(
    planner: &Planner<'_>,
    input: &TableInput,
    choices: &Choices<'_>,
) -> Result<(Vec<Sheet>, Option<&'static str>), Failure> {
    let path = planner.sources.upload(&input.file)?;
    let bytes = read_prefix(&path, BYTES_MAX + 1).map_err(|error| io_failure(&path, &error))?;
    let (mut sheets, encoding) =
        parse(&bytes, choices.encoding).map_err(|error| failure(input, error))?;
    sheets.retain(|sheet| !sheet.is_hidden && !sheet.rows.is_empty());

    let position = match choices.sheet {
        Some(name) => sheets
            .iter()
            .position(|sheet| quote(&sheet.name).eq_ignore_ascii_case(name))
            .ok_or_else(|| invalid_choice(name))?,
        None => sheets.iter().position(is_table).unwrap_or(0),
    };
    if sheets.is_empty() {
        return Err(failure(input, ReadError::Format));
    }
    sheets[..=position].rotate_right(1);
    Ok((sheets, encoding))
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

fn describe_column(column: Column) -> TableColumn {
    TableColumn {
        name: column_name(column.index),
        heading: column.heading.into(),
        sample: column.sample.into(),
        field: column.field.map(Field::name),
        question: column.question,
    }
}

fn problem(level: ProblemLevel, place: &str, slug: &str, actual: &str) -> Problem {
    Problem::with_args(level, place, slug, &[("actual", actual)])
}

fn invalid_choice(choice: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("table_map")
        .with("value", choice)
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

impl<'a> Choices<'a> {
    /// Reads the choices that concern the whole file.
    fn from_settings(input: &'a TableInput) -> Result<Self, Failure> {
        let setting = |names: &str| input.choices.iter().find(|(key, _)| is_one_of(key, names));
        let invalid = |key: &str, value: &str| invalid_choice(&format!("{key}={value}"));

        let mut choices = Self {
            sheet: setting("sheet blatt").map(|(_, name)| name.as_str()),
            ..Self::default()
        };
        if let Some((key, value)) = setting("headings kopfzeile") {
            let number = value.parse::<u32>().ok().filter(|number| *number > 0);
            choices.headings = Some(number.ok_or_else(|| invalid(key, value))?);
        }
        if let Some((key, value)) = setting("encoding kodierung") {
            let name = ENCODINGS
                .into_iter()
                .find(|name| name.eq_ignore_ascii_case(value));
            choices.encoding = Some(name.ok_or_else(|| invalid(key, value))?);
        }
        if let Some((key, value)) = setting("suggest vorschlagen") {
            if Field::parse(value) != Some(Field::Tasks) {
                return Err(invalid(key, value));
            }
            choices.suggests_tasks = true;
        }
        Ok(choices)
    }

    /// Records the decision on a row, a cell or a column. Returns `None` if it is invalid.
    fn add(&mut self, key: &str, value: &'a str, columns: &mut [Column]) -> Option<()> {
        let (letters, digits) =
            key.split_at(key.trim_end_matches(|c: char| c.is_ascii_digit()).len());
        let number = digits.parse::<u32>().ok();
        if letters.is_empty() {
            return self.add_row(number?, value);
        }

        let by_letters = columns
            .iter()
            .position(|column| column_name(column.index).eq_ignore_ascii_case(letters));
        if let Some(at) = by_letters
            && let Some(number) = number
        {
            let cells = self.cells.entry(number).or_default();
            cells.insert(columns[at].index, value);
            return Some(());
        }

        let by_heading = columns.iter().position(|column| {
            !column.heading.is_empty() && slugify(&column.heading) == slugify(key)
        });
        let column = &mut columns[by_letters.or(by_heading)?];
        column.field = match value {
            "" | "-" => None,
            name => Some(Field::parse(name)?),
        };
        column.is_chosen = true;
        Some(())
    }

    /// Records the decision on a row. Returns `None` if it is invalid.
    fn add_row(&mut self, number: u32, value: &'a str) -> Option<()> {
        if values::boolean(value).is_none() && ProductKey::from_address(value).is_none() {
            return None;
        }
        self.rows.insert(number, value);
        Some(())
    }
}

/// The sheet that is read, and how it is laid out.
struct Table<'a> {
    sheet: &'a Sheet,
    other_sheets: &'a [Sheet],
    /// Index of the row of headings, starting at 0.
    heading_row: u32,
    /// The encoding, if neither the file nor the user determines it.
    assumed_encoding: Option<&'static str>,
    columns: Vec<Column>,
}

impl<'a> Table<'a> {
    /// Lists the columns of the first of `sheets`. `headings` is the row number that the user chose.
    fn new(
        sheets: &'a [Sheet],
        headings: Option<u32>,
        assumed_encoding: Option<&'static str>,
    ) -> Self {
        let sheet = &sheets[0];
        let heading_row = match headings {
            Some(number) => number - 1,
            None => {
                let (_score, row) = columns::find_headings(sheet);
                row
            }
        };
        Self {
            sheet,
            other_sheets: &sheets[1..],
            heading_row,
            assumed_encoding,
            columns: columns::list(sheet, heading_row),
        }
    }

    /// Returns the rows below the headings, each after its index.
    fn rows(&self) -> btree_map::Range<'a, u32, Row> {
        self.sheet.rows.range(self.heading_row.saturating_add(1)..)
    }

    fn column(&self, field: Field) -> Option<&Column> {
        self.columns
            .iter()
            .find(|column| column.field == Some(field))
    }

    /// Applies the user's decisions in `input`, and proposes fields for the other columns.
    fn assign_fields<'i>(
        &mut self,
        input: &'i TableInput,
        choices: &mut Choices<'i>,
    ) -> Result<(), Failure> {
        for (key, value) in &input.choices {
            if !is_one_of(key, SETTINGS) {
                choices
                    .add(key, value, &mut self.columns)
                    .ok_or_else(|| invalid_choice(&format!("{key}={value}")))?;
            }
        }
        let is_confirmed = choices.headings.is_some();
        columns::propose(
            &mut self.columns,
            self.sheet,
            self.heading_row,
            is_confirmed,
        );

        if let Some(text) = self.text_about_units() {
            for column in &mut self.columns {
                if matches!(column.field, Some(Field::Cost(_))) && !column.is_chosen {
                    column.ask("table_unit", &text);
                }
            }
        }
        Ok(())
    }

    /// Returns the first text that may change what the amounts mean. It may stand around the rows, or
    /// on a sheet that is no table.
    fn text_about_units(&self) -> Option<String> {
        let above = self
            .sheet
            .rows
            .range(..self.heading_row)
            .filter(|(index, row)| *index + 1 < self.heading_row || row.cells.len() == 1);
        let covers = self
            .other_sheets
            .iter()
            .filter(|sheet| !is_table(sheet))
            .flat_map(|sheet| &sheet.rows);
        let name = self.column(Field::Name);
        let between = self
            .rows()
            .filter(|(_, row)| name.is_some_and(|name| is_text(row, name.index, &self.columns)));

        above
            .chain(covers)
            .chain(between)
            .map(|(_, row)| text_of(row))
            .chain([self.sheet.name.clone()])
            .find(|text| mentions(text, UNITS))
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
        for other in self.other_sheets {
            problems.push(warning("table_sheet", &quote(&other.name)));
        }
        if let Some(encoding) = self.assumed_encoding {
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
        if let Some((index, _)) = coloured_product {
            let number = index.saturating_add(1).to_string();
            problems.push(warning("table_colours", &number));
        }
        problems
    }
}

fn text_of(row: &Row) -> String {
    Vec::from_iter(
        row.cells
            .values()
            .map(|it| shorten(&it.text, CELL_CHARS_MAX)),
    )
    .join(" ")
}

/// Whether a row is a subheading, a total or a remark rather than a product.
fn is_text(row: &Row, name: u32, columns: &[Column]) -> bool {
    let Some(cell) = row
        .cells
        .get(&name)
        .filter(|it| !values::is_placeholder(&it.text))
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
        || [UNITS, SECRET, NOT_IN_USE]
            .iter()
            .any(|it| mentions(&text, it));
    is_headings(row, name, columns)
        || is_label
        || mentions(&text, TOTALS)
        || row.cells.len() == 1 && looks_like_text
}

/// Whether a row continues or repeats the headings, or begins another table.
fn is_headings(row: &Row, name: u32, columns: &[Column]) -> bool {
    row.cells
        .get(&name)
        .map(|it| quote(&it.text))
        .is_some_and(|text| {
            !columns::candidates(&text).is_empty()
                || columns
                    .iter()
                    .any(|it| it.index == name && it.heading == text)
        })
}

/// The state of an import while its rows are processed.
struct Import<'a> {
    columns: &'a [Column],
    name: &'a Column,
    choices: &'a Choices<'a>,
    /// Number of fields in the headings of a CSV file.
    width: usize,
    has_encoding: bool,
    /// The last subheading.
    section: String,
    /// The row whose headings differ from those that are read.
    other_headings: Option<String>,
    /// The row that has changed each adoption, by slug.
    seen: BTreeMap<String, u32>,
    /// Whether a product would appear on no task's page.
    lacks_task: bool,
}

/// Why a row is left out.
struct Reason {
    slug: &'static str,
    /// The text that causes it, if any.
    actual: String,
}

impl Reason {
    fn new(slug: &'static str, actual: &str) -> Self {
        Self {
            slug,
            actual: actual.to_owned(),
        }
    }

    fn into_warning(self, number: u32) -> Problem {
        row_warning(number, self.slug, &self.actual)
    }
}

fn row_warning(number: u32, slug: &str, actual: &str) -> Problem {
    problem(
        ProblemLevel::Warning,
        &number.to_string(),
        slug,
        &quote(actual),
    )
}

impl<'a> Import<'a> {
    fn new(table: &'a Table<'_>, name: &'a Column, choices: &'a Choices<'a>) -> Self {
        let headings = table.sheet.rows.get(&table.heading_row);
        // The sheet's name acts as a subheading, unless the user has chosen the sheet.
        let section = match choices.sheet {
            Some(_) => String::new(),
            None => table.sheet.name.clone(),
        };
        Self {
            columns: &table.columns,
            name,
            choices,
            width: headings.map_or(0, |row| row.fields),
            has_encoding: table.assumed_encoding.is_none(),
            section,
            other_headings: None,
            seen: BTreeMap::new(),
            lacks_task: false,
        }
    }

    /// Adds the product in `row` to the plan, unless it is left out. Returns the report on the row.
    fn add(
        &mut self,
        planner: &mut Planner<'_>,
        number: u32,
        row: &Row,
        next: Option<&Row>,
    ) -> Result<TableRow, Failure> {
        let mut reader = RowReader {
            planner,
            columns: self.columns,
            number,
            row,
            continuation: next.filter(|next| self.may_be_continuation(next)),
            typed: self.choices.cells.get(&number).cloned().unwrap_or_default(),
            values: Values::new(),
            problems: Vec::new(),
        };
        let name = values::plain(&shorten(reader.raw(self.name), CELL_CHARS_MAX));
        let cells = self
            .columns_with_field()
            .map(|column| (column_name(column.index), reader.raw(column).into()))
            .collect();
        let mut report = TableRow {
            number,
            name: quote(&name).into(),
            cells,
            ..TableRow::default()
        };

        let choice = self.choices.rows.get(&number).copied();
        if let Some(reason) = self.screen(&reader, &name, choice) {
            report.problems.push(reason.into_warning(number));
            return Ok(report);
        }

        reader.values.insert("product.name".into(), name);
        reader.read();
        let RowReader {
            mut values,
            problems,
            ..
        } = reader;
        report.problems = problems;
        if row.cells.len() == 1 && self.columns.len() > 1 && choice.is_none() {
            report
                .problems
                .push(row_warning(number, "table_only_name", ""));
        }
        if let Some(address) = choice.filter(|choice| ProductKey::from_address(choice).is_some()) {
            set_product(planner, address, &mut values)?;
        }

        if let Some(reason) = self.publish(planner, values, choice.is_some(), &mut report)? {
            report.problems = vec![reason.into_warning(number)];
        }
        Ok(report)
    }

    fn columns_with_field(&self) -> impl Iterator<Item = &Column> {
        self.columns.iter().filter(|column| column.field.is_some())
    }

    /// Whether `row` may belong to the one above it.
    fn may_be_continuation(&self, row: &Row) -> bool {
        !row.cells.contains_key(&self.name.index) && !mentions(&text_of(row), TOTALS)
    }

    /// Returns why the row is left out, given the user's `choice`. Remembers a row of text, which may
    /// apply to those below it.
    fn screen(
        &mut self,
        reader: &RowReader<'_>,
        name: &str,
        choice: Option<&str>,
    ) -> Option<Reason> {
        let is_wanted = choice.map(|choice| values::boolean(choice) != Some(false));
        let is_text_row = name.is_empty()
            || (!self.is_name_typed(reader) && is_text(reader.row, self.name.index, self.columns));
        if is_text_row && is_wanted != Some(true) {
            self.remember_text(reader);
        }

        match is_wanted {
            Some(false) => Some(Reason::new("table_declined", "")),
            Some(true) if !name.is_empty() => None,
            _ if is_text_row => Some(Reason::new("table_text", &text_of(reader.row))),
            _ => self.doubt(reader, name),
        }
    }

    fn is_name_typed(&self, reader: &RowReader<'_>) -> bool {
        reader.typed.contains_key(&self.name.index)
    }

    /// Records a subheading, or headings that follow the first imported product.
    fn remember_text(&mut self, reader: &RowReader<'_>) {
        if !is_headings(reader.row, self.name.index, self.columns) {
            self.section = text_of(reader.row);
        } else if !self.seen.is_empty() {
            let is_same = self
                .columns_with_field()
                .all(|column| quote(reader.raw(column)) == column.heading);
            self.other_headings = (!is_same).then(|| reader.number.to_string());
        }
    }

    /// Returns why a product's row is left out until the user decides.
    fn doubt(&self, reader: &RowReader<'_>, name: &str) -> Option<Reason> {
        self.layout_doubt(reader)
            .or_else(|| self.status_doubt(reader))
            .or_else(|| self.text_doubt(reader, name))
    }

    /// Looks for a row that does not fit the headings, or is hidden or struck through.
    fn layout_doubt(&self, reader: &RowReader<'_>) -> Option<Reason> {
        let row = reader.row;
        // Shifted cells could move a private value into a public column.
        if row.has_open_quote || row.fields > self.width {
            return Some(Reason::new("table_shifted", ""));
        }
        if let Some(number) = &self.other_headings {
            return Some(Reason::new("table_other_headings", number));
        }
        if row.is_hidden {
            return Some(Reason::new("table_hidden_row", ""));
        }
        let name = row.cells.get(&self.name.index);
        if name.is_some_and(|cell| cell.font.is_struck) && !self.is_name_typed(reader) {
            return Some(Reason::new("table_struck_row", ""));
        }
        None
    }

    /// Looks for a sign that the product is confidential or not in use.
    fn status_doubt(&self, reader: &RowReader<'_>) -> Option<Reason> {
        let withholding = self
            .columns
            .iter()
            .find(|column| withholds(column, reader.raw(column)));
        if let Some(column) = withholding {
            return Some(Reason::new("table_private", &column.heading));
        }

        let remarks: Vec<&str> = self
            .columns
            .iter()
            .filter(|column| may_hold_remarks(column))
            .map(|column| reader.raw(column))
            .chain([self.section.as_str()])
            .collect();
        if let Some(remark) = remarks.iter().find(|remark| mentions(remark, SECRET)) {
            return Some(Reason::new("table_private", remark));
        }

        let stage = self
            .columns
            .iter()
            .find(|column| column.field == Some(Field::Stage))
            .map(|column| reader.raw(column));
        if stage.is_some_and(|stage| values::term(stage, &STAGE).is_some()) {
            return None;
        }
        let mut texts = remarks.into_iter().chain(stage);
        let text = texts.find(|text| mentions(text, NOT_IN_USE))?;
        Some(Reason::new("table_not_in_use", text))
    }

    /// Looks for a person in place of the product, and for text in the wrong encoding.
    fn text_doubt(&self, reader: &RowReader<'_>, name: &str) -> Option<Reason> {
        if !self.is_name_typed(reader)
            && (values::is_person(name) || privacy::personal_data(name).is_some())
        {
            return Some(Reason::new("table_person", name));
        }

        let garbled = self
            .columns_with_field()
            .map(|column| reader.raw(column))
            .find(|text| {
                text.contains(['Ã', '\u{fffd}']) || (!self.has_encoding && !text.is_ascii())
            })?;
        Some(Reason::new("table_garbled", garbled))
    }

    /// Adds the adoption with `values` to the plan, or returns why the row is left out.
    fn publish(
        &mut self,
        planner: &mut Planner<'_>,
        mut values: Values,
        is_decided: bool,
        report: &mut TableRow,
    ) -> Result<Option<Reason>, Failure> {
        let product = KnownRequest {
            name: privacy::without_version(&values["product.name"]).to_owned(),
            vendor: values.get("product.vendor").cloned(),
            url: values.get("product.url").cloned(),
            purpose: values.get("summary.de").cloned(),
        };
        let before = planner
            .uses
            .find(&product.name, product.vendor.as_deref())
            .first()
            .map(|entry| (*entry).clone());
        if let Some(before) = &before
            && let Some(other_row) = self.seen.get(before.slug().as_str())
        {
            return Ok(Some(Reason::new("table_duplicate", &other_row.to_string())));
        }

        let mut fields = planner.fields(before.as_ref());
        if let Some(before) = &before {
            reconfirm_if_due(before, planner.sources.clock.today(), &mut fields);
        } else {
            let stage = values
                .entry("stage".into())
                .or_insert(Stage::Operation.value().into());
            if !is_decided && let Some(reason) = new_product_doubt(planner, &product.name, stage)? {
                return Ok(Some(reason));
            }
            // Suggestions need the search index, and an import must not.
            let known = planner.sources.query().known(&product).unwrap_or_default();
            report.known = known.solutions;
        }

        form_values::patch(Kind::Adoption, &mut fields, &values);
        if self.choices.suggests_tasks
            && !fields.contains_key("tasks")
            && let Some(task) = suggested_task(planner, &product, &values)?
        {
            fields.insert("tasks".into(), vec![task].into());
        }
        self.lacks_task |= !fields.contains_key("tasks");

        let slug = match &before {
            Some(before) => before.slug().clone(),
            None => planner.slug_for(&fields)?,
        };
        let checked = planner.check_pruned(&report.number.to_string(), &slug, fields, is_error)?;
        let problems = planner.accept(checked);
        if !has_errors(&problems) {
            self.seen.insert(slug.to_string(), report.number);
            report.slug = Some(slug.to_string());
        }
        report.problems.extend(problems);
        Ok(None)
    }
}

/// Whether `answer` in `column` forbids publishing its row.
fn withholds(column: &Column, answer: &str) -> bool {
    match column.field {
        Some(Field::Public) => {
            values::boolean(answer) != Some(true) && !is_one_of(answer, "oeffentlich public")
        }
        Some(Field::Confidential) => {
            values::boolean(answer) != Some(false) && !values::is_placeholder(answer)
        }
        _ => false,
    }
}

fn may_hold_remarks(column: &Column) -> bool {
    matches!(column.field, None | Some(Field::Name | Field::Stage)) && !column.is_chosen
}

/// Replaces the name and the vendor in `values` with those of the product at `address`.
fn set_product(planner: &Planner<'_>, address: &str, values: &mut Values) -> Result<(), Failure> {
    let shown = planner.sources.query().show(&ShowRequest {
        reference: address.to_owned(),
        ..ShowRequest::default()
    })?;
    let product = shown.data.entry.product.ok_or(ErrorCode::NotFound)?;
    let name = product.name.as_untrusted().to_owned();
    let vendor = product
        .vendor
        .map(|vendor| vendor.as_untrusted().to_owned());
    values.insert("product.name".into(), name);
    values.insert("product.vendor".into(), vendor.unwrap_or_default());
    Ok(())
}

/// Dates the confirmation in `fields` anew if that of the published adoption is old.
fn reconfirm_if_due(published: &Entry, today: Date, fields: &mut toml::Table) {
    let confirmed = published
        .adoption()
        .and_then(|adoption| adoption.confirmed_on());
    if confirmed.is_some_and(|day| (today - day).get_days() >= RECONFIRM_AFTER_DAYS) {
        fields.insert("confirmed_on".into(), today.to_string().into());
    }
}

/// Returns why a product that has no adoption yet gets none until the user decides.
fn new_product_doubt(
    planner: &Planner<'_>,
    name: &str,
    stage: &str,
) -> Result<Option<Reason>, Failure> {
    let slug: Slug = stem(&uses::slug_name(name))
        .parse()
        .map_err(Failure::internal)?;
    if stage == Stage::Ended.value() {
        return Ok(Some(Reason::new("table_ended", "")));
    }
    if planner.is_retired(&slug)? {
        return Ok(Some(Reason::new("table_withdrawn", slug.as_str())));
    }
    Ok(None)
}

/// Returns the ID of the task that the keywords in `values` suggest, or else `product` does.
fn suggested_task(
    planner: &Planner<'_>,
    product: &KnownRequest,
    values: &Values,
) -> Result<Option<String>, Failure> {
    // The words of the task column that name no task have become keywords.
    let keywords = values.get("keywords").map_or("", String::as_str);
    if let Some(task) = keywords.lines().find_map(suggest_task) {
        return Ok(Some(task.id().to_owned()));
    }
    Ok(planner.sources.query().known(product)?.task)
}
