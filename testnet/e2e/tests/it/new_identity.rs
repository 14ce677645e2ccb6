//! Tests the manual's recipe for a new identity.

use std::fs;

use kreisnetz_daemon::daemon::Timing;
use serde_json::Value;

use crate::assets::write_asset;
use crate::bad_days::{amend, id};
use crate::charter::{assert_refused, data, run_line, sign, version};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::recall::warnings::is_warned;
use crate::recipes::Recipe;
use crate::town::{Node, Town, wait_for};

const MANUAL: &str = "docs/recovery.md";

fn messages(node: &Node) -> Vec<Value> {
    let items = node.data("inbox")["items"].take();
    items
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["what"].clone())
        .filter(|what| what != "charter")
        .collect()
}

fn adopt_in_operation(node: &Node, reference: &str) {
    wait_for("the entry to adopt", || node.title(reference).is_some());
    let stage = ["--stage", "operation", "--operating-model", "saas", "--yes"];
    node.run(&[&["adopt", reference], &stage[..]].concat()).ok();
}

fn run(node: &Node, words: &[String]) -> crate::town::CommandOutput {
    let mut command = node.command(&words.iter().map(String::as_str).collect::<Vec<_>>());
    command
        .args(["--yes", "--json"])
        .current_dir(node.home.parent().unwrap());
    command.output().unwrap().into()
}

