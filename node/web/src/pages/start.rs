//! The start page: the search and the network, what can be reused, and ways to the rest.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::utc_day;
use kreisnetz_api::{Entry, SearchHit, SearchRequest, TasksData, TasksRequest};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task;
use kreisnetz_entries::vocabulary::LEVEL;
use kreisnetz_wording::notices;
use kreisnetz_wording::text::{join_nonempty, line};

use super::news::Message;
use super::tasks::{self, FieldOfWork};
use crate::card::{Card, SHARED, Tag};
use crate::exchange::Response;
use crate::geometry::{self, Geometry, Shape};
use crate::links::Link;
use crate::ui::Ui;

const CARDS_MAX: usize = 6;
/// Number of hits among which the cards are chosen.
const CANDIDATES: u64 = 24;
const FIELDS_MAX: usize = 12;
/// Maximum number of items in the short lists: examples, tasks of a field, news and questions.
const LISTED_MAX: usize = 3;
/// Maximum number of members that are drawn with their outlines. Dots take a tenth of the bytes.
const OUTLINES_MAX: usize = 60;
/// The entries that nobody would find by guessing a word, as facets with their values.
const SHELVES: [(&str, &str); 9] = [
    ("availability", "joinable"),
    ("type", "participation"),
    ("type", "training-material"),
    ("type", "trial"),
    ("type", "evaluation"),
    ("type", "strategy"),
    ("kind", "programme"),
    ("kind", "offer"),
    ("region", "model-region"),
];

#[derive(Template)]
#[template(path = "start.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    examples: Vec<Link>,
    germany: &'static Geometry,
    members: Vec<&'static Shape>,
    own: Option<&'static Shape>,
    /// The name of our county, if it is the only member.
    alone: Option<String>,
    share_href: String,
    use_href: String,
    cards: Vec<Card>,
    /// The URL of the list of all that can be reused or joined.
    all_reusable: String,
    fields: Vec<FieldOfWork<'a>>,
    /// Number of tasks for which only similar counties list something.
    others: usize,
    shelves: Vec<Link>,
    news: Vec<Message>,
    /// The open questions, each with the number of its answers.
    questions: Vec<(Link, Tag)>,
    all_questions: String,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let tasks = ui.source.tasks(&TasksRequest::default())?.data;
    let fields = busiest_fields(ui, &tasks);
    let questions = ui.source.open_requests(LISTED_MAX, ui.language)?;
    let news = ui.overview.news.iter().take(LISTED_MAX);

    Response::html(&Page {
        ui,
        examples: fields
            .iter()
            .filter_map(|field| example(ui, field))
            .take(LISTED_MAX)
            .collect(),
        germany: geometry::germany(),
        members: ui
            .overview
            .members
            .iter()
            .filter_map(geometry::place)
            .collect(),
        own: ui.overview.own.as_ref().and_then(geometry::place),
        alone: match ui.overview.members.as_slice() {
            [only] if only.id == ui.own_id() => Some(line(&only.name)),
            _ => None,
        },
        share_href: ui.form_href("/edit/new/asset", ("at", "_upload")),
        use_href: ui.to(if ui.can_edit() {
            "/edit/use"
        } else {
            "/contribute"
        }),
        cards: reusable(ui)?
            .iter()
            .map(|hit| Card::of_hit(ui, hit))
            .collect(),
        all_reusable: ui.href("/entries", SHARED.map(|value| ("availability", value))),
        fields,
        others: tasks.of_others().len(),
        shelves: shelves(ui)?,
        news: news.map(|item| Message::new(ui, item)).collect(),
        questions: questions
            .iter()
            .map(|entry| question(ui, entry))
            .collect::<Result<_, _>>()?,
        all_questions: ui.href("/entries", [("kind", "request"), ("sort", "fresh")]),
    })
}

