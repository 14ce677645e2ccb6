//! Floods the HTTPS listeners of two nodes from a single address. The flood uses the long-running
//! requests that `doctor` sends. The third node can reach the other two nodes only through these
//! listeners.

use std::net::SocketAddr;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::wait::retry;
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy_bidirectional};
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep_until};

use super::observer::observe;
use super::proxy::{NAMES, Proxy, Tunnel, read_head};
use super::stage::{Count, Stage};
use super::victims::Victims;

const REQUESTS: usize = 660;
const HELD: Duration = Duration::from_secs(25);
/// How long to wait for the first warning to appear in the log.
const TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    let listeners = [victims.listen_for_https(0)?, victims.listen_for_https(1)?];
    let bootstrap = [0, 1].map(|node| {
        let peer = &victims.network.testnet.nodes[node].peer_id;
        format!("/dns/{}/tcp/443/https/p2p/{peer}", NAMES[node])
    });
    victims.set(2, "network.private_ranges", "[]")?;
    victims.set(2, "network.inbound", "false")?;
    victims.set(2, "network.bootstrap", &format!("{bootstrap:?}"))?;

    let proxy = Proxy::start(stage, &victims, 2, move |host| {
        let listener = if host == NAMES[1] {
            listeners[1]
        } else {
            listeners[0]
        };
        move |tunnel| forward(tunnel, listener)
    })?;
    proxy.run(&mut victims)?;

    let begun = Count::default();
    let attackers = listeners.into_iter().cycle().take(2 * REQUESTS);
    let _attackers = stage.attack(attackers.map(|address| hold(address, begun.clone())));

    let mut figures = observe(stage, &victims)?;
    let warnings = retry(TIMEOUT, |_| true, || count_warnings(&victims));
    figures.push(Measurement::non_zero(
        "warnings in the log",
        warnings.unwrap_or_default(),
    ));
    figures.push(Measurement::non_zero("requests begun", begun.get()));
    Ok(figures)
}

/// Counts the first node's warnings about refused requests. Fails if there are none.
fn count_warnings(victims: &Victims) -> std::io::Result<u64> {
    let log = std::fs::read_to_string(victims.network.testnet.nodes[0].log())?;
    match log.matches("https_requests_limited").count() {
        0 => Err(std::io::ErrorKind::NotFound.into()),
        count => Ok(count as u64),
    }
}

/// Forwards each request from `tunnel` to `listener` over a new connection, like nginx.
async fn forward(mut tunnel: Tunnel, listener: SocketAddr) -> std::io::Result<()> {
    let head = read_head(&mut tunnel).await?;
    let head = head.replacen("\r\n", "\r\nConnection: close\r\n", 1);
    let mut node = TcpStream::connect(listener).await?;
    node.set_nodelay(true)?;
    node.write_all(head.as_bytes()).await?;
    copy_bidirectional(&mut tunnel, &mut node).await.map(drop)
}

async fn hold(address: SocketAddr, begun: Count) {
    let request = "POST /kreisnetz/1?held=25 HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
                   Content-Length: 0\r\nX-Forwarded-For: 84.10.0.1\r\n\r\n";
    loop {
        let next = Instant::now() + HELD;
        if let Ok(mut stream) = TcpStream::connect(address).await
            && stream.write_all(request.as_bytes()).await.is_ok()
        {
            begun.add(1);
            let _ = stream.read(&mut [0; 1024]).await;
        }
        sleep_until(next).await;
    }
}
