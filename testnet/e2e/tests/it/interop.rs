//! Interoperability with third-party libraries and another libp2p implementation.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::prerequisites::{js_client, python};
use crate::town::{Node, Town, service};

/// Fetches a path of the control API with curl.
pub(crate) fn curl(node: &Node, path: &str) -> Vec<u8> {
    let socket = node.home.join("run/read.sock");
    let output = Command::new("curl")
        .arg("--silent")
        .arg("--unix-socket")
        .arg(socket)
        .arg(format!("http://node{path}"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    output.stdout
}

#[test]
fn search_works_with_curl() {
    let town = Town::started(1);
    town.nodes[0].write_draft("landraeume", &service("LandRäume"));
    town.nodes[0].publish();
    let answer: serde_json::Value =
        serde_json::from_slice(&curl(&town.nodes[0], "/v1/search?q=Grillplatz")).unwrap();
    assert_eq!(answer["schema"], "kreisnetz.search/1");
    assert_eq!(answer["data"]["items"][0]["ref"], "uelzen/landraeume");
    let unknown: serde_json::Value =
        serde_json::from_slice(&curl(&town.nodes[0], "/v1/search?qq=x")).unwrap();
    assert_eq!(unknown["error"]["slug"], "unknown_field");
}

#[test]
#[ignore = "needs Python"]
fn python_script_can_verify_catalog_signature() {
    let python = python();
    let town = Town::started(1);
    for number in 0..5 {
        town.nodes[0].write_draft(
            &format!("dienst-{number}"),
            &service(&format!("Dienst {number}")),
        );
    }
    town.nodes[0].publish();
    town.nodes[0]
        .line("withdraw dienst-3 --reason mistake --yes --json")
        .ok();
    let folder = tempfile::tempdir().unwrap();
    let files: Vec<PathBuf> = ["head", "leaves", "inception"]
        .into_iter()
        .map(|name| {
            let file = folder.path().join(name);
            std::fs::write(
                &file,
                curl(&town.nodes[0], &format!("/v1/publishers/uelzen/{name}")),
            )
            .unwrap();
            file
        })
        .collect();
    let script =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testnet/foreign/verify_catalog.py");
    let verify = || {
        Command::new(&python)
            .arg(&script)
            .args(&files)
            .output()
            .unwrap()
    };
    let output = verify();
    assert!(output.status.success(), "{output:?}");
    assert!(
        String::from_utf8_lossy(&output.stdout).starts_with("verified: seq 2"),
        "{output:?}"
    );
    for (file, at) in [
        (&files[0], 60),
        (&files[0], 200),
        (&files[0], 400),
        (&files[1], 30),
        (&files[2], 100),
    ] {
        let good = std::fs::read(file).unwrap();
        let mut bad = good.clone();
        let offset = at.min(bad.len() - 1);
        bad[offset] ^= 1;
        std::fs::write(file, bad).unwrap();
        assert!(
            !verify().status.success(),
            "bit at {offset} of {}",
            file.display()
        );
        std::fs::write(file, good).unwrap();
    }
    assert!(verify().status.success());
}

#[test]
#[ignore = "needs npm"]
fn js_client_passes_test_vectors() {
    let folder = js_client();
    let output = Command::new("node")
        .arg("--test")
        .current_dir(folder)
        .output()
        .unwrap();
    let stdout = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{stdout}");
}

#[test]
#[ignore = "needs npm"]
fn js_libp2p_client_replicates_catalog() {
    let folder = js_client();
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    let status = node.line("status --json").json();
    let id = |of: &str| status["data"][of]["id"].as_str().unwrap().to_owned();
    let address = &crate::synthetic::address_of(node);
    let mut client = Command::new("node")
        .arg(folder.join("client.js"))
        .args([address, &id("network"), &id("publisher")])
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(client.stdout.take().unwrap()).lines();
    let mut next = |done: &str| {
        let output: serde_json::Value =
            serde_json::from_str(&lines.next().unwrap().unwrap()).unwrap();
        assert_eq!(output["done"], done);
        output
    };
    let head = || hex::encode(curl(node, "/v1/publishers/uelzen/head"));
    assert_eq!(next("identified")["protocolVersion"], "/kreisnetz/2");
    next("pinged");
    assert_eq!(next("greeted")["sameNetwork"], true);
    let verified = next("verified");
    assert_eq!(
        (&verified["head"], &verified["entries"]),
        (&head().into(), &verified["leaves"])
    );
    next("subscribed");
    node.line("withdraw landraeume --reason mistake --yes --json")
        .ok();
    let received = next("received");
    assert_eq!(received["head"], head());
    // The client has applied the gossiped change to its catalog.
    assert_eq!(
        received["entries"],
        verified["entries"].as_u64().unwrap() - 1
    );
    assert!(client.wait().unwrap().success());
}
