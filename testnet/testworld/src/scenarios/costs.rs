//! One product for which counties pay different amounts.

use crate::entries::{product, product_use};
use crate::world::{COESFELD, LUECHOW, UELZEN, World};

pub const LOERRACH: &str = "08336";
pub const PRODUCT: &str = "luechow-dannenberg/verzeichnis-terminus";

/// Creates a network in which each given publisher uses [`PRODUCT`], at a yearly price in euros.
pub fn world(prices: &[(&str, Option<u64>)]) -> World {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW, LOERRACH]);
    world.publish(
        LUECHOW,
        vec![product("Terminus", "Uhrwerk GmbH", "terminvergabe")],
    );
    for (ags, euros) in prices {
        world.publish(
            ags,
            vec![product_use("a", "Terminus", "Uhrwerk GmbH", *euros)],
        );
    }
    world
}
