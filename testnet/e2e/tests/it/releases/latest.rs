//! The maker decides which release is the latest, and no reader falls back to another one.

use std::fs;

use serde_json::Value;

use super::{GUIDE, adopted, announced, recall, release, saved_text, share, shown};
use crate::bad_days::{amend, found};
use crate::charter::{data, run_line, start};
use crate::compromised_keys::wait_version;
use crate::durability::fails;
use crate::erasure::wait_error;
use crate::recall::warnings::{is_warned, messages, settle};
use crate::retention::has_file;
use crate::software::{assert_refused, assert_says, download};
use crate::town::{CommandOutput, Node, Town, wait_for};

pub(super) fn make_latest(node: &Node, version: &str) -> CommandOutput {
    run_line(node, &format!("edit leitfaden@{version} --latest"))
}

/// Returns a town whose only county has published `versions` in turn.
fn published(versions: &[&str]) -> Town {
    let town = Town::started(1);
    for version in versions {
        release(&town.nodes[0], version).ok();
    }
    town
}

#[test]
fn recall_leaves_nothing_on_offer() {
    let town = adopted(&["1.0", "1.1"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    let recalled = recall(maker, "1.1").ok();
    settle(&town);

    for node in &town.nodes {
        run_line(node, "download uelzen/leitfaden --json").fails(5, "recalled");
        assert_eq!(saved_text(node, "uelzen/leitfaden@1.0"), "1.0");
    }
    let inbox = user.converse(&["inbox"], "").ok();
    assert!(!inbox.stdout.contains("1.0"), "{inbox:?}");
    assert_says(
        &recalled,
        &["no version", "edit leitfaden@VERSION --latest"],
    );
}

#[test]
fn maker_names_the_release_to_go_back_to() {
    let town = adopted(&["1.0", "1.1"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    recall(maker, "1.1").ok();
    assert_refused(&make_latest(maker, "1.1"), &["recalled"]);
    assert_says(
        &make_latest(maker, "1.0").ok(),
        &["1.0 of leitfaden is on offer"],
    );
    settle(&town);

    assert_eq!(messages(user, "earlier_version")[0]["version_after"], "1.0");
    assert!(announced(user).is_empty());
    assert_says(&user.converse(&["inbox"], ""), &["1.0 is on offer"]);
    let updated = run_line(user, "adopt uelzen/leitfaden --update").ok();
    assert_says(&updated, &["going back"]);
}

#[test]
fn fixes_for_an_old_line_leave_the_offer_alone() {
    let town = adopted(&["1.2.0", "2.0.0"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    for version in ["1.2.1", "1.2.2"] {
        let published = release(maker, version).ok();
        assert_says(
            &published,
            &["set aside", "2.0.0 of leitfaden stays on offer"],
        );
    }
    settle(&town);

    assert_eq!(data(user, "inbox")["unread"], 0);
    assert_eq!(
        data(user, "adopt uelzen/leitfaden --update")["version"],
        "2.0.0"
    );
    assert_eq!(saved_text(user, "uelzen/leitfaden@1.2.2"), "1.2.2");

    release(maker, "2.0.1").ok();
    settle(&town);
    let updated = data(user, "adopt uelzen/leitfaden --update");
    let notes = updated["update"]["releases"].as_array().unwrap();
    assert_eq!(notes.len(), 1, "{notes:?}");
}

#[test]
fn alpha_does_not_displace_a_stable_release() {
    let town = published(&["2.0.1", "3.0.0-alpha.1"]);
    let maker = &town.nodes[0];
    assert_eq!(saved_text(maker, GUIDE), "2.0.1");

    release(maker, "2.0.2").ok();
    assert_eq!(saved_text(maker, GUIDE), "2.0.2");
}

#[test]
fn user_of_an_alpha_is_not_moved_back() {
    let town = adopted(&["2.0.1"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "3.0.0-alpha.1").ok();
    settle(&town);
    data(user, "adopt uelzen/leitfaden@3.0.0-alpha.1");
    release(maker, "2.0.2").ok();
    settle(&town);

    assert_eq!(data(user, "inbox")["unread"], 0);
    let updated = run_line(user, "adopt uelzen/leitfaden --update --json").ok();
    assert_eq!(updated.json()["data"]["version"], "3.0.0-alpha.1");
    assert_eq!(updated.json()["data"]["update"], Value::Null);
    assert_eq!(updated.json()["warnings"], Value::Array(Vec::new()));

    release(maker, "3.0.0").ok();
    settle(&town);
    assert_eq!(announced(user), ["3.0.0"]);
}

#[test]
fn fix_that_replaces_a_withdrawn_release_is_no_new_version() {
    let town = adopted(&["1.9.0", "2.0.0"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "1.9.1").ok();
    settle(&town);
    let withdrawn = run_line(maker, "withdraw leitfaden@2.0.0 --reason mistake").ok();
    assert_says(
        &withdrawn,
        &["1.9.0 of leitfaden is on offer instead of version 2.0.0"],
    );
    settle(&town);
    make_latest(maker, "1.9.1").ok();
    settle(&town);

    assert_eq!(
        messages(user, "earlier_version")[0]["version_after"],
        "1.9.1"
    );
}

#[test]
fn terminal_asks_before_it_sets_a_release_aside() {
    for (answer, offered) in [("y", "1.5"), ("n", "2.0"), ("", "2.0")] {
        let town = published(&["2.0"]);
        let maker = &town.nodes[0];
        let file = town.folder().join("leitfaden.txt");
        fs::write(&file, "1.5").unwrap();
        let line = format!(
            "publish {} --replace leitfaden --version 1.5 --date -",
            file.display()
        );
        let arguments: Vec<_> = line.split(' ').collect();

        let asked = maker.converse(&arguments, &format!("{answer}\ny\n")).ok();
        assert_says(&asked, &["lower than 2.0", "Make it the latest instead?"]);
        assert_eq!(saved_text(maker, GUIDE), offered);
    }
}

#[test]
fn nothing_is_on_offer_if_all_releases_are_set_aside() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "1.0").ok();
    share(maker, "1.1", "--version 1.1 --latest=false").ok();
    let withdrawn = run_line(maker, "withdraw leitfaden@1.0 --reason mistake").ok();
    assert_says(&withdrawn, &["no version of leitfaden on offer"]);
    settle(&town);

    assert_eq!(shown(user)["version"], "1.1");
    for command in ["download", "adopt"] {
        let refused = run_line(user, &format!("{command} uelzen/leitfaden"));
        assert_refused(&refused, &["no version", "on offer"]);
    }
    assert_eq!(saved_text(user, "uelzen/leitfaden@1.1"), "1.1");
}

#[test]
fn recall_before_a_version_covers_a_release_that_was_offered_again() {
    let town = adopted(&["0.9", "1.0"]);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "1.1").ok();
    share(maker, "1.0", "--version 1.0 --latest").ok();
    assert_eq!(saved_text(maker, GUIDE), "1.0");
    release(maker, "1.0.1").ok();
    release(maker, "1.2").ok();

    let recalled = run_line(maker, "recall leitfaden --before 1.1 --reason Unsicher").ok();
    assert_says(
        &recalled,
        &[
            "covers version 0.9, version 1.0, version 1.0.1",
            "does not cover version 1.1, version 1.2",
        ],
    );
    settle(&town);
    assert!(is_warned(user));
}

#[test]
fn new_keeper_gets_the_stable_release_behind_three_candidates() {
    let mut town = Town::founded(2);
    start(&mut town.nodes[..1]);
    let versions = ["5.0.0", "6.0.0-rc1", "6.0.0-rc2", "6.0.0-rc3"];
    for version in versions {
        release(&town.nodes[0], version).ok();
    }
    start(&mut town.nodes[1..]);

    let keeper = &town.nodes[1];
    wait_for("three copies", || {
        keeper.log().matches("files_kept").count() >= 3
    });
    let stored = versions.map(|version| has_file(keeper, version));
    assert_eq!(stored, [true, false, true, true]);
}

#[test]
fn laptop_hands_over_a_release_that_is_set_aside() {
    let mut town = Town::founded(2);
    start(&mut town.nodes[1..]);
    let [laptop, keeper] = &town.nodes[..] else {
        unreachable!()
    };
    release(laptop, "2.0").ok();
    let published = share(laptop, "1.9", "--version 1.9 --wait 1").ok();
    assert_says(&published, &["set aside"]);
    assert!(has_file(keeper, "1.9"));
}

#[test]
fn status_names_an_offer_that_its_publisher_lacks() {
    let mut town = published(&["1.0"]);
    let maker = &mut town.nodes[0];
    maker.stop();
    fs::remove_dir_all(maker.home.join("blobs")).unwrap();
    fs::create_dir(maker.home.join("blobs")).unwrap();
    assert!(fails(maker, "files_damaged"));

    maker.start();
    maker.wait_ready();
    assert_says(&maker.line("status"), &["missing", GUIDE]);
    release(maker, "1.1").ok();
    assert!(!fails(maker, "files_damaged"));
    assert_says(
        &make_latest(maker, "1.0").ok(),
        &["does not have the files"],
    );
}

#[test]
fn interest_raises_no_warning_about_an_old_recall() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(maker, "0.9").ok();
    release(maker, "1.0").ok();
    recall(maker, "0.9").ok();
    settle(&town);
    user.write_draft(
        "interesse",
        "kind = 'adoption'\nabout = 'uelzen/leitfaden'\nstage = 'interest'",
    );
    user.publish();

    assert!(!is_warned(user));
    assert_eq!(data(user, "inbox")["unread"], 0);
    assert_eq!(
        data(user, "adoptions")["items"][0]["provider_state"],
        Value::Null
    );

    let used = data(user, "adopt uelzen/leitfaden --stage operation");
    assert_eq!(used["version"], "1.0");
    assert!(!is_warned(user));
}

#[test]
fn block_can_name_a_version() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen", "celle"]);
    let [trustee, maker] = &town.nodes[..] else {
        unreachable!()
    };
    for version in ["1.0", "1.1", "1.2"] {
        release(maker, version).ok();
    }
    let guide = "celle/leitfaden";
    wait_version(trustee, guide, "1.2");
    let id = data(trustee, "show celle/leitfaden")["releases"][0]["release_id"].take();

    data(trustee, "trust celle/leitfaden@1.0 --block");
    run_line(trustee, "download celle/leitfaden@1.0 --json").fails(21, "blocked");
    data(trustee, "trust celle/leitfaden@1.0 --forget");
    download(trustee, "celle/leitfaden@1.0");

    amend(trustee, "--block celle/leitfaden@1.2");
    wait_version(maker, guide, "1.1");
    wait_error(trustee, "celle/leitfaden@1.2", "not_found");
    amend(
        trustee,
        &format!("--unblock {guide}@{}", id.as_str().unwrap()),
    );
    wait_version(trustee, guide, "1.2");
}

#[test]
fn mirror_cannot_get_files() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_mirror("dorffunk", "DorfFunk");
    let text = node.text_of("dorffunk") + "files = [{ path = 'app.sh', role = 'main' }]";
    node.write_draft("dorffunk", &text);
    fs::write(format!("{}/app.sh", node.drafts()), "echo").unwrap();
    assert_refused(
        &node.publish_draft("dorffunk", &["--yes"]),
        &["cannot have files"],
    );
}

#[test]
fn candidate_does_not_rename_its_final_release() {
    let town = published(&["1.0"]);
    let maker = &town.nodes[0];
    for _ in 0..2 {
        share(maker, "2.0", "--version 2.0").ok();
        assert_says(
            &share(maker, "2.0", "--version 2.0-rc1").ok(),
            &["stays as it is"],
        );
        release(maker, "3.0-alpha1").ok();
    }
    assert_eq!(shown(maker)["version"], "2.0");

    share(maker, "2.0", "--version 2.0-rc1 --allow-repeat").ok();
    assert_eq!(shown(maker)["version"], "2.0-rc1");
}

#[test]
fn outdated_checkout_does_not_become_the_next_release() {
    let town = Town::founded(1);
    let maker = &town.nodes[0];
    release(maker, "1.0").ok();
    release(maker, "2.0").ok();

    let repeated = share(maker, "1.0", "--version 2.1").ok();
    assert_says(&repeated, &["stays as it is", "--allow-repeat"]);
    assert_eq!(shown(maker)["version"], "2.0");
}

#[test]
fn erasing_a_blocked_release_clears_its_words() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    let maker = &town.nodes[0];
    release(maker, "1.0").ok();
    share(maker, "Mustermann", "--version 2.0").ok();
    maker.wait_hits("Mustermann", &[GUIDE]);
    amend(maker, "--block uelzen/leitfaden@2.0");

    maker.withdraw("leitfaden@2.0", "personal-data");
    maker.wait_hits("Mustermann", &[]);
}

#[test]
fn release_has_its_own_words_when_its_block_ends() {
    let returns: [fn(&Node) -> CommandOutput; 2] = [
        |maker| share(maker, "Mustermann", "--version 1.0"),
        |maker| run_line(maker, "undo"),
    ];
    for go_back in returns {
        let mut town = Town::unfounded(0);
        found(&mut town, &["uelzen"]);
        let maker = &town.nodes[0];
        share(maker, "Mustermann", "--version 1.0").ok();
        share(maker, "Birke", "--version 2.0").ok();
        let id = shown(maker)["releases"][0]["release_id"].take();
        let blocked = format!("{GUIDE}@{}", id.as_str().unwrap());

        amend(maker, &format!("--block {blocked}"));
        go_back(maker).ok();
        amend(maker, &format!("--unblock {blocked}"));
        assert_eq!(shown(maker)["body"]["words"], "Birke");
    }
}

#[test]
fn end_of_a_block_cannot_overturn_the_choice() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    let maker = &town.nodes[0];
    share(maker, "Ahorn", "--version 1.0").ok();
    release(maker, "2.0").ok();
    amend(maker, "--block uelzen/leitfaden@2.0");

    run_line(maker, "edit leitfaden@1.0 --latest --json").fails(21, "blocked");
    share(maker, "Ahorn", "--version 1.0 --latest --json").fails(21, "blocked");

    maker.withdraw("leitfaden@2.0", "legal");
    make_latest(maker, "1.0").ok();
    maker.wait_hits("Ahorn", &[GUIDE]);
}

