//! Every view shows a recall, and the public ones reveal nothing else.

use std::path::Path;

use super::warnings::settle;
use crate::charter::data;
use crate::releases::{GUIDE, recall, release};
use crate::site::export;
use crate::software::assert_says;
use crate::town::{Town, service, wait_for};

#[test]
fn index_and_feed_of_a_site_show_a_recall() {
    let town = Town::started(1);
    let maker = &town.nodes[0];
    release(maker, "1.0").ok();
    let site = town.folder().join("www");
    let feed_items = |feed: &str| feed.matches("<entry").count();
    let before = feed_items(&export(maker, &site)[Path::new("entries.atom")]);

    recall(maker, "1.0").ok();
    let files = export(maker, &site);
    let index = &files[Path::new("entries/index.html")];
    assert!(index.contains("zurückgerufen"), "{index}");

    // The recall stays news after the fix, and after the entry is gone.
    release(maker, "1.1").ok();
    let feed = &export(maker, &site)[Path::new("entries.atom")];
    assert_eq!(feed_items(feed), before + 1, "{feed}");
    assert!(feed.contains("Fehlerhaft"), "{feed}");
    maker.withdraw("leitfaden", "replaced");
    assert!(export(maker, &site)[Path::new("entries.atom")].contains("Fehlerhaft"));
}

#[test]
fn service_says_that_its_software_has_no_offer() {
    let town = Town::started(1);
    let maker = &town.nodes[0];
    release(maker, "1.0").ok();
    maker.write_draft(
        "beratung",
        &format!("uses = ['{GUIDE}']\n{}", service("Beratung")),
    );
    maker.publish();
    let site = town.folder().join("www");
    let says_so = || {
        let page = &export(maker, &site)[Path::new("entries/uelzen/beratung/index.html")];
        page.contains("keine Version angeboten")
    };
    assert!(!says_so());

    recall(maker, "1.0").ok();
    assert!(says_so());
    assert_says(&maker.line("show uelzen/beratung"), &["no version"]);

    release(maker, "1.1").ok();
    assert!(!says_so());
}

#[test]
fn site_does_not_reveal_an_open_warning() {
    let mut town = Town::founded(2);
    town.nodes[1].set("web.offer_files", "true");
    crate::charter::start(&mut town.nodes);
    let [maker, user] = &town.nodes[..] else {
        panic!("two nodes")
    };
    release(maker, "1.0").ok();
    settle(&town);
    data(user, "download uelzen/leitfaden --to alt");
    recall(maker, "1.0").ok();
    settle(&town);
    data(maker, "recall leitfaden --all-clear Fehlalarm");
    settle(&town);

    let site = town.folder().join("www");
    let warned = export(user, &site);
    data(user, "resolve uelzen/leitfaden --keep");
    assert!(warned.keys().eq(export(user, &site).keys()));
    assert!(warned.values().any(|content| content == "1.0"));
}

#[test]
fn site_does_not_reveal_downloads_beyond_the_quota() {
    let mut town = Town::founded(2);
    town.nodes[1].set("web.offer_files", "true");
    town.nodes[1].set("assets.total", "4MiB");
    crate::charter::start(&mut town.nodes);
    let [maker, user] = &town.nodes[..] else {
        panic!("two nodes")
    };
    crate::releases::share(maker, &"Regel ".repeat(300_000), "--version 1.0").ok();
    settle(&town);
    wait_for("the refused copy", || {
        user.failing_checks().contains(&"copies_full".to_owned())
    });

    let site = town.folder().join("www");
    let before = export(user, &site);
    data(user, "download uelzen/leitfaden --to alt");
    assert!(before.keys().eq(export(user, &site).keys()));
}
