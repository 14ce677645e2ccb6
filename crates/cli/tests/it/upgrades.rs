//! Upgrades and rollbacks.

use std::fs;
use std::path::PathBuf;

use redb::TableDefinition;

use crate::town::{Node, PROGRAM, Town, wait_for};

const META: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("meta_1");
const STORE: &str = "store.redb";
const COPY: &str = "store.before-upgrade.redb";

/// Makes the store of a stopped node look as if a later version had migrated it.
fn make_newer(node: &Node) {
    let database = redb::Database::open(node.home.join(STORE)).unwrap();
    let transaction = database.begin_write().unwrap();
    transaction
        .open_table(META)
        .unwrap()
        .insert("format", 99_u64.to_be_bytes().as_slice())
        .unwrap();
    transaction.commit().unwrap();
}

fn start(node: &mut Node) {
    node.start();
    node.wait_ready();
}

#[test]
fn undoing_a_migration_restores_the_previous_store() {
    let mut town = Town::started(2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    let (store, copy) = (uelzen.home.join(STORE), uelzen.home.join(COPY));
    wait_for("the peer's version", || {
        let peers = uelzen.run(&["peers", "--json"]).ok().json();
        peers["data"]["items"][0]["version"] == env!("CARGO_PKG_VERSION")
    });
    uelzen.publish_service("erster", "Erster");
    uelzen.stop();
    let before = fs::read(&store).unwrap();
    start(uelzen);
    uelzen.publish_service("zweiter", "Zweiter");
    wait_for("the entry", || neighbour.title("uelzen/zweiter").is_some());
    let undo = ["migrate", "--undo", "--json"];
    uelzen.run(&undo).fails(5, "home_in_use");
    uelzen.stop();

    // If the store and its copy have the same layout, no migration took place. The store may then
    // contain newer data, so `--undo` must keep it.
    fs::write(&copy, &before).unwrap();
    uelzen.run(&undo).ok();
    assert!(uelzen.title("uelzen/zweiter").is_some() && !copy.exists());

    fs::write(&copy, [7; 9000]).unwrap();
    uelzen.run(&undo).fails(41, "store_damaged");
    assert!(uelzen.title("uelzen/zweiter").is_some());

    fs::write(&copy, &before).unwrap();
    fs::write(&store, [7; 9000]).unwrap();
    uelzen.run(&undo).ok();
    assert!(uelzen.title("uelzen/erster").is_some());

    fs::write(&copy, &before).unwrap();
    make_newer(uelzen);
    assert!(uelzen.run(&["run"]).stderr.contains("store_newer"));
    uelzen.run(&["migrate", "--undo", "--dry-run"]).ok();
    assert!(copy.exists());
    uelzen.run(&undo).ok();
    assert!(uelzen.title("uelzen/zweiter").is_none() && !copy.exists());

    start(uelzen);
    wait_for("the later head", || {
        uelzen.title("uelzen/zweiter").is_some()
    });
    uelzen.publish_service("dritter", "Dritter");
    wait_for("the entry", || neighbour.title("uelzen/dritter").is_some());
    assert!(neighbour.publisher("uelzen")["conflict"].is_null());
}

#[test]
#[ignore = "needs a debug build of the previous version in TEST_PREVIOUS"]
fn node_keeps_syncing_after_an_upgrade_and_a_rollback() {
    let previous = PathBuf::from(std::env::var_os("TEST_PREVIOUS").unwrap());
    let mut town = Town::founded_with(&previous, 2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    start(neighbour);
    let mut published = Vec::new();
    let mut exchange = |uelzen: &mut Node, name: &'static str| {
        start(uelzen);
        uelzen.wait_peers(1);
        let both = [&*uelzen, &*neighbour];
        for node in both {
            node.publish_service(name, &format!("Dienst {name}"));
            published.push((name, format!("{}/{name}", node.slug)));
        }
        for node in both {
            for (name, reference) in &published {
                wait_for(reference, || node.search(name).contains(reference));
            }
            assert!(node.publisher("uelzen")["conflict"].is_null());
        }
        uelzen.kill();
    };
    exchange(uelzen, "erster");
    let (settings, saved) = (
        uelzen.home.join("config.toml"),
        uelzen.home.join("config.before-upgrade"),
    );
    fs::copy(&settings, &saved).unwrap();

    uelzen.program = PROGRAM.into();
    uelzen
        .run(&["config", "set", "web.socket", "page.sock"])
        .ok();
    exchange(uelzen, "zweiter");

    uelzen.run(&["migrate", "--undo"]).ok();
    uelzen.program = previous;
    fs::copy(&saved, &settings).unwrap();
    uelzen.run(&["config", "check"]).ok();
    exchange(uelzen, "dritter");
}
