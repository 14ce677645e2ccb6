//! Support requests: their matches, the counties that join them, and the record of a search.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{InboxItem, InboxKind, InboxRequest, MatchKind, ShowData, ShowRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::tree::Tree;
use kreisnetz_home::config::Config;
use kreisnetz_query::source::Source;
use serde_json::{Value, json};

use kreisnetz_query::{Context, HomeView};
use kreisnetz_testworld::entries::{asset, put, with_field};
use kreisnetz_testworld::world::{BEVENSEN, COESFELD, LUECHOW, UELZEN, World};

const LOERRACH: &str = "08336";
const CALENDAR: &str = "Abfallkalender als App";

fn world() -> World {
    World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW, LOERRACH, BEVENSEN])
}

fn entry(kind: &str, title: &str, state: &str, body: Value) -> Value {
    json!({
        "kind": kind, "title": { "de": title }, "topics": ["environment"], "state": state,
        "summary": { "de": "Ein Eintrag, wie ihn ein Landkreis schreiben würde." }, "body": body,
    })
}

fn request(slug: &str, title: &str) -> Change {
    let need = json!({ "de": "Wir suchen Kreise, die sich die Kosten mit uns teilen." });
    let body = json!({ "forms": ["advice"], "need": need, "deadline": "2027-03-26" });
    put(slug, &entry("support-request", title, "open", body))
}

fn joining(slug: &str, title: &str, original: &EntryRef) -> Change {
    let about = Tree::List(vec![original.to_tree()]);
    with_field(request(slug, title), "about", about)
}

fn offer(slug: &str, title: &str) -> Change {
    let body = json!({ "forms": ["advice"], "cost": "free", "valid_until": "2027-06-30" });
    put(slug, &entry("support-offer", title, "open", body))
}

fn strategy(measure: &str, state: &str) -> Change {
    let body = json!({
        "period": { "from": "2024-01-01" },
        "goals": [{ "id": "z1", "title": { "de": "Weniger Wege" }, "topics": ["environment"] }],
        "measures": [{ "id": "m1", "goals": ["z1"], "title": { "de": measure }, "state": state }],
    });
    put("strategie", &entry("strategy", "Strategie", "draft", body))
}

fn product_use() -> Change {
    let root = json!({
        "kind": "adoption", "summary": { "de": "Müllkalender mit Erinnerung am Vorabend." },
        "body": {
            "product": { "name": "Tonnenwecker", "url": "https://tonnenwecker.example" },
            "stage": "operation", "confirmed_on": "2026-11-01",
        },
    });
    put("nutzung-tonnenwecker", &root)
}

fn show(world: &World, reference: &str) -> ShowData {
    let request = ShowRequest {
        reference: reference.to_owned(),
        ..ShowRequest::default()
    };
    world.view(9).show(&request).unwrap().data
}

fn needed_by(world: &World, reference: &str) -> Vec<String> {
    let requesters = show(world, reference).need.unwrap().needed_by.into_iter();
    requesters.map(|one| one.publisher.slug).collect()
}

fn unread(world: &World, days: u64) -> Vec<InboxItem> {
    let inbox = world.view(days).inbox(&InboxRequest::default());
    inbox.unwrap().data.items
}

