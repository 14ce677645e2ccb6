//! A client puts an invalid byte in `X-Forwarded-For`. The web server then appends the client's
//! address. If the node discarded the invalid header, it would attribute the request to the web
//! server itself.

use std::io;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::sleep;

use super::https_requests::file;
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

/// Number of connections that an address may open in a burst.
const BURST: u64 = 40;
const REFILL_SECONDS: u64 = 3;
/// The first bytes of a connection: the multistream-select header.
const GREETING: &[u8] = b"\x13/multistream/1.0.0\n";

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    let address = victims.listen_for_https(0)?;
    victims.run()?;

    let accepted = Count::default();
    let start = Instant::now();
    let _attacker = stage.attack([connect(address, accepted.clone())]);

    let mut figures = observe(stage, &victims)?;
    let limit = BURST + start.elapsed().as_secs() / REFILL_SECONDS + 1;
    figures.push(Measurement::at_most(
        "connections of one address",
        accepted.get(),
        limit,
    ));
    figures.push(Measurement::non_zero(
        "connections accepted",
        accepted.get(),
    ));
    Ok(figures)
}

async fn connect(address: SocketAddr, accepted: Count) {
    for session in 0..u128::MAX {
        let _ = post(address, session, "up", &file(GREETING)).await;
        let response = post(address, session, "down", "").await;
        if response.is_ok_and(|response| response.ends_with(&GREETING[1..])) {
            accepted.add(1);
        }
        sleep(Duration::from_millis(20)).await;
    }
}

async fn post(
    address: SocketAddr,
    session: u128,
    direction: &str,
    body: &str,
) -> io::Result<Vec<u8>> {
    let request = format!(
        "POST /kreisnetz/1/{session:032x}/{direction}?at=0 HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\
         Content-Type: multipart/form-data; boundary=b\r\nContent-Length: {}\r\n\
         X-Forwarded-For: \u{ff}, 84.10.0.1\r\n\r\n{body}",
        body.len()
    );
    let mut stream = TcpStream::connect(address).await?;
    stream.write_all(request.as_bytes()).await?;
    let mut response = Vec::new();
    stream.read_to_end(&mut response).await?;
    Ok(response)
}
