//! Which files a publisher can release under which version, before and after a recall.

use std::fs;

use serde_json::Value;

use crate::compromised_keys::wait_version;
use crate::software::{assert_refused, assert_says, run};
use crate::town::{CommandOutput, Node, Town};

pub(crate) const GUIDE: &str = "uelzen/leitfaden";
pub(crate) const RECALLED_FILES: &[&str] = &["files of the recalled version"];
const USED: &[&str] = &["already been published with other files"];

/// Publishes a guide whose only file contains `text`.
pub(crate) fn share(node: &Node, text: &str, flags: &str) -> CommandOutput {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("leitfaden.txt"), text).unwrap();
    let line = format!("publish leitfaden.txt --title Leitfaden --licence CC0-1.0 --yes {flags}");
    run(node, folder.path(), line.trim_end())
}

pub(crate) fn recall(node: &Node, flags: &[&str]) -> CommandOutput {
    node.run(&[&["recall", GUIDE, "--reason", "Fehlerhaft", "--yes"], flags].concat())
}

pub(crate) fn shown(node: &Node) -> Value {
    node.run(&["show", GUIDE, "--json"]).ok().json()["data"].take()
}

#[test]
fn recalled_files_do_not_return_under_a_later_version() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "falsch", "--version 1.0").ok();
    share(node, "richtig", "--version 1.1").ok();
    // The digests are in no draft, and must outlast an edit.
    let text = node.text_of("leitfaden");
    assert!(!text.contains("digest"), "{text}");
    node.write_draft("leitfaden", &(text + "keywords = ['Deich']"));
    node.publish();

    recall(node, &["--versions", "1.0"]).ok();
    assert_refused(&share(node, "falsch", "--version 1.2"), RECALLED_FILES);
    assert_says(
        &share(node, "anders", "--version 1.0.1 --allow-older").ok(),
        &["will count as recalled"],
    );
    node.withdraw("leitfaden", "mistake");
    assert_refused(&share(node, "falsch", "--version 1.2"), RECALLED_FILES);

    node.run(&["recall", GUIDE, "--all-clear", "Fehlalarm", "--yes"])
        .ok();
    share(node, "falsch", "--version 1.2").ok();
}

#[test]
fn versions_are_ordered_by_numbers_and_by_history() {
    let town = Town::started(1);
    let release = |version: &str| share(&town.nodes[0], version, &format!("--version {version}"));
    for (version, older) in [
        ("1.3.3", "1.2.1"),
        ("2.5.0-ue47", "2.5.0-ue45"),
        ("3.1.2044", "3.1.9"),
        ("3.2.0", "3.1.2045"),
        ("Herbst", "3.2.0"),
    ] {
        release(version).ok();
        assert_refused(&release(older), &["--allow-older"]);
    }
}

#[test]
fn version_stays_taken_after_undo() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "eins", "--version 1.0").ok();
    assert_refused(&share(node, "zwei", ""), USED);
    share(node, "zwei", "--version 1.1").ok();

    node.run(&["undo", "--yes"]).ok();
    assert_eq!(shown(node)["version"], "1.0");
    assert_refused(&share(node, "drei", "--version 1.1"), USED);
    assert_says(
        &recall(node, &["--dry-run"]).ok(),
        &["covers version 1.0, 1.1"],
    );
    share(node, "zwei", "--version 1.1").ok();
}

#[test]
fn corrected_edition_is_numbered_and_not_recalled() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "falsch", "").ok();
    recall(node, &[]).ok();
    assert_eq!(shown(node)["recalled"], true);

    for (text, version) in [("richtig", "1"), ("richtig", "1"), ("besser", "2")] {
        share(node, text, "").ok();
        assert_eq!(shown(node)["version"], version);
        assert_eq!(shown(node)["recalled"], false);
    }
    assert_refused(&share(node, "falsch", ""), RECALLED_FILES);
    node.run(&[
        "recall",
        GUIDE,
        "--versions=0",
        "--all-clear=Fehlalarm",
        "--yes",
    ])
    .ok();
}

#[test]
fn recall_asks_for_versions_that_it_cannot_know() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    for number in 1..=12 {
        share(node, &number.to_string(), &format!("--version r{number}")).ok();
    }
    assert_refused(&recall(node, &[]), &["--versions"]);
    assert_refused(&recall(node, &["--versions", "=r1"]), &["--allow-unknown"]);
    recall(node, &["--versions", "=r1", "--allow-unknown"]).ok();

    node.converse(
        &["recall", GUIDE, "--reason", "Fehlerhaft"],
        "=r1, r12\ny\n",
    )
    .ok();
    assert_eq!(shown(node)["recalled"], true);
}

#[test]
fn clean_files_are_released_again_after_a_theft() {
    let mut town = Town::started(2);
    share(&town.nodes[0], "sauber", "--version 1.0").ok();
    wait_version(&town.nodes[1], GUIDE, "1.0");
    crate::software::download(&town.nodes[1], GUIDE);
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    let [owner, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    thief.start();
    thief.wait_ready();
    // The withdrawal frees the owner's version for other files.
    thief.withdraw("leitfaden", "mistake");
    share(&thief, "sauber", "--version 0.9").ok();
    wait_version(other, GUIDE, "0.9");
    share(&thief, "vergiftet", "--version 1.0").ok();
    wait_version(other, GUIDE, "1.0");
    thief.stop();

    owner.recover(&["--stolen"]).ok();
    owner.start();
    owner.wait_ready();
    assert_eq!(shown(owner)["recalled"], true);
    share(owner, "sauber", "--version 1.0.1").ok();
    assert_eq!(shown(owner)["recalled"], false);
    wait_version(other, GUIDE, "1.0.1");
    crate::software::download(other, GUIDE);
    assert_refused(&share(owner, "vergiftet", "--version 1.1"), RECALLED_FILES);
}

#[test]
fn recovery_recalls_an_edition_that_the_thief_has_undone() {
    let mut town = Town::started(2);
    share(&town.nodes[0], "sauber", "").ok();
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    let [owner, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    thief.start();
    thief.wait_ready();
    share(&thief, "vergiftet", "").ok();
    wait_version(other, GUIDE, "1");
    crate::software::download(other, GUIDE);
    thief.run(&["undo", "--yes"]).ok();
    crate::town::wait_for("the undo", || shown(other)["version"] != "1");
    thief.stop();

    owner.recover(&["--stolen"]).ok();
    owner.start();
    owner.wait_ready();
    assert_eq!(shown(owner)["recalled"], false);
    share(owner, "ergänzt", "").ok();
    wait_version(other, GUIDE, "2");
    assert!(other.failing_checks().contains(&"recalled".to_owned()));
}
