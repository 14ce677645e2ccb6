//! The next release, its recall, and an adopter who follows.

use std::fs;
use std::path::{Path, PathBuf};

use super::{
    DRAFT, FIRST_RELEASE, REF, assert_refused, assert_says, checkout, differences, download, run,
    sh, show,
};
use crate::compromised_keys::wait_version;
use crate::recipes::Recipe;
use crate::town::{CommandOutput, Node, Town, wait_for};

/// Returns a town whose first county has published 1.0.0, and the checkout.
fn released(counties: usize) -> (Town, PathBuf) {
    let town = Town::started(counties);
    let source = checkout(&town);
    sh(&source, "git checkout -q v1.0.0");
    run(&town.nodes[0], &source, FIRST_RELEASE).ok();
    (town, source)
}

fn release(node: &Node, source: &Path, version: &str) -> CommandOutput {
    let script = format!(
        "echo {version} | tee VERSION >>pem.py; git add -A; git commit -qm neu; git tag -m 'Neu in {version}.' v{version}"
    );
    sh(source, &script);
    run(node, source, "publish . --yes")
}

fn recall(node: &Node, version: &str) -> CommandOutput {
    node.run(&[
        "recall",
        &format!("deichwart@{version}"),
        "--reason",
        "Das Hochladen ist unsicher.",
        "--yes",
    ])
}

/// Publishes the entry's text as `edit` prints it, with one replacement.
fn edit(town: &Town, old: &str, new: &str) -> CommandOutput {
    let text = town.nodes[0].text_of("deichwart");
    assert!(text.contains(old), "{text}");
    fs::write(town.folder().join("deichwart.toml"), text.replace(old, new)).unwrap();
    run(
        &town.nodes[0],
        town.folder(),
        "publish deichwart.toml --yes",
    )
}

#[test]
fn adopter_gets_the_fix_in_a_folder_of_its_own() {
    let (town, source) = released(2);
    let [publisher, adopter] = &town.nodes[..] else {
        unreachable!()
    };
    let adopt = |flags: &str| {
        run(
            adopter,
            town.folder(),
            &format!("adopt {REF} {flags} --yes"),
        )
    };
    let is_warned = || adopter.line("status").stdout.contains("recall");
    wait_version(adopter, REF, "1.0.0");
    assert_says(&adopt("--stage operation --to alt").ok(), &["Saved in alt"]);
    sh(town.folder(), "echo unser >>alt/README.md");

    recall(publisher, "1.0.0").ok();
    sh(&source, "git checkout -q main");
    run(publisher, &source, "publish . --yes").ok();
    release(publisher, &source, "1.2.0").ok();
    wait_version(adopter, REF, "1.2.0");

    let news = [
        "Entfernt das unsichere Hochladen.",
        "Neu in 1.2.0.",
        "removed upload.php",
        "added VERSION",
        "changed pem.py",
    ];
    assert_says(&adopter.run(&["show", REF, "--diff"]).ok(), &news);

    assert_refused(&adopt("--update --to alt"), &["nothing was changed"]);
    assert!(is_warned());

    assert_says(&adopt("--update --to neu").ok(), &news);
    assert_eq!(differences(&source, &town.folder().join("neu")), "");
    adopter.run(&["resolve", REF, "--gone"]).ok();
    assert!(!is_warned());

    release(publisher, &source, "1.3.0").ok();
    run(
        publisher,
        &source,
        "recall deichwart --all --reason Unsicher --yes",
    )
    .ok();
    wait_for("the recall", || show(adopter, REF)["recalled"] == true);
    assert_refused(&adopt("--update --to weiter"), &["--despite-recall"]);
    assert!(!town.folder().join("weiter").exists());
}

