//! Full or failing disks. The node must report the failure or exit, and withdrawals must remain
//! possible.

use std::fs;
use std::os::unix::fs::symlink;
use std::time::Instant;

use crate::health::{wait_told, watched};
use crate::town::{Node, Town, fill, service, wait_for};

const RESERVE: (&str, &str) = ("KREISNETZ_NODE__RESERVE", "64MiB");

fn withdraw(node: &Node, slug: &str) -> crate::town::Ran {
    node.run(&[
        "withdraw",
        slug,
        "--reason",
        "mistake",
        "--yes",
        "--no-input",
        "--json",
    ])
}

fn is_shown(node: &Node, reference: &str) -> bool {
    node.run(&["show", reference, "--json"]).code == 0
}

#[test]
#[ignore = "needs user namespaces"]
fn on_a_full_disk_a_county_withdraws_an_entry_and_with_room_again_it_takes_what_others_published() {
    let mut town = Town::founded(2);
    let port = watched(&town.nodes[0]);
    for slug in ["kuubu", "lotse"] {
        town.nodes[0].draft(slug, &service(slug));
    }
    town.nodes[0].put_on_disk(None, 320);
    town.nodes[0].start_with(&[RESERVE]);
    town.nodes[1].start();
    town.nodes.iter().for_each(Node::wait_ready);
    let [uelzen, neighbour] = &town.nodes[..] else {
        unreachable!()
    };
    uelzen.wait_peers(1);
    uelzen.publish();
    wait_for("the neighbour to have the entries", || {
        is_shown(neighbour, "uelzen/lotse")
    });
    let reserve = uelzen.on_disk("reserve");
    wait_for("the reserve", || {
        fs::metadata(&reserve).is_ok_and(|file| file.len() == 64 << 20)
    });

    let filler = uelzen.on_disk("filler");
    fill(&filler);
    wait_told(uelzen, port, "disk_scarce", 1);
    neighbour.draft("werkstatt", &service("Werkstatt"));
    neighbour.publish();
    withdraw(uelzen, "kuubu").ok();
    assert!(
        fs::metadata(&reserve).unwrap().len() < 64 << 20,
        "the reserve gave up room"
    );
    wait_for("the neighbour to hear of it", || {
        !is_shown(neighbour, "uelzen/kuubu")
    });
    assert!(
        !is_shown(uelzen, "luechow-dannenberg/werkstatt"),
        "nothing is taken from others"
    );

    // Simulate another process using up the space that was freed by deleting the reserve file.
    fs::remove_file(&reserve).unwrap();
    fill(&filler);
    wait_told(uelzen, port, "disk_full", 2);
    withdraw(uelzen, "lotse").fails(40, "disk_full");
    assert_eq!(
        uelzen.finds("Grillplatz"),
        ["uelzen/lotse"],
        "it can still be searched"
    );

    fs::remove_file(&filler).unwrap();
    let freed = Instant::now();
    wait_told(uelzen, port, "disk_full", 0);
    wait_told(uelzen, port, "disk_scarce", 0);
    wait_for("what the neighbour published meanwhile", || {
        is_shown(uelzen, "luechow-dannenberg/werkstatt")
    });
    withdraw(uelzen, "lotse").ok();
    println!(
        "the node went on {:.1} s after there was room",
        freed.elapsed().as_secs_f64()
    );
    assert_eq!(town.nodes[0].stop(), 0);
}

/// The node only monitors the disk that contains its home. This test puts the store on another
/// disk, so that a transaction runs out of space.
#[test]
#[ignore = "needs user namespaces"]
fn a_store_that_runs_out_of_room_ends_the_process_with_its_code_and_the_next_start_goes_on() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    fs::create_dir(node.home.join("elsewhere")).unwrap();
    fs::rename(
        node.home.join("store.redb"),
        node.home.join("elsewhere/store.redb"),
    )
    .unwrap();
    symlink("elsewhere/store.redb", node.home.join("store.redb")).unwrap();
    node.put_on_disk(Some("elsewhere"), 24);
    node.start();
    node.wait_ready();
    let filler = node.on_disk("elsewhere/filler");
    fill(&filler);
    let long = "Ein Satz, der Platz braucht. ".repeat(150);
    let publish = |number: usize| {
        let text = service(&format!("Dienst {number}"))
            .replace("Gemeinden, Vereine", &format!("{long}Gemeinden, Vereine"));
        node.draft(&format!("dienst-{number}"), &text);
        node.run(&["publish", "--yes", "--no-input", "--json"])
    };
    let mut acknowledged = 0;
    let refused = loop {
        let ran = publish(acknowledged);
        if ran.code != 0 {
            break ran;
        }
        acknowledged += 1;
    };
    refused.fails(40, "disk_full");
    assert_eq!(node.wait_end(), Some(40));
    fs::remove_file(&filler).unwrap();
    node.start();
    node.wait_ready();
    node.publish();
    let total = node.run(&["search", "Grillplatz", "--json"]).ok().json()["data"]["total"].clone();
    assert_eq!(
        total,
        acknowledged + 1,
        "what was acknowledged is there, and the rest can be published"
    );
}

#[test]
fn exits_on_disk_error_and_recovers() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.draft("raeume", &service("Räume"));
    // A file size limit is the only way to provoke a write error without a dedicated device.
    node.start_through(&["sh", "-c", "trap '' XFSZ; exec \"$0\" \"$@\""], &[]);
    node.wait_ready();
    let limit = std::process::Command::new("prlimit")
        .args(["--fsize=4096:", "--pid", &node.id().to_string()])
        .status()
        .unwrap();
    assert!(limit.success());
    assert_ne!(
        node.run(&["publish", "--yes", "--no-input", "--json"]).code,
        0
    );
    assert_eq!(node.wait_end(), Some(1));
    node.start();
    node.wait_ready();
    node.publish();
    assert_eq!(node.finds("Grillplatz"), ["uelzen/raeume"]);
}

#[test]
#[ignore = "needs user namespaces"]
fn an_index_without_room_is_a_failed_part_of_a_node_that_works() {
    let mut town = Town::founded(1);
    let port = watched(&town.nodes[0]);
    let node = &mut town.nodes[0];
    node.put_on_disk(Some("index"), 12);
    node.start();
    node.wait_ready();
    node.draft("raeume", &service("Räume"));
    node.publish();
    assert_eq!(node.finds("Grillplatz"), ["uelzen/raeume"]);
    let filler = node.on_disk("index/filler");
    fill(&filler);
    node.draft("werkstatt", &service("Werkstatt"));
    node.publish();
    wait_told(node, port, "part_failed", 2);
    let told = node.run(&["status"]);
    assert!(told.out.contains("the search index"), "{told:?}");
    assert_eq!(
        node.finds("Räume"),
        ["uelzen/raeume"],
        "what was in it is found"
    );
    node.run(&["show", "werkstatt"]).ok();
    fs::remove_file(&filler).unwrap();
    wait_told(node, port, "part_failed", 0);
    wait_for("the new entry", || {
        node.finds("Werkstatt") == ["uelzen/werkstatt"]
    });
    wait_told(node, port, "index_rebuilding", 0);
}
