//! The preview of an uploaded table, in which the user decides how it is read.
//!
//! The input `choice.KEY` posts one of the import's choices, and `was.KEY` the value that it showed.

use std::collections::BTreeMap;
use std::ops::Range;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Problem, TableColumn, TableData, TableRow, terminal};
use kreisnetz_authoring::desk::{EntryChange, Submission, Values, field_of};
use kreisnetz_authoring::form_values::public_fields;
use kreisnetz_authoring::table::{ENCODINGS, field_names};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::Field;
use kreisnetz_present::sheet::inventory;
use kreisnetz_present::wording::text::line;
use kreisnetz_present::wording::{self as words, solution};

use super::description::Description;
use super::editor::Outcome;
use super::input::text;
use super::wording::{self, Wording};
use crate::Response;
use crate::links::Link;
use crate::ui::Ui;

/// Name of the buttons whose value is one choice, as `KEY=VALUE`.
const CHOICE: &str = "_choice";
/// The fields that have a column of their own. One more column shows all others.
const COLUMNS: [&str; 3] = ["product", "stage", "costs"];
/// Message keys of the headings: the row number, the [`COLUMNS`], and the column for other fields.
const HEADINGS: [&str; 5] = [
    "table-row",
    "edit-table-product",
    "edit-table-stage",
    "edit-table-costs",
    "edit-table-more",
];
/// The choice for a column that is not read.
const UNREAD: &str = "-";

pub(super) struct View {
    /// What the user should know about the whole table.
    pub(super) notes: Vec<String>,
    /// The choices of sheet and encoding.
    pub(super) settings: Vec<Select>,
    pub(super) heading_row: u32,
    pub(super) columns: Vec<Select>,
    pub(super) has_questions: bool,
    pub(super) headings: Vec<String>,
    pub(super) rows: Vec<Row>,
    pub(super) page: usize,
}

pub(super) struct Select {
    pub(super) key: String,
    pub(super) label: String,
    pub(super) hint: String,
    pub(super) question: String,
    pub(super) value: String,
    /// Values and their labels.
    pub(super) options: Vec<(String, String)>,
}

pub(super) struct Row {
    pub(super) number: u32,
    pub(super) outcome: String,
    pub(super) is_left_out: bool,
    /// The lines of each cell.
    pub(super) cells: Vec<Vec<String>>,
    pub(super) problems: Vec<String>,
    /// The products that the row may mean, each with its address.
    pub(super) known: Vec<Link>,
    pub(super) edit: String,
    /// The row's cells as inputs, if the user is correcting it.
    pub(super) inputs: Vec<Select>,
}

impl View {
    /// Describes the rows in the range `shown`, which are on the page with this number.
    pub(super) fn new(
        ui: &Ui<'_>,
        table: &TableData,
        changes: &[EntryChange],
        shown: Range<usize>,
        page: usize,
    ) -> Self {
        let field_options = field_options(ui);
        let columns = table
            .columns
            .iter()
            .map(|column| column_select(ui, column, &field_options));

        let changes_by_slug: BTreeMap<_, _> = changes
            .iter()
            .map(|change| (slug(change), change))
            .collect();
        let rows = table.rows.iter().skip(shown.start).take(shown.len());
        let rows = rows.map(|row| {
            let change = row
                .slug
                .as_deref()
                .and_then(|slug| changes_by_slug.get(slug).copied());
            describe_row(ui, table, row, change, page)
        });

        let notes = table
            .problems
            .iter()
            .map(|problem| wording::problem(ui, problem));
        let has_questions = table.rows.is_empty()
            || table.encoding.is_some()
            || table.columns.iter().any(|column| column.question.is_some());
        Self {
            notes: notes.collect(),
            settings: settings(ui, table),
            heading_row: table.heading_row,
            columns: columns.collect(),
            has_questions,
            headings: HEADINGS.map(|key| ui.say(key)).into(),
            rows: rows.collect(),
            page,
        }
    }
}

