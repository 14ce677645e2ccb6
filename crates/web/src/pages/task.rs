//! The page of a task, and the list of all tasks with what similar counties have.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Admission, TaskCount, TaskData, TaskRequest, TaskSolution, TasksRequest, args,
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
    let this = ("task", data.id.as_str());
    let first = data
        .used
        .iter()
        .take(4)
        .map(|it| ("ref", it.entry.reference.as_str()));
    let actions = [
        (
            "task-ask",
            ui.form_href("/edit/new/request", this),
            ui.has_county(),
        ),
        (
            "task-record-use",
            ui.form_href("/edit/new/adoption", this),
            ui.has_county(),
        ),
        (
            "web-action-compare",
            ui.href("/compare", first),
            data.used.len() > 1 && !ui.is_static(),
        ),
        (
            "web-paper",
            ui.href("/paper", [("ref", this.1)]),
            !data.used.is_empty() && !ui.is_public(),
        ),
    ];
    let has_more = data.more_used > 0 || data.groups.iter().any(|group| group.has_more);
    Response::html(&Page {
        ui,
        data,
        title: labels::task(ui.language, &data.id),
        actions: actions
            .into_iter()
            .filter(|it| it.2)
            .map(|(key, href, _)| Link::new(ui.say(key), href))
            .collect(),
        lists: data
            .groups
            .iter()
            .map(|group| {
                (
                    task::group_heading(ui.language, group.what),
                    Teaser::list(ui, &group.items),
                )
            })
            .collect(),
        everything: has_more
            .then(|| Link::new(ui.say("task-everything"), ui.href("/entries", [this]))),
    })
}

impl Page<'_> {
    fn users(&self, solution: &TaskSolution) -> Table {
        let (ui, language) = (self.ui, self.ui.language);
        let rows = solution.users.iter().map(|user| {
            let euros = |cents: Option<u64>| {
                Cell::new(
                    cents
                        .map(|it| labels::euros(language, it))
                        .unwrap_or_default(),
                )
            };
            let contact = user.contact.as_ref().map(|it| {
                let details = [it.phone.as_ref().map(line), Some(line(&it.email))];
                Cell::new(line(&it.role))
                    .link(mailto(it.email.as_untrusted()))
                    .note(join_nonempty(details, ", "))
            });
            let cells = vec![
                ui.publisher_cell(&user.publisher)
                    .note(task::user_note(language, user)),
                euros(user.costs.year_cents),
                euros(user.costs.once_cents),
                Cell::new(costs::note(language, &user.costs)),
                Cell::new(
                    user.contract
                        .provider
                        .as_ref()
                        .map(line)
                        .unwrap_or_default(),
                ),
                contact.unwrap_or_default(),
            ];
            Row::new(cells, user.publisher.admission == Admission::Own)
        });
        Table {
            caption: ui.fill("task-users-caption", &solution.entry.title),
            headings: vec![
                ui.heading("web-county"),
                ui.heading("paper-year").numeric(),
                ui.heading("paper-once").numeric(),
                ui.heading("cost-covers"),
                ui.heading("label-adoption-provider"),
                ui.heading("web-ask"),
            ],
            rows: rows.collect(),
        }
        .without_empty_columns()
    }

    fn more_users(&self, solution: &TaskSolution) -> String {
        self.ui
            .text("task-more-users", &args!["count" => solution.more_users])
    }

    fn has_amounts(&self) -> bool {
        self.data
            .used
            .iter()
            .any(|it| it.costs.year.is_some() || it.costs.once.is_some())
    }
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
    let like = ui.parameter("like").map(str::to_owned);
    // The county is typed by hand, so a wrong name must not end in an error page.
    let (data, unknown) = match ui.source.tasks(&TasksRequest { like: like.clone() }) {
        Err(failure) if like.is_some() => (
            ui.source.tasks(&TasksRequest::default())?.data,
            Some(failure.message(ui.language)),
        ),
        result => (result?.data, None),
    };
    let others = if unknown.is_some() {
        Vec::new()
    } else {
        data.of_others()
    };
    let lead = data
        .county
        .as_ref()
        .filter(|_| !data.peers.is_empty())
        .map(|county| {
            ui.text(
                if others.is_empty() {
                    "others-none"
                } else {
                    "others-lead"
                },
                &args!["county" => county],
            )
        });
    let rows = others.into_iter().map(|item| {
        let link = link(ui, item);
        Row::new(
            vec![
                Cell::new(link.text).link(link.href),
                Cell::new(format_list(
                    ui.language,
                    item.peers.iter().map(line),
                    NAMES_MAX,
                )),
            ],
            false,
        )
    });
    let mut items = data.items.iter();
    let headings = by_heading(ui.language.tag()).into_iter();
    Response::html(&List {
        ui,
        comparison: unknown.map_or_else(
            || {
                task::comparison(ui.language, &data)
                    .into_iter()
                    .chain(lead)
                    .collect()
            },
            |text| vec![text],
        ),
        others: Table {
            caption: ui.say("others-title"),
            headings: vec![ui.heading("heading-task"), ui.heading("others-column")],
            rows: rows.collect(),
        },
        headings: headings
            .map(|(heading, tasks)| {
                (
                    heading,
                    items
                        .by_ref()
                        .take(tasks.len())
                        .map(|it| link(ui, it))
                        .collect(),
                )
            })
            .collect(),
    })
}
