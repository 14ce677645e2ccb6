//! Full or failing disks. The node must report the failure or exit, and withdrawals must remain
//! possible.

use std::fs;
use std::os::unix::fs::symlink;
use std::time::Instant;

use crate::charter::run_line;
use crate::durability::{publish, wait_check};
use crate::health::{enable_metrics, wait_check_level};
use crate::software::{assert_refused, assert_says};
use crate::town::{Node, Town, fill_disk, service, wait_for};

const RESERVE: (&str, &str) = ("KREISNETZ_TESTNET_RESERVE", "on");

fn withdraw(node: &Node, slug: &str) -> crate::town::CommandOutput {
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
fn entry_can_be_withdrawn_while_the_disk_is_full() {
    let mut town = Town::founded(2);
    let port = enable_metrics(&town.nodes[0]);
    for slug in ["kuubu", "lotse"] {
        town.nodes[0].write_draft(slug, &service(slug));
    }
    town.nodes[0].set("assets.free_min", "16MiB");
    town.nodes[0].mount_tmpfs(None, 320);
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
    let reserve = uelzen.tmpfs_path("reserve");
    wait_for("the reserve", || {
        fs::metadata(&reserve).is_ok_and(|file| file.len() == 64 << 20)
    });

    let filler = uelzen.tmpfs_path("filler");
    fill_disk(&filler);
    // This disk is so small that `disk_low` always warns. Only its message changes.
    let is_paused = || {
        let status = uelzen.line("status --json");
        status.stdout.contains("check-disk_low-paused")
    };
    wait_for("replication to pause", is_paused);
    wait_check_level(uelzen, port, "disk_low", 1);
    neighbour.write_draft("werkstatt", &service("Werkstatt"));
    neighbour.publish();
    withdraw(uelzen, "kuubu").ok();
    assert!(
        fs::metadata(&reserve).unwrap().len() < 64 << 20,
        "the reserve file shrank"
    );
    wait_for("the withdrawal at the neighbour", || {
        !is_shown(neighbour, "uelzen/kuubu")
    });
    assert!(
        !is_shown(uelzen, "luechow-dannenberg/werkstatt"),
        "replication is paused"
    );

    // Simulate another process using up the reserve. Deleting the file would free its space for a
    // moment, in which replication could resume.
    let taken = uelzen.tmpfs_path("taken");
    fs::rename(&reserve, &taken).unwrap();
    fill_disk(&filler);
    wait_check_level(uelzen, port, "disk_full", 2);
    withdraw(uelzen, "lotse").fails(40, "disk_full");
    assert_eq!(
        uelzen.search("Grillplatz"),
        ["uelzen/lotse"],
        "it can still be searched"
    );

    fs::remove_file(&filler).unwrap();
    fs::remove_file(&taken).unwrap();
    let freed = Instant::now();
    wait_check_level(uelzen, port, "disk_full", 0);
    wait_for("replication to resume", || !is_paused());
    wait_for("the entry published in the meantime", || {
        is_shown(uelzen, "luechow-dannenberg/werkstatt")
    });
    withdraw(uelzen, "lotse").ok();
    println!(
        "the node recovered {:.1} s after space was freed",
        freed.elapsed().as_secs_f64()
    );
    assert_eq!(town.nodes[0].stop(), 0);
}

#[test]
#[ignore = "needs user namespaces"]
fn low_disk_keeps_no_recall_out() {
    let mut town = Town::founded(2);
    town.nodes[1].set("assets.free_min", "64MiB");
    town.nodes[1].mount_tmpfs(None, 640);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let [uelzen, hub] = &town.nodes[..] else {
        unreachable!()
    };
    publish(uelzen, "kuubu", 50_000);
    publish(uelzen, "zwei", 3_000_000);
    let has_copy = |bytes: usize| {
        let mut files = fs::read_dir(hub.tmpfs_path("blobs/files")).unwrap();
        files.any(|file| file.unwrap().metadata().unwrap().len() == bytes as u64)
    };
    wait_for("the copies", || has_copy(50_000) && has_copy(3_000_000));

    let filler = hub.tmpfs_path("filler");
    let leave_free = |mebibytes: u64| {
        fill_disk(&filler);
        let file = fs::File::options().write(true).open(&filler).unwrap();
        let bytes = file.metadata().unwrap().len();
        file.set_len(bytes - (mebibytes << 20)).unwrap();
    };
    leave_free(28);
    run_line(uelzen, "recall kuubu@2.1.0 --reason Fehler").ok();
    publish(uelzen, "drei", 50_002);
    wait_for("the changes", || is_shown(hub, "uelzen/drei"));
    let refused = run_line(hub, "download uelzen/kuubu@2.1.0 --to kopie");
    assert_refused(&refused, &["recalled"]);
    wait_check(hub, "copies_refused");
    assert_says(&hub.line("status"), &["lower assets.total"]);

    // Dropping the large copy would make up for the other program.
    leave_free(63);
    let refused = run_line(hub, "download uelzen/drei --to kopie");
    assert_eq!(
        [50_000, 3_000_000, 50_002].map(has_copy),
        [true, true, false]
    );
    assert_refused(&refused, &["lower assets.total"]);

    // The last megabytes are for our own publications.
    leave_free(12);
    let planned = run_line(hub, "download uelzen/zwei --to kopie --dry-run");
    assert_says(&planned, &["would not learn of a recall"]);
    uelzen.publish_service("bus", "Rufbus");
    wait_for("the warning", || {
        let planned = run_line(hub, "download uelzen/zwei --to kopie --dry-run");
        (planned.stdout + &planned.stderr).contains("has not received")
    });
    assert!(!is_shown(hub, "uelzen/bus"));
}

/// The store is on a separate disk, so the node gets no warning before that disk fills up.
#[test]
#[ignore = "needs user namespaces"]
fn node_recovers_from_a_full_disk() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    fs::create_dir(node.home.join("elsewhere")).unwrap();
    fs::rename(
        node.home.join("store.redb"),
        node.home.join("elsewhere/store.redb"),
    )
    .unwrap();
    symlink("elsewhere/store.redb", node.home.join("store.redb")).unwrap();
    node.mount_tmpfs(Some("elsewhere"), 24);
    node.start();
    node.wait_ready();
    let filler = node.tmpfs_path("elsewhere/filler");
    fill_disk(&filler);
    let long = "Ein Satz, der Platz braucht. ".repeat(150);
    let publish = |number: usize| {
        let text = service(&format!("Dienst {number}"))
            .replace("Gemeinden, Vereine", &format!("{long}Gemeinden, Vereine"));
        node.write_draft(&format!("dienst-{number}"), &text);
        node.publish_with(&["--yes", "--no-input", "--json"])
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
    assert_eq!(node.wait_exit(), Some(40));
    fs::remove_file(&filler).unwrap();
    node.start();
    node.wait_ready();
    node.publish();
    let total = node.data("search Grillplatz")["total"].clone();
    assert_eq!(
        total,
        acknowledged + 1,
        "acknowledged entries survive, and the failed one can be published"
    );
}

#[test]
fn exits_on_disk_error_and_recovers() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.write_draft("raeume", &service("Räume"));
    // A file size limit is the only way to provoke a write error without a dedicated device.
    node.spawn_wrapped(&["sh", "-c", "trap '' XFSZ; exec \"$0\" \"$@\""]);
    node.wait_ready();
    let limit = std::process::Command::new("prlimit")
        .args(["--fsize=4096:", "--pid", &node.pid().to_string()])
        .status()
        .unwrap();
    assert!(limit.success());
    assert_ne!(
        node.publish_with(&["--yes", "--no-input", "--json"]).code,
        0
    );
    assert_eq!(node.wait_exit(), Some(1));
    node.start();
    node.wait_ready();
    node.publish();
    assert_eq!(node.search("Grillplatz"), ["uelzen/raeume"]);
}

#[test]
#[ignore = "needs user namespaces"]
fn node_keeps_working_when_the_index_disk_is_full() {
    let mut town = Town::founded(1);
    let port = enable_metrics(&town.nodes[0]);
    let node = &mut town.nodes[0];
    node.mount_tmpfs(Some("index"), 12);
    node.start();
    node.wait_ready();
    node.write_draft("raeume", &service("Räume"));
    node.publish();
    assert_eq!(node.search("Grillplatz"), ["uelzen/raeume"]);
    let filler = node.tmpfs_path("index/filler");
    fill_disk(&filler);
    node.write_draft("werkstatt", &service("Werkstatt"));
    node.publish();
    wait_check_level(node, port, "part_failed", 2);
    let status = node.line("status");
    assert!(status.stdout.contains("the search index"), "{status:?}");
    assert_eq!(
        node.search("Räume"),
        ["uelzen/raeume"],
        "entries indexed earlier are still found"
    );
    node.line("show werkstatt").ok();
    fs::remove_file(&filler).unwrap();
    wait_check_level(node, port, "part_failed", 0);
    wait_for("the new entry", || {
        node.search("Werkstatt") == ["uelzen/werkstatt"]
    });
    wait_check_level(node, port, "index_rebuilding", 0);
}
