//! The staff web pages, rendered from real query results.
//!
//! Pages fetched through [`site::Site`] are checked against the rules in `invariants`.

mod actions;
mod attack;
mod browser;
mod contrast;
mod desk;
mod documents;
mod forms;
mod german;
mod hostile;
mod html;
mod invariants;
mod names;
pub(super) mod office;
mod ours;
mod public;
mod routes;
mod site;
mod states;
mod urls;
mod verbatim;

/// Renders the page at `path` in English, `days` after the start of the test.
pub(super) fn page(world: &super::world::World, days: u64, path: &str) -> String {
    let response = site::Site::new(world, days).respond(path, "en");
    String::from_utf8(response.body.to_vec()).unwrap()
}
