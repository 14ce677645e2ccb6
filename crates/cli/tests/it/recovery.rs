//! `recover` after a lost machine and after a stolen key.

use std::fs;

use serde_json::{Value, json};

use crate::assets::write_asset;
use crate::backups::has_all_files;
use crate::health::{enable_metrics, wait_check_level};
use crate::town::{Node, Town, service, wait_for};

fn wait_epoch(node: &Node, epoch: &Value) {
    assert!(epoch.as_u64() > Some(1), "{epoch}");
    wait_for("the new epoch", || {
        node.publisher("uelzen")["heads"][0]["epoch"] == *epoch
    });
}

#[test]
fn recovery_key_restores_a_deleted_node() {
    let mut town = Town::founded(3);
    let [uelzen, luechow, coesfeld] = &mut town.nodes[..] else {
        unreachable!()
    };
    for node in [&mut *uelzen, luechow] {
        node.start();
        node.wait_ready();
    }
    write_asset(uelzen, 4, 200_000);
    uelzen.publish_service("raeume", "Räume");
    luechow.publish_service("rufbus", "Rufbus");
    let adopted = "luechow-dannenberg/rufbus";
    uelzen.wait_title(adopted, "Rufbus");
    uelzen.run(&["adopt", adopted, "--yes"]).ok();
    uelzen.withdraw("raeume", "recall");
    wait_for("catalog and files at the neighbour", || {
        has_all_files(luechow) && luechow.title("uelzen/raeume").is_none()
    });
    uelzen.recover(&[]).fails(5, "home_in_use");
    uelzen.stop();
    fs::remove_dir_all(&uelzen.home).unwrap();

    let recovered = uelzen.recover(&[]).ok().json();
    assert_eq!(recovered["data"]["source"], "network", "{recovered}");

    uelzen.listen();
    uelzen.start();
    uelzen.wait_ready();
    wait_epoch(luechow, &recovered["data"]["epoch"]);
    wait_for("its own files", || has_all_files(uelzen));
    let adoptions = uelzen.run(&["adoptions", "--json"]).ok().json();
    assert_eq!(adoptions["data"]["items"][0]["ref"], adopted, "{adoptions}");
    assert!(!uelzen.failing_checks().contains(&"foreign_head".into()));
    assert!(
        uelzen.home.join("drafts/kuubu.toml").exists(),
        "{recovered}"
    );
    let published = uelzen.run(&["publish", "--yes", "--json"]).ok().json();
    let changes = published["data"]["changes"].as_array().unwrap();
    assert!(
        changes.iter().all(|change| change["kind"] == "node"),
        "{published}"
    );

    // Coesfeld never saw the first epoch.
    coesfeld.start();
    coesfeld.wait_ready();
    uelzen.publish_service("lotse", "Lotse");
    coesfeld.wait_title("uelzen/lotse", "Lotse");
    wait_for("the files at the third county", || has_all_files(coesfeld));
    let shown = coesfeld.run(&["show", "uelzen/raeume", "--json"]);
    assert!(shown.stdout.contains("\"recall\""), "{shown:?}");
}

#[test]
fn recovers_offline_from_bundle() {
    let mut town = Town::started(1);
    let path = |name: &str| town.folder().join(name).display().to_string();
    let (bundle, network) = (path("kreise.bundle"), path("charter.cbor"));
    let uelzen = &mut town.nodes[0];
    uelzen.publish_service("raeume", "Räume");
    uelzen.publish_service("lotse", "Lotse");
    uelzen.run(&["export", "bundle", "-o", &bundle]).ok();
    uelzen.stop();
    fs::remove_dir_all(&uelzen.home).unwrap();

    let from = [
        "--from",
        &bundle,
        "--network",
        &network,
        "--offline",
        "--drop",
        "lotse",
    ];
    let preview = uelzen
        .recover(&[&from[..], &["--dry-run"]].concat())
        .ok()
        .json();
    assert_eq!(preview["data"]["dropped"], json!(["lotse"]), "{preview}");
    assert!(!uelzen.home.join("store.redb").exists());
    uelzen.recover(&from).ok();
    uelzen.listen();
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("rufbus", "Rufbus");
    wait_for("the index", || {
        let mut found = uelzen.search("Grillplatz");
        found.sort();
        found == ["uelzen/raeume", "uelzen/rufbus"]
    });
}

