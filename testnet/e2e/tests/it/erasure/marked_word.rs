//! No node keeps or shows a word that its author has edited out or erased.

use std::fs;

use super::traces::{contains, find_on_disk};
use crate::charter::run_line;
use crate::recall::warnings::settle;
use crate::releases::{GUIDE, share};
use crate::software::run;
use crate::town::{Node, Town, service, wait_for, wait_until};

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

/// Publishes [`WORD`] in every kind of entry, text and file. Returns the command that erases it.
fn publish_in_every_way(maker: &Node) -> String {
    maker.publish_service("rufbus", &format!("Rufbus {WORD}"));
    maker.publish_mirror("spiegel", &format!("Spiegel {WORD}"));
    let file = format!("{WORD}.txt");
    super::following::publish(maker, "plan", 1, &[(&file, WORD), ("logo.png", WORD)]);
    share(maker, WORD, "--version 1").ok();
    let recalled = crate::charter::data(maker, &format!("recall leitfaden@1 --reason {WORD}"));
    let recall = recalled["changes"][0]["ref"].as_str().unwrap();
    share(maker, "Amt", "--version 2 --replace leitfaden").ok();
    crate::proposals::publish_in_form(maker, WORD);
    run_line(
        maker,
        &format!("adopt luechow-dannenberg/bad --stage operation --note {WORD}"),
    )
    .ok();

    let folder = tempfile::tempdir().unwrap();
    let texts = [
        ("karte/README.md", format!("# Karte\n\nGebaut von {WORD}.")),
        ("anlage.txt", WORD.to_owned()),
        ("dienste.csv", format!("Amt;Name\nBad;{WORD}\n")),
        (
            "frage.toml",
            format!("kind = 'request'\ntitle = '{WORD}?'\ntasks = ['vhs']"),
        ),
        (
            "bericht.toml",
            "kind = 'report'\ntype = 'evaluation'\ntitle = 'Bericht'\nabout = ['uelzen/rufbus']\n\
             files = [{ path = 'anlage.txt', role = 'main' }]"
                .to_owned(),
        ),
    ];
    fs::create_dir(folder.path().join("karte")).unwrap();
    for (path, text) in texts {
        fs::write(folder.path().join(path), text).unwrap();
    }
    for input in [
        "karte --title Karte --type software --summary Karte --licence MIT --version 1",
        "dienste.csv --title Dienste --summary Dienste --licence none --allow spreadsheet:dienste.csv",
        "frage.toml",
        "bericht.toml",
    ] {
        run(maker, folder.path(), &format!("publish {input} --yes")).ok();
    }

    let slugs = "rufbus spiegel plan leitfaden termine-* karte dienste frage bericht nachnutzung-*";
    format!("withdraw {slugs} {recall} --reason personal-data")
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn erased_word_is_in_no_file_a_day_later() {
    let mut town = Town::founded(3);
    crate::proposals::enable_editors_and_approvers(&town.nodes[0]);
    town.nodes.iter_mut().for_each(Node::start);
    for node in &town.nodes {
        node.wait_ready();
        node.publish();
    }
    town.nodes[1].publish_service("bad", "Bad");
    settle(&town);
    let erasure = publish_in_every_way(&town.nodes[0]);
    settle(&town);

    let reader = town.visitor("laptop");
    let invitation = crate::connecting::invitation(&town.nodes[0]);
    reader.run(&["connect", &invitation]).ok();
    let adopter = &town.nodes[1];
    run_line(adopter, "adopt uelzen/plan").ok();
    run_line(adopter, "adopt uelzen/rufbus --stage operation").ok();
    run_line(adopter, "download uelzen/bericht --to bericht").ok();
    run_line(&reader, "download uelzen/karte --to karte").ok();
    for node in town.nodes.iter().chain([&reader]) {
        assert!(!find_on_disk(node, WORD).is_empty(), "{}", node.slug);
    }
    // The search of a home covers a site inside it.
    let export = |node: &Node| crate::site::export(node, &node.home.join("www"));
    for node in &town.nodes {
        node.set("web.offer_files", "true");
        assert!(export(node).values().any(|page| page.contains(WORD)));
    }

    run_line(&town.nodes[0], &erasure).ok();
    settle(&town);
    reader.line("sync").ok();
    // Only its administrator deletes the files that a county has adopted.
    super::end_adoption(adopter, "uelzen/plan");

    town.nodes.iter_mut().for_each(|node| _ = node.stop());
    town.advance_days(1);
    town.nodes.iter_mut().for_each(Node::start);
    for node in town.nodes.iter().chain([&reader]) {
        if node.slug != reader.slug {
            export(node);
        }
        wait_until(
            &format!("a clean disk at {}", node.slug),
            || {
                let found = find_on_disk(node, WORD);
                (std::cmp::Reverse(found.len()), found)
            },
            |(_, found)| found.is_empty(),
        );
    }
}
