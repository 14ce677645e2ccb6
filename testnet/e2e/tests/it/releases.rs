//! A release is a set of files. Which one is on offer, and who is warned of which.

mod copies;
mod falling_back;
mod latest;
mod one_offer;
mod repeats;
mod theft;

use std::fs;

use serde_json::Value;

use crate::bad_days::amend;
use crate::charter::{data, run_line, start};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::erasure::wait_error;
use crate::portals::get;
use crate::recall::warnings::{is_warned, messages, settle};
use crate::software::{assert_refused, assert_says, download, run};
use crate::town::{CommandOutput, Node, Town, free_port, wait_for};

pub(crate) const GUIDE: &str = "uelzen/leitfaden";
pub(crate) const RECALLED_FILES: &[&str] = &["files of the recalled version"];
pub(crate) const RECALLED_ELSEWHERE: &[&str] =
    &["recalled exactly these files in the entry leitfaden"];
const USED: &[&str] = &["already been published with other files"];

/// Publishes a guide whose only file contains `text`.
pub(crate) fn share(node: &Node, text: &str, flags: &str) -> CommandOutput {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("leitfaden.txt"), text).unwrap();
    let line = format!("publish leitfaden.txt --title Leitfaden --licence CC0-1.0 --yes {flags}");
    run(node, folder.path(), line.trim_end())
}

/// Publishes a guide whose text is its version.
pub(crate) fn release(node: &Node, version: &str) -> CommandOutput {
    share(node, version, &format!("--version {version}"))
}

pub(crate) fn recall(node: &Node, version: &str) -> CommandOutput {
    let release = format!("{GUIDE}@{version}");
    node.run(&["recall", &release, "--reason", "Fehlerhaft", "--yes"])
}

pub(crate) fn recall_all(node: &Node) -> CommandOutput {
    node.run(&["recall", GUIDE, "--all", "--reason", "Fehlerhaft", "--yes"])
}

pub(crate) fn shown(node: &Node) -> Value {
    node.data(&format!("show {GUIDE}"))
}

/// Downloads a release of the guide, and returns its text.
fn saved_text(node: &Node, reference: &str) -> String {
    let folder = download(node, reference);
    fs::read_to_string(folder.path().join("leitfaden.txt")).unwrap()
}

/// Returns the path of a new backup.
pub(crate) fn back_up(node: &Node) -> String {
    // Two backups of the same second have the same name.
    let folder = tempfile::tempdir_in(node.home.parent().unwrap())
        .unwrap()
        .keep();
    let backup = data(node, &format!("backup create {}", folder.display()));
    backup["file"].as_str().unwrap().to_owned()
}

/// Stops the node, and replaces its home with `backup`.
pub(crate) fn restore(node: &mut Node, backup: &str) {
    node.stop();
    fs::remove_dir_all(&node.home).unwrap();
    node.run(&["backup", "restore", backup, "--yes"]).ok();
}

/// Returns a town whose second county has adopted the last of `versions`.
fn adopted(versions: &[&str]) -> Town {
    let town = Town::started(2);
    for version in versions {
        release(&town.nodes[0], version).ok();
    }
    settle(&town);
    data(&town.nodes[1], "adopt uelzen/leitfaden --to alt");
    town
}

/// Returns the versions that the inbox announces.
fn announced(node: &Node) -> Vec<Value> {
    let news = messages(node, "new_version").into_iter();
    news.map(|mut item| item["version_after"].take()).collect()
}

/// Stops the first county's node, and returns a running clone of it.
fn steal_key(town: &mut Town) -> Node {
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    thief.start();
    thief.wait_ready();
    thief
}

/// Recovers the stopped first county, and waits until all nodes have its new catalog.
fn recover_from_theft(town: &mut Town, flags: &[&str]) {
    let answers = ["--stolen", "--put-back=false"];
    town.nodes[0].recover(&[&answers, flags].concat()).ok();
    start(&mut town.nodes[..1]);
    town.nodes[0].publish_service("danach", "Danach");
    for node in &town.nodes {
        node.wait_title("uelzen/danach", "Danach");
    }
}

