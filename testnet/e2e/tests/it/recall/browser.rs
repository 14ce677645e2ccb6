//! What staff save in the browser is recorded, so that its recall reaches them.

use std::fs;

use super::warnings::{is_warned, messages, settle};
use crate::bad_days::amend;
use crate::charter::{data, run_line};
use crate::portals::{get, restart_with_web};
use crate::releases::{GUIDE, recall, release};
use crate::software::assert_says;
use crate::town::{Node, Town};

const FILE: &str = "/entries/uelzen/leitfaden/files/leitfaden.txt";
const ARCHIVE: &str = "/entries/uelzen/leitfaden/files.zip";

/// Returns a town whose first county offers 1.0, and the port of the second one's staff pages.
fn offered() -> (Town, u16) {
    let mut town = Town::started(2);
    let port = restart_with_web(&mut town.nodes[1]);
    release(&town.nodes[0], "1.0").ok();
    settle(&town);
    (town, port)
}

/// Like [`offered`], after a clerk has requested `path`.
fn downloaded(path: &str) -> (Town, u16) {
    let (town, port) = offered();
    assert_eq!(get(port, path, &[]).0, 200);
    (town, port)
}

fn record(node: &Node) -> Vec<u8> {
    fs::read(node.home.join("local-releases.cbor")).unwrap_or_default()
}

#[test]
fn recall_reaches_the_pages_and_the_status() {
    for path in [FILE, ARCHIVE] {
        let (town, port) = downloaded(path);
        recall(&town.nodes[0], "1.0").ok();
        settle(&town);

        for page in ["/", "/new"] {
            let text = get(port, page, &[]).2;
            for phrase in [
                "Leitfaden",
                "Version 1.0",
                "Fehlerhaft",
                "im Browser heruntergeladen",
            ] {
                assert!(text.contains(phrase), "no {phrase:?} in {text}");
            }
        }
        let status = town.nodes[1].line("status");
        assert_eq!(status.code, 3);
        assert_says(&status, &[GUIDE, "version 1.0", "Fehlerhaft"]);
        let inbox = town.nodes[1].converse(&["inbox"], "");
        assert_says(&inbox, &["downloaded in the browser on"]);
    }
}

#[test]
fn looking_records_nothing() {
    let (town, port) = offered();
    let before = record(&town.nodes[1]);
    let text_view = "/entries/uelzen/leitfaden/read/leitfaden.txt";
    assert_eq!(get(port, text_view, &[]).0, 200);
    for path in [FILE, ARCHIVE] {
        assert_eq!(get(port, path, &["--head"]).0, 200);
    }
    assert_eq!(record(&town.nodes[1]), before);

    // The node has the files by now, so this download fetches nothing.
    assert_eq!(get(port, FILE, &[]).0, 200);
    let recorded = record(&town.nodes[1]);
    assert_ne!(recorded, before);
    for path in [FILE, ARCHIVE, FILE] {
        assert_eq!(get(port, path, &[]).0, 200);
    }
    assert_eq!(record(&town.nodes[1]), recorded);
}

#[test]
fn archive_and_its_folder_are_named_after_the_version() {
    let (_town, port) = offered();
    let response = get(port, ARCHIVE, &["--include"]).2;
    assert!(
        response.contains("''uelzen-leitfaden-1.0.zip"),
        "{response}"
    );
    assert!(response.contains("uelzen-leitfaden-1.0/leitfaden.txt"));
}

#[test]
fn withdrawal_is_a_message_and_no_warning() {
    for (reason, what) in [("mistake", "unlisted"), ("personal-data", "withdrawn")] {
        let (town, port) = downloaded(FILE);
        let clerk = &town.nodes[1];
        town.nodes[0].withdraw("leitfaden@1.0", reason);
        settle(&town);

        assert!(!is_warned(clerk));
        assert_eq!(messages(clerk, what).len(), 1);
        let news = get(port, "/new", &[]).2;
        assert!(news.contains("im Browser heruntergeladen"), "{news}");
        run_line(clerk, "inbox clear").ok();
        assert!(messages(clerk, what).is_empty());
    }
}

#[test]
fn block_raises_a_warning() {
    let mut town = Town::unfounded(0);
    crate::bad_days::found(&mut town, &["uelzen", "celle"]);
    let port = restart_with_web(&mut town.nodes[1]);
    release(&town.nodes[0], "1.0").ok();
    settle(&town);
    assert_eq!(get(port, FILE, &[]).0, 200);

    amend(&town.nodes[0], &format!("--block {GUIDE}"));
    crate::town::wait_for("the warning", || is_warned(&town.nodes[1]));
}

/// Anybody on the intranet can add to the record.
#[test]
fn browser_download_hides_no_news_from_the_administrator() {
    let (town, port) = offered();
    let [maker, user] = &town.nodes[..] else {
        panic!("two nodes")
    };
    data(user, "download uelzen/leitfaden --to alt");
    release(maker, "2.0").ok();
    settle(&town);
    assert_eq!(get(port, FILE, &[]).0, 200);
    assert_eq!(messages(user, "new_version").len(), 1);
}

#[test]
fn service_is_warned_of_other_releases_than_the_downloaded_one() {
    let (town, _) = downloaded(FILE);
    let [maker, user] = &town.nodes[..] else {
        panic!("two nodes")
    };
    let service = crate::town::service("Beratung");
    user.write_draft("beratung", &format!("uses = ['{GUIDE}']\n{service}"));
    user.publish();
    release(maker, "2.0").ok();
    recall(maker, "2.0").ok();
    settle(&town);
    assert!(is_warned(user));
}

#[test]
fn page_says_why_it_offers_no_download() {
    let (town, port) = offered();
    let [maker, user] = &town.nodes[..] else {
        panic!("two nodes")
    };
    let page = || get(port, &format!("/entries/{GUIDE}"), &[]).2;
    data(user, "adopt uelzen/leitfaden --to alt");
    assert!(page().contains(FILE));

    recall(maker, "1.0").ok();
    settle(&town);
    assert!(page().contains("Zurzeit wird keine Version angeboten"));

    data(maker, "recall leitfaden --all-clear Fehlalarm");
    settle(&town);
    let warned = page();
    assert!(!warned.contains(FILE), "{warned}");
    assert!(warned.contains("kann nur Ihre IT beenden"), "{warned}");

    data(user, "resolve uelzen/leitfaden --keep");
    assert!(page().contains(FILE));
}

#[test]
fn laptop_has_the_news_in_its_menu() {
    let town = Town::started(1);
    release(&town.nodes[0], "1.0").ok();
    let mut laptop = town.visitor("laptop");
    let invitation = crate::connecting::invitation(&town.nodes[0]);
    laptop.run(&["connect", &invitation]).ok();
    laptop.start();
    let port = restart_with_web(&mut laptop);
    assert_eq!(get(port, ARCHIVE, &[]).0, 200);

    recall(&town.nodes[0], "1.0").ok();
    laptop.line("sync").ok();
    assert!(is_warned(&laptop));
    let page = get(port, "/entries", &[]).2;
    assert!(page.contains("Neu für uns"), "{page}");
    assert!(get(port, "/new", &[]).2.contains("Fehlerhaft"));
}
