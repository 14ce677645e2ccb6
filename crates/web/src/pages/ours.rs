//! "Our entries": this county's offers, uses and open tasks, and the report for a funder.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{day, utc_day};
use kreisnetz_api::{
    Entry, Freshness, InboxItem, InboxKind, Moment, OwnEntries, OwnUse, Publisher,
};
use kreisnetz_entries::vocabulary::State;
use kreisnetz_present::report::Report;
use kreisnetz_present::wording::text::{capitalize, join_nonempty, line, truncate_words};
use kreisnetz_present::wording::{adopters, findings, labels};

use super::news::Message;
use crate::exchange::Response;
use crate::links::{Link, encode_segments};
use crate::table::{Cell, Figure, Row, Table};
use crate::ui::Ui;

/// Number of rows that each list shows on the overview page.
const OVERVIEW_ROWS: usize = 6;
/// The same in the view for printing.
const PRINTED_ROWS: usize = 2_000;
/// Number of rows per page when a single list is shown.
const PAGE_ROWS: usize = 30;
/// Maximum length of a quotation or a message.
const TEXT_CHARS_MAX: usize = 200;

/// The content of a table: the message keys of its column headings, and its rows.
type Rows = (Vec<&'static str>, Vec<Vec<Cell>>);
type Builder = fn(&Ui<'_>, &Report<'_>) -> Rows;

/// The page's lists in display order, each with its name and builder. The name is used in `?list=`
/// and in message keys.
const LISTS: [(&str, Builder); 6] = [
    ("waiting", waiting),
    ("old", old),
    ("offers", offers),
    ("adopters", adoptions),
    ("findings", reports),
    ("others", others),
];

#[derive(Template)]
#[template(path = "ours.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    /// Whether the page shows all lists rather than a single one.
    is_overview: bool,
    figures: Vec<Figure>,
    lists: Vec<List>,
}

struct List {
    name: &'static str,
    table: Table,
    /// The text to show instead of the table if there are no rows.
    empty: String,
    /// Links to the remaining rows.
    links: Vec<Link>,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let entries = load(ui)?;
    let report = report(ui, &entries);
    let chosen = LISTS
        .into_iter()
        .find(|(name, _)| ui.parameter("list") == Some(*name));

    let (title, lists) = match chosen {
        Some((name, build)) => {
            let (list, page) = List::page(ui, name, build(ui, &report));
            let number = (page > 1).then(|| ui.fill("web-page-number", page));
            let title = join_nonempty([Some(list.table.caption.clone()), number], ", ");
            (title, vec![list])
        }
        None => (ui.say("ours-title"), overview_lists(ui, &report)),
    };

    Response::html(&Page {
        ui,
        title,
        is_overview: chosen.is_none(),
        figures: figures(ui, &report),
        lists,
    })
}

fn overview_lists(ui: &Ui<'_>, report: &Report<'_>) -> Vec<List> {
    LISTS
        .into_iter()
        .map(|(name, build)| List::beginning(ui, name, build(ui, report)))
        .filter(|list| !list.table.rows.is_empty())
        .collect()
}

fn figures(ui: &Ui<'_>, report: &Report<'_>) -> Vec<Figure> {
    let counts = report.figures().into_iter();
    counts
        .filter(|(_, count)| *count > 0)
        .map(|(label, count)| Figure::new(ui.number(count), label, ""))
        .collect()
}

pub(super) fn load(ui: &Ui<'_>) -> Result<OwnEntries, Failure> {
    if !ui.has_county() {
        return Err(Failure::new(ErrorCode::NotFound));
    }
    ui.source.own_entries(ui.language)
}

fn report<'a>(ui: &'a Ui<'_>, entries: &'a OwnEntries) -> Report<'a> {
    Report {
        entries,
        day: ui.now.day(),
        language: ui.language,
    }
}

impl List {
    /// Creates a list with the first few `rows` and a link to the rest.
    fn beginning(ui: &Ui<'_>, name: &'static str, rows: Rows) -> Self {
        let mut list = Self::new(ui, name, rows);
        let total = list.table.rows.len();
        let shown = if ui.is_print_view() {
            PRINTED_ROWS
        } else {
            OVERVIEW_ROWS
        };
        if total > shown {
            list.table.rows.truncate(shown);
            let href = ui.href("/ours", [("list", name)]);
            list.links = vec![Link::new(ui.fill("ours-show-all", total), href)];
        }
        list
    }

    /// Creates a list with the requested page of `rows`. Also returns the page number.
    fn page(ui: &Ui<'_>, name: &'static str, rows: Rows) -> (Self, usize) {
        let mut list = Self::new(ui, name, rows);
        let last = list.table.rows.len().div_ceil(PAGE_ROWS).max(1);
        let page: Option<usize> = ui.parameter("page").and_then(|page| page.parse().ok());
        let page = page.unwrap_or(1).clamp(1, last);
        list.table.rows.drain(..(page - 1) * PAGE_ROWS);
        list.table.rows.truncate(PAGE_ROWS);
        let to =
            |key, page: usize| Link::new(ui.say(key), ui.with_parameter("page", &page.to_string()));
        if page > 1 {
            list.links.push(to("web-previous", page - 1));
        }
        if page < last {
            list.links.push(to("web-next", page + 1));
        }
        (list, page)
    }

