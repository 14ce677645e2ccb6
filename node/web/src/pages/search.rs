//! Search results, with kinds as tabs and facets as links.

mod facets;

use askama::Template;
use kreisnetz_api::facets::Facet;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, SearchData, SearchRequest, quoted_words};
use kreisnetz_entries::{county, schema};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::join_nonempty;

use crate::exchange::Response;
use crate::links::Link;
use crate::teaser::Teaser;
use crate::ui::{Ui, full_name};

pub(crate) use facets::SOLUTIONS;

const PAGE_SIZE: u64 = 20;
const PAGES_MAX: u64 = 500;

#[derive(Template)]
#[template(path = "search.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    words: &'a str,
    title: String,
    count: String,
    notes: Vec<String>,
    /// Links to the counties or federal states that the query names.
    places: Vec<Link>,
    tabs: Vec<Link>,
    orders: Vec<Link>,
    chosen: Vec<Link>,
    hits: Vec<Teaser>,
    /// Links to the other result pages, and a link to repeat the search with expired entries
    /// included.
    more: Vec<Link>,
    /// The labels and numbers of the neighbouring pages, for buttons that also send the ticks.
    pages: Vec<(String, u64)>,
    page: u64,
    facets: Vec<facets::Group>,
    task: Option<Link>,
    related: Vec<Teaser>,
    /// The line that introduces what is related, if that is all that was found.
    inexact: Option<String>,
    request_href: String,
}

impl Page<'_> {
    fn has_comparable_hit(&self) -> bool {
        self.hits.iter().any(|hit| hit.is_comparable)
    }
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let request = request(ui);
    let response = ui.source.search(&request)?;
    let data = &response.data;
    let words = request.q.as_str();

    let count = ui.say(msg!("web-hits", value = data.total));
    let chosen = facets::active_filters(ui);
    let mut title = vec![count.clone(), words.to_owned()];
    title.extend(chosen.iter().map(|filter| filter.text.clone()));
    if page_number(ui) > 1 {
        title.push(ui.say(msg!("web-page-number", value = page_number(ui))));
    }

    let request_href = if ui.can_edit() {
        let task = data.task.as_deref().unwrap_or_default();
        ui.href("/edit/new/request", [("title", words), ("task", task)])
    } else {
        ui.to("/contribute")
    };

    Response::html(&Page {
        ui,
        words,
        title: join_nonempty(title, " – "),
        count,
        notes: notes(ui, &response),
        places: place_shortcuts(ui, words),
        tabs: tabs(ui, &request, data)?,
        orders: orders(ui),
        chosen,
        hits: Teaser::list(ui, &data.items),
        more: pagination_links(ui, data),
        pages: neighbours(ui, data),
        page: page_number(ui),
        facets: facets::groups(ui, data),
        task: data.task.as_ref().map(|id| {
            Link::new(
                ui.say(msg!("web-task-all", value = labels::task(ui.language, id))),
                ui.entry_href(id),
            )
        }),
        related: Teaser::list(ui, &data.related),
        inexact: (!data.related.is_empty()).then(|| ui.say(msg!("search-only-weak"))),
        request_href,
    })
}

/// Returns the warnings about a search, and which words were corrected.
fn notes(ui: &Ui<'_>, response: &ApiResponse<SearchData>) -> Vec<String> {
    let warnings = response.warnings.iter();
    let mut notes: Vec<_> = warnings.map(|warning| ui.say(&warning.message)).collect();

    let corrections = &response.data.corrections;
    if !corrections.is_empty() {
        let words = corrections.iter().map(|word| word.as_untrusted());
        notes.push(ui.say(msg!(
            "web-search-corrected",
            value = quoted_words(ui.language, words)
        )));
    }
    notes
}

fn orders(ui: &Ui<'_>) -> Vec<Link> {
    let current = ui.parameter("sort").unwrap_or("relevance");
    let orders = [
        ("relevance", msg!("web-order-relevance")),
        ("adopters", msg!("web-order-adopters")),
        ("similar", msg!("web-order-similar")),
        ("fresh", msg!("web-order-fresh")),
    ];
    orders
        .into_iter()
        .filter(|(order, _)| *order != "similar" || ui.has_county())
        .map(|(order, label)| {
            Link::new(ui.say(label), ui.with_parameter("sort", order)).current(order == current)
        })
        .collect()
}

pub(crate) fn json(ui: &Ui<'_>) -> Result<Response, Failure> {
    Response::json(&ui.source.search(&request(ui))?)
}

