//! The preview of an uploaded table: first its questions, then one line for each row.
//!
//! The input `choice.KEY` posts one of the import's choices, and `was.KEY` the value that it showed.

use std::collections::BTreeMap;
use std::ops::Range;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{args, utc_day};
use kreisnetz_api::{RowOutcome, TableColumn, TableData, TableQuestion, TableTopic};
use kreisnetz_authoring::desk::{Submission, Values};
use kreisnetz_authoring::table::{ENCODINGS, field_names};
use kreisnetz_present::sheet::inventory;
use kreisnetz_present::wording as words;
use kreisnetz_present::wording::text::{join_nonempty, line};

use self::row::Row;
use super::editor::Outcome;
use super::input::text;
use super::wording;
use crate::Response;
use crate::links::Link;
use crate::ui::Ui;

mod row;

/// Number of rows on one page. With the questions, their inputs must stay below the limit of a form.
pub(super) const PAGE_ROWS: usize = 300;
/// Maximum number of questions on the page. The open ones come first.
const QUESTIONS_MAX: usize = 300;
/// Number of answered questions from which on they are folded.
const ANSWERED_FOLDED: usize = 6;
/// The choice for a column that is not read, for an empty cell, and for no task.
const NONE: &str = "-";
/// The tables of rows, each with its outcomes.
const SECTIONS: [(&str, &[RowOutcome]); 4] = [
    ("new", &[RowOutcome::New]),
    ("changed", &[RowOutcome::Changed, RowOutcome::Withdrawn]),
    ("left", &[RowOutcome::LeftOut, RowOutcome::Unread]),
    (
        "unchanged",
        &[
            RowOutcome::Unchanged,
            RowOutcome::Confirmed,
            RowOutcome::Merged,
        ],
    ),
];

pub(super) struct View {
    pub(super) lead: String,
    /// The counts of rows, each with its label as the note.
    pub(super) figures: Vec<Link>,
    /// What the user should know about the whole table.
    pub(super) notes: Vec<String>,
    pub(super) decisions: Vec<Decision>,
    /// The answered questions, if there are too many to show at once.
    pub(super) folded_decisions: Vec<Decision>,
    /// The headings and the reasons of the withdrawals.
    pub(super) withdrawals: Vec<(String, String)>,
    pub(super) sections: Vec<Section>,
    /// The choices of sheet, encoding and columns.
    pub(super) layout: Vec<Select>,
    pub(super) layout_summary: String,
    pub(super) is_layout_open: bool,
    pub(super) heading_row: u32,
    pub(super) tasks: Vec<&'static str>,
    pub(super) page: usize,
}

pub(super) struct Section {
    pub(super) name: &'static str,
    pub(super) title: String,
    pub(super) hint: String,
    pub(super) is_folded: bool,
    pub(super) rows: Vec<Row>,
}

#[derive(Default)]
pub(super) struct Select {
    pub(super) key: String,
    pub(super) label: String,
    pub(super) hint: String,
    pub(super) question: String,
    pub(super) value: String,
    /// Values and their labels.
    pub(super) options: Vec<(String, String)>,
}

pub(super) struct Decision {
    pub(super) select: Select,
    pub(super) tag: String,
    pub(super) is_open: bool,
    /// Whether the number of a row can be typed as the answer.
    pub(super) takes_row: bool,
}

impl View {
    /// Describes the rows in the range `shown`, which are on the page with this number.
    pub(super) fn new(ui: &Ui<'_>, table: &TableData, shown: Range<usize>, page: usize) -> Self {
        let sections = sections(ui, table, shown);
        let mut decisions = decisions(ui, table);
        let open = decisions.partition_point(|decision| decision.select.value.is_empty());
        let mut folded_decisions = if decisions.len() - open >= ANSWERED_FOLDED {
            decisions.split_off(open)
        } else {
            Vec::new()
        };

        drop_repeated_hints(&mut decisions);
        drop_repeated_hints(&mut folded_decisions);

        let field_options = field_options(ui);
        let mut layout = settings(ui, table);
        for column in &table.columns {
            layout.push(column_select(ui, column, &field_options));
        }
        let is_layout_open = table.rows.is_empty()
            || table.encoding.is_some()
            || table.columns.iter().any(|column| column.question.is_some());

        let lead = match table.previous {
            Some(at) => ui.text(
                "edit-table-lead-again",
                &args!["count" => table.rows.len(), "day" => utc_day(ui.language, at)],
            ),
            None => ui.fill("edit-table-lead", table.rows.len()),
        };
        Self {
            lead,
            figures: figures(ui, table),
            notes: notes(ui, table),
            decisions,
            folded_decisions,
            withdrawals: withdrawals(ui, table),
            sections,
            layout,
            layout_summary: layout_summary(ui, table),
            is_layout_open,
            heading_row: table.heading_row,
            tasks: super::tasks::labels(ui),
            page,
        }
    }
}

