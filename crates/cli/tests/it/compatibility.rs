//! Data written by earlier releases. Each has a folder in `tests/data/releases` that never changes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::town::{Node, Town};

const ENTRIES: [(&str, &str); 2] = [
    ("uelzen/raeume", "Räume"),
    ("luechow-dannenberg/rufbus", "Rufbus"),
];

fn releases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/releases")
}

fn tar(folder: &Path, archive: &Path, mode: &str, members: &[&str]) {
    let mut command = Command::new("tar");
    command.current_dir(folder).arg(mode).arg(archive);
    command.args(["--no-same-owner", "--sparse"]).args(members);
    assert!(command.status().unwrap().success());
}

fn assert_has_entries(node: &Node) {
    for (reference, title) in ENTRIES {
        assert_eq!(node.title(reference).as_deref(), Some(title));
    }
}

#[test]
fn reads_the_data_of_every_release() {
    let current = releases().join(env!("CARGO_PKG_VERSION"));
    assert!(current.exists(), "run `write_fixtures` for this version");
    for release in fs::read_dir(releases()).unwrap() {
        let release = release.unwrap().path();
        let town = Town::unfounded(2);
        let [uelzen, newcomer] = &town.nodes[..] else {
            unreachable!()
        };

        tar(town.folder(), &release.join("home.tar.gz"), "-xzf", &[]);
        uelzen.run(&["migrate"]).ok();
        assert_has_entries(uelzen);
        assert_eq!(uelzen.search("Rufbus"), [ENTRIES[1].0]);

        let reader = town.visitor("reader");
        let bundle = release.join("network.bundle");
        reader.run(&["connect", bundle.to_str().unwrap()]).ok();
        assert_has_entries(&reader);

        newcomer.init("05558", &release.join("charter.cbor")).ok();
    }
}

#[test]
#[ignore = "run once for each release"]
fn write_compatibility_fixtures_for_this_release() {
    let mut town = Town::started(2);
    for (node, (reference, title)) in town.nodes.iter().zip(ENTRIES) {
        node.publish_service(reference.split_once('/').unwrap().1, title);
    }
    let uelzen = &mut town.nodes[0];
    uelzen.wait_title(ENTRIES[1].0, ENTRIES[1].1);
    uelzen.stop();

    let release = releases().join(env!("CARGO_PKG_VERSION"));
    fs::create_dir_all(releases()).unwrap();
    fs::create_dir(&release).expect("fixtures are never overwritten");
    let bundle = release.join("network.bundle");
    uelzen
        .run(&["export", "bundle", "-o", bundle.to_str().unwrap()])
        .ok();
    let home = uelzen.home.clone();
    fs::copy(home.join("charter.cbor"), release.join("charter.cbor")).unwrap();
    let members = ["--exclude=index", "--exclude=run", "03360"];
    tar(
        town.folder(),
        &release.join("home.tar.gz"),
        "-czf",
        &members,
    );
}
