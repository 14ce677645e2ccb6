//! 400 counties reach one node through nginx, all from the address of one proxy. They fetch a large
//! catalog at the same moment, stay idle during `greedy-county`, and return after a restart.

use std::io;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use ciborium::Value;
use futures::AsyncWriteExt;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use rustix::process::{Resource, getrlimit, setrlimit};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::foreign::files::{TinyFiles, node_entry};
use super::foreign::gossip::Gossip;
use super::foreign::{Connection, Id, Publisher, Target, Visitor, cbor, sync};
use super::greedy_county::{
    self, County, FULL_MEMORY_MAX, Offer, SHORT_BELOW, Size, TIMEOUT, Wave,
};
use super::large_catalog;
use super::nginx::{Nginx, Site};
use super::observer::PeakMemory;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

pub(super) const NAME: &str = "crowded-node";

const MEMBERS: u64 = 400;
/// The short form still exceeds the limits on handshakes and on large responses.
const SHORT_MEMBERS: u64 = 80;
/// The first of the members' consecutive keys. No real county has one of them.
const FIRST_AGS: u64 = 16_100;
const PROXY: Ipv4Addr = Ipv4Addr::new(127, 77, 0, 1);
/// Number of entries of 32 KiB in the large catalog, enough to fill all buffers on the way.
const ENTRIES: u64 = 48;
/// The manual's limit for nginx, which inherits it from this process.
const OPEN_FILES: u64 = 8_192;
const GREET_EVERY: Duration = Duration::from_secs(30);
const REDIAL_AFTER: Duration = Duration::from_secs(5);
const BACK_WITHIN: Duration = Duration::from_secs(180);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    allow_many_connections()?;

    let is_short = stage.length < SHORT_BELOW;
    let size = if is_short { SHORT_MEMBERS } else { MEMBERS };
    let greedy = County::new(0);
    let author = Publisher::new(network_id(), "large catalog");
    let offers = catalogs(&author, size);
    let mut members: Vec<_> = offers.iter().map(|offer| offer.publisher.clone()).collect();
    members.push(greedy.publisher.clone());
    let mut victims = Victims::found(stage, &members)?;
    let nginx = Nginx::start(victims.listen_for_https(0)?).map_err(Failure::AttackerSetup)?;
    victims.run()?;
    deliver(stage, &victims, offers)?;

    let crowd = Arc::new(Crowd {
        site: nginx.site.clone(),
        target: victims.target(0),
        author: author.id,
        all_connected: CancellationToken::new(),
        connections: Count::default(),
        downloads: Count::default(),
    });
    let peak = PeakMemory::watch(&victims);
    let _members = stage.attack((0..size).map(|number| Arc::clone(&crowd).member(number)));
    let connected = time_until(&crowd.connections, size);
    crowd.all_connected.cancel();
    let served = time_until(&crowd.downloads, size);
    let mut figures = vec![
        Measurement::time("all members connected", connected, BACK_WITHIN),
        Measurement::time("all fetched a large catalog", served, TIMEOUT),
        Measurement::memory("memory while they fetch it", peak.finish(), FULL_MEMORY_MAX),
    ];

    let mut files = TinyFiles::default();
    let wave = greedy.wave(Size::of(stage), Some(&mut files));
    figures.extend(greedy_county::measure(
        stage,
        &victims,
        vec![wave],
        files,
        FULL_MEMORY_MAX,
    )?);
    let connections = crowd.connections.get();
    figures.push(Measurement::at_most(
        "connections lost",
        connections.saturating_sub(size),
        0,
    ));

    victims.network.stop(&[0])?;
    victims.network.start_with_env(&[0], &[])?;
    let back = time_until(&crowd.connections, connections + size);
    figures.push(Measurement::time(
        "all back after a restart",
        back,
        BACK_WITHIN,
    ));
    Ok(figures)
}

