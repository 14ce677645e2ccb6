//! A county has version 1.0, and its maker recalls it. Whatever happens next, the warning stays
//! until the county ends it, and the files stay behind the gate.

use std::fs;

use serde_json::Value;

use crate::bad_days::amend;
use crate::charter::{data, run_line};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::connecting::invitation;
use crate::erasure::wait_error;
use crate::interop::curl;
use crate::portals::{get, restart_with_web};
use crate::software::assert_says;
use crate::town::{Node, Town, service, wait_for};

const REF: &str = "uelzen/kuubu";

/// Returns a town whose first county has published 1.0.
fn published(counties: usize) -> Town {
    let town = Town::started(counties);
    release(&town, "1.0");
    town
}

/// Returns a town whose second county has adopted 1.0, and is warned of it.
fn recalled() -> Town {
    let town = published(2);
    data(
        &town.nodes[1],
        "adopt uelzen/kuubu --stage operation --to alt",
    );
    recall(&town, "Unsicher");
    assert!(is_warned(&town.nodes[1]));
    town
}

fn release(town: &Town, version: &str) {
    publish_asset(&town.nodes[0], "kuubu", version);
    settle(town);
}

fn recall(town: &Town, reason: &str) {
    data(
        &town.nodes[0],
        &format!("recall kuubu@1.0 --reason {reason}"),
    );
    settle(town);
}

/// Waits until every node has every catalog.
pub(crate) fn settle(town: &Town) {
    for author in &town.nodes {
        let seq = |node: &Node| crate::backups::seq_at(node, author.slug);
        wait_for("the newest catalog", || {
            town.nodes.iter().all(|node| seq(node) == seq(author))
        });
    }
}

pub(crate) fn messages(node: &Node, what: &str) -> Vec<Value> {
    let inbox = data(node, "inbox");
    let items = inbox["items"].as_array().unwrap().iter();
    items.filter(|item| item["what"] == what).cloned().collect()
}

pub(crate) fn is_warned(node: &Node) -> bool {
    node.failing_checks().contains(&"recalled".to_owned())
}

/// Checks that 1.0 is saved only on demand, and then without a promise.
#[track_caller]
fn assert_needs_consent(node: &Node) {
    let refused = run_line(node, "download uelzen/kuubu@1.0 --to kopie");
    assert_ne!(refused.code, 0, "{refused:?}");
    let forced = run_line(
        node,
        "download uelzen/kuubu@1.0 --to kopie --despite-recall",
    )
    .ok();
    for promise in ["verified", "signed by"] {
        assert!(!forced.stdout.contains(promise), "{forced:?}");
    }
    assert_eq!(
        fs::read(node.home.with_file_name("kopie/data.txt")).unwrap(),
        b"1.0"
    );
}

fn restore_from_backup(node: &mut Node) {
    let backup = data(node, "backup create .");
    let file = node.home.with_file_name(backup["file"].as_str().unwrap());
    node.stop();
    fs::remove_dir_all(&node.home).unwrap();
    node.run(&["backup", "restore", file.to_str().unwrap(), "--yes"])
        .ok();
    node.recover(&[]).ok();
    node.start();
    wait_version(node, REF, "1.1");
}

#[test]
fn update_leaves_the_warning_open() {
    let town = recalled();
    let user = &town.nodes[1];
    release(&town, "1.1");

    let updated = run_line(user, "adopt uelzen/kuubu --update").ok();
    assert!(is_warned(user));
    assert_says(
        &updated,
        &["No folder was written", "uelzen/kuubu@1.0", "--gone"],
    );

    let asked = user.converse(&["adopt", REF, "--update"], "y\ny\n").ok();
    assert_says(&asked, &["removed it everywhere"]);
    assert!(!is_warned(user));
}

#[test]
fn resolving_twice_keeps_the_fix_on_record() {
    let town = recalled();
    let user = &town.nodes[1];
    release(&town, "1.1");
    data(user, "download uelzen/kuubu");

    for _ in 0..2 {
        assert_eq!(
            data(user, "resolve uelzen/kuubu --gone")["recorded"][0]["version"],
            "1.1"
        );
    }
    assert_eq!(data(user, "adoptions")["items"][0]["version"], "1.1");
    assert_eq!(data(user, "inbox")["unread"], 0);
    assert!(
        !run_line(user, "show uelzen/kuubu")
            .stdout
            .contains("RECALL")
    );
}

#[test]
fn kept_release_warns_again_at_the_next_recall() {
    let town = recalled();
    let user = &town.nodes[1];
    data(user, "resolve uelzen/kuubu --keep");
    assert!(!is_warned(user));
    assert_needs_consent(user);

    recall(&town, "Schlimmer");
    assert!(is_warned(user));
}

