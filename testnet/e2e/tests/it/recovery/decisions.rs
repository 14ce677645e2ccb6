//! With its defaults, `recover` keeps what the county has decided, or it stops.

use serde_json::Value;

use crate::charter::{data, run_line};
use crate::compromised_keys::publish_asset;
use crate::erasure::traces::find_on_disk;
use crate::recall::warnings::settle;
use crate::releases::{back_up, restore};
use crate::software::assert_says;
use crate::town::{Node, Town, service};

fn open_slugs(failure: &Value) -> Vec<&str> {
    let problems = failure["error"]["problems"].as_array().unwrap().iter();
    problems
        .map(|problem| problem["file"].as_str().unwrap())
        .collect()
}

/// Returns a town whose first county has run `change` after its backup, and has then restored it.
fn restored_after(change: impl FnOnce(&Node)) -> Town {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("bus", "Erika Erfunden");
    town.nodes[0].publish_service("kita", "Entwurf");
    let backup = back_up(&town.nodes[0]);
    change(&town.nodes[0]);
    settle(&town);
    restore(&mut town.nodes[0], &backup);
    town
}

#[test]
fn own_backup_is_no_answer() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let backup = back_up(node);
    restore(node, &backup);

    for flags in [&[][..], &["--from", &backup], &["--put-back=false"]] {
        let refused = node.recover(flags);
        assert!(
            refused.code != 0 && refused.stdout.contains("export bundle"),
            "{refused:?}"
        );
    }
    assert!(!node.home.join("keys").exists());
    node.recover(&["--offline"]).ok();
}

#[test]
fn machine_with_nobody_to_ask_states_that_it_was_not_put_back() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");

    // This is how the manual tests a sheet.
    node.recover(&["--dry-run"]).ok();
    node.recover(&[]).fails(2, "missing_input");
    assert_ne!(node.recover(&["--put-back"]).code, 0);
    node.recover(&["--put-back=false"]).ok();
}

#[test]
fn yes_does_not_say_that_the_key_is_safe() {
    let town = restored_after(|thief| publish_asset(thief, "kuubu", "6.6"));
    let node = &town.nodes[0];
    let refused = node.recover(&[]).fails(2, "missing_input");
    assert!(open_slugs(&refused).contains(&"kuubu"), "{refused}");

    node.recover(&["--stolen", "--revert", "*"]).ok();
    assert_eq!(node.title("uelzen/kuubu"), None);
}

#[test]
fn entry_that_was_erased_and_published_again_has_no_default() {
    let town = restored_after(|node| {
        node.withdraw("bus", "personal-data");
        node.write_draft("bus", &service("Das Amt"));
        node.publish_draft("bus", &["--yes", "--allow-repeat"]).ok();
        node.withdraw("kita", "mistake");
    });
    let node = &town.nodes[0];
    let refused = node.recover(&["--stolen"]).fails(2, "missing_input");
    assert_eq!(open_slugs(&refused), ["bus"]);

    node.recover(&["--stolen", "--keep", "bus"]).ok();
    assert_eq!(node.title("uelzen/bus").unwrap(), "Das Amt");
    assert_eq!(node.title("uelzen/kita"), None);
}

#[test]
fn no_for_all_does_not_undo_an_erasure() {
    let town = restored_after(|node| {
        node.publish_service("anders", "Fälschung");
        node.withdraw("bus", "personal-data");
        node.withdraw("kita", "mistake");
    });
    let node = &town.nodes[0];
    let arguments = ["recover", "--stolen", "--sheet", &node.sheet()];
    // The second answer is for the erasure, and the third confirms.
    node.converse(&arguments, "n all\n\ny\n").ok();
    assert_eq!(node.title("uelzen/anders"), None);
    assert_eq!(node.title("uelzen/bus"), None);
    assert_eq!(node.title("uelzen/kita").unwrap(), "Entwurf");
}