/// Raises the limit on open files, for this process and for those that it starts.
pub(super) fn allow_many_connections() -> Result<(), Failure> {
    let mut limit = getrlimit(Resource::Nofile);
    limit.current = Some(OPEN_FILES);
    setrlimit(Resource::Nofile, limit).map_err(|error| Failure::AttackerSetup(error.into()))
}

fn node(number: u64) -> Visitor {
    Visitor::at(PROXY, FIRST_AGS + number)
}

/// Returns the large catalog of `author`, and for each member one that lists its node.
fn catalogs(author: &Publisher, size: u64) -> Vec<Offer> {
    let large = (0..ENTRIES).map(large_catalog::entry).collect();
    let mut offers = vec![Offer::new(author.clone(), large)];
    for number in 0..size {
        let ags = (FIRST_AGS + number).to_string();
        let member = Publisher::with_ags(network_id(), &format!("Landkreis {ags}"), Some(&ags));
        let entries = vec![node_entry(&member, &node(number))];
        offers.push(Offer::new(member, entries));
    }
    offers
}

/// Hands `offers` to the first node, as a guest.
pub(super) fn deliver(stage: &Stage, victims: &Victims, offers: Vec<Offer>) -> Result<(), Failure> {
    let publishers: Vec<Id> = offers.iter().map(|offer| offer.publisher.id).collect();
    let wave = Wave {
        county: County::new(1),
        offers,
    };
    let _guest = stage.attack([greedy_county::offer(
        victims.target(0),
        wave,
        Arc::default(),
    )]);
    for publisher in &publishers {
        victims.wait_for_catalog(&[0], publisher, TIMEOUT)?;
    }
    Ok(())
}

fn time_until(count: &Count, total: u64) -> Option<Duration> {
    let start = Instant::now();
    count.wait_for(total, TIMEOUT);
    (count.get() >= total).then(|| start.elapsed())
}

/// What the members share.
struct Crowd {
    site: Site,
    target: Target,
    /// The publisher of the large catalog.
    author: Id,
    all_connected: CancellationToken,
    /// Number of connections on which the node has answered a greeting.
    connections: Count,
    downloads: Count,
}

impl Crowd {
    /// Keeps one member connected.
    async fn member(self: Arc<Self>, number: u64) {
        let node = node(number);
        let mut has_fetched = false;
        loop {
            let (stream, carrying) = self.site.session(&node);
            let staying = async {
                let connection =
                    Connection::over(stream, &node, sync::equal_node(&self.target)).await?;
                self.stay(&connection, &mut has_fetched).await
            };
            tokio::select! {
                _ = carrying => {}
                _ = staying => {}
            }
            sleep(REDIAL_AFTER).await;
        }
    }

    async fn stay(&self, connection: &Connection, has_fetched: &mut bool) -> io::Result<()> {
        let _gossip = Gossip::join(connection, &self.target.network).await?;
        let (_, mut hello) = connection
            .ask(&sync::greeting(&self.target.network))
            .await?;
        self.connections.add(1);

        if !*has_fetched {
            self.all_connected.cancelled().await;
            while !self.fetch(connection).await? {
                sleep(REDIAL_AFTER).await;
            }
            *has_fetched = true;
            self.downloads.add(1);
        }

        loop {
            sleep(GREET_EVERY).await;
            (_, hello) = connection.ask(&sync::message(sync::HELLO, hello)).await?;
        }
    }

    /// Reads the large catalog. Returns `false` if the node is busy.
    async fn fetch(&self, connection: &Connection) -> io::Result<bool> {
        let body = vec![cbor::bytes(self.author), Value::Array(Vec::new())];
        let mut stream = connection.stream(sync::PROTOCOL).await?;
        sync::write(&mut stream, &sync::message(sync::DELTA, Value::Array(body))).await?;
        stream.close().await?;
        loop {
            match sync::read(&mut stream).await? {
                (sync::END, _) => return Ok(true),
                (sync::BUSY, _) => return Ok(false),
                _ => {}
            }
        }
    }
}
