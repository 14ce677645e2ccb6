//! First step of reporting an adoption: choosing the solution.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Entry, ShowData};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;
use kreisnetz_present::wording::text::line;

use super::questions::tabs;
use crate::exchange::Response;
use crate::links::Link;
use crate::ui::Ui;

const HITS_MAX: u64 = 20;

#[derive(Template)]
#[template(path = "contribute/solution.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    words: &'a str,
    /// One `(link to the form, language of the title)` pair per solution. The link's note names the
    /// publisher.
    solutions: Vec<(Link, String)>,
}

pub(super) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let words = ui.parameter("q").unwrap_or_default();
    let mut request = ui.search_request(HITS_MAX);
    // A product is found through an adoption of it.
    let kinds = schema::names(|schema| schema.adoptable || schema.name == Kind::Adoption.name());
    request.kind = kinds.into_iter().map(str::to_owned).collect();
    words.clone_into(&mut request.q);
    request.sort = words.is_empty().then(|| "adopters".to_owned());
    let hits = match ui.source.search(&request) {
        Ok(response) => response.data.items,
        // Treat an invalid query as having no hits.
        Err(failure) if failure.http_status() < 500 => Vec::new(),
        Err(failure) => return Err(failure),
    };
    let entries = hits.into_iter().map(|hit| hit.entry);
    let solutions = entries
        .filter(|entry| is_reportable(ui, entry))
        .map(|entry| {
            let href = ui.href(&ui.path, [("ref", entry.reference.as_str())]);
            (
                Link::new(line(&entry.title), href).note(line(&entry.publisher.name)),
                entry.lang,
            )
        });
    Response::html(&Page {
        ui,
        words,
        solutions: solutions.collect(),
    })
}

pub(super) fn is_reportable(ui: &Ui<'_>, entry: &Entry) -> bool {
    entry.is_adoptable() && entry.publisher.id != ui.own_id()
}

/// Returns a link to this county's existing adoption of the entry, if any.
pub(super) fn own_adoption(ui: &Ui<'_>, about: &ShowData) -> Option<Link> {
    let mut adopters = about.adopters_list.iter().chain(&about.ended_list);
    let own = adopters.find(|adopter| adopter.publisher.id == ui.own_id())?;
    ui.entry_link(&own.experience.adoption_ref)
}