#[test]
fn recovery_reverts_changes_made_by_a_key_thief() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("raeume", "Räume");
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    let (owner_port, thief_port) = (enable_metrics(uelzen), enable_metrics(&thief));
    thief.start();
    thief.wait_ready();
    thief.publish_service("falsch", "Fälschung");
    thief.withdraw("raeume", "recall");
    wait_for("the thief's catalog", || {
        neighbour.title("uelzen/falsch").is_some() && neighbour.title("uelzen/raeume").is_none()
    });
    thief.stop();

    uelzen.start();
    uelzen.wait_ready();
    wait_check_level(uelzen, owner_port, "foreign_head", 1);
    wait_for("the list of changes", || {
        uelzen.status()["keys"]["foreign_heads"]["listed"][0]["changed"]
            == json!(["falsch", "raeume"])
    });
    let status = uelzen.run(&["status"]);
    for word in [
        "falsch",
        "raeume",
        "kreisnetz recover",
        "kreisnetz acknowledge",
    ] {
        assert!(status.stdout.contains(word), "{word}: {status:?}");
    }
    uelzen.publish_service("lotse", "Lotse");
    uelzen.stop();

    let recovered = uelzen.recover(&[]).ok().json();
    assert_eq!(recovered["data"]["source"], "trusted", "{recovered}");
    uelzen.start();
    uelzen.wait_ready();
    wait_epoch(neighbour, &recovered["data"]["epoch"]);
    for node in [&*uelzen, neighbour] {
        node.wait_title("uelzen/raeume", "Räume");
        node.wait_title("uelzen/lotse", "Lotse");
        assert_eq!(node.title("uelzen/falsch"), None);
    }

    thief.start();
    thief.wait_responsive();
    wait_check_level(&thief, thief_port, "moved", 2);
    assert_eq!(thief.status()["keys"]["moved"], true);
    thief.write_draft("noch-eins", &service("Noch eine Fälschung"));
    thief
        .run(&["publish", "--yes", "--json"])
        .fails(23, "moved");
    assert_eq!(uelzen.status()["keys"]["foreign_heads"]["count"], 0);
}

#[test]
fn erased_catalog_can_be_recovered_from_an_export() {
    let mut town = Town::founded(2);
    let bundle = town.folder().join("uelzen.bundle").display().to_string();
    let [uelzen, holder] = &mut town.nodes[..] else {
        unreachable!()
    };
    for node in [&mut *uelzen, holder] {
        node.start();
        node.wait_ready();
    }
    uelzen.publish_service("lotse", "Lotse");
    uelzen.publish_service("raeume", "Räume");
    holder.wait_title("uelzen/raeume", "Räume");
    // Blocking deletes the catalog. It is pulled again once the block is lifted.
    holder.run(&["trust", "uelzen", "--block", "--yes"]).ok();
    wait_for("the deletion", || holder.log().contains("store_rewritten"));
    holder.run(&["trust", "uelzen", "--forget", "--yes"]).ok();
    holder.wait_title("uelzen/raeume", "Räume");

    let export = ["export", "bundle", "--publisher", "uelzen", "-o", &bundle];
    let export = [&export[..], &["--before-erasure", "2020-01-01", "--json"]].concat();
    holder.run(&export).fails(4, "not_found");

    // A thief controls Uelzen's machine from here on.
    for slug in ["lotse", "raeume"] {
        uelzen.withdraw(slug, "personal-data");
        let reference = format!("uelzen/{slug}");
        wait_for("the erasure", || holder.title(&reference).is_none());
    }
    uelzen.stop();
    fs::remove_dir_all(&uelzen.home).unwrap();
    holder.run(&export).ok();
    uelzen.recover(&["--from", &bundle]).ok();
    uelzen.listen();
    uelzen.start();
    holder.wait_title("uelzen/raeume", "Räume");
}

#[test]
fn store_of_another_version_is_refused_and_can_be_replaced() {
    let mut town = Town::started(2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    wait_for("the peer's version", || {
        let peers = uelzen.run(&["peers", "--json"]).ok().json();
        peers["data"]["items"][0]["version"] == env!("CARGO_PKG_VERSION")
    });
    uelzen.publish_service("erster", "Erster");
    neighbour.wait_title("uelzen/erster", "Erster");
    uelzen.stop();

    let store = uelzen.home.join("store.redb");
    let database = redb::Database::open(&store).unwrap();
    let transaction = database.begin_write().unwrap();
    transaction
        .open_table(redb::TableDefinition::<&str, &[u8]>::new("meta_1"))
        .unwrap()
        .insert("format", 99_u64.to_be_bytes().as_slice())
        .unwrap();
    transaction.commit().unwrap();
    drop(database);
    for command in ["run", "inbox"] {
        let ran = uelzen.run(&[command]);
        assert!(
            ran.code == 41 && ran.stderr.contains("format 99") && ran.stderr.contains("recover"),
            "{command}: {ran:?}"
        );
    }

    fs::remove_file(&store).unwrap();
    uelzen.recover(&[]).ok();
    assert!(uelzen.title("uelzen/erster").is_some());
}