/// Returns the menus for the sheet and the encoding, where there is a choice.
fn settings(ui: &Ui<'_>, table: &TableData) -> Vec<Select> {
    let select = |key: &str, value: String, options: Vec<String>| Select {
        key: key.to_owned(),
        label: ui.say(&format!("edit-table-{key}")),
        value,
        options: options
            .into_iter()
            .map(|option| (option.clone(), option))
            .collect(),
        hint: String::new(),
        question: String::new(),
    };

    let mut settings = Vec::new();
    if let [current, _, ..] = table.sheets.as_slice() {
        let sheets = table.sheets.iter().map(line).collect();
        settings.push(select("sheet", line(current), sheets));
    }
    if table.encoding.is_some() {
        let encodings = [""].into_iter().chain(ENCODINGS).map(str::to_owned);
        settings.push(select("encoding", String::new(), encodings.collect()));
    }
    settings
}

/// Returns what a column can be read as, as `(value, label)` pairs.
fn field_options(ui: &Ui<'_>) -> Vec<(String, String)> {
    let mut options = vec![(UNREAD.to_owned(), ui.say("table-unread"))];
    for name in field_names() {
        let label = words::table::field(ui.language, &name);
        options.push((name, label));
    }
    options
}

/// Returns the menu that assigns `column` to a field.
fn column_select(ui: &Ui<'_>, column: &TableColumn, field_options: &[(String, String)]) -> Select {
    let mut options = Vec::new();
    let mut question = String::new();
    if let Some(problem) = &column.question {
        question = wording::problem(ui, problem);
        options.push((String::new(), ui.say("table-open")));
    }
    options.extend_from_slice(field_options);

    let value = match &column.field {
        Some(field) => field.clone(),
        None if column.question.is_some() => String::new(),
        None => UNREAD.to_owned(),
    };
    Select {
        key: column.name.clone(),
        label: format!("{}: {}", column.name, line(&column.heading)),
        hint: line(&column.sample),
        question,
        value,
        options,
    }
}

pub(super) fn slug(change: &EntryChange) -> &str {
    change.reference.rsplit('/').next().unwrap_or_default()
}

fn describe_row(
    ui: &Ui<'_>,
    table: &TableData,
    row: &TableRow,
    change: Option<&EntryChange>,
    page: usize,
) -> Row {
    let number = row.number.to_string();
    let outcome_key = match change {
        _ if row.slug.is_none() => "edit-table-left-out",
        None => "edit-table-unchanged",
        Some(change) if change.values_before.is_empty() => "edit-table-new",
        Some(_) => "edit-table-changed",
    };
    let cells = match change {
        Some(change) => changed_cells(ui, change),
        None => name_only_cells(row),
    };
    let is_being_corrected = ui.parameter("row") == Some(number.as_str());
    let inputs = if is_being_corrected {
        cell_inputs(table, row)
    } else {
        Vec::new()
    };

    let problems = row
        .problems
        .iter()
        .map(|problem| problem_text(ui, problem, &number));
    let page = page.to_string();
    let edit = ui.href(
        &ui.path,
        [("page", page.as_str()), ("row", number.as_str())],
    );
    Row {
        number: row.number,
        outcome: ui.say(outcome_key),
        is_left_out: row.slug.is_none(),
        cells,
        problems: problems.collect(),
        known: known_products(ui, row),
        edit: format!("{edit}#row-{number}"),
        inputs,
    }
}

/// Returns the lines of each of the [`COLUMNS`], and of the column for the other fields.
fn changed_cells(ui: &Ui<'_>, change: &EntryChange) -> Vec<Vec<String>> {
    let wording = Wording {
        ui,
        form: Kind::Adoption.name(),
    };
    let fields = public_fields(Kind::Adoption);

    let mut cells: Vec<Vec<String>> = Vec::new();
    for name in COLUMNS {
        let named = fields.iter().filter(|field| field.name == name);
        cells.push(
            named
                .flat_map(|field| field_lines(wording, change, field))
                .collect(),
        );
    }

    let mut others = Vec::new();
    for field in &fields {
        if COLUMNS.contains(&field_of(field.name)) {
            continue;
        }
        let lines = field_lines(wording, change, field);
        if !lines.is_empty() {
            others.push(wording.labelled(field.name, field, &lines.join(" ")));
        }
    }
    cells.push(others);
    cells
}