#[test]
fn snapshot_needs_both_answers_and_keeps_the_later_erasure() {
    let mut town = Town::founded(2);
    town.nodes[0].publish_service("bus", "Erika Erfunden");
    let snapshot = town.nodes[0].snapshot();
    crate::charter::start(&mut town.nodes);
    town.nodes[0].withdraw("bus", "personal-data");
    town.nodes[0].publish_service("lotse", "Lotse");
    town.nodes[1].wait_title("uelzen/lotse", "Lotse");
    let node = &mut town.nodes[0];
    node.stop();
    node.restore(&snapshot);

    for flags in [&[][..], &["--put-back"], &["--stolen"], &["--stolen=false"]] {
        node.recover(flags).fails(2, "missing_input");
    }
    node.recover(&["--stolen=false", "--put-back"]).ok();
    assert_eq!(node.title("uelzen/bus"), None);
    assert_eq!(node.title("uelzen/lotse").unwrap(), "Lotse");
}

#[test]
fn snapshot_that_has_signed_more_than_the_network_keeps_both_erasures() {
    let mut town = Town::founded(2);
    for slug in ["bus", "kita"] {
        town.nodes[0].publish_service(slug, "Erika Erfunden");
    }
    let snapshot = town.nodes[0].snapshot();
    crate::charter::start(&mut town.nodes);
    town.nodes[1].wait_title("uelzen/bus", "Erika Erfunden");
    town.nodes[0].withdraw("bus", "personal-data");
    crate::erasure::wait_error(&town.nodes[1], "uelzen/bus", "withdrawn");
    for node in &mut town.nodes {
        node.stop();
    }

    let node = &town.nodes[0];
    node.restore(&snapshot);
    node.withdraw("kita", "personal-data");
    for title in ["Eins", "Zwei", "Drei"] {
        node.publish_service("lotse", title);
    }
    crate::charter::start(&mut town.nodes[1..]);

    let node = &town.nodes[0];
    node.recover(&[]).fails(2, "missing_input");
    node.recover(&["--stolen=false", "--put-back"]).ok();
    assert_eq!(node.title("uelzen/bus"), None);
    assert_eq!(node.title("uelzen/kita"), None);
    assert_eq!(node.title("uelzen/lotse").unwrap(), "Drei");
}

#[test]
fn leave_asks_the_same_questions() {
    let mut town = Town::started(1);
    town.join("03351", "celle");
    let id = crate::bad_days::id(&town.nodes[1]);
    crate::town::wait_for("the vouch", || {
        run_line(&town.nodes[0], &format!("vouch {id}")).code == 0
    });
    town.nodes[1].publish_service("bus", "Erika Erfunden");
    town.nodes[1].stop();
    let snapshot = town.nodes[1].snapshot();
    let [trustee, celle] = &town.nodes[..] else {
        unreachable!()
    };
    celle.withdraw("bus", "personal-data");
    crate::erasure::wait_error(trustee, "celle/bus", "withdrawn");
    celle.restore(&snapshot);

    let leave = format!("leave --sheet {}", celle.sheet());
    let refused = run_line(celle, &leave);
    assert_eq!(refused.code, 2);
    assert_says(&refused, &["--stolen=false"]);
    data(celle, &format!("{leave} --stolen=false --put-back"));
    assert_eq!(trustee.title("celle/bus"), None);
}

#[test]
fn bundle_from_before_the_backup_is_no_answer() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let bundle = node.home.with_extension("bundle").display().to_string();
    node.run(&["export", "bundle", "-o", &bundle]).ok();
    node.publish_service("kita", "Kita");
    let backup = back_up(node);
    restore(node, &backup);
    assert_ne!(node.recover(&["--from", &bundle]).code, 0);
}

#[test]
fn entry_that_both_sides_of_a_fork_have_changed_has_no_default() {
    let mut town = Town::founded(2);
    town.nodes[0].publish_service("bus", "Erika Erfunden");
    let snapshot = town.nodes[0].snapshot();
    crate::charter::start(&mut town.nodes);
    town.nodes[0].withdraw("bus", "personal-data");
    town.nodes[0].write_draft("bus", &service("Das Amt"));
    town.nodes[0]
        .publish_draft("bus", &["--yes", "--allow-repeat"])
        .ok();
    town.nodes[1].wait_title("uelzen/bus", "Das Amt");
    for node in &mut town.nodes {
        node.stop();
    }

    town.nodes[0].restore(&snapshot);
    for number in 0..6 {
        town.nodes[0].publish_service("bus", &format!("Erika Erfunden {number}"));
    }
    crate::charter::start(&mut town.nodes[1..]);
    let node = &town.nodes[0];
    let refused = node.recover(&["--stolen=false", "--put-back"]);
    assert_eq!(open_slugs(&refused.fails(2, "missing_input")), ["bus"]);
    node.recover(&["--stolen=false", "--put-back", "--keep", "bus"])
        .ok();
    assert_eq!(node.title("uelzen/bus").unwrap(), "Das Amt");
}

