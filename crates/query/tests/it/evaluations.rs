//! Evaluations, pilots, feedback, comparisons and similar counties.

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareRequest, SearchRequest, ShowData, ShowRequest};
use kreisnetz_cli::render::screen::Screen;
use serde_json::{Value, json};

use kreisnetz_testworld::entries::{
    adoption, asset, county, evaluation, feedback, kuubu, reply, service_on, tree, with_field,
};
use kreisnetz_testworld::world::{BEVENSEN, COESFELD, LUECHOW, UELZEN, World};

fn show(world: &World, reference: &str) -> ShowData {
    let request = ShowRequest {
        reference: reference.to_owned(),
        lang: Some("de".to_owned()),
        diff: false,
    };
    world.view(3).show(&request).unwrap().data
}

fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, BEVENSEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    world
}

#[test]
fn shows_evaluation_with_publisher_reply() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(LUECHOW, vec![evaluation("bericht", &[&about], "final")]);
    let report = world.entry_ref(LUECHOW, "bericht");
    world.publish(
        UELZEN,
        vec![reply(
            "antwort",
            &report,
            "Die Bedienung ist seither anders.",
        )],
    );
    world.publish(
        COESFELD,
        vec![reply("fremd", &report, "Wir antworten für Uelzen.")],
    );
    let data = show(&world, "uelzen/kuubu");
    assert_eq!(
        (
            data.entry.evaluations,
            data.evaluations_list.len(),
            data.evidence.clone()
        ),
        (1, 1, vec!["evaluated".to_owned()])
    );
    let note = &data.judgements_list[0];
    assert_eq!(
        (
            note.reference.as_str(),
            note.independent,
            note.scores["transfer"].as_u64()
        ),
        ("luechow-dannenberg/bericht", Some(true), Some(4))
    );
    let replies: Vec<_> = note
        .replies
        .iter()
        .map(|reply| reply.reference.as_str())
        .collect();
    assert_eq!(
        replies,
        ["uelzen/antwort"],
        "only the entry's publisher can reply"
    );
    let has = SearchRequest {
        has: vec!["evaluation".to_owned()],
        ..Default::default()
    };
    assert_eq!(
        kreisnetz_testworld::world::references(&world.view(3).search(&has).unwrap()),
        ["uelzen/kuubu"]
    );
}

#[test]
fn interim_and_self_evaluations_are_not_evidence() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![evaluation("selbst", &[&about], "final")]);
    world.publish(BEVENSEN, vec![evaluation("gemeinde", &[&about], "final")]);
    world.publish(
        LUECHOW,
        vec![evaluation("zwischenbericht", &[&about], "interim")],
    );
    let data = show(&world, "uelzen/kuubu");
    let independent: Vec<_> = data
        .judgements_list
        .iter()
        .map(|note| (note.publisher.slug.as_str(), note.independent))
        .collect();
    assert!(
        independent.contains(&("uelzen", Some(false)))
            && independent.contains(&("luechow-dannenberg", Some(true))),
        "{independent:?}"
    );
    assert!(
        data.judgements_list
            .iter()
            .filter(|note| note.independent == Some(true))
            .count()
            == 1
    );
    assert!(data.evidence.is_empty(), "{:?}", data.evidence);
}

#[test]
fn self_commissioned_evaluation_is_not_independent() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    for (client, independent) in [
        ("Landkreis Uelzen", false),
        ("Uelzen", false),
        ("Kreisverwaltung Uelzen", false),
        ("Probe 03360", false),
        ("Landkreis Coesfeld", true),
        ("Stadtwerke Uelzen", true),
    ] {
        let client_name = tree(&json!({ "name": client }));
        world.publish(
            LUECHOW,
            vec![with_field(
                evaluation("bericht", &[&about], "final"),
                "commissioned_by",
                client_name,
            )],
        );
        let data = show(&world, "uelzen/kuubu");
        assert_eq!(
            data.judgements_list[0].independent,
            Some(independent),
            "{client}"
        );
        assert_eq!(data.evidence.len(), usize::from(independent), "{client}");
    }
}

