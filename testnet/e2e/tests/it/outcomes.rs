//! How write commands report a lost response, and when they offer an undo command.

use std::fs;
use std::io::Read;
use std::os::unix::net::{UnixListener, UnixStream};

use serde_json::Value;

use crate::town::{CommandOutput, Node, Town, wait_for};

fn run(node: &Node, words: &[&str], more: &[&str]) -> CommandOutput {
    node.run(&[words, more, &["--yes", "--json"]].concat())
}

/// Asserts that write commands fail with `outcome_unknown` against a fake node. `serve` handles
/// each connection to that node.
fn assert_outcomes_unknown(timeout: &str, serve: fn(UnixStream)) {
    let mut town = Town::started(2);
    let bundle = town.folder().join("own.bundle");
    let bundle = bundle.to_str().unwrap();
    let uelzen = &mut town.nodes[0];
    uelzen.publish();
    uelzen.run(&["export", "bundle", "-o", bundle]).ok();
    uelzen.stop();
    let writes: [&[&str]; 4] = [
        &["publish"],
        &["withdraw", "county", "--reason", "mistake"],
        &["trust", "03354", "--block"],
        &["import", bundle],
    ];
    let [_read, control] = ["run/read.sock", "run/control.sock"].map(|socket| {
        let _ = fs::remove_file(uelzen.home.join(socket));
        UnixListener::bind(uelzen.home.join(socket)).unwrap()
    });
    std::thread::spawn(move || control.incoming().flatten().take(5).for_each(serve));
    for words in writes {
        let error = run(uelzen, words, &["--timeout", timeout]).fails(33, "outcome_unknown");
        assert!(
            error.to_string().contains("check first: kreisnetz "),
            "{error}"
        );
    }
    let planned = run(uelzen, &["publish", "--dry-run"], &["--timeout", timeout]);
    assert!(
        [11, 32].contains(&planned.code),
        "a dry run changes nothing: {planned:?}"
    );
}

#[test]
fn timeout_is_reported_as_unknown_outcome() {
    assert_outcomes_unknown("1s", |mut stream| {
        let _ = stream.read_to_end(&mut Vec::new());
    });
}

#[test]
fn dropped_connection_is_reported_as_unknown_outcome() {
    assert_outcomes_unknown("5min", |mut stream| {
        let _ = stream.read_exact(&mut [0; 16]);
    });
}

#[test]
fn undo_is_offered_only_for_reversible_changes() {
    let town = Town::started(2);
    let uelzen = &town.nodes[0];
    let undo = |words: &[&str]| run(uelzen, words, &[]).ok().json()["data"]["undo"].take();

    uelzen.publish_service("bus", "Bürgerbus");
    let withdraw = |reason| undo(&["withdraw", "bus", "--reason", reason]);
    assert_eq!(withdraw("mistake"), "kreisnetz undo");
    assert_eq!(withdraw("legal"), Value::Null);

    town.nodes[1].publish();
    wait_for("the neighbour's catalog", || {
        uelzen.line("trust 03354").code == 0
    });
    let trust = |rule| undo(&["trust", "03354", rule]);
    assert!(trust("--block").as_str().unwrap().ends_with("--forget"));
    assert!(trust("--forget").as_str().unwrap().ends_with("--block"));
}
