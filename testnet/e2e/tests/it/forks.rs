//! Forks (two heads with the same sequence number) caused by restored snapshots and cloned
//! machines.

use std::fs;

use kreisnetz_home::Home;
use serde_json::Value;

use crate::town::{Node, Town, wait_for};

fn head(node: &Node) -> Value {
    let head = &node.publisher("uelzen")["heads"][0];
    Value::from([head["seq"].clone(), head["digest"].clone()])
}

fn wait_same_head(nodes: &[&Node]) {
    wait_for("the same head everywhere", || {
        let first = head(nodes[0]);
        nodes[1..].iter().all(|node| head(node) == first)
    });
}

fn has_conflict_file(node: &Node, slug: &str, title: &str) -> bool {
    let files = fs::read_dir(node.home.join("conflicts"))
        .into_iter()
        .flatten();
    files.map(Result::unwrap).any(|file| {
        file.file_name().to_str().unwrap().starts_with(slug)
            && fs::read_to_string(file.path().join(format!("{slug}.toml")))
                .is_ok_and(|text| text.contains(title))
    })
}

#[test]
fn entry_stays_erased_after_restoring_a_snapshot() {
    let mut town = Town::founded(3);
    let [uelzen, luechow, coesfeld] = &mut town.nodes[..] else {
        unreachable!()
    };
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("raeume", "Räume");
    uelzen.stop();
    let snapshot = uelzen.snapshot();

    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("lotse", "Erster Lotse");
    uelzen.withdraw("raeume", "legal");
    luechow.start();
    luechow.wait_ready();
    wait_same_head(&[uelzen, luechow]);
    let lost = head(luechow);
    luechow.stop();
    uelzen.stop();

    uelzen.restore(&snapshot);
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("lotse", "Zweiter Lotse");
    let offline = uelzen.publish_service("raeume", "Räume und Säle");
    assert_eq!(
        offline["seq_after"], lost[0],
        "the sequence number is reused"
    );
    coesfeld.start();
    coesfeld.wait_ready();
    coesfeld.wait_title("uelzen/raeume", "Räume und Säle");

    luechow.start();
    luechow.wait_ready();
    wait_for("the merge", || uelzen.title("uelzen/raeume").is_none());
    wait_same_head(&[uelzen, luechow, coesfeld]);
    let winner = uelzen.title("uelzen/lotse").unwrap();
    let mut titles = ["Erster Lotse", "Zweiter Lotse"].into_iter();
    let loser = titles.find(|title| *title != winner).unwrap();
    wait_for(loser, || has_conflict_file(uelzen, "lotse", loser));
    // The conflicting pair of heads spreads by reconciliation. Restart the nodes to trigger
    // reconciliation early.
    for node in [&mut *uelzen, luechow, coesfeld] {
        node.stop();
        node.start();
        node.wait_ready();
        let shown = node.line("show uelzen/raeume --json");
        assert!(shown.stdout.contains("\"legal\""), "{shown:?}");
        wait_for("the pair of heads", || {
            node.publisher("uelzen")["conflict"]["seq"] == lost[0]
        });
    }

    uelzen.line("acknowledge --json").fails(2, "missing_input");
    let preview = uelzen.line("acknowledge --dry-run").ok();
    assert!(format!("{preview:?}").contains("raeume"), "{preview:?}");
    assert!(uelzen.failing_checks().contains(&"foreign_head".into()));
    uelzen.line("acknowledge --yes").ok();
    assert!(!uelzen.failing_checks().contains(&"foreign_head".into()));

    // This draft is outdated if the other version has won, which depends on the date in its digest.
    fs::remove_file(uelzen.draft("lotse")).unwrap();
    uelzen.publish_service("rufbus", "Rufbus");
    assert_eq!(
        uelzen.title("uelzen/raeume"),
        None,
        "the old draft must not undo the erasure"
    );
}

#[test]
fn nodes_sharing_a_key_converge() {
    let mut town = Town::founded(2);
    let mut clone = town.clone_node(0);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    for (node, slug) in [(&mut *uelzen, "raeume"), (&mut clone, "lotse")] {
        node.start();
        node.wait_ready();
        node.publish_service(slug, "Dienst");
    }
    neighbour.start();
    neighbour.wait_ready();
    let nodes = [&*uelzen, &clone, neighbour];
    // The clones share a peer id, so an announcement reaches only one of them. `sync` stands in for
    // the periodic comparison that brings it to the other.
    let converge = |slugs: &[&str]| {
        wait_for("the same head everywhere", || {
            for twin in [&*uelzen, &clone] {
                twin.line("sync");
            }
            nodes.iter().all(|node| {
                let has = |slug| node.title(&format!("uelzen/{slug}")).is_some();
                slugs.iter().all(has) && head(node) == head(uelzen)
            })
        });
    };
    converge(&["raeume", "lotse"]);

    // If each clone responded to every foreign head by signing a new one, the nodes would never
    // converge on this head.
    let published = uelzen.publish_service("rufbus", "Rufbus");
    converge(&["rufbus"]);
    for node in nodes {
        assert_eq!(head(node)[1], published["head"]);
    }
    for node in [&*uelzen, &clone] {
        assert!(node.failing_checks().contains(&"foreign_head".into()));
    }
}

