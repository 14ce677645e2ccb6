//! The HTTP endpoints for health and metrics.

use std::io::Write as _;
use std::process::{Command, Stdio};

use crate::prerequisites::python;
use crate::town::{CURL_STALL, Node, Town, free_port};

pub(crate) const SOFTWARE: &str = r#"kind = "asset"
title = { de = "KUUBU", en = "KUUBU room finder" }
summary = "Räume und Plätze im Landkreis finden und buchen."
description = "KUUBU zeigt freie Räume und Plätze im Landkreis auf einer Karte und lässt sie buchen: Arbeitsplätze, Säle, Grillplätze und Werkstätten, von Gemeinden, Vereinen und Betrieben eingestellt, mit Zeiten, Preisen und Ausstattung."
tasks = ["vhs"]
contact = { role = "Stabsstelle Digitalisierung", email = "digital@uelzen.example" }
state = "operation"
type = "software"
licence = "EUPL-1.2"
version = "2.4.0"
privacy = "none"
maintenance = { type = "internal" }
repository = "https://code.example/uelzen/kuubu"
"#;

/// Requests `path` with curl. Returns the status, media type and body.
pub(crate) fn get(port: u16, path: &str, extra: &[&str]) -> (u16, String, String) {
    let url = format!("http://127.0.0.1:{port}{path}");
    let written = "\n%{http_code}\n%{content_type}";
    let ran = Command::new("curl")
        .args([
            "--silent",
            "--globoff",
            "--speed-time",
            CURL_STALL,
            "--write-out",
            written,
        ])
        .args(extra)
        .arg(url)
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&ran.stdout);
    let (rest, kind) = text.rsplit_once('\n').unwrap();
    let (body, code) = rest.rsplit_once('\n').unwrap();
    (
        code.parse().unwrap_or_default(),
        kind.to_owned(),
        body.to_owned(),
    )
}

#[test]
fn metrics_endpoint_requires_a_token() {
    let mut town = Town::founded(1);
    let port = free_port();
    let node = &mut town.nodes[0];
    std::fs::write(node.home.join("token"), "geheim\n").unwrap();
    for (key, value) in [
        ("metrics.enabled", "true"),
        ("metrics.listen", &format!("127.0.0.1:{port}")),
        ("metrics.token_file", "token"),
        ("assets.free_min", "1000TiB"),
    ] {
        node.set(key, value);
    }
    node.start();
    node.wait_ready();
    assert_eq!(get(port, "/health/live", &[]).0, 200);
    let (code, _, ready) = get(port, "/health/ready", &[]);
    assert!(
        code == 200
            && ready.contains(r#""id":"disk_low","level":"warning","message":"only "#)
            && ready.contains(r#""message_key":"check-disk_low""#),
        "{ready}"
    );
    assert_eq!(get(port, "/metrics", &[]).0, 401);
    let (code, kind, text) = get(
        port,
        "/metrics",
        &["--header", "Authorization: Bearer geheim"],
    );
    assert!(
        code == 200 && kind.starts_with("application/openmetrics-text"),
        "{code} {kind}"
    );
    assert!(
        text.ends_with("# EOF\n") && text.contains("kreisnetz_check{id=\"disk_low\"} 1\n"),
        "{text}"
    );
}

#[test]
#[ignore = "needs Python"]
fn metrics_are_accepted_by_the_prometheus_parser() {
    let python = python();
    let mut town = Town::founded(1);
    let port = free_port();
    let node = &mut town.nodes[0];
    // Low disk space adds a failed check to the metrics.
    node.start_with(&[
        ("KREISNETZ_ASSETS__FREE_MIN", "1000TiB"),
        ("KREISNETZ_METRICS__ENABLED", "true"),
        ("KREISNETZ_METRICS__LISTEN", &format!("127.0.0.1:{port}")),
    ]);
    node.wait_ready();
    let (_, _, text) = get(port, "/metrics", &[]);
    let script = "import sys\nfrom prometheus_client.openmetrics.parser import text_string_to_metric_families as families\n\
                  print(*sorted(f'{found.name}:{found.type}' for found in families(sys.stdin.read())))";
    let mut parser = Command::new(python);
    let mut parser = parser
        .args(["-c", script])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    parser
        .stdin
        .take()
        .unwrap()
        .write_all(text.as_bytes())
        .unwrap();
    let read = parser.wait_with_output().unwrap();
    let names = String::from_utf8(read.stdout).unwrap();
    assert!(read.status.success(), "{text}");
    for name in [
        "build:info",
        "check:gauge",
        "peers:gauge",
        "publishers:gauge",
        "ready:gauge",
        "store_bytes:gauge",
    ] {
        assert!(
            names.contains(&format!("kreisnetz_{name}")),
            "{name}: {names}"
        );
    }
}

pub(crate) fn restart_with_web(node: &mut Node) -> u16 {
    let port = free_port();
    assert_eq!(node.stop(), 0);
    node.set("web.enabled", "true");
    node.set("web.listen", &format!("127.0.0.1:{port}"));
    node.start();
    node.wait_ready();
    port
}