#[test]
fn shows_that_publisher_uses_its_own_software() {
    let mut world = world();
    let kuubu = world.entry_ref(UELZEN, "kuubu");
    let text = |world: &World| {
        let now = "2026-11-23T13:00:00Z".parse().unwrap();
        let screen = Screen {
            language: Language::German,
            width: 300,
            height: None,
            is_terminal: true,
            color: false,
            accessible: false,
            now,
        };
        let request = ShowRequest {
            reference: "uelzen/kuubu".to_owned(),
            lang: Some("de".to_owned()),
            diff: false,
        };
        kreisnetz_cli::commands::show::render(&world.view(3).show(&request).unwrap(), &screen)
    };
    world.publish(COESFELD, vec![service_on("hilfe", &kuubu, "operation")]);
    world.publish(UELZEN, vec![service_on("hilfe", &kuubu, "planned")]);
    assert!(
        show(&world, "uelzen/kuubu").evidence.is_empty(),
        "foreign and planned services are not evidence"
    );
    assert!(
        text(&world).contains("nur durch den Anbieter belegt"),
        "{}",
        text(&world)
    );

    world.publish(UELZEN, vec![service_on("hilfe", &kuubu, "operation")]);
    assert_eq!(show(&world, "uelzen/kuubu").evidence, ["own-operation"]);
    assert!(
        text(&world).contains("vom Anbieter selbst eingesetzt")
            && !text(&world).contains("bisher nur"),
        "{}",
        text(&world)
    );
    assert!(
        show(&world, "uelzen/kuubu").judgements_list.is_empty(),
        "a service is not a judgement"
    );
    let proven = SearchRequest {
        facet: vec!["evidence=own-operation".to_owned()],
        ..Default::default()
    };
    assert_eq!(
        kreisnetz_testworld::world::references(&world.view(3).search(&proven).unwrap()),
        ["uelzen/kuubu"]
    );
}

#[test]
fn comparison_shows_latest_annual_cost_ignoring_estimates() {
    let mut world = world();
    let cost = |eur: u64, year: u64, confidence: &str| json!({ "what": { "de": "Betrieb" }, "basis": "per-year", "eur": eur, "year": year, "confidence": confidence });
    let costs = json!([
        cost(480_000, 2025, "actual"),
        cost(500_000, 2026, "actual"),
        cost(900_000, 2027, "estimate")
    ]);
    world.publish(
        UELZEN,
        vec![
            with_field(kuubu("2.1.0"), "costs", tree(&costs)),
            asset("hilfe", "Hilfe im Alltag", "1"),
        ],
    );
    let references = vec!["uelzen/kuubu".to_owned(), "uelzen/hilfe".to_owned()];
    let data = world
        .view(3)
        .compare(&CompareRequest {
            references,
            only_diff: false,
            lang: None,
        })
        .unwrap()
        .data;
    let row = data.rows.iter().find(|row| row.key == "year").unwrap();
    assert_eq!(json!(row.cells[0])["value"]["cents"], 500_000);
    assert_eq!(row.cells[1], None);
}

#[test]
fn ignores_superseded_evaluation() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        LUECHOW,
        vec![evaluation("bericht", &[&about], "superseded")],
    );
    assert_eq!(show(&world, "uelzen/kuubu").entry.evaluations, 0);
}

