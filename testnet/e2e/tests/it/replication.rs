//! Published entries replicate to all nodes and persist there.

use crate::assets::write_asset;
use crate::town::{Node, Town, service, wait_for};

#[test]
#[ignore = "slow: takes five seconds or more"]
fn entry_stays_available_when_its_publisher_is_offline() {
    let mut town = Town::started(8);
    for node in &town.nodes {
        node.wait_peers(3);
    }
    town.nodes[0].write_draft("landraeume", &service("LandRäume"));
    town.nodes[0].publish();
    for node in &town.nodes {
        wait_for(&format!("the entry at {}", node.slug), || {
            node.search("Grillplatz") == ["uelzen/landraeume"]
        });
        let shown = node.data("show uelzen/landraeume");
        assert_eq!(shown["ref"], "uelzen/landraeume");
        assert_eq!(shown["publisher"]["ags"], "03360");
    }
    let before = town.nodes[1].data("show uelzen/landraeume");

    town.nodes[0].stop();
    for node in &town.nodes[1..] {
        assert_eq!(
            node.search("Grillplatz"),
            ["uelzen/landraeume"],
            "{}",
            node.slug
        );
    }
    for node in &mut town.nodes[1..] {
        assert_eq!(node.stop(), 0, "a graceful shutdown exits with 0");
    }
    for node in &mut town.nodes {
        node.start();
    }
    for node in &town.nodes {
        node.wait_ready();
        node.wait_hits("Grillplatz", &["uelzen/landraeume"]);
    }
    let after = town.nodes[1].data("show uelzen/landraeume");
    assert_eq!(before["digest"], after["digest"]);
    assert_eq!(before["signed"], after["signed"]);
}

/// Waits for a line in the node's log that contains all `parts`.
fn wait_logged(node: &Node, parts: &[&str]) {
    wait_for(&format!("{parts:?} in the log of {}", node.slug), || {
        let has_all = |line: &str| parts.iter().all(|part| line.contains(part));
        node.log().lines().any(has_all)
    });
}

#[test]
fn logs_follow_a_change_without_its_content() {
    let mut town = Town::founded(2);
    for node in &mut town.nodes {
        node.start_with(&[("KREISNETZ_LOG__LEVEL", "trace")]);
    }
    let author = &town.nodes[0];
    let reader = &town.nodes[1];
    reader.wait_peers(1);
    let peers = reader.data("peers");
    let peer = format!("peer={}", peers["items"][0]["peer_id"].as_str().unwrap());

    author.write_draft("landraeume", &service("LandRäume"));
    write_asset(author, 4, 10_000);
    author.publish();
    let status = author.status();
    let publisher = status["publisher"]["id"].as_str().unwrap();
    let head = format!("publisher={publisher} seq={} ", status["catalog"]["seq"]);

    wait_logged(author, &["DEBUG", "head published", &head]);
    wait_logged(reader, &["DEBUG", "head received", &head, &peer, "route="]);
    // A first catalog never comes with its announcement.
    for kind in ["Request", "Received", "Store"] {
        let kind = format!("kind={kind:?}");
        wait_logged(reader, &["TRACE", "pull{", &kind, &peer, "bytes="]);
    }
    wait_logged(author, &["TRACE", "serve{peer=", "bytes="]);
    wait_logged(reader, &["TRACE", "transfer{", &peer, "header="]);
    wait_logged(author, &["TRACE", "transfer{peer=", "Groups"]);

    let as_numbers = format!("{:?}", b"Grillplatz");
    for node in &town.nodes {
        let log = node.log();
        for content in [
            "LandRäume",
            "Grillplatz",
            "eins.txt",
            as_numbers.trim_matches(['[', ']']),
        ] {
            assert!(!log.contains(content), "{content} at {}", node.slug);
        }
    }
}