fn figures(ui: &Ui<'_>, table: &TableData) -> Vec<Link> {
    let counts = SECTIONS.map(|(name, outcomes)| (name, name, table.count(outcomes)));
    let missing = ("missing", "decisions", table.missing().count());
    counts
        .into_iter()
        .chain([missing])
        .filter(|(.., count)| *count > 0)
        .map(|(name, anchor, count)| {
            Link::new(count.to_string(), format!("#{anchor}"))
                .note(ui.fill(&format!("table-count-{name}"), count))
        })
        .collect()
}

fn notes(ui: &Ui<'_>, table: &TableData) -> Vec<String> {
    // The form keeps the answers to questions that other answers have made needless.
    let problems = table
        .problems
        .iter()
        .filter(|problem| problem.slug != "table_not_asked");
    let mut notes: Vec<_> = problems
        .map(|problem| wording::problem(ui, problem))
        .collect();
    for common in &table.common {
        let rows = ui.text("table-common", &args!["count" => common.rows.len()]);
        notes.push(format!("{} {rows}", row::problem_text(ui, &common.example)));
    }
    notes
}

fn sections(ui: &Ui<'_>, table: &TableData, shown: Range<usize>) -> Vec<Section> {
    let mut sections = Vec::new();
    for (name, outcomes) in SECTIONS {
        let on_page = table.rows.iter().skip(shown.start).take(shown.len());
        let rows: Vec<Row> = on_page
            .filter(|row| outcomes.contains(&row.outcome))
            .map(|row| Row::new(ui, table, row))
            .collect();
        if !rows.is_empty() {
            sections.push(Section {
                name,
                title: ui.fill(&format!("edit-table-section-{name}"), rows.len()),
                hint: ui.say(&format!("edit-table-hint-{name}")),
                is_folded: name == "unchanged" && !rows.iter().any(Row::needs_attention),
                rows,
            });
        }
    }
    sections
}

/// Returns the open questions of each topic, led by one answer for all, then the answered questions.
fn decisions(ui: &Ui<'_>, table: &TableData) -> Vec<Decision> {
    let questions = table.questions.iter();
    let (open, answered): (Vec<_>, Vec<_>) =
        questions.partition(|question| question.answer.is_none());

    let mut decisions = Vec::new();
    for alike in open.chunk_by(|one, other| one.topic == other.topic) {
        let capacity = QUESTIONS_MAX.saturating_sub(decisions.len());
        decisions.extend(decision_for_all(ui, alike));
        decisions.extend(
            alike
                .iter()
                .take(capacity)
                .map(|question| decision(ui, table, question)),
        );
    }
    let capacity = QUESTIONS_MAX.saturating_sub(decisions.len());
    decisions.extend(
        answered
            .iter()
            .take(capacity)
            .map(|question| decision(ui, table, question)),
    );
    decisions
}

/// Leaves a hint only with the first of the consecutive decisions that share it.
fn drop_repeated_hints(decisions: &mut [Decision]) {
    let mut previous = String::new();
    for decision in decisions {
        let hint = &mut decision.select.hint;
        if *hint == previous {
            hint.clear();
        } else {
            previous.clone_from(hint);
        }
    }
}

