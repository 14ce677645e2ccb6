//! First step of reporting a use: choosing the solution.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Entry, SearchHit};
use kreisnetz_entries::schema;
use kreisnetz_wording::labels;
use kreisnetz_wording::text::{join_nonempty, line};

use super::editor::{Editor, Outcome};
use crate::links::Link;
use crate::ui::Ui;

const HITS_MAX: u64 = 20;

#[derive(Template)]
#[template(path = "edit/solution.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    words: &'a str,
    /// A link to each solution found, paired with the language of its title.
    solutions: Vec<(Link, String)>,
    /// Whether there are more hits than the page lists.
    has_more: bool,
    /// URL of the form for describing what has no entry as a service.
    service: String,
}

pub(super) fn page(editor: &Editor<'_>) -> Result<Outcome, Failure> {
    let ui = editor.ui;
    let words = ui.parameter("q").unwrap_or_default();
    let (hits, total) = search(ui, words)?;
    let solutions = hits
        .into_iter()
        .map(|hit| hit.entry)
        .filter(|entry| can_report_use(ui, entry))
        .map(|entry| (use_link(ui, &entry), entry.lang));

    let page = Page {
        ui,
        words,
        solutions: solutions.collect(),
        has_more: total > HITS_MAX,
        service: ui.href("/edit/new/service", [("title", words)]),
    };
    Outcome::html(200, &page)
}

/// Returns the first hits and the number of all. Without `words`, the most used come first.
fn search(ui: &Ui<'_>, words: &str) -> Result<(Vec<SearchHit>, u64), Failure> {
    let mut request = ui.search_request(HITS_MAX);
    let kinds = schema::names(|schema| schema.adoptable);
    request.kind = kinds.into_iter().map(str::to_owned).collect();
    words.clone_into(&mut request.q);
    request.sort = words.is_empty().then(|| "adopters".to_owned());

    match ui.source.search(&request) {
        Ok(response) => Ok((response.data.items, response.data.total)),
        // Treat an invalid query as having no hits.
        Err(failure) if failure.http_status() < 500 => Ok((Vec::new(), 0)),
        Err(failure) => Err(failure),
    }
}

fn can_report_use(ui: &Ui<'_>, entry: &Entry) -> bool {
    let is_made_by_us = entry.publisher.id == ui.own_id() && entry.mirror.is_none();
    entry.is_adoptable() && !is_made_by_us
}

/// Returns a link to the form for reporting a use of `entry`.
fn use_link(ui: &Ui<'_>, entry: &Entry) -> Link {
    let href = ui.href("/edit/use", [("ref", entry.reference.as_str())]);
    let source = join_nonempty(
        [entry.maker().map(line), labels::variant(ui.language, entry)],
        ", ",
    );
    Link::new(line(&entry.title), href).note(source)
}
