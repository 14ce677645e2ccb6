//! Nodes of blocked members, and peer ids that a recovery has replaced.

use std::fs;

use crate::charter::{run_line, sign, start, version};
use crate::connecting::invitation;
use crate::durability::wait_check;
use crate::firewalls::town;
use crate::synthetic::address_of;
use crate::town::{Node, Town, wait_for};

fn peer_id(address: &str) -> &str {
    address.rsplit('/').next().unwrap()
}

fn lists(node: &Node, address: &str) -> bool {
    node.line("peers --json")
        .ok()
        .stdout
        .contains(peer_id(address))
}

#[test]
fn block_ends_a_configured_connection() {
    let mut town = town(4, &[1, 2, 3]);
    let address = address_of(&town.nodes[3]);
    town.nodes[0].set("network.bootstrap", &address);
    start(&mut town.nodes);
    town.nodes[0].wait_peers(3);

    run_line(
        &town.nodes[1],
        "charter propose -o 2.cbor --remove-trustee loerrach --block loerrach",
    )
    .ok();
    for node in &town.nodes[..3] {
        sign(node, "2.cbor");
    }
    run_line(&town.nodes[1], "charter take 2.cbor").ok();
    wait_check(&town.nodes[3], "not_admitted");

    let node = &mut town.nodes[0];
    wait_for("the charter", || version(node) == 2);
    node.wait("status", |status| status["peers"]["connected"] == 2);
    node.stop();
    node.start();
    node.wait_ready();
    node.line("sync").ok();
    node.wait_peers(2);
    assert_eq!(node.status()["peers"]["connected"], 2);
    assert!(!lists(node, &address));
}

#[test]
fn invitation_leaves_the_configured_peers_alone() {
    let town = Town::started(1);
    let reader = town.visitor("reader");
    reader.run(&["connect", &invitation(&town.nodes[0])]).ok();
    let settings = fs::read_to_string(reader.home.join("config.toml")).unwrap();
    assert!(!settings.contains("/p2p/"), "{settings}");
}

#[test]
fn recovered_founder_is_followed_to_its_new_peer_id() {
    let mut town = town(2, &[0]);
    let address = address_of(&town.nodes[0]);
    town.nodes[1].set("network.bootstrap", &address);
    start(&mut town.nodes);
    let [founder, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    founder.publish();

    for title in ["Rufbus", "Bürgerbus"] {
        founder.stop();
        founder.recover(&["--offline"]).ok();
        founder.start();
        founder.wait_ready();
        founder.publish_service("bus", title);
        other.wait_title("uelzen/bus", title);
    }
    wait_for("the old peer id to go", || !lists(other, &address));
    other.wait("status", |status| status["peers"]["known"] == 1);

    let running = other.line("doctor --json");
    other.stop();
    let stopped = other.line("doctor --json");
    for diagnosis in [running, stopped] {
        assert!(
            diagnosis.stdout.contains("doctor-peer-expected"),
            "{diagnosis:?}"
        );
    }
}
