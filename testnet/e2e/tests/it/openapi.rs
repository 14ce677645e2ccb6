//! The OpenAPI document, checked against a real node.

use std::path::Path;
use std::process::Command;

use crate::assets::{adopt, wait_known, write_asset};
use crate::interop::curl;
use crate::portals::SOFTWARE;
use crate::prerequisites::python;
use crate::releases::share;
use crate::synthetic::address_of;
use crate::town::Town;

/// Default options for Schemathesis. `SCHEMATHESIS_OPTIONS` overrides them.
const SHORT_RUN: &str = "--seed 1 --max-examples 3";

#[test]
fn openapi_on_read_only_socket_omits_post_routes() {
    let town = Town::started(1);
    let document: serde_json::Value =
        serde_json::from_slice(&curl(&town.nodes[0], "/v1/openapi.json")).unwrap();
    let vouch = &document["paths"]["/v1/vouch"];
    assert!(vouch["get"].is_object() && vouch["post"].is_null());
}

#[test]
#[ignore = "needs Python"]
fn api_passes_fuzzing_with_schemathesis() {
    let python = python();
    let town = Town::started(2);
    let (peer, node) = (&town.nodes[0], &town.nodes[1]);
    write_asset(peer, 4, 4_096);
    peer.write_draft("software", SOFTWARE);
    peer.publish();
    node.publish_service("landraeume", "LandRäume");
    share(node, "Text", "--version 1.0").ok();
    wait_known(&[node]);
    adopt(node, &["--stage", "interest"]).ok();

    let options = std::env::var("SCHEMATHESIS_OPTIONS").unwrap_or_else(|_| SHORT_RUN.to_owned());
    let output = Command::new(python)
        .arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testnet/foreign/fuzz_api.py"))
        .arg(node.home.join("run/control.sock"))
        .arg(address_of(peer))
        .args(options.split_whitespace())
        .current_dir(town.folder())
        .env("no_proxy", "127.0.0.1")
        // The seed does not cover the order of Python's sets.
        .env("PYTHONHASHSEED", "0")
        .output()
        .unwrap();
    println!("{}", String::from_utf8_lossy(&output.stdout));
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    assert!(!node.log().contains("panicked"), "{}", node.log());
}

#[test]
#[ignore = "needs Python"]
fn generated_python_client_works() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_service("landraeume", "LandRäume");
    node.publish_service("saal", "Saal");
    let output = Command::new(python())
        .arg(
            Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testnet/foreign/generated_client.py"),
        )
        .arg(node.home.join("run/control.sock"))
        .current_dir(town.folder())
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
}
