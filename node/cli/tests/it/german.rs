//! German output shows labels, never the codes of the format.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionsRequest, CompareRequest, InboxRequest, ShowRequest};
use kreisnetz_cli::commands::{adoptions, compare, inbox, search};
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView, Query};
use kreisnetz_testworld::codes::{self, assert_no_codes};
use kreisnetz_testworld::{demo, world};

use crate::output::{full_view, view, wide_screen};

#[test]
fn german_output_contains_no_internal_codes() {
    let world = codes::world();
    let catalogs = world.view(demo::DAYS);
    let home = HomeView::new(&world.home(), &Config::default());
    let context = Context {
        catalogs: &catalogs,
        home: &home,
        node: None,
    };
    let lang = Language::German;
    let screen = Screen {
        width: 400,
        ..wide_screen(demo::DAYS)
    };
    let news = InboxRequest { lang }.run(&context).unwrap();
    assert_no_codes("inbox", &inbox::render(&news.data, &screen).text);
    let ours = AdoptionsRequest::default().run(&context).unwrap();
    assert_no_codes("adoptions", &adoptions::render(&ours.data, &screen).text);
    let request = kreisnetz_api::SearchRequest {
        limit: Some(200),
        lang,
        ..Default::default()
    };
    let hits = catalogs.search(&request).unwrap();
    assert_no_codes(
        "search",
        &search::render(&request, &hits.data, false, &screen).text,
    );
    let mut last_of_kind = std::collections::BTreeMap::new();
    for (hit, reference) in hits.data.items.iter().zip(world::references(&hits)) {
        let request = ShowRequest {
            reference: reference.to_owned(),
            diff: false,
            lang,
        };
        let shown = request.run(&context).unwrap();
        assert_no_codes(reference, &view(&shown, &screen));
        assert_no_codes(reference, &full_view(&shown, &screen));
        if let Some(other) = last_of_kind.insert(hit.entry.kind.as_str(), reference) {
            let references = vec![other.to_owned(), reference.to_owned()];
            let request = CompareRequest {
                references,
                only_diff: false,
                lang,
            };
            assert_no_codes(
                reference,
                &compare::render(&request.run(&context).unwrap(), &screen),
            );
        }
    }
}