#[test]
fn pages_hand_out_the_release_on_offer() {
    let mut town = Town::founded(1);
    let [staff, public] = [free_port(), free_port()];
    let node = &mut town.nodes[0];
    for (key, value) in [
        ("web.enabled", "true"),
        ("web.listen", &format!("127.0.0.1:{staff}")),
        ("web.public", "https://uelzen.example/"),
        ("web.public_listen", &format!("127.0.0.1:{public}")),
        ("web.legal_notice", "https://uelzen.example/impressum"),
        ("web.privacy_statement", "https://uelzen.example/daten"),
    ] {
        node.set(key, value);
    }
    node.start();
    node.wait_ready();
    share(node, "Ahorn", "--version 1.0").ok();
    share(node, "Birke", "--version 2.0").ok();
    share(node, "Zeder", "--version 3.0").ok();
    recall(node, "3.0").ok();
    for port in [staff, public] {
        let file = format!("/entries/{GUIDE}/files/leitfaden.txt");
        assert_ne!(get(port, &file, &[]).0, 200);
    }

    latest::make_latest(node, "2.0").ok();
    for port in [staff, public] {
        let body = |path: &str| get(port, &format!("/entries/{GUIDE}{path}"), &[]).2;
        assert_eq!(body("/files/leitfaden.txt"), "Birke");
        assert!(body("/files.zip").contains("Birke"));
        let page = body("?lang=en");
        let (_, releases) = page.split_once("id=\"releases\"").unwrap();
        let places = [
            "3.0",
            "RECALLED",
            "2.0",
            "on offer",
            "1.0",
            "earlier version",
        ]
        .map(|text| releases.find(text).expect(text));
        assert!(places.is_sorted(), "{releases}");
    }

    // Otherwise anybody could find out which release a county has.
    let earlier = format!("/entries/{GUIDE}@1.0/files/leitfaden.txt");
    assert_eq!(get(public, &earlier, &[]).0, 404);
}

/// Returns a town whose first county has recovered from a backup of 1.0, which it had since fixed
/// with 1.1 and recalled.
fn recovered_from_before_the_fix(flags: &[&str]) -> Town {
    let mut town = Town::started(2);
    let maker = &town.nodes[0];
    release(maker, "1.0").ok();
    let backup = back_up(maker);
    release(maker, "1.1").ok();
    recall(maker, "1.0").ok();
    settle(&town);
    download(&town.nodes[1], GUIDE);

    restore(&mut town.nodes[0], &backup);
    recover_from_theft(&mut town, flags);
    town
}

#[test]
fn recall_outlasts_a_recovery_from_an_older_backup() {
    let town = recovered_from_before_the_fix(&["--drop", "leitfaden@1.1"]);
    for node in &town.nodes {
        assert_refused(&run_line(node, "download uelzen/leitfaden"), &["recalled"]);
    }

    // The fix is not listed, but no recall names it.
    release(&town.nodes[0], "1.1").ok();
    assert_eq!(saved_text(&town.nodes[0], GUIDE), "1.1");
}

#[test]
fn fix_that_a_recovery_keeps_alarms_nobody() {
    let town = recovered_from_before_the_fix(&["--keep", "leitfaden@1.1"]);
    for node in &town.nodes {
        assert_eq!(saved_text(node, GUIDE), "1.1");
        run_line(node, "download uelzen/leitfaden@1.0 --json").fails(5, "recalled");
        assert!(!is_warned(node));
    }
}

#[test]
fn recovery_asks_about_each_release() {
    for (answer, offered) in [("y", "1.1"), ("n", "1.0"), ("\nn", "1.0")] {
        let mut town = Town::started(2);
        release(&town.nodes[0], "1.0").ok();
        let backup = back_up(&town.nodes[0]);
        release(&town.nodes[0], "1.1").ok();
        settle(&town);
        let bundle = town.folder().join("newest.bundle").display().to_string();
        data(&town.nodes[1], &format!("export bundle -o {bundle}"));

        let maker = &mut town.nodes[0];
        restore(maker, &backup);
        let line = format!(
            "recover --stolen --offline --from {bundle} --sheet {}",
            maker.sheet()
        );
        let arguments: Vec<_> = line.split(' ').collect();
        let asked = maker.converse(&arguments, &format!("{answer}\ny\n")).ok();
        assert_says(&asked, &["1.1", "Did your county make this change?"]);
        assert_eq!(shown(maker)["version"], offered);
    }
}

