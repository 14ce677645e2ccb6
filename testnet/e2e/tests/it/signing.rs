//! Tests the preconditions for signing and the confirmation prompts.

use std::fs::{self, Permissions};
use std::io::Write;
use std::os::unix::fs::PermissionsExt;
use std::process::Stdio;

use crate::town::{Node, Town, service, wait_for, wrap_command};

/// Runs a command in a terminal using script(1), answers its prompt and returns the terminal
/// output.
fn run_in_terminal(node: &Node, arguments: &[&str], answer: &str) -> String {
    let log = node.home.join("terminal.log");
    let mut command = wrap_command(
        &[
            "sh",
            "-c",
            r#"exec script -qec "$(printf '%s ' "$@")" "$0""#,
            log.to_str().unwrap(),
        ],
        &node.command(arguments),
    );
    let mut running = command
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    running
        .stdin
        .take()
        .unwrap()
        .write_all(format!("{answer}\n").as_bytes())
        .unwrap();
    running.wait().unwrap();
    String::from_utf8_lossy(&std::fs::read(log).unwrap()).into_owned()
}

#[test]
fn signing_needs_confirmation() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    let entries = || {
        uelzen.line("status --json").json()["data"]["catalog"]["records"]
            .as_u64()
            .unwrap()
    };
    uelzen.write_draft("raeume", &service("LandRäume"));
    let refused = uelzen.publish_with(&["--json"]).fails(2, "missing_input");
    assert_eq!(refused["error"]["args"]["flag"], "--yes");
    let seen = run_in_terminal(uelzen, &["publish", &uelzen.drafts()], "n");
    assert!(
        seen.contains("raeume") && seen.contains("Sign it?"),
        "{seen}"
    );
    assert_eq!(entries(), 0);
    run_in_terminal(uelzen, &["publish", &uelzen.drafts()], "y");
    assert!(entries() > 0);
    let before = entries();
    uelzen
        .line("withdraw raeume --reason mistake --json")
        .fails(2, "missing_input");
    assert!(
        run_in_terminal(uelzen, &["withdraw", "raeume", "--reason", "mistake"], "")
            .contains("Sign it?"),
        "an empty answer declines"
    );
    assert_eq!(entries(), before);
}

#[test]
fn signing_is_aborted_if_data_changes_during_the_prompt() {
    let town = Town::started(2);
    let [uelzen, luechow] = &town.nodes[..] else {
        unreachable!()
    };
    uelzen.write_draft("raeume", &service("LandRäume"));
    uelzen.publish();
    wait_for("the entry", || {
        luechow.line("show uelzen/raeume --json").code == 0
    });
    luechow.line("adopt uelzen/raeume --yes --no-files").ok();
    let stage = || luechow.data("adoptions")["items"][0]["stage"].clone();

    let changed = confirm_after_change(
        luechow,
        &["adopt", "uelzen/raeume", "--effort-days", "7"],
        || {
            luechow.line("adopt uelzen/raeume --stage ended --yes").ok();
        },
    );
    assert!(changed.contains("no longer what was shown"), "{changed}");
    assert_eq!(stage(), "ended");

    let changed = confirm_after_change(
        uelzen,
        &["withdraw", "raeume", "--reason", "mistake"],
        || {
            uelzen.write_draft("raeume", &service("LandRäume und Säle"));
            uelzen.publish();
        },
    );
    assert!(changed.contains("no longer what was shown"), "{changed}");
    uelzen.line("show uelzen/raeume --json").ok();
}

/// Runs a command in a terminal and calls `change` before confirming. Returns the output.
fn confirm_after_change(node: &Node, arguments: &[&str], change: impl FnOnce()) -> String {
    let log = node.home.join("colleague.log");
    let seen = || String::from_utf8_lossy(&std::fs::read(&log).unwrap_or_default()).into_owned();
    let mut command = wrap_command(
        &[
            "sh",
            "-c",
            r#"exec script -qfec "$(printf '%s ' "$@")" "$0""#,
            log.to_str().unwrap(),
        ],
        &node.command(arguments),
    );
    let mut running = command
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    wait_for("the prompt", || seen().contains("Sign it?"));
    change();
    running.stdin.take().unwrap().write_all(b"y\n").unwrap();
    running.wait().unwrap();
    let text = seen();
    std::fs::remove_file(log).unwrap();
    text
}

