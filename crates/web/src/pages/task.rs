//! The page of a task, and the list of all tasks with what similar counties have.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Admission, Adopter, ContactInfo, TaskCount, TaskData, TaskRequest, TaskSolution, TasksData,
    TasksRequest, args,
};
use kreisnetz_entries::task::by_heading;
use kreisnetz_present::wording::text::{format_list, join_nonempty, line};
use kreisnetz_present::wording::{costs, labels, task};

use crate::Response;
use crate::links::{Link, mailto};
use crate::table::{Cell, Row, Table};
use crate::teaser::Teaser;
use crate::ui::Ui;

/// Maximum number of counties named for one task.
const NAMES_MAX: usize = 4;
/// Maximum number of solutions in the link to their comparison.
const COMPARED_MAX: usize = 4;

#[derive(Template)]
#[template(path = "task.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    data: &'a TaskData,
    title: String,
    actions: Vec<Link>,
    /// The other entries, each list with its heading.
    lists: Vec<(String, Vec<Teaser>)>,
    /// A link to the search for all entries, if the page leaves some out.
    everything: Option<Link>,
}

#[derive(Template)]
#[template(path = "tasks.html")]
struct List<'a> {
    ui: &'a Ui<'a>,
    /// Sentences on the compared county and its peers.
    comparison: Vec<String>,
    others: Table,
    headings: Vec<(&'static str, Vec<Link>)>,
}

pub(crate) fn page(ui: &Ui<'_>, id: &str) -> Result<Response, Failure> {
    let request = TaskRequest {
        task: id.to_owned(),
        like: ui.parameter("like").map(str::to_owned),
        lang: ui.lang(),
    };
    let data = &ui.source.task(&request)?.data;

    let lists = data.groups.iter().map(|group| {
        let heading = task::group_heading(ui.language, group.what);
        (heading, Teaser::list(ui, &group.items))
    });
    let has_more = data.more_used > 0 || data.groups.iter().any(|group| group.has_more);
    let everything = has_more.then(|| {
        let href = ui.href("/entries", [("task", data.id.as_str())]);
        Link::new(ui.say("task-everything"), href)
    });

    Response::html(&Page {
        ui,
        data,
        title: labels::task(ui.language, &data.id),
        actions: actions(ui, data),
        lists: lists.collect(),
        everything,
    })
}

fn actions(ui: &Ui<'_>, data: &TaskData) -> Vec<Link> {
    let id = data.id.as_str();
    let mut links = Vec::new();
    if ui.has_county() {
        let form = |key: &str, path: &str| Link::new(ui.say(key), ui.form_href(path, ("task", id)));
        links.push(form("task-ask", "/edit/new/request"));
        links.push(form("task-record-use", "/edit/new/adoption"));
    }
    if data.used.len() > 1 && !ui.is_static() {
        let compared = data.used.iter().take(COMPARED_MAX);
        let references = compared.map(|solution| ("ref", solution.entry.reference.as_str()));
        let href = ui.href("/compare", references);
        links.push(Link::new(ui.say("web-action-compare"), href));
    }
    if data.has_solution() && !ui.is_public() {
        let href = ui.href("/paper", [("ref", id)]);
        links.push(Link::new(ui.say("web-paper"), href));
    }
    links
}

impl Page<'_> {
    fn users(&self, solution: &TaskSolution, users: &[Adopter]) -> Table {
        let ui = self.ui;
        let mut headings = vec![ui.heading("web-county")];
        headings.extend(costs::FIGURE_HEADINGS.map(|key| ui.heading(key).numeric()));
        let texts = ["cost-covers", "label-adoption-provider", "web-ask"];
        headings.extend(texts.map(|key| ui.heading(key)));

        let rows = costs::rows(ui.language, users);
        Table {
            caption: ui.fill("task-users-caption", &solution.entry.title),
            headings,
            rows: rows.iter().map(|row| user_row(ui, row)).collect(),
        }
        .without_empty_columns()
    }

    fn omitted_users(&self, solution: &TaskSolution) -> String {
        task::omitted_users(self.ui.language, solution)
    }

    fn has_amounts(&self) -> bool {
        let mut used = self.data.used.iter();
        used.any(|solution| solution.costs.has_price())
    }
}

fn user_row(ui: &Ui<'_>, row: &costs::Row<'_>) -> Row {
    let user = row.user;
    let county = ui
        .publisher_cell(&user.publisher)
        .note(task::user_note(ui.language, user));
    let provider = user.contract.provider.as_ref().map(line);

    let mut cells = vec![county];
    cells.extend(row.figures().map(Cell::new));
    cells.push(Cell::new(&row.note));
    cells.push(Cell::new(provider.unwrap_or_default()));
    cells.push(user.contact.as_ref().map(contact_cell).unwrap_or_default());
    Row::new(cells, user.publisher.admission == Admission::Own)
}

fn contact_cell(contact: &ContactInfo) -> Cell {
    let details = [contact.phone.as_ref().map(line), Some(line(&contact.email))];
    Cell::new(line(&contact.role))
        .link(mailto(contact.email.as_untrusted()))
        .note(join_nonempty(details, ", "))
}

/// Returns a link to a task, with the number of counties that list something for it.
pub(crate) fn link(ui: &Ui<'_>, item: &TaskCount) -> Link {
    let href = ui.href(
        &format!("/tasks/{}", item.id),
        ui.parameter("like").map(|it| ("like", it)),
    );
    let count = (item.counties > 0).then(|| ui.number(item.counties));
    Link::new(labels::task(ui.language, &item.id), href).note(count.unwrap_or_default())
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
        let key = if others.is_empty() {
            "others-none"
        } else {
            "others-lead"
        };
        comparison.push(ui.text(key, &args!["county" => county]));
    }

    Response::html(&List {
        ui,
        comparison,
        others: others_table(ui, &others),
        headings: links_by_heading(ui, &data),
    })
}

/// Renders the list of tasks, with the reason why the requested county cannot be compared.
fn list_without_comparison(ui: &Ui<'_>, reason: &Failure) -> Result<Response, Failure> {
    let data = ui.source.tasks(&TasksRequest::default())?.data;
    Response::html(&List {
        ui,
        comparison: vec![reason.message(ui.language)],
        others: others_table(ui, &[]),
        headings: links_by_heading(ui, &data),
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
        caption: ui.say("others-title"),
        headings: vec![ui.heading("heading-task"), ui.heading("others-column")],
        rows: rows.collect(),
    }
}

/// Groups the links to all tasks. Relies on `data` listing them in the order of [`by_heading`].
fn links_by_heading(ui: &Ui<'_>, data: &TasksData) -> Vec<(&'static str, Vec<Link>)> {
    let mut items = data.items.iter();
    let mut groups = Vec::new();
    for (heading, tasks) in by_heading(ui.language.tag()) {
        let links = items.by_ref().take(tasks.len()).map(|item| link(ui, item));
        groups.push((heading, links.collect()));
    }
    groups
}