#[test]
fn recovery_warns_of_a_release_that_the_thief_has_withdrawn() {
    let mut town = Town::started(2);
    release(&town.nodes[0], "1.0").ok();
    let mut thief = steal_key(&mut town);
    let user = &town.nodes[1];
    release(&thief, "1.1").ok();
    wait_version(user, GUIDE, "1.1");
    download(user, GUIDE);
    thief.withdraw("leitfaden@1.1", "mistake");
    wait_for("the warning", || is_warned(user));
    thief.stop();
    // The withdrawal alone looks harmless.
    data(user, "resolve uelzen/leitfaden --keep");
    assert!(!is_warned(user));

    recover_from_theft(&mut town, &[]);
    let user = &town.nodes[1];
    assert!(is_warned(user));
    assert_says(&user.converse(&["inbox"], ""), &["has new keys", "1.1"]);
    assert_eq!(saved_text(user, GUIDE), "1.0");
}

#[test]
fn recovery_warns_of_a_release_that_the_thief_has_undone() {
    let mut town = Town::started(2);
    share(&town.nodes[0], "sauber", "").ok();
    let mut thief = steal_key(&mut town);
    let user = &town.nodes[1];
    share(&thief, "vergiftet", "--version 2").ok();
    wait_version(user, GUIDE, "2");
    download(user, GUIDE);
    thief.line("undo --yes").ok();
    wait_for("the warning", || is_warned(user));
    thief.stop();

    recover_from_theft(&mut town, &[]);
    let user = &town.nodes[1];
    assert_eq!(messages(user, "unlisted")[0]["has_new_keys"], true);
    assert_eq!(saved_text(user, GUIDE), "sauber");
}

#[test]
fn old_recall_does_not_explain_a_thiefs_release() {
    let mut town = adopted(&["1.0"]);
    release(&town.nodes[0], "1.1").ok();
    recall(&town.nodes[0], "1.1").ok();
    let mut thief = steal_key(&mut town);
    release(&thief, "1.2").ok();
    wait_version(&town.nodes[1], GUIDE, "1.2");
    download(&town.nodes[1], GUIDE);
    thief.stop();

    recover_from_theft(&mut town, &[]);
    let user = &town.nodes[1];
    assert_eq!(data(user, "inbox")["items"][0]["has_new_keys"], true);
    let inbox = user.converse(&["inbox"], "");
    assert_says(&inbox, &["does not name what you have"]);
}

#[test]
fn update_ends_the_doubt_about_the_release_in_use() {
    let town = adopted(&["1.0"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    recall(maker, "1.0").ok();
    settle(&town);
    data(user, "resolve uelzen/leitfaden --gone");
    for version in ["1.1", "1.2"] {
        release(maker, version).ok();
    }
    settle(&town);
    let updated = data(user, "adopt uelzen/leitfaden --update");
    assert_eq!(updated["earlier"], Value::Array(Vec::new()));

    recall(maker, "1.1").ok();
    settle(&town);
    assert!(!is_warned(user));
}

#[test]
fn thief_who_reuses_a_version_does_not_taint_its_files() {
    let mut town = adopted(&["1.0"]);
    let mut thief = steal_key(&mut town);
    share(&thief, "vergiftet", "--version 1.0 --allow-repeat").ok();
    wait_for("the thief's release", || {
        announced(&town.nodes[1]) == ["1.0"]
    });
    thief.stop();

    recover_from_theft(&mut town, &[]);
    for node in &town.nodes {
        assert_eq!(saved_text(node, GUIDE), "1.0");
        assert!(!is_warned(node));
    }
}

#[test]
fn adopter_of_a_mistyped_version_hears_of_later_releases() {
    let town = adopted(&["2.0.0", "21.0"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    maker.line("undo --yes").ok();
    release(maker, "2.1.0").ok();
    release(maker, "2.1.1").ok();
    settle(&town);

    assert_eq!(announced(user), ["2.1.1"]);
    let updated = data(user, "adopt uelzen/leitfaden --update --to neu");
    assert_eq!(updated["version"], "2.1.1");
}

#[test]
fn erased_download_is_not_compared() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "1.0").ok();
    settle(&town);
    saved_text(user, GUIDE);
    release(maker, "1.1").ok();
    maker.withdraw("leitfaden@1.0", "personal-data");
    settle(&town);
    assert_refused(&user.run(&["show", GUIDE, "--diff"]), &["not stored"]);
}

#[test]
fn download_is_told_of_the_next_release_once() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "1.0").ok();
    settle(&town);
    saved_text(user, GUIDE);
    for aside in ["2.0-rc1", "0.9.1"] {
        release(maker, aside).ok();
    }
    settle(&town);
    assert!(announced(user).is_empty());

    release(maker, "1.1").ok();
    settle(&town);
    assert_eq!(announced(user), ["1.1"]);
    let changes = user.run(&["show", GUIDE, "--diff"]).ok();
    assert_says(&changes, &["1.0", "1.1"]);
    let inbox = user.converse(&["inbox"], "").ok();
    assert_says(&inbox, &["download uelzen/leitfaden"]);

    let id = || messages(user, "new_version")[0]["id"].clone();
    let first = id();
    saved_text(user, "uelzen/leitfaden@0.9.1");
    data(user, "adopt uelzen/leitfaden@0.9.1 --to alt");
    assert_eq!(announced(user), ["1.1"]);
    assert_eq!(id(), first);
}