#[test]
fn blocked_release_does_not_make_a_version_ambiguous() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    let maker = &town.nodes[0];
    for version in ["1.0", "2.0", "3.0"] {
        release(maker, version).ok();
    }
    amend(maker, "--block uelzen/leitfaden@3.0");
    maker.withdraw("leitfaden@1.0", "personal-data");

    amend(maker, "--block uelzen/leitfaden");
    maker.withdraw("leitfaden@2.0", "personal-data");
    amend(maker, "--unblock uelzen/leitfaden");
    wait_error(maker, "uelzen/leitfaden@2.0", "not_found");
}

#[test]
fn erasure_leaves_no_blocked_release_to_take_the_offer() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    let maker = &town.nodes[0];
    for version in ["1.0", "2.0", "3.0"] {
        release(maker, version).ok();
    }
    let id = shown(maker)["releases"][1]["release_id"].take();
    let blocked = format!("leitfaden@{}", id.as_str().unwrap());
    let erase = |names: &str| {
        let line = format!("withdraw {names} --reason personal-data --json");
        run_line(maker, &line)
    };
    let refusal = || erase("leitfaden@3.0").fails(21, "blocked").to_string();

    amend(maker, "--block uelzen/leitfaden");
    assert!(refusal().contains("add: leitfaden\""));
    amend(maker, "--unblock uelzen/leitfaden");

    amend(maker, &format!("--block uelzen/{blocked}"));
    assert!(refusal().contains(&format!("add: {blocked}")));
    erase(&format!("leitfaden@3.0 {blocked}")).ok();
    amend(maker, &format!("--unblock uelzen/{blocked}"));
    assert_ne!(run_line(maker, &format!("download {GUIDE}")).code, 0);
}

#[test]
fn own_entry_returns_to_a_stopped_node_when_its_block_ends() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    release(&town.nodes[0], "1.0").ok();
    town.nodes[0].stop();

    let maker = &town.nodes[0];
    amend(maker, "--block uelzen/leitfaden");
    amend(maker, "--unblock uelzen/leitfaden");
    assert_eq!(shown(maker)["version"], "1.0");
}

#[test]
fn repeated_run_waits_for_a_holder_too() {
    let town = Town::started(2);
    release(&town.nodes[0], "1.0").ok();
    let repeated = share(&town.nodes[0], "1.0", "--version 1.0 --wait 1 --json").ok();
    assert_eq!(repeated.json()["data"]["changes"], Value::Array(Vec::new()));
    assert_eq!(
        repeated.json()["data"]["held_by"][0]["slug"],
        "luechow-dannenberg"
    );
}