#[test]
fn manual_carries_local_changes_along() {
    let (town, source) = released(1);
    let node = &town.nodes[0];
    let recipe = Recipe::load("docs/finding.md", "Developing adopted software further");
    let [setup, update] = recipe.scripts()[..] else {
        panic!("expected two scripts")
    };
    run(node, town.folder(), "download deichwart --to ours").ok();
    let ours = town.folder().join("ours");
    sh(&ours, setup);
    sh(
        &ours,
        "echo unser >>README.md; git commit -qam unser; touch local.py",
    );

    sh(&source, "git checkout -q main");
    release(node, &source, "1.2.0").ok();
    run(node, town.folder(), "download deichwart --to new").ok();
    sh(&ours, update);
    assert_eq!(differences(&source, &ours), "README.md\nlocal.py\n");
}

#[test]
fn recalled_files_are_not_handed_out() {
    let (town, _) = released(1);
    let kreisnetz = |line| run(&town.nodes[0], town.folder(), line);
    assert_says(
        &recall(&town.nodes[0], "1.0.0").ok(),
        &["this recall covers version 1.0.0"],
    );

    assert_refused(&kreisnetz("download deichwart"), &["recall"]);
    assert_refused(
        &kreisnetz("show deichwart --file upload.php -o datei"),
        &["recall"],
    );
    assert_says(
        &kreisnetz("show deichwart --file upload.php -o datei --despite-recall").ok(),
        &["RECALLED"],
    );
    kreisnetz("export site site").ok();
    assert_eq!(
        sh(
            town.folder(),
            "find site -name 'upload.php*' -o -name '*.zip'"
        ),
        ""
    );
    assert_says(
        &kreisnetz("download deichwart --despite-recall").ok(),
        &["RECALLED"],
    );
}

#[test]
fn recalled_files_cannot_become_the_fix() {
    let (town, source) = released(1);
    recall(&town.nodes[0], "1.0.0").ok();

    assert_refused(
        &edit(&town, "\"1.0.0\"", "\"1.0.1\""),
        &["files of the recalled version"],
    );
    assert_refused(
        &run(&town.nodes[0], &source, "publish . --version 1.0.1 --yes"),
        &["files of the recalled version"],
    );
    let node = &town.nodes[0];
    node.write_draft(
        "deichwart",
        &node
            .text_of("deichwart")
            .replace("1.0.0", "1.0.1")
            .replace("\"main\"", "\"documentation\""),
    );
    assert_refused(
        &node.publish_with(&["--yes"]),
        &["files of the recalled version"],
    );
}

#[test]
fn new_version_of_the_same_files_adds_no_release() {
    let town = Town::started(1);
    let draft = format!("{DRAFT}files = [{{ path = 'app.jar', role = 'main' }}]");
    fs::write(town.folder().join("app.toml"), draft).unwrap();
    let publish = || run(&town.nodes[0], town.folder(), "publish app.toml --yes");
    sh(town.folder(), "echo alt >app.jar");
    publish().ok();

    sh(town.folder(), "rm app.jar; sed -i s/1.0/1.1/ app.toml");
    assert_says(&publish().ok(), &["no further version is added"]);
    let shown = show(&town.nodes[0], "uelzen/app");
    assert_eq!(shown["version"], "1.1");
    assert_eq!(shown["releases"].as_array().unwrap().len(), 1);
}

#[test]
fn one_version_can_be_recalled_alone() {
    let (town, source) = released(1);
    let node = &town.nodes[0];
    for (bad, fix) in [("2.0", "2.0.1"), ("2.25.00-muc45", "2.25.00-muc46")] {
        release(node, &source, bad).ok();
        release(node, &source, fix).ok();
        recall(node, bad).ok();
        let refused = run(node, town.folder(), &format!("download deichwart@{bad}"));
        assert_refused(&refused, &["recall"]);
        download(node, &format!("{REF}@{fix}"));
    }
}

