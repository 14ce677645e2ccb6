//! One county hands a solution over to another, and its users follow.

use serde_json::Value;

use crate::town::{Node, Town, wait_for};

const ASSET: &str = r#"kind = "asset"
title = "Heidehelfer"
summary = "Portal fürs Ehrenamt."
tasks = ["ehrenamt"]
type = "software"
licence = "EUPL-1.2"
version = "2.1.0"
"#;
const OLD: &str = "uelzen/heidehelfer";
const NEW: &str = "luechow-dannenberg/heidehelfer";

/// Uelzen hands its solution over to Lüchow-Dannenberg, and publishes `extra` with that. The third
/// county runs it.
fn handed_over(extra: &str) -> Town {
    let town = Town::started(3);
    let [owner, successor, user] = &town.nodes[..] else {
        unreachable!()
    };
    for node in [owner, successor] {
        node.write_draft("heidehelfer", ASSET);
        node.publish();
    }
    for node in [successor, user] {
        node.wait_title(OLD, "Heidehelfer");
        let adopt = [
            "adopt",
            OLD,
            "--stage",
            "operation",
            "--cost-year",
            "3900",
            "--yes",
        ];
        node.run(&adopt).ok();
    }

    owner.wait_title(NEW, "Heidehelfer");
    owner.write_draft(
        "heidehelfer",
        &format!("{ASSET}successor = \"{NEW}\"\n{extra}"),
    );
    owner.publish();
    town
}

fn messages(node: &Node) -> Vec<Value> {
    let inbox = node.data("inbox");
    inbox["items"].as_array().unwrap().clone()
}

/// Waits for the message about the handover, which must be the only one about the old entry.
fn handover_message(node: &Node) -> Value {
    wait_for("the message", || {
        messages(node)
            .iter()
            .any(|item| item["what"] == "handed_over")
    });
    let mut items = messages(node);
    items.retain(|item| item["ref"] == OLD);
    assert_eq!(items.len(), 1, "{items:?}");
    items.remove(0)
}

fn follow(node: &Node, message: &Value) {
    let command = message["next"].as_str().unwrap();
    let words: Vec<&str> = command.split(' ').skip(1).chain(["--yes"]).collect();
    node.run(&words).ok();
}

fn adoptions(node: &Node) -> Vec<(String, String)> {
    let listed = node.data("adoptions");
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let items = listed["items"].as_array().unwrap().iter();
    items
        .map(|item| (text(&item["ref"]), text(&item["stage"])))
        .collect()
}

#[test]
fn one_command_moves_the_adoption_to_the_successor() {
    for extra in ["", "state = \"discontinued\"\n"] {
        let town = handed_over(extra);
        let user = &town.nodes[2];
        let message = handover_message(user);
        let inbox = user
            .converse(&["inbox"], "")
            .ok()
            .stdout
            .replace("\n  ", " ");
        assert!(inbox.contains("Heidehelfer (Lüchow-Dannenberg)"), "{inbox}");
        assert!(inbox.contains(&format!("adopt {NEW}")), "{inbox}");

        follow(user, &message);
        follow(user, &message);
        assert_eq!(adoptions(user), [(NEW.to_owned(), "operation".to_owned())]);
        assert_eq!(messages(user), Vec::<Value>::new());
        let shown = user.data(&format!("show {NEW}"));
        assert_eq!(shown["adopters_list"][0]["costs"]["year_cents"], 390_000);
    }
}

#[test]
fn successor_is_told_to_end_its_own_adoption() {
    let town = handed_over("");
    let successor = &town.nodes[1];
    follow(successor, &handover_message(successor));
    assert_eq!(adoptions(successor), [(OLD.to_owned(), "ended".to_owned())]);
}

#[test]
fn trying_the_successor_keeps_the_running_adoption() {
    let town = handed_over("");
    let user = &town.nodes[2];
    handover_message(user);
    user.run(&["adopt", NEW, "--stage", "interest", "--yes"])
        .ok();
    assert!(adoptions(user).contains(&(OLD.to_owned(), "operation".to_owned())));

    // Following must not end the old adoption before the new one has its stage.
    follow(user, &handover_message(user));
    follow(user, &handover_message(user));
    assert!(adoptions(user).contains(&(NEW.to_owned(), "operation".to_owned())));
    assert!(adoptions(user).contains(&(OLD.to_owned(), "ended".to_owned())));
}

#[test]
fn publish_from_advises_a_successor_entry() {
    let town = Town::started(2);
    town.nodes[0].write_draft("heidehelfer", ASSET);
    town.nodes[0].publish();
    town.nodes[1].wait_title(OLD, "Heidehelfer");

    let refused = town.nodes[1].line("publish --from uelzen heidehelfer --yes");
    assert!(
        refused.stderr.contains("successor = \"luechow-dannenberg/"),
        "{refused:?}"
    );
    assert!(!refused.stderr.contains("successors"), "{refused:?}");
}

#[test]
fn other_version_of_the_successor_makes_every_recall_apply() {
    let town = handed_over("");
    let [_, successor, user] = &town.nodes[..] else {
        unreachable!()
    };
    let renumbered = ASSET
        .replace("2.1.0", "0.5.0")
        .replace("Heidehelfer", "Wendhelfer");
    successor.write_draft("heidehelfer", &renumbered);
    successor.publish_with(&["--yes"]).ok();
    user.wait_title(NEW, "Wendhelfer");
    handover_message(user);

    let moved = user.run(&["adopt", NEW, "--yes"]).ok();
    assert!(
        moved.stderr.contains("reach you only for the files"),
        "{moved:?}"
    );

    let recall = ["recall", "heidehelfer", "--reason", "Lücke", "--yes"];
    successor.run(&recall).ok();
    wait_for("the recall", || {
        messages(user).iter().any(|item| item["what"] == "recall")
    });
}

#[test]
fn successors_that_name_each_other_move_nobody() {
    let town = handed_over("");
    let [_, successor, user] = &town.nodes[..] else {
        unreachable!()
    };
    handover_message(user);
    successor.write_draft("heidehelfer", &format!("{ASSET}successor = \"{OLD}\"\n"));
    successor.publish();
    wait_for("the message to go", || messages(user).is_empty());
}
