//! Pages for missing, stale, recalled or conflicting data.

use kreisnetz_identity::Timestamp;
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::with_envelope;
use kreisnetz_testworld::entries::{
    adoption, asset, kuubu, product_use, put, recall, tree, with_field,
};
use kreisnetz_testworld::scenarios::products::mirror;
use kreisnetz_testworld::world::{COESFELD, LUECHOW, START, UELZEN, World};
use serde_json::json;

use super::site::{LANGUAGES, Site, local_links};

const KUUBU: &str = "/entries/uelzen/kuubu";

/// Asserts that the German and the English page each contain their expected text.
#[track_caller]
fn assert_page_contains(site: &Site, address: &str, texts: [&str; 2]) {
    for (language, expected) in LANGUAGES.into_iter().zip(texts) {
        let page = site.page(address, language);
        let text = page
            .one("main")
            .text
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        assert!(
            text.contains(expected),
            "{address} lacks {expected:?}: {text}"
        );
    }
}

fn assert_no_dead_link(site: &Site, start: &str) {
    site.crawl(&[start], "de", |link| !link.contains('&'));
}

fn adopted() -> World {
    let mut world = World::with_kuubu();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        COESFELD,
        vec![adoption("nachnutzung-kuubu", &about, "operation")],
    );
    world
}

#[test]
fn home_page_shows_initial_sync_progress() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    assert_no_dead_link(&Site::new(&world, 0), "/");
    world.publish(COESFELD, vec![kuubu("1")]);
    assert_page_contains(
        &Site::new(&world, 0),
        "/",
        [
            "gerade abgerufen. Bisher liegt 1 von 3 vor",
            "getting to know the network. 1 of 3",
        ],
    );
}

#[test]
fn warns_of_stale_data() {
    let world = World::with_kuubu();
    assert!(Site::new(&world, 0).page("/", "de").all(".warn").is_empty());
    let site = Site::new(&world, 3);
    assert_page_contains(
        &site,
        "/",
        ["Seit 3 Tagen kein Abgleich", "other counties for 3 days"],
    );
    assert_page_contains(&site, KUUBU, ["Stand vom 20.11.2026", "20 Nov 2026"]);
}

#[test]
fn entries_of_inactive_publishers_are_labelled() {
    let world = adopted();
    let site = Site::new(&world, 800);
    for address in ["/entries?q=kuubu", KUUBU] {
        assert_page_contains(&site, address, ["inaktiv seit", "silent since"]);
    }
    assert!(local_links(&site.page("/entries?q=kuubu", "de")).any(|link| link == KUUBU));
    assert_no_dead_link(&site, KUUBU);
}

#[test]
fn search_without_results_suggests_asking_for_help() {
    let world = World::with_kuubu();
    let site = Site::new(&world, 0);
    let address = "/entries?q=wohngeldantrag";
    assert_page_contains(
        &site,
        address,
        [
            "Die Suche nach „wohngeldantrag“ ergab keinen Treffer",
            "The search for “wohngeldantrag” found nothing",
        ],
    );
    let form = "/edit/new/request?title=wohngeldantrag&task=wohngeld";
    assert!(local_links(&site.with_forms().page(address, "de")).any(|link| link == form));
}

#[test]
fn pages_warn_about_a_recalled_entry() {
    let mut world = adopted();
    world.publish(UELZEN, vec![asset("hilfe", "Hilfe im Ort", "1")]);
    Site::new(&world, 1)
        .page("/entries/uelzen/hilfe", "de")
        .one(".steps");
    world.recall(UELZEN, "kuubu");
    let site = Site::new(&world, 2);
    assert_page_contains(
        &site,
        "/compare?ref=uelzen/kuubu&ref=uelzen/hilfe",
        ["Vom Herausgeber zurückgerufen", "Recalled by its publisher"],
    );
    for address in [KUUBU, "/", "/new"] {
        assert_page_contains(&site, address, ["RÜCKRUF: ", "RECALL of"]);
    }
    assert_page_contains(&site, "/entries?q=kuubu", ["zurückgerufen", "recalled"]);
    assert!(site.page(KUUBU, "de").all(".steps").is_empty());
    assert_no_dead_link(&site, "/compare?ref=uelzen/kuubu&ref=uelzen/hilfe");
}

#[test]
fn notifies_users_of_a_newer_version() {
    let mut world = adopted();
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    let site = Site::new(&world, 1);
    assert_eq!(
        site.page(KUUBU, "de").one(".notice a").attribute("href"),
        Some("/new")
    );
    assert_page_contains(&site, "/new", ["2.2.0"; 2]);
    assert_eq!(
        site.page("/new.atom", "en")
            .one("entry link")
            .attribute("href"),
        Some(KUUBU)
    );
}

