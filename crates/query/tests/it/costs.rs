//! Adopters' costs in all views that show them.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareRequest, CostRange, ShowRequest};
use kreisnetz_catalog::Change;
use kreisnetz_cli::commands;
use kreisnetz_cli::render::screen::Screen;
use serde_json::{Value, json};

use kreisnetz_testworld::entries::{adoption, kuubu, tree, with_field};
use kreisnetz_testworld::world::{COESFELD, DUELMEN, LUECHOW, UELZEN, World, at, search};

fn cost(basis: &str, eur: u64, confidence: &str) -> Value {
    json!({ "what": { "de": "Betrieb" }, "basis": basis, "eur": eur, "year": 2026, "confidence": confidence })
}

fn with_costs(adoption: Change, costs: &Value) -> Change {
    with_field(adoption, "costs", tree(costs))
}

fn bounds(range: Option<CostRange>) -> Option<(u64, u64)> {
    range.map(|range| (range.min_cents, range.max_cents))
}

/// Creates a network with two adopters that report different costs.
fn world() -> World {
    let mut world = World::new(UELZEN, &[UELZEN, COESFELD, LUECHOW, DUELMEN]);
    world.publish(
        UELZEN,
        vec![
            kuubu("2.1.0"),
            kreisnetz_testworld::entries::asset("hilfe", "Hilfe im Alltag", "1"),
        ],
    );
    let about = world.entry_ref(UELZEN, "kuubu");
    world.publish(
        COESFELD,
        vec![with_costs(
            adoption("nutzung", &about, "operation"),
            &json!([cost("per-year", 390_000, "actual")]),
        )],
    );
    let luechow = json!([
        cost("per-year", 510_000, "actual"),
        cost("one-off", 400_000, "actual"),
        cost("one-off", 450_000, "estimate")
    ]);
    world.publish(
        LUECHOW,
        vec![with_costs(
            adoption("nutzung", &about, "operation"),
            &luechow,
        )],
    );
    world
}

#[test]
fn cost_range_is_shown_in_all_views() {
    let world = world();
    let (catalogs, now) = (world.view(3), at(3));
    let screen = Screen {
        language: Language::German,
        width: 300,
        height: None,
        is_terminal: true,
        color: false,
        accessible: false,
        now,
    };
    let both = "3.900–5.100\u{a0}€ im Jahr";
    let reference = "uelzen/kuubu".to_owned();

    let shown = catalogs
        .show(&ShowRequest {
            reference: reference.clone(),
            lang: None,
            diff: false,
        })
        .unwrap();
    let found = search(&catalogs, "kuubu");
    let texts = [
        commands::show::render(&shown, &screen),
        commands::search::render(&found, &screen),
    ];
    for text in texts {
        assert!(text.contains(both), "{text}");
    }
    assert_eq!(bounds(shown.data.costs.year), Some((390_000, 510_000)));
    assert_eq!(
        bounds(shown.data.costs.once),
        Some((400_000, 400_000)),
        "actual costs override estimates"
    );
    assert_eq!(found.data.items[0].usage.costs, shown.data.costs);

    let references = vec![reference, "uelzen/hilfe".to_owned()];
    let compared = catalogs
        .compare(&CompareRequest {
            references,
            only_diff: false,
            lang: None,
        })
        .unwrap();
    let text = commands::compare::render(&compared, &screen);
    assert!(text.contains("3.900–5.100\u{a0}€ (abgerechnet)"), "{text}");
}

#[test]
fn cost_range_counts_each_county_once() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let expensive = json!([cost("per-year", 9_900_000, "actual")]);
    world.publish(
        DUELMEN,
        vec![with_costs(
            adoption("nutzung", &about, "operation"),
            &expensive,
        )],
    );
    let again = json!([cost("per-year", 420_000, "actual")]);
    world.publish(
        COESFELD,
        vec![with_costs(adoption("zweite", &about, "operation"), &again)],
    );
    let found = search(&world.view(3), "kuubu");
    let year = found.data.items[0].usage.costs.year;
    assert_eq!(bounds(year), Some((420_000, 510_000)));
    assert_eq!(year.unwrap().sources, 2);
}
