//! A member's web server identifies itself as a node, then responds to an upload with an endless
//! body.

use std::io;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::io::AsyncWriteExt;

use super::false_addresses::own_node;
use super::foreign::{Publisher, Visitor};
use super::large_catalog::offer;
use super::observer::observe;
use super::proxy::{NAMES, Proxy, Tunnel, read_head};
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

/// Time limit for the node to fetch the member's entry and dial its address.
const TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let member = Publisher::new(network_id(), "endless body");
    let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;

    let node = Visitor::hostile(60_000);
    let begun = Count::default();
    let peer = node.peer_id();
    let count = begun.clone();
    let proxy = Proxy::start(stage, &victims, 0, move |_| {
        let peer = peer.clone();
        let count = count.clone();
        move |tunnel| serve(tunnel, peer, count)
    })?;
    proxy.run(&mut victims)?;

    let catalog = own_node(
        &member,
        &node,
        vec![format!("/dns/{}/tcp/443/https", NAMES[0])],
    );
    let _member = stage.attack([offer(victims.target(0), member, catalog, Count::default())]);
    begun.wait_for(1, TIMEOUT);

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("endless bodies begun", begun.get()));
    Ok(figures)
}

async fn serve(mut tunnel: Tunnel, peer: String, begun: Count) -> io::Result<()> {
    let hello = format!(r#"{{"peer":"{peer}","protocol":"kreisnetz/1"}}"#);
    let respond = |length: usize| format!("HTTP/1.1 200 OK\r\nContent-Length: {length}\r\n\r\n");
    loop {
        let head = read_head(&mut tunnel).await?;
        if head.starts_with("GET") {
            let response = respond(hello.len()) + &hello;
            tunnel.write_all(response.as_bytes()).await?;
            tunnel.flush().await?;
        } else if head.contains("/up?") {
            begun.add(1);
            tunnel.write_all(respond(1 << 40).as_bytes()).await?;
            tokio::io::copy(&mut tokio::io::repeat(0), &mut tunnel).await?;
        }
    }
}
