//! A node's addresses are published in its `node` entry and kept up to date automatically.

use std::fs;

use kreisnetz_entries::LocalNode;
use kreisnetz_entries::entry::Entry;

use crate::interop::curl;
use crate::town::{Node, Town, free_port, wait_for};

/// Moves a stopped node to a new port, and returns its new address.
pub(crate) fn move_to_another_port(node: &mut Node) -> String {
    node.port = free_port();
    node.listen();
    let address = format!("/ip4/127.0.0.1/tcp/{}", node.port);
    node.run(&[
        "config",
        "set",
        "network.external",
        &format!("[\"{address}\"]"),
    ])
    .ok();
    address
}

/// Returns the test county's `node` entry as stored on `node`.
fn entry_at(node: &Node) -> Option<Entry> {
    let shown = node.run(&["show", "uelzen/node", "--json"]);
    let digest =
        (shown.code == 0).then(|| shown.json()["data"]["digest"].as_str().unwrap().to_owned())?;
    Entry::parse(&curl(node, &format!("/v1/bytes/{digest}"))).ok()
}

/// Returns the test county's peer ID and addresses as known to `node`.
pub(crate) fn known_at(node: &Node) -> Option<LocalNode> {
    LocalNode::from_entry(&entry_at(node)?)
}

/// Returns the title of the test county's `node` entry.
fn title_at(node: &Node) -> Option<String> {
    Some(entry_at(node)?.title()?.get("de")?.to_owned())
}

#[test]
fn address_change_leaves_draft_file_untouched() {
    let mut town = Town::founded(3);
    let before = move_to_another_port(&mut town.nodes[0]);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let text = town.nodes[0].text_of("node");
    town.nodes[0].write_draft("node", &text);
    let draft = town.nodes[0].draft("node");
    assert!(!text.contains("addresses = "), "{text}");
    assert_eq!(town.nodes[0].publish()["data"]["seq_after"], 1);
    let [uelzen, others @ ..] = &mut town.nodes[..] else {
        unreachable!()
    };
    let is_known = |others: &[Node], address: &str| {
        others.iter().all(|other| {
            known_at(other).is_some_and(|known| known.addresses == [address.to_owned()])
        })
    };
    wait_for("the first address at the others", || {
        is_known(others, &before)
    });
    let title = title_at(&others[0]).unwrap();

    assert_eq!(uelzen.stop(), 0);
    let edited = text.replacen("title = \"", "title = \"Neuer ", 1);
    fs::write(&draft, &edited).unwrap();
    let moved = move_to_another_port(uelzen);
    uelzen.start();
    uelzen.wait_ready();
    wait_for("the new address at the others", || is_known(others, &moved));
    wait_for("the title to stay unchanged", || {
        title_at(&others[0]).is_some_and(|shown| shown == title)
    });
    assert_eq!(fs::read_to_string(&draft).unwrap(), edited);

    let published = uelzen.publish();
    assert_eq!(
        (
            &published["data"]["seq_after"],
            published["data"]["changes"].as_array().unwrap().len()
        ),
        (&3.into(), 1),
        "{published}"
    );
    wait_for("the new title at the others", || {
        title_at(&others[0]).is_some_and(|title| title.starts_with("Neuer "))
    });
    assert!(is_known(others, &moved), "publishing keeps the new address");
    assert_eq!(
        uelzen.publish()["data"]["seq_after"],
        3,
        "nothing is left to publish"
    );
}
