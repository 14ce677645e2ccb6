//! Disconnected nodes reconnect without a restart or manual action.

use std::collections::BTreeMap;
use std::time::Instant;

use rustix::process::Signal;

use crate::forwarder::Forwarder;
use crate::town::{Node, Town, free_port, wait_for};

/// Maps each connected peer to the time it connected.
fn connected_peers(node: &Node) -> BTreeMap<String, String> {
    let answer = node.line("peers --json").json();
    let items = answer["data"]["items"]
        .as_array()
        .cloned()
        .unwrap_or_default();
    let connected = items.iter().filter(|item| item["state"] == "connected");
    connected
        .map(|item| (item["peer_id"].to_string(), item["since"].to_string()))
        .collect()
}

/// Creates and starts a test network with one address per node.
fn found_and_start(
    town: &mut Town,
    start: fn(&mut Node),
    address: impl Fn(usize, &Node) -> String,
) {
    town.found(address);
    town.nodes.iter_mut().for_each(start);
    let others = town.nodes.len() - 1;
    for node in &town.nodes {
        node.wait_ready();
        node.wait_peers(others as u64);
    }
    for node in &town.nodes {
        node.publish();
    }
    for (node, other) in town
        .nodes
        .iter()
        .flat_map(|node| town.nodes.iter().map(move |other| (node, other)))
    {
        wait_for("the node's entry", || {
            node.run(&["show", &format!("{}/node", other.slug), "--json"])
                .code
                == 0
        });
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn founders_reconnect_after_outage() {
    let mut town = Town::unfounded(3);
    let forwarders: Vec<Forwarder> = town
        .nodes
        .iter()
        .map(|node| Forwarder::start(node.port))
        .collect();
    found_and_start(&mut town, Node::start, |index, _| {
        format!("/ip4/127.0.0.1/tcp/{}", forwarders[index].port)
    });
    // One brief outage, and one that lasts until every dial has failed.
    for is_long in [false, true] {
        forwarders.iter().for_each(Forwarder::cut);
        if is_long {
            for node in &town.nodes {
                wait_for("failed dials", || {
                    let peers = node.line("peers --json").json()["data"]["items"].take();
                    let peers = peers.as_array().unwrap().iter();
                    peers.filter(|peer| peer["unreached"].is_object()).count() == 2
                });
            }
        }
        forwarders.iter().for_each(Forwarder::restore);

        // A node may still list a connection that was cut, but no entry can arrive over it.
        let slug = if is_long { "lang" } else { "kurz" };
        for author in &town.nodes {
            author.publish_service(slug, "Wieder da");
            for node in &town.nodes {
                node.wait_title(&format!("{}/{slug}", author.slug), "Wieder da");
            }
        }
        for node in &town.nodes {
            node.wait_peers(2);
        }
    }
}

#[test]
fn closed_connection_alone_is_no_lost_member() {
    let mut town = Town::founded(3);
    // Uelzen may dial nobody, so a member that stops looks like one that has turned to another node.
    town.nodes[0].set("network.private_ranges", "[]");
    let wait_connected = |node: &Node, member: &Node| {
        wait_for("the member in the log", || {
            let is_about_member =
                |line: &str| line.contains("member_connected") && line.contains(member.slug);
            node.log().lines().any(is_about_member)
        });
    };
    town.nodes[..2].iter_mut().for_each(Node::start);
    wait_connected(&town.nodes[0], &town.nodes[1]);

    town.nodes[1].stop();
    wait_for("the connection to close", || {
        connected_peers(&town.nodes[0]).is_empty()
    });
    town.nodes[2].start();
    wait_connected(&town.nodes[0], &town.nodes[2]);
    assert!(!town.nodes[0].log().contains("member_lost"));
}

/// Suspends the peers to simulate a power loss, which leaves their connections open.
#[test]
fn unresponsive_peer_is_dropped_and_redialled() {
    let mut town = Town::unfounded(3);
    // The first node is unreachable. It dials the other two.
    found_and_start(&mut town, Node::spawn, |index, node| match index {
        0 => format!("/ip4/127.0.0.1/tcp/{}", free_port()),
        _ => format!("/ip4/127.0.0.1/tcp/{}", node.port),
    });
    let [uelzen, others @ ..] = &town.nodes[..] else {
        unreachable!()
    };
    others.iter().for_each(|node| node.signal(Signal::STOP));
    let stopped = Instant::now();
    wait_for("dead peers to be dropped", || {
        connected_peers(uelzen).is_empty()
    });
    println!(
        "dead peers were dropped after {:.1} s",
        stopped.elapsed().as_secs_f64()
    );
    others.iter().for_each(|node| node.signal(Signal::CONT));
    uelzen.wait_peers(2);
}
