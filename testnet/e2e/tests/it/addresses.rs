//! A node's addresses are published in its `node` entry and kept up to date automatically.

use std::fs;
use std::time::Duration;

use kreisnetz_entries::LocalNode;
use kreisnetz_entries::entry::Entry;

use crate::interop::curl;
use crate::town::{CommandOutput, Node, Town, free_port, wait_for, wrap_command};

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
    let shown = node.line("show uelzen/node --json");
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

#[test]
fn dead_address_is_reported_and_not_handed_out() {
    let mut town = Town::founded(2);
    let in_charter = town.nodes[0].port;
    let restored = move_to_another_port(&mut town.nodes[0]);
    town.nodes[0].port = free_port();
    town.nodes[0].listen();
    town.nodes[0].timing.reach_interval = Duration::from_secs(1);
    town.nodes[0].start();
    town.nodes[0].wait_responsive();
    // No peer has been reached, so nothing is published yet.
    let invitation = town.nodes[0].line("invite").ok().stdout;
    assert!(
        invitation.contains(&restored) && !invitation.contains(&format!("/{in_charter},")),
        "{invitation}"
    );
    town.nodes[1].start();
    town.nodes.iter().for_each(Node::wait_ready);
    assert!(
        !town.nodes[0]
            .failing_checks()
            .contains(&"address_stale".to_owned())
    );
    town.nodes[0].publish();
    wait_for("the warning", || {
        town.nodes[0]
            .failing_checks()
            .contains(&"address_stale".to_owned())
    });
}

#[test]
#[ignore = "needs namespaces"]
fn only_reachable_node_is_found_by_name_after_a_move() {
    const NAME: &str = "kreisnetz.landkreis-uelzen.de";
    let mut town = Town::unfounded(2);
    let hosts = town.folder().join("hosts");
    let point_to = |ip: &str| fs::write(&hosts, format!("{ip} {NAME}\n")).unwrap();
    let script = "mount --bind \"$0\" /etc/hosts && exec \"$@\"";
    let wrapper = [
        "unshare",
        "--map-root-user",
        "--mount",
        "sh",
        "-c",
        script,
        hosts.to_str().unwrap(),
    ];
    let run = |node: &Node, line: &str| {
        let words: Vec<_> = line.split(' ').collect();
        let command = node.command(&words);
        CommandOutput::from(wrap_command(&wrapper, &command).output().unwrap())
    };
    let init = |node: &Node, flags: &str| {
        let slug = node.slug;
        let sheet = node.sheet();
        run(node, &format!("init --county {slug} --contact it@kreis.example --proxy none --sheet {sheet} {flags}")).ok();
    };
    let [uelzen, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    let start_at = |node: &mut Node, ip: &str| {
        let listen = format!("/ip4/{ip}/tcp/{}", node.port);
        node.set("network.listen", &listen);
        point_to(ip);
        node.spawn_wrapped(&wrapper);
        node.wait_responsive();
    };
    point_to("127.0.0.2");
    init(uelzen, &format!("--found --address {NAME}:{}", uelzen.port));
    start_at(uelzen, "127.0.0.2");
    let invited = uelzen.data("invite");
    let connect = format!("connect {} --json", invited["invitation"].as_str().unwrap());
    assert!(connect.contains(NAME), "{connect}");

    // A name is no way into the intranet.
    run(other, &connect).fails(32, "timeout");
    other.variables.insert(
        "KREISNETZ_NETWORK__PRIVATE_RANGES".into(),
        "127.0.0.0/8".into(),
    );
    other
        .variables
        .insert("KREISNETZ_NETWORK__INBOUND".into(), "false".into());
    run(other, &connect).ok();
    init(other, "--yes");
    other.spawn_wrapped(&wrapper);
    wait_for("the vouch", || {
        uelzen.run(&["vouch", other.slug, "--yes"]).code == 0
    });
    uelzen.publish_service("bus", "Rufbus");
    other.wait_title("uelzen/bus", "Rufbus");

    assert_eq!(uelzen.stop(), 0);
    start_at(uelzen, "127.0.0.3");
    uelzen.publish_service("bus", "Rufbus nach dem Umzug");
    other.wait_title("uelzen/bus", "Rufbus nach dem Umzug");
}
