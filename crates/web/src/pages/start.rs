//! The start page.

use askama::Template;
use kreisnetz_api::Entry;
use kreisnetz_api::TasksRequest;
use kreisnetz_api::facets::PRODUCTS;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{SearchHit, SearchRequest, TasksData};
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_present::wording::{notices, text};
use std::cmp::Reverse;

use super::news::Message;
use crate::exchange::Response;
use crate::geometry::{Geometry, MAPS, Shape};
use crate::links::Link;
use crate::teaser::Teaser;
use crate::ui::Ui;

/// Number of rows per list.
const ROWS: usize = 3;
/// Maximum number of tasks listed.
const TASKS_MAX: usize = 12;

/// Maximum number of open requests listed.
const NEEDS_MAX: usize = 5;
/// Maximum number of hits that are examined for one list.
const HITS_MAX: u64 = 60;

#[derive(Template)]
#[template(path = "start.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,

    germany: &'static Geometry,
    members: Vec<&'static Shape>,
    news: Vec<Message>,
    needs: Vec<Entry>,
    /// The most common tasks.
    tasks: Vec<Link>,
    /// Number of tasks for which only similar counties list something.
    others: usize,
    /// Two lists of entries, each with its heading.
    lists: [(String, Vec<Teaser>); 2],
}

impl Page<'_> {
    fn is_empty(&self) -> bool {
        self.lists.iter().all(|(_, teasers)| teasers.is_empty())
    }

    fn all_needs(&self) -> String {
        let parameters = [("kind", "request"), ("sort", "fresh")];
        self.ui.href("/entries", parameters)
    }
}

/// Returns the top search hits, skipping entries that are no longer maintained.
fn supported_hits(ui: &Ui<'_>, mut request: SearchRequest) -> Result<Vec<SearchHit>, Failure> {
    let mut hits = Vec::new();
    while hits.len() < ROWS && request.offset < HITS_MAX {
        let results = ui.source.search(&request)?.data;
        let is_supported = |hit: &SearchHit| notices::unsupported_badge(ui.language, hit).is_none();
        hits.extend(results.items.into_iter().filter(is_supported));
        request.offset += ROWS as u64;
        if request.offset >= results.total {
            break;
        }
    }
    hits.truncate(ROWS);
    Ok(hits)
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let tasks = ui.source.tasks(&TasksRequest::default())?.data;
    let needs = ui.source.open_requests(NEEDS_MAX, ui.language)?;
    let used = supported_hits(ui, used_request(ui))?;
    let fresh = supported_hits(ui, solutions_request(ui, "fresh"))?;

    let title_key = if ui.has_county() {
        "web-start"
    } else {
        "web-public-start"
    };
    let germany = &MAPS[0];
    let members = ui
        .overview
        .members
        .iter()
        .filter_map(|member| germany.shape(member.ags.as_ref()?));
    let news = ui.overview.news.iter().take(ROWS);

    Response::html(&Page {
        ui,
        title: ui.say(title_key),
        germany,
        members: members.collect(),
        news: news.map(|item| Message::new(ui, item)).collect(),
        needs,
        tasks: common_tasks(ui, &tasks),
        others: tasks.of_others().len(),
        lists: [
            (ui.say("web-start-used"), Teaser::list(ui, &used)),
            (ui.say("web-start-fresh"), Teaser::list(ui, &fresh)),
        ],
    })
}

fn solutions_request(ui: &Ui<'_>, order: &str) -> SearchRequest {
    let kinds = schema::names(|schema| schema.listing == Listing::Start);
    SearchRequest {
        kind: kinds.into_iter().map(str::to_owned).collect(),
        sort: Some(order.to_owned()),
        without_facets: true,
        ..ui.search_request(ROWS as u64)
    }
}

/// Returns a search for the solutions and products that some county uses.
fn used_request(ui: &Ui<'_>) -> SearchRequest {
    let order = if ui.has_county() {
        "similar"
    } else {
        "adopters"
    };
    let mut request = solutions_request(ui, order);
    request.kind.push(PRODUCTS.to_owned());
    request.min_adopters = Some(1);
    request
}

/// Returns links to the tasks for which the most counties list something, general tasks last.
fn common_tasks(ui: &Ui<'_>, tasks: &TasksData) -> Vec<Link> {
    let mut common: Vec<_> = tasks
        .items
        .iter()
        .filter(|item| item.counties > 0)
        .collect();
    common.sort_by_key(|item| {
        let is_general = task::by_id(&item.id).is_some_and(Task::is_general);
        (is_general, Reverse(item.counties))
    });
    common
        .into_iter()
        .take(TASKS_MAX)
        .map(|item| super::task::link(ui, item))
        .collect()
}