fn with_pages<T>(world: &World, run: impl FnOnce(&Context<'_>) -> T) -> T {
    run(&Context {
        catalogs: &world.view(9),
        home: &HomeView::new(&world.home(), &Config::default()),
        node: None,
    })
}

fn page(world: &World, path: &str, query: &str) -> String {
    super::output::page_in("de", world, 9, &format!("{path}?{query}"))
}

#[test]
fn suggests_entries_that_match_a_request() {
    let mut world = world();
    world.publish(COESFELD, vec![request("gesuch", CALENDAR)]);
    let others = vec![
        asset("abfall-app", CALENDAR, "1"),
        asset("gebuehren", "Abfallgebühren online", "1"),
        offer("brunnen", "Beratung zu Brunnenbau und Grundwasser"),
        strategy(CALENDAR, "done"),
    ];
    world.publish(LOERRACH, others);
    world.publish(LUECHOW, vec![request("gesuch", CALENDAR), product_use()]);
    let plan = strategy("Digitalen Abfallkalender einführen", "planned");
    world.publish(UELZEN, vec![plan, product_use()]);

    let matches = show(&world, "coesfeld/gesuch").matches_list;
    let found = matches.iter().map(|it| (it.what, it.title.as_untrusted()));
    let expected = [
        (MatchKind::Solution, CALENDAR),
        (MatchKind::Product, "Tonnenwecker"),
        (MatchKind::Request, CALENDAR),
        (MatchKind::Measure, "Digitalen Abfallkalender einführen"),
    ];
    assert_eq!(Vec::from_iter(found), expected);
    assert_eq!(unread(&world, 9).len(), expected.len());
    assert!(unread(&world, 200).is_empty(), "the request has expired");
}

#[test]
fn matching_entries_trigger_only_one_notification_each() {
    let mut world = world();
    world.publish(COESFELD, vec![request("gesuch", CALENDAR)]);
    assert!(unread(&world, 9).is_empty());
    world.publish(LOERRACH, vec![asset("app", CALENDAR, "1")]);
    world.publish(LUECHOW, vec![product_use()]);
    let ids = Vec::from_iter(unread(&world, 9).into_iter().map(|item| item.id));
    assert_eq!(ids.len(), 2);
    world.mark_read(&ids);

    world.publish(LOERRACH, vec![asset("app", CALENDAR, "2")]);
    world.publish(COESFELD, vec![request("gesuch", "Abfallkalender")]);
    world.publish(UELZEN, vec![product_use()]);
    world.withdraw(LUECHOW, "nutzung-tonnenwecker", "mistake");
    assert_eq!(unread(&world, 9), []);
}

#[test]
fn spam_does_not_hide_matches_from_other_counties() {
    let mut world = world();
    world.publish(COESFELD, vec![request("gesuch", CALENDAR)]);
    world.publish(LOERRACH, vec![asset("app", "Müllkalender", "1")]);
    for flooder in [UELZEN, BEVENSEN] {
        let assets = (0..40).map(|n| asset(&format!("app-{n}"), CALENDAR, "1"));
        let requests = (0..40).map(|n| request(&format!("gesuch-{n}"), CALENDAR));
        world.publish(flooder, assets.chain(requests).collect());
    }
    let messages = unread(&world, 9);
    assert_eq!(messages.len(), 4);
    assert!(messages.iter().any(|item| item.reference == "loerrach/app"));
    let listed = with_pages(&world, |pages| pages.needs(5, Language::German));
    assert_eq!(listed.unwrap().len(), 2);
}

#[test]
fn lists_each_interested_county_only_once() {
    let mut world = world();
    world.publish(COESFELD, vec![request("gesuch", CALENDAR)]);
    let original = world.entry_ref(COESFELD, "gesuch");
    let join = |slug| joining(slug, CALENDAR, &original);
    world.publish(BEVENSEN, vec![join("auch")]);
    world.publish(UELZEN, vec![join("auch"), join("nochmal")]);
    world.publish(LUECHOW, vec![join("auch")]);
    let all = ["coesfeld", "luechow-dannenberg", "uelzen"];
    assert_eq!(needed_by(&world, "coesfeld/gesuch"), all);
    assert_eq!(needed_by(&world, "uelzen/auch"), all);
    let kinds = Vec::from_iter(unread(&world, 9).into_iter().map(|item| item.what));
    assert_eq!(kinds, [InboxKind::SameNeed; 2]);

    world.withdraw(LUECHOW, "auch", "mistake");
    assert_eq!(needed_by(&world, "coesfeld/gesuch"), ["coesfeld", "uelzen"]);
    let extended = "Abfallkalender und Neubau des Kreishauses";
    world.publish(COESFELD, vec![request("gesuch", extended)]);
    assert_eq!(needed_by(&world, "coesfeld/gesuch"), ["coesfeld"]);
}

#[test]
fn home_page_links_to_joinable_support_requests() {
    let mut world = world();
    world.publish(UELZEN, vec![request("gesuch", CALENDAR)]);
    let original = world.entry_ref(UELZEN, "gesuch");
    let link = "Das brauchen wir auch";
    assert!(page(&world, "/", "").contains(link));
    assert!(page(&world, "/entries/uelzen/gesuch", "").contains(link));

    world.publish(COESFELD, vec![joining("auch", CALENDAR, &original)]);
    let start = page(&world, "/", "");
    assert_eq!(start.matches("Gesucht von Uelzen und Coesfeld").count(), 1);
    assert!(!start.contains(link));
}

#[test]
fn joining_a_request_does_not_affect_list_order() {
    let mut world = world();
    world.publish(UELZEN, vec![request("alt", CALENDAR)]);
    world.publish(UELZEN, vec![request("neu", "Brunnenbau")]);
    let old = world.entry_ref(UELZEN, "alt");
    for _ in 0..3 {
        world.publish(LUECHOW, vec![offer("a", "Beratung")]);
        world.withdraw(LUECHOW, "a", "mistake");
    }
    world.publish(LUECHOW, vec![joining("auch", CALENDAR, &old)]);
    let listed = with_pages(&world, |pages| pages.needs(5, Language::German)).unwrap();
    let listed = Vec::from_iter(listed.iter().map(|need| need.reference.as_str()));
    assert_eq!(listed, ["uelzen/neu"]);
}

#[test]
fn help_requests_do_not_count_as_solutions() {
    let mut world = world();
    world.publish(COESFELD, vec![request("gesuch", CALENDAR)]);
    let record = page(&world, "/record", "q=Abfallkalender");
    assert!(record.contains("nicht gefunden") && record.contains("Hilfegesuche anderer Kreise"));
    world.publish(UELZEN, vec![asset("app", CALENDAR, "1")]);
    let record = page(&world, "/record", "q=Abfallkalender");
    assert!(!record.contains("nicht gefunden") && record.contains("Lösungen (1)"));
}

#[test]
fn search_report_shows_the_query_and_its_scope() {
    let mut world = world();
    world.publish(UELZEN, vec![asset("app", CALENDAR, "1")]);
    world.publish(LUECHOW, vec![offer("a", "Brunnenbau")]);
    world.publish(LUECHOW, vec![offer("b", "Brunnenbau")]);
    assert!(page(&world, "/entries", "q=Zeppelin").contains("/record?q=Zeppelin"));
    let record = page(&world, "/record", "q=Zeppelin&topic=mobility");
    for text in [
        "am 29.11.2026",
        "„Zeppelin“",
        "Handlungsfeld: Mobilität",
        "2 Kataloge",
        "zwischen dem 20.11.2026 und dem 21.11.2026",
        "3 weiteren Mitgliedern",
        "in diesen Katalogen keinen Treffer",
    ] {
        assert!(record.contains(text), "{text}: {record}");
    }
    assert!(page(&world, "/record", "q=Abfallkalender").contains("uelzen/app"));
}
