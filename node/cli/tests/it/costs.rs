//! The costs of a product.

use kreisnetz_testworld::scenarios::costs::{LOERRACH, PRODUCT, world};
use kreisnetz_testworld::world::{COESFELD, UELZEN};

use crate::output::terminal;

#[test]
fn lone_amount_is_named_with_its_county() {
    let world = world(&[(UELZEN, None), (COESFELD, Some(990_000))]);
    let text = terminal(&world, PRODUCT);
    assert!(
        text.contains("im Jahr laut Coesfeld") && !text.contains("Angaben von Uelzen"),
        "{text}"
    );
}

#[test]
fn three_counties_get_a_line_each() {
    let world = world(&[
        (UELZEN, Some(3_900)),
        (LOERRACH, Some(4_800)),
        (COESFELD, Some(990_000)),
    ]);
    let text = terminal(&world, PRODUCT);
    for expected in [
        "3.900 € im Jahr laut Uelzen",
        "990.000 € im Jahr laut Coesfeld",
        "4.800 €",
        "92.572",
        "0,04 €",
    ] {
        assert!(text.contains(expected), "{expected} in {text}");
    }
}
