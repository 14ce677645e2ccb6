//! The start page: the search and the network, what can be reused, and ways to the rest.

use std::collections::BTreeSet;

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Label, Language, msg, utc_day};
use kreisnetz_api::{Entry, InboxKind, SearchHit};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_wording::text::{capitalize, join_nonempty, line};

use super::news::{NewsItem, questions_href};
use crate::card::{Card, SHARED, Tag};
use crate::exchange::Response;
use crate::geometry::{self, Geometry, Shape};
use crate::icons;
use crate::links::Link;
use crate::ui::Ui;

const FIELDS_MAX: usize = 12;
/// Maximum number of items in the short lists: examples, tasks of a field, news and questions.
const LISTED_MAX: usize = 3;
/// Maximum number of members that are drawn with their outlines. Dots take a tenth of the bytes.
const OUTLINES_MAX: usize = 60;

/// A point of the programme.
#[derive(Label)]
#[label(label = "web-shelf-{}")]
enum Shelf {
    Joinable,
    Platform,
    Participation,
    TrainingMaterial,
    Trial,
    Evaluation,
    Strategy,
    Programme,
    Offer,
    ModelRegion,
}

/// Each shelf, with the parameter of its list and that parameter's value.
const SHELVES: [(Shelf, &str, &str); 10] = [
    (Shelf::Joinable, "availability", "joinable"),
    (Shelf::Platform, "q", "gemeinsame Plattform"),
    (Shelf::Participation, "q", "Bürgerbeteiligung"),
    (Shelf::TrainingMaterial, "type", "training-material"),
    (Shelf::Trial, "type", "trial"),
    (Shelf::Evaluation, "type", "evaluation"),
    (Shelf::Strategy, "type", "strategy"),
    (Shelf::Programme, "kind", "programme"),
    (Shelf::Offer, "kind", "offer"),
    (Shelf::ModelRegion, "region", "model-region"),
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
    fields: Vec<FieldOfWork>,
    shelves: Vec<Link>,
    news: Vec<NewsItem>,
    /// The open questions, each with the number of its answers.
    questions: Vec<(Link, Tag)>,
    all_questions: String,
}

struct FieldOfWork {
    id: &'static str,
    title: String,
    icon: &'static str,
    tasks: Vec<Link>,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let data = ui.source.start(ui.language)?;
    // The questions have a section of their own.
    let news = ui
        .overview
        .news
        .iter()
        .filter(|item| item.what() != InboxKind::Questions)
        .take(LISTED_MAX);
    // A picture doubles the height of a card, so such cards share a row.
    let mut cards: Vec<Card> = data
        .solutions
        .iter()
        .map(|hit| Card::of_hit(ui, hit))
        .collect();
    cards.sort_by_key(|card| card.cover.is_none());

    Response::html(&Page {
        ui,
        examples: examples(ui, &data.solutions),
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
        cards,
        all_reusable: ui.href("/entries", SHARED.map(|value| ("availability", value))),
        fields: fields_of_work(ui, &data.tasks),
        shelves: shelves(ui),
        news: news.map(|item| NewsItem::new(ui, item)).collect(),
        questions: data
            .questions
            .iter()
            .map(|(entry, answers)| question(ui, entry, *answers))
            .collect(),
        all_questions: questions_href(ui),
    })
}

/// Groups the first few `tasks` of each field of work.
fn fields_of_work(ui: &Ui<'_>, tasks: &[&'static Task]) -> Vec<FieldOfWork> {
    let tag = ui.language.tag();
    let mut fields: Vec<FieldOfWork> = Vec::new();
    for task in tasks {
        let Some(heading) = task.heading() else {
            continue;
        };
        let link = Link::new(task.term.label(tag), ui.entry_href(task.id()));
        match fields.iter_mut().find(|field| field.id == heading.value) {
            Some(field) => field.tasks.push(link),
            None => fields.push(FieldOfWork {
                id: heading.value,
                title: capitalize(heading.label(tag)),
                icon: icons::of_topic(task.topic),
                tasks: vec![link],
            }),
        }
    }

    fields.truncate(FIELDS_MAX);
    for field in &mut fields {
        field.tasks.truncate(LISTED_MAX);
    }
    fields
}

/// Returns words that staff would type for the tasks of `solutions`, so each leads to one of them.
fn examples(ui: &Ui<'_>, solutions: &[SearchHit]) -> Vec<Link> {
    let link = |task: &'static Task| {
        let word = match ui.language {
            Language::German => task.words().next()?,
            Language::English => task.term.label(ui.language.tag()),
        };
        Some(Link::new(word, ui.entry_href(task.id())))
    };

    let mut seen = BTreeSet::new();
    solutions
        .iter()
        .filter_map(|hit| task::by_id(hit.entry.tasks.first()?))
        .filter(|task| !task.is_general() && seen.insert(task.id()))
        .filter_map(link)
        .take(LISTED_MAX)
        .collect()
}

fn shelves(ui: &Ui<'_>) -> Vec<Link> {
    // A static site cannot filter its list.
    if ui.is_static() || ui.overview.needs_first_entry {
        return Vec::new();
    }
    let link = |(shelf, parameter, value): (Shelf, &str, &str)| {
        let label = ui.say(shelf.label());
        Link::new(label, ui.href("/entries", [(parameter, value)]))
    };
    SHELVES.into_iter().map(link).collect()
}

fn question(ui: &Ui<'_>, entry: &Entry, answers: usize) -> (Link, Tag) {
    let origin = [
        line(&entry.publisher.name),
        utc_day(ui.language, entry.updated),
    ];
    let link = Link::new(line(&entry.title), ui.entry_href(&entry.reference));
    let tag = Tag {
        class: if answers == 0 { "warn" } else { "plain" },
        text: ui.say(msg!("web-figure-answers", value = answers)),
    };
    (link.note(join_nonempty(origin, " · ")), tag)
}
