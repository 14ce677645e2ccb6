//! Rendering never drops letters, digits or punctuation within a word.

use kreisnetz_api::ShowRequest;
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_testworld::verbatim::{assert_shows, text, world};
use proptest::collection::vec;
use proptest::prelude::*;

use crate::output::{full_view, wide_screen};

proptest! {
    // Each case builds a store and an index, so it checks many texts.
    #![proptest_config(ProptestConfig { cases: 3, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn descriptions_are_rendered_without_losing_words(texts in vec(text(30), 100)) {
        let texts: Vec<_> = texts.iter().map(|text| format!("{text} Ende").trim().to_owned()).collect();
        let world = world(&texts);
        let catalogs = world.view(3);
        let screen = Screen { width: 40, ..wide_screen(3) };
        for (number, text) in texts.iter().enumerate() {
            let request = ShowRequest { reference: format!("uelzen/text-{number}"), ..ShowRequest::default() };
            assert_shows("the terminal", &full_view(&catalogs.show(&request).unwrap(), &screen), text);
        }
    }
}
