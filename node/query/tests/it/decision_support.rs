//! Costs and experience of a solution.

use kreisnetz_api::i18n::Language;
use kreisnetz_testworld::entries::kuubu;
use kreisnetz_testworld::phrases::assert_contains;
use kreisnetz_testworld::scenarios::decision_support::{shown, with_json, world};
use kreisnetz_testworld::world::{UELZEN, World};
use kreisnetz_wording::related;
use serde_json::json;

use super::output::page_in;

#[test]
fn describes_relative_county_size() {
    let data = shown(&world(), "uelzen/county", false).data;
    assert_contains(
        &related::size(Language::German, data.size.unwrap()),
        &["1,9-mal so viele Einwohner"],
    );
    assert_contains(
        &related::similar(Language::German, &data)[0].text,
        &["Waldnaab (fast gleich viele Einwohner"],
    );
}

#[test]
fn page_says_when_maintenance_ends() {
    let mut world = World::with_kuubu();
    let until = json!("2028-11-28");
    world.publish(
        UELZEN,
        vec![with_json(kuubu("1"), "maintained_until", &until)],
    );
    let text = page_in("de", &world, 9, "/entries/uelzen/kuubu");
    assert_contains(&text, &["28.11.2028"]);
}