    fn new(ui: &Ui<'_>, name: &'static str, (headings, rows): Rows) -> Self {
        Self {
            name,
            table: Table {
                caption: ui.say(&format!("ours-list-{name}")),
                headings: headings.into_iter().map(|key| ui.heading(key)).collect(),
                rows: rows.into_iter().map(|row| Row::new(row, false)).collect(),
            }
            .without_empty_columns(),
            empty: ui.say(&format!("ours-empty-{name}")),
            links: Vec::new(),
        }
    }
}

/// Returns the rows for our open tasks, most urgent first.
fn waiting(ui: &Ui<'_>, report: &Report<'_>) -> Rows {
    let entries = report.entries;
    let mut rows = Vec::new();
    for item in &ui.overview.news {
        // Due confirmations have a list of their own.
        if item.what.needs_decision() && item.what != InboxKind::ConfirmDue {
            rows.push(decision_row(ui, item));
        }
    }
    for own in &entries.others {
        let entry = &own.entry;
        if entry.state == Some(State::Open) {
            rows.push(open_request_row(ui, report, entry));
        }
    }
    for own in &entries.uses {
        rows.extend(incomplete_use_rows(ui, own));
    }
    (vec!["column-entry", "column-what", "column-detail"], rows)
}

fn decision_row(ui: &Ui<'_>, item: &InboxItem) -> Vec<Cell> {
    let message = Message::new(ui, item);
    let title = Cell::new(message.title).link(message.href);
    waiting_row(title, message.label, &message.text)
}

fn open_request_row(ui: &Ui<'_>, report: &Report<'_>, entry: &Entry) -> Vec<Cell> {
    let title = entry_cell(ui, report, entry);
    waiting_row(title, ui.say("ours-request"), &ui.say("ours-request-text"))
}

/// Returns a row if `own` names no task.
fn incomplete_use_rows(ui: &Ui<'_>, own: &OwnUse) -> Vec<Vec<Cell>> {
    let reference = &own.adoption.adoption_ref;
    let slug = reference.split_once('/').map_or("", |(_, slug)| slug);
    let form_link = |parameter: (&str, &str)| {
        let href = ui.form_href(&format!("/edit/entries/{slug}"), parameter);
        Cell::new(line(&own.adoption.title)).link(href)
    };

    let mut rows = Vec::new();
    if own.lacks_task {
        let title = form_link(("at", "tasks"));
        let text = ui.say("ours-task-text");
        rows.push(waiting_row(title, ui.say("ours-task"), &text));
    }
    rows
}

fn waiting_row(title: Cell, label: String, text: &str) -> Vec<Cell> {
    let text = truncate_words(text, TEXT_CHARS_MAX);
    vec![title, Cell::new(label), Cell::new(text)]
}

/// Returns the rows for the entries that we should confirm or change.
fn old(ui: &Ui<'_>, report: &Report<'_>) -> Rows {
    let entries = report.entries;
    let mut rows = Vec::new();
    for own in entries.offers.iter().chain(&entries.others) {
        if own.is_stale {
            rows.push(stale_entry_row(ui, report, &own.entry));
        }
    }
    for own in entries.uses.iter().filter(|own| own.is_due) {
        rows.push(due_use_row(ui, report, own));
    }

    let mut headings = vec!["column-entry", "column-reason"];
    if ui.can_edit() {
        headings.extend(["ours-still-right", "ours-not-right"]);
    }
    (headings, rows)
}

fn stale_entry_row(ui: &Ui<'_>, report: &Report<'_>, entry: &Entry) -> Vec<Cell> {
    let is_expired = entry.freshness == Freshness::Expired;
    let reason = if is_expired {
        ui.say("ours-old-expired")
    } else {
        ui.fill("ours-old-unchanged", utc_day(ui.language, entry.updated))
    };

    let mut cells = vec![entry_cell(ui, report, entry), Cell::new(reason)];
    if let Some(confirm) = edit_cell(ui, "ours-confirm", &entry.reference, "/confirm") {
        // A confirmation does not extend a deadline.
        cells.push(if is_expired { Cell::default() } else { confirm });
    }
    cells.extend(edit_cell(ui, "ours-change", &entry.reference, ""));
    cells
}