#[test]
fn warning_outlasts_a_block_of_the_publisher() {
    let town = recalled();
    let user = &town.nodes[1];
    data(user, "trust uelzen --block");
    assert!(is_warned(user));
    assert_needs_consent(user);

    data(user, "resolve uelzen --gone");
    assert!(is_warned(user), "the recall is still unanswered");
    data(user, "resolve uelzen/kuubu --gone");
    assert!(!is_warned(user));
}

#[test]
fn warning_outlasts_a_block_of_the_entry() {
    let mut town = Town::unfounded(0);
    crate::bad_days::found(&mut town, &["uelzen", "celle"]);
    let user = &town.nodes[1];
    release(&town, "1.0");
    data(user, "adopt uelzen/kuubu");
    recall(&town, "Unsicher");

    amend(&town.nodes[0], "--block uelzen/kuubu");
    wait_error(user, REF, "blocked");
    assert!(is_warned(user));
    assert_needs_consent(user);
}

#[test]
fn block_warns_only_of_saved_files() {
    let town = published(2);
    let user = &town.nodes[1];
    data(user, "adopt uelzen/kuubu --no-files");
    data(user, "trust uelzen --block");
    assert!(!is_warned(user));

    data(user, "trust uelzen --forget");
    user.wait_peers(1);
    data(user, "download uelzen/kuubu");
    data(user, "trust uelzen/kuubu --block");
    assert!(!is_warned(user));
    data(user, "trust uelzen --block");
    assert!(is_warned(user));
}

#[test]
fn erased_copy_needs_consent() {
    let town = published(2);
    let user = &town.nodes[1];
    data(user, "adopt uelzen/kuubu");
    town.nodes[0].withdraw("kuubu", "legal");
    settle(&town);

    assert_needs_consent(user);
    assert!(is_warned(user));
}

#[test]
fn restored_home_keeps_its_warning() {
    let mut town = recalled();
    release(&town, "1.1");
    data(&town.nodes[0], "recall kuubu --all-clear Fehlalarm");
    let user = &mut town.nodes[1];
    restore_from_backup(user);

    assert_needs_consent(user);
    assert!(is_warned(user));
}

#[test]
fn kept_release_needs_a_new_recall_to_warn_after_a_restore() {
    let mut town = recalled();
    release(&town, "1.1");
    let user = &mut town.nodes[1];
    data(user, "resolve uelzen/kuubu --keep");
    restore_from_backup(user);
    assert!(!is_warned(user));

    data(&town.nodes[0], "recall kuubu --all-clear Fehlalarm");
    settle(&town);
    recall(&town, "Hintertür");
    assert!(is_warned(&town.nodes[1]));
}

#[test]
fn repeated_recall_warns_who_missed_the_all_clear() {
    let mut town = recalled();
    for _ in 0..2 {
        data(&town.nodes[1], "resolve uelzen/kuubu --keep");
        recall(&town, "Unsicher");
        assert!(!is_warned(&town.nodes[1]));

        town.nodes[1].stop();
        let maker = &town.nodes[0];
        data(maker, "recall kuubu --all-clear Fehlalarm");
        data(maker, "recall kuubu@1.0 --reason Unsicher");
        town.nodes[1].start();
        settle(&town);
        assert!(is_warned(&town.nodes[1]));
    }
}

#[test]
fn catalog_proves_a_restored_copy_genuine() {
    let mut town = published(2);
    data(&town.nodes[1], "adopt uelzen/kuubu");
    release(&town, "1.1");
    let user = &mut town.nodes[1];
    restore_from_backup(user);

    let saved = run_line(user, "download uelzen/kuubu@1.0").ok();
    assert_says(&saved, &["✓", "signed by"]);
}

#[test]
fn restored_copy_of_an_unlisted_release_is_not_called_verified() {
    let mut town = published(2);
    data(&town.nodes[1], "adopt uelzen/kuubu");
    release(&town, "1.1");
    town.nodes[0].withdraw("kuubu@1.0", "mistake");
    let user = &mut town.nodes[1];
    restore_from_backup(user);

    let saved = run_line(user, "download uelzen/kuubu@1.0 --despite-recall").ok();
    for promise in ["verified", "signed by"] {
        assert!(!saved.stdout.contains(promise), "{saved:?}");
    }
    assert_says(&saved, &["could not be compared"]);
}

#[test]
fn comparison_does_not_call_recalled_files_available() {
    let town = recalled();
    publish_asset(&town.nodes[0], "zwei", "2.0");
    let compared = town.nodes[0].line("compare uelzen/kuubu uelzen/zwei").ok();
    assert_says(&compared, &["no, recalled", "files, 2.0"]);
}

#[test]
fn reader_is_warned_of_a_download() {
    let town = published(1);
    let reader = town.visitor("reader");
    reader.run(&["connect", &invitation(&town.nodes[0])]).ok();
    data(&reader, "download uelzen/kuubu");
    recall(&town, "Unsicher");

    assert_says(&run_line(&reader, "sync --quiet"), &["RECALLED"]);
    assert!(is_warned(&reader));
    assert_eq!(
        messages(&reader, "recall")[0]["unresolved"]["releases"][0]["version"],
        "1.0"
    );
    data(&reader, "resolve uelzen/kuubu@1.0 --gone");
    assert!(!is_warned(&reader));
}

