//! Tests that the local node's peer id and addresses override those in the `node` draft.

use kreisnetz_entries::LocalNode;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::tree::Tree;
use kreisnetz_identity::Signature;

use crate::examples::NODE;
use crate::support::{Author, county, edit};

const SECOND: &str = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";

fn moved_node() -> LocalNode {
    LocalNode {
        page: None,
        keeps_copies: true,
        peer_id: "12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp".to_owned(),
        addresses: vec!["/ip4/84.200.69.80/tcp/443".to_owned()],
        proof: Some(Signature::from_bytes([7; 64])),
    }
}

fn coesfeld(node: &LocalNode) -> Author {
    Author {
        node: Some(node.clone()),
        ..county("coesfeld")
    }
}

fn nodes(entry: &Entry) -> Vec<(String, Vec<String>, bool)> {
    let view = entry.node().unwrap();
    let texts = |addresses: Vec<&str>| addresses.into_iter().map(str::to_owned).collect();
    view.nodes()
        .map(|node| {
            (
                node.peer_id().unwrap().to_owned(),
                texts(node.addresses()),
                node.keeps_copies(),
            )
        })
        .collect()
}

#[test]
fn publishing_fills_in_local_peer_id_and_addresses() {
    let entry = coesfeld(&moved_node())
        .publish("node", "kind = \"node\"\ntitle = \"Knoten\"\n")
        .entry()
        .clone();
    assert_eq!(
        nodes(&entry),
        [(moved_node().peer_id, moved_node().addresses, true)]
    );
    assert_eq!(LocalNode::from_entry(&entry), Some(moved_node()));
}

#[test]
fn local_addresses_override_those_in_the_draft() {
    let draft = format!("{NODE}[[nodes]]\npeer_id = \"{SECOND}\"\n");
    let resolved = coesfeld(&moved_node()).publish("node", &draft);
    let second = (SECOND.to_owned(), Vec::new(), false);
    assert_eq!(
        nodes(resolved.entry()),
        [(moved_node().peer_id, moved_node().addresses, true), second]
    );
    let warnings: Vec<_> = resolved
        .warnings()
        .iter()
        .map(|warning| (warning.slug, warning.key.as_str(), warning.line))
        .collect();
    assert_eq!(
        warnings,
        [("kept_addresses", "nodes[0].addresses", 5)],
        "ignored addresses cause a warning"
    );
    // An outbound-only node has no addresses.
    let hidden = LocalNode {
        addresses: Vec::new(),
        ..moved_node()
    };
    assert_eq!(
        nodes(coesfeld(&hidden).publish("node", &draft).entry())[0],
        (moved_node().peer_id, Vec::new(), true)
    );
}

#[test]
fn updating_a_node_entry_preserves_title() {
    let mut before = county("coesfeld");
    let entry = before.publish_and_store(
        "node",
        &edit(NODE, "title", Some("\"Knoten mit Ausgaben\"")),
    );
    let corrected = moved_node().update_entry(&entry, before.today).unwrap();
    assert_eq!(
        nodes(&corrected),
        [(moved_node().peer_id, moved_node().addresses, true)]
    );
    assert_eq!(corrected.title(), entry.title());
    assert_eq!(
        moved_node().update_entry(&corrected, before.today),
        None,
        "already up to date"
    );

    before.published.insert("node".to_owned(), corrected);
    before.node = Some(moved_node());
    let again = before.publish(
        "node",
        &edit(NODE, "title", Some("\"Knoten mit Ausgaben\"")),
    );
    assert!(
        !again.is_changed(),
        "republishing the draft keeps the update"
    );
}

#[test]
fn ignores_nodes_beyond_the_limit() {
    let published = coesfeld(&moved_node()).publish("node", NODE);
    let mut root = published.entry().root().clone();
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        panic!("the entry has no body");
    };
    let node = body.items("nodes")[0].clone();
    body.insert("nodes", Tree::List(vec![node; 20]));
    let entry = Entry::parse(&Tree::Map(root).encode()).unwrap();
    assert_eq!(nodes(&entry).len(), 4);
}
