//! Questions and their answers, and the record of a search.

use kreisnetz_api::InboxEvent;
use kreisnetz_api::{InboxKind, InboxRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_testworld::entries::{
    asset, product, product_use, put, tree, with_about, with_envelope, with_field,
};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};
use serde_json::json;

use crate::output::{page_in, show};

const CALENDAR: &str = "Abfallkalender als App";

fn world() -> World {
    World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW, "08336"])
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
        .map(|item| (item.what(), item.reference.to_string()))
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
        [
            (InboxKind::Request, "uelzen/frage".into()),
            (InboxKind::Questions, "uelzen/andere".into())
        ]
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
    assert_eq!(
        unread(&world, 9),
        [(InboxKind::Questions, "uelzen/andere".into())]
    );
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
    let flood = (0..80).map(|n| request(&format!("f{n}"), "abfallkalender"));
    world.publish(UELZEN, flood.collect());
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
fn other_recent_questions_share_one_message() {
    let mut world = world();
    world.publish(COESFELD, vec![request("eigene", "rufbus")]);
    world.publish(UELZEN, vec![request("frage", "sonstiges")]);
    world.publish(LUECHOW, vec![request("frage", "rufbus")]);

    let mut inbox = world.view(9).inbox(&InboxRequest::default()).unwrap().data;
    assert_eq!(inbox.unread, 1);
    let InboxEvent::Questions { questions, .. } = &mut inbox.items[0].event else {
        panic!("{inbox:?}")
    };
    questions.sort();
    assert_eq!(*questions, ["luechow-dannenberg/frage", "uelzen/frage"]);
    let page = page_in("de", &world, 9, "/new");
    assert!(page.contains("2 offene Fragen"), "{page}");
    assert!(page.contains(&format!("{CALENDAR} (Uelzen)")), "{page}");

    assert_eq!(unread(&world, 29).len(), 1);
    assert_eq!(unread(&world, 32), []);
}

#[test]
fn read_questions_return_only_with_a_new_one() {
    let mut world = world();
    world.publish(UELZEN, vec![request("a", "rufbus"), request("b", "rufbus")]);
    let inbox = world.view(9).inbox(&InboxRequest::default()).unwrap().data;
    let read = world.view(9).read_ids_after(&inbox.items[0].id).unwrap();
    world.mark_read(&read);

    world.withdraw(UELZEN, "a", "obsolete");
    assert_eq!(unread(&world, 9), []);
    world.publish(LUECHOW, vec![request("c", "rufbus")]);
    assert_eq!(unread(&world, 9).len(), 1);
}

#[test]
fn flood_of_questions_leaves_room_in_the_shared_message() {
    let mut world = world();
    world.publish(LUECHOW, vec![request("frage", "rufbus")]);
    let flood = (0..40).map(|n| request(&format!("f{n}"), "rufbus"));
    world.publish(UELZEN, flood.collect());

    let page = page_in("de", &world, 9, "/new");
    assert!(page.contains("(Lüchow-Dannenberg)"), "{page}");
}

#[test]
fn file_is_shown_with_its_answer() {
    let mut world = world();
    world.publish(COESFELD, vec![request("frage", "abfallkalender")]);
    let answer = with_about(offer("antwort"), &[&world.entry_ref(COESFELD, "frage")]);
    let files = tree(&json!([{ "path": "teile.csv", "role": "main" }]));
    let manifest = [
        ("digest", Tree::Bytes(vec![7; 32])),
        ("bytes", Tree::Uint(1000)),
        ("files", Tree::Uint(1)),
    ];
    let answer = with_field(answer, "files", files);
    let answer = with_field(
        answer,
        "manifest",
        Tree::Map(manifest.into_iter().collect()),
    );
    world.publish(UELZEN, vec![answer]);

    assert_eq!(show(&world, "coesfeld/frage").related_list[0].files, 1);
    let page = page_in("de", &world, 9, "/entries/coesfeld/frage");
    assert!(page.contains("/entries/uelzen/antwort/files"), "{page}");
    assert!(page.contains("teile.csv"), "{page}");
}
