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

    town.nodes[0].kill();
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

#[test]
fn withdrawal_is_replicated_with_its_reason() {
    let town = Town::started(3);
    for node in &town.nodes {
        node.wait_peers(2);
    }
    town.nodes[0].write_draft("landraeume", &service("LandRäume"));
    town.nodes[0].publish();
    for node in &town.nodes {
        wait_for("the entry", || {
            node.search("Grillplatz") == ["uelzen/landraeume"]
        });
    }
    town.nodes[0]
        .run(&[
            "withdraw",
            "landraeume",
            "--reason",
            "legal",
            "--yes",
            "--json",
        ])
        .ok();
    for node in &town.nodes {
        wait_for("the withdrawal", || node.search("Grillplatz").is_empty());
        let document = node
            .run(&["show", "uelzen/landraeume", "--json"])
            .fails(4, "withdrawn");
        assert!(
            document.to_string().contains("legal"),
            "the tombstone carries the reason: {document}"
        );
    }
}

#[test]
fn publisher_can_list_who_reuses_its_entry() {
    let town = Town::started(2);
    for node in &town.nodes {
        node.wait_peers(1);
    }
    let [uelzen, luechow] = &town.nodes[..] else {
        unreachable!()
    };
    uelzen.write_draft("landraeume", &service("LandRäume"));
    uelzen.publish();
    wait_for("the entry", || {
        luechow.search("Grillplatz") == ["uelzen/landraeume"]
    });
    let adopted = luechow.run(&[
        "adopt",
        "uelzen/landraeume",
        "--stage",
        "interest",
        "--yes",
        "--no-input",
        "--json",
    ]);
    assert!(matches!(adopted.code, 0 | 3), "{adopted:?}");
    assert_eq!(adopted.json()["data"]["stage"], "interest");
    let adopters = || {
        uelzen.run(&["show", "landraeume", "--json"]).ok().json()["data"]["adopters_list"].clone()
    };
    wait_for("the adopter", || {
        adopters()[0]["publisher"]["slug"] == "luechow-dannenberg"
    });
    let mine = luechow.run(&["adoptions", "--json"]).ok().json();
    assert_eq!(mine["data"]["items"][0]["ref"], "uelzen/landraeume");
    uelzen
        .run(&[
            "adopt",
            "uelzen/landraeume",
            "--yes",
            "--no-input",
            "--json",
        ])
        .fails(2, "usage");
}
