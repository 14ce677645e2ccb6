//! Forward compatibility with entries written by later versions.

use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use serde_json::json;

use super::output::page;
use kreisnetz_testworld::entries::{asset, put, tree, with_envelope, with_field};
use kreisnetz_testworld::status::{status, warnings};
use kreisnetz_testworld::world::{UELZEN, World, references, search};

fn with_unknown_field(slug: &str) -> Change {
    with_field(
        asset(slug, "Zeitmaschine", "1"),
        "later",
        "Verborgen".into(),
    )
}

fn needs_upgrade(world: &World) -> bool {
    warnings(&status(world, &world.view(0), None)).contains(&"upgrade_needed")
}

#[test]
fn tolerates_unknown_kinds_and_terms() {
    let mut world = World::with_kuubu();
    let links = json!([
        { "rel": "chat-room", "url": "https://forum.example/" },
        { "rel": "homepage", "url": "javascript:Verborgen" },
    ]);
    let terms = with_envelope(
        with_unknown_field("maschine"),
        "tasks",
        tree(&json!(["time-travel"])),
    );
    let terms = with_envelope(terms, "links", tree(&links));
    let terms = with_field(terms, "licence", "EUPL-9.0".into());
    let kind = json!({
        "kind": "time-table",
        "title": { "tlh": "Zeitmaschine" },
        "summary": { "de": "Abfahrten in die Zukunft" },
        "body": { "later": "Verborgen" },
    });
    world.publish(UELZEN, vec![terms, put("plan", &kind)]);
    assert!(!needs_upgrade(&world));

    let hits = page(&world, 0, "/entries?q=Zeitmaschine");
    assert!(
        hits.contains("/uelzen/maschine") && hits.contains("/uelzen/plan"),
        "{hits}"
    );
    for (slug, texts) in [
        (
            "maschine",
            ["time-travel", "EUPL-9.0", "https://forum.example/"],
        ),
        ("plan", ["Zeitmaschine", "Abfahrten", "time-table"]),
    ] {
        let page = page(&world, 0, &format!("/entries/uelzen/{slug}"));
        for text in texts {
            assert!(page.contains(text), "{slug} lacks {text}: {page}");
        }
        assert!(!page.contains("Verborgen"), "{page}");
    }
}

#[test]
fn unreadable_entry_triggers_an_upgrade_warning() {
    let mut world = World::with_kuubu();
    for (key, value) in [("crit", tree(&json!(["later"]))), ("v", Tree::Uint(2))] {
        world.publish(
            UELZEN,
            vec![with_envelope(with_unknown_field("maschine"), key, value)],
        );
        assert!(needs_upgrade(&world), "{key}");
        assert!(references(&search(&world.view(0), "Zeitmaschine")).is_empty());
        world.withdraw(UELZEN, "maschine", "mistake");
        assert!(!needs_upgrade(&world), "{key}");
    }
}