/// Gives the asset `plan` a new release and a new title.
fn retitle_plan(node: &Node, version: u8, title: &str) {
    let folder = tempfile::tempdir().unwrap();
    let text = folder.path().join("plan.txt");
    std::fs::write(&text, format!("Fassung {version}")).unwrap();
    let flags = format!("--replace plan --version {version} --title {title} --licence CC0-1.0");
    data(node, &format!("publish {} {flags}", text.display()));
}

fn erase_and_add(snapshot: &Node) {
    snapshot.withdraw("bus", "personal-data");
    snapshot.publish_service("lotse", "Lotse");
}

/// Returns a town whose first node is a stopped snapshot, which has signed a `late` change with a key that was
/// replaced. Its third node is the stopped machine with the later key.
fn with_late_snapshot(is_edited: bool, late: fn(&Node)) -> Town {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("hof", "Hof");
    town.nodes[0].publish_service("raum", "Räume");
    town.nodes[0].publish_service("bus", "Erika Erfunden");
    town.nodes[0].publish_service("amt", "Quirlbeck");
    crate::erasure::following::publish(&town.nodes[0], "plan", 1, &[]);
    let text = town.folder().join("plan.txt");
    std::fs::write(&text, "Quirlbeck wohnt hier").unwrap();
    let flags = "--replace plan --version 2 --licence CC0-1.0";
    data(
        &town.nodes[0],
        &format!("publish {} {flags}", text.display()),
    );
    settle(&town);
    town.nodes[0].stop();
    let snapshot = town.nodes[0].snapshot();
    let epoch = town.nodes[0].recover(&[]).ok().json()["data"]["epoch"]
        .as_u64()
        .unwrap();
    crate::charter::start(&mut town.nodes[..1]);
    town.nodes[0].withdraw("amt", "personal-data");
    data(&town.nodes[0], "withdraw plan@2 --reason personal-data");
    if is_edited {
        town.nodes[0].publish_service("raum", "Säle");
        retitle_plan(&town.nodes[0], 3, "Diebesgut");
    }
    town.nodes[0].publish_service("kita", "Kita");
    town.nodes[1].wait_title("uelzen/kita", "Kita");
    for node in &mut town.nodes {
        node.stop();
    }

    let later_machine = town.clone_node(0);
    town.nodes[0].restore(&snapshot);
    let now = || std::time::UNIX_EPOCH.elapsed().unwrap().as_secs();
    crate::town::wait_for("the next second", || now() > epoch);
    late(&town.nodes[0]);

    crate::charter::start(&mut town.nodes[1..]);
    town.nodes.push(later_machine);
    town
}

#[track_caller]
fn assert_recovers_both_sides(node: &Node, flags: &[&str]) {
    node.recover(&[&["--stolen=false", "--put-back"], flags].concat())
        .ok();
    assert_eq!(node.title("uelzen/bus"), None);
    assert_eq!(node.title("uelzen/amt"), None);
    assert_eq!(node.title("uelzen/kita").unwrap(), "Kita");
    assert_eq!(node.title("uelzen/lotse").unwrap(), "Lotse");
}

#[test]
fn snapshot_keeps_what_it_has_signed_with_a_replaced_key() {
    assert_recovers_both_sides(&with_late_snapshot(false, erase_and_add).nodes[0], &[]);
}

