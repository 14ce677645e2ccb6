//! Published entries replicate to all nodes and persist there.

use crate::town::{Town, service, wait_for};

#[test]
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
        let shown = node
            .run(&["show", "uelzen/landraeume", "--json"])
            .ok()
            .json();
        assert_eq!(shown["data"]["ref"], "uelzen/landraeume");
        assert_eq!(shown["data"]["publisher"]["ags"], "03360");
    }
    let before = town.nodes[1]
        .run(&["show", "uelzen/landraeume", "--json"])
        .ok()
        .json();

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
    let after = town.nodes[1]
        .run(&["show", "uelzen/landraeume", "--json"])
        .ok()
        .json();
    assert_eq!(before["data"]["digest"], after["data"]["digest"]);
    assert_eq!(before["data"]["signed"], after["data"]["signed"]);
}
