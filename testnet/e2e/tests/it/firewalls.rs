//! Counties whose firewalls block all inbound connections are still full members.

use std::thread;
use std::time::Duration;

use rustix::process::Signal;
use serde_json::Value;

use crate::assets::{adopt, wait_known, write_asset};
use crate::durability::fails;
use crate::town::{Node, STALL_TIMEOUT, Town, wait_for};

const NO_COPIES: [(&str, &str); 1] = [("KREISNETZ_ASSETS__KEEP_COPIES", "false")];

/// Creates a test network in which only the nodes in `open` accept connections.
pub(crate) fn town(count: usize, open: &[usize]) -> Town {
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
        node.set("network.inbound", "false");
    }
    town
}

#[test]
fn firewalled_nodes_exchange_files_through_another_node() {
    let mut town = town(4, &[1, 3]);
    // Keep no copies on two nodes: Lüchow-Dannenberg, which is queried first, and Coesfeld,
    // which is the adopter.
    for node in &town.nodes[1..3] {
        node.set("assets.keep_copies", "false");
    }
    town.nodes[..3].iter_mut().for_each(Node::start);
    town.nodes[3].spawn();
    town.nodes.iter().for_each(Node::wait_ready);
    town.nodes[3].publish();
    write_asset(&town.nodes[0], 12, 3_000_000);
    // Suspend the only keeper, which could otherwise fetch the files before `publish` returns.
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
    wait_for("a keeper to have the files", || {
        town.nodes[3].log().contains("files_kept")
    });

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
fn adopt_waits_for_new_files_to_reach_a_keeper() {
    let mut town = town(3, &[1]);
    let [publisher, hub, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    adopter.timing.spread_time = STALL_TIMEOUT;
    hub.start_with(&NO_COPIES);
    adopter.start_with(&NO_COPIES);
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
            adopting.is_finished() || adopter.log().contains("no keeper has the new files yet")
        });

        // Only now does the hub become a keeper.
        hub.stop();
        hub.start();
        adopting.join().unwrap().ok();
    });
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn adopt_waits_for_a_keeper_that_is_still_fetching() {
    let mut town = town(3, &[1]);
    let [publisher, hub, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    // The hub needs twice as long for the files as the adopter waits without progress.
    adopter.timing.fetch_timeout = Duration::from_secs(8);
    publisher.set("assets.upload_rate", "1MiB");
    hub.start();
    adopter.start_with(&NO_COPIES);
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
fn publisher_warns_until_a_keeper_proves_its_copy() {
    let mut town = town(3, &[1]);
    town.nodes[1].start_with(&[("KREISNETZ_TEST_FILES", "corrupt")]);
    town.nodes[1].wait_ready();
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    town.nodes[0].publish();
    wait_for("the copy", || town.nodes[1].log().contains("files_kept"));
    town.nodes[0].stop();
    wait_for("a visit", || {
        let synced = town.nodes[0].line("sync --timeout=5s");
        synced
            .stdout
            .contains("No other node has confirmed the files")
    });

    // New files cause no warning in any case.
    town.nodes[1].stop();
    town.advance_days(1);
    assert!(fails(&town.nodes[0], "no_keeper"));

    town.nodes[..2].iter_mut().for_each(Node::start);
    town.nodes[0].wait_ready();
    wait_for("the proof", || !fails(&town.nodes[0], "no_keeper"));
}
