//! Converts a county's list of software into adoptions.
//!
//! What the importer does not understand is named and left out until the user decides. A decision is
//! one of [`TableInput::choices`]. A row changes only the fields that it has a value for, and never
//! becomes the adoption of an entry, because anybody can claim an address.

use kreisnetz_query::suggest_task;
use std::collections::BTreeMap;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    KnownRequest, Problem, ProblemLevel, ShowRequest, TableColumn, TableData, TableInput, TableRow,
};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text::{shorten, slugify};
use kreisnetz_entries::vocabulary::STAGE;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::{io_failure, read_prefix};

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
    let setting = |names| input.choices.iter().find(|(key, _)| is_one_of(key, names));
    let invalid = |(key, value): (&String, &String)| {
        Failure::new(ErrorCode::Usage)
            .detail("table_map")
            .with("value", format!("{key}={value}"))
    };
    let mut choices = Choices {
        sheet: setting("sheet blatt").map(|it| it.1.as_str()),
        headings: setting("headings kopfzeile")
            .map(|it| {
                it.1.parse()
                    .ok()
                    .filter(|it| *it > 0)
                    .ok_or_else(|| invalid(it))
            })
            .transpose()?,
        encoding: setting("encoding kodierung")
            .map(|it| {
                ENCODINGS
                    .into_iter()
                    .find(|name| name.eq_ignore_ascii_case(it.1))
                    .ok_or_else(|| invalid(it))
            })
            .transpose()?,
        suggests_tasks: setting("suggest vorschlagen")
            .map(|it| {
                (Field::parse(it.1) == Some(Field::Tasks))
                    .then_some(true)
                    .ok_or_else(|| invalid(it))
            })
            .transpose()?
            .unwrap_or_default(),
        ..Choices::default()
    };
    let (sheets, encoding) = read(planner, input, &choices)?;
    let sheet = &sheets[0];
    let heading_row = choices
        .headings
        .map_or_else(|| columns::find_headings(sheet).1, |number| number - 1);
    let rows = Vec::from_iter(sheet.rows.range(heading_row.saturating_add(1)..));
    if rows.len() > ROWS_MAX {
        return Err(failure(input, ReadError::TooLarge));
    }
    let mut columns = columns::list(sheet, heading_row);
    for choice in input
        .choices
        .iter()
        .filter(|(key, _)| !is_one_of(key, SETTINGS))
    {
        choices
            .add(choice.0, choice.1, &mut columns)
            .ok_or_else(|| invalid(choice))?;
    }
    columns::propose(&mut columns, sheet, heading_row, choices.headings.is_some());
    let mut data = TableData {
        sheets: sheets
            .iter()
            .filter(|it| !it.name.is_empty())
            .map(|it| quote(&it.name).into())
            .collect(),
        heading_row: heading_row.saturating_add(1),
        encoding: encoding.map(str::to_owned),
        ..TableData::default()
    };
    let name = columns.iter().position(|it| it.field == Some(Field::Name));
    let name_index = name.map(|at| columns[at].index);
    // Any text around the rows, or on a sheet that is no table, may change what they mean.
    let above = sheet
        .rows
        .range(..heading_row)
        .filter(|(index, row)| *index + 1 < heading_row || row.cells.len() == 1);
    let between = Vec::from_iter(
        rows.iter()
            .copied()
            .filter(|(_, row)| name_index.is_some_and(|name| is_text(row, name, &columns))),
    );
    let covers = sheets[1..]
        .iter()
        .filter(|it| !columns::find_headings(it).0.0)
        .flat_map(|it| &it.rows);
    for text in above
        .chain(covers)
        .chain(between)
        .map(|(_, row)| text_of(row))
        .chain([sheet.name.clone()])
    {
        let costs = columns
            .iter_mut()
            .filter(|it| matches!(it.field, Some(Field::Cost(_))) && !it.is_chosen);
        costs
            .filter(|_| mentions(&text, UNITS))
            .for_each(|it| it.ask("table_unit", &text));
    }
    let mut note = |level, place: &str, slug, actual: &str| {
        data.problems.push(Problem::with_args(
            level,
            place,
            slug,
            &[("actual", actual)],
        ))
    };
    for (index, row) in sheet.rows.range(..heading_row) {
        let level = if mentions(&text_of(row), SECRET) {
            ProblemLevel::Warning
        } else {
            ProblemLevel::Note
        };
        note(
            level,
            &(index + 1).to_string(),
            "table_title",
            &quote(&text_of(row)),
        );
    }
    sheets.iter().skip(1).for_each(|other| {
        note(
            ProblemLevel::Warning,
            &input.path,
            "table_sheet",
            &quote(&other.name),
        )
    });
    encoding
        .into_iter()
        .for_each(|name| note(ProblemLevel::Warning, &input.path, "table_encoding", name));
    match (
        name,
        columns.iter().any(|it| it.field == Some(Field::Stage)),
    ) {
        (None, _) => note(ProblemLevel::Warning, &input.path, "table_no_name", ""),
        (_, false) => note(ProblemLevel::Warning, &input.path, "table_no_stage", ""),
        (_, true) => {}
    }

    let mut products = rows
        .iter()
        .filter(|(_, row)| name_index.is_some_and(|name| !is_text(row, name, &columns)));
    if let Some((index, _)) =
        products.find(|(_, row)| row.cells.values().any(|it| it.font.is_coloured))
    {
        note(
            ProblemLevel::Warning,
            &input.path,
            "table_colours",
            &index.saturating_add(1).to_string(),
        );
    }
    if let Some(name) = name {
        let width = sheet.rows.get(&heading_row).map_or(0, |it| it.fields);
        let section = Some(sheet.name.clone())
            .filter(|_| choices.sheet.is_none())
            .unwrap_or_default();
        let mut import = Import {
            columns: &columns,
            name: &columns[name],
            choices: &choices,
            width,
            has_encoding: encoding.is_none(),
            section,
            other_headings: None,
            seen: BTreeMap::new(),
            lacks_task: false,
        };
        for (index, row) in rows {
            let number = index.saturating_add(1);
            data.rows
                .push(import.add(planner, number, row, sheet.rows.get(&number))?);
        }
        if import.lacks_task && !choices.suggests_tasks {
            note(ProblemLevel::Note, &input.path, "table_no_task", "");
        }
    }
    data.columns = columns
        .into_iter()
        .map(|it| TableColumn {
            name: column_name(it.index),
            heading: it.heading.into(),
            sample: it.sample.into(),
            field: it.field.map(Field::name),
            question: it.question,
        })
        .collect();
    planner.set.table = Some(data);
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
    let score = |sheet: &Sheet| columns::find_headings(sheet).0;
    let read = || match formats::read_workbook(&bytes) {
        Some(sheets) => Ok((sheets?, None)),
        None => formats::decode(&bytes, choices.encoding)
            .and_then(|(text, encoding)| Ok((formats::read_text(&text, score)?, encoding))),
    };
    let read = if bytes.len() as u64 > BYTES_MAX {
        Err(ReadError::TooLarge)
    } else {
        read()
    };
    let (mut sheets, encoding) = read.map_err(|error| failure(input, error))?;
    sheets.retain(|it| !it.is_hidden && !it.rows.is_empty());
    let position = match choices.sheet {
        Some(name) => sheets
            .iter()
            .position(|it| quote(&it.name).eq_ignore_ascii_case(name))
            .ok_or_else(|| {
                Failure::new(ErrorCode::Usage)
                    .detail("table_map")
                    .with("value", name)
            })?,
        None => sheets.iter().position(|it| score(it).0).unwrap_or(0),
    };
    sheets
        .get_mut(..=position)
        .ok_or_else(|| failure(input, ReadError::Format))?
        .rotate_right(1);
    Ok((sheets, encoding))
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
    /// Records the decision on a row, a cell or a column. Returns `None` if it is invalid.
    fn add(&mut self, key: &str, value: &'a str, columns: &mut [Column]) -> Option<()> {
        let (letters, digits) =
            key.split_at(key.trim_end_matches(|c: char| c.is_ascii_digit()).len());
        let by_heading = columns
            .iter()
            .position(|it| !it.heading.is_empty() && slugify(&it.heading) == slugify(key));
        let by_letters = columns
            .iter()
            .position(|it| column_name(it.index).eq_ignore_ascii_case(letters));
        match (
            by_heading.filter(|_| !letters.is_empty() && by_letters.is_none()),
            by_letters,
            digits.parse().ok(),
        ) {
            (Some(at), ..) | (None, Some(at), None) => {
                let field = if ["", "-"].contains(&value) {
                    None
                } else {
                    Some(Field::parse(value)?)
                };
                (columns[at].field, columns[at].is_chosen) = (field, true);
            }
            (None, Some(at), Some(number)) => drop(
                self.cells
                    .entry(number)
                    .or_default()
                    .insert(columns[at].index, value),
            ),
            (None, None, Some(number))
                if letters.is_empty()
                    && (values::boolean(value).is_some()
                        || ProductKey::from_address(value).is_some()) =>
            {
                self.rows.insert(number, value);
            }
            _ => return None,
        }
        Some(())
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

impl Import<'_> {
    fn add(
        &mut self,
        planner: &mut Planner<'_>,
        number: u32,
        row: &Row,
        next: Option<&Row>,
    ) -> Result<TableRow, Failure> {
        let continuation = next.filter(|it| {
            !it.cells.contains_key(&self.name.index) && !mentions(&text_of(it), TOTALS)
        });
        let typed = self.choices.cells.get(&number).cloned().unwrap_or_default();
        let mut reader = RowReader {
            planner,
            columns: self.columns,
            number,
            row,
            continuation,
            typed,
            values: Values::new(),
            problems: Vec::new(),
        };
        let read = self.columns.iter().filter(|it| it.field.is_some());
        let cells = read.map(|it| (column_name(it.index), reader.raw(it).into()));
        let name = values::plain(&shorten(reader.raw(self.name), CELL_CHARS_MAX));
        let mut report = TableRow {
            number,
            name: quote(&name).into(),
            cells: cells.collect(),
            ..TableRow::default()
        };
        let choice = self.choices.rows.get(&number).copied();
        let is_wanted = choice.map(|it| values::boolean(it) != Some(false));
        let problem = |slug, actual: &str| {
            Problem::with_args(
                ProblemLevel::Warning,
                &number.to_string(),
                slug,
                &[("actual", &quote(actual))],
            )
        };
        let doubt = self.doubt(&reader, &name);
        if let Some(("table_text", text)) = doubt.as_ref().filter(|_| is_wanted != Some(true)) {
            if !is_headings(row, self.name.index, self.columns) {
                self.section.clone_from(text);
            } else if !self.seen.is_empty() {
                let is_same = self
                    .columns
                    .iter()
                    .filter(|it| it.field.is_some())
                    .all(|it| quote(reader.raw(it)) == it.heading);
                self.other_headings = (!is_same).then(|| number.to_string());
            }
        }
        let reason = match is_wanted {
            Some(false) => Some(("table_declined", String::new())),
            Some(true) if !name.is_empty() => None,
            _ => doubt,
        };
        if let Some((slug, actual)) = reason {
            report.problems.push(problem(slug, &actual));
            return Ok(report);
        }
        reader.values.insert("product.name".into(), name);
        reader.read();
        let RowReader {
            mut values,
            mut problems,
            ..
        } = reader;
        if row.cells.len() == 1 && self.columns.len() > 1 && choice.is_none() {
            problems.push(problem("table_only_name", ""));
        }
        report.problems = problems;
        if let Some(address) = choice.filter(|it| ProductKey::from_address(it).is_some()) {
            let shown = planner.sources.query().show(&ShowRequest {
                reference: address.to_owned(),
                ..ShowRequest::default()
            })?;
            let product = shown.data.entry.product.ok_or(ErrorCode::NotFound)?;
            values.insert(
                "product.name".into(),
                product.name.as_untrusted().to_owned(),
            );
            values.insert(
                "product.vendor".into(),
                product
                    .vendor
                    .map(|it| it.as_untrusted().to_owned())
                    .unwrap_or_default(),
            );
        }
        if let Some((slug, actual)) =
            self.publish(planner, values, is_wanted.is_some(), &mut report)?
        {
            report.problems = vec![problem(slug, &actual)];
        }
        Ok(report)
    }

    /// Returns why the row is left out until the user decides, with the text that causes it.
    fn doubt(&self, reader: &RowReader<'_>, name: &str) -> Option<(&'static str, String)> {
        let (row, is_named) = (reader.row, reader.typed.contains_key(&self.name.index));
        let is_withheld = |column: &&Column| {
            let answer = reader.raw(column);
            match column.field {
                Some(Field::Public) => {
                    values::boolean(answer) != Some(true)
                        && !is_one_of(answer, "oeffentlich public")
                }
                Some(Field::Confidential) => {
                    values::boolean(answer) != Some(false) && !values::is_placeholder(answer)
                }
                _ => false,
            }
        };
        let is_remark = |it: &&Column| {
            matches!(it.field, None | Some(Field::Name | Field::Stage)) && !it.is_chosen
        };
        let remarks = Vec::from_iter(
            self.columns
                .iter()
                .filter(is_remark)
                .map(|it| reader.raw(it))
                .chain([self.section.as_str()]),
        );
        let stage = self
            .columns
            .iter()
            .find(|it| it.field == Some(Field::Stage))
            .map(|it| reader.raw(it));
        let has_stage = stage.is_some_and(|it| values::term(it, &STAGE).is_some());
        let mut read = self
            .columns
            .iter()
            .filter(|it| it.field.is_some())
            .map(|it| reader.raw(it));
        let doubts = [
            // Shifted cells could move a private value into a public column.
            (
                "table_shifted",
                (row.has_open_quote || row.fields > self.width).then_some(""),
            ),
            ("table_other_headings", self.other_headings.as_deref()),
            ("table_hidden_row", row.is_hidden.then_some("")),
            (
                "table_struck_row",
                row.cells
                    .get(&self.name.index)
                    .filter(|it| it.font.is_struck && !is_named)
                    .map(|_| ""),
            ),
            (
                "table_private",
                self.columns
                    .iter()
                    .find(is_withheld)
                    .map(|it| it.heading.as_str()),
            ),
            (
                "table_private",
                remarks.iter().copied().find(|it| mentions(it, SECRET)),
            ),
            (
                "table_not_in_use",
                remarks
                    .iter()
                    .copied()
                    .chain(stage)
                    .find(|it| !has_stage && mentions(it, NOT_IN_USE)),
            ),
            (
                "table_person",
                Some(name).filter(|it| {
                    !is_named && (values::is_person(it) || privacy::personal_data(it).is_some())
                }),
            ),
            (
                "table_garbled",
                read.find(|it| {
                    it.contains(['Ã', '\u{fffd}']) || !self.has_encoding && !it.is_ascii()
                }),
            ),
        ];
        if name.is_empty() || !is_named && is_text(row, self.name.index, self.columns) {
            return Some(("table_text", text_of(row)));
        }
        doubts
            .into_iter()
            .find_map(|(slug, actual)| Some((slug, actual?.to_owned())))
    }

    /// Adds the adoption with `values` to the plan, or returns why the row is left out.
    fn publish(
        &mut self,
        planner: &mut Planner<'_>,
        mut values: Values,
        is_decided: bool,
        report: &mut TableRow,
    ) -> Result<Option<(&'static str, String)>, Failure> {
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
            .map(|it| (*it).clone());
        if let Some(other) = before
            .as_ref()
            .and_then(|it| self.seen.get(it.slug().as_str()))
        {
            return Ok(Some(("table_duplicate", other.to_string())));
        }
        let mut fields = planner.fields(before.as_ref());
        if let Some(before) = &before {
            let (today, confirmed) = (
                planner.sources.clock.today(),
                before.adoption().and_then(|it| it.confirmed_on()),
            );
            if confirmed.is_some_and(|day| (today - day).get_days() >= RECONFIRM_AFTER_DAYS) {
                fields.insert("confirmed_on".into(), today.to_string().into());
            }
        } else {
            let stage = values
                .entry("stage".into())
                .or_insert(Stage::Operation.value().into());
            let first = stem(&uses::slug_name(&product.name))
                .parse()
                .map_err(Failure::internal)?;
            match is_decided {
                false if *stage == Stage::Ended.value() => {
                    return Ok(Some(("table_ended", String::new())));
                }
                false if planner.is_retired(&first)? => {
                    return Ok(Some(("table_withdrawn", first.to_string())));
                }
                // Suggestions need the search index, and an import must not.
                _ => {
                    report.known = planner
                        .sources
                        .query()
                        .known(&product)
                        .unwrap_or_default()
                        .solutions
                }
            }
        }
        form_values::patch(Kind::Adoption, &mut fields, &values);
        if self.choices.suggests_tasks && !fields.contains_key("tasks") {
            // The words of the task column that name no task have become keywords.
            let mut keywords = values.get("keywords").into_iter().flat_map(|it| it.lines());
            let task = match keywords.find_map(suggest_task) {
                Some(task) => Some(task.id().to_owned()),
                None => planner.sources.query().known(&product)?.task,
            };
            fields.extend(task.map(|id| ("tasks".to_owned(), vec![id].into())));
        }
        self.lacks_task |= !fields.contains_key("tasks");
        let slug = before.map_or_else(|| planner.slug_for(&fields), |it| Ok(it.slug().clone()))?;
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
