//! The status of a test world's node.

use kreisnetz_api::{Level, StatusData};
use kreisnetz_query::{QueryView, RuntimeStatus, StatusContext};

use crate::world::World;

pub fn status(world: &World, catalogs: &QueryView, node: Option<&RuntimeStatus>) -> StatusData {
    let store = world.home().store();
    catalogs
        .status(&StatusContext {
            store: &store,
            backups: None,
            disk_free_min: 0,
            node,
        })
        .unwrap()
        .data
}

pub fn warnings(status: &StatusData) -> Vec<&str> {
    status
        .checks
        .iter()
        .filter(|check| check.level != Level::Ok)
        .map(|check| check.id.health().unwrap().as_str())
        .collect()
}
