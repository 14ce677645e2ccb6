//! Solutions: one hit for all entries of a product, and what a false claim cannot do.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    AdoptersRequest, CompareRequest, InboxKind, InboxRequest, PaperRequest, SearchData,
    SearchRequest, ShowRequest,
};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_present::paper::Paper;
use kreisnetz_present::wording::{comparison, entry, solution};
use serde_json::json;

use kreisnetz_query::QueryView;
use kreisnetz_testworld::entries::{adoption, asset, put, tree, with_field, with_keywords};
use kreisnetz_testworld::world::{BEVENSEN, COESFELD, LUECHOW, UELZEN, World};

const CELLE: &str = "03351";
const HANNOVER: &str = "03241";
const REPOSITORY: &str = "https://github.com/heide/rufbus";

fn world() -> World {
    let members = [UELZEN, BEVENSEN, COESFELD, LUECHOW, CELLE, HANNOVER];
    World::new(COESFELD, &members)
}

/// Returns an adoption of a third-party product that costs 1,000 € per year.
fn usage(slug: &str, name: &str, url: &str, topic: &str) -> Change {
    let root = json!({
        "kind": "adoption", "topics": [topic],
        "summary": { "de": format!("So beschreiben wir {name} in unserer Tabelle.") },
        "body": {
            "product": { "name": name, "url": url }, "stage": "operation", "confirmed_on": "2026-11-01", "provider": "Heide-IT",
            "costs": [{ "what": { "de": "Betrieb" }, "basis": "per-year", "eur": 100_000, "year": 2026, "confidence": "actual" }],
        },
    });
    put(slug, &root)
}

fn software(slug: &str, title: &str) -> Change {
    with_field(
        asset(slug, title, "1"),
        "repository",
        Tree::from(REPOSITORY),
    )
}

fn mirror() -> Change {
    let origin = tree(&json!({ "source": "openCode", "as_of": "2026-11-01" }));
    with_field(software("rufbus", "Rufbus"), "mirror", origin)
}

/// Creates a network in which three counties use the same product.
fn with_products() -> World {
    let mut world = world();
    let page = "https://www.somacos.de/loesungen/session/";
    world.publish(CELLE, vec![usage("ris", "Session", page, "administration")]);
    let uses = vec![
        usage("a", "Somacos Session 5", "http://somacos.com", "inclusion"),
        usage("b", "SessionNet", "http://somacos.com", "inclusion"),
    ];
    world.publish(LUECHOW, uses);
    let renamed = usage("rat", "SESSION (RIS)", page, "inclusion");
    world.publish(COESFELD, vec![renamed]);
    world
}

fn find(view: &QueryView, words: &str, change: impl FnOnce(&mut SearchRequest)) -> SearchData {
    let mut request = SearchRequest {
        q: words.to_owned(),
        ..SearchRequest::default()
    };
    change(&mut request);
    view.search(&request).unwrap().data
}

/// Returns the reference, title and number of users of each hit.
fn hits(data: &SearchData) -> Vec<(&str, &str, u64)> {
    let entries = data.items.iter().map(|hit| &hit.entry);
    let rows = entries.map(|it| {
        (
            &*it.reference,
            it.title.as_untrusted(),
            it.adopters.running(),
        )
    });
    rows.collect()
}

fn adopters(view: &QueryView, reference: &str) -> Vec<String> {
    let request = AdoptersRequest {
        reference: reference.to_owned(),
        ..AdoptersRequest::default()
    };
    let items = view.adopters(&request).unwrap().data.items;
    items.into_iter().map(|it| it.publisher.slug).collect()
}

#[test]
fn search_groups_usage_reports_by_product() {
    let view = with_products().view(1);
    let expected = [
        ("celle/ris", "Session", 3),
        ("luechow-dannenberg/b", "SessionNet", 1),
    ];
    for words in ["", "Tabelle"] {
        let found = find(&view, words, |_| {});
        assert_eq!((hits(&found), found.total), (expected.to_vec(), 2));
        assert_eq!(found.items[0].solution.as_ref().unwrap().entries.len(), 3);
        assert_eq!(found.items[0].usage.costs.year.unwrap().sources, 3);
        assert_eq!(hits(&find(&view, words, |it| it.offset = 1)), expected[1..]);
    }
    assert_eq!(adopters(&view, "coesfeld/rat").len(), 3);
}

