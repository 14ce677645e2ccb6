//! One row of an uploaded table, as a line of its preview.

use std::collections::BTreeSet;

use kreisnetz_api::{Problem, RowOutcome, TableData, TableRow, TableTopic, terminal};
use kreisnetz_present::wording::text::{join_nonempty, line};
use kreisnetz_present::wording::{labels, solution, table as words};

use crate::edit::wording;
use crate::ui::Ui;

/// The fields that have a column of their own after the task.
const COLUMNS: [&str; 3] = ["stage", "yearly", "contract-until"];

pub(crate) struct Row {
    pub(crate) number: u32,
    pub(crate) name: String,
    pub(crate) is_ticked: Option<bool>,
    pub(crate) is_withdrawn: bool,
    /// Why the row is not taken. It stands in place of the values.
    pub(crate) reason: String,
    pub(crate) product: String,
    pub(crate) task: Value,
    pub(crate) has_task_input: bool,
    /// The values of the [`COLUMNS`].
    pub(crate) cells: Vec<Value>,
    /// The other values of a new use. They are folded.
    pub(crate) more: Vec<Value>,
    /// The other values that change.
    pub(crate) changes: Vec<Value>,
    pub(crate) remarks: Vec<String>,
    pub(crate) offers: Vec<Input>,
    /// The row's cells, if the user is correcting it.
    pub(crate) inputs: Vec<Input>,
}

pub(crate) struct Value {
    pub(crate) label: String,
    pub(crate) text: String,
    /// The published text, if it changes.
    pub(crate) before: Option<String>,
}

pub(crate) struct Input {
    pub(crate) key: String,
    pub(crate) label: String,
    pub(crate) value: String,
}

impl Row {
    pub(super) fn new(ui: &Ui<'_>, table: &TableData, row: &TableRow) -> Self {
        let is_opened = ui.parameter("row") == Some(&row.number.to_string());
        let is_new = row.outcome == RowOutcome::New;
        let product = row
            .values
            .get("name")
            .map(|name| solution::with_maker(name, row.values.get("vendor")));

        let task = Value::new(ui, row, "tasks");
        let task_key = TableTopic::Task.key(row.number);
        let is_task_asked = table
            .questions
            .iter()
            .any(|question| question.key == task_key);
        let lacks_task = task.text.is_empty() && task.before.is_none();

        let before = row.before.iter().flat_map(|before| before.keys());
        let fields: BTreeSet<&str> = row
            .values
            .keys()
            .chain(before)
            .map(String::as_str)
            .collect();
        let mut more = Vec::new();
        let mut changes = Vec::new();
        for field in fields
            .into_iter()
            .filter(|field| !COLUMNS.contains(field) && *field != "tasks")
        {
            let value = Value::new(ui, row, field);
            if value.before.is_some() {
                changes.push(value);
            } else if is_new && !matches!(field, "name" | "vendor") {
                more.push(value);
            }
        }

        let mut remarks = words::overruled(ui.language, row);
        remarks.extend(row.problems.iter().map(|problem| problem_text(ui, problem)));
        for entry in row.known.iter().filter(|known| !known.is_product()) {
            remarks.push(ui.fill("edit-table-listed", solution::known(ui.language, entry)));
        }

        Self {
            number: row.number,
            name: line(&row.name),
            is_ticked: row.is_ticked,
            is_withdrawn: row.outcome == RowOutcome::Withdrawn,
            reason: row
                .reason
                .as_ref()
                .map(|reason| wording::problem(ui, reason))
                .unwrap_or_default(),
            product: product.unwrap_or_default(),
            has_task_input: !is_task_asked && (is_new || is_opened || lacks_task),
            task,
            cells: COLUMNS.map(|field| Value::new(ui, row, field)).into(),
            more,
            changes,
            remarks,
            offers: offers(ui, row, is_opened),
            inputs: if is_opened {
                cell_inputs(table, row)
            } else {
                Vec::new()
            },
        }
    }

    /// Whether the row has a second line.
    pub(crate) fn needs_attention(&self) -> bool {
        !(self.changes.is_empty()
            && self.remarks.is_empty()
            && self.offers.is_empty()
            && self.inputs.is_empty())
    }
}

impl Value {
    fn new(ui: &Ui<'_>, row: &TableRow, field: &str) -> Self {
        let after = row.values.get(field);
        let before = row.before.as_ref().map(|before| before.get(field));
        let text = |value: Option<_>| {
            value
                .map(|value| words::value(ui.language, field, value))
                .unwrap_or_default()
        };
        Self {
            label: words::label(ui.language, field),
            text: text(after),
            before: before.filter(|before| *before != after).map(text),
        }
    }
}

/// Returns the suggestions that one tick accepts.
fn offers(ui: &Ui<'_>, row: &TableRow, is_opened: bool) -> Vec<Input> {
    let product = |label: String, address: &String| Input {
        key: format!("product:{}", row.number),
        label,
        value: address.clone(),
    };

    let mut offers = Vec::new();
    if is_opened && let Some(address) = &row.as_written {
        offers.push(product(ui.say("edit-table-as-written"), address));
    }
    for known in row.known.iter().filter(|known| known.is_product()) {
        let label = ui.fill(
            "edit-table-offer-product",
            solution::known(ui.language, known),
        );
        offers.push(product(label, &known.reference));
    }
    if let Some(id) = &row.offered_task {
        offers.push(Input {
            key: TableTopic::Task.key(row.number),
            label: ui.fill("edit-table-offer-task", labels::task(ui.language, id)),
            value: id.clone(),
        });
    }
    offers
}

fn cell_inputs(table: &TableData, row: &TableRow) -> Vec<Input> {
    let inputs = table.columns.iter().filter_map(|column| {
        Some(Input {
            key: format!("{}{}", column.name, row.number),
            label: line(&column.heading),
            value: line(row.cells.get(&column.name)?),
        })
    });
    inputs.collect()
}

/// Describes a problem of a row, after the column's heading if it concerns one cell.
pub(super) fn problem_text(ui: &Ui<'_>, problem: &Problem) -> String {
    let is_of_cell = problem.file.starts_with(char::is_alphabetic);
    let heading = match &problem.key {
        Some(heading) if is_of_cell => terminal::line(heading),
        _ => String::new(),
    };
    join_nonempty([heading, wording::problem(ui, problem)], ": ")
}
