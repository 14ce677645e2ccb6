//! `cargo compare delay`: measures `kreisnetz connect` through a link of 20 Mbit/s with a round trip
//! of 50 ms, beside `git clone` of the same entries as files.
//!
//! The link is a TCP relay on loopback. It delays the bytes, but not TCP's own handshake and
//! acknowledgements, so neither side pays for slow start.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::ensure;
use serde::Serialize;

use crate::args::Country;
use crate::connect::{invitation, serve};
use crate::git::GitServer;
use crate::memory::timed;
use crate::node::Node;

const ONE_WAY: Duration = Duration::from_millis(25);
/// The rate of a connection in each direction.
const BITS_PER_SECOND: f64 = 20e6;
/// The bytes of one read are delivered together, so a large buffer would add to the delay.
const BUFFER_BYTES: usize = 4 * 1024;

/// One run of each side.
#[derive(Debug, Serialize)]
struct Row {
    connect_seconds: f64,
    connect_mb: f64,
    clone_seconds: f64,
    clone_mb: f64,
}

/// A relay to one port. Its threads end with the process.
pub(crate) struct Link {
    pub(crate) port: u16,
    bytes: Arc<AtomicU64>,
}

pub(crate) fn run(given: &Country) -> anyhow::Result<()> {
    let folder = given.common.folder()?;
    let sizes = given.sizes()?;
    let folder = folder.path();
    let git = GitServer::start(folder, &sizes)?;
    let (source, charter) = serve(folder, &sizes)?;
    let ours = Link::to(source.port)?;
    let theirs = Link::to(git.port)?;
    let invitation = invitation(&charter, ours.port)?;

    let mut rows = Vec::new();
    for run in 1..=given.runs {
        // `connect` syncs its store, and must not pay for what the last clone has written.
        rustix::fs::sync();
        let reader = Node::at(folder.join(format!("reader-{run}")));
        let (connect_seconds, _) = timed(reader.command(&["connect", &invitation]))?;
        let total = reader.call(&["status"])?["replica"]["records"].as_u64();
        ensure!(
            total == Some(given.entries() as u64),
            "found {total:?} entries"
        );
        rows.push(Row {
            connect_seconds,
            connect_mb: ours.take_megabytes(),
            clone_seconds: git.clone_from(theirs.port, &folder.join(format!("clone-{run}")))?,
            clone_mb: theirs.take_megabytes(),
        });
    }

    given.print(&rows, |row| {
        format!(
            "connect {:.2} s, {:.2} MB | git clone {:.2} s, {:.2} MB",
            row.connect_seconds, row.connect_mb, row.clone_seconds, row.clone_mb
        )
    })
}

impl Link {
    pub(crate) fn to(target: u16) -> io::Result<Self> {
        Self::between(0, target, BITS_PER_SECOND)
    }

    /// Listens on `port`, or on any if it is 0.
    pub(crate) fn between(port: u16, target: u16, bits_per_second: f64) -> io::Result<Self> {
        let listener = TcpListener::bind(("127.0.0.1", port))?;
        let port = listener.local_addr()?.port();
        let bytes = Arc::default();
        let counter = Arc::clone(&bytes);
        thread::spawn(move || -> io::Result<()> {
            loop {
                let (client, _) = listener.accept()?;
                // The node behind the link may not have started yet.
                let Ok(server) = TcpStream::connect(("127.0.0.1", target)) else {
                    continue;
                };
                forward(
                    client.try_clone()?,
                    server.try_clone()?,
                    bits_per_second,
                    &counter,
                )?;
                forward(server, client, bits_per_second, &counter)?;
            }
        });
        Ok(Self { port, bytes })
    }

    /// Returns the traffic in both directions since the last call.
    pub(crate) fn take_megabytes(&self) -> f64 {
        self.bytes.swap(0, Ordering::Relaxed) as f64 / 1e6
    }
}

/// Writes every byte of `from` to `to`, [`ONE_WAY`] after the link has had time to send it.
fn forward(
    mut from: TcpStream,
    mut to: TcpStream,
    bits_per_second: f64,
    counter: &Arc<AtomicU64>,
) -> io::Result<()> {
    to.set_nodelay(true)?;
    let (sender, receiver) = mpsc::channel();
    let counter = Arc::clone(counter);
    thread::spawn(move || {
        let mut buffer = vec![0; BUFFER_BYTES];
        let mut sent_at = Instant::now();
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            counter.fetch_add(length as u64, Ordering::Relaxed);
            let sending = Duration::from_secs_f64(8.0 * length as f64 / bits_per_second);
            sent_at = sent_at.max(Instant::now()) + sending;
            let _ = sender.send((sent_at + ONE_WAY, buffer[..length].to_vec()));
        }
    });
    thread::spawn(move || {
        for (due, bytes) in receiver {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            to.write_all(&bytes)?;
        }
        to.shutdown(Shutdown::Write)
    });
    Ok(())
}