#[test]
fn node_can_publish_without_any_peer() {
    let mut town = Town::founded(2);
    let uelzen = &mut town.nodes[0];
    uelzen.write_draft("raeume", &service("Räume"));
    uelzen.start();
    let published = uelzen.publish_with(&["--yes"]).ok();
    assert!(
        format!("{published:?}").contains("No other node is known to hold this yet"),
        "{published:?}"
    );
}

#[test]
fn publish_command_reports_which_peer_received_the_update() {
    let town = Town::started(2);
    town.nodes[1].publish();
    let uelzen = &town.nodes[0];
    let mut round = 0;
    wait_for("a holder within the short wait", || {
        round += 1;
        uelzen.write_draft("raeume", &service(&format!("Räume {round}")));
        let published = uelzen.publish_with(&["--yes", "--json"]).ok().json();
        published["data"]["held_by"][0]["slug"] == "luechow-dannenberg"
    });
}

#[test]
fn can_still_publish_after_ten_years() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("raeume", "Räume");
    for node in &mut town.nodes {
        assert_eq!(node.stop(), 0);
    }
    town.advance_days(3_653);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let published = town.nodes[0].publish_service("rufbus", "Rufbus");
    assert_eq!(published["epoch"], 1);
    town.nodes[1].wait_title("uelzen/raeume", "Räume");
    wait_for("the new entry in the search", || {
        town.nodes[1].search("Rufbus") == ["uelzen/rufbus"]
    });
}

#[test]
fn node_stops_signing_when_its_store_is_deleted() {
    let town = Town::started(2);
    let node = &town.nodes[0];
    node.publish_service("erster", "Erster Dienst");
    std::fs::remove_file(node.home.join("store.redb")).unwrap();
    node.write_draft("zweiter", &service("Zweiter Dienst"));
    node.publish_with(&["--yes", "--no-input", "--json"])
        .fails(41, "store_damaged");
    assert!(node.failing_checks().contains(&"files_lost".to_owned()));
}

#[test]
fn status_names_a_key_that_the_next_start_would_refuse() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    for is_running in [true, false] {
        if !is_running {
            node.stop();
        }
        for name in ["signing.key", "transport.key"] {
            let path = node.home.join("keys").join(name);
            let key = fs::read(&path).unwrap();
            let assert_advises = |remedy: &str| {
                assert!(node.failing_checks().contains(&"key_missing".to_owned()));
                let status = node.line("status").stdout;
                assert!(status.contains(name) && status.contains(remedy), "{status}");
            };

            fs::write(&path, &key[..key.len() / 2]).unwrap();
            assert_advises("recover");
            fs::write(&path, &key).unwrap();

            fs::set_permissions(&path, Permissions::from_mode(0o644)).unwrap();
            assert_advises("chmod 600");
            fs::set_permissions(&path, Permissions::from_mode(0o600)).unwrap();
        }
        assert!(!node.failing_checks().contains(&"key_missing".to_owned()));
    }
}

#[test]
fn damaged_identity_file_stops_no_backup_and_is_written_again() {
    let mut town = Town::started(1);
    let backups = town.folder().display().to_string();
    let node = &mut town.nodes[0];
    node.publish_service("rufbus", "Rufbus");
    let path = node.home.join("identity.cbor");
    let identity = fs::read(&path).unwrap();
    fs::write(&path, b"").unwrap();

    node.run(&["backup", "create", &backups]).ok();
    node.stop();
    node.start();
    assert_eq!(fs::read(&path).unwrap(), identity);
}
