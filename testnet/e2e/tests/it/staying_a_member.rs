//! Vouches let a county in, the charter keeps it in, and only the trustees put it out.

use std::fs;

use serde_json::Value;

use crate::bad_days::id;
use crate::charter::{data, run_line, sign, start, version, wait_members};
use crate::recall::warnings::{is_warned, messages};
use crate::releases::{back_up, restore, share};
use crate::software::{assert_refused, assert_says, download};
use crate::town::{Node, Town, wait_for};

const BYSTANDER: &str = "bernkastel-wittlich";
const BYSTANDERS_GUIDE: &str = "bernkastel-wittlich/leitfaden";

/// Returns three running trustees of four, Celle, and a bystander. Both have published a guide, and
/// neither has a vouch to spare. Celle is one of the bystander's vouchers.
///
/// `before_vouching` is called with the first trustee.
fn town_with<T>(before_vouching: impl FnOnce(&Node) -> T) -> (Town, T) {
    let mut town = Town::founded(4);
    town.nodes.pop();
    start(&mut town.nodes);
    town.nodes[0].publish_service("bus", "Rufbus");
    let result = before_vouching(&town.nodes[0]);

    town.join("03351", "celle");
    town.join("07231", BYSTANDER);
    for (subject, vouchers) in [(3, [0, 1, 2]), (4, [0, 2, 3])] {
        share(&town.nodes[subject], "Text", "--version 1.0").ok();
        for voucher in vouchers {
            vouch(&town.nodes[voucher], &town.nodes[subject]);
        }
    }
    wait_members(&town.nodes, 6);
    for node in &town.nodes {
        node.wait_title(BYSTANDERS_GUIDE, "Leitfaden");
    }
    (town, result)
}

fn town() -> Town {
    town_with(|_| ()).0
}

/// Lets Celle lose its home and its sheet, and join again as the last node. Returns its old ID.
fn replace_celle(town: &mut Town) -> String {
    let mut old = town.nodes.remove(3);
    let old_id = id(&old);
    old.stop();
    fs::remove_dir_all(&old.home).unwrap();
    fs::remove_file(old.sheet()).unwrap();
    town.join("03351", "celle");
    old_id
}

fn vouch(voucher: &Node, subject: &Node) {
    let line = format!("vouch {}", id(subject));
    wait_for("a vouch", || run_line(voucher, &line).code == 0);
}

/// Proposes a charter, lets the three trustees sign it, and waits until all nodes have it.
fn amend(town: &Town, flags: &str) {
    let proposer = &town.nodes[0];
    let next = data(proposer, &format!("charter propose -o next.cbor {flags}"))["version"].take();
    for trustee in &town.nodes[..3] {
        sign(trustee, "next.cbor");
    }
    run_line(proposer, "charter take next.cbor").ok();
    fs::remove_file(town.folder().join("next.cbor")).unwrap();
    for node in &town.nodes {
        wait_for("the charter", || version(node) == next);
    }
}

