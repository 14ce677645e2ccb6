//! Costs in responses, pages and papers.

use kreisnetz_entries::tree::Tree;
use kreisnetz_testworld::entries::{product_use, tree, with_field};
use kreisnetz_testworld::scenarios::costs::{LOERRACH, PRODUCT, world};
use kreisnetz_testworld::world::{COESFELD, DUELMEN, UELZEN, World, search};
use serde_json::json;

use crate::output::{compared, page_in, paper_text, show};

fn views(world: &World) -> [String; 2] {
    let page = page_in("de", world, 9, &format!("/{PRODUCT}")).replace('\u{a0}', " ");
    [page, paper_text(world, &[PRODUCT])]
}

fn median(world: &World) -> Option<u64> {
    Some(show(world, PRODUCT).costs.year?.median()? / 100)
}

#[test]
fn lone_amount_is_named_with_its_county() {
    let world = world(&[(UELZEN, None), (COESFELD, Some(990_000))]);
    for view in views(&world) {
        assert!(
            view.contains("(laut Coesfeld)") && !view.contains("Angaben von Uelzen"),
            "{view}"
        );
    }
    assert!(paper_text(&world, &[PRODUCT]).contains("jährlich [Betrag]"));
}

#[test]
fn three_counties_give_a_median_and_a_row_each() {
    let world = world(&[
        (UELZEN, Some(3_900)),
        (LOERRACH, Some(4_800)),
        (COESFELD, Some(990_000)),
    ]);
    for view in views(&world) {
        for expected in ["Median", "3.900 €", "4.800 €", "990.000 €", "92.572"] {
            assert!(view.contains(expected), "{expected} in {view}");
        }
    }
    assert!(paper_text(&world, &[PRODUCT]).contains("jährlich 4.800 €"));
    assert_eq!(
        search(&world.view(9), "Terminus").data.items[0].usage.costs,
        show(&world, PRODUCT).costs
    );
}

#[test]
fn liar_cannot_move_the_median_beyond_honest_figures() {
    for lie in [0, 4_000, 990_000] {
        let mut world = world(&[(UELZEN, Some(3_900)), (LOERRACH, Some(4_800))]);
        for ags in [DUELMEN, COESFELD] {
            let uses =
                ["a", "b", "c"].map(|slug| product_use(slug, "Terminus", "Uhrwerk", Some(lie)));
            world.publish(ags, uses.into());
            assert_eq!(median(&world), Some(lie.clamp(3_900, 4_800)));
        }
    }
}

#[test]
fn county_figure_outranks_that_of_its_municipality() {
    let world = world(&[
        (DUELMEN, Some(100)),
        (COESFELD, Some(5_000)),
        (UELZEN, Some(1_000)),
        (LOERRACH, Some(9_000)),
    ]);
    assert_eq!(median(&world), Some(5_000));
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
fn five_year_total_needs_both_parts() {
    let mut world = world(&[(UELZEN, Some(1_000))]);
    let both = tree(&json!({ "yearly": 100_000, "once": 200_000 }));
    world.publish(
        COESFELD,
        vec![with_field(
            product_use("b", "Zeitplan", "", None),
            "costs",
            both,
        )],
    );
    let totals = compared(&world, &[PRODUCT, "Zeitplan"], "five_years");
    assert_eq!(totals.unwrap(), "keine Angabe|7.000 € (laut Coesfeld)");
}
