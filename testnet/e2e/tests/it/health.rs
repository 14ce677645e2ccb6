//! Health problems, including clock skew, are reported consistently by `status`, `/health/ready`
//! and the metrics.

use serde_json::Value;

use crate::portals::get;
use crate::town::{Node, Town, free_port, service, wait_for};

/// A misconfiguration that triggers one health warning.
struct Fault {
    id: &'static str,
    settings: &'static [(&'static str, &'static str)],
    clock: &'static str,
    /// Clock offset of the node's only peer. If `None`, the peer is not started.
    peer: Option<&'static str>,
}

const NOW: &str = "+0s";
const FAULTS: &[Fault] = &[
    Fault {
        id: "disk_low",
        settings: &[("assets.free_min", "\"1000TiB\"")],
        clock: NOW,
        peer: None,
    },
    Fault {
        id: "clock_off",
        settings: &[],
        clock: "+10min",
        peer: Some(NOW),
    },
    Fault {
        id: "clock_off",
        settings: &[],
        clock: NOW,
        peer: Some("+20d"),
    },
];

/// Enables the node's metrics and health listener, and returns its port.
pub(crate) fn enable_metrics(node: &Node) -> u16 {
    let port = free_port();
    node.set("metrics.enabled", "true");
    node.set("metrics.listen", &format!("127.0.0.1:{port}"));
    port
}

fn start(node: &mut Node, clock: &str) {
    node.start_with(&[("KREISNETZ_TEST_NOW", clock)]);
}

fn check_level(checks: &Value, id: &str) -> u64 {
    let check = checks
        .as_array()
        .and_then(|checks| checks.iter().find(|check| check["id"] == id));
    check.map_or(0, |check| {
        ["ok", "warning", "error"]
            .iter()
            .position(|level| check["level"] == *level)
            .unwrap() as u64
    })
}

/// Waits until both the `status` command and the HTTP endpoints report `level` for the health check
/// `id`.
pub(crate) fn wait_check_level(node: &Node, port: u16, id: &str, level: u64) {
    wait_for(&format!("{id} to have the level {level}"), || {
        let status = node.line("status --json").json();
        status["source"] == "node" && check_level(&status["data"]["checks"], id) == level
    });
    assert_check_level(port, id, level);
}

/// Asserts that the health check `id` has the given `level`. Returns the HTTP status and node
/// state.
pub(crate) fn assert_check_level(port: u16, id: &str, level: u64) -> (u16, Value) {
    // Retry if readiness changes between the requests, since other components may fail or recover.
    let (code, ready, metrics) = loop {
        let [before, metrics, after] =
            ["/health/ready", "/metrics", "/health/ready"].map(|path| get(port, path, &[]));
        if before.0 == after.0 {
            break (after.0, after.2, metrics.2);
        }
    };
    let ready: Value = serde_json::from_str(&ready).unwrap();
    assert_eq!(check_level(&ready["checks"], id), level, "{id}: {ready}");
    assert!(level < 2 || code == 503, "{id}: {code}");
    assert!(
        metrics.contains(&format!("kreisnetz_check{{id=\"{id}\"}} {level}\n")),
        "{id}: {metrics}"
    );
    assert!(
        metrics.contains(&format!("kreisnetz_ready {}\n", u8::from(code == 200))),
        "{id}: {metrics}"
    );
    (code, ready["state"].clone())
}

#[test]
fn warnings_are_reported_consistently() {
    let mut town = Town::founded(2);
    let port = enable_metrics(&town.nodes[0]);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes[0].write_draft("raeume", &service("Räume"));
    town.nodes[0].wait_peers(1);
    town.nodes[0].publish();
    for node in &mut town.nodes {
        assert_eq!(node.stop(), 0);
    }
    for Fault {
        id,
        settings,
        clock,
        peer,
    } in FAULTS
    {
        let [node, neighbour] = town.nodes.as_mut_slice() else {
            unreachable!()
        };
        for (key, value) in *settings {
            node.set(key, value);
        }
        if let Some(peer) = peer {
            start(neighbour, peer);
        }
        start(node, clock);
        let status = || node.line("status --json");
        wait_for(&format!("{id} with the clock at {clock}"), || {
            let status = status().json();
            status["source"] == "node" && check_level(&status["data"]["checks"], id) == 1
        });
        let status = status();
        assert_eq!(
            (status.code, &status.json()["data"]["state"]),
            (3, &"degraded".into()),
            "{id}: {status:?}"
        );

        assert_eq!(
            assert_check_level(port, id, 1),
            (200, "degraded".into()),
            "{id}"
        );

        let nagios = node.line("status --format nagios");
        assert!(
            nagios.code == 1 && nagios.stdout.contains(&format!("{id}: ")),
            "{nagios:?}"
        );
        let checkmk = node.line("status --format checkmk");
        assert!(
            checkmk.code == 0 && checkmk.stdout.starts_with("1 \"kreisnetz\" peers="),
            "{checkmk:?}"
        );

        assert_eq!(node.stop(), 0);
        if peer.is_some() {
            assert_eq!(neighbour.stop(), 0);
        }
        for (key, _) in *settings {
            node.set(key, "2GiB");
        }
    }
}

