//! What a reader sees of a query's result.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareRequest, ShowData, ShowRequest};
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView, QueryView};
use kreisnetz_testworld::world::World;
use kreisnetz_web::{Request, Settings, respond};
use kreisnetz_wording::comparison;

/// Renders the page at `address` in English, `days` after the start of the test.
pub(super) fn page(world: &World, days: u64, address: &str) -> String {
    page_in("en", world, days, address)
}

pub(super) fn page_in(language: &str, world: &World, days: u64, address: &str) -> String {
    page_of(&world.view(days), language, world, address)
}

pub(super) fn page_of(
    catalogs: &QueryView,
    language: &str,
    world: &World,
    address: &str,
) -> String {
    let context = Context {
        catalogs,
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    };
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let request = Request {
        path: path.to_owned(),
        query: query.to_owned(),
        accept_language: language.to_owned(),
        origin: None,
    };
    let response = respond(&context, &Settings::default(), &request).unwrap();
    String::from_utf8(response.body).unwrap()
}

pub(crate) fn show(world: &World, reference: &str) -> ShowData {
    world.view(9).show(&show_request(reference)).unwrap().data
}

fn show_request(reference: &str) -> ShowRequest {
    ShowRequest {
        reference: reference.to_owned(),
        lang: Language::German,
        ..ShowRequest::default()
    }
}

/// Returns the cells of the row `key` of a comparison, separated by bars.
pub(crate) fn compared(world: &World, references: &[&str], key: &str) -> Option<String> {
    let references = references.iter().map(ToString::to_string).collect();
    let data = world
        .view(9)
        .compare(&CompareRequest {
            references,
            ..CompareRequest::default()
        })
        .unwrap()
        .data;
    let rows = comparison::rows(Language::German, &data);
    Some(
        rows.iter()
            .find(|row| row.key.name() == key)?
            .texts
            .join("|")
            .replace('\u{a0}', " "),
    )
}
