//! Handling of files after a thief has published with a stolen key.

use std::fs;

use kreisnetz_blobs::{BlobStore, Limits};
use serde_json::Value;

use crate::retention::has_file;
use crate::town::{CommandOutput, Node, Town, wait_for};

const HONEST: &str = "uelzen/honest";

/// Publishes an asset with a single file that contains `version`.
pub(crate) fn publish_asset(node: &Node, slug: &str, version: &str) {
    let folder = node.home.join("drafts").join(slug);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("data.txt"), version).unwrap();
    let draft = crate::assets::DRAFT
        .replace("2.1.0", version)
        .replace("\"daten\"", "\"data.txt\"");
    node.write_draft(slug, &draft);
    node.publish();
}

pub(crate) fn wait_version(node: &Node, reference: &str, version: &str) {
    node.wait(&format!("show {reference}"), |shown| {
        shown["version"] == version
    });
}

fn save(node: &Node, reference: &str) -> CommandOutput {
    let to = node.home.with_extension("saved");
    let to = to.to_str().unwrap();
    node.run(&[
        "show", reference, "--file", "data.txt", "-o", to, "--yes", "--json",
    ])
}

fn items(node: &Node, command: &str) -> Vec<Value> {
    let answer = node.data(command);
    answer["items"].as_array().unwrap().clone()
}

/// Returns the kind and the entry of each message in the inbox.
fn messages(node: &Node) -> Vec<String> {
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let items = items(node, "inbox").into_iter();
    items
        .map(|item| text(&item["what"]) + " " + &text(&item["ref"]))
        .collect()
}

fn adopt(node: &Node, reference: &str) {
    wait_for("the adoption", || {
        node.run(&["adopt", reference, "--yes"]).code == 0
    });
}

