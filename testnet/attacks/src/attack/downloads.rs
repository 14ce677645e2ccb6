//! Fixture with a hostile member that publishes assets. The fixture tries to download the assets'
//! files from the first node through every interface.

use std::cell::Cell;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::thread;
use std::time::{Duration, Instant};

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::node::{CallError, Node};
use kreisnetz_testnet::ports::ReservedPort;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpStream, UnixStream};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::foreign::files::{self, Asset, PATH};
use super::foreign::{Id, Publisher, Visitor};
use super::stage::Stage;
use super::victims::{Victims, network_id};

pub(super) const TIMEOUT: Duration = Duration::from_secs(60);
/// Time allowed for a node to stop serving a file. Nodes rescan their files every three seconds.
const GRACE: Duration = Duration::from_secs(15);
const POLL: Duration = Duration::from_millis(500);

pub(super) struct Downloads<'a> {
    stage: &'a Stage,
    pub(super) victims: Victims,
    /// Id of the hostile member, in hex.
    pub(super) member: String,
    id: Id,
    page: SocketAddr,
    /// Number of the next attacking peer. Each request uses a new peer and address to avoid the
    /// per-address connection limit.
    guest: Cell<u16>,
    _attacker: JoinSet<()>,
}

impl<'a> Downloads<'a> {
    /// Starts the nodes and the attacker, then waits until node 0 has fetched the last asset in
    /// `assets`.
    pub(super) fn start(stage: &'a Stage, assets: &[Asset]) -> Result<Self, Failure> {
        let member = Publisher::new(network_id(), "files");
        let mut victims = Victims::found(stage, std::slice::from_ref(&member))?;
        let port = ReservedPort::any().map_err(Failure::NoFreePort)?.number();
        let page = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        victims.set(0, "web.enabled", "true")?;
        victims.set(0, "web.listen", &format!("\"{page}\""))?;
        victims.run()?;

        let downloads = Self {
            stage,
            member: hex::encode(member.id),
            id: member.id,
            page,
            guest: Cell::new(0),
            _attacker: stage.attack([files::offer(victims.target(0), member, assets.to_vec())]),
            victims,
        };
        if let Some(last) = assets.last() {
            downloads.wait_for_fetch(last)?;
        }
        Ok(downloads)
    }

    /// Waits until the first node has requested the asset's file.
    pub(super) fn wait_for_fetch(&self, asset: &Asset) -> Result<(), Failure> {
        let show = ["show", &self.reference(asset)];
        Ok(self.node().poll_until(&show, TIMEOUT, |_| {
            if asset.requests() > 0 {
                Ok(())
            } else {
                Err("the keeper has not fetched the file".to_owned())
            }
        })?)
    }

    pub(super) fn node(&self) -> Node {
        self.victims
            .network
            .node(&self.victims.network.testnet.nodes[0])
    }

    pub(super) fn reference(&self, asset: &Asset) -> String {
        format!("{}/{}", self.member, asset.slug)
    }

    /// Tries to download the asset in five ways, and returns the number of successes.
    pub(super) fn count(&self, asset: &Asset) -> Result<u64, Failure> {
        let entry = format!("/entries/{}", self.reference(asset));
        let socket = self.victims.network.testnet.nodes[0]
            .home
            .join("run/read.sock");
        self.guest.set(self.guest.get() + 1);
        let guest = Visitor::hostile(self.guest.get());

        self.stage.wait(async {
            let page = TcpStream::connect(self.page).await?;
            let mut count = succeeds(page, &format!("{entry}/files/{PATH}")).await?;
            for path in [
                format!("/v1{entry}/files/{PATH}"),
                format!("/v1{entry}/manifest"),
            ] {
                count += succeeds(UnixStream::connect(&socket).await?, &path).await?;
            }
            let target = self.victims.target(0);
            count += asset.served_by(&self.id, &target, &guest).await?;
            Ok(count)
        })
    }

    /// Repeats all methods of downloading `asset` until exactly `expected` of them succeed or the
    /// timeout expires. Returns the number of successes in the last round.
    pub(super) fn settle(&self, asset: &Asset, expected: u64) -> Result<u64, Failure> {
        let deadline = Instant::now() + GRACE;
        loop {
            match self.count(asset) {
                Ok(count) if count == expected => return Ok(count),
                last if Instant::now() >= deadline => return last,
                _ => thread::sleep(POLL),
            }
        }
    }

    /// Returns 1 if the node signs an adoption of the asset, 0 if it refuses.
    pub(super) fn adopts(&self, asset: &Asset) -> Result<u64, Failure> {
        let adopt = ["adopt", &self.reference(asset), "--yes", "--no-input"];
        match self.node().json(&adopt, TIMEOUT) {
            Ok(_) => Ok(1),
            Err(CallError::Failed { .. }) => Ok(0),
            Err(error) => Err(error.into()),
        }
    }
}

/// Sends a GET request and returns 1 if the status is 2xx, otherwise 0.
async fn succeeds(mut stream: impl AsyncRead + AsyncWrite + Unpin, path: &str) -> io::Result<u64> {
    stream
        .write_all(format!("GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n").as_bytes())
        .await?;
    let mut status = [0; 10];
    timeout(TIMEOUT, stream.read_exact(&mut status)).await??;
    Ok(u64::from(&status == b"HTTP/1.1 2"))
}
