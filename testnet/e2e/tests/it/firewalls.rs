//! Counties whose firewalls block all inbound connections are still full members.

use std::thread;
use std::time::Duration;

use rustix::process::Signal;
use serde_json::Value;

use crate::assets::{adopt, wait_known, write_asset};
use crate::town::{Node, STALL_TIMEOUT, Town, wait_for};

const NO_STEWARD: [(&str, &str); 1] = [("KREISNETZ_ASSETS__STEWARD", "false")];

/// Creates a test network in which only the nodes in `open` accept connections.
fn town(count: usize, open: &[usize]) -> Town {
    let town = Town::founded(count);
    let closed: Vec<&Node> = (0..count)
        .filter(|index| !open.contains(index))
        .map(|index| &town.nodes[index])
        .collect();
    let ports: Vec<u16> = closed.iter().map(|node| node.port).collect();
    for node in &town.nodes {
        crate::synthetic::forget_addresses(&node.home, &ports);
    }
    for node in closed {
        node.run(&["config", "set", "network.inbound", "false"])
            .ok();
    }
    town
}

#[test]
fn firewalled_nodes_exchange_files_through_another_node() {
    let mut town = town(4, &[1, 3]);
    // Disable stewardship on two nodes: Lüchow-Dannenberg, which is queried first, and Coesfeld,
    // which is the adopter.
    for node in &town.nodes[1..3] {
        node.run(&["config", "set", "assets.steward", "false"]).ok();
    }
    town.nodes[..3].iter_mut().for_each(Node::start);
    town.nodes[3].spawn();
    town.nodes.iter().for_each(Node::wait_ready);
    town.nodes[3].publish();
    write_asset(&town.nodes[0], 12, 3_000_000);
    // Suspend the only steward, which could otherwise fetch the files before `publish` returns.
    town.nodes[3].signal(Signal::STOP);
    let published = town.nodes[0].publish();
    town.nodes[3].signal(Signal::CONT);
    let change = |reference| {
        let changes = published["data"]["changes"].as_array().unwrap();
        changes.iter().find(|change| change["ref"] == reference)
    };
    assert_eq!(
        change("uelzen/kuubu").unwrap()["files_held_by"],
        0,
        "nobody can have them yet"
    );
    let held_by = || {
        let shown = town.nodes[0].run(&["show", "uelzen/kuubu", "--json"]);
        shown.ok().json()["data"]["copies"]["confirmed"].clone()
    };
    wait_for("a steward to have the files", || held_by() == 2);

    wait_known(&[&town.nodes[2]]);
    assert_eq!(town.nodes[0].stop(), 0);
    let adopted = adopt(&town.nodes[2], &[]).ok().json()["data"].clone();
    let holders: Vec<&Value> = adopted["holders"]
        .as_array()
        .unwrap()
        .iter()
        .map(|holder| &holder["slug"])
        .collect();
    assert_eq!(holders, ["loerrach"], "{adopted}");
}

#[test]
fn adopt_waits_for_new_files_to_reach_a_steward() {
    let mut town = town(3, &[1]);
    let [publisher, hub, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    adopter.timing.spread_time = STALL_TIMEOUT;
    hub.start_with(&NO_STEWARD);
    adopter.start_with(&NO_STEWARD);
    publisher.start();
    for node in [&*publisher, &*hub, &*adopter] {
        node.wait_ready();
    }
    write_asset(publisher, 5, 300_000);
    publisher.publish();
    let adopter = &*adopter;
    wait_known(&[adopter]);

    thread::scope(|scope| {
        let adopting = scope.spawn(|| adopt(adopter, &[]));
        wait_for("the first attempt", || {
            adopting.is_finished() || adopter.log().contains("no steward has the new files yet")
        });

        // Only now does the hub become a steward.
        hub.stop();
        hub.start();
        adopting.join().unwrap().ok();
    });
}

#[test]
fn adopt_waits_for_a_steward_that_is_still_fetching() {
    let mut town = town(3, &[1]);
    let [publisher, hub, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    // The hub needs twice as long for the files as the adopter waits without progress.
    adopter.timing.fetch_timeout = Duration::from_secs(8);
    publisher
        .run(&["config", "set", "assets.upload_rate", "1MiB"])
        .ok();
    hub.start();
    adopter.start_with(&NO_STEWARD);
    publisher.start();
    for node in [&*publisher, &*hub, &*adopter] {
        node.wait_ready();
    }
    write_asset(publisher, 4, 16 * 1024 * 1024);
    publisher.publish();

    wait_for("the list of files at the hub", || {
        adopt(adopter, &["--dry-run"]).code == 0
    });
    adopt(adopter, &[]).ok();
}

#[test]
fn firewalled_node_does_not_warn_about_copies_it_cannot_check() {
    let mut town = town(3, &[1]);
    town.nodes.iter_mut().for_each(Node::start);
    for node in &town.nodes {
        node.wait_ready();
        node.publish_service("bus", "Rufbus");
    }
    let publisher = &town.nodes[0];
    publisher.wait_title("luechow-dannenberg/bus", "Rufbus");
    publisher.wait_title("coesfeld/bus", "Rufbus");

    write_asset(publisher, 5, 300_000);
    publisher.publish();
    wait_for("the copy at the hub", || {
        let shown = publisher.run(&["show", "uelzen/kuubu", "--json"]);
        shown.ok().json()["data"]["copies"]["confirmed"] == 2
    });
    wait_known(&[&town.nodes[2]]);
    adopt(&town.nodes[2], &[]).ok();

    // New files cause no warning in any case.
    town.nodes[0].stop();
    town.advance_days(1);
    let failing = town.nodes[0].failing_checks();
    assert!(!failing.contains(&"few_copies".to_owned()), "{failing:?}");
}
