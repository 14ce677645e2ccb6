//! Transfers the files between two kreisnetz node processes. Uelzen publishes an asset, and
//! Coesfeld adopts that asset.

use std::fs;
use std::path::Path;

use anyhow::{Context, ensure};
use kreisnetz_catalog::{Chain, Trustee};
use kreisnetz_identity::{Identity, PublisherId};

use super::{Carried, Workspace, watched};
use crate::node::{Node, answer};

/// Draft of the asset that references the files.
const DRAFT: &str = r#"kind = "asset"
title = "kuubu"
summary = "Portal, über das Menschen im Landkreis Wissen und Fähigkeiten anbieten."
description = "kuubu vermittelt Wissen und Fähigkeiten zwischen Menschen in ländlichen Kreisen. Wer etwas kann, bietet es an; wer Hilfe sucht, findet sie in der Nähe. Entstanden mit mehreren Kreisen, im Einsatz seit 2022."
tasks = ["ehrenamt"]
type = "dataset"
state = "operation"
licence = "CC0-1.0"
version = "2.1.0"
privacy = "none"
maintained_until = 2027-12-31
maintenance = { type = "internal" }
files = [{ path = "daten", role = "main" }]
"#;
const REFERENCE: &str = "uelzen/kuubu";

/// Measures the transfer of the files in `content` between two nodes. The files are moved out of
/// `content`.
pub(super) fn carry(workspace: &Workspace, content: &Path) -> anyhow::Result<Carried> {
    let mut nodes = found(&workspace.folder, |port| Ok(vec![on_loopback(port)]))?;
    for node in &mut nodes {
        node.start()?;
    }
    for node in &nodes {
        node.poll_until(&["status"], |data| {
            matches!(data["state"].as_str(), Some("ready" | "degraded"))
        })?;
        node.poll_until(&["status"], |data| {
            data["peers"]["connected"].as_u64() >= Some(1)
        })?;
    }
    let [uelzen, coesfeld] = &nodes;
    fs::create_dir_all(uelzen.home.join("drafts/kuubu"))?;
    fs::rename(content, uelzen.home.join("drafts/kuubu/daten"))?;
    fs::write(uelzen.home.join("drafts/kuubu.toml"), DRAFT)?;
    uelzen.call(&[
        "publish",
        &uelzen.home.join("drafts").to_string_lossy(),
        "--yes",
        "--no-input",
    ])?;
    coesfeld.poll_until(&["show", REFERENCE], |_| true)?;
    let processes = [uelzen.id()?, coesfeld.id()?];
    let (carried, bytes) = watched(processes, workspace, || {
        let adopted = coesfeld.call(&["adopt", REFERENCE, "--yes", "--no-input"])?;
        adopted["fetched_bytes"]
            .as_u64()
            .context("adopt did not say how much it fetched")
    })?;
    ensure!(bytes > 0, "nothing was fetched");
    Ok(carried)
}

/// Returns the address of a TCP port of this machine.
pub(crate) fn on_loopback(port: u16) -> String {
    format!("/ip4/127.0.0.1/tcp/{port}")
}

/// Founds a network of two nodes. `dialled` returns the addresses of the node that listens on a port.
pub(crate) fn found(
    folder: &Path,
    dialled: impl FnMut(u16) -> std::io::Result<Vec<String>>,
) -> anyhow::Result<[Node; 2]> {
    found_among(folder, [], dialled)
}

/// Like [`found`], with further `members` that have no node.
pub(crate) fn found_among(
    folder: &Path,
    members: impl IntoIterator<Item = PublisherId>,
    mut dialled: impl FnMut(u16) -> std::io::Result<Vec<String>>,
) -> anyhow::Result<[Node; 2]> {
    fs::create_dir_all(folder)?;
    let file = folder.join("charter.cbor");
    let unfounded = crate::home::charter([])?;
    fs::write(&file, unfounded.encode())?;

    let mut terms = unfounded.terms().clone();
    terms.further_members.extend(members);
    let mut make = |county: &str| {
        let node = Node::at(folder.join(county));
        let mut command = node.command(&[
            "init",
            "--county",
            county,
            "--contact",
            "digital@kreis.example",
            "--proxy",
            "none",
            "--no-input",
        ]);
        command
            .arg("--sheet")
            .arg(folder.join(format!("{county}.sheet.txt")))
            .arg("--network")
            .arg(&file);
        let made = answer(command)?;
        let peer = made["peer_id"].as_str().context("a peer")?;
        let addresses = dialled(node.port)?.into_iter();
        let inception = fs::read(node.home.join("identity.cbor"))?;
        terms.add_trustee(Trustee {
            identity: Identity::verify(&inception, unfounded.network())?.into(),
            addresses: addresses
                .map(|address| format!("{address}/p2p/{peer}"))
                .collect(),
        });
        anyhow::Ok(node)
    };
    let nodes = [make("03360")?, make("05558")?];

    let charter = Chain::found(unfounded.network(), terms)?;
    for node in &nodes {
        fs::write(node.home.join("charter.cbor"), charter.encode())?;
        let port = node.port;
        let listen = format!("[\"/ip4/127.0.0.1/tcp/{port}\"]");
        for (key, value) in [
            ("network.listen", listen.as_str()),
            ("network.private_ranges", "[\"127.0.0.0/8\"]"),
            // Fetch only adopted files, without a rate limit.
            ("assets.keep_copies", "false"),
            ("assets.upload_rate", "none"),
            ("assets.total", "32GiB"),
        ] {
            node.call(&["config", "set", key, value])?;
        }
    }
    Ok(nodes)
}