fn listed(charter: &Value) -> Vec<&str> {
    let parties = charter["further_members"].as_array().unwrap().iter();
    let mut slugs: Vec<_> = parties
        .map(|party| party["publisher"]["slug"].as_str().unwrap())
        .collect();
    slugs.sort_unstable();
    slugs
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn lost_sheet_hides_nobody() {
    let mut town = town();
    download(&town.nodes[1], "celle/leitfaden");
    let old_id = replace_celle(&mut town);

    let [uelzen, holder, _, _, celle] = &town.nodes[..] else {
        unreachable!()
    };
    celle.wait_title(BYSTANDERS_GUIDE, "Leitfaden");
    vouch(uelzen, celle);
    let vouches = data(uelzen, "vouch")["items"].to_string();
    assert!(vouches.contains(&old_id), "{vouches}");
    for voucher in &town.nodes[1..3] {
        vouch(voucher, celle);
    }
    for node in &town.nodes {
        node.wait("status", |status| status["members"]["disputed"] == 1);
        let is_warned = node.failing_checks().contains(&"disputed".to_owned());
        assert_eq!(is_warned, node.slug != BYSTANDER, "{}", node.slug);
        assert!(node.title(BYSTANDERS_GUIDE).is_some());
    }

    wait_for("the copy", || {
        run_line(celle, "publish --from celle").code == 0
    });
    let recall = "recall leitfaden@1.0 --reason Fehler";
    let preview = run_line(celle, &format!("{recall} --dry-run")).ok();
    assert_says(&preview, &["does not reach"]);
    holder.wait_title(&format!("{}/leitfaden", id(celle)), "Leitfaden");
    amend(&town, &format!("--block {old_id} --keep-members"));
    holder.wait("status", |status| status["members"]["disputed"] == 0);
    assert!(holder.title(BYSTANDERS_GUIDE).is_some());
    assert!(!is_warned(holder));

    run_line(celle, recall).ok();
    wait_for("the recall", || is_warned(holder));
    assert_eq!(messages(holder, "recall").len(), 1);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn warning_of_a_block_ends_when_the_new_identity_has_the_entry() {
    let mut town = town();
    download(&town.nodes[1], "celle/leitfaden");
    let old_id = replace_celle(&mut town);

    let [_, holder, _, _, celle] = &town.nodes[..] else {
        unreachable!()
    };
    celle.wait_title(BYSTANDERS_GUIDE, "Leitfaden");
    wait_for("the copy", || {
        run_line(celle, "publish --from celle").code == 0
    });
    amend(&town, &format!("--block {old_id} --keep-members"));
    wait_for("the warning", || is_warned(holder));

    for voucher in &town.nodes[..3] {
        vouch(voucher, celle);
    }
    holder.wait_title("celle/leitfaden", "Leitfaden");
    wait_for("the end of the warning", || !is_warned(holder));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn recovery_from_a_backup_asks_about_later_vouches() {
    let (mut town, backup) = town_with(back_up);
    download(&town.nodes[0], BYSTANDERS_GUIDE);
    restore(&mut town.nodes[0], &backup);

    let uelzen = &town.nodes[0];
    assert_refused(&uelzen.recover(&[]), &["vouch-03351", "--stolen=false"]);
    assert_refused(
        &uelzen.recover(&["--stolen"]),
        &["vouch-03351", "vouch-07231", "--keep", "--drop"],
    );
    assert_refused(
        &uelzen.recover(&["--stolen", "--keep", "vouch-03351"]),
        &["vouch-07231"],
    );

    // Enter is no answer.
    let arguments = ["recover", "--stolen", "--sheet", &uelzen.sheet()];
    let asked = uelzen.converse(&arguments, "\ny\ny\ny\n").ok();
    assert_says(&asked, &["Landkreis Celle"]);
    start(&mut town.nodes[..1]);
    town.nodes[0].publish_service("danach", "Danach");
    for node in &town.nodes {
        node.wait_title("uelzen/danach", "Danach");
    }
    wait_members(&town.nodes, 6);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn restore_raises_no_warning_about_a_lapse() {
    let mut town = town();
    let holder = &mut town.nodes[1];
    data(holder, &format!("adopt {BYSTANDERS_GUIDE} --to kopie"));
    let backup = back_up(holder);
    restore(holder, &backup);
    assert!(!is_warned(holder));

    holder.recover(&[]).ok();
    holder.start();
    holder.wait_title(BYSTANDERS_GUIDE, "Leitfaden");
    assert!(!is_warned(holder));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn one_county_cannot_withdraw_a_membership() {
    let town = town();
    let uelzen = &town.nodes[0];
    let withdraw = "vouch celle --withdraw";
    assert_refused(&run_line(uelzen, withdraw), &["trustees", "--block"]);
    assert_refused(
        &run_line(uelzen, "withdraw vouch-03351 --reason mistake"),
        &["--withdraw"],
    );

    amend(&town, "--name Heide");
    run_line(uelzen, withdraw).ok();
    uelzen.publish_service("danach", "Danach");
    for node in &town.nodes {
        node.wait_title("uelzen/danach", "Danach");
    }
    download(uelzen, "celle/leitfaden");
    run_line(&town.nodes[3], "recall leitfaden@1.0 --reason Fehler").ok();
    wait_for("the recall", || !messages(uelzen, "recall").is_empty());
    wait_members(&town.nodes, 6);
}

#[test]
fn node_that_has_missed_an_admission_cannot_withdraw_its_vouch() {
    let mut town = Town::started(2);
    town.join("03351", "celle");
    let withdraw = format!("vouch {} --withdraw", id(&town.nodes[2]));
    vouch(&town.nodes[0], &town.nodes[2]);
    run_line(&town.nodes[0], &withdraw).ok();

    vouch(&town.nodes[0], &town.nodes[2]);
    town.nodes[0].publish_service("bus", "Rufbus");
    town.nodes[1].wait_title("uelzen/bus", "Rufbus");
    town.nodes[0].stop();
    vouch(&town.nodes[1], &town.nodes[2]);
    wait_members(&town.nodes[1..2], 3);
    for node in &mut town.nodes[1..] {
        node.stop();
    }
    assert_refused(&run_line(&town.nodes[0], &withdraw), &["no other node"]);

    start(&mut town.nodes[..2]);
    town.nodes[0].wait_peers(1);
    assert_refused(&run_line(&town.nodes[0], &withdraw), &["trustees"]);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn block_of_a_voucher_asks_about_those_who_depend_on_it() {
    let town = town();
    let propose = |flags: &str| {
        let line = format!("charter propose --dry-run --json -o next.cbor {flags}");
        run_line(&town.nodes[0], line.trim_end())
    };
    assert_refused(
        &propose("--block celle"),
        &[BYSTANDER, "coesfeld", "--keep-members", "--drop"],
    );

    for (flags, expected) in [
        ("", &[BYSTANDER, "celle"][..]),
        ("--drop bernkastel-wittlich", &["celle"]),
        ("--drop celle --name Heide", &[]),
        ("--block uelzen/bus", &[]),
        ("--block bernkastel-wittlich", &[]),
        ("--block celle --drop bernkastel-wittlich", &[]),
        ("--block celle --keep-members", &[BYSTANDER]),
    ] {
        assert_eq!(
            listed(&propose(flags).ok().json()["data"]),
            expected,
            "{flags}"
        );
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn signer_sees_who_is_newly_listed() {
    let town = town();
    amend(&town, "--drop bernkastel-wittlich");
    run_line(&town.nodes[0], "charter propose -o next.cbor").ok();

    let signer = &town.nodes[1];
    let line = format!(
        "charter sign next.cbor --dry-run --sheet {}",
        signer.sheet()
    );
    let preview = run_line(signer, &line).ok();
    assert_says(
        &preview,
        &["vouched for by celle, coesfeld, uelzen", "1 further member"],
    );
    assert!(!preview.stdout.contains("no member"), "{preview:?}");

    run_line(signer, "trust celle --block").ok();
    assert_says(&run_line(signer, &line).ok(), &["no member on this node"]);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn holders_are_warned_while_a_lapse_lasts() {
    let mut town = town();
    for holder in [0, 1, 4] {
        download(&town.nodes[holder], BYSTANDERS_GUIDE);
    }
    town.nodes[2].stop();
    let by_pattern = town.nodes[2]
        .recover(&["--drop", "vouch-*", "--dry-run"])
        .ok();
    assert_eq!(
        by_pattern.json()["data"]["dropped"],
        Value::Array(Vec::new())
    );
    town.nodes[2].recover(&["--drop", "vouch-07231"]).ok();
    start(&mut town.nodes[2..3]);

    let [uelzen, holder, voucher, _, bystander] = &town.nodes[..] else {
        unreachable!()
    };
    wait_for("the warning", || is_warned(holder));
    assert_says(
        &holder.converse(&["inbox"], ""),
        &["not a member any more", "No recall"],
    );
    assert!(!is_warned(bystander));
    data(holder, &format!("resolve {BYSTANDER} --keep"));
    assert!(!is_warned(holder));

    wait_for("the other warning", || is_warned(uelzen));
    vouch(voucher, bystander);
    uelzen.wait_title(BYSTANDERS_GUIDE, "Leitfaden");
    wait_for("the end of the warning", || !is_warned(uelzen));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn backup_is_trusted_after_a_theft_despite_a_later_recovery() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("bus", "Rufbus");
    let backup = back_up(&town.nodes[0]);
    town.nodes[0].stop();
    town.nodes[0].recover(&[]).ok();
    start(&mut town.nodes[..1]);
    town.nodes[0].publish_service("spam", "Spam");
    town.nodes[1].wait_title("uelzen/spam", "Spam");

    restore(&mut town.nodes[0], &backup);
    let preview = town.nodes[0]
        .recover(&["--stolen", "--revert=*", "--dry-run"])
        .ok();
    assert_eq!(preview.json()["data"]["ignored"][0]["slug"], "spam");
}
