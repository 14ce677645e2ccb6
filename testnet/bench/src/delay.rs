//! `cargo compare delay`: measures the initial sync through a link with a round trip of 50 ms, beside
//! `git clone` of the same entries as files.
//!
//! The link is a TCP relay on loopback. It delays the bytes, but not TCP's own handshake and
//! acknowledgements, so neither side pays for slow start.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context;
use kreisnetz_address::Contact;
use serde::Serialize;

use crate::args::Country;
use crate::county::County;
use crate::git::GitServer;
use crate::sync;

const ONE_WAY: Duration = Duration::from_millis(25);

/// One run of each side.
#[derive(Debug, Serialize)]
struct Row {
    sync_seconds: f64,
    sync_mb: f64,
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
    let (source, charter) = sync::source(folder, &sizes)?;
    let contact = source.contact()?;
    let address = contact.addresses()[0].to_string();
    let (host, port) = address.rsplit_once('/').context("a TCP address")?;
    let (ours, theirs) = (Link::to(port.parse()?)?, Link::to(git.port)?);
    let contact = Contact::parse(&format!("{host}/{}/p2p/{}", ours.port, contact.peer()))?;
    let mut rows = Vec::new();
    for run in 1..=given.runs {
        thread::sleep(sync::QUOTAS_FULL);
        let county = County::start(&sync::second_home(folder, run)?, &charter)?;
        let sync = sync::pull(&county, contact.clone(), sizes.count())?;
        county.stop()?;
        rows.push(Row {
            sync_seconds: sync.time.as_secs_f64(),
            sync_mb: ours.take_megabytes(),
            clone_seconds: git.clone_from(theirs.port, &folder.join(format!("clone-{run}")))?,
            clone_mb: theirs.take_megabytes(),
        });
    }
    source.stop()?;
    given.print(&rows, |row| {
        format!(
            "sync {:.2} s, {:.1} MB | git clone {:.2} s, {:.1} MB",
            row.sync_seconds, row.sync_mb, row.clone_seconds, row.clone_mb
        )
    })
}

impl Link {
    pub(crate) fn to(target: u16) -> io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let port = listener.local_addr()?.port();
        let bytes = Arc::default();
        let counter = Arc::clone(&bytes);
        thread::spawn(move || -> io::Result<()> {
            loop {
                let (client, _) = listener.accept()?;
                let server = TcpStream::connect(("127.0.0.1", target))?;
                forward(client.try_clone()?, server.try_clone()?, &counter)?;
                forward(server, client, &counter)?;
            }
        });
        Ok(Self { port, bytes })
    }

    /// Returns the traffic in both directions since the last call.
    pub(crate) fn take_megabytes(&self) -> f64 {
        self.bytes.swap(0, Ordering::Relaxed) as f64 / 1e6
    }
}

/// Writes every byte of `from` to `to`, [`ONE_WAY`] after it has arrived.
fn forward(mut from: TcpStream, mut to: TcpStream, counter: &Arc<AtomicU64>) -> io::Result<()> {
    to.set_nodelay(true)?;
    let (sender, receiver) = mpsc::channel();
    let counter = Arc::clone(counter);
    thread::spawn(move || {
        let mut buffer = vec![0; 1 << 16];
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            counter.fetch_add(length as u64, Ordering::Relaxed);
            let _ = sender.send((Instant::now() + ONE_WAY, buffer[..length].to_vec()));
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