#[test]
fn snapshot_keeps_it_after_it_has_learnt_of_the_new_key() {
    for flags in [&[][..], &["--offline"]] {
        let mut town = with_late_snapshot(false, erase_and_add);
        let node = &mut town.nodes[0];
        node.start();
        node.wait_title("uelzen/kita", "Kita");
        crate::town::wait_for("the erasure", || find_on_disk(node, "Quirlbeck").is_empty());
        let backups = tempfile::tempdir().unwrap();
        let backup = run_line(
            node,
            &format!("backup create {} --json", backups.path().display()),
        );
        assert_says(&backup, &["backup_after_move"]);
        node.stop();
        assert_recovers_both_sides(node, flags);
    }
}

/// Returns a town whose first node is a snapshot with a `late` change, which has learnt of a thief's key.
fn with_moved_snapshot(late: fn(&Node)) -> Town {
    let mut town = with_late_snapshot(true, late);
    let node = &mut town.nodes[0];
    node.start();
    node.wait_title("uelzen/kita", "Kita");
    crate::town::wait_for("the erasure", || find_on_disk(node, "Quirlbeck").is_empty());
    town
}

/// Reverts what the thief has signed, and returns the result of the recovery.
#[track_caller]
fn revert_theft(node: &mut Node) -> Value {
    node.stop();
    let recovered = node.recover(&["--stolen", "--revert=*"]).ok().json();
    assert_eq!(node.title("uelzen/raum").unwrap(), "Räume");
    for gone in ["uelzen/kita", "uelzen/amt"] {
        assert_eq!(node.title(gone), None, "{gone}");
    }
    recovered
}

#[test]
fn snapshot_that_has_learnt_of_a_stolen_key_reverts_to_its_own_entries() {
    let node = &mut with_moved_snapshot(erase_and_add).nodes[0];
    revert_theft(node);
    assert_eq!(node.title("uelzen/lotse").unwrap(), "Lotse");
    assert_eq!(node.title("uelzen/bus"), None);
    // The thief has also erased one of its releases.
    assert_eq!(node.title("uelzen/plan").unwrap(), "Der plan");
}

#[test]
fn late_edit_of_an_asset_outlasts_the_erasure_of_a_release() {
    let node = &mut with_moved_snapshot(|node| retitle_plan(node, 4, "Nachtrag")).nodes[0];
    revert_theft(node);
    assert_eq!(node.title("uelzen/plan").unwrap(), "Nachtrag");
}

#[test]
fn snapshot_reverts_although_the_thief_has_erased_and_replaced_its_only_late_change() {
    let mut town = with_moved_snapshot(|node| drop(node.publish_service("amt", "Amt")));
    let thief = &mut town.nodes[2];
    thief.start();
    thief.write_draft("amt", &service("Diebesgut"));
    thief
        .publish_draft("amt", &["--yes", "--allow-repeat"])
        .ok();
    town.nodes[0].wait_title("uelzen/amt", "Diebesgut");
    town.nodes[2].stop();
    revert_theft(&mut town.nodes[0]);
}

#[test]
fn moved_snapshot_keeps_its_blocked_entry() {
    let mut town = with_moved_snapshot(|node| {
        erase_and_add(node);
        data(
            node,
            "charter propose --block uelzen/hof --keep-members -o block.cbor",
        );
        data(node, "charter take block.cbor --without-majority");
    });
    let recovered = revert_theft(&mut town.nodes[0]);
    let mut entries = recovered["data"]["entries"].as_array().unwrap().iter();
    let kept = entries.find(|entry| entry["slug"] == "hof");
    assert_eq!(kept.unwrap()["title"], "Hof");
}

#[test]
fn nodes_that_a_bundle_names_are_asked() {
    let mut town = Town::started(2);
    town.nodes[1].publish_service("kita", "Kita");
    town.nodes[0].publish_service("bus", "Erika Erfunden");
    settle(&town);
    let backup = back_up(&town.nodes[0]);
    let bundle = town.folder().join("alt.bundle").display().to_string();
    data(&town.nodes[1], &format!("export bundle -o {bundle}"));
    town.nodes[0].withdraw("bus", "personal-data");
    settle(&town);

    restore(&mut town.nodes[0], &backup);
    let node = &town.nodes[0];
    data(node, "config set network.bootstrap []");
    node.recover(&["--from", &bundle, "--stolen=false"]).ok();
    assert_eq!(node.title("uelzen/bus"), None);
}
