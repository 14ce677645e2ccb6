//! Which mirror stands for a product, and where the uses of a county appear.

use kreisnetz_api::{AdoptionsRequest, SearchRequest, TaskRequest, TasksRequest};
use kreisnetz_catalog::Change;
use kreisnetz_query::PublicViews;
use kreisnetz_query::page_source::PageSource;
use kreisnetz_testworld::entries::{
    adoption, county, dataset, kuubu, product, tree, with_envelope, with_field,
};
use kreisnetz_testworld::scenarios::products::{CELLE, LOERRACH, POTSDAM, used, world};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, references, search};
use serde_json::json;

use crate::output::{compared, page_in, show};

const TASK: &str = "e-akte";

fn akte_use() -> Change {
    used("nutzung", "Akte", "Nord", TASK)
}

/// Each publisher mirrors Akte with the given summary, and one further county uses it. We are Coesfeld.
fn with_mirrors(summaries: &[(&str, &str)]) -> World {
    let mut world = world();
    world.publish(POTSDAM, vec![akte_use()]);
    for (publisher, summary) in summaries {
        let summary = tree(&json!({ "de": summary }));
        world.publish(
            publisher,
            vec![with_envelope(
                product("Akte", "Nord", TASK),
                "summary",
                summary,
            )],
        );
    }
    world
}

/// Asserts that lists, searches and the task show exactly the mirrors of `publishers`.
#[track_caller]
fn assert_shown(world: &World, publishers: &[&str]) {
    let expected: Vec<_> = publishers
        .iter()
        .map(|slug| format!("{slug}/verzeichnis-akte"))
        .collect();
    let view = world.view(9);
    for words in ["", "Akte", "verzeichnis-akte"] {
        assert_eq!(references(&search(&view, words)), expected, "{words}");
    }

    let request = TaskRequest {
        task: TASK.into(),
        ..TaskRequest::default()
    };
    let task = view.task(&request).unwrap();
    let entries = task.sections.iter().flat_map(|section| section.entries());
    assert_eq!(
        entries.map(|entry| &*entry.reference).collect::<Vec<_>>(),
        expected
    );

    let public = PublicViews::default().of(view).unwrap();
    assert_eq!(
        references(&public.search(&SearchRequest::default()).unwrap()),
        expected
    );
    for reference in &expected {
        assert_eq!(show(world, reference).entry.adopters.in_use, 1);
    }
}

#[test]
fn our_mirror_wins() {
    let world = with_mirrors(&[(CELLE, "Echt"), (UELZEN, "Echt"), (COESFELD, "Eigen")]);
    assert_shown(&world, &["coesfeld"]);
}

#[test]
fn content_of_most_counties_wins() {
    let mut world = with_mirrors(&[(CELLE, "Quxol"), (UELZEN, "Echt"), (LOERRACH, "Echt")]);
    assert_shown(&world, &["uelzen"]);
    assert_eq!(search(&world.view(9), "Quxol").data.total, 0);
    assert!(!show(&world, "Akte").entry.is_contested());
    assert!(show(&world, "celle/verzeichnis-akte").entry.is_contested());

    world.withdraw(UELZEN, "verzeichnis-akte", "obsolete");
    assert_shown(&world, &["celle", "loerrach"]);
}

#[test]
fn county_with_two_mirrors_has_one_vote() {
    let mut world = with_mirrors(&[(CELLE, "Echt"), (UELZEN, "Falsch")]);
    let summary = tree(&json!({ "de": "Anders" }));
    let second = with_envelope(product("Akte", "Nord", TASK), "summary", summary);
    let Change::Put { kind, entry, .. } = with_envelope(second, "slug", "zweite-akte") else {
        unreachable!()
    };
    let slug = "zweite-akte".parse().unwrap();
    world.publish(UELZEN, vec![Change::Put { slug, kind, entry }]);
    assert_shown(&world, &["celle", "uelzen"]);
}

#[test]
fn tied_mirrors_name_their_publishers() {
    let world = with_mirrors(&[(CELLE, "Echt"), (UELZEN, "Falsch")]);
    for address in [
        "/entries",
        "/tasks/e-akte",
        "/compare?ref=celle/verzeichnis-akte&ref=uelzen/verzeichnis-akte",
    ] {
        let page = page_in("de", &world, 9, address);
        assert!(
            page.contains("Beschreibung von Celle") && page.contains("Beschreibung von Uelzen"),
            "{page}"
        );
    }
}

#[test]
fn tie_does_not_count_a_price_twice() {
    let world = with_mirrors(&[(CELLE, "Echt"), (UELZEN, "Falsch")]);
    let request = TaskRequest {
        task: TASK.into(),
        ..TaskRequest::default()
    };
    let task = world.view(9).task(&request).unwrap();
    assert_eq!(task.sections[0].yearly.as_ref().unwrap().counties, 1);
}

#[test]
fn use_without_a_mirror_appears_only_under_its_county() {
    let mut world = with_mirrors(&[]);
    world.publish(LUECHOW, vec![akte_use()]);
    assert_shown(&world, &[]);
    let tasks = world.view(9).tasks(&TasksRequest::default()).unwrap().items;
    assert!(
        tasks
            .iter()
            .all(|task| task.counties == 0 && !task.has_entries)
    );

    let reference = "luechow-dannenberg/nutzung";
    assert_eq!(show(&world, reference).entry.title.as_untrusted(), "Akte");
    for address in [
        "/publishers/luechow-dannenberg",
        "/entries?publisher=luechow-dannenberg&kind=adoption",
        "/entries?publisher=luechow-dannenberg&kind=adoption&q=Akte",
    ] {
        assert!(
            page_in("de", &world, 9, address).contains(reference),
            "{address}"
        );
    }
}

#[test]
fn all_outputs_count_the_uses_of_a_county_alike() {
    let mut world = with_mirrors(&[(CELLE, "Echt"), (UELZEN, "Falsch")]);
    world.publish(
        UELZEN,
        vec![
            county(90_000),
            kuubu("1"),
            dataset("zahlen"),
            dataset("alt"),
        ],
    );
    let adopt = |slug, stage| adoption(slug, &world.entry_ref(UELZEN, slug), stage);
    let ours = vec![
        county(220_000),
        adopt("kuubu", "interest"),
        adopt("zahlen", "operation"),
        adopt("alt", "operation"),
        akte_use(),
        used("mappe", "Mappe", "Nord", TASK),
        with_field(
            used("ordner", "Ordner", "Nord", TASK),
            "stage",
            "ended".into(),
        ),
    ];
    world.publish(COESFELD, ours);
    world.withdraw(UELZEN, "alt", "obsolete");

    let view = world.view(9);
    let by_county = SearchRequest {
        adopted_by: Some("coesfeld".into()),
        ..SearchRequest::default()
    };
    assert_eq!(view.search(&by_county).unwrap().data.total, 5);
    let adoptions = view
        .adoptions(&AdoptionsRequest::default())
        .unwrap()
        .data
        .items;
    assert_eq!(
        adoptions
            .iter()
            .filter(|item| item.stage.value() != "ended")
            .count(),
        5
    );
    assert_eq!(
        compared(&world, &["coesfeld/county", "uelzen/county"], "adopted").unwrap(),
        "5|0"
    );
    let page = page_in("de", &world, 9, "/publishers/coesfeld");
    assert!(
        page.contains("4 Einträge</b> im Einsatz") && page.contains("1 Eintrag</b> geplant"),
        "{page}"
    );
}
