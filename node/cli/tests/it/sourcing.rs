//! Providers, offers, papers and notes beside a solution.

use kreisnetz_api::ShowRequest;
use kreisnetz_api::i18n::Language;
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_testworld::scenarios::sourcing::{DETAILS, PRODUCT, product_world};

use crate::output::{full_view, wide_screen};

#[test]
fn shows_providers_offers_and_papers() {
    let world = product_world();
    let request = ShowRequest {
        reference: PRODUCT.to_owned(),
        ..ShowRequest::default()
    };
    let response = world.view(5).show(&request).unwrap();
    let screen = Screen {
        language: Language::English,
        height: Some(60),
        ..wide_screen(5)
    };

    let text = full_view(&response, &screen).to_lowercase();
    for expected in DETAILS {
        assert!(text.contains(expected), "{expected} is missing in {text}");
    }
}