#[test]
fn facet_count_equals_number_of_filtered_results() {
    let view = with_products().view(1);
    let all = find(&view, "", |_| {});
    for facet in ["topic", "land", "publisher", "kind"] {
        for value in &all.facets[facet] {
            let filter = format!("{facet}={}", value.value);
            let found = find(&view, "", |it| it.facet = vec![filter.clone()]);
            assert_eq!(found.total, value.count, "{filter}");
        }
    }
    let elsewhere = find(&view, "", |it| it.land = vec!["05".to_owned()]);
    assert_eq!(hits(&elsewhere), [("coesfeld/rat", "SESSION (RIS)", 3)]);
}

#[test]
fn products_can_be_compared() {
    let view = with_products().view(1);
    let references = vec!["celle/ris".to_owned(), "luechow-dannenberg/b".to_owned()];
    let request = CompareRequest {
        references: references.clone(),
        ..CompareRequest::default()
    };
    let compared = view.compare(&request).unwrap().data;
    let rows = comparison::rows(Language::German, &compared);
    let row = |key| rows.iter().find(|row| row.key == key);
    assert_eq!(row("kind").unwrap().texts, ["Produkt", "Produkt"]);
    assert!(row("publisher").is_none() && row("year_range").is_some());
    let lang = None;
    let paper = view.paper(&PaperRequest { references, lang }).unwrap();
    assert_eq!(paper.data.items[0].shown.adopters_list.len(), 3);
}

#[test]
fn products_with_the_same_name_are_distinguished_by_vendor() {
    let view = with_products().view(1);
    let known = |vendor| {
        let found = view.known_solutions("Session 6", None, vendor).unwrap();
        Vec::from_iter(found.into_iter().map(|it| (it.reference, it.is_same)))
    };
    let session = |is_same| [("celle/ris".to_owned(), is_same)];
    assert_eq!(known(Some("Somacos GmbH")), session(true));
    assert_eq!(known(Some("Oxen")), session(false));
}

#[test]
fn users_are_counted_for_the_entry_they_reference() {
    let mut world = world();
    world.publish(CELLE, vec![mirror()]);
    let about = world.entry_ref(CELLE, "rufbus");
    for ags in [COESFELD, LUECHOW] {
        world.publish(ags, vec![adoption("bus", &about, "operation")]);
    }
    world.publish(UELZEN, vec![software("bus", "Rufbus der Heide")]);
    let view = world.view(2);
    let found = find(&view, "Rufbus", |_| {});
    let maker = ("uelzen/bus", "Rufbus der Heide", 0);
    assert_eq!(hits(&found), [("celle/rufbus", "Rufbus", 2), maker]);
    assert!(solution::other_entries(Language::German, &found.items[0]).contains("uelzen/bus"));
    assert!(adopters(&view, "uelzen/bus").is_empty());
    let request = ShowRequest {
        reference: "uelzen/bus".to_owned(),
        ..ShowRequest::default()
    };
    let facts = solution::facts(Language::German, &view.show(&request).unwrap().data);
    assert!(facts[0].text.contains("Coesfeld"), "{facts:?}");
    let offers = |view: &QueryView| {
        let items = view.inbox(&InboxRequest::default()).unwrap().data.items;
        let offers = items
            .into_iter()
            .filter(|it| it.what == InboxKind::MoveOffer);
        Vec::from_iter(offers.map(|it| it.reference))
    };
    assert_eq!(offers(&view), ["uelzen/bus"]);

    let maker = world.entry_ref(UELZEN, "bus");
    world.publish(COESFELD, vec![adoption("bus", &maker, "operation")]);
    world.publish(HANNOVER, vec![adoption("bus", &maker, "operation")]);
    let view = world.view(2);
    let found = find(&view, "Rufbus", |_| {});
    assert_eq!(hits(&found), [("uelzen/bus", "Rufbus der Heide", 3)]);
    assert!(offers(&view).is_empty());
}

