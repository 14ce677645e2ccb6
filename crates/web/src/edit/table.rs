//! The preview of an uploaded table, in which the user decides how it is read.
//!
//! The input `choice.KEY` posts one of the import's choices, and `was.KEY` the value that it showed.

use std::collections::BTreeMap;
use std::ops::Range;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{TableData, TableRow, terminal};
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
        let select = |key: &str, value: &str, options: Vec<String>| Select {
            key: key.to_owned(),
            label: ui.say(&format!("edit-table-{key}")),
            value: value.to_owned(),
            options: options.into_iter().map(|it| (it.clone(), it)).collect(),
            hint: String::new(),
            question: String::new(),
        };
        let sheets = Vec::from_iter(table.sheets.iter().map(line));
        let sheet = (sheets.len() > 1).then(|| select("sheet", &sheets[0], sheets.clone()));
        let encoding = table.encoding.as_ref().map(|_| {
            select(
                "encoding",
                "",
                [""].into_iter()
                    .chain(ENCODINGS)
                    .map(str::to_owned)
                    .collect(),
            )
        });
        let fields = field_names()
            .into_iter()
            .map(|name| (name.clone(), words::table::field(ui.language, &name)));
        let fields =
            Vec::from_iter(std::iter::once(("-".to_owned(), ui.say("table-unread"))).chain(fields));
        let columns = table.columns.iter().map(|column| {
            let open = column
                .question
                .iter()
                .map(|_| (String::new(), ui.say("table-open")));
            Select {
                key: column.name.clone(),
                label: format!("{}: {}", column.name, line(&column.heading)),
                hint: line(&column.sample),
                question: column
                    .question
                    .as_ref()
                    .map(|it| wording::problem(ui, it))
                    .unwrap_or_default(),
                value: column
                    .field
                    .clone()
                    .or(column.question.is_none().then(|| "-".to_owned()))
                    .unwrap_or_default(),
                options: open.chain(fields.clone()).collect(),
            }
        });
        let changes = BTreeMap::from_iter(changes.iter().map(|it| (slug(it), it)));
        let rows = table.rows.iter().skip(shown.start).take(shown.len());
        let rows = rows.map(|it| {
            row(
                ui,
                table,
                it,
                it.slug
                    .as_deref()
                    .and_then(|slug| changes.get(slug).copied()),
                page,
            )
        });
        Self {
            notes: table
                .problems
                .iter()
                .map(|it| wording::problem(ui, it))
                .collect(),
            settings: sheet.into_iter().chain(encoding).collect(),
            heading_row: table.heading_row,
            columns: columns.collect(),
            has_questions: table.rows.is_empty()
                || table.encoding.is_some()
                || table.columns.iter().any(|it| it.question.is_some()),
            headings: [
                "table-row",
                "edit-table-product",
                "edit-table-stage",
                "edit-table-costs",
                "edit-table-more",
            ]
            .map(|key| ui.say(key))
            .into(),
            rows: rows.collect(),
            page,
        }
    }
}

pub(super) fn slug(change: &EntryChange) -> &str {
    change.reference.rsplit('/').next().unwrap_or_default()
}

fn row(
    ui: &Ui<'_>,
    table: &TableData,
    row: &TableRow,
    change: Option<&EntryChange>,
    page: usize,
) -> Row {
    let (wording, fields) = (
        Wording {
            ui,
            form: Kind::Adoption.name(),
        },
        public_fields(Kind::Adoption),
    );
    let lines = |field: &Field| {
        let Some(change) = change else {
            return Vec::new();
        };
        let [before, after] = [&change.values_before, &change.values_after]
            .map(|values| Description { wording, values }.lines(field));
        let earlier = (!before.is_empty() && before != after)
            .then(|| ui.fill("edit-table-before", before.join("; ")));
        Vec::from_iter(after.into_iter().chain(earlier))
    };
    let mut cells = Vec::from_iter(COLUMNS.map(|name| {
        fields
            .iter()
            .filter(|it| it.name == name)
            .flat_map(lines)
            .collect::<Vec<_>>()
    }));
    let others = fields
        .iter()
        .filter(|it| !COLUMNS.contains(&field_of(it.name)))
        .map(|it| (it, lines(it)));
    cells.push(
        others
            .filter(|(_, lines)| !lines.is_empty())
            .map(|(it, lines)| wording.labelled(it.name, it, &lines.join(" ")))
            .collect(),
    );
    cells[0].extend(change.is_none().then(|| line(&row.name)));
    let (number, page) = (row.number.to_string(), page.to_string());
    let inputs = table
        .columns
        .iter()
        .filter(|_| ui.parameter("row") == Some(&number))
        .filter_map(|column| {
            Some(Select {
                key: format!("{}{number}", column.name),
                label: line(&column.heading),
                value: terminal::line(row.cells.get(&column.name)?.as_untrusted()),
                hint: String::new(),
                question: String::new(),
                options: Vec::new(),
            })
        });
    let problems = row.problems.iter().map(|it| {
        let heading = it
            .key
            .as_deref()
            .filter(|_| it.file != number)
            .map(terminal::line);
        heading.map_or_else(String::new, |heading| heading + ": ") + &wording::problem(ui, it)
    });
    let known = row.known.iter().filter(|it| it.is_product());
    Row {
        number: row.number,
        outcome: ui.say(match (&row.slug, change) {
            (None, _) => "edit-table-left-out",
            (_, None) => "edit-table-unchanged",
            (_, Some(change)) if change.values_before.is_empty() => "edit-table-new",
            (_, Some(_)) => "edit-table-changed",
        }),
        is_left_out: row.slug.is_none(),
        problems: problems.collect(),
        known: known
            .map(|it| {
                Link::new(
                    ui.fill("edit-same", solution::known(ui.language, it)),
                    it.reference.clone(),
                )
            })
            .collect(),
        edit: ui.href(&ui.path, [("page", page.as_str()), ("row", &number)]) + "#row-" + &number,
        inputs: inputs.collect(),
        cells,
    }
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
