//! The node does not know its reader's language, so the client translates the node's errors.

use crate::hostile_node::forge_field;
use crate::town::{Node, Town};

/// Starts a node that has a catalog.
fn town() -> Town {
    let town = Town::started(1);
    town.nodes[0].publish_service("lotse", "Lotse");
    town
}

/// Returns what a German client prints when the node does not find an entry.
fn german_error(node: &Node) -> String {
    let output = node.line("show uelzen/zzzzzz --lang de");
    assert_eq!(output.code, 4, "{output:?}");
    output.stderr
}

#[test]
fn german_client_shows_the_error_of_a_running_node_in_german() {
    let town = town();
    let node = &town.nodes[0];
    let error = german_error(node);
    assert!(
        error.contains("Einen Eintrag uelzen/zzzzzz gibt es nicht"),
        "{error}"
    );

    // The text is made from the node's answer, not from what the client knows by itself.
    forge_field(node, "/v1/entries/", "/error/args/ref", "celle/anders");
    let error = german_error(node);
    assert!(
        error.contains("Einen Eintrag celle/anders gibt es nicht"),
        "{error}"
    );
}