fn decision(ui: &Ui<'_>, table: &TableData, question: &TableQuestion) -> Decision {
    let (label, hint) = words::table::question(ui.language, question);
    let options = question.options.iter().map(|option| {
        (
            option.value.clone(),
            words::table::option(ui.language, question, option),
        )
    });
    let is_open = question.answer.is_none();
    let has_free_rows = table.count(&[RowOutcome::New, RowOutcome::LeftOut]) > 0;
    Decision {
        select: Select {
            key: question.key.clone(),
            label,
            hint,
            value: question.answer.clone().unwrap_or_default(),
            options: options.collect(),
            ..Select::default()
        },
        tag: ui.say(if is_open {
            "edit-table-tag-open"
        } else {
            "edit-table-tag-chosen"
        }),
        is_open,
        takes_row: question.topic == TableTopic::Missing && has_free_rows,
    }
}

/// Returns one decision for all of `alike`, which are the open questions of one topic.
fn decision_for_all(ui: &Ui<'_>, alike: &[&TableQuestion]) -> Option<Decision> {
    let [first, _, ..] = alike else {
        return None;
    };
    let options = words::table::answers_for_all(ui.language, first);
    (!options.is_empty()).then(|| Decision {
        select: Select {
            key: first.topic.key_for_all(),
            label: ui.fill("edit-table-all", alike.len()),
            hint: ui.say("edit-table-all-hint"),
            options,
            ..Select::default()
        },
        tag: ui.say("edit-table-tag-all"),
        is_open: false,
        takes_row: false,
    })
}

fn withdrawals(ui: &Ui<'_>, table: &TableData) -> Vec<(String, String)> {
    let rows = table
        .rows
        .iter()
        .filter(|row| row.outcome == RowOutcome::Withdrawn);
    rows.map(|row| {
        let place = words::table::rows(ui.language, &[row.number]);
        let reason = row
            .reason
            .as_ref()
            .map(|reason| wording::problem(ui, reason));
        (
            ui.fill("edit-table-withdrawn", line(&row.name)),
            join_nonempty([Some(place), reason], ": "),
        )
    })
    .collect()
}

fn layout_summary(ui: &Ui<'_>, table: &TableData) -> String {
    let unread = table.columns.iter().filter(|column| column.field.is_none());
    let unread: Vec<String> = unread.map(|column| line(&column.heading)).collect();
    let values = args![
        "read" => table.columns.len() - unread.len(),
        "count" => unread.len(),
        "list" => join_nonempty(unread, ", "),
    ];
    ui.text("edit-table-columns", &values)
}

/// Returns the choices that the user has changed in `form`.
pub(super) fn choices(form: &Submission) -> Values {
    let with_prefix = |prefix: &'static str| {
        let fields = form.fields.iter();
        fields.filter_map(move |(name, value)| Some((name.strip_prefix(prefix)?, value.trim())))
    };
    let shown: BTreeMap<_, _> = with_prefix("was.").collect();

    // Several inputs can share a key, like a box and the hidden value that it has without a tick.
    // The last one with a value counts.
    let mut posted = BTreeMap::new();
    for (key, value) in with_prefix("choice.") {
        if !value.is_empty() || !posted.contains_key(key) {
            posted.insert(key, value);
        }
    }

    let mut choices = Values::new();
    for (key, value) in posted {
        if value != shown.get(key).copied().unwrap_or_default() {
            let value = if value.is_empty() { NONE } else { value };
            choices.insert(key.to_owned(), value.to_owned());
        }
    }
    if choices.contains_key("sheet") || choices.contains_key("headings") {
        choices.retain(|key, _| ["sheet", "headings", "encoding"].contains(&key.as_str()));
    }
    choices
}

/// Returns the number of the row whose button "change" was pressed.
pub(super) fn opened_row(form: &Submission) -> Option<u32> {
    text(form, "_open").parse().ok()
}

/// Returns the address of the preview from which `form` was sent.
pub(super) fn back(ui: &Ui<'_>, form: &Submission) -> String {
    let page = ("page", text(form, "_page"));
    match opened_row(form) {
        Some(row) => ui.href(&ui.path, [page, ("row", &row.to_string())]) + &format!("#row-{row}"),
        None => ui.href(&ui.path, [page, ("updated", "1")]),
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
    let mut options = vec![(NONE.to_owned(), ui.say("table-unread"))];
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
        None => NONE.to_owned(),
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

pub(super) fn template() -> Result<Outcome, Failure> {
    Ok(Outcome::Page(Response::workbook(
        "softwareliste",
        inventory::template()?,
    )))
}
