//! Files last: damage is found and repaired.

mod years;

use std::fs;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;
use std::time::Duration;

use serde_json::{Value, json};

use crate::assets::{DRAFT, random_bytes};
use crate::compromised_keys::{publish_asset, retained_for, wait_version};
use crate::retention::has_file;
use crate::software::{assert_says, download};
use crate::town::{COUNTIES, CommandOutput, Node, Town, wait_for};

const ASSET: &str = "uelzen/kuubu";
const GROUP_BYTES: usize = 16 * 1024;
/// Size of the file in [`ASSET`].
const BYTES: usize = 20 * GROUP_BYTES;

/// Drafts an asset with one file. Tests tell their files apart by size.
pub(crate) fn write(node: &Node, slug: &str, bytes: usize) {
    let folder = node.home.join("drafts").join(slug);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("daten.bin"), random_bytes(bytes, bytes)).unwrap();
    node.write_draft(slug, &DRAFT.replace("\"daten\"", "\"daten.bin\""));
}

pub(crate) fn publish(node: &Node, slug: &str, bytes: usize) {
    write(node, slug, bytes);
    node.publish();
}

fn blob_files(node: &Node, folder: &str) -> Vec<PathBuf> {
    let files = fs::read_dir(node.home.join("blobs").join(folder)).unwrap();
    files.map(|file| file.unwrap().path()).collect()
}

fn stored(node: &Node, bytes: usize) -> Option<PathBuf> {
    let suffix = format!("-{bytes}");
    blob_files(node, "files")
        .into_iter()
        .find(|path| path.to_str().unwrap().ends_with(&suffix))
}

pub(crate) fn is_intact(node: &Node, bytes: usize) -> bool {
    stored(node, bytes).and_then(|path| fs::read(path).ok()) == Some(random_bytes(bytes, bytes))
}

fn damage(node: &Node, bytes: usize, group: usize) {
    let file = fs::File::options()
        .write(true)
        .open(stored(node, bytes).unwrap());
    file.unwrap()
        .write_all_at(b"rot", (group * GROUP_BYTES) as u64)
        .unwrap();
}

pub(crate) fn fails(node: &Node, check: &str) -> bool {
    node.failing_checks().iter().any(|id| id == check)
}

#[track_caller]
pub(crate) fn wait_check(node: &Node, check: &str) {
    wait_for(&format!("{check} at {}", node.slug), || fails(node, check));
}

fn start(nodes: &mut [Node]) {
    nodes.iter_mut().for_each(Node::start);
    nodes.iter().for_each(Node::wait_responsive);
}

fn stop(nodes: &mut [Node]) {
    for node in nodes {
        node.stop();
    }
}

/// Returns stopped nodes that all hold [`ASSET`].
fn holders(count: usize) -> Town {
    let mut town = Town::started(count);
    publish(&town.nodes[0], "kuubu", BYTES);
    wait_for("the own files", || {
        !retained_for(&town.nodes[0], "Own").is_empty()
    });
    for node in &town.nodes[1..] {
        wait_for("a copy", || node.log().contains("files_kept"));
    }
    for node in &town.nodes {
        node.set("backup.dir", "backups");
    }
    stop(&mut town.nodes);
    town
}

fn back_up(node: &Node) -> CommandOutput {
    node.line("backup create --json")
}

fn file_of(backup: &CommandOutput) -> String {
    backup.json()["data"]["file"].as_str().unwrap().to_owned()
}

#[test]
fn backup_names_a_damaged_file_and_keeps_the_last_complete_one() {
    let mut town = holders(1);
    town.nodes[0].set("backup.keep", "1");
    let complete = file_of(&back_up(&town.nodes[0]).ok());
    damage(&town.nodes[0], BYTES, 3);

    for _ in 0..2 {
        town.advance_days(1);
        let created = back_up(&town.nodes[0]);
        let verified = town.nodes[0].run(&["backup", "verify", &file_of(&created)]);
        for output in [created, verified] {
            assert_eq!(output.code, 3);
            assert_says(&output, &["kuubu/daten.bin"]);
        }
    }
    assert_eq!(
        fs::read_dir(town.nodes[0].home.join("backups"))
            .unwrap()
            .count(),
        2
    );

    town.advance_days(30);
    start(&mut town.nodes);
    wait_check(&town.nodes[0], "files_damaged");
    stop(&mut town.nodes);
    town.nodes[0]
        .run(&["backup", "restore", &complete, "--files-only"])
        .ok();
    assert!(is_intact(&town.nodes[0], BYTES));
    back_up(&town.nodes[0]).ok();
}

