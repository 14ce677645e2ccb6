//! The pages for the staff, made from real answers.
//!
//! Whatever a test fetches through [`site::Site`] is checked against the rules for every page.

mod addresses;
mod attack;
mod browser;
mod contrast;
mod hostile;
mod html;
mod names;
mod routes;
mod rules;
mod site;
mod states;
mod verbatim;

/// Returns the English response for a path, some days after the first head.
pub(super) fn page(world: &super::world::World, days: u64, path: &str) -> String {
    let response = site::Site::new(world, days).respond(path, "en");
    String::from_utf8(response.body.to_vec()).unwrap()
}
