//! What a script must not publish a second time, and what the previews of recalls and erasures name.

use super::{GUIDE, recall, release, saved_text, share};
use crate::charter::run_line;
use crate::software::{assert_refused, assert_says, run, sh};
use crate::town::{CommandOutput, Node, Town, service};

/// Publishes the same file as [`share`] in another entry.
fn share_copy(node: &Node, text: &str, flags: &str) -> CommandOutput {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("leitfaden.txt"), text).unwrap();
    let line = format!("publish leitfaden.txt --title Kopie --licence CC0-1.0 --yes {flags}");
    run(node, folder.path(), line.trim_end())
}

#[test]
fn erased_files_do_not_return_under_another_name() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    release(node, "1.0").ok();
    node.withdraw("leitfaden", "personal-data");

    for flags in ["--version 1.0", "--version 1.0 --latest"] {
        assert_refused(&share(node, "1.0", flags), &["erased", "--allow-repeat"]);
    }
    assert_eq!(node.title("uelzen/leitfaden-2"), None);
    share(node, "1.0", "--allow-repeat").ok();
}

#[test]
fn recalled_files_do_not_return_under_another_name() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    release(node, "1.0").ok();
    recall(node, "1.0").ok();
    assert_refused(
        &share_copy(node, "1.0", ""),
        &["recalled", "--allow-repeat"],
    );
}

#[test]
fn withdrawn_release_does_not_return_in_silence() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    release(node, "1.0").ok();
    release(node, "1.1").ok();
    node.withdraw("leitfaden@1.1", "mistake");

    assert_refused(&release(node, "1.1"), &["withdrawn", "--allow-repeat"]);
    assert_eq!(saved_text(node, GUIDE), "1.0");
    share(node, "1.1", "--version 1.1 --allow-repeat").ok();
    assert_eq!(saved_text(node, GUIDE), "1.1");
}

#[test]
fn recall_of_a_version_covers_all_its_files() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "Linux", "--version 1.0").ok();
    share(node, "Linux und Windows", "--version 1.0 --allow-repeat").ok();
    share_copy(node, "Linux", "").ok();

    let recalled = recall(node, "1.0").ok();
    assert_says(&recalled, &["no. 1", "no. 2", "the same file", "kopie"]);
    run_line(node, "download uelzen/leitfaden --json").fails(5, "recalled");
}

#[test]
fn package_that_was_not_built_again_is_named() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let commit = |tag: &str| {
        let script =
            format!("echo '# {tag}' >>main.py; git add .; git commit -qm x; git tag {tag}");
        sh(&town.folder().join("moor"), &script);
        let line = "publish . ../moor.jar --title Moor --summary Karte --licence MIT --yes --json";
        let published = run(node, &town.folder().join("moor"), line).ok();
        published.json()["data"]["problems"].to_string()
    };
    sh(town.folder(), "git init -q moor; echo eins >moor.jar");

    assert!(!commit("v2.0").contains("package_unchanged"));
    assert!(commit("v2.0.1").contains("package_unchanged"));
    sh(town.folder(), "echo zwei >moor.jar");
    assert!(!commit("v2.0.2").contains("package_unchanged"));
}

#[test]
fn all_clear_names_versions_and_reasons() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    for version in ["1.0", "1.1", "1.2"] {
        release(node, version).ok();
    }
    run_line(node, "recall leitfaden@1.0 --reason Anmeldung").ok();
    run_line(node, "recall leitfaden@1.2 --reason Datenverlust").ok();

    let preview = run_line(node, "recall leitfaden --all-clear Fehlalarm --dry-run").ok();
    assert_says(
        &preview,
        &[
            "version 1.0: Anmeldung",
            "version 1.2: Datenverlust",
            "1.2 of leitfaden is on offer",
        ],
    );
}

#[test]
fn erasure_names_what_stays_public() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    release(node, "1.0").ok();
    release(node, "1.1").ok();
    share_copy(node, "1.1", "").ok();

    let line = "withdraw leitfaden@1.1 --reason personal-data --dry-run";
    let preview = run_line(node, line).ok();
    assert_says(
        &preview,
        &["stay public: version 1.0", "the same file", "kopie"],
    );
    let preview = run_line(node, "withdraw leitfaden --reason legal --dry-run").ok();
    assert_says(&preview, &["the same file", "kopie"]);
}

#[test]
fn recalled_files_do_not_return_as_an_attachment() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    release(node, "1.0").ok();
    recall(node, "1.0").ok();

    let files = "files = [{ path = 'leitfaden.txt', role = 'documentation' }]";
    node.write_draft("bus", &format!("{files}\n{}", service("Rufbus")));
    std::fs::write(format!("{}/leitfaden.txt", node.drafts()), "1.0").unwrap();
    assert_refused(
        &node.publish_draft("bus", &["--yes"]),
        &["recalled", "--allow-repeat"],
    );

    node.publish_draft("bus", &["--yes", "--allow-repeat"]).ok();
    let preview = run_line(node, "withdraw leitfaden --reason legal --dry-run").ok();
    assert_says(&preview, &["the same file", "bus"]);
}

#[test]
fn erased_files_do_not_return_under_another_kind() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    release(node, "1.0").ok();
    node.withdraw("leitfaden@1.0", "personal-data");
    node.withdraw("leitfaden", "replaced");

    let files = "files = [{ path = 'leitfaden.txt', role = 'documentation' }]";
    node.write_draft("leitfaden", &format!("{files}\n{}", service("Rufbus")));
    std::fs::write(format!("{}/leitfaden.txt", node.drafts()), "1.0").unwrap();
    let refused = node.publish_draft("leitfaden", &["--yes", "--allow-repeat"]);
    assert_refused(&refused, &["erased"]);
}