/// Returns the cells of a row that changes nothing. All but the first are empty.
fn name_only_cells(row: &TableRow) -> Vec<Vec<String>> {
    let mut cells = vec![vec![line(&row.name)]];
    cells.resize(COLUMNS.len() + 1, Vec::new());
    cells
}

/// Describes the new value of `field`, followed by the value that it replaces.
fn field_lines(wording: Wording<'_>, change: &EntryChange, field: &Field) -> Vec<String> {
    let describe = |values: &Values| Description { wording, values }.lines(field);
    let before = describe(&change.values_before);
    let mut lines = describe(&change.values_after);
    if !before.is_empty() && before != lines {
        lines.push(wording.ui.fill("edit-table-before", before.join("; ")));
    }
    lines
}

fn cell_inputs(table: &TableData, row: &TableRow) -> Vec<Select> {
    let inputs = table.columns.iter().filter_map(|column| {
        let cell = row.cells.get(&column.name)?;
        Some(Select {
            key: format!("{}{}", column.name, row.number),
            label: line(&column.heading),
            value: terminal::line(cell.as_untrusted()),
            hint: String::new(),
            question: String::new(),
            options: Vec::new(),
        })
    });
    inputs.collect()
}

/// Describes a problem of a row, with the column's heading unless it concerns the whole row.
fn problem_text(ui: &Ui<'_>, problem: &Problem, row_number: &str) -> String {
    let text = wording::problem(ui, problem);
    match &problem.key {
        Some(heading) if problem.file != row_number => {
            format!("{}: {text}", terminal::line(heading))
        }
        _ => text,
    }
}

fn known_products(ui: &Ui<'_>, row: &TableRow) -> Vec<Link> {
    let products = row.known.iter().filter(|known| known.is_product());
    let links = products.map(|product| {
        let text = ui.fill("edit-same", solution::known(ui.language, product));
        Link::new(text, product.reference.clone())
    });
    links.collect()
}

/// Returns the choices that the user has changed in `form`.
pub(super) fn choices(form: &Submission) -> Values {
    let posted = form
        .fields
        .iter()
        .filter_map(|(name, value)| Some((name.strip_prefix("choice.")?, value.trim())));
    let changed = posted.filter(|(key, value)| *value != text(form, &format!("was.{key}")));
    // A dash is an empty cell, and an empty choice would be none.
    let mut choices = Values::from_iter(changed.map(|(key, value)| {
        (
            key.to_owned(),
            if value.is_empty() { "-" } else { value }.to_owned(),
        )
    }));
    choices.extend(
        text(form, CHOICE)
            .split_once('=')
            .map(|(key, value)| (key.to_owned(), value.to_owned())),
    );
    if choices.contains_key("sheet") || choices.contains_key("headings") {
        choices.retain(|key, _| ["sheet", "headings", "encoding"].contains(&key.as_str()));
    }
    choices
}

/// Returns the address of the page and the row from which `form` was sent.
pub(super) fn back(ui: &Ui<'_>, form: &Submission) -> String {
    let row = text(form, CHOICE)
        .split('=')
        .next()
        .filter(|it| !it.is_empty())
        .unwrap_or(text(form, "_row"));
    let anchor = row
        .parse::<u32>()
        .map(|row| format!("#row-{row}"))
        .unwrap_or_default();
    ui.href(&ui.path, [("page", text(form, "_page"))]) + &anchor
}

pub(super) fn template() -> Result<Outcome, Failure> {
    Ok(Outcome::Page(Response::workbook(
        "softwareliste",
        inventory::template()?,
    )))
}
