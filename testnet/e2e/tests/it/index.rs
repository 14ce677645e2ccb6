//! The search index is derived from the store. If it is damaged, the node keeps serving catalogs
//! and rebuilds it.

use std::fs::{self, File};
use std::path::Path;

use crate::prerequisites::require_root;
use crate::town::{NOBODY, Node, Town, service, wait_for};

const WORD: &str = "Grillplatz";

fn finds_entry(node: &Node) -> bool {
    node.run(&["search", WORD, "--json"]).code == 0 && node.search(WORD) == ["uelzen/landraeume"]
}

fn files(index: &Path, wanted_extension: &str) -> Vec<std::path::PathBuf> {
    let files = fs::read_dir(index)
        .unwrap()
        .map(|file| file.unwrap().path());
    files
        .filter(|path| {
            path.extension()
                .is_some_and(|found| found == wanted_extension)
        })
        .collect()
}

#[test]
fn node_starts_even_if_its_index_is_damaged() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    assert!(finds_entry(node));
    let index = node.home.join("index");
    let mut lock = None;
    for damage in [
        "cut",
        "empty",
        "lost",
        "unlisted",
        "locked",
        "file",
        "unreadable",
    ] {
        assert_eq!(node.stop(), 0, "before {damage}");
        match damage {
            "cut" => files(&index, "store").iter().for_each(|file| {
                File::options()
                    .write(true)
                    .open(file)
                    .unwrap()
                    .set_len(9)
                    .unwrap()
            }),
            "empty" => fs::write(index.join("meta.json"), "").unwrap(),
            "lost" => files(&index, "term")
                .iter()
                .for_each(|file| fs::remove_file(file).unwrap()),
            // Simulate `kill -9` during a commit, and also lose the index's list of files. The next
            // commit then finds that the files it wants to create already exist.
            "unlisted" => {
                let meta = fs::read_to_string(index.join("meta.json")).unwrap();
                let meta: serde_json::Value = serde_json::from_str(&meta).unwrap();
                let segments = meta["segments"].as_array().unwrap();
                let stamp = meta["opstamp"].as_u64().unwrap();
                for segment in segments {
                    let id = segment["segment_id"].as_str().unwrap().replace('-', "");
                    (stamp..stamp + 64).for_each(|stamp| {
                        fs::write(index.join(format!("{id}.{stamp}.del")), "").unwrap()
                    });
                }
            }
            "locked" => {
                let file = File::options()
                    .create(true)
                    .truncate(false)
                    .write(true)
                    .open(index.join(".tantivy-writer.lock"))
                    .unwrap();
                file.lock().unwrap();
                lock = Some(file);
            }
            "file" => {
                fs::remove_dir_all(&index).unwrap();
                fs::write(&index, "no folder").unwrap();
            }
            _ => {
                fs::remove_file(index.join("meta.json")).unwrap();
                fs::create_dir(index.join("meta.json")).unwrap();
            }
        }
        node.start();
        node.wait_ready();
        wait_for(&format!("the entry after {damage}"), || finds_entry(node));
        // Updating an existing entry writes to every part of the index.
        node.write_draft("landraeume", &service(&format!("LandRäume, {damage}")));
        node.publish();
        wait_for(&format!("the new title after {damage}"), || {
            node.run(&["search", WORD]).stdout.contains(damage)
        });
        drop(lock.take());
    }
}

#[test]
fn rebuilds_index_deleted_at_runtime() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    for round in 0..3 {
        // Deletion can fail while the node is writing to the index.
        wait_for("the index to be gone", || {
            fs::remove_dir_all(node.home.join("index")).is_ok()
        });
        node.write_draft(
            &format!("halle-{round}"),
            &service("Halle").replace(WORD, "Turnhalle"),
        );
        node.publish();
        wait_for("both entries", || {
            finds_entry(node) && node.search("Turnhalle").len() == round + 1
        });
    }
    assert_eq!(node.stop(), 0);
    node.start();
    node.wait_ready();
    assert!(finds_entry(node));
}

#[test]
#[ignore = "needs root"]
fn replaces_index_owned_by_root() {
    require_root();
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.chown_to(NOBODY);
    node.start();
    node.wait_ready();
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    assert_eq!(node.stop(), 0);
    assert!(
        std::process::Command::new("chown")
            .args(["-R", "0:0"])
            .arg(node.home.join("index"))
            .status()
            .unwrap()
            .success()
    );
    node.start();
    node.wait_ready();
    wait_for("the entry", || finds_entry(node));
    assert!(
        node.log().contains("index_rebuild"),
        "the rebuild is logged"
    );
}