#[test]
fn publisher_cannot_hijack_an_existing_product() {
    let mut world = world();
    for ags in [CELLE, LUECHOW] {
        world.publish(ags, vec![usage("bus", "Rufbus", REPOSITORY, "mobility")]);
    }
    let before = find(&world.view(1), "Rufbus", |_| {});
    let claims = (0..3).map(|n| software(&format!("bus-{n}"), "Rufbus Original"));
    world.publish(UELZEN, claims.collect());
    let about = world.entry_ref(UELZEN, "bus-0");
    world.publish(BEVENSEN, vec![adoption("bus", &about, "operation")]);
    let view = world.view(1);
    assert_eq!(hits(&find(&view, "Rufbus", |_| {}))[0], hits(&before)[0]);
    assert!(adopters(&view, "uelzen/bus-0").is_empty());

    world.publish(UELZEN, vec![usage("x", "Betrug", REPOSITORY, "mobility")]);
    let after = find(&world.view(2), "Rufbus", |_| {});
    assert_eq!(hits(&after)[0], (hits(&before)[0].0, "Rufbus", 3));
    assert_eq!(after.items[0].entry.summary, None);
}

#[test]
fn impostor_cannot_hide_genuine_entry_from_search() {
    for honest in [mirror(), software("rufbus", "Rufbus")] {
        let mut world = world();
        world.publish(CELLE, vec![honest]);
        let claims = vec![
            software("bus", "Rufbus Original"),
            usage("x", "Rufbus ist Betrug", REPOSITORY, "mobility"),
        ];
        world.publish(UELZEN, claims);
        let found = find(&world.view(1), "Rufbus", |_| {});
        assert!(hits(&found).contains(&("celle/rufbus", "Rufbus", 0)));
    }
}

#[test]
fn oversized_titles_and_urls_are_not_parsed() {
    let mut world = world();
    world.publish(CELLE, vec![software("bus", "Rufbus")]);
    let words = "a-".repeat(300);
    let url = Tree::from(format!("{REPOSITORY}/{words}").as_str());
    let long_url = with_field(asset("adresse", "Lang", "1"), "repository", url);
    world.publish(UELZEN, vec![software("titel", &words), long_url]);
    let honest = (world.id(CELLE), "bus".parse().unwrap());
    assert_eq!(world.derived().solutions.entries(&honest), [&honest]);
}

/// Creates a network with a bait-and-switch attack. The attacker waits until its entry is adopted,
/// then changes it to imitate another county's software.
fn with_switched_bait(stage: &str) -> World {
    let mut world = world();
    world.publish(UELZEN, vec![software("bus", "Rufbus")]);
    let used = usage("bus", "Rufbus", REPOSITORY, "mobility");
    world.publish(LUECHOW, vec![used]);
    world.publish(HANNOVER, vec![asset("koeder", "Köder", "1")]);
    let bait = world.entry_ref(HANNOVER, "koeder");
    world.publish(CELLE, vec![adoption("koeder", &bait, stage)]);
    world.publish(HANNOVER, vec![software("koeder", "Rufbus")]);
    world
}

fn bait(world: &World) -> String {
    format!("{}/koeder", world.id(HANNOVER))
}

#[test]
fn impostor_entry_does_not_inherit_users() {
    let world = with_switched_bait("interest");
    let view = world.view(1);
    assert_eq!(adopters(&view, &bait(&world)), ["celle"]);
    let found = find(&view, "Rufbus", |_| {});
    assert!(hits(&found).contains(&("uelzen/bus", "Rufbus", 0)));
    assert!(hits(&found).contains(&("luechow-dannenberg/bus", "Rufbus", 1)));
}

#[test]
fn search_finds_original_entry_despite_popular_imitation() {
    let mut world = with_switched_bait("operation");
    let maker = world.entry_ref(UELZEN, "bus");
    world.publish(COESFELD, vec![adoption("bus", &maker, "rollout")]);
    let view = world.view(1);
    let found = find(&view, "Rufbus", |_| {});
    assert!(hits(&found).contains(&("uelzen/bus", "Rufbus", 0)));
    assert!(!adopters(&view, &bait(&world)).contains(&"coesfeld".to_owned()));
}

#[test]
fn users_of_recalled_versions_are_not_counted() {
    for (version, users) in [("0.9", 2), ("1", 1)] {
        let mut world = with_switched_bait("operation");
        let about = world.entry_ref(HANNOVER, "koeder").with_pin(None);
        let reason = json!({ "de": "Die Anmeldung lässt sich umgehen." });
        let body = json!({ "versions": [version], "reason": reason });
        let recall = put("r", &json!({ "kind": "recall", "body": body }));
        world.publish(HANNOVER, vec![with_field(recall, "about", about.to_tree())]);
        assert_eq!(adopters(&world.view(1), &bait(&world)).len(), users);
    }
}