#[test]
fn damaged_copy_is_never_saved_and_then_fetched_again() {
    let mut town = Town::founded(2);
    let folder = town.folder().join("saved");
    town.nodes[1].timing.scrub_delay = Duration::from_hours(1);
    start(&mut town.nodes);
    let [publisher, reader] = &mut town.nodes[..] else {
        unreachable!()
    };
    publish(publisher, "kuubu", BYTES);
    wait_version(reader, ASSET, "2.1.0");
    download(reader, ASSET);

    // The download must be the first to find the damage, or it repairs the copy before saving it.
    // So there is no scrub, and no publisher that asks for a random group as proof.
    publisher.stop();
    damage(reader, BYTES, 3);
    let refused = reader.run(&[
        "download",
        ASSET,
        "--to",
        folder.to_str().unwrap(),
        "--json",
    ]);
    assert_eq!(refused.json()["error"]["slug"], "files_incomplete");
    assert!(!folder.exists());

    publisher.start();
    publisher.wait_ready();
    let saved = fs::read(download(reader, ASSET).path().join("daten.bin"));
    assert!(saved.unwrap() == random_bytes(BYTES, BYTES));
}

#[test]
fn damaged_copies_repair_each_other() {
    let mut town = holders(3);
    // Each of the three groups is intact at only one node.
    for (node, groups) in town.nodes.iter().zip([[1, 2], [2, 3], [1, 3]]) {
        for group in groups {
            damage(node, BYTES, group);
        }
    }

    town.advance_days(30);
    start(&mut town.nodes);

    for node in &town.nodes {
        node.wait("status", |status| status["files"]["repairs"] == 1);
        assert!(is_intact(node, BYTES));
        assert!(node.log().contains("files_repaired"));
    }
}

#[test]
fn emptied_record_is_rebuilt() {
    let mut town = holders(2);
    let [record] = &blob_files(&town.nodes[1], "kept")[..] else {
        panic!("one record")
    };
    fs::write(record, "").unwrap();

    // The file outlasts the time in which nobody can supply its manifest.
    start(&mut town.nodes[1..]);
    wait_for("the first round", || {
        town.nodes[1].log().contains("record_damaged")
    });
    assert!(is_intact(&town.nodes[1], BYTES));

    start(&mut town.nodes[..1]);
    wait_for("the record", || fs::metadata(record).unwrap().len() > 0);
    assert!(is_intact(&town.nodes[1], BYTES));
}

