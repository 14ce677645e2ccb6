//! Floods a node with heads of nonexistent publishers. Each head is well-formed and unique, so the
//! sender cannot be penalized. Any state that the node keeps for these heads is wasted.

use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;

use super::foreign::gossip::{Gossip, Topic};
use super::foreign::publisher::invented_head;
use super::foreign::{Connection, Target, Visitor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const CONNECTIONS: u16 = 10;
const HEADS_MAX: u64 = 1 << 32;

const HEADS_PER_PACKET: u64 = 8;

#[derive(Clone, Copy)]
enum Flood {
    Heads,
    ForeignTopic,
    Large,
}

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    attack(stage, &Victims::start(stage)?, Flood::Heads)
}

/// Runs the flood from a private address range. Nodes never ban peers from such a range.
pub(super) fn from_private_range(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    attack(stage, &trusting_loopback(stage)?, Flood::Heads)
}

/// Runs the flood on an unknown gossip topic. Gossipsub does not limit the message size on such
/// topics.
pub(super) fn on_foreign_topic(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    attack(stage, &trusting_loopback(stage)?, Flood::ForeignTopic)
}

/// Floods a node with large messages in an unknown, newer format. Nodes tolerate such messages up
/// to 64 KiB and do not penalise the sender.
pub(super) fn with_large_messages(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    attack(stage, &trusting_loopback(stage)?, Flood::Large)
}

fn trusting_loopback(stage: &Stage) -> Result<Victims, Failure> {
    let mut victims = Victims::found(stage, &[])?;
    victims.set(0, "network.private_ranges", "[\"127.0.0.0/8\"]")?;
    victims.run()?;
    Ok(victims)
}

fn attack(stage: &Stage, victims: &Victims, kind: Flood) -> Result<Vec<Measurement>, Failure> {
    let sent = Count::default();
    let _attackers = stage.attack(
        (0..CONNECTIONS).map(|number| flood(victims.target(0), kind, number, sent.clone())),
    );
    let mut figures = observe(stage, victims)?;
    figures.push(Measurement::non_zero("heads sent", sent.get()));
    Ok(figures)
}

async fn flood(target: Target, kind: Flood, attacker: u16, sent: Count) {
    let mut number = u64::from(attacker) * HEADS_MAX;
    // Reconnect with a new identity after being disconnected.
    for visitor in (attacker..)
        .step_by(CONNECTIONS.into())
        .map(Visitor::hostile)
    {
        let flooding = async {
            let connection = Connection::open(&target, &visitor, sync::empty_node(&target)).await?;
            let mut gossip = Gossip::join(&connection, &target.network).await?;
            loop {
                let heads: Vec<Vec<u8>> = (number..number + HEADS_PER_PACKET)
                    .map(|number| invented_head(&target.network, number))
                    .collect();
                let (topic, messages) = match kind {
                    Flood::Heads => (Topic::Heads, heads),
                    Flood::ForeignTopic => (Topic::Foreign, vec![heads.concat()]),
                    Flood::Large => {
                        let mut body = heads.concat();
                        body.resize(65_000, 0);
                        (Topic::Heads, vec![sync::message(99, body.into())])
                    }
                };

                gossip.publish(topic, &messages).await?;
                // Twice the packet rate allowed per guest. Sending faster would only waste CPU.
                tokio::time::sleep(std::time::Duration::from_millis(10)).await;
                number += HEADS_PER_PACKET;
                sent.add(HEADS_PER_PACKET);
            }
        };

        let ended: std::io::Result<()> = flooding.await;
        drop(ended);
        tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    }
}
