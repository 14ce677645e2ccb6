//! The list of tasks, with what similar counties have.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{TaskCount, TasksData, TasksRequest};
use kreisnetz_entries::task::by_heading;
use kreisnetz_wording::text::{capitalize, format_list, line};
use kreisnetz_wording::{labels, task};

use crate::links::Link;
use crate::table::{Cell, Row, Table};
use crate::ui::Ui;
use crate::{Response, icons};

/// Maximum number of counties named for one task.
const NAMES_MAX: usize = 4;

/// The tasks under one heading.
struct FieldOfWork<'a> {
    id: &'static str,
    title: String,
    icon: &'static str,
    tasks: Vec<&'a TaskCount>,
}

#[derive(Template)]
#[template(path = "tasks.html")]
struct List<'a> {
    ui: &'a Ui<'a>,
    /// Sentences on the compared county and its peers.
    comparison: Vec<String>,
    others: Table,
    fields: Vec<FieldOfWork<'a>>,
}

/// Returns a link to a task that keeps the compared county.
pub(crate) fn link(ui: &Ui<'_>, item: &TaskCount) -> Link {
    let href = ui.href(
        &format!("/tasks/{}", item.id),
        ui.parameter("like").map(|county| ("like", county)),
    );
    Link::new(labels::task(ui.language, &item.id), href)
}

pub(crate) fn list(ui: &Ui<'_>) -> Result<Response, Failure> {
    let request = TasksRequest {
        like: ui.parameter("like").map(str::to_owned),
    };
    let data = match ui.source.tasks(&request) {
        Ok(response) => response.data,
        // The county is typed by hand, so a wrong name must not end in an error page.
        Err(failure) if request.like.is_some() => return list_without_comparison(ui, &failure),
        Err(failure) => return Err(failure),
    };

    let others = data.of_others();
    let mut comparison = Vec::new();
    comparison.extend(task::comparison(ui.language, &data));
    if let Some(county) = &data.county
        && !data.peers.is_empty()
    {
        let lead = if others.is_empty() {
            msg!("others-none", county)
        } else {
            msg!("others-lead", county)
        };
        comparison.push(ui.say(lead));
    }

    Response::html(&List {
        ui,
        comparison,
        others: others_table(ui, &others),
        fields: fields_of_work(ui, &data),
    })
}

/// Renders the list of tasks, with the reason why the requested county cannot be compared.
fn list_without_comparison(ui: &Ui<'_>, reason: &Failure) -> Result<Response, Failure> {
    let data = ui.source.tasks(&TasksRequest::default())?.data;
    Response::html(&List {
        ui,
        comparison: vec![ui.say(reason.message())],
        others: others_table(ui, &[]),
        fields: fields_of_work(ui, &data),
    })
}

/// Builds the table of the tasks for which only similar counties list something.
fn others_table(ui: &Ui<'_>, others: &[&TaskCount]) -> Table {
    let rows = others.iter().map(|item| {
        let Link { text, href, .. } = link(ui, item);
        let peers = format_list(ui.language, item.peers.iter().map(line), NAMES_MAX);
        Row::new(vec![Cell::new(text).link(href), Cell::new(peers)], false)
    });
    Table {
        caption: ui.say(msg!("others-title")),
        headings: vec![
            ui.heading(msg!("heading-task")),
            ui.heading(msg!("others-column")),
        ],
        rows: rows.collect(),
    }
}

/// Groups the tasks that have entries, or all if the URL asks for them. Relies on `data` listing them
/// in the order of [`by_heading`].
fn fields_of_work<'a>(ui: &Ui<'_>, data: &'a TasksData) -> Vec<FieldOfWork<'a>> {
    let shows_all = ui.parameter("all").is_some();
    let mut items = data.items.iter();
    let mut fields = Vec::new();
    for (heading, tasks) in by_heading(ui.language.tag()) {
        let counts = items.by_ref().take(tasks.len());
        fields.push(FieldOfWork {
            id: tasks[0].heading().map_or("", |term| term.value),
            title: capitalize(heading),
            icon: icons::of_topic(tasks[0].topic),
            tasks: counts
                .filter(|item| item.has_entries || shows_all)
                .collect(),
        });
    }
    fields.retain(|field| !field.tasks.is_empty());
    fields
}