#[test]
fn software_stays_searchable_when_others_report_using_it() {
    for name in ["Murks", "Rufbus"] {
        let mut world = world();
        world.publish(UELZEN, vec![software("bus", "Rufbus")]);
        for (ags, name) in [(LUECHOW, "Rufbus"), (CELLE, name)] {
            world.publish(ags, vec![usage("bus", name, REPOSITORY, "mobility")]);
        }
        let found = find(&world.view(1), "Rufbus", |_| {});
        assert!(hits(&found).contains(&("uelzen/bus", "Rufbus", 0)));
    }
}

fn paper(view: &QueryView, references: &[&str]) -> Paper {
    let references = references.iter().map(|it| (*it).to_owned()).collect();
    let lang = None;
    let data = view.paper(&PaperRequest { references, lang }).unwrap().data;
    Paper::new(&data, Language::German)
}

/// Returns a paper's title and proposed decision as one text.
fn decision(paper: &Paper) -> String {
    let mut sections = paper.sections.iter();
    let section = sections.find(|it| it.heading == "Beschlussvorschlag");
    format!("{} {:?}", paper.title, section.unwrap().blocks)
}

#[test]
fn conflicting_product_urls_are_shown_with_their_sources() {
    let used = |url| vec![usage("post", "Postfux", url, "administration")];
    let mut world = world();
    world.publish(UELZEN, used("https://postfux.de"));
    world.publish(CELLE, used("https://postfux.com"));
    let shown = |view: &QueryView| {
        let found = find(view, "Postfux", |_| {});
        assert_eq!(found.total, 1);
        solution::product(Language::German, &found.items[0].entry)
    };
    let view = world.view(1);
    for stated in ["postfux.de laut Uelzen", "postfux.com laut Celle"] {
        assert!(shown(&view).contains(stated), "{}", shown(&view));
        assert!(format!("{:?}", paper(&view, &["celle/post"])).contains(stated));
    }
    assert!(!decision(&paper(&view, &["uelzen/post"])).contains("postfux."));

    world.publish(LUECHOW, used("https://postfux.de"));
    let view = world.view(1);
    assert_eq!(shown(&view), "https://postfux.de");
    assert!(!decision(&paper(&view, &["celle/post"])).contains("postfux."));
}

#[test]
fn commercial_product_is_not_described_as_reused() {
    let mut world = with_products();
    let used = usage("akte", "Enaio", "https://enaio.example", "administration");
    world.publish(CELLE, vec![with_keywords(used, &["E-Akte"])]);
    let view = world.view(1);
    let request = ShowRequest {
        reference: "celle/akte".to_owned(),
        ..ShowRequest::default()
    };
    let shown = view.show(&request).unwrap().data;
    let facts = format!("{:?}", entry::overview(Language::German, &shown, 3));
    assert!(facts.contains("E-Akte"), "{facts}");
    assert!(!facts.contains("nachgenutzt") && !facts.contains("kein Bericht"));
    for (references, text) in [
        (&["celle/akte"][..], "Beschaffung von „Enaio“"),
        (&["celle/ris"], "weiter einzusetzen"),
        (&["celle/akte", "celle/ris"], "bereits im Einsatz: Session"),
    ] {
        let decision = decision(&paper(&view, references));
        assert!(decision.contains(text), "{decision}");
    }
}

#[test]
fn finds_solutions_used_by_similar_counties() {
    let mut world = with_products();
    let own = usage("bus", "Rufbus", REPOSITORY, "mobility");
    world.publish(HANNOVER, vec![own]);
    // Gifhorn is no member. Lüchow-Dannenberg is much smaller, and Hannover much larger.
    let found = find(&world.view(1), "", |it| {
        it.like = Some("Gifhorn".to_owned())
    });
    assert_eq!(hits(&found), [("celle/ris", "Session", 3)]);
    let group = solution::peer_group(Language::German, found.like.as_ref().unwrap());
    assert!(group.ends_with("ähneln: Celle und Coesfeld"), "{group}");
    let first = solution::peer_use(Language::German, &found.items[0].peer_uses[0]);
    assert!(first.starts_with("Celle: über Heide-IT, 1"), "{first}");
}