/// Asserts that the entry's draft, with the files that the node has, matches what is published.
#[track_caller]
fn assert_editable(node: &Node, slug: &str) {
    node.write_draft(slug, &node.text_of(slug));
    let plan = node
        .publish_draft(slug, &["--dry-run", "--json"])
        .ok()
        .json();
    for list in ["changes", "problems"] {
        assert_eq!(plan["data"][list].as_array().unwrap().len(), 0, "{plan}");
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn new_identity_inherits_entries() {
    let mut town = Town::started(3);
    let vouch = |town: &Town, id: &str| {
        for node in &town.nodes[..3] {
            wait_for("a vouch", || node.run(&["vouch", id, "--yes"]).code == 0);
        }
    };
    town.join("03351", "celle");
    write_asset(&town.nodes[3], 4, 1000);
    town.nodes[3].publish_service("rufbus", "Rufbus");
    let old_id = id(&town.nodes[3]);
    vouch(&town, &old_id);
    adopt_in_operation(&town.nodes[0], "celle/kuubu");
    let mut old = town.nodes.remove(3);
    old.line("recall rufbus --reason Unsicher --yes").ok();
    old.line("vouch uelzen --yes").ok();
    wait_for("the old identity's vouch", || {
        town.nodes[0].title("celle/vouch-03360").is_some()
    });
    old.stop();
    fs::remove_dir_all(&old.home).unwrap();
    fs::remove_file(old.sheet()).unwrap();

    // The copy waits for a holder of the files, as it does in production.
    town.join_with("03351", "celle", |node| {
        node.timing.spread_time = Timing::DEFAULT.spread_time;
    });
    let (adopter, new) = (&town.nodes[0], &town.nodes[3]);
    let new_id = id(new);
    wait_for("the old catalog", || {
        new.title(&format!("{old_id}/vouch-03360")).is_some()
    });
    let recipe = Recipe::load(MANUAL, "The sheet is lost or stolen")
        .replace("NEW_ID", &new_id)
        .replace("OLD_ID", &old_id);
    recipe.run(|county, words| {
        if county == "celle" {
            run(new, &words).ok();
        } else if words[0] == "vouch" {
            vouch(&town, &words[1]);
        } else {
            adopter.wait("status", |status| status["members"]["disputed"] == 1);
            run(adopter, &words).ok();
        }
    });
    for trustee in &town.nodes[..2] {
        sign(trustee, "block.cbor");
    }
    run_line(adopter, "charter take block.cbor").ok();
    for node in [adopter, new] {
        node.wait(&format!("show {old_id}/rufbus"), |shown| {
            shown["publisher"]["id"] == new_id.as_str()
        });
    }
    assert_eq!(new.data("show rufbus")["recalled"], true);
    assert_editable(new, "kuubu");

    wait_for("the message", || messages(adopter) == ["new_identity"]);
    assert_eq!(new.data("show kuubu")["adopters"]["in_use"], 1);
    assert!(
        new.title("celle/vouch-03360").is_none(),
        "a vouch may be a thief's"
    );
    wait_for("one hit", || adopter.search("kuubu") == ["celle/kuubu"]);
    adopter.line("adopt celle/kuubu --yes").ok();
    assert!(messages(adopter).is_empty());

    let erase = [
        "withdraw",
        "kuubu",
        "--reason",
        "personal-data",
        "--dry-run",
    ];
    let warnings = new.run(&erase).ok().stderr;
    assert!(warnings.contains("does not erase celle"), "{warnings}");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn new_identity_in_place_keeps_what_the_county_has_decided() {
    let mut town = Town::started(1);
    town.join("03351", "celle");
    let [uelzen, celle] = &mut town.nodes[..] else {
        unreachable!()
    };
    let vouch = |id: &str| {
        wait_for("the vouch", || {
            run_line(uelzen, &format!("vouch {id}")).code == 0
        })
    };
    let old = id(celle);
    vouch(&old);

    publish_asset(uelzen, "torfplan", "1.0");
    uelzen.publish_service("notiz", "Notiz");
    celle.wait_title("uelzen/notiz", "Notiz");
    data(celle, "download uelzen/torfplan --to torfplan");
    data(celle, "trust uelzen/notiz --block");
    for version in ["1.0", "1.1", "1.2", "1.3"] {
        publish_asset(celle, "kita", version);
    }
    publish_asset(celle, "liste", "Erika");
    publish_asset(celle, "alt", "0.9");
    wait_version(uelzen, "celle/alt", "0.9");
    data(uelzen, "download celle/alt --to alt");
    celle.withdraw("liste", "personal-data");
    celle.withdraw("alt", "replaced");
    fs::remove_dir_all(celle.drafts()).unwrap();
    celle.stop();

    assert_refused(celle, "init --new-identity --sheet neu.txt", &old);
    let replace = format!("init --new-identity --replace {old} --sheet neu.txt");
    data(celle, &replace);
    let new = id(celle);
    data(celle, &replace);
    assert!(new != old && id(celle) == new);

    celle.start();
    celle.wait_ready();
    data(celle, "publish --from celle");
    vouch(&new);
    wait_for("the copies", || {
        uelzen.title(&format!("{new}/kita")).is_some()
    });
    amend(uelzen, &format!("--block {old} --keep-members"));
    wait_for("the block", || version(celle) == version(uelzen));
    assert!(!is_warned(uelzen));

    data(uelzen, "download celle/kita@1.0 --to kita");
    data(celle, "recall alt@0.9 --reason Unsicher");
    wait_for("the recall of the withdrawn asset", || is_warned(uelzen));
    data(uelzen, "recall torfplan@1.0 --reason Unsicher");
    wait_for("the recall of the download", || is_warned(celle));
    assert_refused(celle, "show uelzen/notiz", "--forget");
    assert_refused(celle, "show celle/liste", "withdrawn");
}

fn replace_identity(node: &Node, old_id: &str, sheet: &str) {
    let names = "--county Uelzen --contact digital@uelzen.example";
    data(
        node,
        &format!("init --new-identity --replace {old_id} {names} --sheet {sheet}"),
    );
}

#[test]
fn old_catalog_is_copied_only_after_a_member_has_answered() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("bus", "Rufbus");
    town.nodes[1].wait_title("uelzen/bus", "Rufbus");
    let old_id = id(&town.nodes[0]);
    for node in &mut town.nodes {
        node.stop();
    }
    let node = &town.nodes[0];
    replace_identity(node, &old_id, "neu.html");
    assert_refused(node, "publish --from uelzen --timeout 1s", "--offline");
    data(node, "publish --from uelzen --offline --timeout 1s");
}

#[test]
fn restored_home_knows_from_its_vouches_that_there_is_somebody_to_ask() {
    let mut town = Town::started(1);
    town.join("03351", "celle");
    let line = format!("vouch {}", id(&town.nodes[1]));
    wait_for("the vouch", || run_line(&town.nodes[0], &line).code == 0);
    town.nodes[0].publish_service("bus", "Rufbus");
    let (old_id, backup) = (id(&town.nodes[0]), crate::releases::back_up(&town.nodes[0]));
    for node in &mut town.nodes {
        node.stop();
    }

    let node = &town.nodes[0];
    data(node, &format!("backup restore --replace {backup}"));
    replace_identity(node, &old_id, "neu.html");
    assert_refused(node, "publish --from uelzen --timeout 1s", "--offline");
}

#[test]
fn restored_identity_can_be_replaced_again() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let (old_id, backup) = (id(node), crate::releases::back_up(node));
    node.stop();
    replace_identity(node, &old_id, "zweites.html");
    data(node, &format!("backup restore --replace {backup}"));
    node.recover(&["--offline"]).ok();
    replace_identity(node, &old_id, "drittes.html");
    assert_ne!(id(node), old_id);
}

#[test]
fn local_block_follows_the_county_to_its_new_identity() {
    let mut town = Town::started(1);
    town.join("03351", "celle");
    let vouch = |town: &Town| {
        let line = format!("vouch {}", id(&town.nodes[1]));
        wait_for("the vouch", || run_line(&town.nodes[0], &line).code == 0);
    };
    vouch(&town);
    for slug in ["bus", "kita"] {
        town.nodes[1].publish_service(slug, slug);
    }
    town.nodes[0].wait_title("celle/kita", "kita");
    data(&town.nodes[0], "trust celle/bus --block");

    let celle = &mut town.nodes[1];
    let old_id = id(celle);
    celle.stop();
    let names = "--county Celle --contact digital@celle.example --sheet neu.html";
    data(
        celle,
        &format!("init --new-identity --replace {old_id} {names}"),
    );
    crate::charter::start(&mut town.nodes[1..]);
    data(&town.nodes[1], "publish --from celle");
    vouch(&town);
    let node = &town.nodes[0];
    node.wait_title(&format!("{}/kita", id(&town.nodes[1])), "kita");
    amend(node, &format!("--block {old_id} --keep-members"));

    assert_refused(node, "show celle/bus", "hidden");
    data(node, "trust celle/bus --forget");
    node.wait_title("celle/bus", "bus");
}