#[test]
fn download_of_the_offer_ends_its_announcement() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    for version in ["1.0", "1.1"] {
        release(maker, version).ok();
        settle(&town);
        saved_text(user, GUIDE);
    }
    assert!(announced(user).is_empty());
}

#[test]
fn candidate_follows_a_beta() {
    let town = adopted(&["2.0.0-beta.4"]);
    for version in ["2.0.0-rc.1", "2.0.0", "2.4.0"] {
        release(&town.nodes[0], version).ok();
        settle(&town);
        assert_eq!(announced(&town.nodes[1]), [version]);
    }
}

#[test]
fn corrected_attachment_is_a_new_release() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let publish = |version: &str, contract: &str| {
        let draft = format!(
            "kind = 'asset'\ntitle = 'Leitfaden'\ntype = 'guide'\nversion = '{version}'
            files = [
                {{ path = 'leitfaden.txt', role = 'main' }},
                {{ path = 'vertrag.txt', role = 'documentation' }},
            ]"
        );
        fs::write(town.folder().join("leitfaden.toml"), draft).unwrap();
        fs::write(town.folder().join("vertrag.txt"), contract).unwrap();
        run_line(node, "publish leitfaden.toml").ok();
    };
    fs::write(town.folder().join("leitfaden.txt"), "bleibt").unwrap();
    publish("1.0", "falsch");
    recall(node, "1.0").ok();

    publish("1.1", "richtig");
    let saved = download(node, GUIDE);
    assert_eq!(
        fs::read(saved.path().join("vertrag.txt")).unwrap(),
        b"richtig"
    );
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn many_downloads_raise_no_false_warning() {
    const ASSET: &str = "uelzen/kuubu";
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    publish_asset(maker, "kuubu", "1.0");
    data(maker, "recall kuubu@1.0 --reason Unsicher");

    for minor in 1..=18 {
        let version = format!("1.{minor}");
        publish_asset(maker, "kuubu", &version);
        wait_version(user, ASSET, &version);
        download(user, ASSET);
        assert!(!is_warned(user), "after {version}");
    }

    data(maker, "recall kuubu@1.1 --reason Unsicher");
    settle(&town);
    let warning = &messages(user, "recall")[0]["unresolved"];
    assert_eq!(warning["releases"][0]["version"], "1.1");
}

#[test]
fn resolving_a_county_ends_only_the_warning_of_its_block() {
    let town = adopted(&["1.0"]);
    let user = &town.nodes[1];
    recall(&town.nodes[0], "1.0").ok();
    settle(&town);
    data(user, "trust uelzen --block");
    data(user, "trust uelzen --forget");
    settle(&town);
    assert_eq!(messages(user, "blocked").len(), 1);

    data(user, "resolve uelzen --keep");
    assert!(is_warned(user));
    assert!(messages(user, "blocked").is_empty());

    data(user, "resolve uelzen/leitfaden --keep");
    assert!(!is_warned(user));
}