#[test]
fn publisher_page_shows_conflicting_catalogs() {
    let mut world = World::with_kuubu();
    let conflict = world.fork(UELZEN);
    let site = Site::new(&world, 1);
    let page = "/publishers/uelzen";
    assert_page_contains(
        &site,
        page,
        ["Uelzen hat zwei Kataloge", "Uelzen signed two catalogs"],
    );
    for head in conflict.heads() {
        assert_page_contains(&site, page, [head.digest().to_string().as_str(); 2]);
    }
    assert!(
        !site
            .page(KUUBU, "en")
            .one("main")
            .text
            .contains("two catalogs")
    );
}

#[test]
fn status_page_warns_if_our_key_was_used_elsewhere() {
    let mut world = adopted();
    world.receive_foreign_head(vec![asset("falle", "Falle", "1")], START);
    let site = Site::new(&world, 1);
    assert_page_contains(
        &site,
        "/status",
        ["jetzt veröffentlicht: falle", "now published: falle"],
    );
    assert_page_contains(&site, "/status", ["kreisnetz recover"; 2]);
}

#[test]
fn extreme_timestamps_do_not_break_pages() {
    for seconds in [0, u64::MAX] {
        let mut world = adopted();
        let issued = Timestamp::from_seconds(seconds);
        world.publish_at(UELZEN, vec![kuubu("2.2.0")], issued);
        world.receive_foreign_head(vec![asset("falle", "Falle", "1")], issued);
        assert_no_dead_link(&Site::new(&world, 1), "/");
    }
}

#[test]
fn missing_costs_are_not_shown_as_zero() {
    let mut world = World::with_kuubu();
    let site = Site::new(&world, 0);
    assert!(site.page(KUUBU, "de").all(".figures").is_empty());

    let yearly = json!({ "yearly": 510_000 });
    world.publish(
        UELZEN,
        vec![with_field(kuubu("2.1.0"), "costs", tree(&yearly))],
    );
    assert_page_contains(
        &Site::new(&world, 1),
        KUUBU,
        ["5.100 € im Jahr", "€5,100 a year"],
    );
}

#[test]
fn error_pages_offer_search_and_suggestions() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![asset("hilfe", "Hilfe im Ort", "1")]);
    world.withdraw(UELZEN, "hilfe", "replaced");
    let site = Site::new(&world, 2);
    for language in LANGUAGES {
        site.expect(410, "/entries/uelzen/hilfe", language)
            .one("#q");
        for address in ["/entries/uelzen/kubu", "/entries/coesfeld/kuubu"] {
            let page = site.expect(404, address, language);
            page.one("#q");
            assert!(local_links(&page).any(|link| link == KUUBU), "{address}");
        }
    }
}

#[test]
fn limits_reference_lookups_per_page() {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(COESFELD, vec![asset("x", "Zwilling", "1")]);
    for (references, links) in [(56, 1), (64, 0)] {
        // 64 references use up all lookups.
        let notes = "a/b ".repeat(references) + "coesfeld/x";
        let entry = with_field(kuubu("1"), "release_notes", tree(&json!({ "de": notes })));
        world.publish(
            UELZEN,
            vec![with_envelope(entry, "tasks", tree(&json!(["rufbus"])))],
        );
        let page = Site::new(&world, 3).page(KUUBU, "de");
        assert_eq!(
            local_links(&page)
                .filter(|link| link.starts_with("/entries/coesfeld/x"))
                .count(),
            links
        );
    }
}

#[test]
fn network_of_one_misses_no_peers() {
    let mut world = World::new(COESFELD, &[COESFELD]);
    world.publish(COESFELD, vec![kuubu("1")]);
    let site = Site::new(&world, 0).with_forms();
    let page = site.page("/entries/coesfeld/kuubu?done=created", "de");
    assert!(!page.text.contains("kein anderer Kreis verbunden"));
}

#[test]
fn publishing_without_peers_says_so() {
    let mut world = World::new(COESFELD, &[COESFELD, UELZEN]);
    world.publish(COESFELD, vec![kuubu("1")]);
    assert_page_contains(
        &Site::new(&world, 0).with_forms(),
        "/entries/coesfeld/kuubu?done=created",
        [
            "kein anderer Kreis verbunden",
            "No other county is connected",
        ],
    );
}

#[test]
fn news_are_tagged_by_urgency() {
    let mut world = adopted();
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    Site::new(&world, 1).page("/new", "de").one(".list .warn");
    world.recall(UELZEN, "kuubu");
    Site::new(&world, 1).page("/new", "de").one(".list .bad");
}

#[test]
fn cards_without_any_picture_have_no_covers() {
    let page = Site::new(&adopted(), 1).page("/tasks/ehrenamt", "de");
    assert!(page.one(".cards").all("svg").is_empty());
}

