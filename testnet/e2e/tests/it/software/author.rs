//! What the author answers stays, and what a county needs to run the software is said.

use super::{FIRST_RELEASE, REF, assert_refused, assert_says, checkout, download, run, sh, show};
use crate::compromised_keys::wait_version;
use crate::town::Town;

#[test]
fn fork_keeps_its_own_title_and_repository() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let source = checkout(&town);
    sh(
        &source,
        "git remote add origin https://git.example/uelzen/deichwart
        printf 'name: Original\nurl: https://git.example/original\n' >publiccode.yml
        git add -A; git commit -qm Gabel; git tag v2.0.0",
    );
    run(node, &source, FIRST_RELEASE).ok();

    sh(
        &source,
        "touch neu.py; git add -A; git commit -qm mehr; git tag v2.1.0",
    );
    run(node, &source, "publish . --licence MIT --yes").ok();
    let shown = show(node, REF);
    assert_eq!([&shown["title"], &shown["version"]], ["Deichwart", "2.1.0"]);
    assert!(shown["body"]["repository"].is_null());
}

#[test]
fn script_has_to_name_new_software() {
    let town = Town::founded(1);
    let line = FIRST_RELEASE.replace(" --title Deichwart", "");
    assert_refused(&run(&town.nodes[0], &checkout(&town), &line), &["--title"]);
}

#[test]
fn untracked_package_is_not_said_to_stay_out() {
    let town = Town::founded(1);
    let source = checkout(&town);
    sh(
        &source,
        "echo gebaut >deichwart.jar; echo offen >notizen.txt",
    );
    let line = FIRST_RELEASE.replace("publish .", "publish . deichwart.jar");
    assert_says(
        &run(&town.nodes[0], &source, &line).ok(),
        &["stay out: notizen.txt"],
    );
}

#[test]
fn package_belongs_to_its_release_only() {
    let town = Town::started(2);
    let node = &town.nodes[0];
    let source = checkout(&town);
    sh(town.folder(), "echo gebaut >deichwart.jar");
    let line = FIRST_RELEASE.replace("publish .", "publish . ../deichwart.jar");
    assert_says(&run(node, &source, &line).ok(), &["Package: deichwart.jar"]);
    wait_version(&town.nodes[1], REF, "1.1.0");

    let facts = ["Package deichwart.jar", "README.md", "Needs not stated"];
    assert_says(&node.run(&["show", REF]), &facts);
    for command in [
        "download uelzen/deichwart --to a",
        "adopt uelzen/deichwart --yes --to a",
    ] {
        let saved = run(&town.nodes[1], town.folder(), command).ok();
        assert_says(&saved, &["a/README.md", "a/deichwart.jar"]);
    }
    let again = run(node, &source, "publish . --licence MIT --yes").ok();
    assert_says(&again, &["Nothing"]);

    sh(
        &source,
        "touch neu.py; git add -A; git commit -qm mehr; git tag v2.0.0",
    );
    let next = run(
        node,
        &source,
        "publish . --licence MIT --requirements Java --yes",
    )
    .ok();
    assert_says(&next, &["had the package deichwart.jar"]);
    assert_says(&node.run(&["show", REF]), &["Needs Java"]);
    assert!(!download(node, REF).path().join("deichwart.jar").exists());
}

#[test]
fn missing_readme_is_not_offered() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let source = checkout(&town);
    sh(&source, "git rm -q README.md; git commit -qm weniger");
    run(node, &source, FIRST_RELEASE).ok();
    assert!(!node.run(&["show", REF]).ok().stdout.contains("README"));
}

#[test]
fn document_has_its_own_date_and_no_licence_by_default() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let file = town.folder().join("satzung.txt");
    let path = file.to_str().unwrap();
    std::fs::write(&file, "Gebühren für die Straßenreinigung").unwrap();

    // The fifth and sixth Enter choose no licence.
    node.converse(&["publish", path], "\n\n\n\n\n\nCC0-1.0\n1.3.2012\ny\n")
        .ok();
    node.run(&["publish", path, "--yes"]).ok();
    let shown = show(node, "satzung");
    assert_eq!(
        [&shown["licence"], &shown["released"]],
        ["CC0-1.0", "2012-03-01"]
    );

    std::fs::write(&file, "Neue Gebühren").unwrap();
    node.run(&["publish", path, "--replace=satzung", "--yes"])
        .ok();
    assert_ne!(show(node, "satzung")["released"], "2012-03-01");
}