#[test]
fn older_tag_is_set_aside() {
    let (town, source) = released(1);
    assert_says(
        &release(&town.nodes[0], &source, "0.9.1").ok(),
        &[
            "0.9.1 is lower than 1.0.0",
            "1.0.0 of deichwart stays on offer",
        ],
    );
    let offered = run(&town.nodes[0], &source, "publish . --latest --yes").ok();
    assert_says(&offered, &["0.9.1 of deichwart is on offer"]);
}

#[test]
fn next_release_keeps_what_was_edited() {
    let (town, source) = released(1);
    let node = &town.nodes[0];
    edit(&town, "\"Deichwart\"", "\"Unser Deich\"").ok();
    assert_eq!(differences(&source, download(node, REF).path()), "");

    release(node, &source, "1.0.1").ok();
    assert_eq!(show(node, REF)["body"]["version"], "1.0.1");
    assert_eq!(node.title(REF).unwrap(), "Unser Deich");
}

#[test]
fn preview_marks_only_what_was_inserted() {
    let (town, _) = released(1);
    edit(
        &town,
        "\"Deichschau\"",
        "\"Erfasst Schäden bei der Deichschau.\"",
    )
    .ok();
    assert_says(
        &edit(&town, "Schäden bei", "Schäden nicht bei").ok(),
        &["Schäden {+nicht+} bei"],
    );

    sh(town.folder(), "echo a >a.txt; echo b >b.txt; echo c >c.txt");
    let publish = |names: &[&str]| {
        let files: Vec<_> = names
            .iter()
            .map(|name| format!("{{ path = '{name}.txt', role = 'main' }}"))
            .collect();
        fs::write(
            town.folder().join("liste.toml"),
            format!("{DRAFT}files = [{}]", files.join(",")).replace("version = '1.0'", ""),
        )
        .unwrap();
        run(&town.nodes[0], town.folder(), "publish liste.toml --yes")
            .ok()
            .stdout
    };
    publish(&["b", "c"]);
    let preview = publish(&["a", "b", "c"]);
    assert!(
        preview.contains("a.txt") && !preview.contains('→'),
        "{preview}"
    );
}

#[test]
fn variant_is_listed_as_building_on_the_original() {
    let (town, _) = released(1);
    fs::write(
        town.folder().join("variante.toml"),
        format!("{DRAFT}about = ['{REF}']"),
    )
    .unwrap();
    run(&town.nodes[0], town.folder(), "publish variante.toml --yes").ok();
    assert_says(
        &town.nodes[0].run(&["show", REF, "--all"]).ok(),
        &["Builds on it", "uelzen/variante"],
    );
}

#[test]
fn dry_run_gives_an_upper_bound() {
    let mut town = Town::founded(2);
    town.nodes[1].set("assets.keep_copies", "false");
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    run(&town.nodes[0], &checkout(&town), FIRST_RELEASE).ok();
    wait_version(&town.nodes[1], REF, "1.1.0");
    assert_says(
        &town.nodes[1].run(&["adopt", REF, "--dry-run"]).ok(),
        &["at most"],
    );
}

#[test]
fn unrelated_repository_of_the_same_name_replaces_nothing() {
    let (town, source) = released(1);
    sh(
        &source,
        "rm -rf .git; git init -q; git add -A; git commit -qm anders",
    );
    // A title that the author types would name the entry.
    sh(
        &source,
        "echo name: Deichwart >publiccode.yml; git add -A; git commit -qm Name",
    );
    run(
        &town.nodes[0],
        &source,
        &FIRST_RELEASE.replace(" --title Deichwart", ""),
    )
    .ok();
    assert_eq!(show(&town.nodes[0], REF)["version"], "1.0.0");
}

#[test]
fn recalled_commit_cannot_return_after_its_fix() {
    let (town, source) = released(1);
    recall(&town.nodes[0], "1.0.0").ok();
    release(&town.nodes[0], &source, "1.0.1").ok();
    sh(&source, "git checkout -q v1.0.0");
    assert_refused(
        &run(&town.nodes[0], &source, "publish . --version 1.2 --yes"),
        &["files of the recalled version"],
    );
}