/// Returns the most used works of members that are still maintained, one of each author first.
/// Mirrors fill the places left.
fn reusable(ui: &Ui<'_>) -> Result<Vec<SearchHit>, Failure> {
    // Only a member's own work has a level.
    let by_members = LEVEL.values().map(|level| format!("level={level}"));
    let mut hits: Vec<SearchHit> = Vec::new();
    for mut facet in [by_members.collect(), Vec::new()] {
        facet.extend(SHARED.map(|value| format!("availability={value}")));
        let request = SearchRequest {
            kind: vec![Kind::Asset.to_string(), Kind::Service.to_string()],
            facet,
            sort: Some("adopters".to_owned()),
            counted_facets: Some(&[]),
            ..ui.search_request(CANDIDATES)
        };
        let mut authors = BTreeSet::new();
        let found = ui.source.search(&request)?.data.items.into_iter();
        let (first, further): (Vec<_>, Vec<_>) = found
            .partition(|hit| authors.insert(hit.entry.author().map(|author| author.id.clone())));

        for hit in first.into_iter().chain(further) {
            let is_new = hits
                .iter()
                .all(|other| other.entry.reference != hit.entry.reference);
            if is_new
                && !hit.entry.recalled
                && notices::unsupported_badge(ui.language, &hit).is_none()
            {
                hits.push(hit);
            }
            if hits.len() == CARDS_MAX {
                return Ok(hits);
            }
        }
    }
    Ok(hits)
}

/// Returns the fields of work in which counties list most, each with its most common tasks.
fn busiest_fields<'a>(ui: &Ui<'_>, data: &'a TasksData) -> Vec<FieldOfWork<'a>> {
    let mut fields = tasks::fields_of_work(ui, data);
    fields.sort_by_key(|field| {
        let counties: u64 = field.tasks.iter().map(|task| task.counties).sum();
        (field.is_general, Reverse((counties, field.tasks.len())))
    });
    fields.truncate(FIELDS_MAX);
    for field in &mut fields {
        field.tasks.sort_by_key(|task| Reverse(task.counties));
        field.tasks.truncate(LISTED_MAX);
    }
    fields
}

/// Returns a word that staff would type for the most common task of `field` with something to reuse.
fn example(ui: &Ui<'_>, field: &FieldOfWork<'_>) -> Option<Link> {
    let task = field
        .tasks
        .iter()
        .filter(|task| task.has_reusable)
        .filter_map(|task| task::by_id(&task.id))
        .find(|task| !task.is_general())?;
    let word = match ui.language.tag() {
        "de" => task.words().next()?,
        tag => task.term.label(tag),
    };
    Some(Link::new(word, ui.entry_href(task.id())))
}

/// Returns links to those [`SHELVES`] that have entries.
fn shelves(ui: &Ui<'_>) -> Result<Vec<Link>, Failure> {
    // A static site cannot filter its list.
    if ui.is_static() {
        return Ok(Vec::new());
    }

    let request = SearchRequest {
        counted_facets: Some(&["availability", "type", "kind", "region"]),
        ..ui.search_request(0)
    };
    let facets = ui.source.search(&request)?.data.facets;

    let mut links = Vec::new();
    for (facet, value) in SHELVES {
        let mut values = facets.get(facet).into_iter().flatten();
        if let Some(found) = values.find(|found| found.value == value) {
            let label = ui.say(&format!("web-shelf-{value}"));
            let link = Link::new(label, ui.href("/entries", [(facet, value)]));
            links.push(link.note(ui.fill("web-figure-entries", found.count)));
        }
    }
    Ok(links)
}

fn question(ui: &Ui<'_>, entry: &Entry) -> Result<(Link, Tag), Failure> {
    let answers = ui.show(&entry.reference)?.data.related_list.len();
    let origin = [
        line(&entry.publisher.name),
        utc_day(ui.language, entry.updated),
    ];
    let link = Link::new(line(&entry.title), ui.entry_href(&entry.reference));
    let tag = Tag {
        class: if answers == 0 { "warn" } else { "plain" },
        text: ui.fill("web-figure-answers", answers),
    };
    Ok((link.note(join_nonempty(origin, " · ")), tag))
}