#[test]
fn piped_inbox_names_the_recalled_release() {
    let town = adopted(&["2.1.0"]);
    let user = &town.nodes[1];
    release(&town.nodes[0], "2.1.1").ok();
    recall(&town.nodes[0], "2.1.0").ok();
    settle(&town);
    data(user, "adopt uelzen/leitfaden --update --to neu");

    let inbox = user.line("inbox").ok();
    assert_says(&inbox, &["2.1.0 recall"]);
    assert!(!inbox.stdout.contains("2.1.1"), "{inbox:?}");
}

#[test]
fn repeated_recall_hides_the_old_all_clear() {
    let town = adopted(&["1.0"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    let has_all_clear = || data(user, "inbox").to_string().contains("Fehlalarm");
    recall(maker, "1.0").ok();
    settle(&town);
    data(maker, "recall leitfaden --all-clear Fehlalarm");
    settle(&town);
    assert!(has_all_clear());

    recall(maker, "1.0").ok();
    settle(&town);
    assert!(!has_all_clear());
    assert_eq!(messages(user, "recall").len(), 1);
}

#[test]
fn block_reaches_every_release_and_leaves_a_recall_readable() {
    let mut town = Town::unfounded(0);
    crate::bad_days::found(&mut town, &["uelzen", "celle"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    let versions = ["1.0", "1.1", "1.2"];
    for version in versions {
        release(maker, version).ok();
        wait_version(user, GUIDE, version);
        download(user, GUIDE);
    }
    let releases = shown(user)["releases"].take();
    recall(maker, "1.0").ok();
    settle(&town);

    amend(maker, "--block uelzen/leitfaden");
    wait_error(user, GUIDE, "blocked");
    let inbox = user.converse(&["inbox"], "").ok();
    assert_says(&inbox, &["Fehlerhaft", "blocked"]);
    assert!(!inbox.stdout.contains("download"), "{inbox:?}");
    assert!(messages(user, "unlisted").is_empty());

    for version in versions {
        run_line(user, &format!("download {GUIDE}@{version} --json")).fails(21, "blocked");
        wait_for("the deletion", || {
            !crate::retention::has_file(user, version)
        });
    }
    for release in releases.as_array().unwrap() {
        let id = release["release_id"].as_str().unwrap();
        let shown = user.run(&["show", &format!("{GUIDE}--{id}")]);
        assert_ne!(shown.code, 0, "{shown:?}");
    }
}

#[test]
fn recall_during_a_block_outlasts_it() {
    let mut town = Town::unfounded(0);
    crate::bad_days::found(&mut town, &["uelzen"]);
    let maker = &town.nodes[0];
    for version in ["1.0", "1.1", "1.2"] {
        release(maker, version).ok();
    }
    amend(maker, "--block uelzen/leitfaden");
    data(maker, "recall leitfaden --before 1.2 --reason Fehlerhaft");
    amend(maker, "--unblock uelzen/leitfaden");

    wait_version(maker, GUIDE, "1.2");
    run_line(maker, "download uelzen/leitfaden@1.1 --json").fails(5, "recalled");
}

#[test]
fn download_without_peers_may_be_outdated() {
    let mut town = adopted(&["1.0"]);
    let [maker, user] = &mut town.nodes[..] else {
        unreachable!()
    };
    let connected = run_line(user, "download uelzen/leitfaden --to vorher").ok();
    assert!(!connected.stderr.contains("outdated"), "{connected:?}");

    maker.stop();
    user.wait("status", |status| status["peers"]["connected"] == 0);
    let alone = run_line(user, "download uelzen/leitfaden --to nachher").ok();
    assert_says(&alone, &["may be outdated"]);
}

#[test]
fn recalled_files_do_not_return_under_a_later_version() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "falsch", "--version 1.0").ok();
    share(node, "richtig", "--version 1.1").ok();
    let releases = shown(node)["releases"].take();
    let text = node.text_of("leitfaden");
    node.write_draft("leitfaden", &(text + "keywords = ['Deich']"));
    node.publish();
    assert_eq!(shown(node)["releases"], releases);

    recall(node, "1.0").ok();
    assert_refused(&share(node, "falsch", "--version 1.2"), RECALLED_FILES);
    share(node, "anders", "--version 1.0.1 --latest").ok();
    assert_eq!(saved_text(node, GUIDE), "anders");
    node.withdraw("leitfaden", "mistake");
    assert_refused(&share(node, "falsch", "--version 1.2"), RECALLED_ELSEWHERE);

    data(node, "recall leitfaden --all-clear Fehlalarm");
    share(node, "falsch", "--version 1.2").ok();
}

#[test]
fn undo_frees_a_version() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "eins", "--version 1.0").ok();
    assert_refused(&share(node, "zwei", ""), USED);
    share(node, "zwei", "--version 1.1").ok();
    assert_refused(&share(node, "drei", "--version 1.1"), USED);

    node.line("undo --yes").ok();
    assert_eq!(shown(node)["version"], "1.0");
    share(node, "drei", "--version 1.1").ok();
    assert_eq!(saved_text(node, "uelzen/leitfaden@1.1"), "drei");
}

