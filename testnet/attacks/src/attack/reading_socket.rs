//! Attacks on the node's read-only socket by a local user.

use std::io;
use std::path::Path;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::{content, home};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::UnixStream;
use tokio::time::sleep;

use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const DOWNLOADS: u64 = 700;
/// The asset whose file is downloaded.
const ASSET: &str = "foerderprogramme";
const FILE: &str = "foerderprogramme.csv";
const FILE_BYTES: usize = 4 << 20;
/// Maximum time to wait until the node has accepted the first request.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Starts 700 downloads and reads only the first bytes of each.
pub(super) fn downloads(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let victims = Victims::start(stage)?;
    let node = &victims.network.testnet.nodes[0];
    let drafts = node.home.join(kreisnetz_testnet::node::DRAFTS);
    for draft in content::load_drafts(&node.slug)?
        .iter()
        .filter(|draft| draft.slug() == ASSET)
    {
        draft.copy_to(&drafts)?;
    }
    home::write_private(
        &drafts.join(ASSET).join(FILE),
        "Programm;Betrag\n".repeat(FILE_BYTES / 16),
    )?;
    victims
        .network
        .node(node)
        .publish(Duration::from_secs(30))?;

    let path = format!("/v1/entries/self/{ASSET}/files/{FILE}");
    let socket = node.home.join("run/read.sock");
    let sent = Count::default();
    let attackers = (0..DOWNLOADS).map(|_| {
        let socket = socket.clone();
        let path = path.clone();
        let sent = sent.clone();
        async move {
            loop {
                drop(send_request(&socket, &path, &sent).await);
                sleep(Duration::from_millis(200)).await;
            }
        }
    });
    let _attackers = stage.attack(attackers);
    sent.wait_for(1, TIMEOUT);

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::non_zero("downloads begun", sent.get()));
    Ok(figures)
}

/// Sends a request, reads only the status, and keeps the connection open.
async fn send_request(socket: &Path, path: &str, sent: &Count) -> io::Result<()> {
    let mut stream = UnixStream::connect(socket).await?;
    stream
        .write_all(format!("GET {path} HTTP/1.1\r\nHost: node\r\n\r\n").as_bytes())
        .await?;
    let mut status = [0; 12];
    stream.read_exact(&mut status).await?;
    if status.ends_with(b"200") {
        sent.add(1);
        std::future::pending::<()>().await;
    }
    Ok(())
}
