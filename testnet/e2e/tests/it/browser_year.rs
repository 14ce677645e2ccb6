//! Two counties do a year's work in Chromium, each behind the sample configuration of nginx.
//!
//! This test only sets up the servers. `node/web/browser/year.js` plays the story.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::nginx::{self, SAMPLE};
use crate::town::{Node, Running, Town, free_port};

const SCRIPT: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../node/web/browser/year.js"
);
const LOGINS: &str =
    "anna:{PLAIN}geheim\nbernd:{PLAIN}geheim\nclara:{PLAIN}geheim\ndoris:{PLAIN}geheim\n";

#[test]
#[ignore = "needs nginx, Chromium and `npm ci --prefix node/web/browser`"]
fn yearly_county_workflow_succeeds_in_chromium() {
    let mut town = Town::founded(2);
    let common = [
        ("web.socket", "page.sock"),
        ("web.proposals", "proposals.sock"),
        ("web.allowed_hosts", r#"["127.0.0.1"]"#),
    ];
    let provider = [
        ("web.editors", r#"["anna"]"#),
        ("web.approvers", r#"["bernd", "doris"]"#),
        ("web.four_eyes", "true"),
    ];
    let adopter = [("web.approvers", r#"["clara"]"#)];
    for (node, roles) in town.nodes.iter_mut().zip([&provider[..], &adopter[..]]) {
        for (key, value) in roles.iter().chain(&common) {
            node.set(key, value);
        }
        node.start();
    }
    town.nodes.iter().for_each(Node::wait_ready);
    // The form for the profile needs a published one.
    town.nodes[1].publish();
    let ports = [free_port(), free_port()];
    let _nginx = start_nginx(town.folder(), &town.nodes, ports);

    let origins = ports.map(|port| format!("http://127.0.0.1:{port}"));
    let status = Command::new("node").arg(SCRIPT).args(origins).status();
    assert!(status.unwrap().success());
}

/// Starts nginx with the sample configuration for each node, on loopback and without TLS.
fn start_nginx(folder: &Path, nodes: &[Node], ports: [u16; 2]) -> Running {
    let logins = folder.join("logins");
    fs::write(&logins, LOGINS).unwrap();
    let servers = nodes.iter().zip(ports).map(|(node, port)| {
        let (_, intranet) = SAMPLE.split_at(SAMPLE.find("# For the intranet").unwrap());
        let lines: Vec<_> = intranet
            .lines()
            .filter(|line| !line.contains("ssl_certificate") && !line.contains("listen [::]"))
            .collect();
        lines
            .join("\n")
            .replace("8443 ssl", &format!("127.0.0.1:{port}"))
            .replace("/run/kreisnetz-web", node.home.to_str().unwrap())
            .replace("/etc/kreisnetz.htpasswd", logins.to_str().unwrap())
    });
    nginx::start(folder, &servers.collect::<Vec<_>>().join("\n"), &ports)
}
