//! Reader homes, the embedded node and the completion of a sync.

use std::net::TcpListener;
use std::os::unix::process::ExitStatusExt;
use std::process::Stdio;

use kreisnetz_home::{Home, reader};
use serde_json::Value;

use crate::synthetic::charter_of;
use crate::town::{Node, Town, wait_for, wrap_command};

const STRANGER: &str = "bernkastel-wittlich";

fn reader_of(town: &Town) -> Node {
    let node = town.visitor("reader");
    reader::create(&Home::new(&node.home), &charter_of(&town.nodes[0].home)).unwrap();
    node.listen();
    node
}

fn sync(node: &Node) -> Value {
    node.data("sync")
}

fn is_on_disk(node: &Node, text: &str) -> bool {
    let store = std::fs::read(node.home.join("store.redb")).unwrap();
    store
        .windows(text.len())
        .any(|window| window == text.as_bytes())
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn read_only_node_applies_membership_and_blocking_rules() {
    let mut town = Town::started(3);
    town.join("07231", STRANGER);
    town.nodes[3].publish_service("landraeume", "Moselwein");
    let stranger = town.nodes[3].publisher("self");
    let id = stranger["publisher"]["id"].as_str().unwrap();
    for node in &town.nodes[..3] {
        // Publish the `node` entry now. Otherwise it is signed automatically, possibly between the
        // two syncs below.
        node.publish();
        let vouch = ["vouch", id, "--yes", "--no-input"];
        wait_for("the vouch", || node.run(&vouch).code == 0);
    }
    let reference = format!("{STRANGER}/landraeume");
    for node in &town.nodes[..3] {
        node.wait_title(&reference, "Moselwein");
    }

    // One sync finds a member that only the vouches in other catalogs admit.
    let mut reader = reader_of(&town);
    assert_eq!(reader.status()["reader"]["synced"], Value::Null);
    let first = sync(&reader);
    assert_eq!([&first["catalogs"], &first["updated"]], [4, 4], "{first}");
    assert_eq!(reader.search("Moselwein"), [reference.as_str()]);
    assert_eq!(sync(&reader)["updated"], 0);
    let home = Home::new(&reader.home);
    let derived =
        kreisnetz_replica::derived::derive(&kreisnetz_home::open_reader(&home).unwrap()).unwrap();
    let index = kreisnetz_search::Index::open_read_only(&home.index()).unwrap();
    assert_eq!(
        index.watermark().unwrap(),
        kreisnetz_replica::index::watermark(&derived)
    );
    assert!(!home.keys().exists());

    let status = reader.line("status --json").ok().json();
    assert_eq!(status["data"]["publisher"], Value::Null);
    assert_eq!(status["data"]["reader"]["synced"], status["as_of"]);
    for arguments in [
        &["publish", "--yes"][..],
        &["adopt", &reference, "--stage", "interest", "--yes"],
        &["vouch", "uelzen", "--yes"],
        &["backup", "create"],
    ] {
        let refused = reader.run(arguments);
        assert_eq!(refused.code, 10, "{arguments:?}: {refused:?}");
        assert!(refused.stderr.contains("kreisnetz init"), "{refused:?}");
    }

    // A newer charter blocks the entry.
    assert!(is_on_disk(&reader, "Moselwein"));
    let uelzen = &town.nodes[0];
    let file = town.folder().join("next.cbor").display().to_string();
    let propose = ["charter", "propose", "-o", &file, "--block", &reference];
    uelzen.run(&propose).ok();
    for node in &town.nodes[..2] {
        let sign = ["charter", "sign", &file, "--sheet", &node.sheet(), "--yes"];
        node.run(&sign).ok();
    }
    uelzen.run(&["charter", "take", &file, "--yes"]).ok();
    for node in &town.nodes[1..] {
        wait_for("the charter", || charter_of(&node.home).number() == 2);
    }
    sync(&reader);
    assert_eq!(charter_of(&reader.home).number(), 2);
    assert!(reader.search("Moselwein").is_empty());
    assert!(!is_on_disk(&reader, "Moselwein"));

    // A reader can also keep a node running.
    reader.start();
    reader.wait_ready();
    uelzen.publish_service("lotse", "Lotse");
    reader.wait_title("uelzen/lotse", "Lotse");
    assert_eq!(reader.failing_checks(), [""; 0]);
    assert_eq!(reader.stop(), 0);
}

#[test]
fn failed_sync_is_not_recorded() {
    let town = Town::founded(1);
    let reader = reader_of(&town);
    let home = Home::new(&reader.home);
    let failure = reader.line("sync --json").fails(32, "timeout");
    let message = failure["error"]["message"].as_str().unwrap();
    assert!(
        message.starts_with("no other node could be reached\n"),
        "{message}"
    );
    assert!(message.ends_with(": refused"), "{message}");

    // Ctrl-C while a silent peer holds up the sync.
    let silent = TcpListener::bind(("127.0.0.1", town.nodes[0].port)).unwrap();
    // The background jobs of a script inherit an ignored SIGINT.
    let mut command = wrap_command(&["env", "--default-signal=INT"], &reader.command(&["sync"]));
    let child = command.stderr(Stdio::piped()).spawn().unwrap();
    let _connection = silent.accept().unwrap();
    wait_for("the node", || reader.line("peers").code == 0);
    let pid = rustix::process::Pid::from_child(&child);
    rustix::process::kill_process(pid, rustix::process::Signal::INT).unwrap();
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.signal(), Some(2), "{output:?}");
    // After a crash, the store would need a repair.
    redb::ReadOnlyDatabase::open(home.store()).unwrap();
    assert_eq!(reader::last_sync(&home), None);
}
