//! Reports, strategies, similar counties, expiring entries and funding programmes.

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::{CompareRequest, Freshness, SearchRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::{adoption, asset, county, evaluation, put, with_envelope};
use kreisnetz_testworld::scenarios::reports::{with_trial, world};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, references};
use serde_json::{Value, json};

use crate::output::{compared, show};

fn entry(slug: &str, kind: &str, body: Value) -> Change {
    put(
        slug,
        &json!({ "kind": kind, "title": { "de": slug }, "tasks": ["ehrenamt", "rufbus"], "body": body }),
    )
}

fn found(world: &World, days: u64, request: SearchRequest) -> (String, u64) {
    let response = world.view(days).search(&request).unwrap();
    (
        references(&response).join(" "),
        response.data.hidden_expired,
    )
}

/// The ten points of Smarte.Land.Regionen, as the README lists them.
#[test]
fn demo_content_has_each_point_of_the_programme() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    let facet = |facet: &str| SearchRequest {
        facet: vec![facet.to_owned()],
        ..SearchRequest::default()
    };
    let kind = |kind: &str| SearchRequest {
        kind: vec![kind.to_owned()],
        ..SearchRequest::default()
    };
    let adopted = SearchRequest {
        min_adopters: Some(1),
        ..kind("asset")
    };

    for (request, expected) in [
        (facet("region=model-region"), "uelzen/county"),
        (
            facet("type=participation"),
            "bernkastel-wittlich/buergerbus-umfrage",
        ),
        (
            facet("type=strategy"),
            "vorpommern-greifswald/digitalstrategie",
        ),
        (
            facet("type=training-material"),
            "coesfeld/klickmut-lernmaterial",
        ),
        (
            facet("type=trial"),
            "vorpommern-greifswald/heidehelfer-erprobung",
        ),
        (facet("availability=joinable"), "coesfeld/raumkauz"),
        (adopted, "coesfeld/raumkauz-software"),
        (kind("offer"), "bernkastel-wittlich/hospitation-buergerbus"),
        (facet("type=evaluation"), "coesfeld/evaluation-heidehelfer"),
        (kind("programme"), "uelzen/heimat-2-0"),
    ] {
        let request = SearchRequest {
            limit: Some(100),
            ..request
        };
        let response = view.search(&request).unwrap();
        let found = references(&response);
        assert!(found.contains(&expected), "{expected}: {found:?}");
    }
}

#[test]
fn demo_content_links_the_points_of_the_programme() {
    let world = demo::world();
    for (reference, list, expected) in [
        (
            "bernkastel-wittlich/tourenspatz",
            "/reports_list",
            "bernkastel-wittlich/buergerbus-umfrage",
        ),
        (
            "vorpommern-greifswald/digitalstrategie",
            "/tasks_list/0/solutions",
            "uelzen/heidehelfer",
        ),
        (
            "coesfeld/klickmut-lernmaterial",
            "/related_list",
            "coesfeld/klickmut-werkstatt",
        ),
        (
            "uelzen/heidehelfer",
            "/reports_list",
            "vorpommern-greifswald/heidehelfer-erprobung",
        ),
        ("coesfeld/dienstedeck", "/related_list", "coesfeld/raumkauz"),
        (
            "bernkastel-wittlich/hospitation-buergerbus",
            "/tasks_list/0/solutions",
            "bernkastel-wittlich/tourenspatz-software",
        ),
    ] {
        let shown = json!(show(&world, reference));
        let items = shown.pointer(list).and_then(Value::as_array).unwrap();
        assert!(
            items.iter().any(|item| item["ref"] == expected),
            "{reference}: {items:?}"
        );
    }
}

#[test]
fn report_stands_beside_its_solution_with_the_chosen_type() {
    let text = super::output::page_in("de", &with_trial(), 9, "/entries/uelzen/kuubu");
    assert!(
        text.contains("Erprobung von Lüchow-Dannenberg") && !text.contains("extern"),
        "{text}"
    );
}

#[test]
fn makers_own_evaluation_does_not_count() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    for (ags, count) in [(UELZEN, 0), (LUECHOW, 1)] {
        world.publish(ags, vec![evaluation("bericht", &[&about])]);
        assert_eq!(show(&world, "uelzen/kuubu").entry.evaluations, count);
    }
    let reports = show(&world, "uelzen/kuubu").reports_list;
    assert_eq!(
        reports.iter().filter(|report| report.is_by_maker).count(),
        1
    );
}

