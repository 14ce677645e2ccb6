//! Recalls between real nodes: existing adopters are notified and new adoptions are refused.

use crate::town::{Node, Town, service, wait_for};

const REF: &str = "uelzen/landraeume";

fn messages(node: &Node) -> Vec<String> {
    let inbox = node.run(&["inbox", "--json"]).ok().json();
    let items = inbox["data"]["items"].as_array().unwrap();
    items
        .iter()
        .filter(|item| item["ref"] == REF)
        .map(|item| item["what"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn recalling_notifies_adopters_and_prevents_new_adoptions() {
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
        shown.code == 0 && shown.json()["data"]["adopters"]["confirmed"] == 2
    });

    publisher
        .run(&[
            "withdraw",
            "landraeume",
            "--reason",
            "recall",
            "--yes",
            "--no-input",
            "--json",
        ])
        .ok();
    for node in [adopter, other] {
        wait_for(&format!("the recall at {}", node.slug), || {
            messages(node).iter().any(|what| what == "recall")
        });
        let adoptions = node.run(&["adoptions", "--json"]).ok().json();
        assert_eq!(
            adoptions["data"]["items"][0]["provider_state"], "recalled",
            "{adoptions}"
        );
    }
    // The publisher must still be able to list the adopters in order to contact them.
    wait_for("both adopters, still", || {
        let adopters = publisher
            .run(&["adopters", "landraeume", "--json"])
            .ok()
            .json();
        adopters["data"]["items"]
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
        latecomer.run(&["show", "uelzen/rufbus", "--json"]).code == 0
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
    adopt(&[]).fails(5, "recalled");
    adopt(&["--despite-recall"]).ok();
    // Ending an existing adoption does not need `--despite-recall`.
    let end = [
        "adopt",
        REF,
        "--stage",
        "ended",
        "--ended-reason",
        "replaced",
        "--yes",
        "--no-input",
        "--json",
    ];
    adopter.run(&end).ok();
}

#[test]
fn withdrawn_entry_can_still_be_recalled() {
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
    assert!(withdraw("recall").ok().json()["data"]["undo"].is_null());
    withdraw("recall").fails(4, "withdrawn");
    wait_for("the recall", || {
        messages(adopter).contains(&"recall".into())
    });
}
