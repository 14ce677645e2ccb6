//! Incomplete or mistyped references produce suggestions.

use serde_json::{Value, json};

use crate::town::{Node, Town, service, wait_for};

fn suggested(node: &Node, line: &str) -> Value {
    let words: Vec<&str> = line.split(' ').chain(["--json", "--dry-run"]).collect();
    node.run(&words).json()["error"]["suggestions"].take()
}

#[test]
fn suggests_correction_for_mistyped_reference() {
    let town = Town::started(2);
    let (uelzen, neighbour) = (&town.nodes[0], &town.nodes[1]);
    uelzen.write_draft("kuubu", &service("kuubu"));
    uelzen.publish();
    wait_for("the entry", || {
        neighbour.run(&["show", "uelzen/kuubu"]).code == 0
    });
    for line in [
        "show kuubu",
        "show Kuubu",
        "show kuu",
        "show uelzen/kubu",
        "show ulzen/kuubu",
        "show coesfeld/kuubu",
        "show uelzen-kuubu",
        "adopt kuubu",
        "adopt uelzen/kubu",
        "compare kuubu uelzen/kuubu",
        "export publiccode kuubu",
    ] {
        assert_eq!(
            suggested(neighbour, line),
            json!(["uelzen/kuubu"]),
            "{line}"
        );
    }
    assert_eq!(
        suggested(neighbour, "show uelzen --files"),
        json!(["uelzen/county"])
    );
    assert_eq!(
        suggested(uelzen, "withdraw kubu --reason mistake"),
        json!(["uelzen/kuubu"])
    );
    assert_eq!(
        suggested(neighbour, "withdraw kuubu --reason mistake"),
        Value::Null
    );
    let other = neighbour.run(&["show", "rufbus"]);
    assert!(other.stderr.contains("search rufbus"), "{other:?}");

    neighbour.write_draft("nutzung", "kind = \"adoption\"\nabout = \"kuubu\"\n");
    let draft = neighbour.run(&["publish", "nutzung", "--dry-run"]);
    assert!(
        draft.stderr.contains("did you mean \"uelzen/kuubu\""),
        "{draft:?}"
    );

    uelzen
        .run(&["withdraw", "kuubu", "--reason", "mistake", "--yes"])
        .ok();
    assert_eq!(suggested(uelzen, "show kubu"), Value::Null);
}
