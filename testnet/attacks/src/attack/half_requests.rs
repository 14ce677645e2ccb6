//! Sends incomplete HTTP requests to the web listener. Each request ties up a file descriptor, and
//! a node without free descriptors cannot serve its own users.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::ports::ReservedPort;
use rustix::process::{Pid, Resource, Rlimit, prlimit};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::sleep;

use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const REQUESTS: u64 = 1_100;
/// systemd's default file descriptor limit for services.
const DESCRIPTORS: u64 = 1_024;

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    let port = ReservedPort::any().map_err(Failure::NoFreePort)?.number();
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    victims.set(0, "web.enabled", "true")?;
    victims.set(0, "web.listen", &format!("\"{address}\""))?;
    victims.run()?;

    let limit = Rlimit {
        current: Some(DESCRIPTORS),
        maximum: Some(DESCRIPTORS),
    };
    let process = victims.network.testnet.nodes[0]
        .running()
        .and_then(|process| Pid::from_raw(process.pid()));
    prlimit(process, Resource::Nofile, limit)
        .map_err(|error| Failure::AttackerSetup(error.into()))?;

    let begun = Count::default();
    let _attackers = stage.attack((0..REQUESTS).map(|_| begin(address, begun.clone())));
    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("requests begun", begun.get()));
    Ok(figures)
}

/// Sends an incomplete HTTP request, and sends another one whenever the node closes the connection.
async fn begin(address: SocketAddr, begun: Count) {
    loop {
        if let Ok(mut stream) = TcpStream::connect(address).await
            && stream
                .write_all(b"GET / HTTP/1.1\r\nHost: localh")
                .await
                .is_ok()
        {
            begun.add(1);
            // Blocks until the node closes the connection.
            let _ = stream.read(&mut [0]).await;
        }
        sleep(Duration::from_millis(200)).await;
    }
}