fn due_use_row(ui: &Ui<'_>, report: &Report<'_>, own: &OwnUse) -> Vec<Cell> {
    let reference = &own.adoption.adoption_ref;
    let due = own.adoption.confirm_by.unwrap_or(report.day);
    let key = if due < report.day {
        "ours-old-use-overdue"
    } else {
        "ours-old-use"
    };

    let mut cells = vec![
        Cell::new(line(&own.adoption.title)).link(ui.entry_href(reference)),
        Cell::new(ui.fill(key, day(ui.language, due))),
    ];
    cells.extend(edit_cell(ui, "ours-confirm", reference, "/confirm"));
    cells.extend(edit_cell(ui, "ours-change", reference, ""));
    cells
}

fn offers(ui: &Ui<'_>, report: &Report<'_>) -> Rows {
    let rows = report.entries.offers.iter().map(|own| {
        let entry = &own.entry;
        let usage = adopters::usage_summary(ui.language, entry.adopters, &[]);
        let cells = vec![
            entry_cell(ui, report, entry).note(report.description(entry)),
            Cell::new(capitalize(&usage)),
            Cell::new(utc_day(ui.language, entry.updated)),
        ];
        (cells, &entry.reference)
    });
    let headings = vec!["compare-title", "heading-use", "column-updated"];
    editable(ui, headings, rows)
}

fn adoptions(ui: &Ui<'_>, report: &Report<'_>) -> Rows {
    let all = in_turns(report.adopters(), |(_, item)| {
        (&item.publisher, Some(item.updated))
    });
    let rows = all.into_iter().map(|(entry, item)| {
        let stage = adopters::stage(ui.language, item.stage, item.since);
        vec![
            Cell::new(line(&item.publisher.name))
                .link(ui.use_href(&entry.reference, &item.publisher))
                .note(report.title(entry)),
            Cell::new(capitalize(&stage)).note(report.caveats(item)),
            Cell::new(capitalize(&report.experience(item, TEXT_CHARS_MAX / 2))),
        ]
    });
    let headings = vec!["column-county", "column-stage", "ours-column-says"];
    (headings, rows.collect())
}

fn reports(ui: &Ui<'_>, report: &Report<'_>) -> Rows {
    let all = in_turns(report.findings(), |(_, item)| {
        (&item.publisher, Some(item.at))
    });
    let rows = all.into_iter().map(|(entry, item)| {
        let finding = findings::finding(ui.language, item, TEXT_CHARS_MAX);
        vec![
            Cell::new(line(&item.title))
                .link(ui.entry_href(&item.reference))
                .note(report.title(entry)),
            Cell::new(utc_day(ui.language, item.at)),
            Cell::new(capitalize(&finding)),
        ]
    });
    let headings = vec!["column-entry", "column-updated", "ours-column-finding"];
    (headings, rows.collect())
}

fn others(ui: &Ui<'_>, report: &Report<'_>) -> Rows {
    let rows = report.entries.others.iter().map(|own| {
        let entry = &own.entry;
        let cells = vec![
            entry_cell(ui, report, entry),
            Cell::new(report.description(entry)),
            Cell::new(utc_day(ui.language, entry.updated)),
        ];
        (cells, &entry.reference)
    });
    let headings = vec!["column-entry", "column-kind", "column-updated"];
    editable(ui, headings, rows)
}

fn entry_cell(ui: &Ui<'_>, report: &Report<'_>, entry: &Entry) -> Cell {
    Cell::new(report.title(entry)).link(ui.entry_href(&entry.reference))
}

/// Returns a link to a form for one of our entries, if editing is on.
fn edit_cell(ui: &Ui<'_>, key: &str, reference: &str, action: &str) -> Option<Cell> {
    if !ui.can_edit() {
        return None;
    }
    let (_, slug) = reference.split_once('/')?;
    let path = format!("/edit/entries/{}{action}", encode_segments(slug));
    Some(Cell::new(ui.say(key)).link(ui.to(&path)))
}

/// Appends a column of edit links, if editing is enabled.
fn editable<'a>(
    ui: &Ui<'_>,
    mut headings: Vec<&'static str>,
    rows: impl Iterator<Item = (Vec<Cell>, &'a String)>,
) -> Rows {
    if ui.can_edit() {
        headings.push("ours-action");
    }
    let rows = rows.map(|(mut cells, reference)| {
        cells.extend(edit_cell(ui, "ours-change", reference, ""));
        cells
    });
    (headings, rows.collect())
}

/// Sorts `items` newest first, alternating between counties. This keeps one county from filling the
/// list.
fn in_turns<'a, T: Copy>(
    items: impl Iterator<Item = T>,
    origin: impl Fn(T) -> (&'a Publisher, Option<Moment>),
) -> Vec<T> {
    let mut items: Vec<T> = items.collect();
    items.sort_by_key(|item| Reverse(origin(*item).1));
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let mut turns = Vec::new();
    for item in items {
        let count = counts.entry(origin(item).0.voice()).or_default();
        *count += 1;
        turns.push((*count, item));
    }
    turns.sort_by_key(|(turn, _)| *turn);
    turns.into_iter().map(|(_, item)| item).collect()
}
