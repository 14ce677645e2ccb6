//! Costs in responses and pages.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Price, PriceRange, TaskRequest};
use kreisnetz_catalog::Change;
use kreisnetz_entries::tree::Tree;
use kreisnetz_testworld::entries::{
    adoption, asset, county, product, product_use, tree, with_envelope, with_field,
};
use kreisnetz_testworld::phrases::assert_contains;
use kreisnetz_testworld::scenarios::costs::{LOERRACH, PRODUCT, world};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, search};
use serde_json::{Value, json};

use crate::output::{compared, page_in, show};

const TASK: &str = "terminvergabe";

fn product_page(world: &World) -> String {
    page_in("de", world, 9, &format!("/entries/{PRODUCT}")).replace('\u{a0}', " ")
}

fn range(world: &World) -> PriceRange {
    let price = show(world, PRODUCT).costs.year.unwrap();
    price.range().unwrap().clone()
}

/// Returns the ends of the yearly range in euros, and the number of its counties.
fn ends(world: &World) -> (u64, u64, u64) {
    let range = range(world);
    (
        range.lowest.cents / 100,
        range.highest.cents / 100,
        range.counties,
    )
}

fn for_task(change: Change) -> Change {
    with_envelope(change, "tasks", tree(&json!([TASK])))
}

fn use_with(costs: &Value) -> Change {
    let used = product_use("a", "Terminus", "Uhrwerk GmbH", None);
    for_task(with_field(used, "costs", tree(costs)))
}

#[test]
fn lone_amount_is_named_with_its_county() {
    let world = world(&[(UELZEN, None), (COESFELD, Some(990_000))]);
    let page = product_page(&world);
    assert_contains(&page, &["990.000 €</b> im Jahr · Coesfeld"]);
    assert!(!page.contains("Angaben von Uelzen"), "{page}");
}

#[test]
fn three_counties_give_a_range_and_a_row_each() {
    let world = world(&[
        (UELZEN, Some(3_900)),
        (LOERRACH, Some(4_800)),
        (COESFELD, Some(990_000)),
    ]);
    let page = product_page(&world);
    assert_contains(&page, &["3.900–990.000 €</b> im Jahr · 3 Kreise"]);
    assert_contains(&page, &["4.800 €", "92.572", "0,04 €"]);
    assert_eq!(
        search(&world.view(9), "Terminus").data.items[0].usage.costs,
        show(&world, PRODUCT).costs
    );
}

#[test]
fn price_by_inhabitant_leads_to_the_similar_county_and_to_no_budget() {
    let mut world = world(&[]);
    for (ags, inhabitants) in [(UELZEN, 92_500), (COESFELD, 217_000), (LOERRACH, 230_000)] {
        let used = use_with(&json!({ "yearly": 42 * inhabitants }));
        world.publish(ags, vec![county(inhabitants), used]);
    }

    let task_page = page_in("de", &world, 9, &format!("/tasks/{TASK}")).replace('\u{a0}', " ");
    let page = product_page(&world);
    for (view, similar, shares) in [
        (page, "Uelzen nach Größe und Lage am ähnlichsten", 3),
        (
            task_page,
            "Uelzen hat 92.500 Einwohner und zahlt für Terminus 38.850 €",
            4,
        ),
    ] {
        assert_contains(&view, &["38.850–96.600 €", similar]);
        assert_eq!(view.matches("0,42 €").count(), shares, "{view}");
        // The middle amount is that of a large county, and stands only in its row.
        assert_eq!(view.matches("91.140").count(), 1, "{view}");
    }
}

#[test]
fn most_similar_county_is_never_the_compared_one() {
    let mut world = world(&[]);
    for (ags, cents) in [
        (LUECHOW, 100),
        (UELZEN, 200),
        (COESFELD, 300),
        (LOERRACH, 400),
    ] {
        world.publish(ags, vec![use_with(&json!({ "yearly": cents }))]);
    }
    assert_eq!(range(&world).most_similar.unwrap().cents, 200);

    let like_coesfeld = TaskRequest {
        task: TASK.to_owned(),
        all: false,
        like: Some("Coesfeld".to_owned()),
        lang: Language::default(),
    };
    let solution = world
        .view(9)
        .task(&like_coesfeld)
        .unwrap()
        .used()
        .next()
        .unwrap()
        .clone();
    let range = solution.costs.year.unwrap().range().cloned().unwrap();
    assert_eq!(range.most_similar.unwrap().cents, 400);
}

#[test]
fn zero_is_shown_with_its_explanation_and_is_no_end_of_a_range() {
    let mut world = world(&[]);
    let flat_fee = json!({ "yearly": 0, "covers": { "de": "Pauschale des Rechenzentrums" } });
    for ags in [UELZEN, LOERRACH] {
        world.publish(ags, vec![use_with(&flat_fee)]);
    }
    assert_eq!(show(&world, PRODUCT).costs.year, Some(Price::Zero(2)));
    let page = product_page(&world);
    assert_contains(&page, &["Keine gesonderten Kosten</b> im Jahr"]);

    world.publish(COESFELD, vec![use_with(&json!({ "yearly": 480_000 }))]);
    assert_eq!(ends(&world), (4_800, 4_800, 1));
    let page = product_page(&world);
    assert_contains(&page, &["4.800 €</b> im Jahr · Coesfeld"]);
    assert_eq!(page.matches("Pauschale des").count(), 2, "{page}");
}

