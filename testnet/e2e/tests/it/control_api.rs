//! HTTP behaviour of the control API that the command line does not use.

use std::process::Command;

use crate::town::{Node, Town};

/// Sends a request with curl. Returns `("STATUS CONTENT_TYPE", body)`.
fn send(node: &Node, socket: &str, path: &str, options: &[&str]) -> (String, String) {
    let output = Command::new("curl")
        .args([
            "-s",
            "--noproxy",
            "*",
            "-w",
            "\n%{http_code} %{content_type}",
        ])
        .arg("--unix-socket")
        .arg(node.home.join("run").join(socket))
        .args(options)
        .arg(format!("http://node{path}"))
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    let (body, head) = text.rsplit_once('\n').unwrap();
    (head.to_owned(), body.to_owned())
}

#[test]
fn writes_are_refused_on_the_read_socket() {
    let town = Town::started(1);
    let post = |socket, path| send(&town.nodes[0], socket, path, &["-d", "{}"]).0;
    assert_eq!(post("read.sock", "/v1/reach"), "404 application/json");
    assert_eq!(post("read.sock", "/v1/vouch"), "405 application/json");
    assert_eq!(post("read.sock", "/v1/inbox/all"), "404 application/json");
    assert_eq!(
        post("control.sock", "/v1/inbox/all"),
        "200 application/json"
    );
}

#[test]
fn command_of_another_version_changes_nothing() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_service("lotse", "Lotse");
    let body = r#"{"slugs": ["lotse"], "reason": "mistake"}"#;

    let options = ["-H", "kreisnetz-version: 0.0.1", "-d", body];
    let (head, error) = send(node, "control.sock", "/v1/withdraw", &options);
    assert_eq!(head, "412 application/json");
    assert!(error.contains("restart the node"), "{error}");
    assert!(node.title("uelzen/lotse").is_some());

    let (head, error) = send(node, "control.sock", "/v1/withdraw", &["-d", body]);
    assert_eq!(head, "200 application/json", "{error}");
}
