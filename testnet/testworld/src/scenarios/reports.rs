//! An asset that other publishers report on.

use kreisnetz_entries::tree::Tree;

use crate::entries::{evaluation, kuubu, with_field};
use crate::world::{COESFELD, LUECHOW, UELZEN, World};

/// Creates a network of three counties, in which Uelzen offers the test asset.
pub fn world() -> World {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    world
}

/// Like [`world`], but Lüchow-Dannenberg has reported on a trial of the asset.
pub fn with_trial() -> World {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let report = evaluation("versuch", &[&about]);
    world.publish(
        LUECHOW,
        vec![with_field(report, "type", Tree::from("trial"))],
    );
    world
}
