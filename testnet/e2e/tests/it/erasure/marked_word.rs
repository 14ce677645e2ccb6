//! No node keeps or shows a word that its author has edited out or erased.

use std::fs;

use super::traces::{contains, find_on_disk};
use crate::charter::run_line;
use crate::recall::warnings::settle;
use crate::releases::{GUIDE, share};
use crate::town::{Town, service, wait_for};

const WORD: &str = "Quirlbeck";

#[test]
fn diff_shows_no_text_that_was_edited_out() {
    let town = Town::started(2);
    let [maker, adopter] = &town.nodes[..] else {
        panic!("two nodes")
    };
    maker.publish_service("rufbus", &format!("Rufbus {WORD}"));
    share(maker, "1", &format!("--version 1 --summary {WORD}")).ok();
    settle(&town);
    run_line(adopter, "adopt uelzen/rufbus --stage interest").ok();
    run_line(adopter, &format!("adopt {GUIDE}")).ok();

    maker.write_draft("rufbus", &service("Rufbus"));
    maker.publish();
    share(
        maker,
        "2",
        "--version 2 --summary Regeln --replace leitfaden",
    )
    .ok();
    settle(&town);

    for reference in ["uelzen/rufbus", GUIDE] {
        let shown = adopter
            .line(&format!("show {reference} --diff --json"))
            .ok();
        assert!(!shown.stdout.contains(WORD), "{shown:?}");
    }
    let changes = adopter.data(&format!("show {GUIDE} --diff"));
    assert_eq!(changes["diff"][0]["field"], "version", "{changes}");
}

#[test]
fn words_of_an_erased_release_leave_those_who_saved_it() {
    let mut town = Town::started(2);
    share(&town.nodes[0], WORD, "--version 1 --summary Regeln").ok();
    settle(&town);
    let saved = town.folder().join("saved");
    let download = format!("download {GUIDE} --to {}", saved.display());
    run_line(&town.nodes[1], &download).ok();

    share(&town.nodes[0], "Amt", "--version 2 --replace leitfaden").ok();
    town.nodes[0].withdraw("leitfaden@1", "personal-data");
    settle(&town);
    assert!(contains(
        &fs::read(saved.join("leitfaden.txt")).unwrap(),
        WORD
    ));

    town.nodes.iter_mut().for_each(|node| _ = node.stop());
    town.advance_days(1);
    for node in &mut town.nodes {
        node.start();
        wait_for("the erasure", || find_on_disk(node, WORD).is_empty());
    }
}

#[test]
fn adopted_copy_of_a_withdrawn_asset_still_verifies() {
    let town = Town::started(2);
    let [maker, adopter] = &town.nodes[..] else {
        panic!("two nodes")
    };
    share(maker, "Regeln", "--version 1").ok();
    settle(&town);
    run_line(adopter, &format!("adopt {GUIDE}")).ok();
    maker.withdraw("leitfaden", "mistake");
    settle(&town);

    let saved = town.folder().join("saved");
    let download = format!("download {GUIDE} --despite-recall --to {}", saved.display());
    let copy = adopter.data(&download);
    assert_eq!(copy["origin"], "adopted_copy", "{copy}");
}