#[test]
fn adopted_files_are_fetched_again_and_backed_up_once_superseded() {
    let mut town = Town::founded(2);
    town.nodes[1].set("assets.keep_copies", "false");
    town.nodes[1].set("backup.dir", "backups");
    start(&mut town.nodes);
    let [publisher, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    publish(publisher, "kuubu", BYTES);
    wait_version(adopter, ASSET, "2.1.0");
    adopter.run(&["adopt", ASSET, "--yes"]).ok();

    adopter.stop();
    fs::remove_file(stored(adopter, BYTES).unwrap()).unwrap();
    adopter.start();
    wait_for("the adopted file", || is_intact(adopter, BYTES));

    publish_asset(publisher, "kuubu", "3.0.0");
    wait_version(adopter, ASSET, "3.0.0");
    let backup = file_of(&back_up(adopter).ok());
    adopter.stop();
    adopter
        .run(&["backup", "restore", &backup, "--replace", "--yes"])
        .ok();
    adopter.recover(&[]).ok();
    adopter.start();
    wait_version(adopter, ASSET, "3.0.0");

    let saved = download(adopter, &format!("{ASSET}@2.1.0"));
    let found = crate::software::sh(saved.path(), "find . -name daten.bin -size +300k");
    assert!(found.contains("daten.bin"));
}

/// Lets the second node adopt [`ASSET`] 2.1.0, which 3.0.0 then replaces.
fn adopt_and_supersede(nodes: &mut [Node]) {
    nodes[1].set("backup.dir", "backups");
    start(nodes);
    publish(&nodes[0], "kuubu", BYTES);
    wait_version(&nodes[1], ASSET, "2.1.0");
    nodes[1].run(&["adopt", ASSET, "--yes"]).ok();
    publish_asset(&nodes[0], "kuubu", "3.0.0");
    wait_version(&nodes[1], ASSET, "3.0.0");
}

/// Deletes the file of [`ASSET`] at a stopped node, and expects `backup` to bring it back.
#[track_caller]
fn assert_restores_file(node: &Node, backup: &str) {
    fs::remove_file(stored(node, BYTES).unwrap()).unwrap();
    node.run(&["backup", "restore", backup, "--files-only"])
        .ok();
    assert!(is_intact(node, BYTES));
}

#[test]
fn download_leaves_the_adopted_version_in_the_backup() {
    let mut town = Town::founded(2);
    adopt_and_supersede(&mut town.nodes);
    let adopter = &mut town.nodes[1];
    wait_for("the next round", || has_file(adopter, "3.0.0"));

    download(adopter, &format!("{ASSET}@2.1.0"));
    assert_eq!(retained_for(adopter, "Adopted").len(), 1);
    let backup = file_of(&back_up(adopter).ok());

    adopter.stop();
    assert_restores_file(adopter, &backup);
}

#[test]
fn backup_has_files_that_were_only_just_adopted() {
    let mut town = Town::founded(2);
    // No round gets to record the adoption.
    town.nodes[1].timing.round_pause = Duration::from_secs(3_600);
    adopt_and_supersede(&mut town.nodes);
    let adopter = &mut town.nodes[1];
    adopter.stop();

    let backup = file_of(&back_up(adopter).ok());
    assert_restores_file(adopter, &backup);
}

#[test]
fn newcomer_gets_a_catalog_whose_blocked_entry_is_lost() {
    let mut town = Town::started(3);
    town.nodes[0].publish_service("rufbus", "Rufbus");
    town.nodes[0].publish_service("dorfapp", "DorfApp");
    for node in &town.nodes {
        node.wait_title("uelzen/dorfapp", "DorfApp");
    }
    let bundle = town.folder().join("old.bundle");
    let bundle = bundle.to_str().unwrap();
    town.nodes[1].run(&["export", "bundle", "-o", bundle]).ok();
    town.nodes[0].stop();

    for (flag, version) in [("--block", 2), ("--unblock", 3)] {
        let file = town.folder().join(format!("{version}.cbor"));
        let file = file.to_str().unwrap();
        town.nodes[1]
            .run(&["charter", "propose", "-o", file, flag, "uelzen/rufbus"])
            .ok();
        for node in &town.nodes[1..] {
            node.run(&["charter", "sign", file, "--sheet", &node.sheet(), "--yes"])
                .ok();
        }
        town.nodes[1].run(&["charter", "take", file, "--yes"]).ok();
        for node in &town.nodes[1..] {
            wait_for("the deletion", || {
                node.log().contains("entry_blocked")
                    && node.status()["network"]["charter"]["version"] == version
            });
        }
    }

    let (ags, slug) = COUNTIES[3];
    town.join(ags, slug);
    town.nodes[3].wait_title("uelzen/dorfapp", "DorfApp");
    let shown = town.nodes[1].line("show uelzen/rufbus");
    assert!(shown.stderr.contains("was blocked"), "{shown:?}");
    let imported = town.nodes[1].run(&["import", bundle, "--dry-run"]);
    assert!(imported.stdout.contains("Would store 1"), "{imported:?}");

    town.nodes[0].start();
    town.nodes[3].wait_title("uelzen/rufbus", "Rufbus");
}

#[test]
fn log_status_and_peers_tell_who_came_and_went() {
    let mut town = Town::started(2);
    publish(&town.nodes[0], "kuubu", BYTES);
    let wait_logged = |node: &Node, event: &str| {
        wait_for(event, || {
            node.log()
                .lines()
                .any(|line| line.contains(event) && line.contains("uelzen"))
        })
    };
    wait_logged(&town.nodes[0], "catalog_signed");
    for event in ["member_connected", "catalog_stored", "files_kept"] {
        wait_logged(&town.nodes[1], event);
    }
    town.nodes[0].stop();

    let node = &town.nodes[1];
    wait_logged(node, "member_lost");
    wait_for("a failed dial", || {
        let peers = node.line("peers --json").json();
        peers["data"]["items"][0]["unreached"].is_object()
    });
    assert_eq!(node.status()["members"]["silent"], json!([]));

    stop(&mut town.nodes[1..]);
    town.advance_days(10);
    start(&mut town.nodes[1..]);
    let node = &town.nodes[1];
    let is_uelzen = |silent: &Value| {
        silent["publisher"]["slug"] == "uelzen" && silent["last_heard"].is_string()
    };
    wait_for("the silent member", || {
        is_uelzen(&node.status()["members"]["silent"][0])
    });
    assert!(is_uelzen(
        &node.line("peers --json").json()["data"]["silent"][0]
    ));
    assert_says(
        &node.run(&["show", ASSET, "--all"]),
        &["catalog revision", "Signing key", "as a trustee", "Charter"],
    );
}