#[test]
fn reports_index_rebuild() {
    let mut town = Town::founded(1);
    let port = enable_metrics(&town.nodes[0]);
    let uelzen = &mut town.nodes[0];
    uelzen.start();
    uelzen.wait_ready();
    uelzen.write_draft("raeume", &service("Räume"));
    uelzen.publish();
    assert_eq!(uelzen.stop(), 0);
    std::fs::remove_dir_all(uelzen.home.join("index")).unwrap();
    let failpoint = uelzen.home.join("failpoint");
    std::fs::write(&failpoint, "index-commit wait").unwrap();
    uelzen.spawn_with(&[("KREISNETZ_TEST_KILL", failpoint.to_str().unwrap())]);
    wait_check_level(uelzen, port, "index_rebuilding", 1);
    std::fs::remove_file(&failpoint).unwrap();
    wait_check_level(uelzen, port, "index_rebuilding", 0);
    assert_eq!(uelzen.search("Räume"), ["uelzen/raeume"]);
}

#[test]
fn node_can_publish_even_if_its_clock_is_wrong() {
    let mut town = Town::founded(2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    neighbour.start();
    neighbour.wait_ready();
    neighbour.publish_service("rufbus", "Rufbus");
    for (round, clock) in ["+400d", "-20d", NOW].into_iter().enumerate() {
        start(uelzen, clock);
        uelzen.wait_peers(1);
        let title = format!("Räume {round}");
        uelzen.publish_service("raeume", &title);
        neighbour.wait_title("uelzen/raeume", &title);
        let adopt = [
            "adopt",
            "luechow-dannenberg/rufbus",
            "--yes",
            "--note",
            &title,
        ];
        uelzen.wait_title(adopt[1], "Rufbus");
        uelzen.run(&adopt).ok();
        assert_eq!(uelzen.stop(), 0);
    }
}

#[test]
fn monitoring_output_reports_stopped_or_missing_node() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    let nagios = uelzen.line("status --format nagios");
    assert!(
        nagios.code == 2
            && nagios
                .stdout
                .starts_with("KREISNETZ CRITICAL: stopped: the node is not running"),
        "{nagios:?}"
    );
    let checkmk = uelzen.line("status --format checkmk");
    assert!(
        checkmk.code == 0 && checkmk.stdout.starts_with("2 \"kreisnetz\" publishers="),
        "{checkmk:?}"
    );
    std::fs::remove_dir_all(&uelzen.home).unwrap();
    let nagios = uelzen.line("status --format nagios");
    assert!(
        nagios.code == 3 && nagios.stdout.starts_with("KREISNETZ UNKNOWN: "),
        "{nagios:?}"
    );
    let checkmk = uelzen.line("status --format checkmk");
    assert!(
        checkmk.code == 0 && checkmk.stdout.starts_with("3 \"kreisnetz\" - "),
        "{checkmk:?}"
    );
}

#[test]
fn addresses_can_be_redacted_from_the_log() {
    let mut town = Town::founded(2);
    let lines = |node: &Node| node.log().matches("127.0.0.").count();
    for node in &mut town.nodes {
        node.start_with(&[
            ("KREISNETZ_LOG__LEVEL", "trace"),
            ("KREISNETZ_LOG__ADDRESSES", "full"),
        ]);
    }
    town.nodes[0].wait_peers(1);
    assert!(
        lines(&town.nodes[0]) > 0,
        "addresses are logged without redaction"
    );
    for node in &mut town.nodes {
        assert_eq!(node.stop(), 0);
        std::fs::remove_file(node.home.join("node.log")).unwrap();
        // `-vv` enables all log output from dependencies.
        node.spawn_command(
            node.command(&["run", "-vv"]),
            &[("KREISNETZ_LOG__ADDRESSES", "none")],
        );
    }
    town.nodes[0].wait_peers(1);
    town.nodes[1].stop();
    assert_eq!(town.nodes[0].stop(), 0);
    let log = town.nodes[0].log();
    let leaked: Vec<&str> = log
        .lines()
        .filter(|line| line.contains("127.0.0."))
        .take(3)
        .collect();
    assert!(leaked.is_empty() && log.contains("(address)"), "{leaked:?}");
}

#[test]
fn journal_lines_have_priority_prefix() {
    use std::os::unix::fs::MetadataExt;

    let mut town = Town::founded(1);
    let uelzen = &mut town.nodes[0];
    let log = std::fs::File::create(uelzen.home.join("node.log"))
        .unwrap()
        .metadata()
        .unwrap();
    uelzen.spawn_with(&[("JOURNAL_STREAM", &format!("{}:{}", log.dev(), log.ino()))]);
    uelzen.wait_ready();
    assert_eq!(uelzen.stop(), 0);
    assert!(
        !uelzen.log().is_empty()
            && uelzen
                .log()
                .lines()
                .all(|line| line.starts_with("<6>") || line.starts_with("<4>")),
        "{}",
        uelzen.log()
    );
    std::fs::remove_file(uelzen.home.join("node.log")).unwrap();
    // An inherited `JOURNAL_STREAM` that does not match our output is ignored.
    uelzen.spawn_with(&[("JOURNAL_STREAM", "1:1")]);
    uelzen.wait_ready();
    assert!(!uelzen.log().contains("<6>"), "{}", uelzen.log());
}
