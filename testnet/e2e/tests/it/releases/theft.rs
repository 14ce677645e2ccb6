//! What a recovery keeps of erasures and attachments, and what a new identity copies.

use std::fs;

use super::{GUIDE, adopted, back_up, recover_from_theft, release, restore, saved_text, steal_key};
use crate::charter::{data, run_line, start};
use crate::durability::wait_check;
use crate::recall::warnings::{is_warned, messages, settle};
use crate::software::assert_says;
use crate::town::{Node, Town, service, wait_for};

/// Publishes a service with an attachment that contains `text`.
fn publish_attachment(node: &Node, slug: &str, text: &str) {
    let files = "files = [{ path = 'anlage.txt', role = 'documentation' }]";
    node.write_draft(slug, &format!("{files}\n{}", service("Leitfaden")));
    fs::write(format!("{}/anlage.txt", node.drafts()), text).unwrap();
    node.publish_draft(slug, &["--yes", "--allow-repeat"]).ok();
}

/// Returns a town whose stopped first county has seen a thief erase its guide and its service.
fn robbed() -> Town {
    let mut town = adopted(&["1.0", "1.1"]);
    town.nodes[0].publish_service("bus", "Rufbus");
    let mut thief = steal_key(&mut town);
    thief.withdraw("*", "legal");
    wait_for("the erasure", || town.nodes[1].title(GUIDE).is_none());
    thief.stop();

    start(&mut town.nodes[..1]);
    wait_check(&town.nodes[0], "foreign_head");
    town.nodes[0].stop();
    town
}

#[test]
fn alarmed_machine_undoes_the_erasures_of_a_thief() {
    let mut town = robbed();
    let maker = &town.nodes[0];
    let line = format!(
        "recover --stolen --put-back=false --dry-run --sheet {}",
        maker.sheet()
    );
    let preview = run_line(maker, &line).ok();

    recover_from_theft(&mut town, &[]);
    for node in &town.nodes {
        node.wait_title("uelzen/bus", "Rufbus");
    }
    assert_eq!(saved_text(&town.nodes[0], GUIDE), "1.1");
    assert_says(
        &preview,
        &[
            "erased",
            "public again",
            "bus",
            "1.1 of leitfaden is on offer",
        ],
    );
}

#[test]
fn erasures_stay_on_a_machine_that_was_put_back() {
    // The first answer says whether the machine was put back. Then only a "no" for each undoes an erasure.
    let each = "y\nn\nn\nn\nn\nn all";
    for (answers, is_erased) in [("y\n? all", true), ("n\ny all", true), (each, false)] {
        let town = robbed();
        let maker = &town.nodes[0];
        let arguments = ["recover", "--stolen", "--sheet", &maker.sheet()];
        let asked = maker.converse(&arguments, &format!("{answers}\ny\n")).ok();

        assert_says(&asked, &["put back"]);
        for entry in [GUIDE, "uelzen/bus"] {
            assert_eq!(maker.title(entry).is_none(), is_erased, "{answers:?}");
        }
    }
}

#[test]
fn service_that_was_erased_after_the_backup_stays_erased() {
    let mut town = Town::started(2);
    publish_attachment(&town.nodes[0], "bus", "Erika Mustermann");
    let backup = back_up(&town.nodes[0]);
    town.nodes[0].withdraw("bus", "personal-data");
    fs::remove_file(town.nodes[0].draft("bus")).unwrap();
    settle(&town);

    restore(&mut town.nodes[0], &backup);
    recover_from_theft(&mut town, &[]);
    for node in &town.nodes {
        run_line(node, "download uelzen/bus --json").fails(4, "withdrawn");
    }
}

#[test]
fn recovery_warns_of_the_attachments_of_a_thief() {
    let mut town = adopted(&["1.0"]);
    let mut thief = steal_key(&mut town);
    let user = &town.nodes[1];
    thief.withdraw("leitfaden", "replaced");
    publish_attachment(&thief, "leitfaden", "vergiftet");
    let is_service = || user.run(&["show", GUIDE, "--json"]).json()["data"]["kind"] == "service";
    wait_for("the thief's service", is_service);
    data(user, "adopt uelzen/leitfaden --update --to neu");
    thief.stop();
    assert!(!is_warned(user));

    recover_from_theft(&mut town, &[]);
    let user = &town.nodes[1];
    assert!(is_warned(user));
    assert_eq!(messages(user, "unlisted")[0]["has_new_keys"], true);
    assert_eq!(saved_text(user, GUIDE), "1.0");
}

#[test]
fn new_keys_warn_only_of_outdated_attachments() {
    let mut town = Town::started(2);
    for slug in ["bus", "bahn"] {
        publish_attachment(&town.nodes[0], slug, "alt");
        settle(&town);
        data(
            &town.nodes[1],
            &format!("download uelzen/{slug} --to {slug}"),
        );
    }
    publish_attachment(&town.nodes[0], "bahn", "neu");
    settle(&town);
    data(&town.nodes[1], "download uelzen/bahn --to neu");
    assert!(!is_warned(&town.nodes[1]));

    town.nodes[0].stop();
    fs::remove_dir_all(town.nodes[0].drafts()).unwrap();
    recover_from_theft(&mut town, &[]);
    let warnings = messages(&town.nodes[1], "unlisted");
    assert_eq!(warnings.len(), 1);
    assert_eq!(warnings[0]["ref"], "uelzen/bahn");
    data(&town.nodes[1], "download uelzen/bahn --to wieder");
}

#[test]
fn recovery_from_a_backup_names_the_changed_offer() {
    let mut town = Town::started(2);
    release(&town.nodes[0], "1.0").ok();
    let backup = back_up(&town.nodes[0]);
    release(&town.nodes[0], "1.1").ok();
    settle(&town);

    restore(&mut town.nodes[0], &backup);
    let offers = town.nodes[0]
        .recover(&["--stolen", "--revert=*"])
        .ok()
        .json()["data"]["offers"]
        .take();
    assert_eq!(offers[0]["before"]["version"], "1.1");
    assert_eq!(offers[0]["after"]["version"], "1.0");
}
