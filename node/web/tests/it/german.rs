//! German pages show labels, never the codes of the format.

use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::Language;
use kreisnetz_testworld::codes::{assert_no_codes, world};
use kreisnetz_testworld::demo;

use super::html::Element;
use super::site::Site;

pub(super) fn assert_no_codes_in_page(address: &str, page: &Element) {
    // The text of a parent joins the words of adjacent children. Start with the innermost elements.
    for element in page.all("main *").into_iter().rev() {
        assert_no_codes(address, &element.text);
    }
}

#[test]
fn german_pages_contain_no_internal_codes() {
    let world = world();
    let site = Site::new(&world, demo::DAYS);
    for address in [
        "/",
        "/new",
        "/status",
        "/entries/uelzen/heidehelfer",
        "/entries/luechow-dannenberg/nutzung-huhu-plattform",
    ] {
        assert_no_codes_in_page(address, &site.page(address, "de"));
    }
}

#[test]
fn every_health_check_has_german_text() {
    for id in CheckId::ALL {
        assert_ne!(
            Language::German.say(id.summary()),
            Language::English.say(id.summary())
        );
    }
}