#[test]
fn recovery_warns_of_the_files_of_a_thief() {
    let mut town = Town::started(2);
    for slug in ["honest", "untouched"] {
        publish_asset(&town.nodes[0], slug, "1.0.0");
    }
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    let [owner, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    thief.start();
    thief.wait_ready();
    for slug in ["honest", "loot"] {
        publish_asset(&thief, slug, "6.6.6");
        wait_version(adopter, &format!("uelzen/{slug}"), "6.6.6");
    }
    for reference in [HONEST, "uelzen/loot", "uelzen/untouched"] {
        adopt(adopter, reference);
    }
    thief.stop();

    owner.recover(&["--stolen", "--put-back=false"]).ok();
    owner.start();
    wait_version(adopter, HONEST, "1.0.0");
    let mut warnings = messages(adopter);
    assert!(!warnings.iter().any(|message| message.starts_with("recall")));
    warnings.retain(|message| message.starts_with("unlisted"));
    warnings.sort();
    assert_eq!(warnings, ["unlisted uelzen/honest", "unlisted uelzen/loot"]);
}

#[test]
fn everything_that_a_thief_erased_is_recovered() {
    let mut town = Town::started(2);
    publish_asset(&town.nodes[0], "honest", "1.0.0");
    town.nodes[0].publish_service("lotse", "Lotse");
    wait_for("the copy", || has_file(&town.nodes[1], "1.0.0"));
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    thief.start();
    thief.wait_ready();
    // Overwriting comes first, so that the erased version is not the real one.
    publish_asset(&thief, "honest", "6.6.6");
    for slug in ["honest", "lotse"] {
        thief.withdraw(slug, "personal-data");
    }
    wait_for("the erasure", || {
        !has_file(&town.nodes[1], "1.0.0") && town.nodes[1].title("uelzen/lotse").is_none()
    });
    thief.stop();
    // The files must not depend on the drafts.
    fs::remove_dir_all(town.nodes[0].home.join("drafts/honest")).unwrap();
    town.nodes[0].start();
    wait_for("the merge", || {
        town.nodes[0].title("uelzen/lotse").is_none()
    });
    town.nodes.iter_mut().for_each(|node| _ = node.stop());
    town.advance_days(10);
    town.nodes.iter_mut().for_each(Node::start);

    let folder = town.folder().to_owned();
    let [owner, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    owner.wait_responsive();
    owner.line("sync").ok();
    let backup = owner
        .run(&["backup", "create", folder.to_str().unwrap(), "--json"])
        .ok()
        .json();
    owner.stop();
    let other_before = {
        other.stop();
        other.snapshot()
    };
    // From a backup, the erasures would stay without an answer.
    let backup = backup["data"]["file"].as_str().unwrap();
    for flags in [
        &["--stolen", "--put-back=false"][..],
        &["--stolen", "--from", backup, "--keep", "honest@1.0.0,lotse"],
    ] {
        other.start();
        other.wait_ready();
        owner.recover(flags).ok();
        assert!(crate::retention::has_file(owner, "1.0.0"));
        owner.listen();
        owner.start();
        other.wait_title("uelzen/lotse", "Lotse");
        wait_for("the files", || has_file(other, "1.0.0"));
        owner.stop();
        other.stop();
        fs::remove_dir_all(&owner.home).unwrap();
        other.restore(&other_before);
    }
}

#[test]
fn adopter_is_warned_of_an_old_key_and_keeps_its_copy() {
    let mut town = Town::started(2);
    publish_asset(&town.nodes[0], "honest", "1.0.0");
    adopt(&town.nodes[1], HONEST);
    town.nodes.iter_mut().for_each(|node| _ = node.stop());
    town.advance_days(200);
    town.nodes.iter_mut().for_each(Node::start);
    let [finder, adopter] = &town.nodes[..] else {
        unreachable!()
    };
    finder.wait_ready();
    publish_asset(finder, "honest", "6.6.6");
    wait_version(adopter, HONEST, "6.6.6");
    assert_eq!(messages(adopter)[0], "publisher_returned uelzen/honest");

    adopter.line("trust uelzen --block --yes").ok();
    wait_for("the block", || {
        messages(adopter)[0] == "blocked uelzen/honest"
    });
    let to = adopter.home.with_extension("out");
    adopter
        .run(&[
            "download",
            HONEST,
            "--despite-recall",
            "-o",
            to.to_str().unwrap(),
        ])
        .ok();
    assert_eq!(fs::read(to.join("data.txt")).unwrap(), b"1.0.0");
}

/// Returns the ids of the file sets that the node keeps for a purpose, such as `Own` or `Retired`.
pub(crate) fn retained_for(node: &Node, purpose: &str) -> Vec<String> {
    let store = BlobStore::open(&node.home.join("blobs"), Limits::default()).unwrap();
    let kept = store.kept().into_iter();
    kept.filter(|(_, kept)| format!("{:?}", kept.retention.purpose).starts_with(purpose))
        .map(|(id, _)| id.to_string())
        .collect()
}

#[test]
fn keeps_original_files_when_key_theft_is_suspected() {
    let mut town = Town::founded(2);
    let mut thief = town.clone_node(0);
    let [owner, keeper] = &mut town.nodes[..] else {
        unreachable!()
    };
    owner.start();
    owner.wait_responsive();
    publish_asset(owner, "honest", "1.0.0");
    let mut own = Vec::new();
    wait_for("the own files", || {
        own = retained_for(owner, "Own");
        !own.is_empty()
    });
    owner.stop();

    thief.start();
    keeper.start();
    thief.wait_ready();
    for version in ["6.6.5", "6.6.6", "6.6.7"] {
        publish_asset(&thief, "honest", version);
    }
    wait_version(keeper, HONEST, "6.6.7");
    wait_for("the keeper's copy", || save(keeper, HONEST).code == 0);
    thief.stop();

    owner.start();
    wait_for("the thief's files", || {
        !retained_for(owner, "Keeper").is_empty()
    });
    assert_eq!(retained_for(owner, "Own"), own);
    // The merge lists the releases of both machines.
    wait_version(owner, HONEST, "6.6.7");
    let saved = crate::software::download(owner, &format!("{HONEST}@1.0.0"));
    assert_eq!(fs::read(saved.path().join("data.txt")).unwrap(), b"1.0.0");

    owner.line("acknowledge --json").fails(2, "missing_input");
    let copies = retained_for(owner, "Keeper");
    let done = owner.data("acknowledge --yes");
    assert_ne!(done["foreign_heads"]["count"], 0);
    wait_for("the thief's files to count as ours", || {
        let own = retained_for(owner, "Own");
        copies.iter().all(|set| own.contains(set))
    });
}
