//! Members join a node's gossip mesh and never read. Some of them send the largest heads that the
//! node relays, and messages that it ignores, as fast as it allows. The node queues what it relays
//! for every one of them.

use std::io;
use std::time::Duration;

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measure::propagation;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::crowded_node::{allow_many_connections, deliver};
use super::foreign::files::node_entry;
use super::foreign::gossip::{Gossip, Topic};
use super::foreign::{Connection, Publisher, Target, Visitor, cbor, sync};
use super::greedy_county::{FULL_MEMORY_MAX, Offer, SHORT_BELOW, TIMEOUT};
use super::observer::observe_within;
use super::stage::{Count, Stage};
use super::victims::{Victims, network_id};

const MEMBERS: u16 = 500;
/// With this many, queues of a thousand messages would still exceed the node's memory.
const SHORT_MEMBERS: u16 = 150;
/// Number of members that also send.
const SENDERS: u16 = 20;
/// Brings a head close to its limit of 16 KiB.
const PADDING_BYTES: usize = 15 * 1024;
/// A publisher's heads are relayed without a pause up to this number, and then at [`HEAD_EVERY`].
const HEADS_BURST: u64 = 9;
const HEAD_EVERY: Duration = Duration::from_secs(2);
/// Number of ignored messages after each head. They are large enough for gossipsub to answer with
/// IDONTWANT by default.
const IGNORED: u64 = 32;
const IGNORED_BYTES: usize = 1_100;
const REDIAL_AFTER: Duration = Duration::from_secs(1);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    allow_many_connections()?;
    let size = if stage.length < SHORT_BELOW {
        SHORT_MEMBERS
    } else {
        MEMBERS
    };
    let publishers: Vec<Publisher> = (0..size)
        .map(|number| Publisher::new(network_id(), &format!("deaf {number}")))
        .collect();
    let mut victims = Victims::found(stage, &publishers)?;
    victims.run()?;
    // A first catalog is too large for gossip, and this attack is about what gossip carries.
    for node in &victims.network.testnet.nodes {
        let first = propagation::publish(&victims.network, node, usize::MAX, TIMEOUT)?;
        propagation::latencies(&victims.network, &first, TIMEOUT)?;
    }

    let offers = (0..).zip(&publishers).map(|(number, publisher)| {
        let entries = vec![node_entry(publisher, &Visitor::hostile(number))];
        Offer::new(publisher.clone(), entries)
    });
    deliver(stage, &victims, offers.collect())?;

    let mesh = Mesh {
        target: victims.target(0),
        joined: Count::default(),
        all_joined: CancellationToken::new(),
        heads: Count::default(),
    };
    let members = (0..).zip(publishers);
    let _members =
        stage.attack(members.map(|(number, publisher)| mesh.clone().member(number, publisher)));
    mesh.joined.wait_for(size.into(), TIMEOUT);
    mesh.all_joined.cancel();
    // Once the bursts are over, the queues are full.
    mesh.heads
        .wait_for(u64::from(SENDERS) * (HEADS_BURST + 1), TIMEOUT);

    let mut figures = observe_within(stage, &victims, FULL_MEMORY_MAX)?;
    let joined = mesh.joined.get().min(size.into()) as usize;
    figures.push(Measurement::succeeded(
        "members joined",
        joined,
        size.into(),
    ));
    figures.push(Measurement::non_zero("heads sent", mesh.heads.get()));
    Ok(figures)
}

/// What the members share.
#[derive(Clone)]
struct Mesh {
    target: Target,
    joined: Count,
    all_joined: CancellationToken,
    heads: Count,
}

impl Mesh {
    async fn member(self, number: u16, publisher: Publisher) {
        // The node limits handshakes, and does not know a member before it has read its catalog.
        while self.stay(number, &publisher).await.is_err() {
            sleep(REDIAL_AFTER).await;
        }
    }

    async fn stay(&self, number: u16, publisher: &Publisher) -> io::Result<()> {
        let target = &self.target;
        let visitor = Visitor::hostile(number).deaf();
        let connection = Connection::open(target, &visitor, sync::equal_node(target)).await?;
        let mut gossip = Gossip::join(&connection, &target.network).await?;
        gossip.graft().await?;
        connection.ask(&sync::greeting(&target.network)).await?;
        self.joined.add(1);

        self.all_joined.cancelled().await;
        if number < SENDERS {
            self.send(&mut gossip, publisher).await?;
        }
        connection.closed().await;
        Err(io::ErrorKind::NotConnected.into())
    }

    async fn send(&self, gossip: &mut Gossip, publisher: &Publisher) -> io::Result<()> {
        for count in 0.. {
            let head = publisher.padded_head(2 + count, PADDING_BYTES);
            let ignored: Vec<Vec<u8>> = (0..IGNORED)
                .map(|number| {
                    let mut body = [&cbor::sha256(&head)[..], &number.to_be_bytes()].concat();
                    body.resize(IGNORED_BYTES, 0);
                    sync::message(99, body.into())
                })
                .collect();
            gossip.publish(Topic::Heads, &[head]).await?;
            gossip.publish(Topic::Heads, &ignored).await?;
            self.heads.add(1);

            if count + 1 >= HEADS_BURST {
                sleep(HEAD_EVERY).await;
            }
        }
        Ok(())
    }
}