pub(crate) fn request(ui: &Ui<'_>) -> SearchRequest {
    let request = SearchRequest {
        q: ui.parameter("q").unwrap_or_default().to_owned(),
        all: ui.parameter("all").is_some(),
        sort: ui.parameter("sort").map(str::to_owned),
        offset: (page_number(ui) - 1) * PAGE_SIZE,
        ..ui.search_request(PAGE_SIZE)
    };
    facets::apply_filters(ui, request)
}

fn page_number(ui: &Ui<'_>) -> u64 {
    ui.parameter("page")
        .and_then(|page| page.parse().ok())
        .unwrap_or(1)
        .clamp(1, PAGES_MAX)
}

fn tabs(ui: &Ui<'_>, request: &SearchRequest, data: &SearchData) -> Result<Vec<Link>, Failure> {
    let chosen = ui.parameter("kind");
    let listed = ui.search_request(0).kind;
    let solution_kinds = facets::solution_kinds();
    let kinds = data.facets.get("kind").into_iter().flatten();
    let others: Vec<_> = kinds
        .filter(|kind| listed.contains(&kind.value) && !solution_kinds.contains(&kind.value))
        .collect();
    let others_total: u64 = others.iter().map(|kind| kind.count).sum();

    let solutions = if chosen.is_none() {
        data.total.saturating_sub(others_total)
    } else if request.kind == solution_kinds {
        data.total
    } else {
        count_hits(ui, request, solution_kinds)?
    };

    let tab = |label: String, kind: &str, count: u64| {
        Link::new(label, ui.with_parameter("kind", kind))
            .note(ui.number(count))
            .current(chosen.unwrap_or_default() == kind)
    };
    let mut tabs = vec![tab(
        ui.say(msg!("web-everything")),
        "",
        solutions + others_total,
    )];
    if solutions > 0 {
        tabs.push(tab(ui.say(msg!("web-solutions")), SOLUTIONS, solutions));
    }
    for kind in others {
        tabs.push(tab(plural_label(ui, &kind.value), &kind.value, kind.count));
    }
    // With one kind, its tab would only repeat the first.
    if tabs.len() <= 2 && chosen.is_none() {
        tabs.clear();
    }
    Ok(tabs)
}

/// Returns the number of hits that `request` would have among the entries of `kinds`.
fn count_hits(ui: &Ui<'_>, request: &SearchRequest, kinds: Vec<String>) -> Result<u64, Failure> {
    let request = SearchRequest {
        kind: kinds,
        limit: Some(0),
        offset: 0,
        ..request.clone()
    };
    Ok(ui.source.search(&request)?.data.total)
}

fn plural_label(ui: &Ui<'_>, kind: &str) -> String {
    match schema::by_name(kind) {
        Some(schema) => schema.label(ui.language.tag()).plural.to_owned(),
        None => ui.say(msg!("web-kinds-other")),
    }
}

fn neighbours(ui: &Ui<'_>, data: &SearchData) -> Vec<(String, u64)> {
    let page = page_number(ui);
    let last = data.total.div_ceil(PAGE_SIZE).min(PAGES_MAX);
    let previous = (page > 1).then(|| (ui.say(msg!("web-previous")), last.min(page - 1)));
    let next = (page < last).then(|| (ui.say(msg!("web-next")), page + 1));
    previous.into_iter().chain(next).collect()
}

fn pagination_links(ui: &Ui<'_>, data: &SearchData) -> Vec<Link> {
    let pages = neighbours(ui, data).into_iter();
    let mut links: Vec<Link> = pages
        .map(|(label, page)| Link::new(label, ui.with_parameter("page", &page.to_string())))
        .collect();
    if data.hidden_expired > 0 {
        links.push(Link::new(
            ui.say(msg!("web-search-expired", value = data.hidden_expired)),
            ui.with_parameter("all", "yes"),
        ));
    }
    links
}

fn place_shortcuts(ui: &Ui<'_>, words: &str) -> Vec<Link> {
    let mut links = Vec::new();
    if words.is_empty() {
        return links;
    }

    if let Some(member) = county::find(words)
        .ok()
        .and_then(|county| ui.member(county.slug()))
    {
        links.push(Link::new(
            ui.say(msg!("web-search-profile", value = full_name(member))),
            ui.publisher_href(member),
        ));
        links.push(Link::new(
            ui.say(msg!("web-only-from", value = member.name)),
            ui.href("/entries", [("publisher", member.slug.as_str())]),
        ));
    } else if let Some(land) = Facet::by_name("land").and_then(|facet| facet.value(words)) {
        let name = labels::land(&land);
        let pages = [
            (msg!("web-search-map", value = name), "/map"),
            (msg!("web-only-from", value = name), "/entries"),
        ];
        for (label, path) in pages {
            links.push(Link::new(
                ui.say(label),
                ui.href(path, [("land", land.as_str())]),
            ));
        }
    }
    links
}
