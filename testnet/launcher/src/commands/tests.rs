use serde_json::Value;

use super::*;
use crate::node::Node;
use crate::wait::{STALL_MAX, retry};

/// A guard that stops the nodes on drop, even if the test fails.
struct Running(Network);

impl Drop for Running {
    fn drop(&mut self) {
        if std::thread::panicking() {
            logs::preserve(Terminal::detect(), self.0.folder.path());
        }
        self.0.down().unwrap();
    }
}

fn node(network: &Network, county: &str) -> Node {
    network.node(&network.testnet.nodes[network.find(county).unwrap()])
}

fn run(node: &Node, arguments: &[&str]) -> Value {
    node.json_retrying(arguments, STALL_MAX).unwrap()
}

/// Repeats a command until it succeeds.
fn wait_for(node: &Node, arguments: &[&str]) -> Value {
    let result = node.poll_until(arguments, STALL_MAX, |data| Ok(data.clone()));
    result.unwrap()
}

/// Waits until `key` has the value `expected` in the status of each node.
fn wait_for_status(network: &Network, key: &str, expected: impl Into<Value>) {
    let expected = expected.into();
    let check = || {
        let status = status::document(network).unwrap();
        let nodes = status["nodes"].as_array().unwrap();
        let found: Value = nodes.iter().map(|node| node[key].clone()).collect();
        (found == expected)
            .then_some(())
            .ok_or(format!("{key}: {found}"))
    };
    retry(STALL_MAX, |_| true, check).unwrap();
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn county_joins_and_catches_up_after_partition() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = Folder::at(temporary.path());
    let founders = counties::first(3);
    let (network, _) = up::start(Terminal::detect(), folder, &founders, 7).unwrap();
    let network = &mut Running(network).0;

    let index = join::add(network, "Heidekreis").unwrap();
    wait_for_status(network, "admitted", [true, true, true, false]);
    for voucher in join::vouchers(network, &network.testnet.nodes[index]) {
        wait_for(&network.node(voucher), &["vouch", "heidekreis", "--yes"]);
    }
    wait_for_status(network, "admitted", [true; 4]);
    network.wait_until_equal().unwrap();

    network.partition(&[0, index]).unwrap();
    network.advance_days(400).unwrap();
    let draft = crate::content::folder().join("uelzen/dateihafen.toml");
    run(
        &node(network, "uelzen"),
        &["publish", draft.to_str().unwrap(), "--yes"],
    );
    let show = ["show", "uelzen/dateihafen"];
    let shown = wait_for(&node(network, "heidekreis"), &show);
    wait_for_status(network, "peers", [1; 4]);
    assert!(node(network, "coesfeld").json(&show, STALL_MAX).is_err());
    let signed: jiff::Timestamp = shown["updated"].as_str().unwrap().parse().unwrap();
    let hours_ahead = signed.duration_since(jiff::Timestamp::now()).as_hours();
    assert!((399 * 24..=400 * 24).contains(&hours_ahead), "{signed}");

    network.partition(&[]).unwrap();
    wait_for(&node(network, "coesfeld"), &show);

    let mut log = Vec::new();
    let names = logs::Names::of(&network.testnet.nodes);
    logs::print(&mut log, &network.testnet.nodes, &names, false).unwrap();
    let log = String::from_utf8(log).unwrap();
    let first_start = log.find("heidekreis ").unwrap();
    assert!(log[first_start..].contains("\nuelzen "), "{log}");
    let is_arrival = |line: &str| {
        line.starts_with("heidekreis ")
            && line.contains("head received publisher=uelzen")
            && line.contains("peer=uelzen route=")
    };
    assert!(log.lines().any(is_arrival), "{log}");
}

#[test]
fn restart_runs_a_fresh_build() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = Folder::at(temporary.path());
    let (network, _) = up::start(Terminal::detect(), folder, &counties::first(1), 8).unwrap();
    let network = &mut Running(network).0;
    let before = network.testnet.running();

    network.testnet.binary = temporary.path().join("outdated");
    network.rebuild_and_restart(&[0]).unwrap();

    let after = network.folder.load().unwrap().running();
    assert_eq!(after.len(), 1);
    assert_ne!(after, before);
}

#[test]
fn restart_keeps_the_chosen_log_level() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = Folder::at(temporary.path());
    let (network, _) = up::start(Terminal::detect(), folder, &counties::first(1), 9).unwrap();
    let network = &mut Running(network).0;
    // Whoever runs the tests may have chosen a level already.
    let chosen = &mut network.testnet.nodes[0].log_level;
    let level = chosen.get_or_insert_with(|| "trace".to_owned()).clone();

    network.rebuild_and_restart(&[0]).unwrap();

    let saved = network.folder.load().unwrap();
    let log = std::fs::read_to_string(saved.nodes[0].log()).unwrap();
    assert!(log.contains(&format!("LOG__LEVEL={level}\n")), "{log}");
    assert_eq!(saved.nodes[0].log_level, Some(level));
}

#[test]
fn only_a_killed_node_may_be_gone() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = Folder::at(temporary.path());
    let (network, _) = up::start(Terminal::detect(), folder, &counties::first(1), 10).unwrap();
    let network = &mut Running(network).0;
    network.require_none_died().unwrap();

    network.testnet.running()[0].kill().unwrap();
    assert!(matches!(
        network.require_none_died(),
        Err(Failure::Died { .. })
    ));
    network.testnet.nodes[0].is_killed = true;
    network.require_none_died().unwrap();
}

#[test]
fn deleted_folder_leaves_no_node_behind() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = Folder::at(temporary.path());
    let start = || up::start(Terminal::detect(), folder.clone(), &counties::first(1), 11);
    let first = Running(start().unwrap().0);

    std::fs::remove_file(temporary.path().join("state.json")).unwrap();
    std::fs::remove_file(folder.charter()).ok();
    let _second = Running(start().unwrap().0);
    assert!(first.0.testnet.running().is_empty());
}
