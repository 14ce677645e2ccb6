//! A member's `node` entry pairs another county's transport key with a third party's address.

use std::thread;
use std::time::Duration;

use ciborium::Value;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::net::TcpListener;

use super::foreign::catalog::{Catalog, Entry};
use super::foreign::{Publisher, Visitor, cbor};
use super::large_catalog::offer;
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

/// Timeout for the entry to reach every node.
const TIMEOUT: Duration = Duration::from_secs(20);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "false addresses");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;
    victims.run()?;

    let listener = stage.wait(TcpListener::bind("127.0.0.1:0"))?;
    let port = listener
        .local_addr()
        .map_err(Failure::AttackerSetup)?
        .port();
    let peer = victims.network.testnet.nodes[2].peer_id.clone();
    let address = [format!("/ip4/127.0.0.1/tcp/{port}")];
    let catalog = Catalog::new(1, move |_| node_entry(&peer, &address, None));

    let dialled = Count::default();
    let announced = Count::default();
    let dials = dialled.clone();
    let id = member.id;
    let _listening = stage.attack([async move {
        while listener.accept().await.is_ok() {
            dials.add(1);
        }
    }]);
    let _attacker = stage.attack([offer(victims.target(0), member, catalog, announced.clone())]);
    victims.wait_for_catalog(&[0, 1], &id, TIMEOUT)?;

    // Stop the node that really owns the key, so that the other nodes try to redial it.
    victims.network.stop(&[2])?;
    thread::sleep(stage.length.min(TIMEOUT));
    victims.network.start_with_env(&[2], &[])?;

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::at_most(
        "dials to the false address",
        dialled.get(),
        0,
    ));
    figures.push(Measurement::non_zero("times announced", announced.get()));
    Ok(figures)
}

/// Builds a catalog in which `member` claims `visitor` as its node, at `addresses`.
pub(super) fn own_node(member: &Publisher, visitor: &Visitor, addresses: Vec<String>) -> Catalog {
    let peer = visitor.peer_id();
    let proof = visitor.node_proof(&member.id);
    Catalog::new(1, move |_| node_entry(&peer, &addresses, proof.clone()))
}

fn node_entry(peer: &str, addresses: &[String], proof: Option<Vec<u8>>) -> Entry {
    let addresses = addresses.iter().map(|address| address.as_str().into());
    let mut node = vec![
        ("peer_id", peer.into()),
        ("addresses", Value::Array(addresses.collect())),
    ];
    if let Some(proof) = proof {
        node.push(("proof", cbor::bytes(proof)));
    }
    let node = cbor::map(node);

    let fields = [
        ("v", 1.into()),
        ("kind", "node".into()),
        ("slug", "node".into()),
        ("title", cbor::map([("de", "Knoten".into())])),
        ("issued", "2026-01-02".into()),
        ("modified", "2026-01-02".into()),
        ("body", cbor::map([("nodes", Value::Array(vec![node]))])),
    ];
    Entry {
        slug: "node".to_owned(),
        kind: "node",
        bytes: cbor::encode(&cbor::map(fields)),
    }
}
