//! An attacker has stolen a county's signing key. It keeps offering losing heads to that county's
//! node, but never delivers a catalog. The node must raise the alarm and keep publishing.

use std::io;
use std::time::Duration;

use ed25519_dalek::SigningKey;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measure::propagation;
use kreisnetz_testnet::measurement::Measurement;
use tokio::time::sleep;

use super::foreign::publisher::Summary;
use super::foreign::{Connection, Publisher, Target, Visitor, cbor, sync};
use super::observer::observe;
use super::stage::{Count, Stage};
use super::victims::Victims;

const CONNECTIONS: u16 = 8;
/// Number of forked catalogs that an attacker offers before it reconnects with a new key.
const OFFERS: u64 = 100;
const TIMEOUT: Duration = Duration::from_secs(30);

pub(super) fn run(stage: &Stage) -> Result<Vec<Measurement>, Failure> {
    let victims = Victims::start(stage)?;
    let county = &victims.network.testnet.nodes[0];
    // Publish twice, so that every head with `seq` 1 loses.
    for round in [90, 91] {
        propagation::publish(&victims.network, county, round, TIMEOUT)?;
    }

    let thief = steal(&victims)?;
    let offered = Count::default();
    let _attackers = stage.attack(
        (0..CONNECTIONS)
            .map(|number| offer(victims.target(0), thief.clone(), number, offered.clone())),
    );

    let node = victims.network.node(county);
    let alarm = node.poll_until(&["status"], TIMEOUT, |status| {
        let count = status["keys"]["foreign_heads"]["count"].as_u64();
        let count = count.filter(|count| *count > 0);
        count.ok_or_else(|| "no foreign head".to_owned())
    });

    let mut figures = observe(stage, &victims)?;
    figures.push(Measurement::succeeded(
        "alarms raised",
        alarm.is_ok().into(),
        1,
    ));
    figures.push(Measurement::non_zero("heads offered", offered.get()));
    Ok(figures)
}

fn steal(victims: &Victims) -> Result<Publisher, Failure> {
    let file = victims.key_file(0, "signing.key")?;
    let seed = || {
        let file: toml::Table = toml::from_slice(&file).ok()?;
        let seed = hex::decode(file.get("seed")?.as_str()?).ok()?;
        seed.try_into().ok()
    };
    let seed =
        seed().ok_or_else(|| Failure::AttackerSetup(io::Error::other("no seed in signing.key")))?;
    Ok(Publisher::with_key(
        victims.target(0).network,
        victims.publisher(0),
        victims.key_file(0, "delegation.cbor")?,
        SigningKey::from_bytes(&seed),
    ))
}

async fn offer(target: Target, thief: Publisher, attacker: u16, offered: Count) {
    for visitor in (attacker..).step_by(CONNECTIONS.into()) {
        let offering = async {
            let handler = sync::empty_node(&target);
            let connection = Connection::open(&target, &Visitor::hostile(visitor), handler).await?;
            for number in 0..OFFERS {
                let catalog = Summary {
                    root: cbor::sha256(&(u64::from(visitor) * OFFERS + number).to_be_bytes()),
                    ..Summary::empty()
                };
                let head = cbor::bytes(thief.head(1, None, catalog));
                connection.ask(&sync::message(sync::OFFER, head)).await?;
                offered.add(1);
                sleep(Duration::from_millis(10)).await;
            }
            io::Result::Ok(())
        };
        drop(offering.await);
        sleep(Duration::from_millis(100)).await;
    }
}