#[test]
fn strategy_shows_who_has_solved_and_who_plans_each_task() {
    let mut world = world();
    for ags in [COESFELD, LUECHOW] {
        world.publish(
            ags,
            vec![entry("strategie", "asset", json!({ "type": "strategy" }))],
        );
    }
    let tasks = show(&world, "coesfeld/strategie").tasks_list;
    let solutions: Vec<Vec<_>> = tasks
        .iter()
        .map(|task| {
            task.solutions
                .iter()
                .map(|solution| solution.reference.as_str())
                .collect()
        })
        .collect();
    assert_eq!(solutions, [vec!["uelzen/kuubu"], vec![]]);
    assert_eq!(tasks[1].planned_by, ["Lüchow-Dannenberg".into()]);
}

#[test]
fn programmes_are_compared_and_list_what_they_funded() {
    let mut world = world();
    let programmes = vec![
        entry(
            "slr",
            "programme",
            json!({ "funder": "BMEL", "amount": 100_000_000 }),
        ),
        entry("heimat", "programme", json!({ "funder": "BMWSB" })),
    ];
    world.publish(UELZEN, programmes);
    let funding = Tree::List(vec![world.entry_ref(UELZEN, "slr").to_tree()]);
    world.publish(
        LUECHOW,
        vec![with_envelope(asset("bus", "Bus", "1"), "funding", funding)],
    );
    let amounts = compared(&world, &["uelzen/slr", "uelzen/heimat"], "amount").unwrap();
    assert!(amounts.ends_with("1.000.000 €|keine Angabe"), "{amounts}");
    assert_eq!(
        show(&world, "uelzen/slr").related_list[0].reference,
        "luechow-dannenberg/bus"
    );
}

#[test]
fn only_different_entries_of_one_kind_are_compared() {
    let mut world = world();
    world.publish(
        UELZEN,
        vec![entry("frage", "request", json!({ "state": "open" }))],
    );
    for names in [
        &["uelzen/kuubu"][..],
        &["uelzen/kuubu", "03360/kuubu"],
        &["uelzen/kuubu", "uelzen/frage"],
    ] {
        let references = names.iter().map(ToString::to_string).collect();
        let failure = world
            .view(9)
            .compare(&CompareRequest {
                references,
                ..CompareRequest::default()
            })
            .unwrap_err();
        assert_eq!(failure.code(), ErrorCode::Usage);
    }
}

#[test]
fn search_hides_expired_entries_but_reports_their_number() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let entries = vec![
        entry("angebot", "offer", json!({ "valid_until": "2026-11-22" })),
        entry("frage", "request", json!({ "deadline": "2026-11-22" })),
    ];
    world.publish(UELZEN, entries);
    assert_eq!(found(&world, 2, SearchRequest::default()).1, 0);
    assert_eq!(
        found(&world, 3, SearchRequest::default()),
        (String::new(), 2)
    );
    assert_eq!(
        found(
            &world,
            3,
            SearchRequest {
                all: true,
                ..SearchRequest::default()
            }
        )
        .0
        .split(' ')
        .count(),
        2
    );
    assert_eq!(
        show(&world, "uelzen/angebot").entry.freshness,
        Freshness::Expired
    );
    assert_eq!(show(&world, "uelzen/frage").entry.state, None);
}

#[test]
fn profile_lists_similar_counties() {
    let mut world = world();
    for ags in [UELZEN, COESFELD, LUECHOW] {
        world.publish(ags, vec![county(92_000)]);
    }
    world.publish(
        LUECHOW,
        vec![adoption(
            "nutzung",
            &world.entry_ref(UELZEN, "kuubu"),
            "operation",
        )],
    );
    let similar = show(&world, "uelzen/county").similar_list;
    assert_eq!(similar[0].publisher.slug, "luechow-dannenberg");
    assert_eq!(similar[0].adopted, ["uelzen/kuubu"]);
}

#[test]
fn sorts_search_results_by_county_similarity() {
    let mut world = world();
    world.publish(
        UELZEN,
        vec![asset("anderes", "kuubu: ein anderes Portal", "1")],
    );
    let [one, other] = ["kuubu", "anderes"].map(|slug| world.entry_ref(UELZEN, slug));
    let similar = |world: &World| {
        let request = SearchRequest {
            q: "kuubu".into(),
            kind: vec!["asset".into()],
            sort: Some("similar".into()),
            ..SearchRequest::default()
        };
        found(world, 9, request).0
    };
    world.publish(LUECHOW, vec![adoption("nutzung", &one, "operation")]);
    assert_eq!(similar(&world), "uelzen/kuubu uelzen/anderes");
    // Our own adoption outweighs that of a dissimilar county.
    world.publish(COESFELD, vec![adoption("eigene", &other, "operation")]);
    assert_eq!(similar(&world), "uelzen/anderes uelzen/kuubu");
}