#[test]
fn builds_comparison_table_for_two_entries() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        COESFELD,
        vec![
            adoption("nutzung", &about, "operation"),
            kreisnetz_testworld::entries::asset("hilfe", "Hilfe im Alltag", "1"),
        ],
    );
    world.publish(
        LUECHOW,
        vec![
            feedback("a", &about, "volunteers", 3),
            feedback("b", &about, "staff", 4),
        ],
    );
    let compare = |names: &[&str], only_diff| {
        let references = names.iter().map(|name| (*name).to_owned()).collect();
        world.view(3).compare(&CompareRequest {
            references,
            only_diff,
            lang: None,
        })
    };
    let data = compare(&["uelzen/kuubu", "coesfeld/hilfe"], true)
        .unwrap()
        .data;
    let row = |key: &str| {
        data.rows
            .iter()
            .find(|row| row.key == key)
            .map(|row| Vec::from_iter(row.cells.iter().map(|cell| json!(cell)["value"].take())))
    };
    let in_use = row("in_use").unwrap();
    assert_eq!([&in_use[0]["confirmed"], &in_use[1]["confirmed"]], [1, 0]);
    assert_eq!(row("year"), None, "neither publisher states it");
    assert_eq!(
        row("effort_days_range"),
        Some(vec![
            json!({ "min": 15, "max": 15, "counties": 1 }),
            Value::Null
        ])
    );
    assert_eq!(row("feedback"), Some(vec![json!("3.5"), Value::Null]));
    assert_eq!(row("licence"), None, "equal rows are omitted");
    assert!(data.equal > 0);
    let all = compare(&["uelzen/kuubu", "coesfeld/hilfe"], false)
        .unwrap()
        .data;
    assert_eq!(
        (all.rows.len() as u64, all.equal),
        (data.rows.len() as u64 + data.equal, 0)
    );
    assert_eq!(
        compare(&["uelzen/kuubu"], false).unwrap_err().code(),
        ErrorCode::Usage
    );
    assert_eq!(
        compare(&["uelzen/kuubu", "coesfeld/nutzung"], false)
            .unwrap_err()
            .context()["detail"],
        "compare_kinds"
    );
    let hints = |names: &[&str]| {
        compare(names, false)
            .unwrap_err()
            .hints(kreisnetz_api::i18n::Language::English)
    };
    assert_eq!(
        hints(&["coesfeld/nutzung", "uelzen/kuubu", "coesfeld/hilfe"]),
        ["leave out coesfeld/nutzung: kreisnetz compare uelzen/kuubu coesfeld/hilfe"]
    );
    assert_eq!(
        hints(&["coesfeld/nutzung", "uelzen/kuubu"]),
        ["replace coesfeld/nutzung with an entry of the kind asset"]
    );
    assert!(hints(&["uelzen/kuubu", "03360/kuubu"])[0].contains("different entries"));
}

#[test]
fn profile_lists_similar_counties() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(UELZEN, vec![county(UELZEN, 100_000, "very-rural-weak")]);
    world.publish(
        COESFELD,
        vec![county(COESFELD, 100_000, "very-rural-strong")],
    );
    world.publish(
        LUECHOW,
        vec![
            county(LUECHOW, 100_000, "very-rural-weak"),
            adoption("nutzung", &about, "operation"),
        ],
    );
    let data = show(&world, "uelzen/county");
    let similar: Vec<_> = data
        .similar_list
        .iter()
        .map(|county| {
            (
                county.publisher.slug.as_str(),
                format!("{:.2}", county.distance),
            )
        })
        .collect();
    // Coesfeld differs in Land and rural type; Lüchow-Dannenberg matches exactly.
    assert_eq!(
        similar,
        [
            ("luechow-dannenberg", "0.00".to_owned()),
            ("coesfeld", "0.75".to_owned())
        ]
    );
    assert_eq!(data.similar_list[0].adopted, ["uelzen/kuubu"]);
    assert_eq!(
        (
            data.similar_list[1].parts.land,
            data.similar_list[1].parts.rural_type
        ),
        (0.25, Some(0.5))
    );
}

#[test]
fn sorts_search_results_by_county_similarity() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(
        UELZEN,
        vec![
            kuubu("2.1.0"),
            kreisnetz_testworld::entries::asset("anderes", "kuubu: ein anderes Portal", "1"),
        ],
    );
    let (one, other) = (
        world.entry_ref(UELZEN, "kuubu"),
        world.entry_ref(UELZEN, "anderes"),
    );
    world.publish(COESFELD, vec![county(COESFELD, 200_000, "very-rural-weak")]);
    world.publish(
        LUECHOW,
        vec![
            county(LUECHOW, 20_000, "very-rural-strong"),
            adoption("nutzung", &one, "operation"),
        ],
    );
    let similar = |world: &World| {
        let request = SearchRequest {
            q: "kuubu".to_owned(),
            kind: vec!["asset".to_owned()],
            sort: Some("similar".to_owned()),
            ..Default::default()
        };
        kreisnetz_testworld::world::references(&world.view(3).search(&request).unwrap()).join(" ")
    };
    assert_eq!(similar(&world), "uelzen/kuubu uelzen/anderes");
    // Our own adoption outweighs that of a dissimilar county.
    world.publish(COESFELD, vec![adoption("eigene", &other, "operation")]);
    assert_eq!(similar(&world), "uelzen/anderes uelzen/kuubu");
}
