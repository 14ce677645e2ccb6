//! Tests the manual's recipes for a merger and for a new identity. Also tests confirming that
//! entries are current.

use std::cell::RefCell;
use std::fs;

use serde_json::Value;

use crate::assets::write_asset;
use crate::recipes::Recipe;
use crate::town::{Node, Town, wait_for};

const MANUAL: &str = "docs/manual.md";

fn data(node: &Node, words: &[&str]) -> Value {
    node.run(&[words, &["--json"]].concat()).json()["data"].take()
}

fn messages(node: &Node) -> Vec<Value> {
    let items = data(node, &["inbox"])["items"].take();
    items
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["what"].clone())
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
        .env("VISUAL", format!("cp {}", node.draft("county")))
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
fn one_county_absorbs_another() {
    let mut town = Town::started(3);
    let [old, successor, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    write_asset(old, 4, 1000);
    old.publish_service("rufbus", "Rufbus Uelzen");
    successor.publish_service("rufbus", "Rufbus Wendland");
    adopter.publish_service("markt", "Marktplatz");
    adopt_in_operation(adopter, "uelzen/kuubu");
    adopt_in_operation(old, "coesfeld/markt");
    successor.wait_title("uelzen/nachnutzung-markt", "Marktplatz in Uelzen");
    let early = ["publish", "--from", "uelzen", "--yes", "--json"];
    successor.run(&early).fails(2, "usage");

    let manual =
        fs::read_to_string(format!("{}/../../{MANUAL}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    for node in [&*old, &*successor] {
        let (_, row) = manual.split_once(&format!("| {} | `", node.slug)).unwrap();
        let draft = node.text_of("county");
        node.write_draft(
            "county",
            &format!("{draft}\n{}\n", row.split('`').next().unwrap()),
        );
    }
    let file = old.home.with_extension("cbor");
    let file = file.to_str().unwrap();
    old.run(&[
        "charter",
        "propose",
        "--remove-trustee",
        "uelzen",
        "-o",
        file,
    ])
    .ok();
    for node in [&*successor, &*adopter] {
        node.run(&["charter", "sign", file, "--sheet", &node.sheet(), "--yes"])
            .ok();
    }
    old.run(&["charter", "take", file, "--yes"]).ok();
    let recipe = Recipe::load(MANUAL, "One county absorbs another").replace("SHEET", &old.sheet());
    let old = RefCell::new(old);
    recipe.run(|county, words| {
        if words[0] == "leave" {
            old.borrow_mut().stop();
        }
        if county == "uelzen" {
            run(&old.borrow(), &words).ok();
        } else {
            wait_for("Uelzen's consent", || {
                data(successor, &["show", "uelzen/county"])["body"]["successors"].is_array()
            });
            run(successor, &words).ok();
        }
    });
    let old = old.into_inner();
    assert!(!old.home.join("keys/signing.key").exists());
    assert_editable(successor, "kuubu");

    let epoch = |node| data(node, &["show", "uelzen/county"])["signed"]["epoch"].as_u64();
    wait_for("the last head", || epoch(adopter) > Some(1));
    wait_for("one hit", || {
        adopter.search("kuubu") == ["luechow-dannenberg/kuubu"]
    });
    let shown = data(adopter, &["show", "uelzen/kuubu"]);
    assert_eq!(shown["ref"], "luechow-dannenberg/kuubu");
    assert_eq!(shown["adopters"]["confirmed"], 1);
    assert_eq!(
        data(adopter, &["show", "uelzen/rufbus"])["ref"],
        "luechow-dannenberg/uelzen-rufbus"
    );
    let users = data(adopter, &["show", "markt"])["adopters_list"].take();
    let users = users.as_array().unwrap().iter();
    let users: Vec<_> = users.map(|user| &user["publisher"]["slug"]).collect();
    assert_eq!(users, ["luechow-dannenberg"]);
    assert!(messages(adopter).contains(&"continued".into()));

    // The adopter fetches the old version by its old reference, then updates to the successor's
    // version.
    let draft = successor.text_of("kuubu");
    successor.write_draft("kuubu", &draft.replace("2.1.0", "3.0.0"));
    let files = format!("{}/kuubu", successor.drafts());
    successor.run(&["download", "kuubu", "--to", &files]).ok();
    successor.publish();
    wait_for("the new version", || {
        messages(adopter).contains(&"new_version".into())
    });
    assert_eq!(
        data(adopter, &["adopt", "uelzen/kuubu", "--yes"])["version"],
        "2.1.0"
    );
    assert_eq!(
        data(adopter, &["adopt", "uelzen/kuubu", "--update", "--yes"])["version"],
        "3.0.0"
    );
    assert!(
        messages(adopter)
            .iter()
            .all(|what| what == "adoption" || what == "charter")
    );
    assert!(
        data(successor, &early[..4])["changes"]
            .as_array()
            .unwrap()
            .is_empty()
    );

    let erase = [
        "withdraw",
        "kuubu",
        "--reason",
        "personal-data",
        "--dry-run",
    ];
    let warnings = successor.run(&erase).ok().stderr;
    assert!(
        warnings.contains("does not erase uelzen/kuubu"),
        "{warnings}"
    );

    // The old recovery sheet can still be used to withdraw an old entry.
    old.recover(&[]).ok();
    old.start();
    old.wait_responsive();
    old.withdraw("kuubu", "recall");
    wait_for("the recall", || {
        adopter.run(&["show", "uelzen/kuubu@2.1.0"]).code != 0
    });
}

#[test]
fn new_identity_inherits_entries() {
    let mut town = Town::started(3);
    let vouch = |town: &Town, id: &str| {
        for node in &town.nodes[..3] {
            wait_for("a vouch", || node.run(&["vouch", id, "--yes"]).code == 0);
        }
    };
    let id = |node: &Node| {
        data(node, &["trust", "self"])["publisher"]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    town.join("03351", "celle");
    write_asset(&town.nodes[3], 4, 1000);
    town.nodes[3].publish_service("rufbus", "Rufbus");
    let old_id = id(&town.nodes[3]);
    vouch(&town, &old_id);
    adopt_in_operation(&town.nodes[0], "celle/kuubu");
    let mut old = town.nodes.remove(3);
    old.run(&["vouch", "uelzen", "--yes"]).ok();
    wait_for("the old identity's vouch", || {
        town.nodes[0].title("celle/vouch-03360").is_some()
    });
    old.stop();
    fs::remove_dir_all(&old.home).unwrap();
    fs::remove_file(old.sheet()).unwrap();

    town.join("03351", "celle");
    let (adopter, new) = (&town.nodes[0], &town.nodes[3]);
    let new_id = id(new);
    wait_for("the old catalog", || {
        new.title(&format!("{old_id}/vouch-03360")).is_some()
    });
    // The asset is copied later, once the old identity is hidden.
    let recipe = Recipe::load(MANUAL, "The sheet is lost or stolen").replace("NEW_ID", &new_id);
    recipe.run(|county, mut words| {
        if county == "celle" {
            words.extend(["rufbus", "vouch-03360"].map(str::to_owned));
            run(new, &words).ok();
        } else {
            vouch(&town, &words[1]);
        }
    });
    for node in [adopter, new] {
        wait_for("the change of identity", || {
            data(node, &["show", &format!("{old_id}/rufbus")])["publisher"]["id"] == new_id.as_str()
        });
    }
    let taken = new
        .run(&["publish", "--from", "celle", "--yes", "--json"])
        .ok()
        .json();
    assert_eq!(taken["data"]["changes"][0]["ref"], "celle/kuubu", "{taken}");
    assert_editable(new, "kuubu");

    wait_for("the message", || messages(adopter) == ["new_identity"]);
    assert_eq!(data(new, &["show", "kuubu"])["adopters"]["confirmed"], 1);
    assert!(adopter.title("celle/vouch-03360").is_some());
    wait_for("one hit", || adopter.search("kuubu") == ["celle/kuubu"]);
    adopter.run(&["adopt", "celle/kuubu", "--yes"]).ok();
    assert!(messages(adopter).is_empty());
}

#[test]
fn confirming_old_entries_clears_the_health_warning() {
    let mut town = Town::started(1);
    town.nodes[0].publish_service("rufbus", "Rufbus");
    town.nodes[0].stop();
    town.advance_days(367);
    let node = &mut town.nodes[0];
    let is_reminded = |node: &Node| node.failing_checks().contains(&"entries_old".to_owned());
    assert!(is_reminded(node));
    node.start();
    node.wait_responsive();
    let confirmed = node
        .run(&["publish", "--confirm", "--yes", "--json"])
        .ok()
        .json();
    let changes = confirmed["data"]["changes"].as_array().unwrap();
    assert_eq!(
        (changes.len(), &changes[0]["ref"]),
        (1, &"uelzen/county".into())
    );
    assert!(!is_reminded(node));
    assert_eq!(data(node, &["show", "rufbus"])["freshness"], "current");
}