#[test]
fn mirror_names_its_source_below_the_title() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![mirror("karte", "Karte")]);
    let page = Site::new(&world, 1).page("/entries/uelzen/karte", "de");
    assert!(page.one(".top").text.contains("ungeprüft. Quelle"));
}

#[test]
fn use_of_our_own_mirror_can_be_reported() {
    let mut world = World::new(COESFELD, &[COESFELD]);
    world.publish(COESFELD, vec![mirror("karte", "Karte")]);
    let site = Site::new(&world, 0).with_forms();
    let page = site.page("/edit/use?ref=coesfeld/karte", "de");
    assert_eq!(page.one("h1").text, "Interesse oder Nutzung melden");
    assert!(!page.one(".top").text.contains("Coesfeld"));
}

#[test]
fn only_member_is_shown_the_first_steps() {
    let mut world = World::new(COESFELD, &[COESFELD]);
    world.publish(COESFELD, vec![kuubu("1")]);
    let page = Site::new(&world, 0).with_forms().page("/", "de");
    assert_eq!(page.one("#begin").text, "So fangen Sie an");
    assert!(page.text.contains("Coesfeld ist der erste Kreis"));

    let page = Site::new(&adopted(), 0).page("/", "de");
    assert!(page.all("#begin").is_empty());
}

#[test]
fn programme_is_listed_with_its_funder_after_its_deadline() {
    let programme = json!({
        "kind": "programme", "title": { "de": "Land digital" },
        "summary": { "de": "Fördert digitale Dienste auf dem Land." },
        "body": { "funder": "BMEL", "amount": 5_000_000, "deadline": "2026-01-31" },
    });
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![put("land-digital", &programme)]);
    let site = Site::new(&world, 1).with_forms();
    let list = "/entries?kind=programme";
    assert_page_contains(&site, list, ["Fördergeber: BMEL", "Funder: BMEL"]);
    assert_page_contains(&site, list, ["50.000 €", "€50,000"]);

    let form = site.page("/edit/new/programme", "de");
    assert!(!form.text.contains("nicht mehr in der Suche"));
}

#[test]
fn use_without_a_mirror_describes_its_product() {
    let mut world = World::with_kuubu();
    let entry = product_use("hafen", "Hafen", "Werk", None);
    world.publish(UELZEN, vec![entry]);

    let page = Site::new(&world, 1).page("/entries/uelzen/hafen", "de");
    assert_eq!(page.one("#what").text, "Angaben");
    assert!(page.text.contains("von Werk"), "{}", page.text);
}

#[test]
fn map_of_a_topic_folds_the_other_topics() {
    let page = Site::new(&World::with_kuubu(), 0).page("/map?show=topic", "de");
    page.one("main details .chips");
    assert!(page.one(".key").text.contains("Mit Einträgen"));
}

#[test]
fn comparison_sets_quotations_apart() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let address = "/compare?ref=uelzen/heidehelfer&ref=coesfeld/raumkauz-software";
    let page = site.page(address, "de");
    assert!(page.one(".comparison").text.contains("“\n\n"));
}

#[test]
fn cards_on_the_page_of_a_county_do_not_repeat_its_name() {
    let page = Site::new(&World::with_kuubu(), 0).page("/publishers/uelzen", "de");
    assert!(!page.one(".cards").text.contains("Von Uelzen"));
}

#[test]
fn strategy_links_only_the_titles_of_solutions() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let page = site.page("/entries/vorpommern-greifswald/digitalstrategie", "de");
    let tasks = page.one("#tasks");
    let lines = tasks.all("dd");
    let line = lines
        .iter()
        .find(|line| line.text.contains("Heidehelfer (Uelzen), genutzt von "));
    assert_eq!(line.expect(&tasks.text).one("a").text, "Heidehelfer");
    assert!(
        tasks
            .all("a")
            .iter()
            .all(|link| !link.text.contains("genutzt"))
    );
}

#[test]
fn choice_of_a_solution_says_that_it_is_cut_short() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS).with_forms();
    let is_cut = |address: &str| site.page(address, "de").text.contains("die ersten Treffer");
    assert!(is_cut("/edit/use"));
    assert!(!is_cut("/edit/use?q=xylophonquartett"));
}

#[test]
fn single_row_of_a_form_has_no_number() {
    let site = Site::new(&World::with_kuubu(), 0).with_forms();
    let page = site.page("/edit/new/service", "de");
    assert!(!page.text.contains("Eintrag 1"));
}

#[test]
fn recalled_solution_is_not_advertised() {
    let mut world = adopted();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![recall("rueckruf", &about, &[])]);
    let site = Site::new(&world, 1);

    let start = site.page("/", "de");
    assert!(
        start
            .all(".card")
            .iter()
            .all(|card| !card.text.contains("kuubu"))
    );
    assert!(!site.page(KUUBU, "de").text.contains("So übernehmen Sie es"));
}
