//! An asset with costs and experience from several counties.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ApiResponse, ShowData, ShowRequest};
use kreisnetz_catalog::Change;
use serde_json::{Value, json};

use crate::entries::{adoption, asset, county, evaluation, kuubu, tree, with_field, with_keywords};
use crate::world::{COESFELD, LUECHOW, UELZEN, World};

pub const NEUSTADT: &str = "09374";
const LOERRACH: &str = "08336";

pub fn with_json(change: Change, key: &str, value: &Value) -> Change {
    with_field(change, key, tree(value))
}

fn with_costs(change: Change, costs: Value) -> Change {
    with_json(change, "costs", &costs)
}

/// Creates a network in which the test asset has two current adopters and one former adopter.
pub fn world() -> World {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW, NEUSTADT, LOERRACH]);
    let offered = with_costs(
        kuubu("2.1.0"),
        json!({ "yearly": 480_000, "once": 350_000, "estimate": true }),
    );
    world.publish(
        UELZEN,
        vec![
            county(92_572),
            with_keywords(offered, &["Ehrenamt", "Nachbarschaft"]),
            with_keywords(asset("hilfe", "Hilfe im Alltag", "1"), &["nachbarschaft"]),
        ],
    );
    let about = world.entry_ref(UELZEN, "kuubu");
    for (ags, population, stage, costs) in [
        (COESFELD, 219_929, "operation", json!({ "once": 100_000 })),
        (
            NEUSTADT,
            94_352,
            "operation",
            json!({ "yearly": 390_000, "once": 400_000 }),
        ),
        (LOERRACH, 228_639, "ended", json!({ "yearly": 720_000 })),
    ] {
        world.publish(
            ags,
            vec![
                county(population),
                with_costs(adoption("nutzung", &about, stage), costs),
            ],
        );
    }
    world.publish(COESFELD, vec![evaluation("studie", &[&about])]);
    world
}

pub fn shown(world: &World, reference: &str, diff: bool) -> ApiResponse<ShowData> {
    world
        .view(9)
        .show(&ShowRequest {
            reference: reference.to_owned(),
            diff,
            lang: Language::German,
        })
        .unwrap()
}
