//! Entry contacts and county profiles.

use kreisnetz_cli::render::screen::Screen;
use kreisnetz_testworld::entries::{county, kuubu};
use kreisnetz_testworld::scenarios::contacts::association;
use kreisnetz_testworld::world::{COESFELD, UELZEN, World};

use crate::output::{full_view, shown, wide_screen};

fn text(world: &World, reference: &str) -> String {
    let screen = Screen {
        now: "2026-11-23T13:00:00Z".parse().unwrap(),
        ..wide_screen(3)
    };
    full_view(&shown(world, 3, reference), &screen)
}

#[test]
fn shows_own_contact_of_an_entry() {
    let mut world = World::with_kuubu();
    world.publish(UELZEN, vec![county(92_572), association()]);
    let text = text(&world, "uelzen/fahrverein");
    assert!(
        text.contains("Geschäftsstelle, info@fahrverein.example, +49581820"),
        "{text}"
    );
}

#[test]
fn shows_profile_and_asset_details() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(UELZEN, vec![county(92_572), kuubu("2.1.0")]);
    let profile = text(&world, "uelzen/county");
    for words in ["Einwohner", "572", "Stabsstelle, digital@kreis.example"] {
        assert!(profile.contains(words), "{words} in {profile}");
    }
    let asset = text(&world, "uelzen/kuubu");
    for words in [
        "verarbeitet personenbezogene Daten",
        "https://code.example/kuubu",
    ] {
        assert!(asset.contains(words), "{words} in {asset}");
    }
    assert_eq!(
        asset.matches("EUPL-1.2").count(),
        1,
        "the licence is shown only once: {asset}"
    );
}
