//! When `status` recommends more trustees.

use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World};

#[test]
fn more_trustees_are_recommended_once_the_network_grows() {
    let advised = |others: &[&'static str]| {
        let counties = [&[UELZEN, LUECHOW, COESFELD], others].concat();
        let mut world = World::new(UELZEN, &counties);
        for county in counties {
            world.publish(county, Vec::new());
        }
        world.view(0).charter_status().trustees_advised
    };
    assert_eq!(advised(&["08336"]), Some(3));
    assert_eq!(advised(&["03351", "05554"]), Some(3));
    assert_eq!(advised(&["03351", "08336"]), Some(5));
}
