//! Questions and their answers, and the record of a search.

use kreisnetz_api::{InboxKind, InboxRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_testworld::entries::{
    asset, product, product_use, put, tree, with_about, with_envelope, with_field,
};
use kreisnetz_testworld::world::{BEVENSEN, COESFELD, LUECHOW, UELZEN, World};
use serde_json::json;

use crate::output::{page_in, show};

const CALENDAR: &str = "Abfallkalender als App";

fn world() -> World {
    World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW, "08336", BEVENSEN])
}

fn request(slug: &str, task: &str) -> Change {
    put(
        slug,
        &json!({ "kind": "request", "title": { "de": CALENDAR }, "tasks": [task], "body": { "deadline": "2027-03-26" } }),
    )
}

fn offer(slug: &str) -> Change {
    put(
        slug,
        &json!({ "kind": "offer", "title": { "de": "Brunnenbau" }, "body": { "form": "advice" } }),
    )
}

fn calendar_use() -> Change {
    with_envelope(
        product_use("a", "Tonnenwecker", "Nord", None),
        "tasks",
        tree(&json!(["abfallkalender"])),
    )
}

fn unread(world: &World, days: u64) -> Vec<(InboxKind, String)> {
    let items = world
        .view(days)
        .inbox(&InboxRequest::default())
        .unwrap()
        .data
        .items;
    items
        .into_iter()
        .map(|item| (item.what, item.reference))
        .collect()
}

#[test]
fn question_reaches_those_who_use_something_for_its_task() {
    let mut world = world();
    world.publish(COESFELD, vec![calendar_use()]);
    world.publish(
        UELZEN,
        vec![
            request("frage", "abfallkalender"),
            request("andere", "rufbus"),
            product("Tonnenwecker", "Nord", "abfallkalender"),
        ],
    );
    assert_eq!(
        unread(&world, 9),
        [(InboxKind::Request, "uelzen/frage".into())]
    );
    assert_eq!(unread(&world, 200), [], "the question has expired");
    assert_eq!(
        show(&world, "uelzen/frage").tasks_list[0].solutions[0].reference,
        "uelzen/verzeichnis-tonnenwecker"
    );
    world.publish(
        UELZEN,
        vec![with_field(
            request("frage", "abfallkalender"),
            "state",
            Tree::from("closed"),
        )],
    );
    assert_eq!(unread(&world, 9), []);
}

#[test]
fn answer_reaches_the_county_that_asked() {
    let mut world = world();
    world.publish(COESFELD, vec![request("frage", "abfallkalender")]);
    let question = world.entry_ref(COESFELD, "frage");
    world.publish(
        UELZEN,
        vec![with_about(offer("antwort"), &[&question]), offer("anderes")],
    );
    assert_eq!(
        unread(&world, 9),
        [(InboxKind::Answer, "uelzen/antwort".into())]
    );
    assert_eq!(
        show(&world, "coesfeld/frage").related_list[0].reference,
        "uelzen/antwort"
    );
}

#[test]
fn flood_of_questions_hides_no_other_county() {
    let mut world = world();
    world.publish(COESFELD, vec![calendar_use()]);
    world.publish(LUECHOW, vec![request("frage", "abfallkalender")]);
    for flooder in [UELZEN, BEVENSEN] {
        world.publish(
            flooder,
            (0..40)
                .map(|n| request(&format!("f{n}"), "abfallkalender"))
                .collect(),
        );
    }
    let messages = unread(&world, 9);
    assert!(
        messages.len() <= 6
            && messages
                .iter()
                .any(|(_, reference)| reference == "luechow-dannenberg/frage"),
        "{messages:?}"
    );
    assert!(page_in("de", &world, 9, "/").contains("/entries/luechow-dannenberg/frage"));
}

#[test]
fn related_entries_follow_one_line() {
    let mut world = world();
    world.publish(UELZEN, vec![asset("app", CALENDAR, "1")]);
    let page = page_in("de", &world, 9, "/entries?q=Mondkalender+Zeppelin");
    let (_, below) = page
        .split_once("Passt vielleicht weniger gut")
        .expect(&page);
    assert!(below.contains(CALENDAR), "{page}");
    for denial in ["keinen Treffer", "kein Kreis", "nicht gefunden"] {
        assert!(!page.contains(denial), "{denial} in {page}");
    }
}

#[test]
fn general_question_reaches_everybody() {
    let mut world = world();
    world.publish(COESFELD, vec![calendar_use()]);
    world.publish(UELZEN, vec![request("frage", "sonstiges")]);
    assert_eq!(
        unread(&world, 9),
        [(InboxKind::Request, "uelzen/frage".into())]
    );
}