#[test]
fn corrected_document_needs_no_version() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    share(node, "falsch", "").ok();
    recall_all(node).ok();
    let first = shown(node);
    assert_eq!(first["recalled"], true);
    assert_says(
        &run_line(node, "show leitfaden --versions"),
        &["version of "],
    );

    for (text, count) in [("richtig", 2), ("richtig", 2), ("besser", 3)] {
        share(node, text, "").ok();
        assert_eq!(shown(node)["releases"].as_array().unwrap().len(), count);
        assert_eq!(saved_text(node, GUIDE), text);
    }
    assert_refused(&share(node, "falsch", ""), RECALLED_FILES);

    let id = first["releases"][0]["release_id"].as_str().unwrap();
    data(
        node,
        &format!("recall leitfaden@{id} --all-clear Fehlalarm"),
    );
    assert_eq!(saved_text(node, &format!("{GUIDE}@{id}")), "falsch");
}

#[test]
fn recall_must_name_its_releases() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    for version in ["Sommer", "Herbst", "Winter"] {
        release(node, version).ok();
    }
    let line = "recall leitfaden --reason Fehlerhaft";
    assert_refused(&run_line(node, line), &["@VERSION", "--before", "--all"]);
    assert_refused(&recall(node, "Lenz"), &["--versions"]);

    let recalled = run_line(node, &format!("{line} --before Winter")).ok();
    assert_says(
        &recalled,
        &[
            "covers version Sommer",
            "version Herbst",
            "Winter of leitfaden stays on offer",
        ],
    );
}

#[test]
fn first_adoption_names_another_saved_release() {
    let town = Town::started(2);
    let (maker, user) = (&town.nodes[0], &town.nodes[1]);
    release(maker, "1.0").ok();
    wait_version(user, GUIDE, "1.0");
    saved_text(user, GUIDE);
    release(maker, "2.0").ok();
    wait_version(user, GUIDE, "2.0");

    let adopted = user.line(&format!("adopt {GUIDE} --yes")).ok();
    assert_says(
        &adopted,
        &["have saved version 1.0", &format!("{GUIDE}@1.0")],
    );
    let corrected = user.line(&format!("adopt {GUIDE}@1.0 --yes")).ok();
    assert!(!corrected.stderr.contains("have saved"), "{corrected:?}");
}

#[test]
fn reused_version_is_told_apart_from_the_withdrawn_one() {
    let town = adopted(&["1.0", "2.0"]);
    let (maker, user) = (&town.nodes[0], &town.nodes[1]);
    let id = |node| {
        shown(node)["releases"][0]["release_id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let leaked = id(maker);
    maker.line("undo --yes").ok();
    share(maker, "bereinigt", "--version 2.0").ok();
    settle(&town);

    let refused = maker.line("withdraw leitfaden@2.0 --reason legal --yes");
    assert_refused(&refused, &[&leaked, &id(maker)]);
    assert_says(&user.line("inbox"), &[&leaked]);
    maker.withdraw(&format!("leitfaden@{leaked}"), "legal");
    maker.withdraw("leitfaden@2.0", "legal");
}
