//! Handling of files after a thief has published with a stolen key.

use std::fs;

use kreisnetz_blobs::{BlobStore, Limits, RetentionReason};
use serde_json::Value;

use crate::town::{CommandOutput, Node, Town, wait_for};

const FORGED: &str = "uelzen/loot";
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
    wait_for(&format!("{reference} {version} at {}", node.slug), || {
        let shown = node.run(&["show", reference, "--json"]);
        shown.code == 0 && shown.stdout.contains(&format!("\"{version}\""))
    });
}

fn save(node: &Node, reference: &str) -> CommandOutput {
    let to = node.home.with_extension("saved");
    let to = to.to_str().unwrap();
    node.run(&[
        "show", reference, "--file", "data.txt", "-o", to, "--yes", "--json",
    ])
}

fn adopt(node: &Node, reference: &str, more: &[&str]) -> CommandOutput {
    node.run(&[&["adopt", reference, "--yes", "--json"], more].concat())
}

fn items(node: &Node, command: &str) -> Vec<Value> {
    let answer = node.run(&[command, "--json"]).ok().json();
    answer["data"]["items"].as_array().unwrap().clone()
}

/// Returns the entry and version of each inbox warning about unconfirmed files.
fn unconfirmed_reports(node: &Node) -> Vec<[Value; 2]> {
    let items = items(node, "inbox").into_iter();
    items
        .filter(|item| item["what"] == "files_unconfirmed")
        .map(|item| [item["ref"].clone(), item["version_before"].clone()])
        .collect()
}

#[test]
fn files_published_with_stolen_key_are_quarantined() {
    let [owner, adopter, reader, copier] = [0, 1, 2, 3];
    let mut town = Town::founded(4);
    for index in [owner, reader, copier] {
        let words = ["config", "set", "assets.steward", "false"];
        town.nodes[index].run(&words).ok();
    }
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    town.nodes[adopter].publish();
    publish_asset(&town.nodes[owner], "honest", "1.0.0");
    for index in [adopter, reader] {
        wait_version(&town.nodes[index], HONEST, "1.0.0");
    }
    adopt(&town.nodes[adopter], HONEST, &[]).ok();
    save(&town.nodes[reader], HONEST).ok();

    // The thief publishes a version that gets adopted. The thief then replaces it with a version
    // that is downloaded but not adopted.
    town.nodes[owner].stop();
    let mut thief = town.clone_node(owner);
    thief.start();
    thief.wait_ready();
    publish_asset(&thief, "loot", "6.6.6");
    wait_version(&town.nodes[adopter], FORGED, "6.6.6");
    wait_for("the adoption", || {
        adopt(&town.nodes[adopter], FORGED, &[]).code == 0
    });
    publish_asset(&thief, "loot", "6.6.7");
    wait_version(&town.nodes[reader], FORGED, "6.6.7");
    wait_for("the download", || {
        save(&town.nodes[reader], FORGED).code == 0
    });
    thief.stop();

    // Honest nodes never request a replaced version, so the test has to provoke such a request. A
    // county that the adopter has blocked publishes the same files and goes offline. The reader
    // then requests the files from their steward, which is the adopter.
    let copy = format!("{}/copy", town.nodes[copier].slug);
    let block = ["trust", town.nodes[copier].slug, "--block", "--yes"];
    town.nodes[copier].publish();
    wait_for("the block", || town.nodes[adopter].run(&block).code == 0);
    publish_asset(&town.nodes[copier], "copy", "6.6.6");
    wait_version(&town.nodes[reader], &copy, "6.6.6");
    town.nodes[copier].stop();
    let try_adopt = |town: &Town| adopt(&town.nodes[reader], &copy, &["--dry-run"]).code;
    // The files of a replaced version are served only if its use is public.
    wait_for("the private version to be withheld", || {
        try_adopt(&town) == 30
    });
    adopt(&town.nodes[adopter], FORGED, &["--publish-version"]).ok();
    wait_for("the adopter to serve the files", || try_adopt(&town) == 0);
    assert!(unconfirmed_reports(&town.nodes[adopter]).is_empty());

    town.nodes[reader].stop();
    town.nodes[owner].recover(&["--drop", "loot"]).ok();
    town.nodes[owner].start();
    wait_for("the adopter's message", || {
        !unconfirmed_reports(&town.nodes[adopter]).is_empty()
    });
    town.nodes[reader].start();
    town.nodes[reader].wait_ready();
    wait_for("the reader's message", || {
        !unconfirmed_reports(&town.nodes[reader]).is_empty()
    });
    assert_eq!(
        unconfirmed_reports(&town.nodes[reader]),
        [[FORGED, "6.6.7"]]
    );
    save(&town.nodes[reader], FORGED).fails(21, "files_unconfirmed");
    town.nodes[reader].wait_peers(2);
    wait_for("the refusal to peers", || try_adopt(&town) == 30);

    town.nodes[adopter].stop();
    assert_eq!(
        unconfirmed_reports(&town.nodes[adopter]),
        [[FORGED, "6.6.6"]]
    );
    town.nodes[adopter].start();
    let adopter = &town.nodes[adopter];
    adopter.wait_ready();
    let flags: Vec<_> = items(adopter, "adoptions")
        .iter()
        .map(|item| item["files_unconfirmed"] == true)
        .collect();
    assert_eq!(flags, [false, true]);
    save(adopter, HONEST).ok();
    let again = adopt(adopter, FORGED, &[]).ok().json();
    assert_eq!(again["warnings"][0]["slug"], "files_unconfirmed");
    assert_eq!(again["data"]["total_bytes"], 0);
    let is_failing = || {
        adopter
            .failing_checks()
            .contains(&"files_unconfirmed".into())
    };
    assert!(is_failing());
    adopt(
        adopter,
        FORGED,
        &["--stage", "ended", "--ended-reason", "replaced"],
    )
    .ok();
    wait_for("the end of the warning", || !is_failing());
}

