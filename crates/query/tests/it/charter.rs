//! When `status` recommends more trustees.

use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};

#[test]
fn more_trustees_are_recommended_once_the_network_grows() {
    let needs_trustees = |others: &[&'static str]| {
        let counties = [&[UELZEN, LUECHOW, COESFELD], others].concat();
        let mut world = World::new(UELZEN, &counties);
        for county in counties {
            world.publish(county, Vec::new());
        }
        world.view(0).charter_status().needs_trustees
    };
    assert!(!needs_trustees(&["08336"]));
    assert!(!needs_trustees(&["03351", "05554"]));
    assert!(needs_trustees(&["03351", "08336"]));
}