/// Returns the peer id of a running node's only peer.
fn only_peer(node: &Node) -> Value {
    node.data("peers")["items"][0]["peer_id"].take()
}

/// Bans `peer` by writing to the store of a stopped node.
fn ban(node: &Node, peer: &Value) {
    let standing = serde_json::json!({
        "peer": peer, "points": 0.0, "at_ms": 0, "refusals": 1, "refused_until_ms": u64::MAX,
    });
    let memory =
        serde_json::json!({"standing": [standing], "anchors": [], "owners": [], "addresses": []})
            .to_string();
    let database = redb::Database::open(Home::new(&node.home).store()).unwrap();
    let transaction = database.begin_write().unwrap();
    let table = redb::TableDefinition::<&str, &[u8]>::new("peer_memory_1");
    let mut table = transaction.open_table(table).unwrap();
    table.insert("network", memory.as_bytes()).unwrap();
    drop(table);
    transaction.commit().unwrap();
}

#[test]
fn banned_node_detects_that_its_catalog_has_diverged() {
    let mut town = Town::started(2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    uelzen.publish_service("raeume", "Räume");
    uelzen.stop();
    let snapshot = uelzen.snapshot();
    uelzen.start();
    uelzen.wait_ready();
    for slug in ["lotse", "rufbus", "falle"] {
        uelzen.publish_service(slug, "Dienst");
    }
    neighbour.wait_title("uelzen/falle", "Dienst");
    let peer = only_peer(neighbour);
    uelzen.stop();
    neighbour.stop();
    ban(neighbour, &peer);
    uelzen.restore(&snapshot);
    for node in [&mut *neighbour, &mut *uelzen] {
        node.start();
        node.wait_responsive();
    }

    wait_for("the alarm", || {
        uelzen.failing_checks().contains(&"foreign_head".into())
    });
    let foreign = &uelzen.status()["keys"]["foreign_heads"]["listed"][0];
    assert_eq!(
        foreign["merged"], false,
        "the ban prevents pulling the catalog"
    );
    assert_eq!(foreign["skipped"], 2);
    for words in [&["status"][..], &["acknowledge", "--dry-run"]] {
        let shown = uelzen.run(words);
        assert!(shown.stdout.contains("never saw: 2"), "{shown:?}");
    }
}

#[test]
fn keeps_old_backups_when_key_theft_is_suspected() {
    let mut town = Town::started(2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    for (key, value) in [("backup.dir", "backups"), ("backup.keep", "1")] {
        uelzen.set(key, value);
    }
    uelzen.publish_service("raeume", "Räume");
    uelzen.stop();
    let snapshot = uelzen.snapshot();
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("falle", "Falle");
    neighbour.wait_title("uelzen/falle", "Falle");
    uelzen.stop();
    uelzen.restore(&snapshot);
    uelzen.start();
    uelzen.wait_title("uelzen/falle", "Falle");
    uelzen.stop();

    let old = uelzen
        .home
        .join("backups/kreisnetz-uelzen-20200101T000000Z.tar");
    fs::create_dir_all(old.parent().unwrap()).unwrap();
    fs::write(&old, "from before the theft").unwrap();
    let made = uelzen.line("backup create --json").ok().json();
    assert!(made["warnings"].to_string().contains("backup_during_alarm"));
    assert!(old.exists());

    let sheet = uelzen.sheet();
    let file = made["data"]["file"].as_str().unwrap();
    let has_advice = |more: &[&str]| {
        let words = ["recover", "--sheet", &sheet, "--offline", "--dry-run"];
        let answers = ["--stolen", "--put-back=false", "--revert=*"];
        let preview = uelzen.run(&[&words[..], &answers, more].concat()).ok();
        preview.stdout.contains("If your key was stolen")
    };
    assert!(has_advice(&["--from", file]));
    assert!(!has_advice(&[]), "no advice for the trusted catalog");
}