#[test]
fn estimate_is_marked_and_is_no_end_of_a_range() {
    let mut world = world(&[]);
    let estimate = json!({ "yearly": 10_000, "estimate": true });
    world.publish(UELZEN, vec![use_with(&estimate)]);
    let page = product_page(&world);
    assert_contains(&page, &["100 €</b> im Jahr · geschätzt von Uelzen"]);

    for (ags, cents) in [(COESFELD, 480_000), (LOERRACH, 510_000)] {
        world.publish(ags, vec![use_with(&json!({ "yearly": cents }))]);
    }
    assert_eq!(ends(&world), (4_800, 5_100, 2));
    assert_eq!(range(&world).most_similar, None);
    assert_contains(&product_page(&world), &["Uelzen", "geschätzt"]);
}

#[test]
fn false_amount_has_one_row() {
    let mut world = world(&[(UELZEN, Some(3_900)), (LOERRACH, Some(4_800))]);
    let uses = ["a", "b", "c"].map(|slug| product_use(slug, "Terminus", "Uhrwerk", Some(990_000)));
    world.publish(COESFELD, uses.into());
    assert_eq!(ends(&world), (3_900, 990_000, 3));

    let page = product_page(&world);
    let rows_with = |amount: &str| -> Vec<&str> {
        let rows = page
            .split("<tr")
            .filter_map(|row| Some(row.split_once("</tr>")?.0));
        rows.filter(|row| row.contains(amount)).collect()
    };
    let counts = ["3.900 €", "4.800 €", "990.000 €"].map(|amount| rows_with(amount).len());
    assert_eq!(counts, [1, 1, 1], "{page}");
    assert!(rows_with("990.000 €")[0].contains("Coesfeld"), "{page}");
}

#[test]
fn end_of_a_range_is_named_if_its_row_is_not_shown() {
    // Ten rural counties fill the table, and Berlin comes after them.
    let berlin = "11000";
    let counties = [
        "03151", "03153", "03154", "03155", "03157", "03158", "03351", "03352", UELZEN, LUECHOW,
    ];
    let mut world = World::new(LUECHOW, &[&counties[..], &[berlin]].concat());
    world.publish(UELZEN, vec![product("Terminus", "Uhrwerk", TASK)]);
    for county in counties {
        world.publish(county, vec![use_with(&json!({ "yearly": 390_000 }))]);
    }
    world.publish(berlin, vec![use_with(&json!({ "yearly": 900_000 }))]);

    let page = page_in("de", &world, 9, &format!("/tasks/{TASK}")).replace('\u{a0}', " ");
    assert_contains(&page, &["9.000 € im Jahr stammt von Berlin"]);
    assert!(!page.contains("3.900 € im Jahr stammt von"), "{page}");
}

#[test]
fn only_introduction_and_operation_count() {
    for (stage, counts) in [
        ("interest", false),
        ("introduction", true),
        ("ended", false),
    ] {
        let mut world = world(&[(UELZEN, None)]);
        let used = product_use("a", "Terminus", "Uhrwerk", Some(100));
        world.publish(COESFELD, vec![with_field(used, "stage", Tree::from(stage))]);
        assert_eq!(
            show(&world, PRODUCT).costs.year.is_some(),
            counts,
            "{stage}"
        );
    }
}

#[test]
fn comparison_gives_ranges_and_no_total() {
    let mut world = world(&[(LOERRACH, Some(1_000)), (COESFELD, Some(2_000))]);
    let both = tree(&json!({ "yearly": 100_000, "once": 200_000 }));
    let other = with_field(product_use("b", "Zeitplan", "Nord", None), "costs", both);
    world.publish(UELZEN, vec![other, product("Zeitplan", "Nord", TASK)]);

    let row = |key| compared(&world, &[PRODUCT, "Zeitplan"], key);
    assert_eq!(
        row("year").unwrap(),
        "1.000–2.000 € (laut 2 Kreisen)|1.000 € (laut Uelzen)"
    );
    assert_eq!(row("five_years"), None);
}

#[test]
fn estimate_of_nothing_hides_no_other_estimate() {
    for amounts in [[0, 500_000], [500_000, 0]] {
        let mut world = world(&[]);
        for (ags, cents) in [UELZEN, COESFELD].into_iter().zip(amounts) {
            let estimate = json!({ "yearly": cents, "estimate": true });
            world.publish(ags, vec![use_with(&estimate)]);
        }
        let page = product_page(&world);
        assert_contains(&page, &["5.000 €</b> im Jahr · geschätzt von"]);
    }
}

#[test]
fn card_names_the_one_off_price_once() {
    for costs in [
        json!({ "yearly": 10_000, "once": 9_000_000 }),
        json!({ "once": 9_000_000 }),
    ] {
        let mut world = world(&[]);
        world.publish(UELZEN, vec![asset("kuubu", "kuubu", "1.0")]);
        let used = adoption("nutzung", &world.entry_ref(UELZEN, "kuubu"), "operation");
        world.publish(COESFELD, vec![with_field(used, "costs", tree(&costs))]);

        let page = page_in("de", &world, 9, "/tasks/ehrenamt");
        assert_eq!(page.matches("<dd>90.000").count(), 1, "{page}");
    }
}