#[test]
fn warning_outlasts_a_withdrawn_recall() {
    let town = recalled();
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    let listed = data(maker, "search --kind recall");
    maker.withdraw(listed["items"][0]["ref"].as_str().unwrap(), "mistake");
    settle(&town);

    data(user, "inbox read all");
    assert!(is_warned(user));
    assert_says(&user.converse(&["inbox"], ""), &["no all-clear"]);
    assert_needs_consent(user);

    data(user, "resolve uelzen/kuubu --keep");
    assert_says(
        &run_line(user, "download uelzen/kuubu").ok(),
        &["✓", "signed by"],
    );
}

#[test]
fn same_files_are_no_fix_after_an_all_clear() {
    let town = recalled();
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    data(maker, "recall kuubu --all-clear Fehlalarm");
    let draft = fs::read_to_string(maker.draft("kuubu")).unwrap();
    maker.write_draft("kuubu", &draft.replace("\"1.0\"", "\"1.1\""));
    maker.publish();
    wait_version(user, REF, "1.1");

    run_line(user, "download uelzen/kuubu --json").fails(5, "recalled");
}

#[test]
fn pages_and_read_socket_refuse_recalled_files() {
    let mut town = published(2);
    let port = restart_with_web(&mut town.nodes[1]);
    let user = &town.nodes[1];
    user.wait_peers(1);
    let statuses = || {
        ["files.zip", "files/data.txt", "read/data.txt"]
            .map(|path| get(port, &format!("/entries/{REF}/{path}"), &[]).0)
    };
    assert_eq!(statuses(), [200; 3]);

    recall(&town, "Unsicher");
    assert_eq!(statuses(), [403; 3]);
    assert!(is_warned(user));
    for path in ["files/data.txt", "content"] {
        for (query, error) in [
            ("", "recalled"),
            ("?despite_recall=true", "permission_denied"),
        ] {
            let body = curl(user, &format!("/v1/entries/{REF}/{path}{query}"));
            assert!(String::from_utf8(body).unwrap().contains(error));
        }
    }
}

#[test]
fn variant_is_announced_and_warned_of() {
    let town = published(3);
    let [maker, user, adopter] = &town.nodes[..] else {
        unreachable!()
    };
    data(adopter, "adopt uelzen/kuubu");
    user.write_draft(
        "variante",
        "kind = 'asset'\ntitle = 'Variante'\ntype = 'software'\nabout = ['uelzen/kuubu']",
    );
    user.publish();
    recall(&town, "Unsicher");

    assert!(is_warned(user));
    assert_says(&run_line(user, "show variante"), &["builds on", "Unsicher"]);
    for node in [maker, adopter] {
        assert_eq!(messages(node, "variant").len(), 1);
    }
}

#[test]
fn updated_service_loses_its_mark() {
    let town = published(3);
    let [_, operator, customer] = &town.nodes[..] else {
        unreachable!()
    };
    operator.write_draft(
        "portal",
        &format!("uses = ['{REF}']\n{}", service("Portal")),
    );
    operator.publish();
    settle(&town);
    let portal = format!("{}/portal", operator.slug);
    data(customer, &format!("adopt {portal}"));
    let is_marked = |node: &Node| node.run(&["show", &portal]).stdout.contains("RECALL");

    recall(&town, "Unsicher");
    assert!(is_warned(operator) && is_marked(operator));
    assert_eq!(messages(customer, "recall").len(), 1);

    data(operator, "resolve uelzen/kuubu --gone");
    assert!(!is_warned(operator) && !is_marked(operator) && !is_marked(customer));
    recall(&town, "Schlimmer");
    assert!(is_warned(operator));
}

#[test]
fn update_follows_the_choice_of_the_maker() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(&town, "1.3.3");
    data(user, "adopt uelzen/kuubu");
    let draft = fs::read_to_string(maker.draft("kuubu")).unwrap();
    maker.write_draft("kuubu", &draft.replace("1.3.3", "1.2.1"));
    fs::write(maker.home.join("drafts/kuubu/data.txt"), "1.2.1").unwrap();
    maker.publish_with(&["--yes", "--latest"]).ok();
    settle(&town);

    assert_eq!(data(user, "adoptions")["items"][0]["newer"], true);
    assert_eq!(
        data(user, "adopt uelzen/kuubu --update")["version"],
        "1.2.1"
    );
}

#[test]
fn damaged_record_shows_in_status() {
    let mut town = recalled();
    let user = &mut town.nodes[1];
    user.stop();
    fs::write(user.home.join("local-releases.cbor"), "damaged").unwrap();
    user.start();
    user.wait_ready();

    assert!(is_warned(user));
    assert!(
        user.failing_checks()
            .contains(&"local_releases_damaged".to_owned())
    );
}
