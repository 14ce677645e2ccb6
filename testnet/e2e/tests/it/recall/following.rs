//! A recall follows the files: to other entries, to variants, and across lines of versions.

use std::fs;

use super::warnings::{is_warned, messages, settle};
use crate::charter::{data, run_line};
use crate::releases::{GUIDE, recall, release};
use crate::software::{assert_says, run};
use crate::town::{Node, Town};

/// Publishes the files of [`release`] under the title "Handreichung".
fn release_again(node: &Node, version: &str) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("leitfaden.txt"), version).unwrap();
    let flags = format!("--title Handreichung --licence CC0-1.0 --version {version} --yes");
    run(
        node,
        folder.path(),
        &format!("publish leitfaden.txt {flags}"),
    )
    .ok();
}

/// Returns the recalled versions of our entry `slug`, in the order of publication.
fn recalled(node: &Node, slug: &str) -> Vec<String> {
    let shown = node.data(&format!("show uelzen/{slug}"));
    let releases = shown["releases"].as_array().unwrap().iter().rev();
    releases
        .filter(|release| release["state"] == "recalled")
        .map(|release| release["version"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn recall_reaches_the_adopters_of_an_old_name() {
    for reason in ["replaced", "mistake"] {
        let town = Town::started(2);
        let [maker, user] = &town.nodes[..] else {
            panic!("two nodes")
        };
        release_again(maker, "1.0");
        settle(&town);
        data(user, "adopt uelzen/handreichung --to alt");
        release(maker, "1.0").ok();
        maker.withdraw("handreichung", reason);

        let signed = data(maker, "recall leitfaden@1.0 --reason Fehlerhaft");
        assert_eq!(signed["changes"].as_array().unwrap().len(), 2);
        settle(&town);
        assert!(is_warned(user));
        assert_eq!(messages(user, "recall")[0]["ref"], "uelzen/handreichung");
    }
}

#[test]
fn all_clear_lifts_only_what_was_signed_with_the_recall() {
    let town = Town::started(1);
    let maker = &town.nodes[0];
    for version in ["1.0", "2.0"] {
        release(maker, version).ok();
    }
    for version in ["1.0", "1.5"] {
        release_again(maker, version);
    }
    data(maker, "recall handreichung@1.5 --reason Fehlerhaft");
    recall(maker, "1.0").ok();
    assert_eq!(recalled(maker, "handreichung"), ["1.0", "1.5"]);

    data(maker, "recall leitfaden --all-clear Fehlalarm");
    assert!(recalled(maker, "leitfaden").is_empty());
    assert_eq!(recalled(maker, "handreichung"), ["1.5"]);

    // The all-clear for the shared release says nothing about 2.0.
    data(maker, "recall leitfaden --all --reason Unsicher");
    let lifted = run_line(maker, "recall handreichung@1.0 --all-clear Fehlalarm").ok();
    assert_says(&lifted, &["stay recalled", "leitfaden"]);
    assert_eq!(recalled(maker, "leitfaden"), ["1.0", "2.0"]);
}

#[test]
fn variant_passes_a_recall_on_as_a_message() {
    let town = Town::started(3);
    let [maker, varier, user] = &town.nodes[..] else {
        panic!("three nodes")
    };
    let software = "kind = 'asset'\ntype = 'software'\nversion = '1.0'\n";
    maker.write_draft("karte", &format!("{software}title = 'Karte'"));
    maker.publish();
    settle(&town);
    let variant = format!("{software}title = 'Wendlandkarte'\nabout = ['uelzen/karte']");
    varier.write_draft("wendlandkarte", &variant);
    varier.publish();
    settle(&town);
    data(user, "adopt luechow-dannenberg/wendlandkarte");

    data(maker, "recall karte --reason Unsicher");
    settle(&town);
    for node in [varier, user] {
        let inbox = node.converse(&["inbox"], "");
        assert_says(&inbox, &["Unsicher", "luechow-dannenberg/wendlandkarte"]);
    }
    assert!(!is_warned(user));
    assert_eq!(
        user.data("show luechow-dannenberg/wendlandkarte")["recalled"],
        false
    );
}

/// Returns a town in which the order of versions and the order of publication disagree about 2.0.1.
fn with_two_lines() -> Town {
    let town = Town::started(1);
    for version in ["2.0.0", "3.0.0-beta.1", "2.0.1", "1.9.2"] {
        release(&town.nodes[0], version).ok();
    }
    town
}

#[test]
fn before_asks_where_the_two_orders_disagree() {
    let town = with_two_lines();
    let maker = &town.nodes[0];
    let words = ["recall", GUIDE, "--before", "2.0.1", "--reason", "Lücke"];

    // Enter is no answer.
    let unanswered = maker.converse(&words, "\n\n\n");
    assert_ne!(unanswered.code, 0);
    assert!(recalled(maker, "leitfaden").is_empty());

    let asked = maker.converse(&words, "y\nn\ny\n").ok();
    assert_says(&asked, &["3.0.0-beta.1", "1.9.2"]);
    assert_eq!(recalled(maker, "leitfaden"), ["2.0.0", "3.0.0-beta.1"]);

    data(
        maker,
        "recall leitfaden --before 2.0.1 --all-clear Fehlalarm",
    );
    assert!(recalled(maker, "leitfaden").is_empty());
}

#[test]
fn script_gets_the_commands_for_doubtful_releases() {
    let town = with_two_lines();
    let maker = &town.nodes[0];
    let signed = run_line(maker, "recall leitfaden --before 2.0.1 --reason Unsicher").ok();
    assert_eq!(recalled(maker, "leitfaden"), ["2.0.0", "1.9.2"]);

    let more = "recall leitfaden@3.0.0-beta.1 --reason Unsicher";
    let fewer = "recall leitfaden@1.9.2 --all-clear";
    assert_says(&signed, &[more, fewer]);
    data(maker, more);
    data(maker, &format!("{fewer} Behoben"));
    assert_eq!(recalled(maker, "leitfaden"), ["2.0.0", "3.0.0-beta.1"]);
}

#[test]
fn steps_of_a_warning_end_only_that_warning() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        panic!("two nodes")
    };
    release(maker, "1.0").ok();
    settle(&town);
    data(user, "download uelzen/leitfaden --to alt");
    recall(maker, "1.0").ok();
    settle(&town);

    let inbox = user.converse(&["inbox"], "");
    assert_says(&inbox, &["resolve uelzen/leitfaden@1.0 --gone"]);
}
