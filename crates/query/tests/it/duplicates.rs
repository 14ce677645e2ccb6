//! Duplicates across counties, and one-sided `same_as` claims.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareRequest, DeclaredBy, ShowRequest};
use kreisnetz_catalog::Change;
use kreisnetz_cli::commands;
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_entries::tree::Tree;
use serde_json::json;

use kreisnetz_testworld::entries::{asset, kuubu, tree, with_field};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, UELZEN_RIVAL, World, at, search};

fn with_repository(change: Change, address: &str) -> Change {
    with_field(change, "repository", Tree::from(address))
}

fn with_same_as(change: Change, to: Vec<Tree>) -> Change {
    with_field(change, "same_as", Tree::List(to))
}

fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(
        UELZEN,
        vec![with_repository(
            kuubu("2.1.0"),
            "https://code.example/uelzen/kuubu",
        )],
    );
    world
}

/// Returns the duplicates listed by `show`, as `(reference or URL, reason)`.
fn shown_duplicates(world: &World, reference: &str) -> Vec<(String, &'static str)> {
    let request = ShowRequest {
        reference: reference.to_owned(),
        lang: Some("de".to_owned()),
        diff: false,
    };
    let notes = world.view(3).show(&request).unwrap().data.same_list;
    notes
        .into_iter()
        .map(|note| {
            (
                note.reference
                    .clone()
                    .or(note.url.clone().map(|url| url.as_untrusted().to_owned()))
                    .unwrap(),
                note.why(),
            )
        })
        .collect()
}

/// Returns the duplicates listed next to a search hit.
fn hit_duplicates(world: &World, reference: &str) -> Vec<String> {
    let found = search(&world.view(3), "");
    let hit = found
        .data
        .items
        .iter()
        .find(|hit| hit.entry.reference == reference)
        .unwrap();
    hit.same_list
        .iter()
        .filter_map(|note| note.reference.clone())
        .collect()
}

#[test]
fn entries_with_the_same_repository_are_linked() {
    let mut world = world();
    let again = with_repository(
        asset("kuubu", "kuubu für Lüchow-Dannenberg", "2"),
        "http://CODE.example/uelzen/kuubu.git/",
    );
    world.publish(
        LUECHOW,
        vec![
            again,
            with_repository(
                asset("hilfe", "Hilfe im Alltag", "1"),
                "https://code.example/luechow/hilfe",
            ),
        ],
    );
    assert_eq!(
        shown_duplicates(&world, "uelzen/kuubu"),
        [("luechow-dannenberg/kuubu".to_owned(), "source")]
    );
    assert_eq!(
        shown_duplicates(&world, "luechow-dannenberg/kuubu"),
        [("uelzen/kuubu".to_owned(), "source")]
    );
    assert_eq!(
        hit_duplicates(&world, "uelzen/kuubu"),
        ["luechow-dannenberg/kuubu"]
    );
    assert!(hit_duplicates(&world, "luechow-dannenberg/hilfe").is_empty());

    let (catalogs, now) = (world.view(3), at(3));
    let screen = Screen {
        language: Language::German,
        width: 80,
        height: None,
        is_terminal: true,
        color: false,
        accessible: false,
        now,
    };
    let text = commands::search::render(&search(&catalogs, "kuubu"), &screen);
    assert!(
        text.contains("Dieselbe Lösung: „kuubu für Lüchow-Dannenberg“ von Lüchow-Dannenberg"),
        "{text}"
    );
    assert!(
        text.contains("kreisnetz vergleiche ") && text.contains(" luechow-dannenberg/kuubu"),
        "{text}"
    );
    let references = vec![
        "uelzen/kuubu".to_owned(),
        "luechow-dannenberg/hilfe".to_owned(),
    ];
    let compared = catalogs
        .compare(&CompareRequest {
            references,
            only_diff: true,
            lang: None,
        })
        .unwrap();
    let row = compared
        .data
        .rows
        .iter()
        .find(|row| row.key == "same")
        .unwrap();
    assert_eq!(
        json!(row.cells),
        json!([
            { "type": "list", "value": [
                { "type": "equivalent", "value": { "why": "source", "reference": "luechow-dannenberg/kuubu" } }
            ] },
            null
        ])
    );
    let text = commands::compare::render(&compared, &screen);
    assert!(text.contains("luechow-dannenberg (nennt"), "{text}");
}

#[test]
fn search_marks_only_mutually_confirmed_duplicates() {
    let mut world = world();
    let kuubu_there = world.entry_ref(UELZEN, "kuubu");
    let hilfe = || {
        with_repository(
            asset("hilfe", "Hilfe im Alltag", "1"),
            "https://code.example/luechow/hilfe",
        )
    };
    world.publish(
        LUECHOW,
        vec![with_same_as(hilfe(), vec![kuubu_there.to_tree()])],
    );
    assert_eq!(
        shown_duplicates(&world, "luechow-dannenberg/hilfe"),
        [("uelzen/kuubu".to_owned(), "this")]
    );
    assert_eq!(
        shown_duplicates(&world, "uelzen/kuubu"),
        [("luechow-dannenberg/hilfe".to_owned(), "other")]
    );
    assert!(
        hit_duplicates(&world, "uelzen/kuubu").is_empty()
            && hit_duplicates(&world, "luechow-dannenberg/hilfe").is_empty()
    );

    let back = vec![
        world.entry_ref(LUECHOW, "hilfe").to_tree(),
        Tree::from("https://elsewhere.example/kuubu"),
    ];
    let maintained = with_field(
        kuubu("2.1.0"),
        "maintenance",
        tree(&json!({ "type": "none" })),
    );
    world.publish(
        UELZEN,
        vec![with_same_as(
            with_repository(maintained, "https://code.example/uelzen/kuubu"),
            back,
        )],
    );
    let address = ("https://elsewhere.example/kuubu".to_owned(), "this");
    assert_eq!(
        shown_duplicates(&world, "uelzen/kuubu"),
        [("luechow-dannenberg/hilfe".to_owned(), "both"), address]
    );
    assert_eq!(
        hit_duplicates(&world, "uelzen/kuubu"),
        ["luechow-dannenberg/hilfe"]
    );
    assert_eq!(
        hit_duplicates(&world, "luechow-dannenberg/hilfe"),
        ["uelzen/kuubu"]
    );
}

#[test]
fn resolves_repository_url_to_the_original_entry() {
    let mut world = world();
    let copy = with_repository(
        asset("kopie", "Eine Kopie von kuubu", "1"),
        "https://code.example/luechow/kopie",
    );
    world.publish(
        LUECHOW,
        vec![with_same_as(
            copy,
            vec![Tree::from("https://code.example/uelzen/kuubu/")],
        )],
    );
    let request = ShowRequest {
        reference: "luechow-dannenberg/kopie".to_owned(),
        lang: None,
        diff: false,
    };
    let note = &world.view(3).show(&request).unwrap().data.same_list[0];
    assert_eq!(
        (note.reference.as_deref(), note.said_by),
        (Some("uelzen/kuubu"), Some(DeclaredBy::This))
    );
}

#[test]
fn ignores_duplicates_from_non_members() {
    let mut world = world();
    world.publish(
        UELZEN_RIVAL,
        vec![with_repository(
            kuubu("9"),
            "https://code.example/uelzen/kuubu",
        )],
    );
    assert!(
        shown_duplicates(&world, "uelzen/kuubu").is_empty()
            && hit_duplicates(&world, "uelzen/kuubu").is_empty()
    );
}