/// Returns the digests of the manifests that the node retains for `reason`.
pub(crate) fn retained_for(node: &Node, reason: RetentionReason) -> Vec<String> {
    let store = BlobStore::open(&node.home.join("blobs"), Limits::default()).unwrap();
    let kept = store.retained().into_iter();
    kept.filter(|(_, kept)| kept.reasons.contains(&reason))
        .map(|(digest, _)| digest.to_string())
        .collect()
}

#[test]
fn keeps_original_files_when_key_theft_is_suspected() {
    let mut town = Town::founded(2);
    let mut thief = town.clone_node(0);
    let [owner, steward] = &mut town.nodes[..] else {
        unreachable!()
    };
    owner.start();
    owner.wait_responsive();
    publish_asset(owner, "honest", "1.0.0");
    let mut own = Vec::new();
    wait_for("the own files", || {
        own = retained_for(owner, RetentionReason::Own);
        !own.is_empty()
    });
    owner.stop();

    thief.start();
    steward.start();
    thief.wait_ready();
    for version in ["6.6.5", "6.6.6", "6.6.7"] {
        publish_asset(&thief, "honest", version);
    }
    wait_version(steward, HONEST, "6.6.7");
    wait_for("the steward's copy", || save(steward, HONEST).code == 0);
    thief.stop();

    owner.start();
    wait_for("the thief's files", || {
        !retained_for(owner, RetentionReason::Stewarded).is_empty()
    });
    assert_eq!(retained_for(owner, RetentionReason::Own), own);
    wait_for("the files of the lost entry", || {
        let saved = fs::read_dir(owner.home.join("conflicts"))
            .into_iter()
            .flatten();
        saved.flatten().any(|folder| {
            fs::read(folder.path().join("data.txt")).is_ok_and(|bytes| bytes == b"1.0.0")
        })
    });

    owner
        .run(&["acknowledge", "--json"])
        .fails(2, "missing_input");
    let stewarded = retained_for(owner, RetentionReason::Stewarded);
    let done = owner.run(&["acknowledge", "--yes", "--json"]).ok().json();
    assert_ne!(done["data"]["foreign_heads"]["count"], 0);
    wait_for("the release", || {
        retained_for(owner, RetentionReason::Own) == stewarded
    });
}
