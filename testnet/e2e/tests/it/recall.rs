//! Recalls between real nodes: existing adopters are notified and new adoptions are refused.

mod browser;
mod following;
mod told;
mod views;
pub(crate) mod warnings;

use serde_json::Value;

use crate::assets::{DRAFT, write_asset};
use crate::town::{Node, Town, service, wait_for};

const REF: &str = "uelzen/landraeume";

fn messages(node: &Node) -> Vec<String> {
    let inbox = node.data("inbox");
    let items = inbox["items"].as_array().unwrap();
    items
        .iter()
        .filter(|item| item["ref"] == REF)
        .map(|item| item["what"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn users_are_notified_of_a_product_recall() {
    let town = Town::started(4);
    let [publisher, adopter, other, latecomer] = &town.nodes[..] else {
        panic!("four nodes")
    };
    publisher.write_draft("landraeume", &service("LandRäume"));
    publisher.publish();
    for node in [adopter, other] {
        wait_for(&format!("the entry at {}", node.slug), || {
            node.run(&["show", REF, "--json"]).code == 0
        });
        node.run(&[
            "adopt",
            REF,
            "--stage",
            "operation",
            "--operating-model",
            "saas",
            "--yes",
            "--no-input",
            "--json",
        ])
        .ok();
    }
    wait_for("two adopters", || {
        let shown = latecomer.run(&["show", REF, "--json"]);
        shown.code == 0 && shown.json()["data"]["adopters"]["in_use"] == 2
    });

    publisher
        .run(&["recall", REF, "--reason", "Unsicher", "--yes"])
        .ok();
    publisher.withdraw("landraeume", "replaced");
    for node in [adopter, other] {
        wait_for(&format!("the recall at {}", node.slug), || {
            messages(node).iter().any(|what| what == "recall")
        });
        let adoptions = node.data("adoptions");
        assert_eq!(
            adoptions["items"][0]["provider_state"], "recalled",
            "{adoptions}"
        );
    }
    // The publisher must still be able to list the adopters in order to contact them.
    wait_for("both adopters, still", || {
        let adopters = publisher.data("show landraeume --all");
        adopters["items"]
            .as_array()
            .is_some_and(|items| items.len() == 2)
    });
    // Nodes that never adopted the entry keep no copy, so `show` reports the withdrawal.
    wait_for("the recall at a non-adopter", || {
        latecomer.run(&["show", REF, "--json"]).code == 4
    });
    // The draft still exists, but publishing another entry must not revive it.
    publisher.write_draft("rufbus", &service("Rufbus"));
    publisher.publish();
    wait_for("the next entry", || {
        latecomer.line("show uelzen/rufbus --json").code == 0
    });
    latecomer
        .run(&["show", REF, "--json"])
        .fails(4, "withdrawn");
    let adopt = |more: &[&str]| {
        let arguments = [
            "adopt",
            REF,
            "--stage",
            "interest",
            "--yes",
            "--no-input",
            "--json",
        ];
        latecomer.run(&[&arguments[..], more].concat())
    };
    adopt(&["--despite-recall"]).fails(4, "withdrawn");
    // Ending an existing adoption does not need `--despite-recall`.
    let end = [
        "adopt",
        REF,
        "--stage",
        "ended",
        "--yes",
        "--no-input",
        "--json",
    ];
    adopter.run(&end).ok();
}

#[test]
fn recall_notice_can_be_issued_after_withdrawal() {
    let town = Town::started(2);
    let [publisher, adopter] = &town.nodes[..] else {
        panic!("two nodes")
    };
    publisher.publish_service("landraeume", "LandRäume");
    adopter.wait_title(REF, "LandRäume");
    adopter
        .run(&["adopt", REF, "--stage", "interest", "--yes"])
        .ok();
    publisher.withdraw("landraeume", "mistake");
    wait_for("the withdrawal", || {
        messages(adopter).contains(&"withdrawn".into())
    });

    let withdraw =
        |reason| publisher.run(&["withdraw", REF, "--reason", reason, "--yes", "--json"]);
    withdraw("replaced").fails(4, "withdrawn");
    publisher
        .run(&["recall", REF, "--reason", "Unsicher", "--yes"])
        .ok();
    wait_for("the recall", || {
        messages(adopter).contains(&"recall".into())
    });
    adopter
        .run(&["adopt", REF, "--stage", "introduction", "--yes", "--json"])
        .fails(5, "recalled");

    assert!(withdraw("legal").ok().json()["data"]["undo"].is_null());
    withdraw("legal").fails(4, "withdrawn");
}

#[test]
fn exported_bundle_does_not_reveal_installed_versions() {
    const KUUBU: &str = "uelzen/kuubu";
    let mut town = Town::started(3);
    let json = |node: &Node, words: &[&str]| {
        node.run(&[words, &["--yes", "--json"]].concat())
            .ok()
            .json()["data"]
            .clone()
    };
    let wait_message = |node: &Node, what: &str| {
        let mut found = Value::Null;
        wait_for(&format!("{what} at {}", node.slug), || {
            let inbox = json(node, &["inbox"]);
            let mut items = inbox["items"].as_array().unwrap().iter();
            let item = items.find(|item| item["ref"] == KUUBU && item["what"] == what);
            found = item.cloned().unwrap_or_default();
            item.is_some()
        });
        found
    };
    let [maker, behind, updated] = &town.nodes[..] else {
        panic!("three nodes")
    };
    write_asset(maker, 4, 4_000);
    maker.publish();

    for node in [behind, updated] {
        node.wait_title(KUUBU, "kuubu");
        let model = "--operating-model=self-hosted";
        json(node, &["adopt", KUUBU, "--stage=operation", model]);
    }

    std::fs::write(maker.home.join("drafts/kuubu/daten/eins.txt"), "2").unwrap();
    let refused = maker.publish_with(&["--yes", "--json"]);
    assert!(refused.stdout.contains("version_used"), "{refused:?}");
    let release = DRAFT.replace("2.1.0", "2.2.0") + "release_notes = \"Anmeldung berichtigt.\"\n";
    maker.write_draft("kuubu", &release);
    maker.publish();
    let news = wait_message(updated, "new_version");
    assert_eq!(news["version_before"], "2.1.0");
    assert_eq!(news["release_notes"], "Anmeldung berichtigt.");
    let diff = json(updated, &["show", KUUBU, "--diff"]);
    assert_eq!(diff["diff"][0]["field"], "version");
    assert_eq!(
        json(updated, &["adopt", KUUBU, "--update"])["changes"],
        serde_json::json!([])
    );

    json(updated, &["resolve", "uelzen/kuubu@2.1.0", "--gone"]);

    let reason = "Die Anmeldung lässt sich umgehen.";
    json(maker, &["recall", "kuubu@2.1.0", "--reason", reason]);
    assert_eq!(wait_message(behind, "recall")["recall"]["reason"], reason);
    assert_eq!(
        wait_message(updated, "recall_other")["version_before"],
        "2.2.0"
    );
    assert!(behind.failing_checks().contains(&"recalled".to_owned()));
    assert!(!updated.failing_checks().contains(&"recalled".to_owned()));
    let shown = json(maker, &["show", KUUBU]);
    assert_eq!(shown["recalled"], false, "the fixed version stays on offer");

    // Both counties signed the same bytes, and even the affected county's own bundle adds nothing.
    let adoption = |node: &Node| format!("{}/nachnutzung-kuubu", node.slug);
    wait_for("both adoptions", || {
        behind.run(&["show", &adoption(updated)]).code == 0
    });
    let [first, second] = [behind, updated].map(|node| json(behind, &["show", &adoption(node)]));
    assert_eq!(first["digest"], second["digest"]);
    let file = town.folder().join("all.bundle");
    behind
        .run(&["export", "bundle", "-o", file.to_str().unwrap()])
        .ok();
    let bundle = std::fs::read(file).unwrap();
    let count = |part: &[u8]| {
        bundle
            .windows(part.len())
            .filter(|window| *window == part)
            .count()
    };
    let mentions = |index: usize| {
        let id = shown["releases"][index]["release_id"].as_str().unwrap();
        [count(id.as_bytes()), count(&hex::decode(id).unwrap())]
    };
    // An ID is text in a release's leaf and slug, and in a recall. Its bytes begin the manifest's digest.
    assert_eq!([mentions(0), mentions(1)], [[2, 1], [3, 1]]);
    assert_eq!(
        [count(b"2.1.0"), count(b"2.2.0")],
        [1, 1],
        "only the maker names its releases"
    );
    let adopters = json(behind, &["show", KUUBU])["adopters_list"].take();
    assert!(!adopters.to_string().contains("2.1.0"), "{adopters}");

    // Without the record, the recall applies. A backup brings the record back.
    let folder = town.folder().to_str().unwrap();
    let backup = json(updated, &["backup", "create", folder])["file"].clone();
    let spare = town.visitor("spare");
    json(&spare, &["backup", "restore", backup.as_str().unwrap()]);
    let record = |node: &Node| node.home.join(kreisnetz_home::LOCAL_RELEASES_FILE);
    town.nodes[2].stop();
    let [maker, behind, updated] = &town.nodes[..] else {
        panic!("three nodes")
    };
    std::fs::remove_file(record(updated)).unwrap();
    assert!(wait_message(updated, "recall")["version_before"].is_null());
    std::fs::copy(record(&spare), record(updated)).unwrap();
    wait_message(updated, "recall_other");

    json(maker, &["recall", "kuubu", "--all-clear", "Fehlalarm."]);
    let lifted = wait_message(behind, "all_clear");
    assert_eq!(lifted["recall"]["all_clear"]["text"], "Fehlalarm.");
    assert!(behind.failing_checks().contains(&"recalled".to_owned()));
    json(behind, &["resolve", KUUBU, "--keep"]);
    assert!(!behind.failing_checks().contains(&"recalled".to_owned()));

    json(behind, &["show", KUUBU, "--diff"]);
}
