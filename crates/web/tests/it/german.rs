//! German pages and terminal output show labels, never the codes of the format.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionsRequest, CompareRequest, InboxRequest, ShowRequest};
use kreisnetz_cli::commands::{adoptions, compare, inbox, search, show};
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_entries::{schema, vocabulary};

use super::html::Element;
use super::site::Site;
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView, Query};
use kreisnetz_testworld::entries::adoption;
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, at};
use kreisnetz_testworld::{demo, world};

static CODES: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let terms = vocabulary::ALL.iter().flat_map(|it| it.terms);
    let values = terms
        .filter(|term| term.value != term.de)
        .map(|term| term.value);
    // Platforms, ids in the demo's strategy, and derived states.
    let others = [
        "web",
        "android",
        "m1",
        "m2",
        "z1",
        "withdrawn",
        "blocked",
        "adopted",
    ];
    let mut codes: BTreeSet<_> = values
        .chain(schema::names(|_| true))
        .chain(others)
        .collect();
    codes.extend(CheckId::ALL.iter().map(|id| id.as_str()));
    // Also a German word.
    codes.remove("online");
    codes
});

#[track_caller]
fn assert_no_codes(place: &str, text: &str) {
    // References, addresses and options are typed as they are.
    let words = text
        .split_whitespace()
        .filter(|word| !word.contains(['/', '@', '=']));
    for word in words.flat_map(|word| word.split('#')) {
        let word = word.trim_matches(|c: char| !c.is_alphanumeric() && c != '-');
        assert!(!CODES.contains(word), "{place} shows {word:?} in {text:?}");
    }
}

pub(super) fn assert_no_codes_in_page(address: &str, page: &Element) {
    // The text of a parent joins the words of adjacent children. Start with the innermost elements.
    for element in page.all("main *").into_iter().rev() {
        assert_no_codes(address, &element.text);
    }
}

#[test]
fn german_output_contains_no_internal_codes() {
    let mut world = demo::world();
    for (ags, slug, stage) in [
        (UELZEN, "heidehelfer", "interest"),
        (COESFELD, "raumkauz-software", "introduction"),
        (COESFELD, "huhu-plattform", "ended"),
    ] {
        let about = world.entry_ref(ags, slug);
        world.publish(
            LUECHOW,
            vec![adoption(&format!("nutzung-{slug}"), &about, stage)],
        );
    }
    world.withdraw(UELZEN, "heidehelfer", "recall");
    world.withdraw(COESFELD, "raumkauz-software", "replaced");
    let site = Site::new(&world, demo::DAYS);
    for address in [
        "/",
        "/new",
        "/ours",
        "/status",
        "/entries/uelzen/heidehelfer",
        "/entries/luechow-dannenberg/nutzung-huhu-plattform",
    ] {
        assert_no_codes_in_page(address, &site.page(address, "de"));
    }

    let (catalogs, home) = (
        world.view(demo::DAYS),
        HomeView::new(&world.home(), &Config::default()),
    );
    let context = Context {
        catalogs: &catalogs,
        home: &home,
        node: None,
    };
    let lang = Some("de".to_owned());
    let screen = Screen {
        language: Language::German,
        width: 400,
        height: None,
        is_terminal: true,
        color: false,
        accessible: false,
        now: at(demo::DAYS),
    };
    let news = InboxRequest { lang: lang.clone() }.run(&context).unwrap();
    assert_no_codes("inbox", &inbox::render(&news, &screen));
    let ours = AdoptionsRequest::default().run(&context).unwrap();
    assert_no_codes("adoptions", &adoptions::render(&ours, &screen));
    let request = kreisnetz_api::SearchRequest {
        limit: Some(200),
        lang: lang.clone(),
        ..Default::default()
    };
    let hits = catalogs.search(&request).unwrap();
    assert_no_codes("search", &search::render(&hits, &screen));
    let mut last_of_kind = std::collections::BTreeMap::new();
    for (hit, reference) in hits.data.items.iter().zip(world::references(&hits)) {
        let request = ShowRequest {
            reference: reference.to_owned(),
            diff: false,
            lang: lang.clone(),
        };
        let shown = request.run(&context).unwrap();
        assert_no_codes(reference, &show::render(&shown, &screen));
        assert_no_codes(reference, &show::render_full(&shown, &screen));
        if let Some(other) = last_of_kind.insert(&hit.entry.kind, reference) {
            let references = vec![other.to_owned(), reference.to_owned()];
            let request = CompareRequest {
                references,
                only_diff: false,
                lang: lang.clone(),
            };
            assert_no_codes(
                reference,
                &compare::render(&request.run(&context).unwrap(), &screen),
            );
        }
    }
}

#[test]
fn every_health_check_has_german_text() {
    for id in CheckId::ALL {
        let key = format!("web-health-{}", id.as_str());
        assert_ne!(Language::German.say(&key), key);
    }
}
