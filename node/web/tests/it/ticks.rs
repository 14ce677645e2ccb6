//! Ticks and filters stay while somebody looks for more entries to compare.

use kreisnetz_testworld::entries::asset;
use kreisnetz_testworld::world::{UELZEN, World};

use super::site::Site;

#[test]
fn search_form_carries_filters_and_pages() {
    let mut world = World::with_kuubu();
    let entries = (0..45).map(|number| asset(&format!("kurs-{number}"), "Kurs", "1"));
    world.publish(UELZEN, entries.collect());
    let page = Site::new(&world, 3).page("/entries?q=Kurs&publisher=uelzen&page=2", "de");

    let sent = |element, name| -> Vec<_> {
        let controls = page.all(element).into_iter();
        let named = controls.filter(|one| {
            (one.attribute("form"), one.attribute("name")) == (Some("find"), Some(name))
        });
        named.filter_map(|one| one.attribute("value")).collect()
    };
    assert_eq!(sent("input", "publisher"), ["uelzen"]);
    assert_eq!(sent("button", "page"), ["1", "3", "2"]);
}
